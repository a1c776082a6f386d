//! The maximum age of sessions. Sessions last for days, so a new gateway would otherwise stay almost empty.
//!
//! A session does not know its age. Instead, every slot of the slab has a fixed moment in a cycle of that length, at which
//! its session gets GOAWAY. Sessions therefore move at an even rate, even if all of them began in the same second.
//!
//! Sessions for polls stay: a poll cannot move while it waits, and its session ends with its token.

use std::collections::VecDeque;
use std::time::Duration;

use throng_base::{Instant, Key};
use throng_wire::Code;

use crate::gateway::Gateway;
use crate::gateway::drain::Goaways;
use crate::limits::{AGE_NOTICE_MAX, AGE_STEPS};
use crate::session_queue::Lane;

#[derive(Debug)]
pub(crate) struct AgeCycle {
    pace: Duration,
    notice: Duration,
    step: u32,
    due: Instant,
    /// Sessions that got GOAWAY, and when they are closed. Invariant: at most one entry for each slot, because the notice is
    /// shorter than the cycle.
    leaving: VecDeque<(Instant, Key)>,
}

impl AgeCycle {
    pub(crate) fn new(max_age: Duration, now: Instant) -> Self {
        let pace = max_age / AGE_STEPS;
        let notice = AGE_NOTICE_MAX.min(max_age / 2);
        Self { pace, notice, step: 0, due: now + pace, leaving: VecDeque::new() }
    }

    pub(crate) fn due(&self) -> Instant {
        self.leaving.front().map_or(self.due, |(at, _)| self.due.min(*at))
    }
}

impl Gateway {
    /// Sends GOAWAY to the sessions whose moment has come, and closes those that have ignored it.
    pub(crate) fn move_aged(&mut self, now: Instant) {
        let Some(mut cycle) = self.age_cycle.take_if(|cycle| cycle.due() <= now) else { return };
        while let Some((_, key)) = cycle.leaving.front().copied().filter(|(at, _)| *at <= now) {
            cycle.leaving.pop_front();
            self.close(now, key, Code::GOING_AWAY);
        }
        if cycle.due <= now {
            // Reversing the bits spreads the few slots of a small gateway over the whole cycle.
            let first = cycle.step.reverse_bits() >> (u32::BITS - AGE_STEPS.ilog2());
            let has_room = self.placement.as_ref().is_some_and(|placement| placement.has_room_nearby);
            if self.drain.is_none() && has_room && first < self.sessions.index_end() {
                self.ask_to_move(now, first, &mut cycle);
            }
            cycle.step = (cycle.step + 1) % AGE_STEPS;
            cycle.due = (cycle.due + cycle.pace).max(now); // a loop that was suspended does not catch up
        }
        self.age_cycle = Some(cycle);
    }

    fn ask_to_move(&mut self, now: Instant, first: u32, cycle: &mut AgeCycle) {
        let choices = self.placement.as_ref().map_or(&[][..], |placement| &placement.region[..]);
        let goaways = Goaways::of_choices(cycle.notice, choices);
        for index in (first..self.sessions.index_end()).step_by(AGE_STEPS as usize) {
            let Some(key) = self.sessions.key_at(index).filter(|key| !self.attached.contains_key(key)) else {
                continue;
            };
            let Some(session) = self.sessions.get(key).filter(|session| session.is_open()) else { continue };
            let goaway = goaways.for_session(self.counters.aged as u32, session.transport);
            self.counters.aged += 1;
            self.push_bytes_unreserved(now, key, Lane::Urgent, goaway);
            cycle.leaving.push_back((now + cycle.notice, key));
        }
    }
}
