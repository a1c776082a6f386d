//! Protects raft 0.7.0 from inputs and situations that it does not handle. All guards are listed here.
//!
//! | Pitfall of raft 0.7.0 | Guard |
//! |---|---|
//! | late rejections move `next_idx` below `matched` (raft-rs #557) | [`check`] drops rejections at or below `matched` |
//! | `hup` reads all unapplied entries at once (#530) | no appends or proposals while too many entries are unapplied |
//! | followers forward proposals (#552) | only leaders propose; forwarded kinds are dropped |
//! | unsafe defaults: no quorum check, no pre-vote, no limits | [`raft_config`] sets every field |
//! | election time-outs come from `thread_rng` | [`ElectionTimeouts`] are written over them after every call |
//! | hard state torn from its entries | one record per group and group commit (`persists.rs`) |
//! | order of a `Ready`; asynchronous persistence | `group.rs`, in one function |
//! | applied beyond committed, synced entries lost | refused at startup (`recover.rs`), so it cannot panic later |
//! | messages from non-members and removed replicas; reused ids | ids are never reused (`group/standing.rs`) |
//! | conf changes applied late or twice; a removed leader's `unwrap` | `group/members.rs` |
//! | unreported snapshots; campaigns before one is durable | `group/snapshots.rs` |
//! | a disk that lost the last synced data | such a replica is a suspect (`group/suspicion.rs`) |
//! | a leader with a hung disk that still sends heartbeats | the node hands over its leaderships |
//! | local messages from the network; term 0 skips all term checks | dropped |
//!
//! Raft trusts its peers. A message that contradicts itself or the log makes it panic. Examples are `to_commit is out
//! of range`, an append after a missing index with term 0 (which "matches" the missing entry), and votes that make a
//! candidate leader before its own log is durable. [`check`] rejects all such messages. It does not defend against a
//! peer that lies in a well-formed message, for example by acknowledging entries that it does not have. The mutual
//! authentication of nodes covers that case.

use raft::eraftpb::{EntryType, MessageType};
use raft::{Config, ReadOnlyOption, StateRole};
use throng_base::Rng;
use throng_wire::ids::{NodeId, ShardId};
use throng_wire::peer::{RaftEntry, RaftMessage};

use super::conf_change;
use super::config::GroupsConfig;
use super::convert;
use super::limits;
use super::output::GroupsStats;
use super::raft_log::GroupLog;
use crate::entry::PeerId;

/// Raft with our log.
pub(super) type Raft = raft::Raft<GroupLog>;

/// Raft's configuration with every field set explicitly. The defaults have no quorum check, no pre-vote and no limits.
pub(super) fn raft_config(config: &GroupsConfig, peer: PeerId, applied: u64) -> Config {
    Config {
        id: peer.0,
        election_tick: config.election_ticks,
        // Groups send heartbeats on their own schedule (`group/liveness.rs`), and raft's additional ones are dropped.
        heartbeat_tick: config.election_ticks - 1,
        applied,
        max_size_per_msg: limits::APPEND_BYTES_MAX,
        max_inflight_msgs: limits::APPENDS_IN_FLIGHT_MAX,
        check_quorum: true,
        pre_vote: true,
        min_election_tick: config.election_ticks,
        // The longest time-out after failed elections. Suspects wait one election time-out longer
        // (`group/suspicion.rs`).
        max_election_tick: ((2 << limits::ELECTION_DOUBLINGS_MAX) + 1) * config.election_ticks,
        read_only_option: ReadOnlyOption::Safe,
        // The group announces commits itself in a cheaper form (`beats.rs`).
        skip_bcast_commit: true,
        batch_append: true,
        priority: 0,
        max_uncommitted_size: limits::UNCOMMITTED_BYTES_MAX,
        max_committed_size_per_ready: limits::COMMITTED_BYTES_PER_READY_MAX,
    }
}

/// Computes election time-outs as a pure function, because raft draws them from the thread's random generator. They
/// replace raft's value after *every* call, since replacing it only if it changed would depend on what raft drew.
#[derive(Clone, Debug)]
pub(super) struct ElectionTimeouts {
    seed: u64,
    min: u64,
    /// This node, and the group's voters with the preferred leader first.
    node: NodeId,
    voters: Vec<NodeId>,
    /// The last draw and its inputs. Most calls into raft change neither.
    drawn: Option<(Occasion, usize)>,
}

/// The inputs for drawing a time-out.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Occasion {
    pub(super) term: u64,
    /// Elections started since a leader was last known, and how many of them reached the voting stage but failed.
    pub(super) campaigns: u32,
    pub(super) failed: u32,
    pub(super) leader: Option<NodeId>,
}

