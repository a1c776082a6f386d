//! The load during the catch-up: a fixed rate from beginning to end, with a histogram for every second.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::{Context, Result, bail};
use serde_json::Value;
use throng_rig::file;
use throng_rig::process::Process;

use super::windows::Interval;
use crate::cluster::{Cluster, NODES};

/// Size of a message body in bytes.
pub(super) const BODY: usize = 128;

/// Much longer than any run. The generator is interrupted before.
const DURATION: &str = "6h";

/// Time limit for an interrupted generator to write its files.
const STOP_MAX: Duration = Duration::from_secs(60);

/// The running generator.
pub(super) struct Load {
    child: Process,
    report: PathBuf,
    hlog: PathBuf,
}

/// The generator's results.
pub(super) struct Measured {
    pub(super) intervals: Vec<Interval>,
    pub(super) report: Value,
}

impl Measured {
    /// Whether the generator kept to its schedule.
    pub(super) fn is_valid(&self) -> bool {
        self.report["generator"]["saturated"] == false
    }

    /// Number of acknowledged messages.
    pub(super) fn acked(&self) -> u64 {
        self.report["phases"][0]["acked"].as_u64().unwrap_or(0)
    }
}

/// Adds the targets and the key. Only the first three nodes are used, even when there are four.
pub(super) fn targets(command: &mut Command, cluster: &Cluster) {
    for node in &cluster.nodes[..NODES] {
        command.args(["--target", &format!("ws://{}", node.client)]);
    }
    command.arg("--key").arg(cluster.keys().join("token.pk8"));
}

impl Load {
    /// Starts the generator without waiting for it.
    pub(super) fn start(loadgen: &Path, cluster: &Cluster, rate: u64) -> Result<Self> {
        let report = cluster.folder.join("load.json");
        let hlog = cluster.folder.join("load.hlog");
        let mut command = Command::new(loadgen);
        command.args(["run", "publish", "--quiet", "--duration", DURATION]);
        command.args(["--rate", &rate.to_string(), "--body", &BODY.to_string()]);
        targets(&mut command, cluster);
        command.arg("--json").arg(&report).arg("--hlog").arg(&hlog).stdout(Stdio::null());
        let child = Process::start(&mut command)?;
        Ok(Self { child, report, hlog })
    }

    pub(super) fn pid(&self) -> u32 {
        self.child.id()
    }

    /// Interrupts the generator and reads its results.
    pub(super) fn stop(mut self) -> Result<Measured> {
        if let Some(status) = self.child.try_wait()? {
            bail!("the load generator ended by itself: {status}");
        }
        self.child.signal("INT")?;
        self.child.wait_within(STOP_MAX).context("the load generator")?;
        let intervals = Interval::read(file::read(&self.hlog)?.as_bytes()).context("interval log")?;
        Ok(Measured { intervals, report: file::json(&self.report)? })
    }
}
