//! Load shedding, to keep memory use below the configured limit.
//!
//! ```text
//!   0 ──────────── 70 % ─────── 80 % ─────── 90 % ─────── 100 %
//!                  no connects  reads a       slowest readers
//!                  (from 65 %)  fifth of      are closed
//!                               the time
//! ```
//!
//! The driver measures memory use periodically. Between measurements, each connect is charged an estimate against the
//! remaining budget. When the budget is used up, a new session can only replace one that is slow to authenticate; see
//! `connect.rs`.

use std::cmp::Reverse;
use std::time::Duration;

use throng_base::{Instant, Key};
use throng_wire::Code;

use crate::gateway::Gateway;
use crate::limits::{CONNECT_COST, CONNECTS_PERCENT, MEMORY_REST, SLOW_BYTES_MIN};

/// Memory use of the process and its limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MemoryUse {
    /// Bytes in use by the process, and by the kernel for its sockets.
    pub used: u64,
    /// Bytes that may be used.
    pub max: u64,
    /// Number of gateway loops that share the limit.
    pub loops: u32,
}

impl MemoryUse {
    fn is_above(&self, percent: u64) -> bool {
        self.used >= self.share(percent)
    }

    fn share(&self, percent: u64) -> u64 {
        self.max / 100 * percent
    }

    /// Returns this loop's share of the memory that is free below `percent` of the limit.
    fn left_to(&self, percent: u64) -> u64 {
        self.share(percent).saturating_sub(self.used) / u64::from(self.loops.max(1))
    }
}

/// Restrictions that follow from the last measurement. Before the first one there are none.
#[derive(Debug, Default)]
pub(crate) struct Budget {
    /// Connects that still fit; `None` means any number.
    connects_left: Option<u64>,
    is_closed: bool,
    /// Sessions are not read until then.
    rests_until: Option<Instant>,
}

impl Budget {
    /// Returns whether one more connect fits, and charges it to the budget.
    pub(crate) fn admit(&mut self) -> bool {
        match &mut self.connects_left {
            None => true,
            Some(0) => false,
            Some(left) => {
                *left -= 1;
                true
            }
        }
    }

    pub(crate) fn rests_until(&self) -> Option<Instant> {
        self.rests_until
    }

    /// Clears a pause that is over.
    pub(crate) fn expire(&mut self, now: Instant) {
        self.rests_until = self.rests_until.filter(|until| *until > now);
    }

    fn look(&mut self, now: Instant, memory: MemoryUse) {
        self.is_closed =
            memory.is_above(if self.is_closed { CONNECTS_PERCENT - 5 } else { CONNECTS_PERCENT });
        let fit = if self.is_closed { 0 } else { memory.left_to(CONNECTS_PERCENT) / CONNECT_COST };
        self.connects_left = Some(fit);
        self.rests_until = memory.is_above(80).then(|| now + MEMORY_REST);
    }
}

impl Gateway {
    /// Handles a new measurement. Call it every 100 ms if there is a memory limit.
    pub fn handle_memory(&mut self, now: Instant, memory: MemoryUse) {
        self.budget.look(now, memory);
        if memory.is_above(90) {
            let too_much = memory.used - memory.share(85);
            self.close_slowest(now, too_much / u64::from(memory.loops.max(1)));
        }
    }

    /// Returns whether connects are accepted, including those that evict another session.
    pub fn is_accepting(&self, now: Instant) -> bool {
        self.obstacle().is_none()
            && (!self.is_short() || self.admission.oldest_overdue(self.stamp(now)).is_some())
    }

    /// Returns whether memory use is too high to accept connects.
    pub fn is_full(&self) -> bool {
        self.budget.is_closed
    }

    /// Returns whether a new connection can only be accepted by evicting another.
    pub fn is_short(&self) -> bool {
        self.budget.connects_left == Some(0)
    }

    /// Returns whether the driver should stop reading from sessions, because their requests would use memory that is
    /// short. New output is still sent; a socket that is full is written again when reading resumes.
    pub fn is_resting(&self) -> bool {
        self.budget.rests_until.is_some()
    }

    /// Closes the sessions with the largest queues until `bytes` are free. Sessions that keep up are not affected.
    fn close_slowest(&mut self, now: Instant, bytes: u64) {
        let held = |key| self.sessions.get(key).and_then(|session| session.queue.as_ref());
        let of_session = |key: Key| held(key).map_or(0, |queue| queue.footprint());
        let slow = self.sessions.iter().filter(|(_, session)| session.is_open()).map(|(key, _)| key);
        let mut slow: Vec<(usize, Key)> =
            slow.map(|key| (of_session(key), key)).filter(|(held, _)| *held >= SLOW_BYTES_MIN).collect();
        slow.sort_unstable_by_key(|(held, key)| (Reverse(*held), key.index));
        let mut left = bytes;
        for (held, key) in slow {
            if left == 0 {
                break;
            }
            self.close(now, key, Code::SLOW_CONSUMER);
            left = left.saturating_sub(held as u64);
        }
    }
}

const _: () =
    assert!(MEMORY_REST.as_millis() < Duration::from_millis(100).as_millis(), "some reading between checks");
