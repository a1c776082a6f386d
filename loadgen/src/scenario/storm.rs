//! `storm`: all sessions lose their connection at once. Measures how long they take to reconnect and catch up.

use std::process::{Child, Command};
use std::time::Duration;

use throng_base::Instant;
use throng_client_core::{ClientEvent, Config};

use super::cli::StormArgs;
use super::driver::{Act, Stage};
use super::room_scenario::{self, Play};
use super::rooms::{Plan, Rooms};
use super::watcher::Witness;
use crate::exit::{Exit, Failure};
use crate::figures::{Figures, Storm as Measured};
use crate::fleet::SessionNo;
use crate::memory::Peak;
use crate::print::outln;
use crate::procfs;
use crate::report::Report;

/// The current part of the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Part {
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
    part: Part,
    memory: Peak,
    back: Option<Duration>,
    in_sync: Option<Duration>,
    witness: Option<Witness>,
    /// Connections that ended since the cut. The cut itself counts once per session.
    ended: u64,
    next_look: Instant,
}

/// Wait before the cut, so that the memory used for the setup is freed.
const REST: Duration = Duration::from_secs(2);

/// Time from the cut until the end of the measurement, if presence or CPU time are measured. It is longer than the 15 s
/// after which a lost connection shows.
const OBSERVE: Duration = Duration::from_secs(20);

/// Time limit for a user to see others online.
const SETTLE_MAX: Duration = Duration::from_secs(120);

/// Time between two checks of memory and sessions.
const LOOK_EVERY: Duration = Duration::from_millis(50);

pub(super) fn run(args: &StormArgs) -> Result<Exit, Failure> {
    let plan = Plan::of(args.sessions, args.room);
    let config = Config { connect_timeout: args.patience, ..Config::default() };
    let mut stage = Stage::new(&args.common, plan.sessions() + usize::from(args.watched > 0), config)?;
    // Sessions keep their tokens. Signing them again would add the generator's time to that of the storm.
    stage.fleet.tokens = None;
    let mut storm = Storm {
        args,
        rooms: Rooms::new(plan),
        part: Part::Settle,
        memory: Peak::new(args.gateway_pid),
        back: None,
        in_sync: None,
        witness: None,
        ended: 0,
        next_look: Instant::ZERO,
    };
    room_scenario::run("storm", stage, &args.common, &mut storm)
}

impl Play for Storm<'_> {
    fn rooms(&mut self) -> &mut Rooms {
        &mut self.rooms
    }

    fn measure(&mut self, stage: &mut Stage, report: &mut Report) -> Result<(), Failure> {
        let args = self.args;
        if args.watched > 0 {
            self.witness = Some(Witness::new(stage, args.watched.into()));
            if !stage.drive(self, SETTLE_MAX)?.note(report, "watching") {
                return Ok(());
            }
        }
        self.part = Part::Rest(stage.fleet.now() + REST);
        if !stage.drive(self, REST + REST)?.note(report, "resting") {
            return Ok(());
        }
        self.memory.begin();
        let events = self.rooms.events();
        let (cpu_s, before) = (self.cpu_seconds()?, self.witness.as_ref().map(|witness| witness.changes));
        let since = stage.fleet.now();
        self.part = Part::Storm { since };
        let helper = args.trigger.as_deref().map(start).transpose()?;
        if helper.is_none() {
            (0..self.rooms.plan().sessions()).for_each(|session| stage.fleet.cut(session));
        }
        // These messages are written while all sessions are disconnected, so that every session has something to
        // catch up on.
        for room in 0..report.channels {
            self.rooms.publish(stage, room, since, crate::lane::BODY_MIN);
        }
        let end = stage.drive(self, args.within)?;
        if let Some(mut helper) = helper {
            let _ = helper.wait(); // the command prints its own errors
        }
        if !end.note(report, "reconnecting") {
            return Ok(());
        }
        let (Some(back), Some(in_sync)) = (self.back, self.in_sync) else { return Ok(()) };
        if cpu_s.is_some() || self.witness.is_some() {
            self.part = Part::After(since + OBSERVE);
            stage.drive(self, OBSERVE)?.note(report, "observing");
        }
        let seen = self.witness.as_ref().map(|witness| witness.changes);
        let failed_attempts = self.ended.saturating_sub(stage.fleet.len() as u64);
        outln!(
            "{} sessions reconnected after {:.2} s and caught up after {:.2} s, {failed_attempts} failed attempts",
            stage.fleet.len(),
            back.as_secs_f64(),
            in_sync.as_secs_f64()
        );
        self.memory.say();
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
    fn look(&mut self, stage: &Stage, now: Instant, since: Instant) {
        self.memory.look();
        if stage.fleet.open() < stage.fleet.len() {
            return;
        }
        let took = now.since(since);
        self.back.get_or_insert(took);
        if self.rooms.are_in_sync() {
            self.in_sync.get_or_insert(took);
        }
    }
}

/// Starts the command that breaks the connections.
pub(super) fn start(command: &str) -> Result<Child, Failure> {
    let child = Command::new("sh").args(["-c", command]).spawn();
    child.map_err(|error| Failure::preflight(format!("--trigger: {error}")))
}

impl Act for Storm<'_> {
    fn event(&mut self, stage: &mut Stage, session: SessionNo, event: ClientEvent) {
        let now = stage.fleet.now();
        if self.witness.as_mut().is_some_and(|witness| witness.event(now, session, &event)) {
            return;
        }
        if matches!(self.part, Part::Storm { .. }) && matches!(event, ClientEvent::Disconnected { .. }) {
            self.ended += 1;
        }
        self.rooms.event(session, &event);
    }

    fn due(&mut self, stage: &mut Stage, now: Instant) -> Option<Instant> {
        match self.part {
            Part::Settle => self.witness.iter_mut().for_each(|witness| witness.due(stage, now)),
            Part::Storm { since } if now >= self.next_look => {
                self.next_look = now + LOOK_EVERY;
                self.look(stage, now, since);
            }
            _ => {}
        }
        Some(now + LOOK_EVERY)
    }

    fn is_over(&mut self, _: &Stage, now: Instant) -> bool {
        match self.part {
            Part::Settle => self.witness.as_ref().is_none_or(|witness| witness.is_settled(now)),
            Part::Rest(until) | Part::After(until) => now >= until,
            Part::Storm { .. } => self.in_sync.is_some(),
        }
    }

    fn line(&mut self) -> String {
        match self.part {
            Part::Settle => "waiting until everyone is seen".into(),
            Part::Rest(_) | Part::After(_) => "at rest".into(),
            Part::Storm { .. } => format!("{} connections ended", self.ended),
        }
    }
}
