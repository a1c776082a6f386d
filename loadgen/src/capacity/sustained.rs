//! The highest rate that a cluster keeps up, whatever the latency.

use std::time::Duration;

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::costs::{cpu_seconds, is_merging};
use super::knee::Limit;
use crate::exit::Failure;
use crate::scenario::Trials;

/// A limit is reached at this share of it.
const REACHED: f64 = 0.95;

/// Nodes count as quiet if they merge nothing, and use less than this share of the cores that they used at saturation, for [`REST`].
const QUIET: f64 = 0.25;
const REST: Duration = Duration::from_secs(3);

/// The table `sustained` of a claim.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Sustained {
    pub(super) messages_per_second: u64,
    pub(super) limit: Limit,
    pub(super) duration_seconds: f64,
    /// CPU time of the work that the nodes did only after the sending, such as merges. The rate is reduced by its share.
    pub(super) deferred_cpu_seconds: f64,
    /// Whether the wait for that work ended before the nodes were quiet. The claim keeps this in `unfit`.
    #[serde(skip)]
    pub(super) is_still_busy: bool,
}

impl Sustained {
    /// Saturates the cluster, and waits until it is quiet. Also returns the report of that trial.
    pub(super) fn measure(
        trials: &mut Trials<'_>,
        max_rate: u64,
        duration: Duration,
    ) -> Result<(Self, Value), Failure> {
        let most = max_rate.min(trials.rate_max().max(1.0) as u64);
        let report = trials.saturate(most as f64, duration)?;
        let phase = report.phases.last().expect("a trial has one");
        let (mut rate, limit) = match phase.target_per_s >= Some(REACHED * most as f64) && phase.refused == 0
        {
            true if most == max_rate => (most as f64, Limit::MaxRate),
            true => (most as f64, Limit::Refused),
            false if report.generator.cpu >= REACHED => (phase.acked_per_s, Limit::Generator),
            false => (phase.acked_per_s, Limit::Cluster),
        };
        let report = json!(report);
        let mut deferred_s = 0.0;
        let mut is_still_busy = false;
        if let Some(used_s) = cpu_seconds(&report).filter(|used_s| *used_s > 0.0 && limit == Limit::Cluster) {
            (deferred_s, is_still_busy) = deferred(used_s, duration, || Ok(json!(trials.rest(REST)?)))?;
            rate *= used_s / (used_s + deferred_s);
        }
        let found = Self {
            messages_per_second: (rate as u64).max(1),
            limit,
            duration_seconds: duration.as_secs_f64(),
            deferred_cpu_seconds: (deferred_s * 10.0).round() / 10.0,
            is_still_busy,
        };
        Ok((found, report))
    }
}

/// Adds up the CPU time of rests until the nodes are quiet, for at most as long as they were saturated. Merges pause, so this
/// may take minutes; the time that quiet nodes would have used meanwhile does not count. Also returns whether they are still busy.
fn deferred(
    used_s: f64,
    duration: Duration,
    mut rest: impl FnMut() -> Result<Value, Failure>,
) -> Result<(f64, bool), Failure> {
    let rests = duration.div_duration_f64(REST);
    let mut sum_s = 0.0;
    for busy_rests in 0..rests as u32 {
        let report = rest()?;
        let rest_s = cpu_seconds(&report).unwrap_or(0.0);
        if rest_s < QUIET * used_s / rests && !is_merging(&report) {
            return Ok((f64::max(0.0, sum_s - f64::from(busy_rests) * rest_s), false));
        }
        sum_s += rest_s;
    }
    Ok((sum_s, true))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The deferred time after rests with these CPU times, of which the first `merging` end during a merge.
    fn after(rests: &[f64], merging: usize) -> f64 {
        let mut reports = rests.iter().cycle().enumerate().map(|(number, cpu_s)| {
            json!({ "server": { "nodes": [{
                "before": { "resources": { "cpu_seconds": 0.0 } },
                "after": { "resources": { "cpu_seconds": cpu_s, "is_merging": number < merging } },
            }] } })
        });
        deferred(40.0, REST * 10, || Ok(reports.next().expect("a cycle"))).expect("no rest fails").0
    }

    #[test]
    fn work_counts_until_the_nodes_are_quiet_and_the_wait_has_an_end() {
        assert_eq!([after(&[0.9], 0), after(&[3.0, 1.0, 0.25, 3.0], 0), after(&[2.0], 0)], [0.0, 3.5, 20.0]);
    }

    #[test]
    fn a_merge_counts_however_slowly_it_runs() {
        assert_eq!(after(&[0.75, 0.75, 0.75, 0.25], 3), 1.5);
    }
}
