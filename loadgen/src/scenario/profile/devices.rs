//! Devices that come and go: they end their sessions, stay away, connect again and catch up.
//!
//! ```text
//!   Here ─ its time is up, and it has all answers ─► Away ─ its time is up ─► Returning ─ WELCOME ─► Here
//! ```
//!
//! Only devices that are here send and read, so no ack or page waits for an absence to end.

use std::cmp::Reverse;
use std::collections::BinaryHeap;
use std::time::Duration;

use throng_base::{Instant, Rng};

use super::chats::Chats;
use super::reads::Reads;
use crate::fleet::{Fleet, SessionNo};
use crate::latency::Latency;
use crate::limits::{CHURN_PER_TURN, CONNECTING_MAX};
use crate::pace::{exponential, uniform};
use crate::profile::{Churn, Mix};
use crate::report::Absences;
use crate::scenario::sender::Sender;

/// A device that cannot leave yet tries again after this time.
const POSTPONE: Duration = Duration::from_millis(20);

#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    Here,
    Away,
    Returning,
}

#[derive(Clone, Copy)]
struct Device {
    state: State,
    /// When its last absence ended, and when it had a session again.
    woke: Instant,
    back: Instant,
    /// Whether that absence ended by itself in the measured time.
    is_measured: bool,
}

pub(super) struct Devices {
    churn: Churn,
    mix: Mix,
    rng: Rng,
    all: Vec<Device>,
    /// When each device leaves or returns next.
    changes: BinaryHeap<Reverse<(Instant, SessionNo)>>,
    /// Whether devices come and go. Otherwise, they only return.
    is_running: bool,
    away: usize,
    returning: usize,
    /// The counts of the phase. Its latencies are in the next two fields.
    counts: Absences,
    reconnect: Latency,
    catch_up: Latency,
}

impl Devices {
    pub(super) fn new(churn: Churn, devices: usize, mix: Mix, rng: Rng) -> Self {
        let device =
            Device { state: State::Here, woke: Instant::ZERO, back: Instant::ZERO, is_measured: false };
        Self {
            churn,
            mix,
            rng,
            all: vec![device; devices],
            changes: BinaryHeap::new(),
            is_running: false,
            away: 0,
            returning: 0,
            counts: Absences::default(),
            reconnect: Latency::new(),
            catch_up: Latency::new(),
        }
    }

    /// Starts a phase. The share of the devices that is away in the long run leaves at once.
    pub(super) fn begin(&mut self, now: Instant) {
        self.is_running = true;
        self.counts = Absences { connected_min: self.all.len() - self.absent(), ..Absences::default() };
        self.reconnect = Latency::new();
        self.catch_up = Latency::new();
        self.changes.clear();
        let leaving = (self.churn.away_share() - self.away as f64 / self.all.len() as f64).max(0.0);
        for session in 0..self.all.len() {
            self.all[session].is_measured = false;
            match self.all[session].state {
                State::Here if uniform(&mut self.rng) < leaving => self.changes.push(Reverse((now, session))),
                State::Here => self.change_after(now, session, self.churn.session_seconds),
                State::Away => self.change_after(now, session, self.churn.away_seconds),
                State::Returning => {}
            }
        }
    }

    /// Lets all devices return, so that their deliveries can be checked.
    pub(super) fn end(&mut self) {
        self.is_running = false;
        let away = (0..self.all.len()).filter(|session| self.all[*session].state == State::Away);
        self.changes = away.map(|session| Reverse((Instant::ZERO, session))).collect();
    }

    fn change_after(&mut self, now: Instant, session: SessionNo, mean_s: f64) {
        let at = now + Duration::from_secs_f64(mean_s * exponential(&mut self.rng));
        self.changes.push(Reverse((at, session)));
    }

    /// Lets the devices leave and return whose time is up. Returns when to call this again.
    pub(super) fn due(
        &mut self,
        fleet: &mut Fleet,
        chats: &Chats,
        sender: &Sender,
        reads: Option<&Reads>,
    ) -> Option<Instant> {
        let now = fleet.now();
        // The return of all devices is no part of the load, and must not delay its last answers.
        let has_answers = sender.unanswered() == 0 && reads.is_none_or(|reads| reads.unanswered() == 0);
        if !self.is_running && (!has_answers || self.returning >= CONNECTING_MAX) {
            return None;
        }
        for _ in 0..CHURN_PER_TURN {
            let &Reverse((at, session)) = self.changes.peek()?;
            if at > now {
                return Some(at);
            }
            self.changes.pop();
            if self.all[session].state == State::Away {
                let is_measured = self.is_running && sender.measures(at);
                self.all[session] = Device { state: State::Returning, woke: at, back: now, is_measured };
                self.away -= 1;
                self.returning += 1;
                fleet.act(session, |client, now| {
                    client.resume(now);
                    client.handle_timeout(now);
                });
                continue;
            }
            let is_idle = fleet.act(session, |client, _| client.is_open() && client.unanswered_sends() == 0)
                && !sender.has_backlog()
                && reads.is_none_or(|reads| !reads.waits_for(session));
            if is_idle && self.mix.leave(&chats.members_of(session)) {
                self.leave(fleet, now, session);
            } else {
                self.changes.push(Reverse((now + POSTPONE, session)));
            }
        }
        Some(now)
    }

    fn leave(&mut self, fleet: &mut Fleet, now: Instant, session: SessionNo) {
        let is_dropped = uniform(&mut self.rng) < self.churn.drop_share;
        fleet.leave(session, is_dropped);
        self.counts.dropped += u64::from(is_dropped);
        self.counts.closed += u64::from(!is_dropped);
        self.all[session].state = State::Away;
        self.away += 1;
        self.counts.connected_min = self.counts.connected_min.min(self.all.len() - self.absent());
        self.change_after(now, session, self.churn.away_seconds);
    }

    /// Handles an established session.
    pub(super) fn connected(&mut self, chats: &Chats, now: Instant, session: SessionNo) {
        let device = &mut self.all[session];
        if device.state != State::Returning {
            return;
        }
        device.state = State::Here;
        device.back = now;
        if device.is_measured {
            self.reconnect.record(now.since(device.woke), now.since(device.woke));
        }
        self.returning -= 1;
        self.mix.come_back(&chats.members_of(session));
        if self.is_running {
            self.change_after(now, session, self.churn.session_seconds);
        }
    }

    /// Handles the delivery of a message that was due at `intended`. Returns whether the device had missed it.
    pub(super) fn catches_up(&mut self, now: Instant, session: SessionNo, intended: Instant) -> bool {
        let device = self.all[session];
        if intended >= device.back {
            return false;
        }
        self.counts.caught_up += 1;
        if device.is_measured {
            let waited = now.since(device.woke.max(intended));
            self.catch_up.record(waited, waited);
        }
        true
    }

    /// Number of devices that are away or returning.
    pub(super) fn absent(&self) -> usize {
        self.away + self.returning
    }

    /// For the progress line.
    pub(super) fn line(&self) -> String {
        match self.catch_up.corrected().count {
            0 => format!("  away {}", self.absent()),
            count => format!("  away {}, caught up {count}", self.absent()),
        }
    }

    pub(super) fn absences(&self) -> Absences {
        Absences {
            reconnect: self.reconnect.corrected(),
            catch_up: self.catch_up.corrected(),
            ..self.counts.clone()
        }
    }
}
