//! Converts an HdrHistogram to the buckets of Prometheus, classic and native.
//!
//! An HdrHistogram counts values in ranges that are less than one percent wide. All values of a range count as its
//! middle, so a value within half a percent of a bound may land in the bucket next to its own.

use std::collections::BTreeMap;
use std::time::Duration;

use hdrhistogram::Histogram;
use throng_runtime::latency::Unit;

/// Resolution of native histograms: 2³ buckets for each power of two, each 9 % wider than the one before. Times up to
/// a minute take at most 290 buckets.
pub(super) const SCHEMA: i32 = 3;

/// Bounds of classic buckets, in microseconds. Each is a separate series, so there are only three per decade.
const TIMES_MICROS: [u64; 18] = [
    50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000, 200_000, 500_000, 1_000_000,
    2_000_000, 5_000_000, 10_000_000, 20_000_000,
];

/// Bounds of classic buckets for the size of group commits.
const SIZES: [u64; 11] = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000];

/// A histogram in base units.
#[derive(Debug, Default)]
pub(super) struct Buckets {
    pub(super) count: u64,
    pub(super) sum: f64,
    /// Upper bound and count of each classic bucket. The counts are not cumulative.
    pub(super) classic: Vec<(f64, u64)>,
    /// Number of values that are 0. Native histograms keep them in a separate bucket.
    pub(super) zeros: u64,
    /// Runs of native buckets: the gap to the previous run (for the first run, its index), and the length.
    pub(super) spans: Vec<(i32, u32)>,
    /// The count of each native bucket minus that of the previous one.
    pub(super) deltas: Vec<i64>,
}

impl Buckets {
    /// Converts a histogram. Times get an additional classic bound at `objective`.
    pub(super) fn of(histogram: &Histogram<u64>, unit: Unit, objective: Duration) -> Self {
        let (bounds, per_base_unit) = match unit {
            Unit::Time => (time_bounds(objective), 1e9),
            Unit::Entries => (SIZES.to_vec(), 1.0),
        };
        let classic = bounds.iter().map(|bound| (*bound as f64 / per_base_unit, 0)).collect();
        let mut buckets = Self { count: histogram.len(), classic, ..Self::default() };
        let mut native = BTreeMap::new();
        let mut sum = 0;
        for (value, count) in values(histogram) {
            sum += u128::from(value) * u128::from(count);
            if let Some(bucket) = buckets.classic.get_mut(bounds.partition_point(|bound| *bound < value)) {
                bucket.1 += count;
            }
            match value {
                0 => buckets.zeros += count,
                _ => *native.entry(native_index(value as f64 / per_base_unit)).or_default() += count,
            }
        }
        buckets.sum = sum as f64 / per_base_unit;
        buckets.set_native(native);
        buckets
    }

    fn set_native(&mut self, counts: BTreeMap<i32, u64>) {
        let mut next_index = 0;
        let mut previous_count = 0;
        for (index, count) in counts {
            match self.spans.last_mut() {
                Some((_, length)) if index == next_index => *length += 1,
                _ => self.spans.push((index - next_index, 1)),
            }
            self.deltas.push(count.cast_signed() - previous_count);
            next_index = index + 1;
            previous_count = count.cast_signed();
        }
    }
}

/// Counts the times above a limit. The result agrees with the classic bucket that ends at this limit.
pub(super) fn count_above(histogram: &Histogram<u64>, limit: Duration) -> u64 {
    values(histogram).filter(|(nanos, _)| u128::from(*nanos) > limit.as_nanos()).map(|(_, count)| count).sum()
}

/// Returns the middle and the count of each range that has values.
fn values(histogram: &Histogram<u64>) -> impl Iterator<Item = (u64, u64)> {
    let ranges = histogram.iter_recorded();
    ranges.map(|range| (histogram.median_equivalent(range.value_iterated_to()), range.count_at_value()))
}

fn time_bounds(objective: Duration) -> Vec<u64> {
    let mut nanos: Vec<u64> = TIMES_MICROS.iter().map(|micros| micros * 1_000).collect();
    let objective = objective.as_nanos() as u64;
    if let Err(place) = nanos.binary_search(&objective) {
        nanos.insert(place, objective);
    }
    nanos
}

/// Native bucket `i` has the values above 2^((i − 1) / 8) and up to 2^(i / 8).
fn native_index(value: f64) -> i32 {
    (value.log2() * f64::from(1 << SCHEMA)).ceil() as i32
}

#[cfg(test)]
mod tests {
    use super::*;

    const OBJECTIVE: Duration = Duration::from_millis(30);

    fn histogram(values: &[u64]) -> Histogram<u64> {
        let mut histogram = Histogram::new(2).expect("two digits are allowed");
        values.iter().for_each(|value| histogram.record(*value).expect("it grows"));
        histogram
    }

    #[test]
    fn classic_buckets_are_in_seconds_and_one_ends_at_the_objective() {
        let times = histogram(&[60_000, 60_000, 29_000_000, 31_000_000, 50_000_000_000]);
        let buckets = Buckets::of(&times, Unit::Time, OBJECTIVE);
        let used: Vec<_> = buckets.classic.iter().copied().filter(|(_, count)| *count > 0).collect();
        assert_eq!(used, [(0.0001, 2), (0.03, 1), (0.05, 1)]);
        assert_eq!((buckets.count, count_above(&times, OBJECTIVE)), (5, 2));
        assert!((buckets.sum / 50.06 - 1.0).abs() < 0.005, "{}", buckets.sum);
        assert_eq!(time_bounds(Duration::from_millis(50)).len(), TIMES_MICROS.len(), "no bound is repeated");
    }

    #[test]
    fn native_buckets_include_their_upper_bound_and_skip_gaps() {
        // 1 ends bucket 0, and 16 ends bucket 32. 15 is in bucket 32 too, and 17 in bucket 33.
        let buckets = Buckets::of(&histogram(&[0, 1, 15, 16, 16, 17]), Unit::Entries, OBJECTIVE);
        assert_eq!((buckets.zeros, buckets.sum), (1, 65.0));
        assert_eq!((buckets.spans, buckets.deltas), (vec![(0, 1), (31, 2)], vec![1, 2, -2]));
        // 2^(-80 / 8) < 0.001 <= 2^(-79 / 8)
        assert_eq!(Buckets::of(&histogram(&[1_000_000]), Unit::Time, OBJECTIVE).spans, [(-79, 1)]);
    }
}
