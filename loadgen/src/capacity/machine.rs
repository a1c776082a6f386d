//! Facts about this machine, from `/proc` and `/sys`.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::procfs::{field, meminfo, number, read};

/// Kernel settings that affect many connections or their latency.
const SYSCTLS: [&str; 13] = [
    "fs.file-max",
    "fs.nr_open",
    "net.core.rmem_max",
    "net.core.somaxconn",
    "net.core.wmem_max",
    "net.ipv4.ip_local_port_range",
    "net.ipv4.tcp_congestion_control",
    "net.ipv4.tcp_max_syn_backlog",
    "net.ipv4.tcp_mem",
    "net.ipv4.tcp_rmem",
    "net.ipv4.tcp_wmem",
    "net.netfilter.nf_conntrack_max",
    "kernel.io_uring_disabled",
];

/// The machine of the generator. Facts that the kernel does not show are empty, 0 or absent.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Machine {
    pub(super) cpu: String,
    pub(super) cores: u64,
    pub(super) memory_bytes: u64,
    pub(super) kernel: String,
    pub(super) clock_source: String,
    pub(super) sysctls: BTreeMap<String, String>,
}

impl Machine {
    pub(super) fn this() -> Self {
        let sysctl =
            |name: &str| Some((name.to_owned(), read(&format!("/proc/sys/{}", name.replace('.', "/")))?));
        Self {
            cpu: field("/proc/cpuinfo", "model name").unwrap_or_default(),
            cores: std::thread::available_parallelism().map_or(0, |cores| cores.get() as u64),
            memory_bytes: meminfo("MemTotal").unwrap_or(0),
            kernel: read("/proc/sys/kernel/osrelease").unwrap_or_default(),
            clock_source: read("/sys/devices/system/clocksource/clocksource0/current_clocksource")
                .unwrap_or_default(),
            sysctls: SYSCTLS.into_iter().filter_map(sysctl).collect(),
        }
    }

    /// The number at `index` in the value of a kernel setting.
    pub(super) fn sysctl(&self, name: &str, index: usize) -> Option<u64> {
        number(self.sysctls.get(name)?, index)
    }
}
