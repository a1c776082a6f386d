//! The common course of all scenarios with rooms: connect the sessions, set up the rooms, run the scenario, check
//! everything.

use std::time::Duration;

use super::cli::Common;
use super::driver::{Driver, Task};
use super::rooms::{Rooms, SetUp};
use crate::exit::{Exit, Failure};
use crate::print::outln;
use crate::report::Report;

/// Time limit for setting up rooms, and for catching up at the end. Each join is a commit.
pub(super) const SET_UP: Duration = Duration::from_secs(300);

/// A scenario with rooms. Its [`Task`] begins when the rooms are ready.
pub(super) trait RoomScenario: Task {
    /// Least time between two batches of steps that set up the rooms.
    const SET_UP_GAP: Duration = Duration::ZERO;

    fn rooms(&mut self) -> &mut Rooms;

    /// Runs the scenario itself. At this point, all sessions are connected and subscribed to their rooms.
    fn measure(&mut self, driver: &mut Driver, report: &mut Report) -> Result<(), Failure>;
}

/// Runs a scenario from the first connect to the outcome.
pub(super) fn run<P: RoomScenario>(
    name: &'static str,
    mut driver: Driver,
    common: &Common,
    scenario: &mut P,
) -> Result<Exit, Failure> {
    let plan = scenario.rooms().plan();
    let mut report = Report::new(name, driver.identities.run_id());
    report.channels = plan.rooms;
    let mut set_up = SetUp::new(scenario.rooms(), P::SET_UP_GAP);
    let connected = driver.connect(plan.sessions(), |user| user, &mut set_up)?;
    if connected.note(&mut report, "connecting")
        && driver.drive(&mut set_up, SET_UP)?.note(&mut report, "setting up")
    {
        scenario.rooms().check_set_up()?;
        driver.observer.begin(driver.fleet.now(), None);
        let result = scenario.measure(&mut driver, &mut report);
        driver.keep(result)?;
    }
    let rooms = scenario.rooms();
    // Messages that were in flight when the run ended early are not missing.
    if !report.has_ended_early && !driver.has_failed() {
        rooms.count_missing();
    }
    outln!("checks: {}", rooms.checks.line());
    report.checks = Some(rooms.checks.clone());
    super::conclude(driver, report, common)
}