impl ElectionTimeouts {
    /// The time-outs of one replica. Until [`Self::set_voters`] is called, it counts as the only voter.
    pub(super) fn new(seed: u64, shard: ShardId, config: &GroupsConfig) -> Self {
        let mut rng = Rng::new(seed).fork(u64::from(shard.0)).fork(config.node.0);
        let seed = rng.next_u64();
        let min = config.election_ticks as u64;
        Self { seed, min, node: config.node, voters: vec![config.node], drawn: None }
    }

    /// Sets the group's voters, in ascending order.
    pub(super) fn set_voters(&mut self, voters: &[NodeId], place: usize) {
        self.voters = voters.to_vec();
        let count = voters.len().max(1);
        self.voters.rotate_left(place % count);
        self.drawn = None;
    }

    /// The time-out in ticks, in `min..2 * min`. First attempts are staggered by the position among the voters that
    /// remain without `leader`, starting with the preferred node. The first one campaigns early, and the next one late
    /// enough to have learned of that. Later attempts are spread over the whole range.
    ///
    /// One election may fail because two candidates started at once. From the second failure on, the range doubles each
    /// time, up to [`limits::ELECTION_DOUBLINGS_MAX`] times. An election takes two consecutive syncs. If disks or
    /// processors are so busy that these take longer than the time-out, another attempt within the old range would only
    /// interrupt an election that was about to succeed (Raft, section 5.6: broadcast time ≪ election time-out).
    pub(super) fn ticks(&mut self, occasion: Occasion) -> usize {
        match self.drawn {
            Some((given, ticks)) if given == occasion => ticks,
            _ => {
                let doublings = occasion.failed.saturating_sub(1).min(limits::ELECTION_DOUBLINGS_MAX);
                let ticks = self.draw(occasion) << doublings;
                self.drawn = Some((occasion, ticks));
                ticks
            }
        }
    }

    fn draw(&self, Occasion { term, campaigns, leader, .. }: Occasion) -> usize {
        let draw = Rng::new(self.seed).fork(term).fork(u64::from(campaigns)).next_u64();
        let (from, to) = match campaigns {
            0 => {
                let left = self.voters.iter().filter(|voter| Some(**voter) != leader);
                let place = left.take_while(|voter| **voter != self.node).count() as u64;
                let count = self.voters.len().max(1) as u64;
                // Start two ticks after the lease of the other voters ends. Otherwise a replica that notices the
                // leader's loss slightly earlier would ask in vain.
                (2 + place * self.min / count, 2 + (place + 1) * self.min / count)
            }
            _ => (0, self.min),
        };
        (self.min + (from + draw % (to - from).max(1)).min(self.min - 1)) as usize
    }
}

/// Why a message was not passed to raft.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Refusal {
    Stranger,
    Kind,
    Malformed,
    Stale,
    BeyondLog,
    ApplyLag,
}

impl Refusal {
    /// Increments the matching counter.
    pub(super) fn count(self, stats: &mut GroupsStats) {
        let counter = match self {
            Self::Stranger => &mut stats.dropped_stranger,
            Self::Kind => &mut stats.dropped_kind,
            Self::Malformed => &mut stats.dropped_malformed,
            Self::Stale => &mut stats.dropped_stale,
            Self::BeyondLog => &mut stats.dropped_beyond_log,
            Self::ApplyLag => &mut stats.dropped_apply_lag,
        };
        *counter += 1;
    }
}

/// Returns [`Refusal::Malformed`] unless `holds` is true.
fn ensure(holds: bool) -> Result<(), Refusal> {
    if holds { Ok(()) } else { Err(Refusal::Malformed) }
}

/// The current condition of a group.
#[derive(Clone, Copy, Debug)]
pub(super) struct Condition {
    /// Everything that this replica's raft has decided is durable.
    pub(super) settled: bool,
    /// The log is restarting, and this is not yet durable or not yet reported.
    pub(super) resetting: bool,
    /// The replica is waiting for its first snapshot.
    pub(super) waits: bool,
    /// The replica is a suspect.
    pub(super) suspect: bool,
}

/// Checks whether raft may see a message.
pub(super) fn check(raft: &Raft, message: &mut RaftMessage, condition: Condition) -> Result<(), Refusal> {
    let kind = convert::message_kind(message.kind).ok_or(Refusal::Kind)?;
    check_fields(message, kind)?;
    match kind {
        MessageType::MsgAppend => check_append(raft, message, condition),
        MessageType::MsgAppendResponse => check_append_response(raft, message),
        MessageType::MsgHeartbeat => check_heartbeat(raft, message),
        MessageType::MsgRequestVoteResponse => check_vote(raft, message, condition.settled),
        MessageType::MsgTimeoutNow if condition.resetting || condition.suspect => Err(Refusal::Stale),
        MessageType::MsgTimeoutNow => check_timeout_now(raft, message),
        MessageType::MsgHeartbeatResponse
        | MessageType::MsgRequestVote
        | MessageType::MsgRequestPreVote
        | MessageType::MsgRequestPreVoteResponse => Ok(()),
        // These are local messages, forwarded ones (only leaders propose, read and transfer here), and snapshots, which
        // arrive with their rows instead.
        MessageType::MsgHup
        | MessageType::MsgBeat
        | MessageType::MsgPropose
        | MessageType::MsgSnapshot
        | MessageType::MsgUnreachable
        | MessageType::MsgSnapStatus
        | MessageType::MsgCheckQuorum
        | MessageType::MsgTransferLeader
        | MessageType::MsgReadIndex
        | MessageType::MsgReadIndexResp => Err(Refusal::Kind),
    }
}

