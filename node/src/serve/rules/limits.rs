//! The limits of comparing rules.

use std::time::Duration;

/// Pause between two rounds.
pub(super) const ROUND_PAUSE: Duration = Duration::from_secs(1);

/// Processes that one round asks, each over a new connection. A cluster of 100 processes notices a change within 13 rounds.
pub(super) const ASKED_PER_ROUND: usize = 8;

/// Time limit for one answer.
pub(super) const ANSWER_TIME_MAX: Duration = Duration::from_secs(2);

/// How long the first round waits for the lists of members and of gateways, and how often it checks. HTTP requests wait for
/// that round.
pub(super) const LISTS_TIME_MAX: Duration = Duration::from_secs(3);
pub(super) const LISTS_CHECK_EVERY: Duration = Duration::from_millis(10);

/// How long the rules of a process apply after it has left the lists. It covers the restart of a separate gateway.
pub(super) const REMEMBERED_TIME: Duration = Duration::from_secs(600);

/// Missed answers in a row after which the operations page names a process. One may be only late.
pub(super) const MISSES_UNTIL_NAMED: u32 = 3;
