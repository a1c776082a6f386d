//! Runs the load generator and reads its report.

use std::path::Path;
use std::process::{Command, ExitStatus, Stdio};

use anyhow::{Context, Result, anyhow};
use serde_json::Value;

use crate::file::{self, Folder};
use crate::process::status_of;

/// Runs a scenario to its end and returns its report.
pub fn report(loadgen: &Path, args: &[String], targets: &[String]) -> Result<Value> {
    report_with(loadgen, args, targets, Stdio::null(), &["passed"])
}

/// Like [`report`], but also accepts a saturated generator. That only voids its measurements of speed.
pub fn report_untimed(loadgen: &Path, args: &[String], targets: &[String]) -> Result<Value> {
    report_with(loadgen, args, targets, Stdio::null(), &["passed", "generator_saturated"])
}

/// Like [`report`], but also accepts violated guarantees and missed objectives.
pub fn report_any(loadgen: &Path, args: &[String], targets: &[String]) -> Result<Value> {
    report_with(loadgen, args, targets, Stdio::null(), &COMPLETE)
}

/// Like [`report_any`], but prints the generator's progress to our standard error.
pub fn report_any_aloud(loadgen: &Path, args: &[String], targets: &[String]) -> Result<Value> {
    report_with(loadgen, args, targets, Stdio::inherit(), &COMPLETE)
}

/// The outcomes of a run that has reached its end.
const COMPLETE: [&str; 4] = ["passed", "generator_saturated", "objective_missed", "incorrect"];

/// Like [`report`], but prints the generator's progress to our standard error.
pub fn report_aloud(loadgen: &Path, args: &[String], targets: &[String]) -> Result<Value> {
    report_with(loadgen, args, targets, Stdio::inherit(), &["passed"])
}

fn report_with(
    loadgen: &Path,
    args: &[String],
    targets: &[String],
    progress: Stdio,
    accepted: &[&str],
) -> Result<Value> {
    let folder = Folder::new()?;
    let json = folder.join("report.json");
    let mut command = Command::new(loadgen);
    command.arg("run").args(args).arg("--json").arg(&json).stdout(Stdio::null()).stderr(progress);
    let status = status_of(command.args(targets.iter().flat_map(|target| ["--target", target])))?;
    let report: Value = file::json(&json)
        .with_context(|| format!("the generator ended without a report ({status}): {}", args.join(" ")))?;
    match report["outcome"].as_str() {
        Some(outcome) if accepted.contains(&outcome) => Ok(report),
        outcome => Err(anyhow!("the generator reported {outcome:?}: {}", report["reasons"])),
    }
}

/// The measurements of a phase.
#[derive(Clone, Copy, Debug, Default)]
pub struct Measured {
    /// Acknowledged messages per second.
    pub per_s: f64,
    /// Median time until the ack.
    pub p50_ms: f64,
    /// 99th percentile of that time.
    pub p99_ms: f64,
}

/// Finds the phase with this name.
pub fn phase(report: &Value, name: &str) -> Result<Measured> {
    let phases = report["phases"].as_array().context("a report without phases")?;
    let phase =
        phases.iter().find(|phase| phase["name"] == name).with_context(|| format!("no phase {name}"))?;
    Ok(Measured {
        per_s: number(phase, "/acked_per_s")?,
        p50_ms: number(phase, "/ack/corrected/p50_ms")?,
        p99_ms: number(phase, "/ack/corrected/p99_ms")?,
    })
}

/// Reads a number from a report by its path.
pub fn number(report: &Value, path: &str) -> Result<f64> {
    report
        .pointer(path)
        .and_then(Value::as_f64)
        .with_context(|| format!("the report has no number at {path}"))
}

/// Whether a run of the load generator found no errors.
///
/// Exit code 6 means that the generator fell behind its schedule, because the machine was busy. That voids its
/// measurements of speed, which only matter for benchmarks, but not its checks.
pub fn is_correct(status: ExitStatus) -> bool {
    matches!(status.code(), Some(0 | 6))
}
