//! `./x test`: builds the test programs with cargo, and runs their tests side by side, each in a separate process.
//!
//! Cargo would run one program after the other. Tests of real nodes mostly wait, so here they share the time with the
//! tests that compute. A failed test is never repeated.

mod programs;
mod selection;

use std::cmp::Reverse;
use std::process::Stdio;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::{RecvTimeoutError, channel};
use std::time::{Duration, Instant};
use std::{fs, thread};

use anyhow::Result;
use throng_rig::file::{self, Folder};
use throng_rig::process::Process;
use throng_rig::seed;
use throng_rig::tally::Tally;

pub(crate) use self::programs::{Test, build};
pub(crate) use self::selection::Selection;

/// Time after which a test counts as hung. The large tests of the night take about ten minutes.
const TEST_MAX: Duration = Duration::from_secs(1_800);

/// Tests that run at the same time, for each core.
const TESTS_PER_CORE: usize = 3;

const REPORT_EVERY: Duration = Duration::from_secs(15);

/// Number of the slowest tests that are named at the end.
const SLOWEST: usize = 10;

/// Lines that are printed of the output of a failed test, from its end.
const FAILURE_LINES: usize = 100;

/// `./x test [ARGS]`. The arguments select tests as for `cargo test`.
pub(crate) fn run(args: &[String]) -> Result<Tally> {
    let selection = Selection::parse(args)?;
    let programs = build(&selection)?;
    let mut sum = programs::run_doctests(&programs, &selection)?;
    sum += run_all(&programs::list(&programs, &selection)?, selection.shows_output)?;
    if sum == Tally::default() {
        println!("no test matches the arguments");
    }
    Ok(sum.or_failed(true))
}

/// Builds the test programs, and returns the selected tests.
pub(crate) fn find(selection: &Selection) -> Result<Vec<Test>> {
    programs::list(&build(selection)?, selection)
}

/// How one run of a test has ended.
struct Outcome<'a> {
    test: &'a Test,
    has_passed: bool,
    output: String,
    time: Duration,
}

/// Runs tests in their order, several at a time. Prints the progress, and at the end the slowest ones and the failures.
pub(crate) fn run_all(tests: &[Test], shows_output: bool) -> Result<Tally> {
    let workers = TESTS_PER_CORE * thread::available_parallelism().map_or(1, usize::from);
    let logs = Folder::new()?;
    let seed = seed::get()?;
    let next = AtomicUsize::new(0);
    let begin = Instant::now();
    let mut outcomes = Vec::new();
    thread::scope(|scope| {
        let (sender, ended) = channel();
        for worker in 0..workers {
            let sender = sender.clone();
            let log = logs.join(worker.to_string());
            let next = &next;
            scope.spawn(move || {
                while let Some(test) = tests.get(next.fetch_add(1, Ordering::Relaxed)) {
                    sender.send(run_one(test, seed, &log)).expect("the receiver waits for all workers");
                }
            });
        }
        drop(sender);
        let mut report_at = begin + REPORT_EVERY;
        loop {
            match ended.recv_timeout(report_at.saturating_duration_since(Instant::now())) {
                Ok(outcome) => {
                    print_outcome(&outcome, shows_output);
                    outcomes.push(outcome);
                }
                Err(RecvTimeoutError::Timeout) => {
                    print_progress(outcomes.len(), tests.len(), begin.elapsed());
                    report_at += REPORT_EVERY;
                }
                Err(RecvTimeoutError::Disconnected) => break,
            }
        }
    });
    Ok(summarise(outcomes))
}

fn run_one<'a>(test: &'a Test, seed: u64, log: &std::path::Path) -> Outcome<'a> {
    let begin = Instant::now();
    let mut command = test.command();
    command.env("PROPTEST_RNG_SEED", seed.to_string()).stdin(Stdio::null());
    // A process that an earlier test has left behind may still write to the old file.
    let _ = fs::remove_file(log);
    let started = file::create(log).and_then(|log| Process::start_logged(&mut command, log));
    let status = started.and_then(|mut child| child.wait_within(TEST_MAX));
    let mut output = String::from_utf8_lossy(&fs::read(log).unwrap_or_default()).into_owned();
    let has_passed = status.as_ref().is_ok_and(|status| status.success());
    if !has_passed {
        output += &status.map_or_else(|reason| format!("{reason:#}"), |status| status.to_string());
    }
    Outcome { test, has_passed, output, time: begin.elapsed() }
}

fn print_outcome(outcome: &Outcome<'_>, shows_output: bool) {
    if shows_output {
        println!("--- {}\n{}", outcome.test, outcome.output);
    } else if !outcome.has_passed {
        println!("FAILED {}; its output follows at the end", outcome.test);
    }
}

/// The tests of all programs are mixed evenly, so those that have ended predict the others.
fn print_progress(ended: usize, all: usize, time: Duration) {
    let left = time.as_secs() * (all - ended) as u64 / ended.max(1) as u64;
    let left = if left < 90 { format!("{left} s") } else { format!("{} min", (left + 30) / 60) };
    match ended {
        0 => println!("./x: running {all} tests"),
        _ => println!("./x: {ended} of {all} tests have run (about {left} left)"),
    }
}

fn summarise(mut outcomes: Vec<Outcome<'_>>) -> Tally {
    outcomes.sort_by_key(|outcome| Reverse(outcome.time));
    if outcomes.len() > SLOWEST {
        println!("the slowest tests:");
        for Outcome { test, time, .. } in &outcomes[..SLOWEST] {
            println!("  {test} ({}ms)", time.as_millis());
        }
    }
    let mut sum = Tally::default();
    for Outcome { test, has_passed, output, .. } in &outcomes {
        sum += Tally::one(*has_passed);
        if !has_passed {
            let lines = Vec::from_iter(output.lines());
            println!(
                "\n--- FAILED {test}\n{}",
                lines[lines.len().saturating_sub(FAILURE_LINES)..].join("\n")
            );
            println!("--- repeat it with: ./x test {}", test.arguments());
        }
    }
    sum
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_test_passes_only_if_its_process_succeeds() {
        let tests = ["true", "false", "no-such-program", "true"].map(Test::of_program);
        assert_eq!(run_all(&tests, false).expect("a folder for logs"), Tally { passed: 2, failed: 2 });
    }
}
