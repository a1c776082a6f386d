//! Runs the simulator for CI and at night: many seeds, equal traces from all builds, and planted bugs.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::thread;

use anyhow::{Context, Result};
use serde_json::{Map, Value, json};
use throng_rig::file::{self, Folder};
use throng_rig::process::{Process, counted, output_of, patient, read_plain_line, succeeds};
use throng_rig::programs::SIM;
use throng_rig::tally::Tally;
use throng_rig::{results, seed};

/// Number of seeds in CI, which runs the quick build.
const SEEDS_IN_CI: u64 = 50;
const SEEDS_AT_NIGHT: u64 = 20_000;
/// Number of processes that share the seeds: one per core of the reference machine.
const PROCESSES: u64 = 2;
/// Number of seeds that a night run repeats to compare traces, over all processes.
const TWICE: u64 = 1_000;
/// Length of a night run in seconds of real time.
const SECONDS: u64 = 600;
/// Minimum results of a night run.
const BAR: [(&str, u64); 3] = [("seeds", 2_000), ("faults_total", 100_000), ("acked", 1_000_000)];
/// Number of seeds for comparing the quick and the optimised build.
const COMPARED: &str = "12";
/// Limit in CPU seconds for finding each planted bug.
const HUNT: &str = "600";

/// Checks that a seed repeats its trace, and runs a few seeds on the quick build.
pub(crate) fn for_ci() -> Result<Tally> {
    let program = SIM.build()?;
    let mut sum = same_trace(&program)?;
    sum += seeds(&program, SEEDS_IN_CI)?;
    Ok(sum)
}

/// Like [`for_ci`], with many seeds on the optimised build.
pub(crate) fn for_night() -> Result<Tally> {
    let program = with_planted_bugs()?;
    let mut sum = same_trace(&program)?;
    sum += seeds(&program, SEEDS_AT_NIGHT)?;
    Ok(sum)
}

/// Runs `count` simulated clusters. The simulator prints seeds that fail, and ends with a tally.
fn seeds(program: &Path, count: u64) -> Result<Tally> {
    let first = seed::get()?;
    let each = count.div_ceil(PROCESSES);
    println!("{count} seeds from {first}");
    let run_part = |part: u64| {
        let from = (first + part * each).to_string();
        let each = each.to_string();
        counted(patient(program).args(["--seeds", &each, "--from", &from]), read_plain_line)
    };
    thread::scope(|scope| {
        let parts = Vec::from_iter((0..PROCESSES).map(|part| scope.spawn(move || run_part(part))));
        let mut sum = Tally::default();
        for part in parts {
            sum += part.join().expect("a part returns its errors")?;
        }
        Ok(sum)
    })
}

/// Checks that a seed always produces the same trace. The simulator runs a single seed twice.
fn same_trace(program: &Path) -> Result<Tally> {
    Ok(Tally::one(succeeds(patient(program).args(["--seed", "7"]))?))
}

/// Checks that the quick and the optimised build produce the same traces. The quick build does not contain the planted
/// bugs, so this also shows that inactive bugs have no effect.
pub(crate) fn builds_agree() -> Result<Tally> {
    let hashes = ["--hashes", "--seeds", COMPARED];
    let optimised = output_of(patient(with_planted_bugs()?).args(hashes))?;
    let plain = output_of(patient("./x").arg("sim").args(hashes).env_remove("THRONG_RELEASE"))?;
    let same = optimised == plain && !plain.is_empty();
    println!(
        "{COMPARED} seeds, quick and optimised: {}",
        if same { "the same traces" } else { "DIFFERENT TRACES" }
    );
    Ok(Tally::one(same))
}

/// Checks that five of the planted bugs are found quickly. The seed chooses them.
pub(crate) fn five_planted() -> Result<Tally> {
    let hunt = format!("five:{}", seed::get()?);
    counted(patient(with_planted_bugs()?).args(["--hunt", &hunt, "--seconds", HUNT]), read_plain_line)
}

