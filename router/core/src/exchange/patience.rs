//! How long an inbox update waits for its confirmation before it is sent again.
//!
//! A fixed time would collapse under load. Once the logs are slower than that, every confirmation comes for a ticket that was given
//! up, no row is cleared, and the repetitions make the logs slower still. TCP adapts its timer for the same reason (RFC 6298).

use core::time::Duration;

use throng_base::Instant;

use crate::limits::{OUTBOX_PATIENCE_FACTOR, OUTBOX_PATIENCE_MAX};

/// Follows the slowest recent confirmation. One that is lost does not count.
#[derive(Debug, Default)]
pub(super) struct Patience {
    time: Duration,
    until: Instant,
}

impl Patience {
    pub(super) fn at(&self, now: Instant) -> Duration {
        if now < self.until { self.time } else { Duration::ZERO }
    }

    /// Counts a confirmation, even a late one.
    pub(super) fn observe(&mut self, now: Instant, due_at: Instant) {
        let time = (now.since(due_at.min(now)) * OUTBOX_PATIENCE_FACTOR).min(OUTBOX_PATIENCE_MAX);
        // The time rises at once. It falls only after it has passed, and then by at most half.
        if time >= self.at(now + self.time) {
            let time = time.max(self.at(now) / 2);
            *self = Self { time, until: now + 2 * time };
        }
    }
}
