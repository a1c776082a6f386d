//! The sampled messages of the last hour.

use std::collections::{BTreeMap, VecDeque};

use throng_ops::overview::{Axis, Sample};
use throng_runtime::latency::{MESSAGE_STAGES, Stage};

use super::limits::{BEAT_MS, HOUR_MS, LATE_SAMPLES_MAX, RECENT_MS, SAMPLES_MAX, TIMELY_SAMPLES_MAX};

/// Width of the groups in which samples older than [`RECENT_MS`] are reported.
const OLDER_GROUP_MS: u64 = 30_000;

/// Converts a sample of a gateway loop on the node `gateway`.
pub(super) fn convert(sample: &throng_gateway::Sample, gateway: u64) -> Sample {
    Sample {
        unix_ms: sample.unix_us / 1_000 + sample.total().as_millis() as u64,
        gateway,
        leader: sample.leader.0,
        weight: sample.weight as f32,
        ms: sample.stages.map(|time| time.as_micros() as f32 / 1e3),
        refusal: sample.refusal.map(|code| code.label().to_owned()),
    }
}

/// Returns the node on which a message was during a stage. `None` for the link, which is between two.
pub(super) fn location(sample: &Sample, stage: Stage) -> Option<u64> {
    match stage {
        Stage::Link => None,
        Stage::Decode | Stage::GatewayQueue | Stage::SocketWrite => Some(sample.gateway),
        _ => Some(sample.leader),
    }
}

/// Returns the milliseconds in each stage.
pub(super) fn stages(sample: &Sample) -> impl Iterator<Item = (Stage, f64)> {
    MESSAGE_STAGES.into_iter().zip(sample.ms.map(f64::from))
}

/// The newest samples, in the order of their arrival.
pub(super) struct Samples {
    objective_ms: f64,
    kept: VecDeque<Sample>,
}

impl Samples {
    pub(super) fn new(objective_ms: f64) -> Self {
        Self { objective_ms, kept: VecDeque::new() }
    }

    /// Adds the samples of one second, and returns those that are kept of them.
    pub(super) fn add(&mut self, now: u64, samples: &[Sample]) -> Vec<Sample> {
        let new = self.thin(samples.iter().collect());
        let is_old = |sample: &Sample| sample.unix_ms + HOUR_MS < now;
        while self.kept.len() + new.len() > SAMPLES_MAX || self.kept.front().is_some_and(is_old) {
            self.kept.pop_front();
        }
        self.kept.extend(new.iter().cloned());
        new
    }

    /// Returns a bounded number of samples that represent the messages of a range.
    pub(super) fn of_range(&self, axis: Axis, now: u64) -> Vec<Sample> {
        let mut groups = BTreeMap::<u64, Vec<&Sample>>::new();
        for sample in self.kept.iter().filter(|sample| sample.unix_ms >= axis.start_unix_ms) {
            let width = if sample.unix_ms + RECENT_MS >= now { BEAT_MS } else { OLDER_GROUP_MS };
            groups.entry(sample.unix_ms - sample.unix_ms % width).or_default().push(sample);
        }
        groups.into_values().flat_map(|group| self.thin(group)).collect()
    }

    /// Reduces the number of samples. The weights of the late ones and of the others keep their sums.
    fn thin(&self, mut samples: Vec<&Sample>) -> Vec<Sample> {
        samples.sort_by(|a, b| a.total_ms().total_cmp(&b.total_ms()));
        let (timely, late) = samples.split_at(samples.partition_point(|s| s.total_ms() <= self.objective_ms));
        represent(timely, TIMELY_SAMPLES_MAX).chain(represent(late, LATE_SAMPLES_MAX)).collect()
    }
}

/// Reduces sorted samples to at most `most`: the slowest, and the middle one of each group of the others.
fn represent<'a>(sorted: &'a [&Sample], most: usize) -> impl Iterator<Item = Sample> + 'a {
    let (others, slowest) = sorted.split_at(sorted.len().saturating_sub(1));
    let groups = others.chunks(others.len().div_ceil(most - 1).max(1)).chain(slowest.chunks(1));
    groups.map(|group| Sample {
        weight: group.iter().map(|sample| sample.weight).sum(),
        ..group[group.len() / 2].clone()
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::overview::assemble::axis;

    #[test]
    fn a_flood_of_samples_is_bounded_and_keeps_its_weights_and_its_slowest() {
        let mut samples = Samples::new(50.0);
        let start = 1_000 * HOUR_MS;
        for second in 0..2_000 {
            let unix_ms = start + second * 1_000;
            let sample = |ms: u8| Sample { unix_ms, weight: 2.0, ms: [ms.into(); 10], ..Sample::default() };
            samples.add(unix_ms, &(1..=20).map(sample).collect::<Vec<_>>());
        }
        assert!(samples.kept.len() <= SAMPLES_MAX);
        let now = start + 2_000 * 1_000 - 1;
        let reported = samples.of_range(axis(5, now), now);
        assert!(reported.len() <= 120 * (LATE_SAMPLES_MAX + TIMELY_SAMPLES_MAX));
        let weight = |above| reported.iter().filter(|s| s.total_ms() > above).map(|s| s.weight).sum::<f32>();
        assert_eq!((weight(0.0), weight(50.0)), (300.0 * 40.0, 300.0 * 30.0));
        assert!(weight(199.0) > 0.0);
    }
}
