//! Finds the stretch of time that the headline should be about.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use throng_ops::overview::{Objective, Sample};

use super::{BAD_MIN, BURN};
use crate::overview::cluster::Cluster;
use crate::overview::limits::BEAT_MS;

/// Length of the stretches that are examined.
pub(super) const WINDOW_MS: u64 = 10_000;

/// A stretch is severe if its late messages add this share of the objective to the mean time of all its messages.
const SEVERE: f64 = 0.2;

/// A milder stretch counts if late messages occur in this many of its seconds. A single hiccup does not replace the
/// incident before it.
const LASTING_SECONDS: usize = 4;

/// Messages that took less than this share of the longest wait do not extend the time of an incident.
const SPAN_SHARE_MIN: f64 = 0.1;

/// Late messages that belong together.
#[derive(Debug)]
pub(super) struct Stretch<'a> {
    /// Oldest first, and never empty.
    pub(super) late: Vec<&'a Sample>,
    pub(super) is_severe: bool,
}

impl<'a> Stretch<'a> {
    /// Returns the newest stretch that is slow by itself. `samples` are sorted by time. While a node is silent, only
    /// severe stretches count, so that slight delays do not hide it.
    pub(super) fn newest(samples: &[&'a Sample], cluster: &Cluster) -> Option<Self> {
        let mut ends: Vec<_> = late(samples, cluster.objective).iter().map(|sample| sample.unix_ms).collect();
        ends.reverse();
        ends.dedup_by_key(|unix_ms| *unix_ms / 1_000);
        let until = |unix_ms| samples.partition_point(|sample| sample.unix_ms <= unix_ms);
        let mut windows =
            ends.into_iter().map(|end| &samples[until(end.saturating_sub(WINDOW_MS))..until(end)]);
        windows.find_map(|window| Self::of_window(window, cluster))
    }

    /// Returns all late messages, for times in which they are too scattered for any stretch to count. Returns `None` if
    /// most messages that missed the objective were refused at once, because those have no samples.
    pub(super) fn scattered(samples: &[&'a Sample], cluster: &Cluster) -> Option<Self> {
        let late = late(samples, cluster.objective);
        (2.0 * weight(&late) > cluster.counts().bad() as f64).then_some(Self { late, is_severe: false })
    }

    fn of_window(samples: &[&'a Sample], cluster: &Cluster) -> Option<Self> {
        let objective = cluster.objective;
        let late = late(samples, cluster.objective);
        let all = weight(samples);
        let bad = weight(&late);
        let is_slow = bad >= BAD_MIN as f64 && bad / all >= BURN * (1.0 - objective.share);
        let is_severe = is_slow && waited_ms(&late) / all >= SEVERE * objective.ms;
        let seconds: BTreeSet<_> = late.iter().map(|sample| sample.unix_ms / 1_000).collect();
        let is_lasting = is_slow && seconds.len() >= LASTING_SECONDS && cluster.silent().next().is_none();
        (is_severe || is_lasting).then_some(Self { late, is_severe })
    }

    /// Returns the start times of the beats that cover it. Loops publish their histograms up to a second late.
    pub(super) fn beats(&self) -> RangeInclusive<u64> {
        let starts = self.late.iter().map(|sample| sample.unix_ms.saturating_sub(sample.total_ms() as u64));
        starts.min().unwrap_or(0).saturating_sub(BEAT_MS)..=self.end().saturating_add(BEAT_MS)
    }

    /// Returns the longest wait.
    pub(super) fn slowest_ms(&self) -> f64 {
        self.late.iter().map(|sample| sample.total_ms()).fold(0.0, f64::max)
    }

    /// Returns the time in which its worst messages waited.
    pub(super) fn span(&self) -> RangeInclusive<u64> {
        let least = SPAN_SHARE_MIN * self.slowest_ms();
        let worst = self.late.iter().filter(|sample| sample.total_ms() >= least);
        let began = worst.clone().map(|sample| sample.unix_ms.saturating_sub(sample.total_ms() as u64)).min();
        began.unwrap_or(0)..=worst.map(|sample| sample.unix_ms).max().unwrap_or(0)
    }

    /// Returns the milliseconds since its end.
    pub(super) fn age(&self, now: u64) -> u64 {
        now.saturating_sub(self.end())
    }

    /// Returns when the last of its messages was answered.
    pub(super) fn end(&self) -> u64 {
        self.late.last().map_or(0, |sample| sample.unix_ms)
    }
}

fn late<'a>(samples: &[&'a Sample], objective: Objective) -> Vec<&'a Sample> {
    samples.iter().copied().filter(|sample| sample.total_ms() > objective.ms).collect()
}

/// Returns the number of messages that samples represent.
fn weight(samples: &[&Sample]) -> f64 {
    samples.iter().map(|sample| f64::from(sample.weight)).sum()
}

/// Returns the sum of the times of the messages that samples represent.
pub(super) fn waited_ms(samples: &[&Sample]) -> f64 {
    samples.iter().map(|sample| f64::from(sample.weight) * sample.total_ms()).sum()
}
