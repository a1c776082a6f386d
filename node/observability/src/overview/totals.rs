//! Reads the totals of a node. The difference of two readings is a [`Slot`] of its history.

use std::collections::BTreeMap;
use std::time::Instant;

use throng_gateway_core::SERVER_FAULTS;
use throng_ops::buckets::{BUCKETS, Buckets, bucket_of};
use throng_ops::overview::Sample;
use throng_ops::status::Resources;
use throng_runtime::latency::Stage;
use throng_storage::Space;

use super::history::{QUANTITIES, Slot};
use super::report::{Counts, Logins, Usage};
use crate::sources::Sources;

/// Whether the objective covers a message: it was acknowledged, or refused through the server's fault.
pub(super) fn is_covered(sample: &Sample) -> bool {
    sample.refusal.as_ref().is_none_or(|label| SERVER_FAULTS.iter().any(|code| code.label() == label))
}

/// Everything that a node has counted since its start.
pub(super) struct Totals {
    pub(super) at: Instant,
    pub(super) resources: Resources,
    /// Whether the node refuses writes for lack of space.
    pub(super) is_disk_full: bool,
    /// In the order of [`QUANTITIES`].
    latencies: Vec<[u64; BUCKETS]>,
    counts: Counts,
    logins: Logins,
    closes: BTreeMap<String, u64>,
}

impl Totals {
    /// Returns the totals of a node that has not done anything yet.
    pub(super) fn zero(sources: &Sources) -> Self {
        Self {
            at: Instant::now(),
            resources: sources.gauges.read(),
            is_disk_full: false,
            latencies: vec![[0; BUCKETS]; QUANTITIES.len()],
            counts: Counts::default(),
            logins: Logins::default(),
            closes: BTreeMap::new(),
        }
    }

    /// Reads the totals. It does not wait for any loop.
    pub(super) fn read(sources: &Sources, earlier: &Self) -> Self {
        let mut totals = Self { closes: sources.closes(), ..Self::zero(sources) };
        let disk = totals.resources.disk_size_bytes.zip(totals.resources.disk_free_bytes);
        totals.is_disk_full =
            disk.is_some_and(|(total, free)| Space { total, free }.is_low(earlier.is_disk_full));
        let refusals = sources.by_code(|stats| &stats.refused_sends);
        let attempts: u64 = SERVER_FAULTS.iter().filter_map(|code| refusals.get(code.label())).sum();
        totals.counts.refused = sources.refused_messages();
        totals.counts.refused_again = attempts.saturating_sub(sources.sum(|stats| &stats.failed_sends));
        totals.counts.retried = sources.sum(|stats| &stats.retried_sends);
        if let Some(http) = sources.http.as_ref().map(|http| http.figures()) {
            (totals.logins.accepted, totals.logins.failed) = http.accepted_and_failed_logins;
        }

        let mut histograms = BTreeMap::new();
        sources.latencies().for_each(|latencies| latencies.add_to(&mut histograms));
        let objective = sources.latency.objective.as_nanos() as u64;
        for ((stage, _), histogram) in &histograms {
            let Some(place) = QUANTITIES.iter().position(|kept| kept == stage) else { continue };
            for value in histogram.iter_recorded() {
                let nanos = histogram.median_equivalent(value.value_iterated_to());
                let count = value.count_at_value();
                totals.latencies[place][usize::from(bucket_of(nanos as f64 / 1e6))] += count;
                if *stage == Stage::Message {
                    let late = if nanos > objective { count } else { 0 };
                    totals.counts += Counts { messages: count, late, ..Counts::default() };
                }
            }
        }
        totals
    }

    /// Returns what has happened since an earlier reading.
    pub(super) fn since(&self, earlier: &Self) -> Slot {
        let count = |of: fn(&Counts) -> u64| of(&self.counts).saturating_sub(of(&earlier.counts));
        let used = |of: fn(&Resources) -> f64| (of(&self.resources) - of(&earlier.resources)).max(0.0) as f32;
        let closes = self.closes.iter().map(|(code, count)| {
            (code.clone(), count.saturating_sub(earlier.closes.get(code).copied().unwrap_or(0)))
        });
        Slot {
            latencies: std::array::from_fn(|place| growth(&earlier.latencies[place], &self.latencies[place])),
            counts: Counts {
                messages: count(|counts| counts.messages),
                late: count(|counts| counts.late),
                refused: count(|counts| counts.refused),
                refused_again: count(|counts| counts.refused_again),
                retried: count(|counts| counts.retried),
            },
            logins: Logins {
                accepted: self.logins.accepted.saturating_sub(earlier.logins.accepted),
                failed: self.logins.failed.saturating_sub(earlier.logins.failed),
            },
            usage: Usage {
                seconds: self.at.duration_since(earlier.at).as_secs_f32(),
                cpu: used(|resources| resources.cpu_seconds),
                machine_cpu: used(|resources| resources.machine_cpu_seconds),
                cpu_wait: used(|resources| resources.cpu_wait_seconds),
            },
            closes: closes.filter(|(_, count)| *count > 0).collect(),
            disk_free_bytes: self.resources.disk_free_bytes,
            is_disk_full: self.is_disk_full,
        }
    }
}

fn growth(before: &[u64; BUCKETS], after: &[u64; BUCKETS]) -> Buckets {
    let mut buckets = Buckets::default();
    for (bucket, (before, after)) in before.iter().zip(after).enumerate().filter(|(_, (a, b))| a < b) {
        buckets.count(bucket as u8, after - before);
    }
    buckets
}
