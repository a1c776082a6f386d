//! A cgroup with one controller, in version 1 or 2 of the interface. Creating it requires root.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};

use crate::file;
use crate::wait::unix_ms;

const ROOT: &str = "/sys/fs/cgroup";

/// A cgroup. When the value is dropped, its processes move to the root group and it is removed.
pub struct Cgroup {
    root: PathBuf,
    /// The directory of its files.
    pub path: PathBuf,
    /// Whether the controller uses version 1 of the interface.
    pub is_v1: bool,
}

impl Cgroup {
    /// Creates a group with the controller that has these names in versions 1 and 2.
    pub fn new(v1: &str, v2: &str) -> Result<Self> {
        let is_v1 = Path::new(ROOT).join(v1).join("cgroup.procs").exists();
        let root = if is_v1 { Path::new(ROOT).join(v1) } else { PathBuf::from(ROOT) };
        if !is_v1 {
            file::write(root.join("cgroup.subtree_control"), format!("+{v2}"))?;
        }
        // Process ids repeat between runs, because each run has a separate namespace for them.
        let path = root.join(format!("throng-rig-{}", unix_ms()));
        fs::create_dir(&path).with_context(|| format!("cannot create {}", path.display()))?;
        Ok(Self { root, path, is_v1 })
    }

    /// Moves a process with all its threads into the group.
    pub fn add(&self, pid: u32) -> Result<()> {
        self.set("cgroup.procs", &pid.to_string())
    }

    /// Writes one of its files.
    pub fn set(&self, file: &str, value: &str) -> Result<()> {
        file::write(self.path.join(file), value)
    }
}

impl Drop for Cgroup {
    fn drop(&mut self) {
        // If this fails, an unused group stays behind.
        for pid in fs::read_to_string(self.path.join("cgroup.procs")).unwrap_or_default().lines() {
            let _ = file::write(self.root.join("cgroup.procs"), pid);
        }
        let _ = fs::remove_dir(&self.path);
    }
}
