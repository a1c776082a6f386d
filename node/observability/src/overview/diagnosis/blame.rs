//! Finds the node and the stages that the late messages of an incident have in common.
//!
//! Histograms cannot do this: if a leader is stopped, the other nodes record the long `link`. So every millisecond of a
//! late message is a vote for its stage, and for each node that could have caused it.

use throng_ops::overview::{Cause, Sample};
use throng_runtime::latency::{MESSAGE_STAGES, Stage};

use super::cause::{Finding, examine};
use super::failover::ELECTION_MS;
use super::stretch::{Stretch, waited_ms};
use crate::overview::cluster::Cluster;
use crate::overview::samples::{location, stages};

/// A node is named if it has this share of the votes. If all links of three nodes are slow, each has 0.63.
const SHARE_MIN: f64 = 0.7;

/// The votes of a node count this many times if its own measurements show a cause.
const CONFIRMED: f64 = 2.0;

/// Part of a vote that goes to the less likely one of two nodes.
const LESS_LIKELY: f64 = 0.9;

/// Further stages are highlighted if they have this share of the votes of the first.
const STAGE_SHARE_MIN: f64 = 0.4;

/// Who and what an incident points to.
#[derive(Debug)]
pub(super) struct Blame {
    /// Worst first.
    pub(super) stages: Vec<Stage>,
    /// `None` if no node stands out.
    pub(super) node: Option<u64>,
    /// The two ends of a slow link, if nothing tells them apart.
    pub(super) ends: Option<[u64; 2]>,
    pub(super) finding: Option<Finding>,
}

/// Votes for each of the [`MESSAGE_STAGES`].
type Votes = [f64; MESSAGE_STAGES.len()];

pub(super) fn blame(cluster: &Cluster, stretch: &Stretch) -> Blame {
    let suspects = cluster.members.iter().map(|member| {
        let finding = examine(cluster, member, &stretch.beats());
        let cause = finding.as_ref().map(|finding| finding.cause);
        let votes = count(stretch, |sample, stage, ms| involvement(member.id, cause, sample, stage, ms));
        let score = votes.iter().sum::<f64>() * if cause.is_some() { CONFIRMED } else { 1.0 };
        (score, member.id, votes, finding)
    });
    let mut suspects: Vec<_> = suspects.filter(|(score, ..)| *score >= SHARE_MIN).collect();
    suspects.sort_by(|a, b| a.0.total_cmp(&b.0));
    let Some((_, node, votes, finding)) = suspects.pop() else {
        let votes = count(stretch, |_, stage, _| (stage, 1.0));
        return Blame { stages: leading(&votes), node: None, ends: None, finding: None };
    };
    let stages = leading(&votes);
    let is_unclear = finding.is_none() && stages.first() == Some(&Stage::Link);
    let other = suspects.pop().filter(|(.., finding)| is_unclear && finding.is_none());
    let ends = other.map(|(_, other, ..)| [node.min(other), node.max(other)]);
    Blame { stages, node: ends.is_none().then_some(node), ends, finding }
}

/// Returns shares of all votes. `part` returns the stage for which a time counts, and how much of it.
fn count(stretch: &Stretch, part: impl Fn(&Sample, Stage, f64) -> (Stage, f64)) -> Votes {
    let mut votes = Votes::default();
    let all = waited_ms(&stretch.late);
    for sample in &stretch.late {
        let per_ms = f64::from(sample.weight) / all;
        for (stage, ms) in stages(sample) {
            let (stage, part) = part(sample, behind(sample, stage), ms);
            votes[stage as usize] += part * ms * per_ms;
        }
    }
    votes
}

/// A message waits in `propose` while the entry before it is committed. A slow commit is then the reason.
fn behind(sample: &Sample, stage: Stage) -> Stage {
    let ms = |stage: Stage| sample.ms[stage as usize];
    let commit = if ms(Stage::Quorum) > ms(Stage::LocalSync) { Stage::Quorum } else { Stage::LocalSync };
    if stage == Stage::Propose && 2.0 * ms(commit) >= ms(stage) { commit } else { stage }
}

/// Returns how far a node may have caused the time of a message in a stage, and the stage to name for it.
fn involvement(node: u64, cause: Option<Cause>, sample: &Sample, stage: Stage, ms: f64) -> (Stage, f64) {
    let is_leader = sample.leader == node;
    let was_away = matches!(cause, Some(Cause::Silent | Cause::Paused));
    match stage {
        // A leader whose disk hangs refuses its messages in the end, and reports no stages for them.
        Stage::Link | Stage::RouterQueue
            if is_leader && cause == Some(Cause::Disk) && sample.refusal.is_some() =>
        {
            (Stage::LocalSync, 1.0)
        }
        _ if location(sample, stage) == Some(node) => (stage, 1.0),
        Stage::Link if is_leader => (stage, 1.0),
        Stage::Link if sample.gateway == node => (stage, LESS_LIKELY),
        // The sample names only the last leader that the message was sent to.
        Stage::Link | Stage::RouterQueue if was_away && ms >= ELECTION_MS => (Stage::Link, LESS_LIKELY),
        // With a silent follower, the majority depends on the speed of the others.
        Stage::Quorum if cause.is_some_and(|cause| cause != Cause::Silent) => (stage, LESS_LIKELY),
        _ => (stage, 0.0),
    }
}

fn leading(votes: &Votes) -> Vec<Stage> {
    let most = votes.iter().copied().fold(0.0, f64::max);
    let mut stages = MESSAGE_STAGES.to_vec();
    stages.retain(|stage| votes[*stage as usize] >= STAGE_SHARE_MIN * most);
    stages.sort_by(|a, b| votes[*b as usize].total_cmp(&votes[*a as usize]));
    stages
}
