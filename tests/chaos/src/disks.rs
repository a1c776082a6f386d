//! A small ext4 file system for each node, on a loop device, so that it can be filled and frozen. Only use this
//! inside [`crate::cluster::space::enter`]: the mounts are private to this run and disappear with it.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::Result;
use throng_rig::file;
use throng_rig::process::run;

use super::cluster::{Cluster, NODES};

/// Enough for the log's segments, the state and the reserve that a node keeps.
const IMAGE_BYTES: &str = "1536M";

/// Name of the file that fills the free space.
const BALLAST: &str = "ballast";

pub(super) struct Disks {
    mounts: Vec<PathBuf>,
}

impl Disks {
    /// Creates and mounts the file systems, and moves the data directories of the nodes there. The nodes must not run
    /// yet.
    pub(super) fn make(cluster: &mut Cluster) -> Result<Self> {
        run(Command::new("ip").args(["link", "set", "lo", "up"]))?;
        let mut disks = Self { mounts: Vec::new() };
        for node in 0..NODES {
            let image = cluster.folder.join(format!("disk-{}.img", node + 1));
            let mount = cluster.folder.join(format!("disk-{}", node + 1));
            file::create_dir(&mount)?;
            run(Command::new("truncate").args(["-s", IMAGE_BYTES]).arg(&image))?;
            run(Command::new("mkfs.ext4").args(["-q", "-m", "0"]).arg(&image))?;
            run(Command::new("mount").args(["-o", "loop"]).arg(&image).arg(&mount))?;
            cluster.nodes[node].data = mount.join("data");
            disks.mounts.push(mount);
        }
        Ok(disks)
    }

    /// Fills all free space of a disk.
    pub(super) fn fill(&self, node: usize) -> Result<()> {
        // Also fills blocks that are freed in the meantime. The last write is expected to fail.
        let script = "for i in 1 2 3; do f=$1.$i; a=$(df --output=avail -B1 \"$2\" | tail -1); \
                      [ \"$a\" -gt 4096 ] && fallocate -l \"$a\" \"$f\" 2>/dev/null; \
                      dd if=/dev/zero bs=64k of=\"$f.rest\" 2>/dev/null; done; true";
        let mount = &self.mounts[node];
        run(Command::new("sh").args(["-c", script, "sh"]).arg(mount.join(BALLAST)).arg(mount))
    }

    /// Frees the space.
    pub(super) fn free(&self, node: usize) -> Result<()> {
        run(Command::new("sh").args(["-c", "rm -f \"$1\".*", "sh"]).arg(self.mounts[node].join(BALLAST)))
    }

    /// Freezes a disk. Every write and sync hangs, as on a disk that does not respond.
    pub(super) fn freeze(&self, node: usize) -> Result<()> {
        run(Command::new("fsfreeze").arg("-f").arg(&self.mounts[node]))
    }

    /// Ends the freeze.
    pub(super) fn thaw(&self, node: usize) -> Result<()> {
        run(Command::new("fsfreeze").arg("-u").arg(&self.mounts[node]))
    }
}

impl Drop for Disks {
    fn drop(&mut self) {
        for mount in &self.mounts {
            // A process that hangs on a frozen disk cannot be killed. This fails if the disk is not frozen.
            let _ = quietly("fsfreeze", &["-u"], mount);
            // The mount disappears when the last process that uses it exits.
            let _ = quietly("umount", &["-l"], mount);
        }
    }
}

fn quietly(program: &str, words: &[&str], path: &Path) -> bool {
    let output = Command::new(program).args(words).arg(path).output();
    output.is_ok_and(|output| output.status.success())
}
