//! Counts checks. Every runner ends with a [`Tally`], and tallies can be added.

use std::fmt;
use std::ops::AddAssign;

/// Number of checks that passed and failed.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq)]
pub struct Tally {
    /// Checks that passed.
    pub passed: u64,
    /// Checks that failed.
    pub failed: u64,
}

impl Tally {
    /// A check that passed.
    pub const PASS: Tally = Tally { passed: 1, failed: 0 };
    /// A check that failed.
    pub const FAIL: Tally = Tally { passed: 0, failed: 1 };

    /// The result of a single check.
    pub fn one(passed: bool) -> Tally {
        if passed { Tally::PASS } else { Tally::FAIL }
    }

    /// Parses the closing line of a `cargo test` binary, such as `test result: ok. 12 passed; 0 failed; 1 ignored;
    /// …`.
    pub fn of_cargo_line(line: &str) -> Option<Tally> {
        let counts = line.trim_start().strip_prefix("test result: ")?.split_once(". ")?.1;
        let mut parts = counts.split("; ");
        Some(Tally { passed: count(parts.next()?, "passed")?, failed: count(parts.next()?, "failed")? })
    }

    /// Parses the closing line of our own runners, such as `12 passed, 0 failed`.
    pub fn of_plain_line(line: &str) -> Option<Tally> {
        let (passed, failed) = line.trim().split_once(", ")?;
        Some(Tally { passed: count(passed, "passed")?, failed: count(failed, "failed")? })
    }

    /// The counts for the runner that called this one, such as `12 0`.
    pub fn counts(self) -> String {
        format!("{} {}\n", self.passed, self.failed)
    }

    /// Parses [`Tally::counts`].
    pub fn of_counts(text: &str) -> Option<Tally> {
        let (passed, failed) = text.trim().split_once(' ')?;
        Some(Tally { passed: passed.parse().ok()?, failed: failed.parse().ok()? })
    }

    /// Adds a failure if the runner exited with an error but reported no failure, or if it did not check anything.
    pub fn or_failed(self, exited_well: bool) -> Tally {
        let silent_death = !exited_well && self.failed == 0;
        let checked_nothing = self == Tally::default();
        Tally { failed: self.failed + u64::from(silent_death || checked_nothing), ..self }
    }
}

impl AddAssign for Tally {
    fn add_assign(&mut self, other: Tally) {
        self.passed += other.passed;
        self.failed += other.failed;
    }
}

impl fmt::Display for Tally {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} passed, {} failed", self.passed, self.failed)
    }
}

/// Parses a count. `"12 passed"` with the unit `"passed"` is 12.
fn count(text: &str, unit: &str) -> Option<u64> {
    text.strip_suffix(unit)?.strip_suffix(' ')?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_the_closing_line_of_cargo_test() {
        let line = "test result: FAILED. 12 passed; 3 failed; 0 ignored; 0 measured; 0 filtered out; finished in 0.1s";
        assert_eq!(Tally::of_cargo_line(line), Some(Tally { passed: 12, failed: 3 }));
        assert_eq!(Tally::of_cargo_line("test codec::round_trip ... ok"), None);
        assert_eq!(Tally::of_cargo_line("test result: ok"), None);
    }

    #[test]
    fn reads_what_it_prints() {
        let tally = Tally { passed: 7, failed: 1 };
        assert_eq!(Tally::of_plain_line(&tally.to_string()), Some(tally));
        assert_eq!(Tally::of_counts(&tally.counts()), Some(tally));
        assert_eq!(Tally::of_plain_line("7 passed, 1 failed, and more"), None);
        assert_eq!(Tally::of_plain_line("all 7 passed, 1 failed"), None);
    }

    #[test]
    fn a_silent_death_is_a_failure() {
        assert_eq!(Tally { passed: 4, failed: 0 }.or_failed(false), Tally { passed: 4, failed: 1 });
        assert_eq!(Tally { passed: 4, failed: 2 }.or_failed(false), Tally { passed: 4, failed: 2 });
        assert_eq!(Tally { passed: 4, failed: 0 }.or_failed(true), Tally { passed: 4, failed: 0 });
    }

    #[test]
    fn checking_nothing_is_a_failure() {
        assert_eq!(Tally::default().or_failed(true), Tally::FAIL);
    }
}
