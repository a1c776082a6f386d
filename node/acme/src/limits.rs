//! The limits of ACME.

use std::time::Duration;

/// Names of one process. Each has an account, and Let's Encrypt allows an address ten new ones in three hours.
pub const DOMAINS_MAX: usize = 8;

/// How often a process reads the row of a name.
pub(crate) const READ_EVERY: Duration = Duration::from_secs(1);

/// Time for all gateways to read a challenge: three reads.
pub(crate) const SPREAD_TIME: Duration = Duration::from_secs(3);

/// Time limits for one request to the authority, for its work on one step, and for a whole order.
pub(crate) const REQUEST_TIME_MAX: Duration = Duration::from_secs(20);
pub(crate) const STEP_TIME_MAX: Duration = Duration::from_secs(90);
pub(crate) const ORDER_TIME_MAX: Duration = Duration::from_secs(120);

/// How long an order keeps other processes from ordering, seconds. The rest allows for clocks that differ.
pub(crate) const LEASE_S: u64 = ORDER_TIME_MAX.as_secs() + 30;

/// Longest pause after a failed order, seconds.
pub(crate) const PAUSE_MAX_S: u64 = 3_600;

/// Largest answer of the authority, bytes. A chain has about 4,000.
pub(crate) const ANSWER_BYTES_MAX: usize = 64 << 10;

/// Longest reason in the log, characters.
pub(crate) const REASON_MAX: usize = 500;

/// Returns the pause after so many failures in a row, seconds: 4, 16, 64, 256, 1024, and then an hour. Let's Encrypt
/// allows five failed validations at once, and one more every 12 minutes.
pub(crate) fn pause_s(failures: u32) -> u64 {
    4_u64.saturating_pow(failures).min(PAUSE_MAX_S)
}