/// Checks that do not depend on the group's state. Term 0 marks local messages, for which raft skips its term checks. A
/// non-zero priority would make raft refuse a vote in term 0, and panic.
pub(super) fn check_fields(message: &RaftMessage, kind: MessageType) -> Result<(), Refusal> {
    ensure(message.term >= 1 && message.term <= limits::TERM_MAX)?;
    ensure(message.log_term <= message.term && message.commit_term <= message.term)?;
    ensure(message.index <= limits::INDEX_MAX && message.commit <= limits::INDEX_MAX)?;
    ensure(message.reject_hint <= limits::INDEX_MAX)?;
    ensure(message.request_snapshot == 0 && message.priority == 0)?;
    ensure(message.context.len() <= limits::CONTEXT_BYTES_MAX)?;
    ensure(message.suspect == 0 || convert::is_vote(kind) || convert::is_vote_request(kind))?;
    ensure(message.entries.is_empty() || kind == MessageType::MsgAppend)
}

/// Checks the message of a snapshot, which arrives with its rows and not in a frame of raft messages.
pub(super) fn check_snapshot(message: &RaftMessage, kind: MessageType) -> Result<(), Refusal> {
    if kind != MessageType::MsgSnapshot {
        return Err(Refusal::Kind);
    }
    check_fields(message, kind)?;
    ensure(message.index > 0 && message.log_term > 0 && message.from != message.to)
}

fn check_append(raft: &Raft, message: &RaftMessage, condition: Condition) -> Result<(), Refusal> {
    // Term 0 is only valid with index 0. Raft would treat it as a match for every index beyond its log.
    ensure((message.index == 0) == (message.log_term == 0))?;
    if message.index == 0 && condition.waits {
        return Err(Refusal::Stale); // The replica does not know the members from which it would start.
    }
    let mut term = message.log_term;
    for (entry, index) in message.entries.iter().zip(message.index + 1..) {
        ensure(is_entry(entry))?;
        ensure(entry.index == index && entry.index <= limits::INDEX_MAX)?;
        ensure(entry.term >= term.max(1) && entry.term <= message.term)?;
        term = entry.term;
    }
    let committed = raft.raft_log.committed;
    if message.term >= raft.term && message.index >= committed {
        // Every later leader has the committed entries, so its terms from there on cannot be lower. This also ends
        // raft's search for the point of conflict at the commit index.
        ensure(raft.raft_log.term(committed).is_ok_and(|term| message.log_term >= term))?;
    }
    if !message.entries.is_empty() && committed - raft.raft_log.applied > limits::UNAPPLIED_MAX {
        return Err(Refusal::ApplyLag);
    }
    Ok(())
}

/// Whether an entry contains commands or a valid membership change.
fn is_entry(entry: &RaftEntry) -> bool {
    match convert::entry_kind(entry.kind) {
        Some(EntryType::EntryNormal) => true,
        Some(EntryType::EntryConfChangeV2) => conf_change::decode(&entry.data).is_ok(),
        Some(EntryType::EntryConfChange) | None => false,
    }
}

fn check_append_response(raft: &Raft, message: &mut RaftMessage) -> Result<(), Refusal> {
    if raft.state != StateRole::Leader || message.term != raft.term {
        return Ok(());
    }
    ensure(message.index <= raft.raft_log.last_index())?;
    if !message.reject {
        return Ok(());
    }
    ensure(message.reject_hint <= message.index)?;
    let matched = raft.prs().get(message.from).map_or(0, |progress| progress.matched);
    if message.index <= matched || message.reject_hint < matched {
        return Err(Refusal::Stale);
    }
    let terms = raft.store().terms();
    if message.log_term > 0 && message.reject_hint <= terms.last_index() {
        // Raft searches downwards from the hint one entry at a time, so start at the entry where that search ends.
        message.reject_hint = terms.agreement(message.reject_hint, message.log_term);
    }
    Ok(())
}

