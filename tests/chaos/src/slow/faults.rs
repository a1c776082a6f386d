//! Three ways to slow down a node from outside. The node runs unchanged and is not notified.

use std::process::Command;

use anyhow::{Context, Result};
use throng_rig::cgroup::Cgroup;
use throng_rig::process::{Process, output_of};

use crate::cluster::Cluster;

/// Write requests per second that a throttled disk accepts. A sync of the log takes two or three.
const WRITES_PER_S: u32 = 30;

/// Busy processes on the node's processor. Each runs for a few milliseconds before the node gets its next turn. With
/// 16, a release build still meets its objective. With many more, the node would not answer the other nodes in time,
/// and the page could only report it as silent.
const HOGS: usize = 40;

/// Runs while the fault is active.
pub(super) type Watch<'a> = &'a mut dyn FnMut() -> Result<()>;

/// Limits the writes of a node to its disk with the kernel's I/O controller.
pub(super) fn throttle_disk(cluster: &Cluster, node: usize, watch: Watch<'_>) -> Result<()> {
    let mut find = Command::new("findmnt");
    let device = output_of(find.args(["-n", "-o", "MAJ:MIN", "--target"]).arg(&cluster.nodes[node].data))?;
    let device = device.trim();
    let group = Cgroup::new("blkio", "io")?;
    match group.is_v1 {
        true => group.set("blkio.throttle.write_iops_device", &format!("{device} {WRITES_PER_S}"))?,
        false => group.set("io.max", &format!("{device} wiops={WRITES_PER_S}"))?,
    }
    group.add(cluster.pid(node)?)?;
    watch()
}

/// Stops the process of a node with SIGSTOP.
pub(super) fn stop_process(cluster: &Cluster, node: usize, watch: Watch<'_>) -> Result<()> {
    cluster.signal(node, "STOP")?;
    let outcome = watch();
    cluster.signal(node, "CONT").and(outcome)
}

/// Confines a node and busy processes to one processor. They are in one cgroup, which the scheduler treats like a
/// single process, so the other nodes are hardly affected.
pub(super) fn hog_cpu(cluster: &Cluster, node: usize, watch: Watch<'_>) -> Result<()> {
    let pid = cluster.pid(node)?;
    let allowed = affinity(pid, None)?;
    let processor = allowed.rsplit([',', '-']).next();
    let group = Cgroup::new("cpu", "cpu")?;
    let mut hogs = Vec::new();
    for _ in 0..HOGS {
        let hog = Process::start_quiet(Command::new("sh").args(["-c", "while :; do :; done"]))?;
        group.add(hog.id())?;
        affinity(hog.id(), processor)?;
        hogs.push(hog);
    }
    group.add(pid)?;
    affinity(pid, processor)?;
    let outcome = watch();
    affinity(pid, Some(&allowed)).and(outcome)
}

/// Returns the list of processors that a process may use, such as `0-3`, after setting it for all threads.
fn affinity(pid: u32, processors: Option<&str>) -> Result<String> {
    let mut taskset = Command::new("taskset");
    let printed = output_of(taskset.args(["-a", "-c", "-p"]).args(processors).arg(pid.to_string()))?;
    let list = printed.split_whitespace().last().map(str::to_owned);
    list.context("taskset printed nothing")
}
