//! Steady traffic: messages to all rooms in turn, on a schedule that is fixed in advance.

use std::collections::VecDeque;
use std::time::Duration;

use throng_base::Instant;

use super::cli::RoomsArgs;
use super::driver::Driver;
use super::rooms::Rooms;
use crate::limits::{BACKLOG_MAX, SENDS_PER_TURN};
use crate::pace::Pace;
use crate::report::Report;

pub(super) struct Traffic {
    pace: Pace,
    rooms: usize,
    body: usize,
    /// Number of messages that the schedule has started.
    turn: usize,
    /// Due messages that did not fit into a writer's outbox.
    backlog: VecDeque<(usize, Instant)>,
}

impl Traffic {
    /// Sends to all rooms of the report, from `now` on, for `duration`.
    pub(super) fn new(args: &RoomsArgs, report: &mut Report, now: Instant, duration: Duration) -> Self {
        report.body_bytes = args.body.max(crate::lane::BODY_MIN);
        let pace = Pace::new(now, args.rate, duration, None);
        Self { pace, rooms: report.channels, body: args.body, turn: 0, backlog: VecDeque::new() }
    }

    /// Extends the schedule.
    pub(super) fn extend(&mut self, duration: Duration) {
        if self.pace.next().is_none() {
            self.pace.extend(duration);
        }
    }

    /// Sends everything that is due. Returns when to call this again, or `None` after the last message.
    pub(super) fn due(&mut self, driver: &mut Driver, rooms: &mut Rooms, now: Instant) -> Option<Instant> {
        for _ in 0..self.backlog.len().min(SENDS_PER_TURN) {
            let Some((room, intended)) = self.backlog.pop_front() else { break };
            self.write(driver, rooms, room, intended);
        }
        for _ in 0..SENDS_PER_TURN {
            if self.backlog.len() >= BACKLOG_MAX {
                return Some(now + Duration::from_millis(10));
            }
            let Some(intended) = self.pace.take(now) else { return self.pace.wake() };
            driver.departs(intended);
            let room = self.turn % self.rooms;
            self.turn += 1;
            self.write(driver, rooms, room, intended);
        }
        Some(now)
    }

    fn write(&mut self, driver: &mut Driver, rooms: &mut Rooms, room: usize, intended: Instant) {
        if !rooms.publish(driver, room, intended, self.body) {
            self.backlog.push_back((room, intended));
        }
    }

    /// Whether all messages have been passed to the writers.
    pub(super) fn is_spent(&self) -> bool {
        self.pace.next().is_none() && self.backlog.is_empty()
    }
}
