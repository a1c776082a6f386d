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

/// Longest pause after a failed order, seconds. Let's Encrypt blocks a name after 1,152 failed validations in a row, and
/// forgives one a day.
const PAUSE_MAX_S: u64 = 24 * 3_600;

/// The pause that is kept however soon a certificate expires, seconds.
const URGENT_PAUSE_S: u64 = 3_600;

/// Longest `Retry-After` that is followed, seconds. The slowest limit of Let's Encrypt refills in 34 hours.
pub(crate) const RETRY_AFTER_MAX_S: u64 = 48 * 3_600;

/// Tolerated difference between the clock of a process and the one that has set a lease or a pause, seconds.
pub(crate) const SKEW_MAX_S: u64 = 2 * 3_600;

/// Longest time for which a process orders nothing after it has got a certificate, seconds.
pub(crate) const QUIET_MAX_S: u64 = 48 * 3_600;

/// Largest answer of the authority, bytes. A chain has about 4,000.
pub(crate) const ANSWER_BYTES_MAX: usize = 64 << 10;

/// Longest reason in the log, characters.
pub(crate) const REASON_MAX: usize = 500;

/// Returns the pause after so many failures in a row, seconds: 4, 16, 64 and so on, up to a day. Let's Encrypt allows
/// five failed validations at once, and one more every 12 minutes. While a certificate is valid for `left_s`, the pause is at
/// most a quarter of that, so that an outage of the authority does not outlast it.
pub(crate) fn pause_s(failures: u32, left_s: Option<u64>) -> u64 {
    let longest_s = left_s.map_or(PAUSE_MAX_S, |left_s| (left_s / 4).clamp(URGENT_PAUSE_S, PAUSE_MAX_S));
    4_u64.saturating_pow(failures).min(longest_s)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_that_never_validates_is_not_blocked_in_ten_years() {
        let mut now_s = 0;
        for failures in 1.. {
            now_s += pause_s(failures, None);
            assert!(u64::from(failures) < 1_152 + now_s / 86_400, "blocked on day {}", now_s / 86_400);
            if now_s > 3_650 * 86_400 {
                break;
            }
        }
    }

    #[test]
    fn pauses_shrink_before_a_certificate_expires() {
        let hours = [720, 48, 1].map(|left| pause_s(100, Some(left * 3_600)) / 3_600);
        assert_eq!(hours, [24, 12, 1]);
    }
}
