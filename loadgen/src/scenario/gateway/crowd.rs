//! `crowd`: many more clients connect than a gateway has room for. Established sessions must not be affected.

use std::time::Duration;

use throng_base::Instant;
use throng_client_core::{ClientEvent, Config};

use crate::exit::{Exit, Failure};
use crate::figures::{Crowd as Measured, Figures};
use crate::fleet::SessionNo;
use crate::latency::Latency;
use crate::print::{out, outln};
use crate::report::Report;
use crate::scenario::cli::CrowdArgs;
use crate::scenario::driver::{Driver, Task};
use crate::scenario::room_scenario::{self, RoomScenario, SET_UP};
use crate::scenario::rooms::{Plan, Rooms};
use crate::scenario::traffic::Traffic;

/// Number of new clients per turn. Established sessions are handled in between.
const CLIENTS_PER_TURN: usize = 64;

/// If the crowd arrives more slowly than planned, traffic is extended in steps of this length until it is complete.
const EXTENSION: Duration = Duration::from_secs(1);

struct Crowd<'a> {
    args: &'a CrowdArgs,
    rooms: Rooms,
    traffic: Option<Traffic>,
    deliver: Latency,
    /// When the crowd started to arrive.
    since: Option<Instant>,
    /// Connections in rooms that have ended since then.
    disturbed: u64,
    /// Set at the end: no more messages are sent, and the run waits until all rooms are up to date.
    is_ending: bool,
}

pub(super) fn run(args: &CrowdArgs) -> Result<Exit, Failure> {
    let plan = Plan::of(args.rooms.sessions, args.rooms.room);
    let driver = Driver::new(&args.common, plan.sessions() + args.crowd, Config::default())?;
    let mut crowd = Crowd {
        args,
        rooms: Rooms::new(plan),
        traffic: None,
        deliver: Latency::new(),
        since: None,
        disturbed: 0,
        is_ending: false,
    };
    room_scenario::run("crowd", driver, &args.common, &mut crowd)
}

impl RoomScenario for Crowd<'_> {
    fn rooms(&mut self) -> &mut Rooms {
        &mut self.rooms
    }

    fn measure(&mut self, driver: &mut Driver, report: &mut Report) -> Result<(), Failure> {
        let args = self.args;
        let inside = driver.fleet.len();
        if !self.phase(driver, report, "without a crowd")? {
            return Ok(());
        }
        out!("{}", self.deliver.table("delivery latency without a crowd"));
        let before = self.deliver.corrected();
        self.since = Some(driver.fleet.now());
        if !self.phase(driver, report, "with a crowd")? {
            return Ok(());
        }
        out!("{}", self.deliver.table("delivery latency with a crowd"));
        let during = self.deliver.corrected();
        let admitted = driver.fleet.open().saturating_sub(inside);
        self.is_ending = true;
        driver.drive(self, SET_UP)?.note(report, "catching up");
        outln!(
            "{admitted} of {} clients were admitted; {} of {inside} others were cut off",
            args.crowd,
            self.disturbed
        );
        if self.disturbed > 0 {
            report.outcome(Exit::Objective, format!("{} established connections were lost", self.disturbed));
        }
        let disturbed = self.disturbed;
        report.figures =
            Some(Figures::Crowd(Measured { crowd: args.crowd, admitted, disturbed, before, during }));
        Ok(())
    }
}

impl Crowd<'_> {
    fn phase(&mut self, driver: &mut Driver, report: &mut Report, name: &str) -> Result<bool, Failure> {
        let now = driver.fleet.now();
        let duration = self.args.duration;
        self.deliver = Latency::new();
        self.traffic = Some(Traffic::new(&self.args.rooms, report, now, duration));
        Ok(driver.drive(self, duration + SET_UP)?.note(report, name))
    }

    /// Whether the whole crowd has arrived.
    fn is_complete(&self, driver: &Driver) -> bool {
        self.since.is_none() || driver.fleet.len() == self.rooms.plan().sessions() + self.args.crowd
    }

    /// Adds new clients at the ramp's pace, without waiting for earlier ones to get a session.
    fn add_clients(&mut self, driver: &mut Driver, now: Instant, since: Instant) -> Option<Instant> {
        let inside = self.rooms.plan().sessions();
        let due = (now.since(since).as_secs_f64() * f64::from(self.args.common.route.ramp)) as usize;
        let end = inside + due.min(self.args.crowd);
        for user in driver.fleet.len()..end.min(driver.fleet.len() + CLIENTS_PER_TURN) {
            let login = driver.identities.login(user, user);
            driver.fleet.add(login);
        }
        (driver.fleet.len() < inside + self.args.crowd).then(|| now + Duration::from_millis(1))
    }
}

impl Task for Crowd<'_> {
    fn event(&mut self, driver: &mut Driver, session: SessionNo, event: ClientEvent) {
        let is_inside = session < self.rooms.plan().sessions();
        if self.since.is_some() && is_inside && matches!(event, ClientEvent::Disconnected { .. }) {
            self.disturbed += 1;
        }
        if let Some(stamp) = self.rooms.event(session, &event) {
            let now = driver.fleet.now();
            self.deliver.record(now.since(stamp.intended), now.since(stamp.handed));
        }
    }

    fn due(&mut self, driver: &mut Driver, now: Instant) -> Option<Instant> {
        let is_complete = self.is_complete(driver);
        let traffic = self.traffic.as_mut()?;
        if !is_complete && !self.is_ending {
            traffic.extend(EXTENSION);
        }
        let traffic = traffic.due(driver, &mut self.rooms, now);
        let newcomer = self.since.and_then(|since| self.add_clients(driver, now, since));
        [traffic, newcomer].into_iter().flatten().min()
    }

    fn is_over(&mut self, driver: &Driver, _: Instant) -> bool {
        if self.is_ending {
            return self.rooms.are_in_sync();
        }
        self.traffic.as_ref().is_none_or(Traffic::is_spent) && self.is_complete(driver)
    }

    fn line(&mut self) -> String {
        format!("{} lost  {}", self.disturbed, self.deliver.interval_line())
    }

    fn take_interval(&mut self, take: &mut dyn FnMut(&'static str, &mut Latency)) {
        take("deliver", &mut self.deliver);
    }
}
