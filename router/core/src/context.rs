//! The view of the router for [`crate::presence`], [`crate::receipts`], [`crate::notifications`] and [`crate::exchange`].

use throng_base::Instant;
use throng_storage_core::state::StateRead;
use throng_wire::ids::{ChannelId, NodeId, ServerTs, ShardId, Tenant, UserId};
use throng_wire::link::GatewayId;

use crate::leaders::Leaders;
use crate::machines::Machines;

/// A user in a tenant.
pub(crate) type Who = (Tenant, UserId);

/// One connection of a gateway. Request ids are unique only within a connection, so an answer must not be sent over a
/// later one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Link {
    pub(crate) gateway: GatewayId,
    pub(crate) number: u64,
}

/// The node at the time of an input.
pub(crate) struct Context<'a, S> {
    pub(crate) now: Instant,
    pub(crate) wall: ServerTs,
    /// Whether messages need all that this node can do. Other work then waits or is dropped.
    pub(crate) is_busy: bool,
    /// The replicated state, for reading. Reads load objects into its cache.
    pub(crate) machines: &'a mut Machines<S>,
    pub(crate) leaders: &'a mut Leaders,
}

impl<S: StateRead> Context<'_, S> {
    pub(crate) fn shards(&self) -> u32 {
        self.machines.shard_count()
    }

    pub(crate) fn user_shard(&self, user: &UserId) -> ShardId {
        ShardId::of_user(user, self.shards())
    }

    pub(crate) fn channel_shard(&self, channel: &ChannelId) -> ShardId {
        ShardId::of_channel(channel, self.shards())
    }

    /// The shards that this node serves.
    pub(crate) fn served(&self) -> Vec<ShardId> {
        (0..self.shards()).map(ShardId).filter(|shard| self.leaders.serves(*shard)).collect()
    }

    /// See [`Leaders::node_for`].
    pub(crate) fn node_for(&self, shard: ShardId, misses: u32) -> Option<NodeId> {
        self.leaders.node_for(self.machines.meta(), shard, misses)
    }

    /// The node to ask about a shard. After an unanswered question, the leader that another node named no longer counts.
    pub(crate) fn node_to_ask(&mut self, shard: ShardId, misses: u32) -> Option<NodeId> {
        if misses > 0 {
            self.leaders.forget_hint(shard);
        }
        self.node_for(shard, misses)
    }
}
