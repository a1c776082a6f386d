//! The reports of all nodes at one moment.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

use throng_ops::overview::{Objective, Sample};
use throng_ops::quorum::Census;
use throng_ops::status::GatewayView;

use super::limits::{BEAT_MS, RECENT_MS};
use super::peers::Member;
use super::report::{Counts, ShardReport};

/// The input of the diagnosis and of the answer.
#[derive(Debug)]
pub(super) struct Cluster {
    /// Unix time in milliseconds.
    pub(super) now: u64,
    pub(super) objective: Objective,
    /// By ascending id.
    pub(super) members: Vec<Member>,
    /// The gateways that the serving node knows from discovery, by ascending number.
    pub(super) gateways: Vec<GatewayView>,
    /// The replicas that could vote.
    pub(super) census: Census,
}

/// A shard as the best-informed node sees it.
pub(super) struct ShardView<'a> {
    pub(super) report: &'a ShardReport,
    /// Whether nodes with a replica answer, and none of them knows a leader.
    pub(super) is_down: bool,
    /// Whether no node with a replica answers.
    pub(super) is_unseen: bool,
}

impl Member {
    /// Whether the node answers, but its router loop does not.
    pub(super) fn is_hanging(&self) -> bool {
        self.silent.is_none() && self.report.router.as_ref().is_some_and(|router| router.is_hanging)
    }

    /// Returns the number of its replicas that know no leader.
    pub(super) fn leaderless(&self) -> usize {
        self.shards().iter().filter(|shard| !shard.voters.is_empty() && !shard.is_available).count()
    }

    /// Whether the node answers, but takes no part in the cluster. If others know no leader either, a shard is down.
    pub(super) fn is_cut_off(&self) -> bool {
        self.silent.is_none() && (self.report.is_cut_off || self.leaderless() > 0)
    }

    fn shards(&self) -> &[ShardReport] {
        self.report.router.as_ref().map_or(&[], |router| &router.shards)
    }
}

impl Cluster {
    pub(super) fn answering(&self) -> impl Iterator<Item = &Member> + Clone {
        self.members.iter().filter(|member| member.silent.is_none())
    }

    pub(super) fn silent(&self) -> impl Iterator<Item = &Member> + Clone {
        self.members.iter().filter(|member| member.silent.is_some())
    }

    /// Returns the nodes that answer if they are fewer than half, and otherwise none.
    pub(super) fn minority(&self) -> Vec<u64> {
        let ids: Vec<u64> = self.answering().map(|member| member.id).collect();
        if 2 * ids.len() < self.members.len() { ids } else { Vec::new() }
    }

    /// Returns the sessions of a node, without those through which the others probe it.
    pub(super) fn sessions_of(&self, member: &Member) -> u64 {
        let probes = self.answering().filter_map(|other| other.report.probes.get(&member.id));
        member
            .report
            .sessions
            .saturating_sub(probes.filter(|it| it.sent > 0 && it.failure.is_none()).count() as u64)
    }

    /// Returns the outcomes of the messages of the last 5 minutes.
    pub(super) fn counts(&self) -> Counts {
        self.counts_during(&(self.now.saturating_sub(RECENT_MS)..=u64::MAX))
    }

    /// Like [`Self::counts`], but with only the late and refused messages of some beats, and of the unbroken run of such
    /// messages that leads up to them. The others belong to other incidents.
    pub(super) fn counts_of(&self, beats: &RangeInclusive<u64>) -> Counts {
        let all = self.members.iter().flat_map(|member| &member.report.beats);
        let bad = all.filter(|beat| beat.counts.bad() > 0 || beat.counts.attempts() > 0);
        let times: BTreeSet<u64> = bad.map(|beat| beat.unix_ms).collect();
        let mut from = *beats.start();
        while let Some(earlier) = times.range(from.saturating_sub(BEAT_MS)..from).next() {
            from = *earlier;
        }
        let from = from.max(self.now.saturating_sub(RECENT_MS));
        Counts { messages: self.counts().messages, ..self.counts_during(&(from..=*beats.end())) }
    }

    fn counts_during(&self, beats: &RangeInclusive<u64>) -> Counts {
        let mut counts = Counts::default();
        self.members.iter().for_each(|member| counts += member.report.during(beats).counts);
        counts
    }

    /// Returns the samples of all nodes from a time on, oldest first.
    pub(super) fn samples_since(&self, unix_ms: u64) -> Vec<&Sample> {
        let all = self.members.iter().flat_map(|member| &member.report.samples);
        let mut samples: Vec<_> = all.filter(|sample| sample.unix_ms >= unix_ms).collect();
        samples.sort_by_key(|sample| sample.unix_ms);
        samples
    }

    /// Returns all shards in the order of their ids.
    pub(super) fn shards(&self) -> Vec<ShardView<'_>> {
        let count = self.members.iter().map(|member| member.shards().len()).max().unwrap_or(0);
        (0..count).filter_map(|id| self.shard(id)).collect()
    }

    fn shard(&self, id: usize) -> Option<ShardView<'_>> {
        let views = self.members.iter().filter_map(|member| Some((member, member.shards().get(id)?)));
        let has_replica =
            |(member, shard): &(&Member, &ShardReport)| member.silent.is_none() && !shard.voters.is_empty();
        let mut replicas = views.clone().filter(has_replica).peekable();
        let is_unseen = replicas.peek().is_none();
        let is_down =
            !is_unseen && replicas.all(|(member, shard)| member.is_hanging() || !shard.is_available);
        // Only the leader knows the lag.
        let (_, report) = views.max_by_key(|view @ (member, shard)| {
            (
                has_replica(view),
                !member.is_hanging(),
                shard.term,
                shard.leader == member.id,
                shard.leader != 0,
            )
        })?;
        Some(ShardView { report, is_down, is_unseen })
    }
}

/// Adds up counts by name.
pub(super) fn sum_by_name<'a>(
    maps: impl Iterator<Item = &'a BTreeMap<String, u64>>,
) -> BTreeMap<&'a str, u64> {
    let mut sums = BTreeMap::<&str, u64>::new();
    for (name, count) in maps.flatten() {
        let sum = sums.entry(name).or_default();
        *sum = sum.saturating_add(*count);
    }
    sums
}
