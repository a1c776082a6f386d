//! A memory limit like that of a container.

use std::path::Path;

use anyhow::{Context, Result};
use throng_rig::cgroup::Cgroup;
use throng_rig::file;

/// A cgroup with the memory controller. The names of its files depend on the version of cgroups.
pub(super) struct MemoryLimit(Cgroup);

impl MemoryLimit {
    /// Creates a group whose processes may use `max` bytes in total.
    pub(super) fn new(max: u64) -> Result<Self> {
        let group = Cgroup::new("memory", "memory")?;
        group.set(if group.is_v1 { "memory.limit_in_bytes" } else { "memory.max" }, &max.to_string())?;
        Ok(Self(group))
    }

    /// Returns a shell script that joins the group and then runs `program` with all of its arguments.
    pub(super) fn wrap(&self, program: &Path) -> String {
        let procs = self.0.path.join("cgroup.procs");
        format!("#!/bin/sh\necho $$ >'{}' && exec '{}' \"$@\"\n", procs.display(), program.display())
    }

    /// Peak memory usage in bytes.
    pub(super) fn peak(&self) -> Result<u64> {
        self.read("memory.max_usage_in_bytes", "memory.peak", "")
    }

    /// Number of processes in the group that the OOM killer has ended.
    pub(super) fn kills(&self) -> Result<u64> {
        self.read("memory.oom_control", "memory.events", "oom_kill ")
    }

    /// Reads the number after a label in the file that has these names in versions 1 and 2.
    fn read(&self, v1: &str, v2: &str, label: &str) -> Result<u64> {
        let name = if self.0.is_v1 { v1 } else { v2 };
        let text = file::read(self.0.path.join(name))?;
        let found = text.lines().find_map(|line| line.strip_prefix(label)?.trim().parse().ok());
        found.with_context(|| format!("{name} has no {label}number: {text}"))
    }
}
