//! Monotonic time.

use std::time::{Duration, UNIX_EPOCH};

use throng_base::Instant;

/// A monotonic clock. It counts nanoseconds since it, or the clock it was copied from, was created.
#[derive(Clone, Copy, Debug)]
pub struct Clock {
    origin: std::time::Instant,
}

impl Clock {
    /// Creates a clock whose origin lies one second in the past, so that [`Instant::ZERO`] is never the current time.
    #[expect(clippy::new_without_default, reason = "reading the clock is an effect, not a default")]
    pub fn new() -> Self {
        let now = std::time::Instant::now();
        Self { origin: now.checked_sub(Duration::from_secs(1)).unwrap_or(now) }
    }

    /// Creates a clock whose seconds begin with those of the wall clock. Machines with synchronised clocks therefore share
    /// them. It ignores later steps of the wall clock.
    pub fn aligned() -> Self {
        let Self { origin } = Self::new();
        let wall = UNIX_EPOCH.elapsed().unwrap_or_default();
        Self { origin: origin.checked_sub(Duration::new(0, wall.subsec_nanos())).unwrap_or(origin) }
    }

    /// Returns the time since the origin.
    pub fn now(&self) -> Instant {
        Instant::ZERO + self.origin.elapsed()
    }

    /// Converts an instant to the standard library's type.
    pub fn to_std(&self, at: Instant) -> std::time::Instant {
        self.origin + Duration::from_nanos(at.0)
    }

    /// Converts an instant from the standard library's type.
    pub fn from_std(&self, at: std::time::Instant) -> Instant {
        Instant::ZERO + at.saturating_duration_since(self.origin)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_clock_rises_and_copies_agree() {
        let clock = Clock::new();
        let copy = clock;
        let first = clock.now();
        assert!(first > Instant::ZERO);
        assert!(copy.now() >= first);
        assert_eq!(copy.from_std(clock.to_std(first)), first);
    }

    #[test]
    fn the_seconds_of_an_aligned_clock_begin_with_those_of_the_wall_clock() {
        let wall = || UNIX_EPOCH.elapsed().expect("after 1970").as_nanos() as i128;
        let before = wall();
        let now = Clock::aligned().now();
        let after = wall();
        let ahead = (i128::from(now.0) - before).rem_euclid(1_000_000_000);
        // A pause between the readings of the two system clocks counts twice.
        assert!(ahead <= 2 * (after - before), "{ahead} ns");
    }
}