/// Hunts all planted bugs and saves the time that each took.
pub(crate) fn night_planted(_: &[String]) -> Result<Tally> {
    let printed = patient(with_planted_bugs()?)
        .args(["--hunt", "all", "--seconds", HUNT])
        .stderr(Stdio::inherit())
        .output()?;
    let printed = String::from_utf8_lossy(&printed.stdout).into_owned();
    print!("{printed}");
    let rows: Vec<Value> = printed.lines().filter_map(|line| serde_json::from_str(line).ok()).collect();
    let found = rows.iter().filter(|row| row["found"] == json!(true)).count() as u64;
    let tally = Tally { passed: found, failed: rows.len() as u64 - found };
    results::write("planted", json!({ "limit_cpu_seconds": HUNT, "found": found, "bugs": rows }))?;
    Ok(tally)
}

/// Uses both cores for ten minutes, or for the given number of seconds. The first seeds run twice to check that they
/// reproduce their traces, followed by new seeds.
pub(crate) fn night(args: &[String]) -> Result<Tally> {
    let length = match args.first() {
        Some(text) => {
            text.parse::<u64>().ok().with_context(|| format!("'{text}' is not a number of seconds"))?
        }
        None => SECONDS,
    };
    let program = SIM.build()?;
    let folder = Folder::new()?;
    let begin = std::time::Instant::now();
    let each = TWICE / PROCESSES;
    let mut parts = Vec::new();
    for (phase, seeds) in [("twice", each), ("new", u64::MAX / 4)] {
        let left = length.saturating_sub(begin.elapsed().as_secs()).max(1).to_string();
        let mut children: Vec<(Process, PathBuf)> = Vec::new();
        for process in 0..PROCESSES {
            let path = folder.join(format!("{phase}-{process}.json"));
            let from = if phase == "twice" { 1 + process * each } else { 1_000_000 * (process + 1) };
            let mut command = Command::new(&program);
            command.args(["--from", &from.to_string(), "--seeds", &seeds.to_string()]);
            command.args(["--seconds", &left, "--json"]).arg(&path);
            if phase == "twice" {
                command.arg("--twice");
            }
            children.push((Process::start(&mut command)?, path));
        }
        for (mut child, path) in children {
            child.wait()?;
            parts.push(file::json(&path)?);
        }
    }
    let seconds = begin.elapsed().as_secs_f64();

    judge(&parts, seconds)
}

/// Adds up the partial results, writes the result file and compares the sums with the minimum.
fn judge(parts: &[Value], seconds: f64) -> Result<Tally> {
    let sum = |name: &str| parts.iter().filter_map(|part| part[name].as_u64()).sum::<u64>();
    let failed: Vec<&Value> = parts.iter().filter_map(|part| part["failed"].as_array()).flatten().collect();
    let mut faults = Map::new();
    for (name, count) in parts.iter().filter_map(|part| part["faults"].as_object()).flatten() {
        let before = faults.get(name).and_then(Value::as_u64).unwrap_or(0);
        faults.insert(name.clone(), json!(before + count.as_u64().unwrap_or(0)));
    }
    let idle = faults.values().filter(|count| **count == json!(0)).count();
    let mut tally = Tally::default();
    for (name, bar) in BAR {
        println!("{name}: {} (bar {bar})", sum(name));
        tally += Tally::one(sum(name) >= bar);
    }
    println!("reproduced: {} of {} (bar {TWICE} of {TWICE})", sum("reproduced"), sum("run_twice"));
    println!("seeds with violations: {}; types of fault that never occurred: {idle}", failed.len());
    tally += Tally::one(sum("reproduced") == TWICE && sum("run_twice") == TWICE);
    tally += Tally::one(failed.is_empty());
    tally += Tally::one(idle == 0);
    results::write(
        "sim",
        json!({
            "seconds": seconds.round(),
            "processes": PROCESSES,
            "seeds": sum("seeds"),
            "seeds_with_violations": failed,
            "acked": sum("acked"),
            "deliveries": sum("deliveries"),
            "events": sum("events"),
            "simulated_hours": sum("virtual_seconds") as f64 / 3600.0,
            "run_twice": sum("run_twice"),
            "reproduced": sum("reproduced"),
            "faults_total": sum("faults_total"),
            "faults_beside_messages": sum("faults_beside_messages"),
            "faults": faults,
        }),
    )?;
    Ok(tally)
}

/// The simulator with the planted bugs. They are only active if selected by an argument.
fn with_planted_bugs() -> Result<PathBuf> {
    SIM.build_with(&["--features", "throng-sim/planted"])
}
