//! A scanner's verdict on a single check.

use std::fmt;

use crate::tally::Tally;

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Verdict {
    /// The scanner's name of the check.
    pub(super) what: String,
    pub(super) found: String,
    pub(super) is_good: bool,
}

impl Verdict {
    pub(super) fn new(what: &str, found: impl Into<String>, is_good: bool) -> Verdict {
        Verdict { what: what.to_owned(), found: found.into(), is_good }
    }
}

impl fmt::Display for Verdict {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}: {}", if self.is_good { "ok " } else { "BAD" }, self.what, self.found)
    }
}

pub(super) fn tally(verdicts: &[Verdict]) -> Tally {
    let mut sum = Tally::default();
    for verdict in verdicts {
        sum += Tally::one(verdict.is_good);
    }
    sum.or_failed(true)
}
