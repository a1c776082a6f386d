//! Refused peers: all are counted, and each reason is logged at a limited rate.

use std::collections::BTreeMap;
use std::net::{IpAddr, SocketAddr};

use throng_base::Instant;

use crate::limits::{REFUSAL_LOG_EVERY, REFUSALS_LOGGED_MAX};

#[derive(Default)]
pub(crate) struct Refusals {
    count: u64,
    /// When a refusal was last logged. Invariant: at most [`REFUSALS_LOGGED_MAX`].
    logged: BTreeMap<(IpAddr, String), Instant>,
}

impl Refusals {
    pub(crate) fn count(&self) -> u64 {
        self.count
    }

    pub(crate) fn add(&mut self, now: Instant, address: SocketAddr, reason: String) {
        if self.should_log(now, address.ip(), &reason) {
            tracing::warn!(%address, %reason, "peer refused");
        }
    }

    /// Counts a refusal; returns whether to log it.
    pub(crate) fn should_log(&mut self, now: Instant, ip: IpAddr, reason: &str) -> bool {
        self.count += 1;
        self.logged.retain(|_, at| now.since(*at) < REFUSAL_LOG_EVERY);
        let refusal = (ip, reason.to_owned());
        if self.logged.len() >= REFUSALS_LOGGED_MAX || self.logged.contains_key(&refusal) {
            return false;
        }
        self.logged.insert(refusal, now);
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_refusal_is_counted_and_logged_at_intervals() {
        let mut refusals = Refusals::default();
        let start = Instant::ZERO;
        let ip = |last: u8| IpAddr::from([10, 0, 0, last]);
        assert!(refusals.should_log(start, ip(1), "left"));
        assert!(!refusals.should_log(start + REFUSAL_LOG_EVERY / 2, ip(1), "left"));
        assert!(refusals.should_log(start, ip(2), "left"));
        assert!(refusals.should_log(start, ip(1), "another cluster"));
        assert!(refusals.should_log(start + REFUSAL_LOG_EVERY, ip(1), "left"));
        assert_eq!(refusals.count(), 5);
        for last in 0..=255 {
            refusals.should_log(start + REFUSAL_LOG_EVERY, ip(last), "flood");
        }
        assert_eq!(refusals.logged.len(), REFUSALS_LOGGED_MAX);
    }
}
