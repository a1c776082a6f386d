//! How far the replicas of a group have got, for callers that wait until it has settled.

use throng_wire::ids::{NodeId, ShardId};

use super::RaftGroups;
use super::balance::preferred;

/// Why this node's replica of a group does not count towards majorities.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Hindrance {
    /// It is a suspect or has no copy, and no leader reaches it.
    NoLeader,
    /// It is a suspect, and has asked this leader to clear it.
    Uncleared(NodeId),
    /// It waits for its first snapshot from this leader.
    NoSnapshot(NodeId),
}

impl RaftGroups {
    /// What keeps this node's replica of a group from counting, if it has one or should have one.
    pub fn hindrance(&self, group: ShardId) -> Option<Hindrance> {
        let group = self.group(group);
        let lacks_copy = group.lacks_copy();
        match group.leader() {
            _ if !lacks_copy && !group.is_suspect() => None,
            None => Some(Hindrance::NoLeader),
            Some(leader) if group.is_suspect() => Some(Hindrance::Uncleared(leader)),
            Some(leader) => Some(Hindrance::NoSnapshot(leader)),
        }
    }

    /// Whether this node is the only voter of a group.
    pub fn is_alone(&self, group: ShardId) -> bool {
        self.group(group).is_alone()
    }

    /// The index of the newest entry in this node's log of the shard.
    pub fn last_index(&self, shard: ShardId) -> u64 {
        self.group(shard).last_index()
    }

    /// The nodes whose replica has not confirmed the entry with this index. Empty unless this node leads the shard.
    pub fn unconfirmed(&self, shard: ShardId, index: u64) -> Vec<NodeId> {
        self.group(shard).unconfirmed(index).collect()
    }

    /// The node to which the leadership of the shard moves by itself, or `None` if leaderships are not balanced.
    pub fn preferred_leader(&self, shard: ShardId) -> Option<NodeId> {
        let group = self.group(shard);
        preferred(group.place(), &group.members().voter_nodes()).filter(|_| self.config.balance)
    }

    /// Whether this node is handing the leadership of the shard to another one.
    pub fn is_handing_over(&self, shard: ShardId) -> bool {
        self.group(shard).is_handing_over()
    }
}
