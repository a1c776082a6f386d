//! `fanout`: one channel with many subscribers. Measures the cost of a delivery on the server.

use std::time::Duration;

use throng_base::Instant;
use throng_client_core::{ClientEvent, Config};

use super::waves::Waves;
use crate::exit::{Exit, Failure};
use crate::figures::Figures;
use crate::fleet::SessionNo;
use crate::latency::Latency;
use crate::print::outln;
use crate::report::Report;
use crate::scenario::cli::FanoutArgs;
use crate::scenario::driver::{Driver, Task};
use crate::scenario::rooms::{Plan, Rooms, SetUp};

/// Time limit for the subscribers to join and subscribe.
const SET_UP: Duration = Duration::from_secs(60);

struct Fanout<'a> {
    rooms: &'a mut Rooms,
    waves: Waves,
    body: usize,
    failed: Option<Failure>,
}

pub(super) fn run(args: &FanoutArgs) -> Result<Exit, Failure> {
    let sessions = args.waves.subscribers + 1;
    let mut driver = Driver::new(&args.common, sessions, Config { inbox: false, ..Config::default() })?;
    let mut report = Report::new("fanout", driver.identities.run_id());
    report.channels = 1;
    report.body_bytes = args.waves.body.max(crate::lane::BODY_MIN);
    let plan = Plan { rooms: 1, size: sessions, writer_listens: false };
    let mut rooms = Rooms::new(plan);
    let mut figures = None;
    let mut set_up = SetUp::new(&mut rooms, Duration::ZERO);
    let connected = driver.connect(sessions, |user| user, &mut set_up)?;
    if connected.note(&mut report, "connecting")
        && driver.drive(&mut set_up, SET_UP)?.note(&mut report, "subscribing")
    {
        rooms.check_set_up()?;
        let waves = Waves::new(&args.waves, driver.fleet.now());
        let mut fanout = Fanout { rooms: &mut rooms, waves, body: args.waves.body, failed: None };
        driver.observer.begin(driver.fleet.now() + args.waves.warmup, None);
        let limit = args.waves.warmup + args.waves.duration + SET_UP;
        driver.drive(&mut fanout, limit)?.note(&mut report, "sending");
        figures = fanout.waves.figures();
        driver.keep(fanout.failed.map_or(Ok(()), Err))?;
    }
    // Messages that were in flight when the run ended early are not missing.
    if !report.has_ended_early && !driver.has_failed() {
        rooms.count_missing();
    }
    outln!("checks: {}", rooms.checks.line());
    report.checks = Some(rooms.checks);
    if let Some(figures) = figures {
        figures.print();
        report.figures = Some(Figures::Fanout(figures));
    }
    crate::scenario::conclude(driver, report, &args.common)
}

impl Fanout<'_> {
    /// Publishes the next wave if the last one is complete.
    fn wave(&mut self, driver: &mut Driver, now: Instant) -> Result<(), Failure> {
        if !self.rooms.is_answered(0) {
            return Ok(());
        }
        for _ in 0..self.waves.due(now)? {
            let taken = self.rooms.publish(driver, 0, now, self.body);
            assert!(taken, "the last wave was acknowledged, so the outbox is empty");
        }
        Ok(())
    }
}

impl Task for Fanout<'_> {
    fn event(&mut self, driver: &mut Driver, session: SessionNo, event: ClientEvent) {
        let stamp = self.rooms.event(session, &event);
        let now = driver.fleet.now();
        if let Some(stamp) = stamp {
            self.waves.delivered(now, &stamp);
        }
        if self.waves.is_delivered() {
            self.failed = self.wave(driver, now).err();
        }
    }

    fn due(&mut self, driver: &mut Driver, now: Instant) -> Option<Instant> {
        if self.failed.is_none() {
            self.failed = self.wave(driver, now).err();
        }
        None
    }

    fn is_over(&mut self, _: &Driver, _: Instant) -> bool {
        self.waves.is_over() || self.failed.is_some()
    }

    fn line(&mut self) -> String {
        self.waves.line()
    }

    fn take_interval(&mut self, take: &mut dyn FnMut(&'static str, &mut Latency)) {
        take("deliver", &mut self.waves.deliver);
    }
}
