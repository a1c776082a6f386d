//! The time of day, for a process whose system clock may be wrong (decision 0118).
//!
//! The system clock is one witness. The others are the time since the machine has booted, the last time that the node has
//! stored, and the other nodes. All times are milliseconds.

/// How far two witnesses may differ. A time daemon corrects far less than this in one step.
pub const CLOCK_TOLERANCE_MS: i64 = 3 * 60_000;

/// A longer downtime counts for deletions only after the other nodes or the operator have confirmed it.
const DOWNTIME_MAX_MS: i64 = 24 * 3_600_000;

/// A shorter one counts as confirmed if no time daemon has corrected the clock this long after the boot.
const CORRECTION_WITHIN_MS: i64 = 3_600_000;

/// Both clocks of a machine at one moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClockReading {
    /// The system clock, since 1970.
    pub system_ms: i64,
    /// The time since the machine has booted, which cannot be set.
    pub uptime_ms: i64,
}

impl ClockReading {
    /// Returns the trusted time on a machine that has booted at this time.
    pub fn trusted_ms(self, booted_ms: i64) -> i64 {
        let expected = booted_ms + self.uptime_ms;
        if agree(self.system_ms, expected) { self.system_ms } else { expected }
    }
}

/// Why the system clock is not trusted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClockDoubt {
    /// It is ahead of the trusted time by so much, or behind if that is negative.
    Differs(i64),
    /// It is the only witness that the node was off for so long.
    Downtime(i64),
}

/// What a process knows about the time. It stays valid until the machine boots again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TrustedClock {
    /// The trusted time at which the machine has booted.
    pub booted_ms: i64,
    /// How long the node was off, if only the system clock says so. The true time may be earlier by this much.
    pub downtime_ms: i64,
    /// Whether the downtime is unknown, because the system clock was before the stored time. The true time is later.
    pub is_lower_bound: bool,
}

impl TrustedClock {
    /// Trusts the system clock: at the first start, or because the operator has confirmed it.
    pub fn new(now: ClockReading) -> Self {
        Self { booted_ms: now.system_ms - now.uptime_ms, downtime_ms: 0, is_lower_bound: false }
    }

    /// Continues from the last time that was stored before the machine has booted.
    pub fn after_boot(now: ClockReading, stored_ms: i64) -> Self {
        let mut clock = Self { booted_ms: stored_ms - now.uptime_ms, downtime_ms: 0, is_lower_bound: true };
        clock.handle_reading(now);
        clock
    }

    /// Follows small steps of the system clock, and the correction of one that was wrong at the boot.
    pub fn handle_reading(&mut self, now: ClockReading) {
        if now.uptime_ms > CORRECTION_WITHIN_MS {
            self.downtime_ms = self.unconfirmed_ms();
        }
        let step = now.system_ms - now.uptime_ms - self.booted_ms;
        let is_too_early = step < -self.downtime_ms - CLOCK_TOLERANCE_MS;
        let is_too_late = step > CLOCK_TOLERANCE_MS && !self.is_lower_bound;
        if is_too_early || is_too_late {
            return;
        }
        if !agree(step, 0) {
            self.downtime_ms = (self.downtime_ms + step).max(0);
        }
        self.booted_ms += step;
        self.is_lower_bound = false;
    }

    /// Takes the time on which at least `majority` of these trusted times agree, if there is one.
    pub fn handle_witnesses(&mut self, now: ClockReading, times_ms: &[i64], majority: usize) {
        let has_majority =
            |time: &i64| times_ms.iter().filter(|other| agree(*time, **other)).count() >= majority;
        let own = now.trusted_ms(self.booted_ms);
        if let Some(system_ms) = [own].into_iter().chain(times_ms.iter().copied()).find(has_majority) {
            *self = Self::new(ClockReading { system_ms, ..now });
        }
    }

    /// Returns the part of the trusted time that does not count when something is deleted for its age.
    pub fn unconfirmed_ms(&self) -> i64 {
        if self.downtime_ms > DOWNTIME_MAX_MS { self.downtime_ms } else { 0 }
    }

