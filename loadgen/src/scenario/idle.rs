//! `idle`: holds idle sessions and measures what they cost.

use std::time::Duration;

use throng_base::Instant;
use throng_client_core::{ClientEvent, Config};

use super::cli::IdleArgs;
use super::driver::{Driver, End, Task};
use crate::exit::{Exit, Failure};
use crate::figures::{Figures, Idle};
use crate::fleet::SessionNo;
use crate::memory::Process;
use crate::print::outln;
use crate::procfs;
use crate::report::{Memory, Report};

/// A process whose memory is measured.
struct Measured {
    name: &'static str,
    process: Process,
    before: u64,
    most: Option<f64>,
}

/// Size of the kernel's objects in bytes, such as sockets, their files and timers.
fn kernel_objects() -> Option<u64> {
    procfs::meminfo("Slab")
}

pub(super) fn run(args: &IdleArgs) -> Result<Exit, Failure> {
    let config = Config { inbox: !args.no_sync, ..Config::default() };
    let mut driver = Driver::new(&args.common, args.sessions, config)?;
    let mut report = Report::new("idle", driver.identities.run_id());
    let measured = measured(args)?;
    let kernel_before = kernel_objects();
    let connected = driver.connect(args.sessions, |user| user, &mut Hold { until: None })?;
    if connected.note(&mut report, "connecting") {
        driver.observer.begin(driver.fleet.now(), None);
        let held = hold(&mut driver, args, &measured, &mut report);
        let cpu_us_per_session_s = held.as_ref().ok().copied().flatten();
        driver.keep(held.map(drop))?;
        let kernel = kernel_objects().zip(kernel_before);
        let kernel_bytes_per_session =
            kernel.map(|(after, before)| (after as f64 - before as f64) / args.sessions as f64);
        if let Some(bytes) = kernel_bytes_per_session {
            outln!("kernel: {bytes:.0} bytes per session (for both ends if they run on this machine)");
        }
        report.figures = Some(Figures::Idle(Idle { cpu_us_per_session_s, kernel_bytes_per_session }));
    }
    super::conclude(driver, report, &args.common)
}

fn measured(args: &IdleArgs) -> Result<Vec<Measured>, Failure> {
    let gateway = Process::of(args.gateway_pid, args.gateway_status.as_deref());
    let router = args.router_pid.map(Process::Pid);
    let registry = args.router_status.clone().map(Process::Registry);
    let named = [
        ("gateway", gateway, args.max_gateway_bytes),
        ("router process", router, None),
        ("router registry", registry, args.max_router_bytes),
    ];
    let measured = named.into_iter().filter_map(|(name, process, most)| Some((name, process?, most)));
    measured
        .map(|(name, process, most)| {
            let before =
                process.resident().map_err(|error| Failure::preflight(format!("{name}: {error}")))?;
            Ok(Measured { name, process, before, most })
        })
        .collect()
}

/// Holds all sessions, then measures. Returns the gateway's CPU time per session and second, in microseconds.
fn hold(
    driver: &mut Driver,
    args: &IdleArgs,
    measured: &[Measured],
    report: &mut Report,
) -> Result<Option<f64>, Failure> {
    let lost_before = driver.lost();
    let cpu = || args.gateway_pid.and_then(|pid| procfs::cpu_seconds(pid).ok());
    let began = driver.fleet.now();
    let cpu_before = cpu();
    let until = began + args.hold;
    let end = driver.drive(&mut Hold { until: Some(until) }, args.hold + Duration::from_secs(60))?;
    end.note(report, "holding");
    let held_s = driver.fleet.now().since(began).as_secs_f64();
    let cpu_us =
        cpu().zip(cpu_before).map(|(after, before)| (after - before) * 1e6 / held_s / args.sessions as f64);
    if let Some(cpu_us) = cpu_us {
        outln!("gateway: {cpu_us:.2} µs of CPU time per session and second");
    }
    let open = driver.fleet.open();
    let lost = driver.lost() - lost_before;
    outln!("sessions: {open} of {} open, {lost} lost while held for {:?}", args.sessions, args.hold);
    if end == End::Over && (open < args.sessions || lost > 0) {
        report.outcome(
            Exit::Objective,
            format!("{lost} sessions were lost, {open} of {} are open", args.sessions),
        );
    }
    for one in measured {
        let after =
            one.process.resident().map_err(|error| Failure::preflight(format!("{}: {error}", one.name)))?;
        let per_session = (after as f64 - one.before as f64) / args.sessions as f64;
        outln!(
            "{}: {:.0} bytes per session (resident {} before, {after} after, {} sessions)",
            one.name,
            per_session,
            one.before,
            args.sessions
        );
        report.memory.push(Memory {
            process: one.name,
            before_bytes: one.before,
            after_bytes: after,
            sessions: args.sessions,
            bytes_per_session: per_session,
        });
        if one.most.is_some_and(|most| per_session > most) {
            report.outcome(Exit::Objective, format!("{}: {per_session:.0} bytes per session", one.name));
        }
    }
    Ok(cpu_us)
}

/// Waits until an instant.
struct Hold {
    until: Option<Instant>,
}

impl Task for Hold {
    fn event(&mut self, _: &mut Driver, _: SessionNo, _: ClientEvent) {}

    fn due(&mut self, _: &mut Driver, _: Instant) -> Option<Instant> {
        self.until
    }

    fn is_over(&mut self, _: &Driver, now: Instant) -> bool {
        self.until.is_some_and(|until| until <= now)
    }

    fn line(&mut self) -> String {
        "holding".into()
    }
}
