//! `slow`: a tenth of the sessions stops reading. The others must not be affected, and in the end all must have every
//! event.

use std::time::Duration;

use throng_base::Instant;
use throng_client_core::{ClientEvent, Config};

use crate::exit::{Exit, Failure};
use crate::figures::{Figures, Slow as Measured};
use crate::fleet::SessionNo;
use crate::latency::Latency;
use crate::memory::{Peak, Process};
use crate::print::{out, outln};
use crate::report::Report;
use crate::scenario::cli::SlowArgs;
use crate::scenario::driver::{Driver, Task};
use crate::scenario::room_scenario::{self, RoomScenario, SET_UP};
use crate::scenario::rooms::{Plan, Rooms};
use crate::scenario::traffic::Traffic;

/// Every tenth session is slow, but never the first of a room, which writes.
const ONE_IN: usize = 10;

/// Length of the traffic before the first measurement.
const WARM_UP: Duration = Duration::from_secs(2);

/// Wait after the last message of a measured period, so that its deliveries count too.
const SETTLE: Duration = Duration::from_millis(500);

/// Time between two measurements of the gateway's memory.
const SAMPLE_EVERY: Duration = Duration::from_millis(100);

struct Slow<'a> {
    args: &'a SlowArgs,
    rooms: Rooms,
    traffic: Option<Traffic>,
    /// Deliveries to the sessions that always read, if they were due after `measure_from`.
    deliver: Latency,
    measure_from: Instant,
    measure_until: Instant,
    memory: Peak,
    /// Bytes queued for sessions, according to the gateway.
    queues: Peak,
    next_sample: Instant,
    /// Set at the end: no more messages are sent, and the run waits until all sessions are up to date.
    is_ending: bool,
}

pub(super) fn run(args: &SlowArgs) -> Result<Exit, Failure> {
    let plan = Plan::of(args.rooms.sessions, args.rooms.room);
    let driver = Driver::new(&args.common, plan.sessions(), Config { inbox: false, ..Config::default() })?;
    let queues = args.gateway_status.clone().map(Process::Queues);
    let mut slow = Slow {
        args,
        rooms: Rooms::new(plan),
        traffic: None,
        deliver: Latency::new(),
        measure_from: Instant::ZERO,
        measure_until: Instant::ZERO,
        memory: Peak::new(args.gateway_pid),
        queues: Peak::of(queues),
        next_sample: Instant::ZERO,
        is_ending: false,
    };
    room_scenario::run("slow", driver, &args.common, &mut slow)
}

impl RoomScenario for Slow<'_> {
    fn rooms(&mut self) -> &mut Rooms {
        &mut self.rooms
    }

    fn measure(&mut self, driver: &mut Driver, report: &mut Report) -> Result<(), Failure> {
        if !self.phase(driver, WARM_UP + self.args.duration, report, "all reading")? {
            return Ok(());
        }
        out!("{}", self.deliver.table("delivery latency, all reading"));
        let before = self.deliver.corrected();
        let slow: Vec<SessionNo> = (0..driver.fleet.len()).filter(|session| self.is_slow(*session)).collect();
        if slow.is_empty() {
            report
                .outcome(Exit::Objective, format!("no session is slow: only one in {ONE_IN} stops reading"));
        }
        self.memory.begin();
        self.queues.begin();
        slow.iter().for_each(|session| driver.fleet.pause_reading(*session));
        let continues = self.phase(driver, self.args.duration, report, "a tenth not reading")?;
        self.queues.sample();
        slow.iter().for_each(|session| driver.fleet.resume_reading(*session));
        out!("{}", self.deliver.table("delivery latency to the others, a tenth not reading"));
        let during = self.deliver.corrected();
        let resumed = driver.fleet.now();
        self.is_ending = true;
        let within = self.args.within;
        if !continues || !driver.drive(self, within)?.note(report, "catching up") {
            return Ok(());
        }
        let caught_up_s = driver.fleet.now().since(resumed).as_secs_f64();
        outln!("{} slow sessions caught up within {caught_up_s:.2} s", slow.len());
        self.memory.print();
        let held = self.queues.grown().map(|grown| grown as f64 / slow.len().max(1) as f64);
        if let Some(held) = held {
            outln!("{held:.0} bytes were queued for each of them");
        }
        report.figures = Some(Figures::Slow(Measured {
            slow: slow.len(),
            p99_ratio: during.p99_ms / before.p99_ms,
            before,
            during,
            memory_before_bytes: self.memory.before(),
            memory_peak_bytes: self.memory.peak(),
            bytes_per_slow: held,
            caught_up_s,
        }));
        Ok(())
    }
}

impl Slow<'_> {
    /// Runs traffic for a while and measures the last `args.duration` of it.
    fn phase(
        &mut self,
        driver: &mut Driver,
        long: Duration,
        report: &mut Report,
        name: &str,
    ) -> Result<bool, Failure> {
        let now = driver.fleet.now();
        self.deliver = Latency::new();
        let measured = self.args.duration;
        self.measure_from = now + (long - measured);
        self.measure_until = now + long + SETTLE;
        self.traffic = Some(Traffic::new(&self.args.rooms, report, now, long));
        Ok(driver.drive(self, long + SET_UP)?.note(report, name))
    }

    fn is_slow(&self, session: SessionNo) -> bool {
        let place = session % self.args.rooms.room;
        place > 0 && session % ONE_IN == ONE_IN - 1
    }
}

impl Task for Slow<'_> {
    fn event(&mut self, driver: &mut Driver, session: SessionNo, event: ClientEvent) {
        let stamp = self.rooms.event(session, &event);
        if let Some(stamp) = stamp
            && stamp.intended >= self.measure_from
            && !self.is_ending
            && !self.is_slow(session)
        {
            let now = driver.fleet.now();
            self.deliver.record(now.since(stamp.intended), now.since(stamp.handed));
        }
    }

    fn due(&mut self, driver: &mut Driver, now: Instant) -> Option<Instant> {
        if now >= self.next_sample {
            self.next_sample = now + SAMPLE_EVERY;
            self.memory.sample();
        }
        let wake = self.traffic.as_mut()?.due(driver, &mut self.rooms, now);
        Some(wake.map_or(self.next_sample, |at| at.min(self.next_sample)))
    }

    fn is_over(&mut self, _: &Driver, now: Instant) -> bool {
        if self.is_ending {
            return self.rooms.are_in_sync();
        }
        self.traffic.as_ref().is_none_or(Traffic::is_spent) && now >= self.measure_until
    }

    fn line(&mut self) -> String {
        self.deliver.interval_line()
    }

    fn take_interval(&mut self, take: &mut dyn FnMut(&'static str, &mut Latency)) {
        take("deliver", &mut self.deliver);
    }
}
