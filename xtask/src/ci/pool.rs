//! Runs steps side by side, each in a separate process, if their needs allow it.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::mpsc::channel;
use std::time::{Duration, Instant};
use std::{env, fs, thread};

use anyhow::Result;
use throng_rig::file;
use throng_rig::process::{Process, patient};
use throng_rig::programs::is_release;
use throng_rig::tally::Tally;

use super::Step;

/// The option of `./x ci` that runs one step in the calling process.
pub(super) const STEP_FLAG: &str = "--here";
/// The variable that names the file to which that process writes its CPU seconds.
pub(super) const CPU_FILE: &str = "THRONG_CPU_FILE";

const LOGS: &str = "target/ci";

/// Time after which a step counts as hung. The longest takes about 20 minutes on two slow cores.
const STEP_MAX: Duration = Duration::from_secs(3_600);

const REPORT_EVERY: Duration = Duration::from_secs(30);

/// The share of the machine that a step needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Need {
    /// It keeps all cores busy. One such step runs at a time, at a low priority, in the time that others leave.
    Compute,
    /// It mostly waits for real processes. One such step runs for each core.
    Wait,
    /// It waits for so many processes at once that no other waiting step fits next to it.
    WaitWide,
    /// It runs alone, because it judges how fast a cluster recovers.
    Quiet,
}

/// How a step has ended.
pub(super) struct Outcome {
    pub(super) name: &'static str,
    pub(super) tally: Tally,
    pub(super) output: String,
    pub(super) wall: Duration,
    pub(super) cpu_seconds: f64,
}

/// Runs all steps, and passes on the outcome of each when it ends.
pub(super) fn run(mut pending: Vec<&'static Step>, mut ended: impl FnMut(Outcome)) -> Result<()> {
    let cores = thread::available_parallelism().map_or(1, usize::from);
    let _ = fs::remove_dir_all(LOGS); // an earlier run may have left its counts
    file::create_dir(LOGS)?;
    let begin = Instant::now();
    let (sender, outcomes) = channel();
    let mut running: Vec<&Step> = Vec::new();
    while !pending.is_empty() || !running.is_empty() {
        while let Some(index) = next(&pending, &running, cores) {
            let step = pending.remove(index);
            running.push(step);
            let sender = sender.clone();
            thread::spawn(move || sender.send(run_in_child(step)));
        }
        match outcomes.recv_timeout(REPORT_EVERY) {
            Ok(outcome) => {
                running.retain(|step| step.name != outcome.name);
                ended(outcome);
            }
            Err(_) => {
                let names = Vec::from_iter(running.iter().map(|step| step.name)).join(", ");
                let minutes = begin.elapsed().as_secs() / 60;
                println!("./x: {minutes} min: running {names}; {} steps wait; logs in {LOGS}", pending.len());
            }
        }
    }
    Ok(())
}

/// The index of the first pending step that may start now.
fn next(pending: &[&Step], running: &[&Step], cores: usize) -> Option<usize> {
    let count = |need| running.iter().filter(|step| step.need == need).count();
    let is_open = |name: &&str| pending.iter().chain(running).any(|step| step.name == *name);
    let fits = |need| match need {
        _ if count(Need::Quiet) > 0 => false,
        Need::Compute => count(Need::Compute) == 0,
        Need::Wait => count(Need::WaitWide) == 0 && count(Need::Wait) < cores,
        Need::WaitWide => count(Need::WaitWide) + count(Need::Wait) == 0,
        Need::Quiet => running.is_empty(),
    };
    pending.iter().position(|step| !step.after.iter().any(is_open) && fits(step.need))
}

fn run_in_child(step: &Step) -> Outcome {
    let begin = Instant::now();
    let result = start(step).and_then(|mut child| child.wait_within(STEP_MAX));
    let read = |kind| String::from_utf8_lossy(&fs::read(path(step, kind)).unwrap_or_default()).into_owned();
    let mut output = read("log");
    if let Err(reason) = &result {
        output += &format!("{reason:#}\n");
    }
    // A step may have nothing to check, as `advisories` without its database, but it must report that.
    let tally = match Tally::of_counts(&read("tally")) {
        Some(tally) if result.is_ok_and(|status| status.success()) => tally,
        counted => counted.unwrap_or_default().or_failed(false),
    };
    Outcome {
        name: step.name,
        tally,
        output,
        wall: begin.elapsed(),
        cpu_seconds: read("cpu").parse().unwrap_or_default(),
    }
}

fn start(step: &Step) -> Result<Process> {
    let xtask = env::current_exe()?;
    let mut command = if step.need == Need::Compute { patient(&xtask) } else { Command::new(&xtask) };
    command.args(["ci", STEP_FLAG, step.name]).stdin(Stdio::null());
    command.env("THRONG_TALLY_FILE", path(step, "tally")).env(CPU_FILE, path(step, "cpu"));
    // With these, no step has to wait for cargo to learn that the programs are up to date.
    let programs = std::path::absolute(if is_release() { "target/release" } else { "target/debug" })?;
    command.env("THRONG_XTASK", &xtask).env("THRONG_PROGRAMS", programs);
    // Tests that would skip what the machine lacks fail instead.
    command.env("THRONG_CI", "1");
    Process::start_logged(&mut command, file::create(path(step, "log"))?)
}

fn path(step: &Step, kind: &str) -> PathBuf {
    Path::new(LOGS).join(step.name).with_extension(kind)
}

#[cfg(test)]
mod tests {
    use super::super::step;
    use super::Need::{Compute, Quiet, Wait, WaitWide};
    use super::*;

    /// Whether a step with this need starts on two cores while steps with the other needs run.
    fn starts(need: Need, others: &[Need]) -> bool {
        let of = |need: &Need| step("a step", *need, &[], || Ok(Tally::PASS));
        let others = Vec::from_iter(others.iter().map(of));
        next(&[&of(&need)], &Vec::from_iter(&others), 2).is_some()
    }

    #[test]
    fn steps_share_the_machine_by_their_needs() {
        assert!(starts(Compute, &[Wait, Wait]) && !starts(Compute, &[Compute]));
        assert!(starts(Wait, &[Compute, Wait]) && !starts(Wait, &[Wait, Wait]) && !starts(Wait, &[WaitWide]));
        assert!(starts(WaitWide, &[Compute]) && !starts(WaitWide, &[Wait]));
        assert!(starts(Quiet, &[]) && !starts(Quiet, &[Compute]) && !starts(Compute, &[Quiet]));
    }

    #[test]
    fn a_step_waits_for_those_that_it_names() {
        let build = step("build", Compute, &[], || Ok(Tally::PASS));
        let suite = step("suite", Wait, &["build"], || Ok(Tally::PASS));
        assert_eq!(next(&[&suite, &build], &[], 2), Some(1));
        assert_eq!(next(&[&suite], &[&build], 2), None);
        assert_eq!(next(&[&suite], &[], 2), Some(0));
    }
}
