//! `drain`: a gateway moves its sessions to another one during steady traffic. Measures how fast they move and
//! whether clients notice.

use std::time::Duration;

use throng_base::Instant;
use throng_client_core::{ClientEvent, Config};

use crate::exit::{Exit, Failure};
use crate::figures::{Drain as Measured, Figures};
use crate::fleet::SessionNo;
use crate::latency::Latency;
use crate::limits::SET_UP_MAX;
use crate::print::outln;
use crate::report::Report;
use crate::scenario::cli::DrainArgs;
use crate::scenario::driver::{Driver, Task};
use crate::scenario::room_scenario::{self, RoomScenario, SET_UP};
use crate::scenario::rooms::{Plan, Rooms};
use crate::scenario::traffic::Traffic;
use crate::scenario::trigger::Trigger;

/// Length of the traffic before the drain.
const WARM_UP: Duration = Duration::from_secs(2);

#[derive(Clone, Copy, Default)]
struct Mover {
    has_moved: bool,
    /// Since when the session has had no connection.
    away_since: Option<Instant>,
}

struct Drain<'a> {
    args: &'a DrainArgs,
    rooms: Rooms,
    /// `None` at the end, when the run waits until all sessions are up to date.
    traffic: Option<Traffic>,
    /// When the drain was requested.
    since: Option<Instant>,
    movers: Vec<Mover>,
    moved: usize,
    by_second: Vec<u64>,
    last: Duration,
    interrupted: u64,
    away: Latency,
    deliver: Latency,
}

pub(super) fn run(args: &DrainArgs) -> Result<Exit, Failure> {
    let plan = Plan::of(args.rooms.sessions, args.rooms.room);
    let config = Config { overlap: true, ..Config::default() };
    let driver = Driver::new(&args.common, plan.sessions(), config)?;
    let mut drain = Drain {
        args,
        rooms: Rooms::new(plan),
        traffic: None,
        since: None,
        movers: vec![Mover::default(); plan.sessions()],
        moved: 0,
        by_second: Vec::new(),
        last: Duration::ZERO,
        interrupted: 0,
        away: Latency::new(),
        deliver: Latency::new(),
    };
    room_scenario::run("drain", driver, &args.common, &mut drain)
}

impl RoomScenario for Drain<'_> {
    /// At most 4,000 sessions subscribe per second. Sessions that
    /// subscribe together also send their next heartbeats together. With 100,000 of them, this would block the generator
    /// and make the moves look like bursts.
    const SET_UP_GAP: Duration = Duration::from_micros(SET_UP_MAX as u64 * 1_000_000 / 4_000);

    fn rooms(&mut self) -> &mut Rooms {
        &mut self.rooms
    }

    fn measure(&mut self, driver: &mut Driver, report: &mut Report) -> Result<(), Failure> {
        let args = self.args;
        let now = driver.fleet.now();
        self.traffic = Some(Traffic::new(&args.rooms, report, now, WARM_UP));
        if !driver.drive(self, WARM_UP + SET_UP)?.note(report, "warming up") {
            return Ok(());
        }
        let now = driver.fleet.now();
        self.traffic = Some(Traffic::new(&args.rooms, report, now, args.within));
        self.since = Some(now);
        let helper = Trigger::start(&args.trigger)?;
        let end = driver.drive(self, args.within)?;
        helper.wait(driver);
        end.note(report, "moving");
        self.traffic = None;
        driver.drive(self, SET_UP)?.note(report, "catching up");
        let figures = self.figures();
        outln!(
            "{} of {} sessions moved in {:.1} s, at most {} within a second; {} had no connection for a while",
            figures.moved,
            self.movers.len(),
            figures.took_s,
            figures.moved_per_s_max,
            figures.interrupted
        );
        if args.max_rate.is_some_and(|most| figures.moved_per_s_max > most) {
            report.outcome(Exit::Objective, format!("{} moved within a second", figures.moved_per_s_max));
        }
        report.figures = Some(Figures::Drain(figures));
        Ok(())
    }
}

impl Drain<'_> {
    fn figures(&self) -> Measured {
        Measured {
            moved: self.moved as u64,
            moved_per_s_max: self.by_second.iter().copied().max().unwrap_or(0),
            moved_by_s: self.by_second.clone(),
            took_s: self.last.as_secs_f64(),
            interrupted: self.interrupted,
            away: self.away.corrected(),
            deliver: self.deliver.corrected(),
        }
    }

    fn connected(&mut self, now: Instant, since: Instant, session: SessionNo) {
        let mover = &mut self.movers[session];
        if let Some(away_since) = mover.away_since.take() {
            let away = now.since(away_since);
            self.away.record(away, away);
            self.interrupted += 1;
        }
        if !core::mem::replace(&mut mover.has_moved, true) {
            self.moved += 1;
        }
        self.last = now.since(since);
        let second = self.last.as_secs() as usize;
        if self.by_second.len() <= second {
            self.by_second.resize(second + 1, 0);
        }
        self.by_second[second] += 1;
    }
}

impl Task for Drain<'_> {
    fn event(&mut self, driver: &mut Driver, session: SessionNo, event: ClientEvent) {
        let stamp = self.rooms.event(session, &event);
        let Some(since) = self.since else { return };
        let now = driver.fleet.now();
        if let Some(stamp) = stamp {
            self.deliver.record(now.since(stamp.intended), now.since(stamp.handed));
        }
        match event {
            ClientEvent::Connected(_) => self.connected(now, since, session),
            ClientEvent::Disconnected { .. } => {
                self.movers[session].away_since.get_or_insert(now);
            }
            _ => {}
        }
    }

    fn due(&mut self, driver: &mut Driver, now: Instant) -> Option<Instant> {
        self.traffic.as_mut()?.due(driver, &mut self.rooms, now)
    }

    fn is_over(&mut self, _: &Driver, _: Instant) -> bool {
        match (&self.traffic, self.since) {
            (None, _) => self.rooms.are_in_sync(),
            (Some(traffic), None) => traffic.is_spent(),
            (Some(_), Some(_)) => self.moved == self.movers.len(),
        }
    }

    fn line(&mut self) -> String {
        format!("{} moved  {}", self.moved, self.deliver.interval_line())
    }

    fn take_interval(&mut self, take: &mut dyn FnMut(&'static str, &mut Latency)) {
        take("deliver", &mut self.deliver);
    }
}
