//! The inputs at the start: its configuration, and the state that the driver recovered from disk.

use core::time::Duration;

use throng_wire::ids::{NodeId, ShardId};

use super::limits;
use crate::entry::{Conf, Entry, HardState, Mark, PeerId};

/// Configuration of a [`super::RaftGroups`].
#[derive(Clone, Debug)]
pub struct GroupsConfig {
    /// This node.
    pub node: NodeId,
    /// The voters that the cluster was formatted with; the same on every node. A node that joined later is not in this
    /// list, and takes part in a group only after that group's leader contacts it.
    pub voters: Vec<NodeId>,
    /// Whether this node was a member of the cluster before it got its present disk.
    pub has_lost_disk: bool,
    /// The number of possible groups: one per shard, plus the metadata group. It is fixed when the cluster is formatted.
    pub shards: u32,
    /// The length of one timer tick, 10 to 100 ms.
    pub tick: Duration,
    /// Ticks between heartbeats.
    pub heartbeat_ticks: usize,
    /// Ticks without a leader before an election, at least 5 heartbeats. The actual time-out is drawn between one and
    /// two times this value.
    pub election_ticks: usize,
    /// Bytes of log entries kept in memory over all groups ([`limits::TAIL_BYTES_MAX`]).
    pub tail_bytes_max: usize,
    /// How long an applied entry stays in memory at least, if there is room ([`limits::TAIL_AGE`]).
    pub tail_age: Duration,
    /// Bytes of entries per shard that the log keeps for followers ([`limits::LOG_KEEP_BYTES`]).
    pub log_keep_bytes: u64,
    /// Entries per group that the log keeps for followers ([`limits::LOG_KEEP_ENTRIES`]).
    pub log_keep_entries: u64,
    /// The maximum number of group commits in flight ([`limits::PERSISTS_IN_FLIGHT_MAX`]).
    pub persists_in_flight_max: usize,
    /// The maximum number of open proposals per group ([`limits::PROPOSALS_MAX`]).
    pub proposals_max: usize,
    /// Whether leadership moves automatically to each group's preferred node, so that the nodes share the load.
    pub balance: bool,
}

impl GroupsConfig {
    /// The default configuration, with heartbeats every 40 ms and elections after 360 to 720 ms.
    pub fn new(node: NodeId, voters: Vec<NodeId>, shards: u32) -> Self {
        Self {
            node,
            voters,
            has_lost_disk: false,
            shards,
            tick: Duration::from_millis(20),
            heartbeat_ticks: 2,
            election_ticks: 18,
            tail_bytes_max: limits::TAIL_BYTES_MAX,
            tail_age: limits::TAIL_AGE,
            log_keep_bytes: limits::LOG_KEEP_BYTES,
            log_keep_entries: limits::LOG_KEEP_ENTRIES,
            persists_in_flight_max: limits::PERSISTS_IN_FLIGHT_MAX,
            proposals_max: limits::PROPOSALS_MAX,
            balance: true,
        }
    }

    /// Returns what is wrong with the configuration, if anything.
    pub(super) fn fault(&self) -> Option<&'static str> {
        let mut voters = self.voters.clone();
        voters.sort_unstable();
        voters.dedup();
        let wrong = [
            (self.node.0 == 0 || voters.first() == Some(&NodeId(0)), "node ids begin at 1"),
            (
                self.node.0 > PeerId::NODE_MAX || voters.last().is_some_and(|node| node.0 > PeerId::NODE_MAX),
                "node ids have 24 bits",
            ),
            (voters.len() != self.voters.len(), "a voter is listed twice"),
            (voters.len() > limits::VOTERS_MAX, "too many voters"),
            (voters.is_empty(), "a cluster is formatted with at least one voter"),
            (self.shards == 0 || self.shards > throng_wire::ids::SLOTS, "a node has 1 to 65,536 groups"),
            (self.tick.is_zero(), "the tick must be longer than nothing"),
            (self.heartbeat_ticks == 0, "heartbeats need at least one tick"),
            (
                self.election_ticks < self.heartbeat_ticks.saturating_mul(5),
                "an election takes at least five heartbeats",
            ),
            (self.persists_in_flight_max == 0, "at least one group commit must be allowed in flight"),
            (self.proposals_max == 0, "at least one proposal must be allowed"),
        ];
        wrong.into_iter().find_map(|(is_wrong, why)| is_wrong.then_some(why))
    }
}

/// A run of entries with the same term.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TermRun {
    /// Index of the first entry of the run.
    pub first_index: u64,
    /// The term of all its entries.
    pub term: u64,
}

