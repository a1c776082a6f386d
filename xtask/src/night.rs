//! `./x night`: runs that take hours, for a machine that is otherwise idle. `./x night NAME` runs a single long
//! measurement and writes its result file. `./x night --only STEP…` repeats some steps of the whole run.

use std::process::Command;
use std::time::Instant;

use anyhow::{Context, Result};
use serde_json::{Value, json};
use throng_conformance::{autobahn, media, openapi, peers, phones, tls};
use throng_rig::process::{cargo, output_of};
use throng_rig::programs::FEATURES;
use throng_rig::tally::Tally;
use throng_rig::{failures, results, seed};

use crate::{fuzz, load, runner, simulator, stress, web};

/// Seconds for each fuzz target.
const FUZZ_SECONDS: u64 = 1_800;

/// A check and its name.
type Step = (&'static str, fn() -> Result<Tally>);

const STEPS: &[Step] = &[
    ("stress", stress::everything),
    ("large tests", || runner::run(&["--ignored", "at_night"].map(String::from))),
    ("autobahn", || autobahn::run(&[])),
    ("peers", || peers::run(&[])),
    ("http", || openapi::run(&[])),
    ("slow line", peers::slow_line),
    ("hidden page", peers::hidden_page),
    ("web", web::run),
    ("web over polls", web::over_polls),
    ("firefox", web::firefox),
    ("lying server", web::all_lies),
    ("media", media::night),
    ("phones", phones::night),
    ("bindings", crate::bindings::check),
    ("wasm", crate::wasm::night),
    ("docs", crate::docs::run),
    ("tls", tls::run),
    ("load", load::run),
    ("power", || throng_power_guest::run(&[])),
    ("chaos", || throng_chaos::run(&[])),
    ("slow node", || throng_chaos::run(&["slow".to_owned()])),
    ("upgrade", || throng_chaos::run(&["upgrade".to_owned()])),
    ("packages", crate::package::night),
    ("install", crate::package::install::run),
    ("same builds", simulator::builds_agree),
    ("planted", simulator::five_planted),
    ("sim", simulator::for_night),
    ("fuzz", fuzz_all),
];

/// A long run and its name. It gets the remaining arguments.
type Long = (&'static str, fn(&[String]) -> Result<Tally>);

/// Each of these writes `benches/results/NAME.json`.
const LONG: &[Long] = &[
    ("commit-rate", commit_rate),
    ("log-kill", log_kill),
    ("logouts", logouts),
    ("kill", |args| throng_chaos::night("kill", args)),
    ("dup", |args| throng_chaos::night("dup", args)),
    ("split", |args| throng_chaos::night("split", args)),
    ("empty", |args| throng_chaos::night("empty", args)),
    ("roll", |args| throng_chaos::night("roll", args)),
    ("partition", |args| throng_chaos::night("partition", args)),
    ("flip", |args| throng_chaos::night("flip", args)),
    ("disk", |args| throng_chaos::night("disk", args)),
    ("fsync", |args| throng_chaos::night("fsync", args)),
    ("proxy", |args| throng_chaos::night("proxy", args)),
    ("slow", |args| throng_chaos::night("slow", args)),
    ("learner", throng_chaos::learner::run),
    ("power", throng_power_guest::night),
    ("push", push),
    ("sim", simulator::night),
    ("planted", simulator::night_planted),
];

/// Runs all nightly checks one after the other, or the named long run.
pub(crate) fn run(args: &[String]) -> Result<Tally> {
    println!("seed {}; write it to .ci/seed to repeat these cases by day", seed::draw());
    let Some((name, rest)) = args.split_first() else { return run_all(STEPS) };
    if name == "--only" {
        return run_all(&rest.iter().map(|name| find(STEPS, name)).collect::<Result<Vec<_>>>()?)
            .map(|tally| tally.or_failed(true));
    }
    find(LONG, name)?.1(rest)
}

/// Runs steps one after the other, even after a failure. Ends with the failures, and the result and time of each step.
fn run_all(steps: &[Step]) -> Result<Tally> {
    let mut sum = Tally::default();
    let mut table = String::new();
    for (name, step) in steps {
        println!("\n=== {name}");
        let begin = Instant::now();
        let tally = step().unwrap_or_else(|reason| {
            println!("{name}: {reason:#}");
            Tally::FAIL
        });
        table += &format!("{name:<16} {tally} in {} s\n", begin.elapsed().as_secs());
        sum += tally;
    }
    for failure in failures::take() {
        println!("\n=== failed\n{failure}");
    }
    println!("\n=== steps\n{table}");
    Ok(sum)
}

fn find<T: Copy>(runs: &[(&'static str, T)], name: &str) -> Result<(&'static str, T)> {
    let known = || runs.iter().map(|(name, _)| *name).collect::<Vec<_>>().join(", ");
    let found = runs.iter().find(|(known, _)| *known == name);
    found.copied().with_context(|| format!("no run '{name}'; there are: {}", known()))
}

/// Compares group commits per second of the log with the limits of the disk, in the current or the given directory.
fn commit_rate(args: &[String]) -> Result<Tally> {
    let mut command = cargo();
    command.args(["run", "--release", "-q", "-p", "throng-storage", "--example", "commit_rate", "--"]);
    let printed = output_of(command.args(args))?;
    print!("{printed}");
    results::write("commit-rate", json!({ "lines": printed.lines().collect::<Vec<_>>() }))?;
    Ok(Tally { passed: 1, failed: 0 })
}

/// Kills the log between two of its file operations. The first argument is the number of times (default 10,000), the
/// second one the seed.
fn log_kill(args: &[String]) -> Result<Tally> {
    let kills = args.first().map_or("10000", String::as_str);
    let seed = args.get(1).map_or("3", String::as_str);
    let mut command = cargo();
    command.args(["test", "-q", "-p", "throng-storage", "-p", FEATURES]);
    command.args(["--lib", "log::kill_tests", "--", "--nocapture"]);
    command.env("THRONG_LOG_KILLS", kills).env("THRONG_LOG_SEED", seed);
    results::write("log-kill", figures_of(&mut command, "LOG-KILL ")?)?;
    Ok(Tally::PASS)
}

/// Ends logins in every way, and then tries their tokens on every path. The argument is the number of attempts for each
/// pair (default 1,000).
fn logouts(args: &[String]) -> Result<Tally> {
    let mut command = cargo();
    command.args(["test", "-q", "--workspace", "--test", "serve", "no_path_is_open", "--", "--nocapture"]);
    command.env("THRONG_LOGOUT_ATTEMPTS", args.first().map_or("1000", String::as_str));
    let figures = figures_of(&mut command, "LOGOUTS ")?;
    let has_closed_in_time = figures["session_closed_max_ms"].as_u64().is_some_and(|ms| ms <= 5_000);
    results::write("logouts", figures)?;
    Ok(Tally::one(has_closed_in_time))
}

/// Notifies many people while the push service fails one in five requests. The argument is their number (default
/// 1,000).
fn push(args: &[String]) -> Result<Tally> {
    let mut command = cargo();
    command.args(["test", "--quiet", "--workspace", "--locked", "--test", "serve"]);
    command.args(["push::crowd", "--", "--nocapture"]);
    command.env("THRONG_PUSH_USERS", args.first().map_or("1000", String::as_str));
    results::write("push", figures_of(&mut command, "PUSH ")?)?;
    Ok(Tally::PASS)
}

/// Runs a test, and prints and returns the JSON that it has printed after a mark.
fn figures_of(test: &mut Command, mark: &str) -> Result<Value> {
    let printed = output_of(test)?;
    let (_, json) =
        printed.lines().find_map(|line| line.split_once(mark)).context("the test printed no figures")?;
    let figures: Value = serde_json::from_str(json)?;
    println!("{figures}");
    Ok(figures)
}

fn fuzz_all() -> Result<Tally> {
    let mut sum = Tally::default();
    for target in fuzz::targets()? {
        sum += fuzz::fuzz(&target, FUZZ_SECONDS)?;
    }
    Ok(sum)
}
