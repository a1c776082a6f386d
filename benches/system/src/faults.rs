//! `./x bench faults`: plants rare faults in a real node (gateway/src/faults.rs), and checks that the load generator
//! finds each occurrence.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result};
use serde_json::{Value, json};
use throng_rig::file::{self, Folder};
use throng_rig::generator::{self, number};
use throng_rig::options::Options;
use throng_rig::programs::{LOADGEN, THRONG};
use throng_rig::results;
use throng_rig::server::{LOOPBACK, Server};
use throng_rig::table::markdown;
use throng_rig::tally::Tally;

/// The name of each fault, what it does, and the figure of the report that must count it.
const FAULTS: [(&str, &str, &str); 6] = [
    ("lose", "acknowledged, but not stored", "/checks/lost"),
    ("store-twice", "stored twice", "/checks/stored_twice"),
    ("store-late", "stored after the sender's next message", "/checks/sender_inversions"),
    ("drop", "DELIVER dropped without LAGGED", "/pushes/after_gap"),
    ("double", "DELIVER sent twice", "/pushes/repeated"),
    ("reorder", "DELIVER sent after the next one", "/pushes/late"),
];

/// Length of a stall, and how far the largest corrected latency may be from it, in milliseconds.
const STALL_MS: f64 = 1_000.0;
const STALL_TOLERANCE_MS: f64 = 50.0;

/// The run with stalls takes two of their periods.
const STALL_RUN_S: f64 = 60.0;

/// What happened in one run.
struct Run {
    planted: usize,
    report: Value,
}

impl Run {
    fn is_incorrect(&self) -> bool {
        self.report["outcome"] == "incorrect"
    }
}

/// Runs the measurement. Passes if every fault is found as often as it was planted, and none where none was planted.
pub(super) fn run(args: &[String]) -> Result<Tally> {
    let options = Options::read(args, &["--every", "--rate", "--faulty"])?;
    let every: u64 = options.get("--every", 100_000)?;
    let rate: u64 = options.get("--rate", 20_000)?;
    let loadgen = LOADGEN.build()?;
    let faulty = match options.get("--faulty", PathBuf::new())? {
        given if given.as_os_str().is_empty() => build_faulty()?,
        given => given,
    };
    // A gap shows at the next delivery, so no fault may hit the last messages.
    let load = ["--messages".into(), (every * 9 / 4).to_string(), "--rate".into(), rate.to_string()];
    let control = play(&faulty, &loadgen, None, &load)?;
    let mut rows = vec![(row("none", 0, control.report["outcome"].to_string()), !control.is_incorrect())];
    for (name, what, pointer) in FAULTS {
        let run = play(&faulty, &loadgen, Some(format!("{name}/{every}")), &load)?;
        let found = number(&run.report, pointer)? as usize;
        let is_found = run.planted > 0 && found == run.planted && run.is_incorrect();
        rows.push((row(what, run.planted, format!("{found} in `{}`", &pointer[1..])), is_found));
    }
    rows.push(stalls(&faulty, &loadgen, rate / 4)?);
    let (rows, verdicts): (Vec<_>, Vec<_>) = rows.into_iter().unzip();
    println!("\n{}", markdown(&[&format!("fault, 1 in {every}"), "planted", "found"], &rows));
    let is_met = verdicts.iter().all(|is_found| *is_found);
    println!("target: all found: {}", if is_met { "met" } else { "missed" });
    results::write("faults", json!({ "every": every, "fault_planted_found": rows }))?;
    Ok(Tally::one(is_met))
}

/// Builds `throng` with the feature `faults`. The file is renamed, so that no other command can use it by mistake.
fn build_faulty() -> Result<PathBuf> {
    let built = THRONG.build_with(&["--features", "throng-node/faults"])?;
    let faulty = built.with_file_name("throng-faulty");
    let _ = fs::remove_file(&faulty); // renaming does nothing if both are links to the same file
    fs::rename(&built, &faulty).with_context(|| faulty.display().to_string())?;
    Ok(faulty)
}

/// A message that is due during a stall waits for the rest of it. So the slowest waits for the whole stall, and the
/// 99th percentile follows from the share of the time that the stalls take.
fn stalls(faulty: &Path, loadgen: &Path, rate: u64) -> Result<(Vec<String>, bool)> {
    let load = ["--duration".into(), format!("{STALL_RUN_S}s"), "--rate".into(), rate.to_string()];
    let run = play(faulty, loadgen, Some("stall".into()), &load)?;
    let at = |name: &str| number(&run.report, &format!("/phases/0/ack/corrected/{name}_ms"));
    let max = at("max")?;
    let p99 = at("p99")?;
    let p99_expected = STALL_MS - 0.01 * STALL_RUN_S * 1e3 / 2.0;
    let is_true = [max - STALL_MS, p99 - p99_expected].iter().all(|error| error.abs() <= STALL_TOLERANCE_MS);
    let found = format!("max {max:.0} ms; p99 {p99:.0} ms, {p99_expected:.0} expected");
    Ok((row("stall of 1 s every 30 s", run.planted, found), is_true))
}

fn row(what: &str, planted: usize, found: String) -> Vec<String> {
    println!("{what}: {planted} planted; {found}");
    vec![what.to_owned(), planted.to_string(), found]
}

/// Lets pairs of users write to each other on a new node with this fault.
fn play(faulty: &Path, loadgen: &Path, fault: Option<String>, load: &[String]) -> Result<Run> {
    let folder = Folder::new()?;
    let log = folder.join("node.log");
    let mut command = Command::new(faulty);
    command.envs(fault.map(|fault| ("THRONG_FAULT", fault)));
    command.stderr(file::create(&log)?);
    let server = Server::start_in(folder, LOOPBACK, command, &["--loops", "1", "--quic-loops", "1"])?;
    let key = server.keys().join("token.pk8").display().to_string();
    let args = ["messenger", "--quiet", "--pairs", "500", "--warmup", "0s", "--drain", "10s", "--key", &key];
    let args: Vec<String> = args.into_iter().map(str::to_owned).chain(load.iter().cloned()).collect();
    let report = generator::report_any(loadgen, &args, &[format!("ws://{}", server.websocket())]);
    let lines = fs::read_to_string(&log).unwrap_or_default();
    // The idle QUIC loop stalls too, which delays no message.
    let planted =
        lines.lines().filter(|line| line.contains("planted a fault") && !line.contains("quic-")).count();
    Ok(Run { planted, report: report? })
}
