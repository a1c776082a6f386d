//! Keeps a cluster saturated without a growing backlog. The schedules stand still while too many requests are unanswered.
//! They all pause together, so the mix of messages, reads and hints stays that of the profile.

use std::time::Duration;

use throng_base::Instant;

use crate::limits::{SATURATED_LATENCY, SENDS_PER_TURN, WINDOW_MIN};

pub(super) struct Throttle {
    /// Messages and reads per second while the schedules run.
    per_second: f64,
    began: Instant,
    last: Instant,
    /// How long the schedules have run, in seconds.
    run_s: f64,
}

impl Throttle {
    pub(super) fn new(now: Instant, per_second: f64) -> Self {
        Self { per_second, began: now, last: now, run_s: 0.0 }
    }

    /// Returns for how long the schedules have stood still since the last call.
    pub(super) fn pause(&mut self, now: Instant, unanswered: usize) -> Duration {
        let passed = now.since(core::mem::replace(&mut self.last, now));
        let answered = self.run_s * self.per_second - unanswered as f64;
        // By Little's law, this many requests wait for that long.
        let window =
            answered * SATURATED_LATENCY.div_duration_f64(now.since(self.began).max(SATURATED_LATENCY));
        let room = (window.max(WINDOW_MIN) - unanswered as f64).clamp(0.0, SENDS_PER_TURN as f64);
        let run = passed.min(Duration::from_secs_f64(room / self.per_second));
        self.run_s += run.as_secs_f64();
        passed - run
    }

    /// The share of the time in which the schedules have run.
    pub(super) fn share(&self) -> f64 {
        (self.run_s / self.last.since(self.began).as_secs_f64()).min(1.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Offers 100,000 requests a second for a minute. Returns the rate that was sent, and the longest queue.
    fn against(capacity: f64) -> (f64, f64) {
        let mut throttle = Throttle::new(Instant::ZERO, 1e5);
        let mut queue = 0.0;
        let mut longest = 0.0_f64;
        for ms in 1..=60_000 {
            queue += (0.001 - throttle.pause(Instant::from_millis(ms), queue as usize).as_secs_f64()) * 1e5;
            longest = longest.max(queue);
            queue = (queue - capacity / 1000.0).max(0.0);
        }
        (throttle.share() * 1e5, longest)
    }

    #[test]
    fn the_rate_is_that_of_the_server_and_its_queue_stays_short() {
        for capacity in [1_000.0, 50_000.0] {
            let (rate, longest) = against(capacity);
            assert!((1.0..1.02).contains(&(rate / capacity)), "{rate}");
            assert!((0.45..0.55).contains(&(longest / capacity)), "{longest}");
        }
        assert_eq!(against(1e6).0.round(), 1e5);
        assert!(against(0.0).1 <= WINDOW_MIN + 1.0);
    }
}
