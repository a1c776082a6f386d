//! Runs the load generator during a campaign. It checks whether anything was lost, duplicated or skipped.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};
use serde_json::{Value, json};
use throng_rig::file;
use throng_rig::generator::is_correct;
use throng_rig::process::{Process, describe, status_of};

use super::cluster::{Cluster, SHARDS};
use super::timeline::Timeline;

/// Time limit for the end of a run. After its schedule, the generator waits for answers and reads every history
/// twice.
pub(super) const END_MAX: Duration = Duration::from_secs(240);

/// The messages to send.
pub(super) struct Plan {
    pub(super) pairs: usize,
    pub(super) messages: u64,
    /// Messages per second.
    pub(super) rate: u64,
    /// Minimum and maximum number of times to send each message.
    pub(super) copies: (u32, u32),
}

/// A running load generator.
pub(super) struct Load {
    child: Process,
    pub(super) timeline: Timeline,
    report: PathBuf,
    schedule: Duration,
}

/// The results of the load generator.
pub(super) struct Findings {
    /// Whether nothing was lost, duplicated or skipped, and everything was answered.
    pub(super) is_good: bool,
    pub(super) report: Value,
}

impl Findings {
    /// Number of acknowledged messages.
    pub(super) fn acked(&self) -> &Value {
        &self.report["phases"][0]["acked"]
    }

    pub(super) fn summary(&self) -> &'static str {
        if self.is_good { "nothing lost, duplicated or skipped" } else { "VIOLATED" }
    }

    /// Adds the outcome, the checks and the number of messages to the figures of a round.
    pub(super) fn with(&self, mut figures: Value) -> Value {
        figures["outcome"] = self.report["outcome"].clone();
        figures["checks"] = self.report["checks"].clone();
        figures["acked"] = self.acked().clone();
        figures
    }
}

/// The sums over all runs of the load generator in a campaign, for its result file.
#[derive(Default)]
pub(super) struct Totals {
    runs: u64,
    acked: u64,
    checks: BTreeMap<String, u64>,
}

impl Totals {
    pub(super) fn add(&mut self, findings: &Findings) {
        self.runs += 1;
        self.acked += findings.acked().as_u64().unwrap_or(0);
        for (name, count) in findings.report["checks"].as_object().into_iter().flatten() {
            *self.checks.entry(name.clone()).or_default() += count.as_u64().unwrap_or(0);
        }
    }

    pub(super) fn json(&self) -> Value {
        json!({ "runs": self.runs, "acked": self.acked, "checks": self.checks })
    }
}

impl Load {
    /// Starts the generator against all nodes. Returns when every shard has acknowledged a message. With few
    /// messages, any shard is enough.
    pub(super) fn start(loadgen: &Path, cluster: &Cluster, plan: &Plan) -> Result<Self> {
        Self::start_with(loadgen, cluster, plan, &[])
    }

    /// Like [`Load::start`], with additional arguments for the generator.
    pub(super) fn start_with(loadgen: &Path, cluster: &Cluster, plan: &Plan, words: &[&str]) -> Result<Self> {
        let pipe = cluster.folder.join("acks");
        let report = cluster.folder.join("load.json");
        for old in [&pipe, &report] {
            if old.exists() {
                fs::remove_file(old).with_context(|| old.display().to_string())?;
            }
        }
        let timeline = Timeline::open(&pipe, SHARDS)?;
        let mut command = Command::new(loadgen);
        command.args(["run", "messenger", "--quiet", "--warmup", "0s"]).args(words);
        command.args(["--pairs", &plan.pairs.to_string(), "--messages", &plan.messages.to_string()]);
        command.args(["--rate", &plan.rate.to_string()]);
        command.args(["--dup-min", &plan.copies.0.to_string(), "--dup", &plan.copies.1.to_string()]);
        for node in cluster.running().map(|node| &cluster.nodes[node]) {
            command.args(["--target", &format!("ws://{}", node.client)]);
            if node.has_quic {
                command.args(["--target", &format!("quic://{}", node.client)]);
            }
        }
        command.arg("--key").arg(cluster.keys().join("token.pk8"));
        command.arg("--ca").arg(cluster.keys().join("dev-cert.pem"));
        command.arg("--acks").arg(&pipe).arg("--json").arg(&report);
        let child = Process::start(&mut command)?;
        let schedule = Duration::from_secs(plan.messages / plan.rate.max(1));
        let mut load = Self { child, timeline, report, schedule };
        // A thousand channels reach every shard. A small number of messages may not.
        load.wait_first_acks(plan.messages >= 4 * plan.pairs as u64)?;
        Ok(load)
    }

    fn wait_first_acks(&mut self, of_all: bool) -> Result<()> {
        let begin = Instant::now();
        while self.timeline.acks() == 0 || (of_all && self.timeline.back_ms().is_none()) {
            if !self.is_running() || begin.elapsed() > Duration::from_secs(90) {
                bail!("no ack from the shards {:?} after {:?}", self.timeline.silent(), begin.elapsed());
            }
            thread::sleep(Duration::from_millis(20));
        }
        Ok(())
    }

    /// Whether the generator is still running.
    pub(super) fn is_running(&mut self) -> bool {
        self.child.is_running()
    }

    /// Length of the schedule.
    pub(super) fn schedule(&self) -> Duration {
        self.schedule
    }

    /// Stops the sending, waits until the generator has checked everything, and reads its results.
    pub(super) fn finish(mut self) -> Result<Findings> {
        if self.child.is_running() {
            self.child.signal("USR1")?;
        }
        let status = self.child.wait_within(self.schedule + END_MAX).context("the load generator")?;
        let report: Value = file::json(&self.report).unwrap_or_default();
        let is_good = is_correct(status);
        if !is_good {
            println!("chaos: load generator {status}: {}", report["reasons"]);
        }
        Ok(Findings { is_good, report })
    }
}

/// Writes a history through the first node. It can be read back with the same number of pairs and the same run id.
pub(super) fn write_history(
    loadgen: &Path,
    cluster: &Cluster,
    pairs: &str,
    run_id: &str,
    words: &[&str],
) -> Result<()> {
    let mut command = Command::new(loadgen);
    command.args(["run", "messenger", "--quiet", "--warmup", "0s", "--pairs", pairs, "--run-id", run_id]);
    let status = status_of(command.args(words).args(cluster.target(0)))?;
    ensure!(is_correct(status), "the history was not written ({status}): {}", describe(&command));
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn totals_keep_a_loss_in_any_run() {
        let mut totals = Totals::default();
        for (acked, lost) in [(10, 1), (20, 0)] {
            let report = json!({ "phases": [{ "acked": acked }], "checks": { "lost": lost, "gaps": 0 } });
            totals.add(&Findings { is_good: lost == 0, report });
        }
        assert_eq!(totals.json(), json!({ "runs": 2, "acked": 30, "checks": { "lost": 1, "gaps": 0 } }));
    }
}
