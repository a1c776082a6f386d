//! The last known leader of each shard.

use core::ops::Range;
use std::collections::BTreeMap;

use throng_base::Instant;
use throng_wire::ids::{NodeId, ShardId};

use crate::meta::Meta;

/// What this node's replica of a Raft group has reported.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Role {
    /// Whether this node leads and serves the shard.
    pub(crate) is_serving: bool,
    pub(crate) leader: Option<NodeId>,
    /// When this node last had a leader and lost it. `None` before the first leader.
    pub(crate) leader_lost_at: Option<Instant>,
    pub(crate) term: u64,
}

#[derive(Debug)]
pub(crate) struct Leaders {
    /// This node.
    pub(crate) node: NodeId,
    /// The shards of this loop. Siblings report the roles of the others, in which this loop never serves.
    pub(crate) owned: Range<u32>,
    /// By shard; the metadata group is last.
    roles: Vec<Role>,
    /// Leaders of shards without a replica here, as reported by other nodes.
    hints: BTreeMap<ShardId, NodeId>,
}

impl Leaders {
    pub(crate) fn new(node: NodeId, groups: u32, owned: Range<u32>) -> Self {
        Self { node, owned, roles: vec![Role::default(); groups as usize], hints: BTreeMap::new() }
    }

    pub(crate) fn role(&self, shard: ShardId) -> &Role {
        &self.roles[shard.0 as usize]
    }

    /// Records a change of a shard's leader or of whether this node serves it. Returns the role before.
    pub(crate) fn change(
        &mut self,
        now: Instant,
        shard: ShardId,
        leader: Option<NodeId>,
        term: u64,
        is_serving: bool,
    ) -> Role {
        let role = &mut self.roles[shard.0 as usize];
        let leader_lost_at =
            if role.leader.is_some() && leader.is_none() { Some(now) } else { role.leader_lost_at };
        if leader.is_some() {
            self.hints.remove(&shard);
        }
        core::mem::replace(role, Role { is_serving, leader, leader_lost_at, term })
    }

    /// Whether this node leads and serves the shard.
    pub(crate) fn serves(&self, shard: ShardId) -> bool {
        self.role(shard).is_serving
    }

    /// The leader to redirect to, if it is another node.
    pub(crate) fn other(&self, shard: ShardId) -> Option<NodeId> {
        self.role(shard).leader.filter(|&leader| leader != self.node)
    }

    /// Records the leader that another node has named; returns whether that is news.
    pub(crate) fn set_hint(&mut self, shard: ShardId, leader: NodeId) -> bool {
        leader != self.node && !self.serves(shard) && self.hints.insert(shard, leader) != Some(leader)
    }

    pub(crate) fn hint(&self, shard: ShardId) -> Option<NodeId> {
        self.hints.get(&shard).copied()
    }

    pub(crate) fn forget_hint(&mut self, shard: ShardId) {
        self.hints.remove(&shard);
    }

    /// The node to which messages for a shard are sent: the leader named by another node, the leader that this replica
    /// follows, or one of the nodes that should hold the shard, a different one at each attempt. A node that does not
    /// lead names the leader. Every fourth attempt tries a node other than the supposed leader, because a node that
    /// lost its replica may be the last to learn of a new leader.
    pub(crate) fn node_for(&self, meta: Option<&Meta>, shard: ShardId, misses: u32) -> Option<NodeId> {
        let is_siblings = !self.owned.contains(&shard.0) && self.role(shard).leader == Some(self.node);
        if self.serves(shard) || is_siblings {
            return Some(self.node);
        }
        let supposed = self.hint(shard).or_else(|| self.other(shard));
        let turn = if supposed.is_some() { misses / 4 } else { misses };
        supposed.filter(|_| misses % 4 != 3).or_else(|| {
            let meta = meta?;
            let holders = meta.replicas(shard);
            // After the nodes that should hold the shard, try all others: during a move, the leader may still be on an
            // old node.
            let rest = meta.members().map(|node| node.id).filter(|node| !holders.contains(node));
            let all: Vec<NodeId> =
                holders.iter().copied().chain(rest).filter(|node| *node != self.node).collect();
            all.get((turn as usize).checked_rem(all.len())?).copied()
        })
    }
}
