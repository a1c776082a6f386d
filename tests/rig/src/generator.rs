//! Runs the load generator and reads its report.

use std::io::{Read, Write};
use std::net::TcpStream;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use serde_json::Value;

use crate::Result;
use crate::process::{cargo, run};
use crate::server::temporary_folder;

/// Builds the generator with support for other servers. It uses a separate target directory, so that the usual build
/// of the generator is not replaced each time.
pub(super) fn build() -> Result<PathBuf> {
    let folder = "target/peers";
    run(cargo().args(["build", "--release", "--quiet", "--locked", "-p", "throng-loadgen"]).args([
        "--features",
        "nats",
        "--target-dir",
        folder,
    ]))?;
    let path = PathBuf::from(folder).join("release/throng-loadgen");
    path.canonicalize().map_err(|error| format!("{}: {error}", path.display()))
}

/// Runs a scenario to its end and returns its report.
pub(crate) fn report(loadgen: &Path, args: &[String], targets: &[String]) -> Result<Value> {
    report_with(loadgen, args, targets, Stdio::null(), &["passed"])
}

/// Like [`report`], but also accepts a saturated generator. That only voids its measurements of speed.
pub(crate) fn report_unhurried(loadgen: &Path, args: &[String], targets: &[String]) -> Result<Value> {
    report_with(loadgen, args, targets, Stdio::null(), &["passed", "generator_saturated"])
}

/// Like [`report`], but also accepts violated guarantees and missed objectives.
pub(super) fn report_any(loadgen: &Path, args: &[String], targets: &[String]) -> Result<Value> {
    let accepted = ["passed", "generator_saturated", "objective_missed", "incorrect"];
    report_with(loadgen, args, targets, Stdio::null(), &accepted)
}

/// Like [`report`], but prints the generator's progress to our standard error.
pub(crate) fn report_aloud(loadgen: &Path, args: &[String], targets: &[String]) -> Result<Value> {
    report_with(loadgen, args, targets, Stdio::inherit(), &["passed"])
}

fn report_with(
    loadgen: &Path,
    args: &[String],
    targets: &[String],
    progress: Stdio,
    accepted: &[&str],
) -> Result<Value> {
    let folder = temporary_folder()?;
    let json = folder.join("report.json");
    let mut command = Command::new(loadgen);
    command.arg("run").args(args).arg("--json").arg(&json).stdout(Stdio::null()).stderr(progress);
    targets.iter().for_each(|target| {
        command.args(["--target", target]);
    });
    let status = command.status().map_err(|error| format!("cannot start the generator: {error}"))?;
    let text = std::fs::read_to_string(&json)
        .map_err(|_| format!("the generator ended without a report ({status}): {}", args.join(" ")));
    let _ = std::fs::remove_dir_all(&folder);
    let report: Value = serde_json::from_str(&text?).map_err(|error| format!("report: {error}"))?;
    match report["outcome"].as_str() {
        Some(outcome) if accepted.contains(&outcome) => Ok(report),
        outcome => Err(format!("the generator reported {outcome:?}: {}", report["reasons"])),
    }
}

/// The measurements of a phase.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Measured {
    pub(crate) per_s: f64,
    pub(crate) p50_ms: f64,
    pub(crate) p99_ms: f64,
}

/// Finds the phase with this name.
pub(crate) fn phase(report: &Value, name: &str) -> Result<Measured> {
    let phases = report["phases"].as_array().ok_or("a report without phases")?;
    let phase =
        phases.iter().find(|phase| phase["name"] == name).ok_or_else(|| format!("no phase {name}"))?;
    let ack = &phase["ack"]["corrected"];
    let number =
        |value: &Value| value.as_f64().ok_or_else(|| format!("phase {name}: {value} is not a number"));
    Ok(Measured {
        per_s: number(&phase["acked_per_s"])?,
        p50_ms: number(&ack["p50_ms"])?,
        p99_ms: number(&ack["p99_ms"])?,
    })
}

/// Reads the JSON at a path of an operations port.
pub(super) fn get(address: &str, path: &str) -> Option<Value> {
    serde_json::from_str(&get_text(address, path)?).ok()
}

/// Reads the text at a path of an operations port.
pub(super) fn get_text(address: &str, path: &str) -> Option<String> {
    let timeout = Some(Duration::from_secs(2));
    let mut stream = TcpStream::connect(address).ok()?;
    stream.set_read_timeout(timeout).ok()?;
    write!(stream, "GET {path} HTTP/1.1\r\nHost: {address}\r\nConnection: close\r\n\r\n").ok()?;
    let mut answer = String::new();
    stream.read_to_string(&mut answer).ok()?;
    answer.split_once("\r\n\r\n").map(|(_, body)| body.to_owned())
}