/// The state that the driver recovered for one group. Groups without any record may be left out.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecoveredGroup {
    /// The group.
    pub shard: ShardId,
    /// Its newest hard state.
    pub hard_state: HardState,
    /// Its newest mark. Without one, this is a founding replica that has never truncated its log.
    pub mark: Option<Mark>,
    /// Whether the end of the log was damaged. This may be an unfinished write or lost synced data; the two are
    /// indistinguishable.
    pub is_suspect: bool,
    /// The first index the log holds, one above the mark's.
    pub first_index: u64,
    /// The terms of the entries from `first_index` up to `entries`, as runs in ascending order.
    pub terms: Vec<TermRun>,
    /// The tail of the log, without gaps. It includes at least the last entry and everything above `applied`.
    pub entries: Vec<Entry>,
    /// The last index that the flushed state has applied.
    pub applied: u64,
    /// The term of the entry at `applied` according to the flushed state; 0 if `applied` is 0.
    pub applied_term: u64,
    /// The members as of `applied` according to the flushed state; `None` if it has never stored any.
    pub conf: Option<Conf>,
}

impl RecoveredGroup {
    /// The state of a group with an empty log.
    pub fn empty(shard: ShardId) -> Self {
        Self {
            shard,
            hard_state: HardState::default(),
            mark: None,
            is_suspect: false,
            first_index: 1,
            terms: Vec::new(),
            entries: Vec::new(),
            applied: 0,
            applied_term: 0,
            conf: None,
        }
    }

    /// A group in which these [`super::RaftGroups`] take no part, whatever the cluster was formatted with.
    pub fn passive(shard: ShardId) -> Self {
        Self { mark: Some(Mark::default()), ..Self::empty(shard) }
    }

    /// Declares that only a split or another node's message creates this group here. If the disk `may_be_new`, a missing
    /// record does not show that the node never had a replica.
    pub fn unborn(self, may_be_new: bool) -> Self {
        let is_suspect = self.is_suspect || may_be_new && self.mark.is_none();
        let unborn = Mark { replica: limits::NO_REPLICA, ..Mark::default() };
        Self { mark: self.mark.or(Some(unborn)), is_suspect, ..self }
    }

    /// The highest index in the log, or 0 if it is empty.
    pub fn last_index(&self) -> u64 {
        self.entries.last().map_or(self.first_index.saturating_sub(1), |entry| entry.index)
    }
}

const REJOIN: &str = "this replica must be wiped and join again";

/// The recovered state is impossible. The node must not start, because it may have cast votes or acknowledged entries
/// that it has since lost.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RecoverError {
    /// The configuration is invalid.
    #[error("store configuration: {0}")]
    Config(&'static str),
    /// A recovered group does not exist in the cluster.
    #[error("the log holds shard {0}, which this cluster does not have")]
    UnknownShard(ShardId),
    /// The same group was passed twice.
    #[error("shard {0} was recovered twice")]
    Twice(ShardId),
    /// The log's entries and terms contradict each other.
    #[error("shard {shard}: {why}")]
    BadLog {
        /// The group.
        shard: ShardId,
        /// A description of the contradiction.
        why: &'static str,
    },
    /// The log ends before the committed index, so synced entries are missing.
    #[error(
        "shard {shard}: entries through {commit} were committed, but the log ends at {last}; synced data is \
         missing, so {REJOIN}"
    )]
    CommitBeyondLog {
        /// The group.
        shard: ShardId,
        /// The committed index.
        commit: u64,
        /// The last index in the log.
        last: u64,
    },
    /// The log begins after the flushed state's applied index, so the entries in between are missing.
    #[error(
        "shard {shard}: the state has applied entries through {applied}, but the log begins after {base}; {REJOIN}"
    )]
    AppliedBehindLog {
        /// The group.
        shard: ShardId,
        /// The applied index.
        applied: u64,
        /// The last entry that was dropped from the log.
        base: u64,
    },
    /// The log does not hold the entry that the flushed state applied last, or holds it with another term.
    #[error(
        "shard {shard}: the state has applied entry {applied} of term {term}, which the log does not hold; {REJOIN}"
    )]
    AppliedNotInLog {
        /// The group.
        shard: ShardId,
        /// The applied index.
        applied: u64,
        term: u64,
    },
}

/// The log could not be read.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("log: {0}")]
pub struct LogReadError(pub String);

/// Reads entries that are no longer in memory, for followers that are far behind.
pub trait LogRead: Send + Sync {
    /// Returns entries with `low <= index < high`, starting at `low` without gaps. The payload is limited to about
    /// `max_bytes`, but there is always at least one entry.
    ///
    /// # Errors
    /// [`LogReadError`] if the entries cannot be read. This is fatal: only entries are read that the log has to
    /// keep, so a missing or damaged one may have been acknowledged, and the node must stop
    /// ([`super::GroupsOutput::Unreadable`]).
    fn entries(
        &self,
        shard: ShardId,
        low: u64,
        high: u64,
        max_bytes: usize,
    ) -> Result<Vec<Entry>, LogReadError>;
}

/// A log reader for groups that keep all entries in memory. It is never called.
#[derive(Clone, Copy, Debug, Default)]
pub struct NoLog;

impl LogRead for NoLog {
    fn entries(&self, shard: ShardId, low: u64, _: u64, _: usize) -> Result<Vec<Entry>, LogReadError> {
        Err(LogReadError(format!("entry {low} of shard {shard} has left memory")))
    }
}
