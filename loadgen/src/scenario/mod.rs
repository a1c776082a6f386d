//! The parts of a run: connect, set up, load, drain, verify, report.

mod bounds;
mod cli;
mod conclusion;
mod driver;
mod fill;
mod gateway;
mod idle;
mod messenger;
mod observer;
mod profile;
mod publish;
mod push;
mod reach;
mod readback;
mod room_scenario;
mod rooms;
mod sender;
mod steady;
mod storm;
mod traffic;
mod trigger;
mod watcher;

use std::io::Write;
use std::path::PathBuf;

use crate::exit::{Exit, Failure};
use crate::output;
use crate::report::Report;

pub(crate) use cli::{Common, ProfileArgs, Scenario, gateway_help};
use conclusion::conclude;
pub(crate) use profile::Trials;
use throng_runtime::outln;

/// Runs a scenario, prints its report and returns the exit code.
pub(crate) fn run(scenario: Scenario) -> Result<Exit, Failure> {
    bounds::check(&scenario)?;
    match scenario {
        Scenario::Profile { args, .. } => profile::run(&args),
        Scenario::Fill(args) => fill::run(&args),
        Scenario::Push(args) => push::run(&args),
        Scenario::Idle(args) => idle::run(&args),
        Scenario::Messenger(args) => messenger::run(&args),
        Scenario::Publish(args) => publish::run(&args),
        Scenario::Readback(args) => readback::run(&args),
        Scenario::Storm(args) => storm::run(&args),
        Scenario::Transports(args) => steady::transports(&args),
        Scenario::Failover(args) => steady::failover(&args),
        Scenario::Gateway(scenario) => gateway::run(scenario),
    }
}

/// Updates the outcome with the state of the generator and the results of the checks.
fn note_violations(report: &mut Report) {
    if report.generator.saturated {
        report.outcome(Exit::Saturated, "the generator could not keep to its schedule, so the speed is void");
    }
    if let Some(violations) = report.checks.as_ref().map(crate::check::Checks::violations)
        && violations > 0
    {
        report.outcome(Exit::Incorrect, format!("{violations} violations of the contract"));
    }
    if let Some(violations) = report.pushes.violations() {
        report.outcome(Exit::Incorrect, violations);
    }
}

/// Prints the outcome and its reasons.
pub(crate) fn print_outcome(report: &Report) {
    crate::report::warn_of_quick_builds(report.connections.to_quick_builds > 0);
    for (reason, count) in &report.connections.lost_by_reason {
        outln!("disconnects: {count}, {reason}");
    }
    outln!("outcome: {}", report.outcome);
    for reason in &report.reasons {
        outln!("  {reason}");
    }
    let _ = std::io::stdout().flush();
}

/// Ends a comparison of servers or transports, which has only a JSON report.
fn conclude_comparison(mut report: Report, json: &Option<PathBuf>) -> Result<Exit, Failure> {
    note_violations(&mut report);
    output::write("--json", json, |path| std::fs::write(path, output::json(&report)))?;
    print_outcome(&report);
    Ok(report.exit())
}
