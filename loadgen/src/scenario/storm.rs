//! `storm`: all sessions lose their connection at once. Measures how long they take to reconnect and catch up.

use std::time::Duration;

use throng_base::Instant;
use throng_client_core::{ClientEvent, Config};

use super::cli::StormArgs;
use super::driver::{Driver, Task};
use super::room_scenario::{self, RoomScenario};
use super::rooms::{Plan, Rooms};
use super::trigger::Trigger;
use super::watcher::Watcher;
use crate::exit::{Exit, Failure};
use crate::figures::{Figures, Storm as Measured};
use crate::fleet::SessionNo;
use crate::memory::Peak;
use crate::print::outln;
use crate::procfs;
use crate::report::Report;

/// The current part of the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum State {
    /// One more user begins to watch others, and waits until nothing changes.
    Settle,
    /// All sessions are idle, to measure the memory before the cut.
    Rest(Instant),
    /// Sessions are disconnected or reconnecting.
    Storm { since: Instant },
    /// All sessions are back. Those who seemed to leave would be reported now.
    After(Instant),
}

struct Storm<'a> {
    args: &'a StormArgs,
    rooms: Rooms,
    state: State,
    memory: Peak,
    back: Option<Duration>,
    in_sync: Option<Duration>,
    watcher: Option<Watcher>,
    /// Connections that ended since the cut. The cut itself counts once per session.
    ended: u64,
    next_sample: Instant,
}

/// Wait before the cut, so that the memory used for the setup is freed.
const REST: Duration = Duration::from_secs(2);

/// Time from the cut until the end of the measurement, if presence or CPU time are measured. It is longer than the 15 s
/// after which a lost connection shows.
const OBSERVE: Duration = Duration::from_secs(20);

/// Time limit for a user to see others online.
const SETTLE_MAX: Duration = Duration::from_secs(120);

/// Time between two checks of memory and sessions.
const SAMPLE_EVERY: Duration = Duration::from_millis(50);

pub(super) fn run(args: &StormArgs) -> Result<Exit, Failure> {
    let plan = Plan::of(args.sessions, args.room);
    let config = Config { connect_timeout: args.patience, ..Config::default() };
    let mut driver = Driver::new(&args.common, plan.sessions() + usize::from(args.watched > 0), config)?;
    // Sessions keep their tokens. Signing them again would add the generator's time to that of the storm.
    driver.fleet.tokens = None;
    let mut storm = Storm {
        args,
        rooms: Rooms::new(plan),
        state: State::Settle,
        memory: Peak::new(args.gateway_pid),
        back: None,
        in_sync: None,
        watcher: None,
        ended: 0,
        next_sample: Instant::ZERO,
    };
    room_scenario::run("storm", driver, &args.common, &mut storm)
}

