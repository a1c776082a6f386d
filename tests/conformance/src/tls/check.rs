//! A single check of a scanner, and its result.

use std::fmt;

use throng_rig::tally::Tally;

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Check {
    /// The scanner's name of the check.
    pub(super) what: String,
    pub(super) found: String,
    pub(super) is_good: bool,
}

impl Check {
    pub(super) fn new(what: &str, found: impl Into<String>, is_good: bool) -> Check {
        Check { what: what.to_owned(), found: found.into(), is_good }
    }
}

impl fmt::Display for Check {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}: {}", if self.is_good { "ok " } else { "BAD" }, self.what, self.found)
    }
}

pub(super) fn tally(checks: &[Check]) -> Tally {
    let mut sum = Tally::default();
    for check in checks {
        sum += Tally::one(check.is_good);
    }
    sum.or_failed(true)
}
