//! A sparse histogram of durations, small enough to keep one for every few seconds.

use serde::{Deserialize, Serialize};

/// Number of buckets. The last one starts at 11.4 s.
pub const BUCKETS: usize = 162;

/// Start of the first bucket, milliseconds.
const LOWEST_MS: f64 = 0.01;

/// Buckets per doubling. As in Prometheus' native histograms with schema 3, each is 9 % wider than the one before.
const PER_DOUBLING: f64 = 8.0;

/// Pairs of bucket and count, ascending, without empty buckets.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Buckets(Vec<(u8, u32)>);

/// Returns the bucket of a duration.
pub fn bucket_of(ms: f64) -> u8 {
    // The cast turns negative numbers and NaN into 0.
    ((PER_DOUBLING * (ms / LOWEST_MS).log2()) as u8).min(BUCKETS as u8 - 1)
}

/// Returns the duration at a fraction of a bucket.
fn ms_in(bucket: u8, fraction: f64) -> f64 {
    LOWEST_MS * ((f64::from(bucket) + fraction) / PER_DOUBLING).exp2()
}

impl Buckets {
    /// Adds to a bucket. A count stops at `u32::MAX`.
    pub fn count(&mut self, bucket: u8, count: u64) {
        let count = u32::try_from(count).unwrap_or(u32::MAX);
        match self.0.binary_search_by_key(&bucket, |(bucket, _)| *bucket) {
            Ok(place) => self.0[place].1 = self.0[place].1.saturating_add(count),
            Err(_) if count == 0 => {}
            Err(place) => self.0.insert(place, (bucket, count)),
        }
    }

    /// Adds another histogram, and keeps no spare capacity.
    pub fn add(&mut self, other: &Self) {
        if self.is_empty() {
            return self.clone_from(other);
        }
        other.0.iter().for_each(|(bucket, count)| self.count(*bucket, (*count).into()));
        self.0.shrink_to_fit();
    }

    /// Whether no bucket has a value.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The number of values in all buckets.
    pub fn total(&self) -> u64 {
        self.0.iter().map(|(_, count)| u64::from(*count)).sum()
    }

    /// Returns the milliseconds at a quantile, or `None` if less than one value lies beyond it.
    pub fn quantile(&self, quantile: f64) -> Option<f64> {
        let total = self.total() as f64;
        let mut left = Some(total * quantile).filter(|left| total - left >= 1.0)?;
        self.0.iter().find_map(|(bucket, count)| {
            let count = f64::from(*count);
            left -= count;
            (left <= 0.0).then(|| ms_in(*bucket, 1.0 + left / count))
        })
    }

    /// Returns the longest duration, milliseconds.
    pub fn longest(&self) -> Option<f64> {
        self.0.last().map(|(bucket, _)| ms_in(*bucket, 0.5))
    }

    /// Returns p99, or the longest duration if there are fewer than 100.
    pub fn tail(&self) -> Option<f64> {
        self.quantile(0.99).or_else(|| self.longest())
    }

    /// Returns the sum of all durations above `ms`, in seconds.
    pub fn seconds_above(&self, ms: f64) -> f64 {
        let first = bucket_of(ms);
        let above = self.0.iter().filter(|(bucket, _)| *bucket > first);
        above.map(|(bucket, count)| ms_in(*bucket, 0.5) * f64::from(*count) / 1e3).sum()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quantiles_are_exact_to_a_bucket_and_need_enough_values() {
        let mut odd = Buckets::default();
        let mut all = Buckets::default();
        for ms in 1..=200 {
            if ms % 2 == 1 { &mut odd } else { &mut all }.count(bucket_of(ms.into()), 1);
        }
        all.add(&odd);
        assert_eq!(all.total(), 200);
        for (quantile, exact) in [(0.5, 100.0), (0.99, 198.0)] {
            let found = all.quantile(quantile).expect("enough values");
            assert!((found / exact - 1.0).abs() < 0.09, "{found}");
        }
        assert_eq!(all.quantile(0.999), None);
        assert_eq!(Buckets::default().tail(), None);
    }

    #[test]
    fn the_outer_buckets_are_open_ended() {
        assert_eq!([0.0, f64::NAN, 0.0201, 1e9].map(bucket_of), [0, 0, 8, 161]);
    }
}
