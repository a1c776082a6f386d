//! What `/proc` says about the machine and its processes, the size of directories, and the speed of the disk.

use std::fs;
use std::ops::Range;
use std::os::unix::fs::{FileExt, MetadataExt};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Instant;

use anyhow::{Context, Result};
use serde_json::{Value, json};

use crate::file;
use crate::process::output_of;
use crate::table::median;

/// Clock ticks per second in `/proc/PID/stat`. This is 100 on all common Linux kernels.
const TICKS_PER_S: f64 = 100.0;

/// Number of samples. They take 2 ms on a fast disk and 200 ms on a slow one.
const FLOOR_SAMPLES: usize = 50;

/// CPU time that a process has used so far, user and system.
///
/// # Errors
/// Returns an error if the process is not running.
pub fn cpu_seconds(pid: u32) -> Result<f64> {
    seconds_in_stat(pid, 11..13)
}

/// CPU time of this process and of all descendants that have ended and were waited for.
pub fn cpu_seconds_with_children() -> Result<f64> {
    seconds_in_stat(std::process::id(), 11..15)
}

/// CPU time of those descendants alone.
pub fn cpu_seconds_of_children() -> Result<f64> {
    seconds_in_stat(std::process::id(), 13..15)
}

/// Adds up fields of proc_pid_stat(5), counted after the name: `utime`, `stime`, `cutime` and `cstime` are 11 to 14.
fn seconds_in_stat(pid: u32, range: Range<usize>) -> Result<f64> {
    let stat = file::read(format!("/proc/{pid}/stat"))?;
    // The name in parentheses may contain anything, so count the fields after it.
    let fields: Vec<&str> = stat.rsplit(')').next().unwrap_or_default().split_whitespace().collect();
    let fields = fields.get(range).context("/proc has no CPU times")?;
    Ok(fields.iter().map(|field| field.parse::<f64>()).sum::<Result<f64, _>>()? / TICKS_PER_S)
}

/// The machine of this run: processor, cores, memory in MiB and kernel.
pub fn machine() -> Value {
    let read = |path: &str| fs::read_to_string(path).unwrap_or_default();
    let cpu = read("/proc/cpuinfo");
    let memory = read("/proc/meminfo");
    let memory_kib: u64 =
        field(&memory, "MemTotal").and_then(|text| text.split(' ').next()?.parse().ok()).unwrap_or(0);
    json!({
        "cpu": field(&cpu, "model name").unwrap_or("unknown"),
        "cores": std::thread::available_parallelism().map_or(0, usize::from),
        "memory_mib": memory_kib / 1024,
        "kernel": read("/proc/sys/kernel/osrelease").trim(),
    })
}

/// The value of the first line `name : value`.
fn field<'a>(text: &'a str, name: &str) -> Option<&'a str> {
    text.lines().find_map(|line| Some(line.strip_prefix(name)?.trim_start().strip_prefix(':')?.trim()))
}

/// The ticks that a hypervisor has taken from all cores, and the ticks of all kinds (proc_stat(5)).
pub fn stolen_ticks() -> (f64, f64) {
    let stat = fs::read_to_string("/proc/stat").unwrap_or_default();
    let ticks: Vec<f64> =
        stat.split_whitespace().skip(1).take(8).filter_map(|ticks| ticks.parse().ok()).collect();
    (ticks.last().copied().unwrap_or(0.0), ticks.iter().sum())
}

/// The directory in `/proc` of the thread of a process that has this name. Its file name is the thread's id.
pub fn thread_named(pid: u32, name: &str) -> Result<PathBuf> {
    let has_name = |thread: &PathBuf| file::read(thread.join("comm")).is_ok_and(|its| its.trim_end() == name);
    let found = file::entries(format!("/proc/{pid}/task"))?.into_iter().find(has_name);
    found.with_context(|| format!("process {pid} has no thread {name}"))
}

/// Whether a process has a descriptor for this target, such as `anon_inode:[io_uring]`.
pub fn has_open(pid: u32, target: &str) -> Result<bool> {
    let open = file::entries(format!("/proc/{pid}/fd"))?;
    Ok(open.iter().any(|descriptor| descriptor.read_link().is_ok_and(|its| its == Path::new(target))))
}

/// Whether any process runs with this argument.
pub fn runs_with(argument: &str) -> Result<bool> {
    let has_it = |line: String| line.split('\0').any(|word| word == argument);
    Ok(file::entries("/proc")?.iter().any(|process| file::read(process.join("cmdline")).is_ok_and(has_it)))
}

/// Number of bytes that the loopback interface has transferred, for all processes.
pub fn loopback_bytes() -> u64 {
    let text = fs::read_to_string("/proc/net/dev").unwrap_or_default();
    let line = text.lines().find_map(|line| line.trim_start().strip_prefix("lo:"));
    line.and_then(|line| line.split_whitespace().next()?.parse().ok()).unwrap_or(0)
}

/// Size of a directory on disk in bytes, including subdirectories. Files that disappear in the meantime are ignored.
pub fn folder_bytes(folder: &Path) -> u64 {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    let bytes = |entry: fs::DirEntry| match entry.metadata() {
        Ok(data) if data.is_dir() => folder_bytes(&entry.path()),
        Ok(data) => data.blocks() * 512,
        Err(_) => 0,
    };
    entries.map(bytes).sum()
}

/// Median duration of a synced write of 4 KiB in a directory, in microseconds. If other processes use the disk or the
/// processor, it changes within seconds. Measurements with different values cannot be compared.
///
/// # Errors
/// Returns the error of the operating system.
pub fn sync_floor_us(folder: &Path) -> Result<f64> {
    let path = folder.join("sync-floor");
    let failed = || path.display().to_string();
    let file = file::create(&path)?;
    let block = [0x5a; 4096];
    let mut taken = Vec::new();
    // The first write allocates the block.
    for _ in 0..=FLOOR_SAMPLES {
        let begin = Instant::now();
        file.write_all_at(&block, 0).and_then(|()| file.sync_data()).with_context(failed)?;
        taken.push(begin.elapsed().as_secs_f64() * 1e6);
    }
    fs::remove_file(&path).with_context(failed)?;
    Ok(median(taken.into_iter().skip(1)))
}

/// The duration of an fdatasync of one block, as measured by `throng doctor`. It is shown next to all figures that
/// depend on it.
pub fn floor(throng: &Path) -> Result<String> {
    let text = output_of(Command::new(throng).arg("doctor").arg("--dir").arg(std::env::temp_dir()))?;
    let line = text.lines().find(|line| line.starts_with("fdatasync")).unwrap_or_default();
    let floor = line.split_once(": ").map_or(line, |(_, floor)| floor).to_owned();
    println!("fdatasync floor: {floor}");
    Ok(floor)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn this_process_is_known() {
        assert!(cpu_seconds(std::process::id()).is_ok() && cpu_seconds(u32::MAX).is_err());
        assert!(sync_floor_us(&std::env::temp_dir()).is_ok_and(|floor| floor > 0.0));
        assert!(folder_bytes(Path::new("src")) > 4096 && folder_bytes(Path::new("/nowhere")) == 0);
    }

    #[test]
    fn the_machine_is_known() {
        let machine = machine();
        assert!(machine["cores"].as_u64() > Some(0) && machine["memory_mib"].as_u64() > Some(0), "{machine}");
        assert_eq!(field("a : 1\nab\t: two words\n", "ab"), Some("two words"));
        assert_eq!(field("a : 1\n", "b"), None);
    }
}