    /// Returns what the operator should be told about the system clock.
    pub fn doubt(&self, now: ClockReading) -> Option<ClockDoubt> {
        match (now.system_ms - now.trusted_ms(self.booted_ms), self.unconfirmed_ms()) {
            (0, 0) => None,
            (0, downtime) => Some(ClockDoubt::Downtime(downtime)),
            (ahead, _) => Some(ClockDoubt::Differs(ahead)),
        }
    }
}

fn agree(one_ms: i64, other_ms: i64) -> bool {
    one_ms.abs_diff(other_ms) <= CLOCK_TOLERANCE_MS as u64
}

#[cfg(test)]
mod tests {
    use super::*;

    const TRUE: i64 = 1_800_000_000_000;
    const HOUR: i64 = 3_600_000;
    const DAY: i64 = 24 * HOUR;

    fn wrong_by(error_ms: i64) -> ClockReading {
        ClockReading { system_ms: TRUE + error_ms, uptime_ms: 5_000 }
    }

    /// Returns the error of the trusted time while the system clock has this one.
    fn set(clock: &mut TrustedClock, error_ms: i64) -> (i64, Option<ClockDoubt>) {
        let now = wrong_by(error_ms);
        clock.handle_reading(now);
        (now.trusted_ms(clock.booted_ms) - TRUE, clock.doubt(now))
    }

    #[test]
    fn steps_are_followed_and_jumps_are_not() {
        let mut clock = TrustedClock::new(wrong_by(0));
        for sign in [1, -1] {
            for jump in [180_001, 2 * HOUR, 400 * DAY].map(|ms| sign * ms) {
                assert_eq!(set(&mut clock, jump), (0, Some(ClockDoubt::Differs(jump))));
            }
            for step in [180_000, 360_000, 180_000, 0].map(|ms| sign * ms) {
                assert_eq!(set(&mut clock, step), (step, None));
            }
        }
    }

    #[test]
    fn a_downtime_of_more_than_a_day_needs_a_confirmation() {
        let after = |downtime| TrustedClock::after_boot(wrong_by(0), TRUE - downtime);
        assert_eq!(set(&mut after(DAY), 0), (0, None));
        assert_eq!(set(&mut after(DAY + 1), 0), (0, Some(ClockDoubt::Downtime(DAY + 1))));
    }

    #[test]
    fn a_clock_that_was_wrong_at_the_boot_can_be_corrected_once() {
        for error in [2 * HOUR, 400 * DAY, -2 * HOUR, -400 * DAY] {
            let mut clock = TrustedClock::after_boot(wrong_by(error), TRUE - HOUR);
            assert_eq!(set(&mut clock, error).0, error.max(-HOUR));
            assert_eq!(set(&mut clock, 0), (0, None));
            assert_eq!(set(&mut clock, error), (0, Some(ClockDoubt::Differs(error))));
        }
    }

    #[test]
    fn an_old_downtime_does_not_excuse_a_jump() {
        let mut clock = TrustedClock::after_boot(wrong_by(0), TRUE - 8 * HOUR);
        let later = ClockReading { system_ms: TRUE - HOUR, uptime_ms: 5_000 + HOUR };
        clock.handle_reading(later);
        assert_eq!(clock.doubt(later), Some(ClockDoubt::Differs(-2 * HOUR)));
    }

    #[test]
    fn only_a_majority_corrects_or_confirms_a_clock() {
        let now = wrong_by(400 * DAY);
        let doubt = |others: [i64; 2]| {
            let mut clock = TrustedClock::after_boot(now, TRUE);
            clock.handle_witnesses(now, &[now.system_ms, others[0], others[1]], 2);
            clock.doubt(now)
        };
        assert_eq!(doubt([TRUE, TRUE + 1_000]), Some(ClockDoubt::Differs(400 * DAY)));
        assert_eq!(doubt([TRUE, i64::MIN]), Some(ClockDoubt::Downtime(400 * DAY)));
        assert_eq!(doubt([TRUE, now.system_ms]), None);
    }
}
