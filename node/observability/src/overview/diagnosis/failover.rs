//! Finds a leader that was replaced because it was stopped or dead.
//!
//! That takes less than a second, so few messages are late, and their samples name the successor. The rules for other
//! incidents would miss it or blame the wrong node.

use throng_ops::overview::Sample;

use super::cause::{Finding, examine};
use super::stretch::Stretch;
use crate::overview::cluster::Cluster;
use crate::overview::limits::BEAT_MS;
use crate::overview::report::LostLead;

/// A node that is away for this long may lose its shards: a little less than the shortest election time-out.
pub(super) const ELECTION_MS: f64 = 300.0;

/// Messages that are answered this close to a noticed change of leader have waited for it.
const NEAR_MS: u64 = BEAT_MS + 1_000;

/// A failed leader, and the messages that have waited for it.
pub(super) struct Failover<'a> {
    pub(super) node: u64,
    pub(super) stretch: Stretch<'a>,
    pub(super) finding: Finding,
}

impl<'a> Failover<'a> {
    /// Returns the newest one that has made messages late. `samples` are sorted by time.
    pub(super) fn newest(samples: &[&'a Sample], cluster: &Cluster) -> Option<Self> {
        let routers = cluster.members.iter().filter_map(|member| member.report.router.as_ref());
        let mut losses: Vec<_> = routers.flat_map(|router| &router.lost_leads).collect();
        losses.sort_by_key(|loss| loss.unix_ms);
        losses.into_iter().rev().find_map(|loss| Self::of(*loss, samples, cluster))
    }

    fn of(LostLead { node, unix_ms }: LostLead, samples: &[&'a Sample], cluster: &Cluster) -> Option<Self> {
        let member = cluster.members.iter().find(|member| member.id == node)?;
        let from = unix_ms.saturating_sub(NEAR_MS);
        let to = unix_ms.saturating_add(NEAR_MS);
        // A node notices a pause when it is over. Without one, it has handed over its shards to balance them.
        let pause = member.report.beats.iter().find(|beat| {
            let longest = f64::from(beat.timers.longest_ms);
            longest >= ELECTION_MS
                && beat.unix_ms >= from
                && beat.unix_ms.saturating_sub(longest as u64) <= to
        });
        let has_answered_since = member.report.beats.last().is_some_and(|beat| beat.unix_ms > unix_ms);
        if pause.is_none() && (member.silent.is_none() || has_answered_since) {
            return None;
        }
        let is_late = |sample: &&Sample| {
            (from..=to).contains(&sample.unix_ms) && sample.total_ms() > cluster.objective.ms
        };
        let late: Vec<_> = samples.iter().copied().filter(is_late).collect();
        let finding = examine(cluster, member, &(from..=pause.map_or(to, |beat| beat.unix_ms.max(to))))?;
        (!late.is_empty()).then_some(Self { node, stretch: Stretch { late, is_severe: true }, finding })
    }
}
