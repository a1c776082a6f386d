//! The outputs for the driver, and the ids they contain.

use bytes::Bytes;
use throng_wire::ids::{NodeId, ShardId};
use throng_wire::peer::{RaftBatch, RaftMessage};

use super::config::LogReadError;
use crate::entry::{Conf, ConfError, EntryKind, Mark, PeerId, Record};

/// Identifies a group commit. Reporting one as durable includes all earlier ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PersistToken(pub u64);

/// Identifies a proposal by this node since its start.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ProposalId(pub u64);

/// Identifies a linearizable read by this node since its start.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ReadId(pub u64);

/// Why a proposal or read was not accepted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ProposeError {
    /// Another node leads, or there is no leader.
    #[error(fmt = not_leader)]
    NotLeader {
        /// The leader, if this node knows it.
        leader: Option<NodeId>,
    },
    /// A limit was reached, or leadership is being handed over. Retry shortly.
    #[error("too many requests are open; try again")]
    Busy,
}

fn not_leader(leader: &Option<NodeId>, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
    match leader {
        Some(leader) => write!(f, "not the leader; node {leader} is"),
        None => write!(f, "not the leader, and the leader is unknown"),
    }
}

/// One step of a membership change. All steps of one change take effect together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConfStep {
    /// Adds a replica on this node. It receives the log but has no vote. Its id contains the index of the change in the
    /// log.
    AddLearner(NodeId),
    /// Gives a learner a vote.
    Promote(PeerId),
    /// Removes a voter's vote; the replica stays as a learner.
    Demote(PeerId),
    /// Removes a voter or a learner.
    Remove(PeerId),
}

/// Why a membership change was not accepted. Nothing was proposed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ProposeConfError {
    /// Another node leads, or there is no leader.
    #[error(fmt = not_leader)]
    NotLeader {
        /// The leader, if this node knows it.
        leader: Option<NodeId>,
    },
    /// Another change is in progress, or leadership is being handed over. Retry shortly.
    #[error("another membership change is in progress; try again")]
    Busy,
    /// The change is not valid for the current members.
    #[error("invalid membership change: {0}")]
    Refused(&'static str),
}

/// A committed membership change cannot be applied, because this replica disagrees with the leader about the members.
/// The node must stop.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ApplyConfError {
    /// The entry does not contain a valid membership change.
    #[error(transparent)]
    Bytes(ConfError),
    /// The change is not valid for the current members.
    #[error("membership: {0}")]
    Members(String),
    /// The entry is not the next one to apply.
    #[error("membership: entry {index} was applied after entry {applied}")]
    Order {
        /// The index that was given.
        index: u64,
        /// The group's last applied index.
        applied: u64,
    },
}

/// Describes a snapshot, which contains everything that a group has applied through `index`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SnapshotMeta {
    /// The last entry in the snapshot.
    pub index: u64,
    /// That entry's term.
    pub term: u64,
    /// The members as of `index`.
    pub conf: Conf,
}

/// A committed entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Committed {
    /// Whether the entry is for the state machines or for [`super::RaftGroups::apply_conf`].
    pub kind: EntryKind,
    /// The entry's index in the group's log: 1, 2, 3 … without gaps.
    pub index: u64,
    /// The term of the leader that appended it.
    pub term: u64,
    /// The proposed payload. It is empty in a leader's first entry, which only advances the applied index.
    pub payload: Bytes,
    /// The proposal of this node that the entry belongs to, unless it was already reported as lost.
    pub proposal: Option<ProposalId>,
}

