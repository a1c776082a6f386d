//! Slows writers down step by step while the state store falls behind
//! ([decision 0029](../../../../docs/decisions/0029-background-threads-yield.md)).

use core::time::Duration;

use throng_base::Instant;

use crate::limits::{ADMISSION_BURST, ADMISSION_BYTES, ADMISSION_RATE_MIN, ADMISSION_STEPS};

/// A rate limit for commands that doubles with each step of distance from a write stall. The state store fills ever more slowly,
/// so a long merge ends before clients have to be stopped.
#[derive(Debug)]
pub(super) struct Admission {
    /// How many more flushes the state store takes before it stalls.
    pub(super) flushes_left: u32,
    /// The commands so far have used up the rate until this time.
    used_until: Instant,
}

impl Admission {
    pub(super) fn new() -> Self {
        Self { flushes_left: u32::MAX, used_until: Instant::ZERO }
    }

    pub(super) fn admits(&self, now: Instant) -> bool {
        self.used_until <= now + ADMISSION_BURST
    }

    /// Counts a command. The upper half of the memory for unflushed changes is divided into the same steps as the flushes.
    pub(super) fn count(&mut self, now: Instant, bytes: usize, unflushed: usize, unflushed_max: usize) {
        let memory_steps =
            unflushed_max.saturating_sub(unflushed) * 2 * ADMISSION_STEPS as usize / unflushed_max;
        let steps = self.flushes_left.min(memory_steps as u32);
        if steps < ADMISSION_STEPS {
            let commands = 1 + (bytes / ADMISSION_BYTES) as u64;
            self.used_until =
                self.used_until.max(now) + Duration::from_secs(commands) / (ADMISSION_RATE_MIN << steps);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// How many of 10,000 commands are admitted in the second after a burst, to the nearest ten.
    fn admitted(flushes_left: u32, unflushed_percent: usize, bytes: usize) -> u32 {
        let mut admission = Admission { flushes_left, ..Admission::new() };
        let mut admitted = 0;
        for turn in 0..20_000 {
            let now = Instant::ZERO + Duration::from_micros(100) * turn;
            if admission.admits(now) {
                admission.count(now, bytes, unflushed_percent, 100);
                admitted += turn / 10_000;
            }
        }
        (admitted + 5) / 10 * 10
    }

    #[test]
    fn the_rate_halves_with_each_step_towards_a_stall() {
        assert_eq!([20, 4, 3, 2].map(|flushes| admitted(flushes, 0, 100)), [10_000, 2_000, 1_000, 500]);
        assert_eq!([50, 80, 85, 90].map(|percent| admitted(20, percent, 100)), [10_000, 2_000, 1_000, 500]);
        assert_eq!(admitted(4, 0, 9 * ADMISSION_BYTES), 200);
    }
}
