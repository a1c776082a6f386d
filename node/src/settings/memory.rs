//! The memory limit of the node and its current memory use.
//!
//! There are two limits, each with its own measure of use. The limit that is closer to being reached applies.
//!
//! - A cgroup limit covers our pages, kernel memory for our sockets, the page cache and other processes in the cgroup.
//!   If the cgroup exceeds it, the kernel kills a process. We compare the limit with the cgroup's own count minus the
//!   page cache, which the kernel reclaims before it kills anything.
//! - We compare the operator's limit with the resident memory of this process plus an estimate for its sockets.

use std::path::{Path, PathBuf};

use throng_gateway_core::MemoryUse;
use throng_gateway_core::limits::{CONNECT_COST, CONNECTS_PERCENT};
use throng_observability::resources::SOCKET_BYTES;
use throng_router_core::limits::UNFLUSHED_BYTES_MAX;
use throng_router_core::machines::MemoryLimits;
use throng_storage::limits::WRITE_BUFFERS_BYTES;
use throng_storage_core::state::BufferScale;

use crate::error::Failure;

/// Memory of a node without clients, bytes. Measured: 47 MB, of which 29 MB are the program itself.
const PROCESS_BYTES: u64 = 50_000_000;

/// Memory for the first clients, bytes: about a thousand sessions during their handshake.
const FIRST_CLIENTS_BYTES: u64 = 1_000 * CONNECT_COST;

/// The smallest total size of the caches, bytes. A lower `cache_mb` is raised to it.
const CACHES_BYTES_MIN: u64 = 8_000_000;

/// The default total size of the caches on a node with the lowest usable memory limit, bytes.
const SMALLEST_NODE_CACHES_BYTES: u64 = 64 << 20;

/// The memory for each step of the write buffers' scale, bytes. Full buffers take less than 4 % of it.
const SCALE_STEP_BYTES: u64 = 4_000_000_000;

/// Returns the lowest usable memory limit, in megabytes. A node accepts clients up to 70 % of its limit, so that much
/// must hold the program, its full caches and the first clients.
fn least_mb(stores: bool) -> u64 {
    let caches = if stores { SMALLEST_NODE_CACHES_BYTES + WRITE_BUFFERS_BYTES as u64 } else { 0 };
    let needed = PROCESS_BYTES + FIRST_CLIENTS_BYTES + caches;
    (needed * 100 / CONNECTS_PERCENT).div_ceil(10_000_000) * 10
}

/// Returns the memory that this process may use: that of the machine, or its limit.
pub(crate) fn available(limit: Option<&MemoryLimit>) -> u64 {
    let machine = rustix::system::sysinfo();
    let installed = u128::from(machine.totalram) * u128::from(machine.mem_unit);
    installed.min(limit.map_or(u64::MAX, MemoryLimit::max).into()) as u64
}

/// Returns the memory of one of `nodes` that share the machine and the cgroup. The setting applies to each of them.
pub(crate) fn share(limit: Option<&MemoryLimit>, nodes: u64) -> u64 {
    let shared = limit.map(|limit| MemoryLimit { setting: None, ..limit.clone() });
    available(limit).min(available(shared.as_ref()) / nodes)
}

/// The sizes of the caches of a node, in bytes. They take memory only as they fill.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Caches {
    /// The block cache of the state store.
    pub(crate) blocks: usize,
    pub(crate) machines: MemoryLimits,
    /// The largest scale of the write buffers that the memory allows.
    pub(crate) buffer_scale: BufferScale,
}

impl Caches {
    /// Divides `cache_mb` among the caches. Without that setting, they share 64 MiB plus a quarter of the `available` bytes that
    /// exceed the lowest usable memory limit.
    pub(crate) fn new(cache_mb: Option<u32>, available: u64) -> Self {
        let default = SMALLEST_NODE_CACHES_BYTES + available.saturating_sub(least_mb(true) * 1_000_000) / 4;
        let quarter =
            (cache_mb.map_or(default, |mb| u64::from(mb) * 1_000_000).max(CACHES_BYTES_MIN) / 4) as usize;
        let machines = MemoryLimits { event_bytes: quarter, object_bytes: 2 * quarter };
        // Unflushed events cannot be evicted, so their cache must have room for them.
        let steps = (available / SCALE_STEP_BYTES).min((quarter / UNFLUSHED_BYTES_MAX) as u64);
        Self { blocks: quarter, machines, buffer_scale: BufferScale::new(steps) }
    }
}

/// A cgroup that bounds our memory.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Cgroup {
    /// Directory of its control files.
    dir: PathBuf,
    is_v2: bool,
    max: u64,
}

