//! Rate limits for any number of owners, in bounded memory.

use core::hash::{Hash, Hasher};
use core::num::NonZeroU8;
use core::time::Duration;
use std::collections::BTreeMap;
use std::hash::DefaultHasher;

use crate::Instant;

/// Buckets that one [`Rates`] keeps at most. At about 30 bytes each, they take 2 MB.
const BUCKETS_MAX: usize = 64 * 1024;

/// Number of buckets below which full ones are not removed.
const BUCKETS_MIN: usize = 1_024;

/// A rate: `burst` units at once, then one per `every`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rate {
    /// Time after which one more unit is allowed.
    pub every: Duration,
    /// Number of units that are allowed at once, at least 1.
    pub burst: u32,
}

impl Rate {
    /// Returns a rate of this many units a second, at least 1.
    pub const fn per_second(units: u32, burst: u32) -> Self {
        Self { every: Duration::from_nanos(1_000_000_000 / units as u64), burst }
    }
}

/// One token bucket for each owner. Owners never share a bucket, so no one can use up the rate of another.
///
/// A bucket is one number: when it will be full again (the generic cell rate algorithm, ITU-T I.371). Full buckets need
/// no memory. If there are too many others, those that are closest to full are dropped, which only ever allows more.
#[derive(Debug)]
pub struct Rates {
    seed: u64,
    rate: Rate,
    /// By the hash of the owner.
    full_at: BTreeMap<u64, Instant>,
    /// The number of buckets at which the table is swept next.
    sweep_at: usize,
}

impl Rates {
    /// Creates full buckets. The seed must be secret, so that no one can search for two owners with the same hash.
    pub fn new(seed: u64, rate: Rate) -> Self {
        assert!(rate.burst > 0, "a rate allows something");
        Self { seed, rate, full_at: BTreeMap::new(), sweep_at: BUCKETS_MIN }
    }

    /// Takes one unit from the bucket of `owner`.
    ///
    /// # Errors
    /// The same as for [`Rates::check`].
    pub fn take(&mut self, now: Instant, owner: impl Hash) -> Result<(), Duration> {
        self.check(now, &owner)?;
        self.charge(now, &owner, 1);
        Ok(())
    }

    /// Checks that the bucket of `owner` has at least one unit.
    ///
    /// # Errors
    /// The time after which it has one. Refused attempts do not extend it.
    pub fn check(&self, now: Instant, owner: impl Hash) -> Result<(), Duration> {
        self.check_for(now, owner, 1)
    }

    /// Does the same for several units.
    ///
    /// # Errors
    /// The time after which the bucket has them; [`Duration::MAX`] if it is too small.
    pub fn check_for(&self, now: Instant, owner: impl Hash, units: u32) -> Result<(), Duration> {
        let spare = self.rate.burst.checked_sub(units).ok_or(Duration::MAX)?;
        let missing = self.full_at.get(&self.key(owner)).map_or(Duration::ZERO, |full_at| *full_at - now);
        let wait = missing.saturating_sub(self.rate.every.saturating_mul(spare));
        if wait.is_zero() { Ok(()) } else { Err(wait) }
    }

    /// Takes units from the bucket of `owner`, even if it has fewer. The debt is paid off at the same rate.
    pub fn charge(&mut self, now: Instant, owner: impl Hash, units: u32) {
        self.charge_fraction(now, owner, units, NonZeroU8::MIN);
    }

    /// Does the same for an owner whose rate and burst are `factor` times as large.
    pub fn charge_fraction(&mut self, now: Instant, owner: impl Hash, units: u32, factor: NonZeroU8) {
        if self.full_at.len() >= self.sweep_at {
            self.sweep(now);
        }
        let full_at = self.full_at.entry(self.key(owner)).or_insert(now);
        *full_at = now.max(*full_at) + self.rate.every.saturating_mul(units) / u32::from(factor.get());
    }

    /// Returns one unit that was taken from the bucket of `owner`.
    pub fn refund(&mut self, owner: impl Hash) {
        if let Some(full_at) = self.full_at.get_mut(&self.key(owner)) {
            full_at.0 = full_at.0.saturating_sub((Instant::ZERO + self.rate.every).0);
        }
    }

    fn key(&self, owner: impl Hash) -> u64 {
        let mut hasher = DefaultHasher::new();
        (self.seed, owner).hash(&mut hasher);
        hasher.finish()
    }

    /// Drops the full buckets, and then the fullest ones until half of the table is free.
    fn sweep(&mut self, now: Instant) {
        let mut times: Vec<Instant> = self.full_at.values().copied().collect();
        let excess = times.len().checked_sub(BUCKETS_MAX / 2 + 1);
        let limit = excess.map_or(now, |last| now.max(*times.select_nth_unstable(last).1));
        self.full_at.retain(|_, full_at| *full_at > limit);
        self.sweep_at = BUCKETS_MIN.max(2 * self.full_at.len());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const RATE: Rate = Rate { every: Duration::from_secs(10), burst: 5 };

    fn at(seconds: u64) -> Instant {
        Instant::from_millis(1_000 * seconds)
    }

    #[test]
    fn a_burst_is_followed_by_a_steady_rate() {
        let mut rates = Rates::new(7, RATE);
        let mut admitted = |now| (0..20).filter(|_| rates.take(now, "alice").is_ok()).count();
        assert_eq!(
            [admitted(at(100)), admitted(at(109)), admitted(at(110)), admitted(at(130))],
            [5, 0, 1, 2]
        );
        assert_eq!(admitted(at(10_000)), 5);
    }

    #[test]
    fn a_refusal_names_the_time_of_the_next_attempt() {
        let mut rates = Rates::new(7, RATE);
        while rates.take(at(100), "alice").is_ok() {}
        let wait = rates.take(at(103), "alice").expect_err("empty");
        assert_eq!(wait, Duration::from_secs(7));
        assert!(rates.take(at(103) + wait, "alice").is_ok());
    }

    #[test]
    fn a_debt_is_paid_off_and_a_refund_is_available_at_once() {
        let mut rates = Rates::new(7, RATE);
        rates.charge(at(100), "alice", 6);
        assert_eq!(rates.check(at(100), "alice"), Err(Duration::from_secs(20)));
        rates.refund("alice");
        rates.refund("alice");
        assert_eq!(rates.check(at(100), "alice"), Ok(()));
    }

    #[test]
    fn a_flood_of_owners_neither_stops_others_nor_frees_an_empty_bucket() {
        let mut rates = Rates::new(7, RATE);
        while rates.take(at(1), "mallory").is_ok() {}
        for owner in 0..3 * BUCKETS_MAX {
            assert_eq!(rates.take(at(1), owner), Ok(()));
            assert!(rates.full_at.len() <= BUCKETS_MAX);
        }
        assert!(rates.take(at(1), "mallory").is_err());
    }
}
