//! The status of the router loops.

use throng_router_core::Pressure;
use throng_storage::BlockCounts;
use throng_storage_core::groups::GroupsStats;
use throng_wire::{NodeId, ShardId};

/// Status of a router loop, or of all loops of a node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RouterStatus {
    /// By shard; of one loop, only its own.
    pub shards: Vec<ShardStatus>,
    /// The metadata group.
    pub metadata: Option<ShardStatus>,
    /// Whether the cluster uses the newest version of the machines that this program has.
    pub is_version_open: bool,
    /// Nodes with an established link.
    pub links_up: Vec<NodeId>,
    /// Gateways connected.
    pub gateways: usize,
    /// Number of refused connections to the peer port since the start.
    pub peers_refused: u64,
    /// Number of messages of unknown types, sent by newer programs, since the start.
    pub unknown_messages: u64,
    /// Number of sessions registered at user shards on this node.
    pub sessions: usize,
    /// Bytes used by the session registry.
    pub registry_bytes: usize,
    /// Number of commands that retention has proposed here.
    pub retentions: u64,
    /// Number of changes of presence sent to gateways since the start.
    pub presence_changes: u64,
    /// Number of requests that each budget of users has refused.
    pub budget_refusals: [u64; throng_router_core::Budgets::NAMES.len()],
    /// Events stored in channels whose shard this node leads, since the start.
    pub events: u64,
    /// Rows that they and changes of users have written in inboxes, since the start.
    pub inbox_rows: u64,
    /// The caches of the machines.
    pub memory: throng_router_core::machines::MemoryUse,
    /// Number of open notifications in the shards that this node serves.
    pub notifications: usize,
    /// Number of notifications for which their shard had no room.
    pub notifications_dropped: u64,
    /// Reasons why clients cannot write here and get BUSY.
    pub pressures: Vec<Pressure>,
    /// Whether a group commit has been pending for so long that the disk counts as hung.
    pub is_stalled: bool,
    /// Counters of the Raft groups.
    pub store: GroupsStats,
    /// Blocks of the state store that pages of history have used since the start. `None` if recording is off.
    pub page_blocks: Option<BlockCounts>,
}

impl RouterStatus {
    /// Adds the status of the next loop. A link counts only if all loops have it.
    pub(crate) fn merged(mut self, next: Self) -> Self {
        self.shards.extend(next.shards);
        self.is_version_open &= next.is_version_open;
        self.links_up.retain(|node| next.links_up.contains(node));
        self.gateways = self.gateways.min(next.gateways);
        self.peers_refused += next.peers_refused;
        self.unknown_messages += next.unknown_messages;
        self.sessions += next.sessions;
        self.registry_bytes += next.registry_bytes;
        self.retentions += next.retentions;
        self.presence_changes += next.presence_changes;
        self.budget_refusals.iter_mut().zip(next.budget_refusals).for_each(|(sum, more)| *sum += more);
        self.events += next.events;
        self.inbox_rows += next.inbox_rows;
        self.memory += next.memory;
        self.notifications += next.notifications;
        self.notifications_dropped += next.notifications_dropped;
        self.is_stalled |= next.is_stalled;
        self.store += next.store;
        if let (Some(sum), Some(more)) = (&mut self.page_blocks, next.page_blocks) {
            *sum += more;
        }
        self
    }
}

/// Status of one shard on this node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ShardStatus {
    pub shard: ShardId,
    /// The first shard of its Raft group. The other fields are the same for all shards of a group.
    pub group: ShardId,
    /// The leader known to this node.
    pub leader: Option<NodeId>,
    /// Whether it has a leader, or had one until a moment ago.
    pub is_available: bool,
    /// Raft term.
    pub term: u64,
    /// Whether this node leads and serves the shard.
    pub serving: bool,
    /// Index of the newest entry applied here.
    pub applied: u64,
    /// Entries that the slowest replica has not confirmed; 0 unless this node is the leader.
    pub lag: u64,
    /// The nodes with a replica, according to the applied state; empty if this node has no replica.
    pub members: Vec<NodeId>,
    /// The nodes whose replica has a vote.
    pub voters: Vec<NodeId>,
    /// The voters from before a joint change that is still in progress.
    pub outgoing_voters: Vec<NodeId>,
    /// The voters that do not keep up with the log; empty unless this node is the leader.
    pub lagging: Vec<NodeId>,
    /// Whether this replica may have lost votes or acknowledgements that it had sent. Its votes do not count until a
    /// leader has cleared it.
    pub is_suspect: bool,
}