impl RoomScenario for Storm<'_> {
    fn rooms(&mut self) -> &mut Rooms {
        &mut self.rooms
    }

    fn measure(&mut self, driver: &mut Driver, report: &mut Report) -> Result<(), Failure> {
        let args = self.args;
        if args.watched > 0 {
            self.watcher = Some(Watcher::new(driver, args.watched.into()));
            if !driver.drive(self, SETTLE_MAX)?.note(report, "watching") {
                return Ok(());
            }
        }
        self.state = State::Rest(driver.fleet.now() + REST);
        if !driver.drive(self, REST + REST)?.note(report, "resting") {
            return Ok(());
        }
        self.memory.begin();
        let events = self.rooms.events();
        let cpu_s = self.cpu_seconds()?;
        let before = self.watcher.as_ref().map(|watcher| watcher.changes);
        let since = driver.fleet.now();
        self.state = State::Storm { since };
        let helper = args.trigger.as_deref().map(Trigger::start).transpose()?;
        if helper.is_none() {
            (0..self.rooms.plan().sessions()).for_each(|session| driver.fleet.cut(session));
        }
        // These messages are written while all sessions are disconnected, so that every session has something to
        // catch up on.
        for room in 0..report.channels {
            self.rooms.publish(driver, room, since, crate::lane::BODY_MIN);
        }
        let end = driver.drive(self, args.within)?;
        if let Some(helper) = helper {
            helper.wait(driver);
        }
        if !end.note(report, "reconnecting") {
            return Ok(());
        }
        if self.ended == 0 {
            report.outcome(Exit::Objective, "the trigger has ended no session");
        }
        let (Some(back), Some(in_sync)) = (self.back, self.in_sync) else { return Ok(()) };
        if cpu_s.is_some() || self.watcher.is_some() {
            self.state = State::After(since + OBSERVE);
            driver.drive(self, OBSERVE)?.note(report, "observing");
        }
        let seen = self.watcher.as_ref().map(|watcher| watcher.changes);
        let failed_attempts = self.ended.saturating_sub(driver.fleet.len() as u64);
        outln!(
            "{} sessions reconnected after {:.2} s and caught up after {:.2} s, {failed_attempts} failed attempts",
            driver.fleet.len(),
            back.as_secs_f64(),
            in_sync.as_secs_f64()
        );
        self.memory.print();
        report.figures = Some(Figures::Storm(Measured {
            in_sync_s: in_sync.as_secs_f64(),
            back_s: back.as_secs_f64(),
            failed_attempts,
            missed_events: self.rooms.events() - events,
            presence_changes: seen.zip(before).map(|(after, before)| after - before),
            cpu_s: self.cpu_seconds()?.zip(cpu_s).map(|(after, before)| after - before),
            memory_before_bytes: self.memory.before(),
            memory_peak_bytes: self.memory.peak(),
        }));
        Ok(())
    }
}

impl Storm<'_> {
    /// CPU time of the servers so far; `None` if none were given.
    fn cpu_seconds(&self) -> Result<Option<f64>, Failure> {
        let seconds = procfs::server_cpu_seconds(&self.args.server_pid)?;
        Ok((!seconds.is_empty()).then(|| seconds.iter().sum()))
    }

    /// Records which sessions are connected and up to date.
    fn sample(&mut self, driver: &Driver, now: Instant, since: Instant) {
        self.memory.sample();
        // Until the trigger takes effect, all sessions are connected.
        if self.ended == 0 || driver.fleet.open() < driver.fleet.len() {
            return;
        }
        let took = now.since(since);
        self.back.get_or_insert(took);
        if self.rooms.are_in_sync() {
            self.in_sync.get_or_insert(took);
        }
    }
}

impl Task for Storm<'_> {
    fn event(&mut self, driver: &mut Driver, session: SessionNo, event: ClientEvent) {
        let now = driver.fleet.now();
        if self.watcher.as_mut().is_some_and(|watcher| watcher.event(now, session, &event)) {
            return;
        }
        if matches!(self.state, State::Storm { .. }) && matches!(event, ClientEvent::Disconnected { .. }) {
            self.ended += 1;
        }
        self.rooms.event(session, &event);
    }

    fn due(&mut self, driver: &mut Driver, now: Instant) -> Option<Instant> {
        match self.state {
            State::Settle => self.watcher.iter_mut().for_each(|watcher| watcher.due(driver, now)),
            State::Storm { since } if now >= self.next_sample => {
                self.next_sample = now + SAMPLE_EVERY;
                self.sample(driver, now, since);
            }
            _ => {}
        }
        Some(now + SAMPLE_EVERY)
    }

    fn is_over(&mut self, _: &Driver, now: Instant) -> bool {
        match self.state {
            State::Settle => self.watcher.as_ref().is_none_or(|watcher| watcher.is_settled(now)),
            State::Rest(until) | State::After(until) => now >= until,
            State::Storm { .. } => self.in_sync.is_some(),
        }
    }

    fn line(&mut self) -> String {
        match self.state {
            State::Settle => "waiting until everyone is seen".into(),
            State::Rest(_) | State::After(_) => "at rest".into(),
            State::Storm { .. } => format!("{} connections ended", self.ended),
        }
    }
}
