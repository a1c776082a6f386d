//! A separate cgroup with a memory limit, like that of a container. Creating it requires root.

use std::fs;
use std::path::{Path, PathBuf};

use crate::Result;

/// Names of the files, which depend on the version of cgroups.
struct Files {
    root: &'static str,
    limit: &'static str,
    peak: &'static str,
    /// Contains a line `oom_kill N`.
    events: &'static str,
}

const VERSIONS: [Files; 2] = [
    Files {
        root: "/sys/fs/cgroup/memory",
        limit: "memory.limit_in_bytes",
        peak: "memory.max_usage_in_bytes",
        events: "memory.oom_control",
    },
    Files { root: "/sys/fs/cgroup", limit: "memory.max", peak: "memory.peak", events: "memory.events" },
];

/// A cgroup that is removed when the value is dropped, if it contains no processes.
pub(super) struct Cgroup {
    path: PathBuf,
    files: &'static Files,
}

impl Cgroup {
    /// Creates a group whose processes may use `max` bytes in total.
    pub(super) fn new(max: u64) -> Result<Self> {
        let files = VERSIONS.iter().find(|files| Path::new(files.root).join("cgroup.procs").exists());
        let files = files.ok_or("no cgroups are mounted")?;
        let path = Path::new(files.root).join(format!("throng-bench-{}", std::process::id()));
        let refused = |error| format!("cannot create the cgroup {}: {error}", path.display());
        fs::create_dir(&path).map_err(refused)?;
        let group = Self { path, files };
        let limit = group.path.join(files.limit);
        fs::write(&limit, max.to_string()).map_err(|error| format!("{}: {error}", limit.display()))?;
        Ok(group)
    }

    /// Returns a shell script that joins the group and then runs `program` with all of its arguments.
    pub(super) fn wrap(&self, program: &Path) -> String {
        let procs = self.path.join("cgroup.procs");
        format!("#!/bin/sh\necho $$ >'{}' && exec '{}' \"$@\"\n", procs.display(), program.display())
    }

    /// Peak memory usage in bytes.
    pub(super) fn peak(&self) -> Result<u64> {
        let text = self.read(self.files.peak)?;
        text.trim().parse().map_err(|_| format!("{} is not a number: {text}", self.files.peak))
    }

    /// Number of processes in the group that the OOM killer has ended.
    pub(super) fn kills(&self) -> Result<u64> {
        let text = self.read(self.files.events)?;
        let kills = text.lines().find_map(|line| line.strip_prefix("oom_kill ")?.trim().parse().ok());
        kills.ok_or_else(|| format!("{} has no oom_kill line: {text}", self.files.events))
    }

    fn read(&self, file: &str) -> Result<String> {
        let file = self.path.join(file);
        fs::read_to_string(&file).map_err(|error| format!("{}: {error}", file.display()))
    }
}

impl Drop for Cgroup {
    fn drop(&mut self) {
        let _ = fs::remove_dir(&self.path); // fails while the group contains a process
    }
}
