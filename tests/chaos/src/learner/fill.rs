//! Stores the data that will be copied.

use std::fs;
use std::path::Path;
use std::process::{Command, Stdio};
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Result, bail};
use throng_rig::generator::is_correct;
use throng_rig::process::status_of;
use throng_rig::usage::folder_bytes;

use crate::cluster::Cluster;

/// Size of a stored body. Bodies are random, so that they cannot be compressed.
pub(super) const BODY: u64 = 16 * 1024;

/// Number of channels, each with one message in flight. This is 1 MiB in total, so no limit refuses any of them.
const CHANNELS: &str = "64";

/// Flushes and compactions continue after the last message. They have finished when the CPU usage is below this.
const QUIET_CORES: f64 = 0.2;
const QUIET_MAX: Duration = Duration::from_secs(120);

/// Size of a node's data on disk, in bytes.
pub(super) struct Size {
    pub(super) state: u64,
    pub(super) log: u64,
}

impl Size {
    pub(super) fn of(cluster: &Cluster, node: usize) -> Self {
        let data = &cluster.nodes[node].data;
        Self { state: folder_bytes(&data.join("state")), log: folder_bytes(&data.join("log")) }
    }
}

/// Publishes `mib` MiB of bodies and waits until the nodes are idle. Returns the size of each node's data on disk.
pub(super) fn fill(loadgen: &Path, cluster: &Cluster, mib: u64) -> Result<Vec<Size>> {
    let begin = Instant::now();
    let report = cluster.folder.join("fill.json");
    let messages = mib * (1 << 20) / BODY;
    let mut command = Command::new(loadgen);
    command.args(["run", "publish", "--quiet", "--warmup", "0s", "--duration", "2h", "--window", "1"]);
    command.args(["--channels", CHANNELS, "--sessions", CHANNELS]);
    command.args(["--messages", &messages.to_string(), "--body", &BODY.to_string()]);
    super::load::targets(&mut command, cluster);
    command.arg("--json").arg(&report).stdout(Stdio::null());
    let status = status_of(&mut command)?;
    if !is_correct(status) {
        let text = fs::read_to_string(&report).unwrap_or_default();
        bail!("the load generator could not fill the cluster ({status}): {text}");
    }
    let stored = begin.elapsed();
    wait_quiet(cluster)?;
    let sizes: Vec<Size> = cluster.running().map(|node| Size::of(cluster, node)).collect();
    for (node, size) in sizes.iter().enumerate() {
        println!("node {}: state {} MiB, log {} MiB on disk", node + 1, size.state >> 20, size.log >> 20);
    }
    println!(
        "{mib} MiB of bodies stored in {:.0} s, quiet after {:.0} s",
        stored.as_secs_f64(),
        begin.elapsed().as_secs_f64()
    );
    Ok(sizes)
}

fn wait_quiet(cluster: &Cluster) -> Result<()> {
    let used = || cluster.cpu_seconds().sum::<Result<f64>>();
    let begin = Instant::now();
    let mut before = used()?;
    while begin.elapsed() < QUIET_MAX {
        thread::sleep(Duration::from_secs(3));
        let now = used()?;
        if (now - before) / 3.0 < QUIET_CORES {
            return Ok(());
        }
        before = now;
    }
    println!("the nodes are still busy after {QUIET_MAX:?}");
    Ok(())
}
