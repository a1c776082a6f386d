//! `doctor`: what this machine would limit in a run with many sessions.

use throng_runtime::limits::{LISTEN_BACKLOG, QUIC_SOCKET_BYTES};
use throng_runtime::{Backend, Sockets, outln};

use super::cli::DoctorArgs;
use super::machine::Machine;
use super::units::{bytes, number};
use crate::exit::Exit;
use crate::limits::{DESCRIPTORS_SPARE, SESSIONS_PER_SOURCE};
use crate::procfs;

/// Memory per plaintext session: about 4.2 kB of kernel objects (benches/results/million-wss.json), and the generator's own.
const SESSION_BYTES: u64 = 6_000;

/// Linux's default timer slack, in nanoseconds. A larger one makes sends late.
const TIMER_SLACK_NANOS: u64 = 50_000;

/// Clock sources that cannot be read without a system call or a slow device.
const SLOW_CLOCKS: [&str; 3] = ["hpet", "acpi_pm", "jiffies"];

/// Everything that the checks depend on.
struct Facts {
    machine: Machine,
    descriptors: u64,
    /// Number of sockets that the generator can hold. With io_uring, this is far more than `descriptors`.
    sockets: u64,
    available_bytes: Option<u64>,
    timer_slack_nanos: Option<u64>,
}

/// The result of one check.
struct Finding {
    name: &'static str,
    seen: String,
    /// How to raise the limit, if it is too low.
    remedy: Option<String>,
}

/// Prints all findings. Exits with 2 if the machine would limit the run.
pub(super) fn run(args: &DoctorArgs) -> Exit {
    let findings = findings(&Facts::gather(), args.sessions);
    outln!("Limits of this machine for {} sessions:\n", number(args.sessions as f64));
    for Finding { name, seen, remedy } in &findings {
        outln!("{:<6} {name:<17} {seen}", if remedy.is_some() { "LIMIT" } else { "ok" });
        if let Some(remedy) = remedy {
            outln!("{:<24} → {remedy}", "");
        }
    }
    let limits = findings.iter().filter(|finding| finding.remedy.is_some()).count();
    outln!("\n{limits} of {} checks found a limit. `throng doctor` checks a server.", findings.len());
    if limits == 0 { Exit::Passed } else { Exit::Preflight }
}

impl Facts {
    fn gather() -> Self {
        // A run raises the soft limit and chooses its back end in the same way.
        let descriptors = throng_runtime::raise_nofile_limit();
        let backend = Backend::IoUring.probe().map_or(Backend::Epoll, |()| Backend::IoUring);
        Self {
            machine: Machine::this(),
            descriptors,
            sockets: Sockets::new(backend).map_or(descriptors, |sockets| sockets.capacity()),
            available_bytes: procfs::meminfo("MemAvailable"),
            timer_slack_nanos: procfs::read("/proc/self/timerslack_ns").and_then(|text| text.parse().ok()),
        }
    }
}

fn findings(facts: &Facts, sessions: u64) -> Vec<Finding> {
    let machine = &facts.machine;
    let files = sessions + DESCRIPTORS_SPARE;
    let udp = QUIC_SOCKET_BYTES as u64;
    vec![
        descriptors(facts, files),
        at_least(machine, "open files", "fs.file-max", files),
        ports(machine, sessions),
        tcp_memory(machine, sessions),
        at_least(machine, "conntrack", "net.netfilter.nf_conntrack_max", sessions),
        at_least(machine, "accept queue", "net.core.somaxconn", LISTEN_BACKLOG as u64),
        at_least(machine, "UDP receive", "net.core.rmem_max", udp),
        at_least(machine, "UDP send", "net.core.wmem_max", udp),
        memory(facts, sessions),
        cores(machine),
        clock(machine),
        timer_slack(facts),
    ]
}

fn finding(name: &'static str, seen: String, is_limit: bool, remedy: String) -> Finding {
    Finding { name, seen, remedy: is_limit.then_some(remedy) }
}

fn absent(name: &'static str, what: &str) -> Finding {
    Finding { name, seen: format!("not checked: this kernel does not show {what}"), remedy: None }
}

fn at_least(machine: &Machine, name: &'static str, sysctl: &str, needed: u64) -> Finding {
    let Some(value) = machine.sysctl(sysctl, 0) else { return absent(name, sysctl) };
    let seen = format!("{sysctl} is {value}; needed: {needed}");
    finding(name, seen, value < needed, format!("sysctl -w {sysctl}={needed}"))
}

fn descriptors(facts: &Facts, needed: u64) -> Finding {
    let Facts { descriptors, sockets, .. } = facts;
    let backend = if sockets > descriptors { " with io_uring" } else { "" };
    let seen = format!("ulimit -n is {descriptors}, enough for {sockets} sockets{backend}; needed: {needed}");
    let mut remedy = format!("ulimit -n {needed} (as root)");
    if facts.machine.sysctl("fs.nr_open", 0).is_some_and(|most| most < needed) {
        remedy = format!("sysctl -w fs.nr_open={needed}; {remedy}");
    }
    finding("descriptors", seen, *sockets < needed, remedy)
}