impl Cgroup {
    /// Finds the cgroup with the lowest limit among ours and its ancestors.
    fn find(groups: &str, root: &Path) -> Option<Self> {
        let of_line = |line: &str| {
            let mut fields = line.splitn(3, ':');
            let number = fields.next()?;
            let controllers = fields.next()?;
            let path = fields.next()?;
            let is_v2 = number == "0" && controllers.is_empty();
            (is_v2 || controllers.split(',').any(|name| name == "memory")).then(|| (is_v2, path.to_owned()))
        };
        let found = groups.lines().filter_map(of_line).flat_map(|(is_v2, path)| {
            let mount = if is_v2 { root.to_owned() } else { root.join("memory") };
            // In a container, the path may be the one on the host, while our cgroup is mounted as the root.
            let ancestors = Path::new(path.trim_start_matches('/')).ancestors().map(Path::to_owned);
            let dirs: Vec<PathBuf> = ancestors.map(|path| mount.join(path)).collect();
            dirs.into_iter().filter_map(move |dir| Self::read(dir, is_v2))
        });
        found.min_by_key(|group| group.max)
    }

    fn read(dir: PathBuf, is_v2: bool) -> Option<Self> {
        let file = dir.join(if is_v2 { "memory.max" } else { "memory.limit_in_bytes" });
        let max = number(&file)?; // "max" in v2
        let is_limit = max < 1 << 60; // cgroup v1 uses a huge number for "no limit"
        is_limit.then_some(Self { dir, is_v2, max })
    }

    fn used(&self) -> Option<u64> {
        let (usage, cache) = match self.is_v2 {
            true => ("memory.current", ["active_file ", "inactive_file "]),
            false => ("memory.usage_in_bytes", ["total_active_file ", "total_inactive_file "]),
        };
        let usage = number(&self.dir.join(usage))?;
        let stat = std::fs::read_to_string(self.dir.join("memory.stat")).ok()?;
        let of_cache =
            |line: &str| cache.iter().find_map(|name| line.strip_prefix(name)?.trim().parse::<u64>().ok());
        let cache: u64 = stat.lines().filter_map(of_cache).sum();
        Some(usage.saturating_sub(cache))
    }
}

fn number(file: &Path) -> Option<u64> {
    std::fs::read_to_string(file).ok()?.trim().parse().ok()
}

/// The memory limits that apply to this process.
#[derive(Clone, Debug)]
pub(crate) struct MemoryLimit {
    /// `memory_max_mb`, bytes.
    setting: Option<u64>,
    cgroup: Option<Cgroup>,
}

impl MemoryLimit {
    /// Combines the setting with the limit of the cgroup. Returns `None` if there is neither.
    ///
    /// # Errors
    /// [`Failure::Config`] if the setting is too low for the node to accept clients.
    pub(crate) fn find(max_mb: Option<u64>, stores: bool) -> Result<Option<Self>, Failure> {
        let groups = std::fs::read_to_string("/proc/self/cgroup").unwrap_or_default();
        let cgroup = Cgroup::find(&groups, Path::new("/sys/fs/cgroup"));
        let least_mb = least_mb(stores);
        if let Some(max_mb) = max_mb.filter(|max_mb| *max_mb < least_mb) {
            let role = if stores { "a node that stores messages" } else { "a gateway" };
            return Err(Failure::Config(format!(
                "limits.memory_max_mb is {max_mb}, but {role} needs at least {least_mb} to accept clients"
            )));
        }
        let setting = max_mb.map(|megabytes| megabytes.saturating_mul(1_000_000));
        let limit = Self { setting, cgroup };
        if limit.max() < least_mb * 1_000_000 {
            let max_mb = limit.max() / 1_000_000;
            tracing::warn!(
                max_mb,
                least_mb,
                "the memory limit of the cgroup is so low that the node may refuse clients"
            );
        }
        Ok((limit.setting.is_some() || limit.cgroup.is_some()).then_some(limit))
    }

    /// Returns the lower of the two limits, bytes.
    pub(crate) fn max(&self) -> u64 {
        let of_cgroup = self.cgroup.as_ref().map(|group| group.max);
        self.setting.into_iter().chain(of_cgroup).min().unwrap_or(u64::MAX)
    }

    /// Measures the current use. `sockets` is the number of TCP sessions.
    pub(crate) fn measure(&self, sockets: u64, loops: u32) -> MemoryUse {
        let of_process = throng_runtime::resident_bytes() + sockets * SOCKET_BYTES;
        let of_cgroup = self.cgroup.as_ref().map(|group| (group.used().unwrap_or(of_process), group.max));
        let limits = self.setting.map(|max| (of_process, max)).into_iter().chain(of_cgroup);
        let share = |(used, max): &(u64, u64)| u128::from(*used) * 1_000_000 / u128::from((*max).max(1));
        let (used, max) = limits.max_by_key(share).unwrap_or((of_process, u64::MAX));
        MemoryUse { used, max, loops }
    }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    fn write(root: &Path, file: &str, text: &str) {
        let file = root.join(file);
        fs::create_dir_all(file.parent().expect("below the root")).expect("made");
        fs::write(file, text).expect("written");
    }

