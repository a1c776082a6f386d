//! Looks for signs of trouble in a node's own measurements: its disk, its processor, and the timers of its loops.

use std::ops::RangeInclusive;

use throng_ops::overview::Cause;

use super::disk;
use super::text::duration;
use crate::overview::cluster::Cluster;
use crate::overview::peers::Member;
use crate::overview::report::Beat;

/// A node stands out if a figure is this many times the median of the other nodes.
const FACTOR: f64 = 2.0;

/// Seconds per second in long syncs or late timers below which a node is healthy.
const DELAY_MIN: f64 = 0.01;

/// A starved node waits for a processor at least this many seconds per second more than the others.
const CPU_WAIT_MIN: f64 = 0.1;

/// Seconds per second of waiting for a processor from which the whole cluster is short of them.
const SHARED_CPU_WAIT_MIN: f64 = 0.5;

/// A figure is negligible next to another if it is less than this share of it.
const NEGLIGIBLE: f64 = 0.25;

/// A process that uses this share of its processors is overloaded.
const CPU_FULL: f64 = 0.9;

/// A starved node misses single requests. After this long, silence is the better explanation.
const SILENT_MS: u64 = 5_000;

/// A cause, and a sentence with its evidence.
#[derive(Clone, Debug)]
pub(super) struct Finding {
    pub(super) cause: Cause,
    pub(super) sentence: String,
}

/// Returns what was wrong with a node during some beats.
pub(super) fn examine(cluster: &Cluster, member: &Member, beats: &RangeInclusive<u64>) -> Option<Finding> {
    // A node that fell silent later was not silent then.
    let has_answered_since = member.report.beats.last().is_some_and(|beat| beat.unix_ms > *beats.end());
    let Some(silent) = member.silent.as_ref().filter(|_| !has_answered_since) else {
        return measured(cluster, member, beats);
    };
    let is_brief = cluster.now.saturating_sub(silent.since_unix_ms) < SILENT_MS;
    let sentence = format!("Node {} is silent: {}.", member.id, silent.why);
    measured(cluster, member, beats).filter(|_| is_brief).or(Some(Finding { cause: Cause::Silent, sentence }))
}

/// Returns a sentence if most nodes were short of processors during some beats.
pub(super) fn shared(cluster: &Cluster, beats: &RangeInclusive<u64>) -> Option<String> {
    let sums = cluster.answering().map(|member| member.report.during(beats));
    let waits = median(sums.map(|beat| beat.usage.per_second(beat.usage.cpu_wait)).collect());
    (waits >= SHARED_CPU_WAIT_MIN).then(|| {
        format!("The threads of most nodes wait {} per second for a processor.", duration(waits * 1e3))
    })
}

fn measured(cluster: &Cluster, member: &Member, beats: &RangeInclusive<u64>) -> Option<Finding> {
    let id = member.id;
    let own = member.report.during(beats);
    if own.is_disk_full {
        return Some(Finding { cause: Cause::Disk, sentence: disk::evidence(member) });
    }
    let others =
        cluster.members.iter().filter(|other| other.id != id).map(|other| other.report.during(beats));
    let others: Vec<_> = others.filter(|beat| beat.usage.seconds > 0.0).collect();
    // Seconds per second, on this node and on the others.
    let rates = |of: fn(&Beat) -> f32| {
        let rate = |beat: &Beat| beat.usage.per_second(of(beat));
        (rate(&own), median(others.iter().map(rate).collect()))
    };
    let (waits, usual_waits) = rates(|beat| beat.usage.cpu_wait);
    let (syncs, usual_syncs) = rates(|beat| beat.syncs.seconds);
    let (timers, usual_timers) = rates(|beat| beat.timers.seconds);
    let is_starved = waits - usual_waits >= CPU_WAIT_MIN.max(NEGLIGIBLE * syncs.max(timers).max(usual_waits));
    let has_long_syncs = syncs >= DELAY_MIN.max(FACTOR * usual_syncs);
    let has_late_timers = timers >= DELAY_MIN.max(FACTOR * usual_timers);
    let used = own.usage.per_second(own.usage.cpu) / member.report.resources.cores.max(1) as f64;

    // Syncs also take long on a node that is starved or stopped. Only with a slow disk do its timers stay on time.
    let (cause, sentence) = if is_starved && (has_late_timers || waits >= FACTOR * usual_waits) {
        (
            Cause::Cpu,
            format!("The threads of node {id} wait {} per second for a processor.", duration(waits * 1e3)),
        )
    } else if has_long_syncs && syncs > FACTOR * timers {
        (
            Cause::Disk,
            format!("A disk sync on node {id} takes up to {}.", duration(own.syncs.longest_ms.into())),
        )
    } else if used >= CPU_FULL {
        (Cause::Cpu, format!("Node {id} uses {:.0} % of its processors.", 100.0 * used.min(1.0)))
    } else if has_late_timers && timers >= NEGLIGIBLE * waits {
        let longest = duration(own.timers.longest_ms.into());
        (
            Cause::Paused,
            format!("Node {id} did not run for up to {longest}: its process was stopped or blocked."),
        )
    } else {
        return None;
    };
    Some(Finding { cause, sentence })
}

/// Returns the lower median, or 0 if there are no values.
fn median(mut values: Vec<f64>) -> f64 {
    values.sort_by(f64::total_cmp);
    values.get(values.len().saturating_sub(1) / 2).copied().unwrap_or(0.0)
}