fn ports(machine: &Machine, sessions: u64) -> Finding {
    const RANGE: &str = "net.ipv4.ip_local_port_range";
    const WIDEST: u64 = 65_535 - 1_024 + 1;
    let Some((first, last)) = machine.sysctl(RANGE, 0).zip(machine.sysctl(RANGE, 1)) else {
        return absent("ports", RANGE);
    };
    let ports = last.saturating_sub(first) + 1;
    let seen = format!(
        "{ports} per source address and remote target; on loopback, every {SESSIONS_PER_SOURCE} sessions get \
         another address"
    );
    let mut remedy = format!("sysctl -w {RANGE}='1024 65535'");
    if sessions > WIDEST {
        remedy += &format!(
            " and {} targets or agents; or a routed block of addresses: ip route add local BLOCK dev lo, and --from",
            sessions.div_ceil(WIDEST)
        );
    }
    finding("ports", seen, ports < sessions, remedy)
}

/// A socket with unread or unacknowledged data takes at least one page. Above the second number of `tcp_mem`, the
/// kernel shrinks buffers.
fn tcp_memory(machine: &Machine, sessions: u64) -> Finding {
    const PAGES: &str = "net.ipv4.tcp_mem";
    let Some(pressure) = machine.sysctl(PAGES, 1) else { return absent("TCP memory", PAGES) };
    let seen =
        format!("buffers shrink above {pressure} pages; needed if all sessions receive at once: {sessions}");
    let remedy = format!("sysctl -w {PAGES}='{sessions} {} {}'", sessions * 3 / 2, sessions * 2);
    finding("TCP memory", seen, pressure < sessions, remedy)
}

fn memory(facts: &Facts, sessions: u64) -> Finding {
    let Some(available) = facts.available_bytes else { return absent("memory", "MemAvailable") };
    let available = available as f64;
    let needed = sessions as f64 * SESSION_BYTES as f64;
    let seen =
        format!("{} available; needed without TLS, sockets included: {}", bytes(available), bytes(needed));
    let remedy = format!("throng-loadgen spread, with {} such machines", number((needed / available).ceil()));
    finding("memory", seen, available < needed, remedy)
}

fn cores(machine: &Machine) -> Finding {
    let seen = format!("{}; a generator uses one, and the kernel's network stack another", machine.cores);
    finding("cores", seen, machine.cores < 2, "use a machine or a cgroup with two cores".into())
}

fn clock(machine: &Machine) -> Finding {
    let source = machine.clock_source.as_str();
    if source.is_empty() {
        return absent("clock source", "its clock source");
    }
    let remedy = "echo tsc > /sys/devices/system/clocksource/clocksource0/current_clocksource";
    finding("clock source", source.into(), SLOW_CLOCKS.contains(&source), remedy.into())
}

fn timer_slack(facts: &Facts) -> Finding {
    let Some(nanos) = facts.timer_slack_nanos else { return absent("timer slack", "timerslack_ns") };
    let seen = format!("a send may be {} µs late", nanos / 1000);
    let remedy = format!("echo {TIMER_SLACK_NANOS} > /proc/$$/timerslack_ns");
    finding("timer slack", seen, nanos > TIMER_SLACK_NANOS, remedy)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn limits(sessions: u64) -> Vec<(&'static str, String)> {
        let sysctls = [
            ("fs.nr_open", "1048576"),
            ("net.ipv4.ip_local_port_range", "32768 60999"),
            ("net.ipv4.tcp_mem", "90000 120000 180000"),
            ("net.netfilter.nf_conntrack_max", "262144"),
        ];
        let sysctls = sysctls.into_iter().map(|(name, value)| (name.into(), value.into())).collect();
        let facts = Facts {
            machine: Machine { cores: 4, sysctls, ..Machine::default() },
            descriptors: 65_536,
            sockets: 65_536,
            available_bytes: Some(8_000_000_000),
            timer_slack_nanos: Some(50_000),
        };
        findings(&facts, sessions).into_iter().filter_map(|found| Some((found.name, found.remedy?))).collect()
    }

    #[test]
    fn limits_appear_as_the_sessions_grow() {
        assert_eq!(limits(28_232), []);
        assert_eq!(limits(28_233), [("ports", "sysctl -w net.ipv4.ip_local_port_range='1024 65535'".into())]);
        let many = limits(2_000_000);
        let names: Vec<_> = many.iter().map(|(name, _)| *name).collect();
        assert_eq!(names, ["descriptors", "ports", "TCP memory", "conntrack", "memory"]);
        assert!(many[0].1.starts_with("sysctl -w fs.nr_open=2000064; ulimit -n 2000064"), "{many:?}");
    }
}