/// Work for the driver, to be started in this order.
#[derive(Clone, Debug, PartialEq)]
pub enum GroupsOutput {
    /// Write these records as one atomic group commit, sync, then report the token. Group commits must become durable
    /// in the order in which they are handed out.
    Persist {
        /// Pass this to [`super::RaftGroups::handle_persisted`].
        token: PersistToken,
        /// At most one record per group.
        records: Vec<Record>,
    },
    /// Send these messages to a node. Everything they depend on is durable. They may be lost, duplicated or reordered.
    Send {
        /// The receiver.
        node: NodeId,
        /// Messages from all groups.
        batch: RaftBatch,
    },
    /// Apply these entries, then call [`super::RaftGroups::handle_applied`].
    Committed {
        /// The group.
        shard: ShardId,
        /// Entries without gaps, directly after the group's previous ones.
        entries: Vec<Committed>,
    },
    /// The group no longer needs its log entries through `mark.index`, and the log may recycle their space (see
    /// [`crate::entry::Mark`]).
    Truncate {
        /// The group.
        shard: ShardId,
        /// The new start of the group's log, without `reset`.
        mark: Mark,
    },
    /// A member lacks entries that the log no longer holds. Make the applied state durable, open an immutable view of
    /// it, and answer with [`super::RaftGroups::snapshot_prepared`]. If this fails, call
    /// [`super::RaftGroups::snapshot_sent`].
    SnapshotWanted {
        /// The group.
        shard: ShardId,
        /// The member that needs the snapshot.
        to: PeerId,
    },
    /// Send the rows of the prepared view, then this message, which the receiver passes to
    /// [`super::RaftGroups::handle_snapshot`]. Always report the outcome with [`super::RaftGroups::snapshot_sent`].
    SendSnapshot {
        /// The group.
        shard: ShardId,
        /// The receiver.
        to: PeerId,
        /// The message that ends the transfer.
        message: RaftMessage,
        /// Describes the snapshot.
        meta: SnapshotMeta,
    },
    /// A received snapshot has durably replaced the group's state. Load the copy `mark.replica` and drop all others. Do
    /// not apply entries that were handed out earlier; the next ones follow `mark.index`.
    Restored {
        /// The group.
        shard: ShardId,
        /// The new start of the group's log.
        mark: Mark,
    },
    /// Everything that was acknowledged before this read was requested is now applied here.
    ReadReady {
        /// The group.
        shard: ShardId,
        /// The read that is ready.
        read: ReadId,
        /// The index that had to be applied first.
        index: u64,
    },
    /// An entry that should be in the log cannot be read. This is as fatal as a failed write: the node may have
    /// acknowledged data that it no longer has, and must stop.
    Unreadable {
        /// The group.
        shard: ShardId,
        /// The error from the log.
        error: LogReadError,
    },
    /// This node no longer leads the group. The outcome of the proposals is unknown: they may still commit, but without
    /// a proposal id. The reads must be retried.
    Lost {
        /// The group.
        shard: ShardId,
        /// The open proposals. Each one is reported exactly once, here or in `Committed`.
        proposals: Vec<ProposalId>,
        /// The waiting reads. Each one is reported exactly once, here or in `ReadReady`.
        reads: Vec<ReadId>,
    },
    /// The leader has changed, or whether this node serves the group.
    Role {
        /// The group.
        shard: ShardId,
        /// The leader, if one is known.
        leader: Option<NodeId>,
        /// The newest term this node has seen.
        term: u64,
        /// Whether this node leads and has applied an entry from its own term.
        serving: bool,
    },
}

/// Counters, for metrics and tests.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct GroupsStats {
    /// Messages from or to replicas that are not members, or with a forged sender.
    pub dropped_stranger: u64,
    /// Messages for groups this node does not have.
    pub dropped_shard: u64,
    /// Messages of kinds that are only valid within a node, or that belong to unused features.
    pub dropped_kind: u64,
    /// Messages whose fields contradict themselves or the log.
    pub dropped_malformed: u64,
    /// Stale rejections of appends, and unsolicited votes.
    pub dropped_stale: u64,
    /// Heartbeats with a commit index beyond the end of this replica's log, which means that it lost synced entries.
    pub dropped_beyond_log: u64,
    /// Appends refused because too many entries are waiting to be applied.
    pub dropped_apply_lag: u64,
    /// Elections that this node started.
    pub campaigns: u64,
    /// How often a group's log was truncated.
    pub truncations: u64,
    /// Snapshots that raft sent.
    pub snapshots_sent: u64,
    /// Snapshots that replaced a group's state on this node.
    pub snapshots_taken: u64,
    /// Leadership transfers that this node started.
    pub transfers: u64,
    /// Short heartbeats that were not answered because of a difference. A regular heartbeat follows each of them.
    pub beats_unanswered: u64,
    /// How often this node stepped down because it could not reach a majority.
    pub let_go: u64,
    /// How often a replica on this node became a suspect.
    pub suspects: u64,
    /// How often a replica on this node was cleared.
    pub released: u64,
    /// Group commits handed out.
    pub persists: u64,
    /// Bytes of log entries in memory.
    pub tail_bytes: u64,
    /// Requests that read entries back from the log after they had been evicted from memory.
    pub log_reads: u64,
}

impl core::ops::AddAssign for GroupsStats {
    fn add_assign(&mut self, other: Self) {
        self.dropped_stranger += other.dropped_stranger;
        self.dropped_shard += other.dropped_shard;
        self.dropped_kind += other.dropped_kind;
        self.dropped_malformed += other.dropped_malformed;
        self.dropped_stale += other.dropped_stale;
        self.dropped_beyond_log += other.dropped_beyond_log;
        self.dropped_apply_lag += other.dropped_apply_lag;
        self.campaigns += other.campaigns;
        self.truncations += other.truncations;
        self.snapshots_sent += other.snapshots_sent;
        self.snapshots_taken += other.snapshots_taken;
        self.transfers += other.transfers;
        self.beats_unanswered += other.beats_unanswered;
        self.let_go += other.let_go;
        self.suspects += other.suspects;
        self.released += other.released;
        self.persists += other.persists;
        self.tail_bytes += other.tail_bytes;
        self.log_reads += other.log_reads;
    }
}
