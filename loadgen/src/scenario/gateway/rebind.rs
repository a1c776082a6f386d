//! `rebind`: QUIC clients change their address during traffic. Their sessions must continue without interruption.

use throng_base::Instant;
use throng_client_core::{ClientEvent, Config, Reason};

use crate::exit::{Exit, Failure};
use crate::figures::{Figures, Rebind as Measured};
use crate::fleet::SessionNo;
use crate::latency::Latency;
use crate::print::outln;
use crate::report::Report;
use crate::scenario::cli::RebindArgs;
use crate::scenario::driver::{Driver, Task};
use crate::scenario::room_scenario::{self, RoomScenario, SET_UP};
use crate::scenario::rooms::{Plan, Rooms};
use crate::scenario::traffic::Traffic;

struct Rebind<'a> {
    args: &'a RebindArgs,
    rooms: Rooms,
    /// Set at the end: no more messages are sent, and the run waits until all sessions are up to date.
    is_ending: bool,
    traffic: Option<Traffic>,
    next_move: Instant,
    moves: u32,
    /// Connections that ended after the first move.
    lost: u64,
    /// Why the first of them ended.
    lost_by: Option<Reason>,
    deliver: Latency,
    /// Why a move failed.
    failed: Option<String>,
}

pub(super) fn run(args: &RebindArgs) -> Result<Exit, Failure> {
    let plan = Plan::of(args.rooms.sessions, args.rooms.room);
    let driver = Driver::new(&args.common, plan.sessions(), Config::default())?;
    let mut rebind = Rebind {
        args,
        rooms: Rooms::new(plan),
        is_ending: false,
        traffic: None,
        next_move: Instant::ZERO,
        moves: 0,
        lost: 0,
        lost_by: None,
        deliver: Latency::new(),
        failed: None,
    };
    room_scenario::run("rebind", driver, &args.common, &mut rebind)
}

impl RoomScenario for Rebind<'_> {
    fn rooms(&mut self) -> &mut Rooms {
        &mut self.rooms
    }

    fn measure(&mut self, driver: &mut Driver, report: &mut Report) -> Result<(), Failure> {
        let now = driver.fleet.now();
        let took = self.args.every * (self.args.moves + 1);
        self.traffic = Some(Traffic::new(&self.args.rooms, report, now, took));
        self.next_move = now + self.args.every;
        driver.drive(self, took + SET_UP)?.note(report, "moving");
        self.is_ending = true;
        driver.drive(self, SET_UP)?.note(report, "catching up");
        if let Some(failed) = self.failed.take() {
            return Err(Failure::preflight(format!("cannot change the port: {failed}")));
        }
        let sessions = driver.fleet.len();
        outln!(
            "{sessions} sessions changed their port {} times; {} connections ended",
            self.moves,
            self.lost
        );
        if self.lost > 0 {
            let why =
                self.lost_by.take().map_or(String::new(), |reason| format!(", the first because: {reason}"));
            report.outcome(Exit::Objective, format!("{} connections ended{why}", self.lost));
        }
        let deliver = self.deliver.corrected();
        report.figures = Some(Figures::Rebind(Measured { moves: self.moves, lost: self.lost, deliver }));
        Ok(())
    }
}

impl Rebind<'_> {
    fn move_all(&mut self, driver: &mut Driver, now: Instant) {
        self.next_move = now + self.args.every;
        match driver.fleet.rebind() {
            Ok(()) => self.moves += 1,
            Err(error) => self.failed = Some(error.to_string()),
        }
    }
}

impl Task for Rebind<'_> {
    fn event(&mut self, driver: &mut Driver, session: SessionNo, event: ClientEvent) {
        if let ClientEvent::Disconnected { reason, .. } = &event
            && self.moves > 0
        {
            self.lost += 1;
            self.lost_by.get_or_insert_with(|| reason.clone());
        }
        if let Some(stamp) = self.rooms.event(session, &event) {
            let now = driver.fleet.now();
            self.deliver.record(now.since(stamp.intended), now.since(stamp.handed));
        }
    }

    fn due(&mut self, driver: &mut Driver, now: Instant) -> Option<Instant> {
        let moves_on = !self.is_ending && self.moves < self.args.moves && self.failed.is_none();
        if moves_on && now >= self.next_move {
            self.move_all(driver, now);
        }
        let traffic = self.traffic.as_mut().and_then(|traffic| traffic.due(driver, &mut self.rooms, now));
        [traffic, moves_on.then_some(self.next_move)].into_iter().flatten().min()
    }

    fn is_over(&mut self, _: &Driver, _: Instant) -> bool {
        if self.is_ending {
            self.rooms.are_in_sync()
        } else {
            self.traffic.as_ref().is_none_or(Traffic::is_spent)
        }
    }

    fn line(&mut self) -> String {
        format!("{} moves  {}", self.moves, self.deliver.interval_line())
    }

    fn take_interval(&mut self, take: &mut dyn FnMut(&'static str, &mut Latency)) {
        take("deliver", &mut self.deliver);
    }
}
