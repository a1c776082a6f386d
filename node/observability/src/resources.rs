//! Measures what this process uses of its machine (proc(5)). A figure is 0 if `/proc` is not mounted.

use std::fs;
use std::path::{Path, PathBuf};

use rustix::time::{ClockId, clock_gettime};
use throng_ops::status::Resources;
use throng_storage::{RocksState, Space};

/// Kernel memory for an idle TCP socket registered with epoll, bytes: 2,368 for `tcp_sock`, 832 for the inode, 440 for
/// the file, dentry and similar, 128 for epoll (slab sizes of Linux 6.18).
pub const SOCKET_BYTES: u64 = 3_770;

/// The names of the threads for which messages wait start with one of these.
const LOOPS: [&str; 4] = ["gateway-", "quic-", "router", "throng-log\n"];

/// Measures the resources of a node.
pub struct Gauges {
    /// The lowest memory limit, if there is one.
    pub memory_limit_bytes: Option<u64>,
    /// The data directory and the state store, if this process has the storage role.
    pub storage: Option<(PathBuf, RocksState)>,
}

impl Gauges {
    /// Reads a few files of `/proc`, which takes less than a millisecond.
    pub(crate) fn read(&self) -> Resources {
        let space = self.storage.as_ref().and_then(|(dir, _)| Space::of(dir).ok());
        let cpu = clock_gettime(ClockId::ProcessCPUTime);
        let (machine_cores, machine_cpu_seconds) = machine_cpu();
        Resources {
            cores: std::thread::available_parallelism().map_or(1, |cores| cores.get() as u64),
            machine_cores,
            cpu_seconds: cpu.tv_sec as f64 + cpu.tv_nsec as f64 / 1e9,
            cpu_wait_seconds: cpu_wait(),
            machine_cpu_seconds,
            memory_limit_bytes: self.memory_limit_bytes,
            machine_memory_bytes: machine_memory(),
            disk_free_bytes: space.map(|space| space.free),
            disk_size_bytes: space.map(|space| space.total),
            state_bytes: self.storage.as_ref().and_then(|(_, state)| state.file_bytes().ok()),
            is_merging: self.storage.as_ref().and_then(|(_, state)| state.is_compacting().ok()),
            peer_bytes: throng_runtime::link_bytes(),
        }
    }
}

/// Returns how long the loops were runnable without a processor, in seconds (the kernel's `sched-stats.rst`).
fn cpu_wait() -> f64 {
    let of_thread = |dir: &Path| {
        let name = fs::read_to_string(dir.join("comm")).ok()?;
        LOOPS.iter().find(|start| name.starts_with(**start))?;
        fs::read_to_string(dir.join("schedstat")).ok()?.split(' ').nth(1)?.parse::<u64>().ok()
    };
    let threads = fs::read_dir("/proc/self/task").into_iter().flatten().flatten();
    threads.filter_map(|thread| of_thread(&thread.path())).sum::<u64>() as f64 / 1e9
}

/// Returns the number of processors and the seconds in which they were busy. Time that a hypervisor took counts as busy.
fn machine_cpu() -> (u64, f64) {
    const IDLE: [usize; 2] = [3, 4]; // idle and iowait
    let stat = fs::read_to_string("/proc/stat").unwrap_or_default();
    let mut lines = stat.lines().take_while(|line| line.starts_with("cpu"));
    let fields = lines.next().unwrap_or_default().split_ascii_whitespace().skip(1).take(8).enumerate();
    let busy = fields.filter(|(place, _)| !IDLE.contains(place));
    let ticks: u64 = busy.filter_map(|(_, ticks)| ticks.parse::<u64>().ok()).sum();
    (lines.count() as u64, ticks as f64 / rustix::param::clock_ticks_per_second() as f64)
}

fn machine_memory() -> u64 {
    let info = fs::read_to_string("/proc/meminfo").unwrap_or_default();
    let total = info.strip_prefix("MemTotal:").and_then(|rest| rest.split_ascii_whitespace().next());
    total.and_then(|kibibytes| kibibytes.parse::<u64>().ok()).unwrap_or(0) * 1024
}
