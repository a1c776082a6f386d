//! Long pauses of a loop, for the log. A saturated loop can have several every second.

use std::time::Duration;

use throng_base::Instant;

use crate::limits::PAUSE_LOG_EVERY;

#[derive(Default)]
pub(super) struct Pauses {
    /// The pauses since the last report.
    count: u64,
    longest: Duration,
    next_report: Instant,
}

impl Pauses {
    pub(super) fn add(&mut self, pause: Duration) {
        self.count += 1;
        self.longest = self.longest.max(pause);
    }

    /// Returns the number of pauses that were not reported yet, and the longest of them, unless the last report is too recent.
    pub(super) fn poll_report(&mut self, now: Instant) -> Option<(u64, Duration)> {
        if self.count == 0 || now < self.next_report {
            return None;
        }
        let report = (self.count, self.longest);
        *self = Self { next_report: now + PAUSE_LOG_EVERY, ..Self::default() };
        Some(report)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_pause_is_reported_at_once_and_later_ones_together() {
        let ms = Duration::from_millis;
        let start = Instant::ZERO;
        let mut pauses = Pauses::default();
        assert_eq!(pauses.poll_report(start), None);
        pauses.add(ms(900));
        assert_eq!(pauses.poll_report(start), Some((1, ms(900))));
        pauses.add(ms(300));
        pauses.add(ms(200));
        assert_eq!(pauses.poll_report(start + PAUSE_LOG_EVERY / 2), None);
        assert_eq!(pauses.poll_report(start + PAUSE_LOG_EVERY), Some((2, ms(300))));
        assert_eq!(pauses.poll_report(start + 3 * PAUSE_LOG_EVERY), None);
    }
}