    #[test]
    fn local_nodes_share_the_machine_but_not_the_setting() {
        let limit = MemoryLimit { setting: Some(1_000), cgroup: None };
        assert_eq!((share(Some(&limit), 3), share(None, 3)), (1_000, available(None) / 3));
    }

    #[test]
    fn the_lowest_cgroup_limit_applies_and_page_cache_does_not_count() {
        let root = tempfile::tempdir().expect("a directory");
        let root = root.path();
        write(root, "memory.max", "max\n");
        write(root, "a/memory.max", "2000000\n");
        write(root, "a/memory.current", "1500000\n");
        write(root, "a/memory.stat", "anon 1\ninactive_file 300000\nactive_file 100000\n");
        write(root, "a/b/memory.max", "3000000\n");
        let group = Cgroup::find("0::/a/b\n", root).expect("a limit");
        assert_eq!((group.max, group.used()), (2_000_000, Some(1_100_000)));
        assert_eq!(Cgroup::find("0::/\n", root), None);
        assert_eq!(Cgroup::find("0::/of/the/host/a\n", root), None);
    }

    #[test]
    fn memory_of_others_in_the_cgroup_does_not_count_against_the_setting() {
        let root = tempfile::tempdir().expect("a directory");
        let root = root.path();
        write(root, "memory.max", "20000000000\n");
        write(root, "memory.current", "5000000000\n");
        write(root, "memory.stat", "active_file 0\n");
        let measure = |setting| MemoryLimit { setting, cgroup: Cgroup::find("0::/\n", root) }.measure(0, 1);
        assert_eq!((measure(None).used, measure(None).max), (5_000_000_000, 20_000_000_000));
        let own = measure(Some(400_000_000));
        assert_eq!(
            (own.used, own.max),
            (5_000_000_000, 20_000_000_000),
            "a quarter of the cgroup's limit, and less of the setting"
        );
        write(root, "memory.current", "1000\n");
        assert_eq!(measure(Some(400_000_000)).max, 400_000_000, "the limit that will be reached first");
    }

    #[test]
    fn too_little_for_the_caches_and_the_first_clients_is_refused() {
        for (stores, least_mb) in [(false, 100), (true, 410)] {
            let refused = MemoryLimit::find(Some(least_mb - 1), stores).expect_err("too little").to_string();
            assert!(refused.contains(&format!("at least {least_mb} ")), "{refused}");
            assert!(MemoryLimit::find(Some(least_mb), stores).is_ok());
        }
    }

    #[test]
    fn the_caches_follow_the_memory_unless_their_size_is_set() {
        let megabytes = |cache_mb, available: u64| {
            let Caches { blocks, machines, .. } = Caches::new(cache_mb, available * 1_000_000);
            [blocks, machines.event_bytes, machines.object_bytes].map(|bytes| bytes / 1_000_000)
        };
        assert_eq!([megabytes(None, 100), megabytes(None, 16_410)], [[16, 16, 33], [1_016, 1_016, 2_033]]);
        assert_eq!(megabytes(Some(40), 16_410), [10, 10, 20]);
    }

    #[test]
    fn the_write_buffers_follow_the_memory_as_far_as_the_caches_allow() {
        let scale =
            |cache_mb, gigabytes: u64| Caches::new(cache_mb, gigabytes * 1_000_000_000).buffer_scale.get();
        assert_eq!([1, 7, 8, 24, 64, 256].map(|gigabytes| scale(None, gigabytes)), [1, 1, 2, 6, 16, 16]);
        assert_eq!([300, 2_000, 60_000].map(|cache_mb| scale(Some(cache_mb), 32)), [1, 2, 8]);
    }

    #[test]
    fn version_1_has_other_file_names_and_a_huge_number_for_no_limit() {
        let root = tempfile::tempdir().expect("a directory");
        let root = root.path();
        write(root, "memory/memory.limit_in_bytes", "9223372036854771712\n");
        write(root, "memory/x/memory.limit_in_bytes", "1000000\n");
        write(root, "memory/x/memory.usage_in_bytes", "900000\n");
        write(root, "memory/x/memory.stat", "inactive_file 5\ntotal_inactive_file 100000\n");
        let groups = "5:cpu,cpuacct:/y\n4:memory:/x\n0::/\n";
        let group = Cgroup::find(groups, root).expect("a limit");
        assert_eq!((group.max, group.used()), (1_000_000, Some(800_000)));
        assert_eq!(Cgroup::find("4:memory:/\n", root), None);
    }
}