/// A leader only announces commits that this follower has acknowledged in this term. So if the index is beyond the log,
/// this replica has lost synced entries (etcd #10166 panics here). It must not pretend to have them: it ignores the
/// heartbeat and becomes a suspect.
fn check_heartbeat(raft: &Raft, message: &RaftMessage) -> Result<(), Refusal> {
    if message.term >= raft.term && message.commit > raft.raft_log.last_index() {
        return Err(Refusal::BeyondLog);
    }
    Ok(())
}

/// Vote requests are sent only after everything before them is durable. A vote that arrives earlier cannot be an
/// answer, and would elect a leader whose log is not durable.
fn check_vote(raft: &Raft, message: &RaftMessage, settled: bool) -> Result<(), Refusal> {
    if message.term == raft.term && raft.state == StateRole::Candidate && !settled {
        return Err(Refusal::Stale);
    }
    Ok(())
}

/// Only the current leader may hand over leadership.
fn check_timeout_now(raft: &Raft, message: &RaftMessage) -> Result<(), Refusal> {
    if message.term != raft.term || message.from != raft.leader_id {
        return Err(Refusal::Stale);
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn config() -> GroupsConfig {
        GroupsConfig::new(NodeId(2), vec![NodeId(1), NodeId(2), NodeId(3)], 4)
    }

    #[test]
    fn no_unsafe_default_is_left() {
        let raft = raft_config(&config(), PeerId(2), 7);
        raft.validate().expect("raft accepts the configuration");
        assert!(raft.check_quorum && raft.pre_vote);
        assert_eq!((raft.id, raft.applied), (2, 7));
        assert!(raft.max_uncommitted_size < u64::MAX && raft.max_committed_size_per_ready < u64::MAX);
        assert!(raft.max_size_per_msg > 0);
        assert_eq!(raft.read_only_option, ReadOnlyOption::Safe);
    }

    fn timeouts(node: u64, shard: u32) -> ElectionTimeouts {
        let config = GroupsConfig::new(NodeId(node), vec![NodeId(1), NodeId(2), NodeId(3)], 8);
        let mut timeouts = ElectionTimeouts::new(9, ShardId(shard), &config);
        timeouts.set_voters(&config.voters, shard as usize);
        timeouts
    }

    #[test]
    fn election_timeouts_are_pure_bounded_and_staggered_at_first() {
        let config = config();
        for term in 0..200 {
            let first = Occasion { term, ..Occasion::default() };
            let firsts: Vec<_> = (1..=3).map(|node| timeouts(node, 3).ticks(first)).collect();
            assert!(firsts.is_sorted_by(|a, b| a < b), "{firsts:?}");
            for campaigns in 0..4 {
                let occasion = Occasion { campaigns, ..first };
                let ticks = timeouts(2, 3).ticks(occasion);
                assert_eq!(ticks, timeouts(2, 3).ticks(occasion));
                assert!((config.election_ticks..2 * config.election_ticks).contains(&ticks));
            }
        }
    }

    #[test]
    fn repeated_failures_double_the_delay_up_to_a_limit() {
        let config = config();
        let longest = raft_config(&config, PeerId(2), 0).max_election_tick - config.election_ticks;
        for (failed, factor) in [(0, 1), (1, 1), (2, 2), (3, 4), (4, 8), (5, 8), (u32::MAX, 8)] {
            for term in 1..100 {
                let occasion = Occasion { term, campaigns: 7, failed, leader: None };
                let ticks = timeouts(2, 3).ticks(occasion);
                let range = config.election_ticks * factor..2 * config.election_ticks * factor;
                assert!(range.contains(&ticks) && ticks < longest, "{failed} failures: {ticks}");
            }
        }
    }

    #[test]
    fn places_count_from_the_preferred_node_without_the_failed_leader() {
        // Shard 4 prefers the second of the three voters.
        let third = config().election_ticks / 3;
        let place_of = |node, leader: Option<u64>| {
            let occasion = Occasion { term: 1, leader: leader.map(NodeId), ..Occasion::default() };
            let ticks = timeouts(node, 4).ticks(occasion) - config().election_ticks;
            (ticks - 2) / third
        };
        assert_eq!([1, 2, 3].map(|node| place_of(node, None)), [2, 0, 1]);
        assert_eq!([1, 3].map(|node| place_of(node, Some(2))), [1, 0]);
        assert_eq!([1, 2].map(|node| place_of(node, Some(3))), [1, 0]);
        assert_eq!([2, 3].map(|node| place_of(node, Some(1))), [0, 1]);
    }

    #[test]
    fn attempts_differ_from_each_other() {
        let attempts: std::collections::BTreeSet<_> = (1..40)
            .map(|campaigns| timeouts(2, 3).ticks(Occasion { term: 5, campaigns, ..Occasion::default() }))
            .collect();
        assert!(attempts.len() > 5, "{attempts:?}");
    }
}
