//! Reads CPU time, memory and settings from `/proc` and `/sys`.

use std::io;

use crate::exit::Failure;

/// Clock ticks per second in `/proc/PID/stat`. This is 100 on all common Linux kernels.
const TICKS_PER_S: f64 = 100.0;

/// CPU time that a process has used so far, in seconds: user and system time of all threads.
///
/// # Errors
/// Returns an error if there is no such process, or if /proc is not mounted.
pub(crate) fn cpu_seconds(pid: u32) -> io::Result<f64> {
    let stat = std::fs::read_to_string(format!("/proc/{pid}/stat"))?;
    // The name in parentheses may contain anything, so count the fields after it.
    let fields: Vec<&str> = stat.rsplit(')').next().unwrap_or_default().split_whitespace().collect();
    let ticks = |at: usize| fields.get(at).and_then(|field| field.parse::<f64>().ok());
    let user = ticks(11);
    let system = ticks(12);
    let sum = user.zip(system).map(|(user, system)| (user + system) / TICKS_PER_S);
    sum.ok_or_else(|| io::Error::other("/proc/PID/stat contains no CPU times"))
}

/// CPU time of each process that `--server-pid` names.
pub(crate) fn server_cpu_seconds(pids: &[u32]) -> Result<Vec<f64>, Failure> {
    let of =
        |&pid| cpu_seconds(pid).map_err(|error| Failure::preflight(format!("--server-pid {pid}: {error}")));
    pids.iter().map(of).collect()
}

/// Bytes of all packets that the network interface of `--interface` has received and sent.
pub(crate) fn interface_bytes(name: &str) -> Result<u64, Failure> {
    let counters = field("/proc/net/dev", name).and_then(|line| number(&line, 0).zip(number(&line, 8)));
    let (received, sent) =
        counters.ok_or_else(|| Failure::usage(format!("--interface {name}: no such interface")))?;
    // Loopback counts each packet in both directions.
    Ok(if name == "lo" { sent } else { received + sent })
}

/// CPU time that the calling thread has used so far, in seconds.
pub(crate) fn thread_cpu_seconds() -> f64 {
    read("/proc/thread-self/schedstat")
        .and_then(|text| number(&text, 0))
        .map_or(0.0, |nanos| nanos as f64 / 1e9)
}

/// Resident memory of a process, in bytes.
pub(crate) fn resident(pid: u32) -> io::Result<u64> {
    // `smaps_rollup` is exact. `statm` may lag by the kernel's per-CPU batches (up to 64 pages each).
    if let Some(exact) = bytes(&format!("/proc/{pid}/smaps_rollup"), "Rss") {
        return Ok(exact);
    }
    let statm = std::fs::read_to_string(format!("/proc/{pid}/statm"))?;
    Ok(number(&statm, 1).ok_or_else(|| io::Error::other("statm has no second field"))? * 4096)
}

/// Anonymous resident memory of the generator itself, in bytes. It excludes the program's code.
pub(crate) fn own_anonymous() -> Option<u64> {
    bytes("/proc/self/smaps_rollup", "Anonymous")
}

/// A line of `/proc/meminfo`, in bytes.
pub(crate) fn meminfo(name: &str) -> Option<u64> {
    bytes("/proc/meminfo", name)
}

/// The value of the first line `name: value kB`, in bytes.
fn bytes(path: &str, name: &str) -> Option<u64> {
    Some(number(&field(path, name)?, 0)? * 1024)
}

/// The word at `index` of a text, as a number.
pub(crate) fn number(text: &str, index: usize) -> Option<u64> {
    text.split_whitespace().nth(index)?.parse().ok()
}

/// The words of a short file, separated by single spaces.
pub(crate) fn read(path: &str) -> Option<String> {
    Some(std::fs::read_to_string(path).ok()?.split_whitespace().collect::<Vec<_>>().join(" "))
}

/// The value of the first line `name : value`.
pub(crate) fn field(path: &str, name: &str) -> Option<String> {
    let text = std::fs::read_to_string(path).ok()?;
    text.lines().find_map(|line| {
        Some(line.trim_start().strip_prefix(name)?.trim_start().strip_prefix(':')?.trim().to_owned())
    })
}

#[cfg(test)]
mod tests {
    #[test]
    fn cpu_time_is_known_for_this_process_and_not_for_a_missing_one() {
        assert!(super::cpu_seconds(std::process::id()).is_ok_and(|seconds| seconds >= 0.0));
        assert!(super::cpu_seconds(u32::MAX).is_err());
    }
}
