//! `./x prometheus`: checks `deploy/` and `/metrics` with the real `promtool`, Prometheus and nodes.
//!
//! ```text
//!   files ──► start nodes and two servers ──► histograms ──► no alert ──► faults ──► all alerts ──► dashboard
//! ```
//!
//! One server scrapes native histograms and the other classic ones, and every check must pass on both. Everything after
//! the files runs in separate namespaces ([`crate::cluster::space`]), with root rights for mounts and for `strace`.

mod alerts;
mod backups;
mod dashboard;
mod faults;
mod files;
mod histograms;
mod nodes;
mod server;

use std::thread;
use std::time::{Duration, Instant};

use anyhow::Result;
use throng_rig::tally::Tally;

use self::nodes::Nodes;
use self::server::{Histograms, Prometheus};
use super::Programs;
use crate::cluster::space;

/// Time limit for every wait. The longest takes half a minute on a quiet machine.
const PATIENCE: Duration = Duration::from_secs(300);

/// How often a long wait prints its reason.
const NOTE_EVERY: Duration = Duration::from_secs(30);

/// `./x prometheus`.
pub fn run() -> Result<Tally> {
    if space::is_inside() {
        return run_live();
    }
    let mut tally = files::check()?;
    tally += space::run_inside(&["prometheus"])?;
    Ok(tally)
}

fn run_live() -> Result<Tally> {
    let programs = Programs::build()?;
    space::sh("ip link set lo up")?;
    let mut nodes = Nodes::start(&programs)?;
    let targets = nodes.targets();
    let servers =
        [Prometheus::start(Histograms::Native, &targets)?, Prometheus::start(Histograms::Classic, &targets)?];
    servers.iter().try_for_each(|server| server.wait_for_scrapes(1))?;
    let mut tally = histograms::check(&nodes, &servers)?;
    let cases = alerts::cases(&nodes);
    tally += report("every alert has a fault that causes it", alerts::are_complete(&cases));
    let _loads = [nodes.send(&nodes.slow, u64::MAX)?, nodes.send(&nodes.full, u64::MAX)?];
    tally += alerts::check_silence(&cases, &servers)?;
    let _faults = faults::cause_all(&mut nodes)?;
    tally += alerts::check_firing(&cases, &servers);
    tally += histograms::check_stalled(&nodes);
    tally += dashboard::check(&programs.throng, &servers)?;
    Ok(tally)
}

/// Prints and counts the result of a check.
fn report(what: &str, outcome: Result<()>) -> Tally {
    match &outcome {
        Ok(()) => println!("ok      {what}"),
        Err(reason) => println!("FAILED  {what}: {reason:#}"),
    }
    Tally::one(outcome.is_ok())
}

/// Repeats an attempt until it succeeds. After [`PATIENCE`], returns its last error. Prints the error now and then.
fn eventually<T>(mut attempt: impl FnMut() -> Result<T>) -> Result<T> {
    let begin = Instant::now();
    let mut next_note = NOTE_EVERY;
    loop {
        let reason = match attempt() {
            Err(reason) if begin.elapsed() < PATIENCE => reason,
            outcome => return outcome,
        };
        if begin.elapsed() > next_note {
            println!("        still waiting: {reason:#}");
            next_note += NOTE_EVERY;
        }
        thread::sleep(Duration::from_millis(500));
    }
}
