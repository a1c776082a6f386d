//! Token buckets (Turner 1986): one for a single source, and a shared table for many.

use std::hash::{DefaultHasher, Hash, Hasher};

use crate::Rate;
use crate::stamp::{Stamp, TICK};

/// The cost of one connect or frame.
const ONE_MILLI: u32 = 1_000;

/// A token bucket in eight bytes.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Bucket {
    /// Tokens left, in thousandths.
    level: u32,
    at: Stamp,
}

impl Bucket {
    pub(crate) fn full(rate: Rate, now: Stamp) -> Self {
        Self { level: rate.burst * ONE_MILLI, at: now }
    }

    /// Takes one token; returns false if the bucket is empty.
    pub(crate) fn take(&mut self, now: Stamp, rate: Rate) -> bool {
        let ticks = u64::from(now.0.saturating_sub(self.at.0));
        let gained = ticks * u64::from(rate.per_second) * TICK.as_millis() as u64;
        let level = (u64::from(self.level) + gained).min(u64::from(rate.burst * ONE_MILLI)) as u32;
        let left = level.checked_sub(ONE_MILLI);
        self.level = left.unwrap_or(level);
        self.at = now;
        left.is_some()
    }
}

/// Two rows of buckets shared by all names (a count-min sketch, Cormode and Muthukrishnan 2005). A name is refused only
/// if busy names have emptied both of its buckets. The memory is fixed, whereas a map would grow with every name an
/// attacker makes up.
#[derive(Debug)]
pub(crate) struct SharedBuckets {
    seed: u64,
    rate: Rate,
    /// Both rows, one after the other.
    buckets: Vec<Bucket>,
}

impl SharedBuckets {
    /// `len` is the number of buckets in each row, at least 1.
    pub(crate) fn new(seed: u64, rate: Rate, len: usize, now: Stamp) -> Self {
        Self { seed, rate, buckets: vec![Bucket::full(rate, now); 2 * len] }
    }

    /// Takes one token for `name`; returns false if both of its buckets are empty.
    pub(crate) fn take(&mut self, now: Stamp, name: impl Hash) -> bool {
        let mut hasher = DefaultHasher::new();
        (self.seed, name).hash(&mut hasher);
        let hash = hasher.finish();
        let len = self.buckets.len() / 2;
        let places = [hash as u32 as usize % len, len + (hash >> 32) as usize % len];
        // Take from both buckets, even if only one has a token.
        places.map(|place| self.buckets[place].take(now, self.rate)) != [false, false]
    }
}
