//! Configuration of a node's router.

use core::time::Duration;

use throng_storage_core::state::BufferScale;
use throng_wire::ids::{Epoch, NodeId, ShardId};
use throng_wire::limits::BODY_MAX_DEFAULT;

use super::Budgets;
use crate::entry::GroupLimits;
use crate::layout::Layout;
use crate::limits::{
    COMMIT_DELAY, FLUSH_AGE_MS, OUTBOX_LINGER_MS, OUTBOX_PAUSE_MS, OUTBOX_RESEND_MS, PRESENCE_GRACE,
    RETENTION_PAUSE_MS, UNFLUSHED_BYTES_MAX,
};
use crate::loops::{LoopId, Loops};
use crate::machines::{MemoryLimits, Retention};
use crate::meta::Registration;

/// Configuration of a [`super::Router`].
#[derive(Clone, Debug)]
pub struct RouterConfig {
    /// This node.
    pub node: NodeId,
    /// Number of shards; fixed when the cluster was formatted.
    pub shards: u32,
    /// Number of router loops that the node wants ([`Loops::new`]).
    pub loop_count: usize,
    /// The groups that the loops share out ([`crate::Recovered::layout`]).
    pub layout: Layout,
    /// The loop of this router.
    pub own_loop: LoopId,
    /// History epoch.
    pub epoch: Epoch,
    /// Body limit, bytes.
    pub body_max: usize,
    /// How much the machines of all loops keep in memory.
    pub memory: MemoryLimits,
    /// The state store's scale.
    pub buffer_scale: BufferScale,
    /// The longest tick of the gateways.
    pub commit_delay: Duration,
    /// Maximum age of a change before a flush batch is cut, unless the loop is [busy](crate::limits::BUSY_FLUSH_AGES).
    pub flush_age: Duration,
    /// How long moved inbox rows are batched before they are sent to their users' shards.
    pub outbox_linger: Duration,
    /// Minimum interval between drains of a shard's outbox.
    pub outbox_pause: Duration,
    /// An unanswered inbox update is sent again after this time.
    pub outbox_resend: Duration,
    /// This node's entry for the registry. `None` only in tests without metadata: the node then does not register.
    pub me: Option<Registration>,
    /// The nodes that the cluster was formatted with, for the first leader of the metadata group. Empty on nodes that
    /// joined later.
    pub founders: Vec<(NodeId, Registration)>,
    /// Retention rules by channel class, for the shards that this loop leads. [`super::Router::handle_retention`] replaces them.
    pub retention: Retention,
    /// Interval between retention turns.
    pub retention_pause: Duration,
    /// How many members channels may have, and which of them are large. Use the same values on all nodes: a shard uses
    /// those of its current leader.
    pub groups: GroupLimits,
    /// What each user may store and create in the shards that this node leads.
    pub budgets: Budgets,
    /// Tokens that were issued before this time are refused, Unix seconds. A restore sets it.
    pub tokens_not_before_s: u64,
    /// How long a user stays online after a lost connection. `None` switches presence off: it is then unknown.
    pub presence_grace: Option<Duration>,
    /// Whether this node sends push notifications.
    pub has_push: bool,
    /// Key for drawing salts. It must be unpredictable and new each time a node starts.
    pub salt_key: [u8; 16],
}

impl RouterConfig {
    /// Defaults. `salt_key` must come from the system's random numbers, except in tests.
    pub fn new(node: NodeId, shards: u32, epoch: Epoch, salt_key: [u8; 16]) -> Self {
        Self {
            node,
            shards,
            loop_count: 1,
            layout: Layout::founding(shards),
            own_loop: LoopId::FIRST,
            epoch,
            body_max: BODY_MAX_DEFAULT,
            memory: MemoryLimits::default(),
            buffer_scale: BufferScale::default(),
            commit_delay: COMMIT_DELAY,
            flush_age: Duration::from_millis(FLUSH_AGE_MS),
            outbox_linger: Duration::from_millis(OUTBOX_LINGER_MS),
            outbox_pause: Duration::from_millis(OUTBOX_PAUSE_MS),
            outbox_resend: Duration::from_millis(OUTBOX_RESEND_MS),
            me: None,
            founders: Vec::new(),
            retention: Retention::default(),
            retention_pause: Duration::from_millis(RETENTION_PAUSE_MS),
            groups: GroupLimits::default(),
            budgets: Budgets::default(),
            tokens_not_before_s: 0,
            presence_grace: Some(PRESENCE_GRACE),
            has_push: false,
            salt_key,
        }
    }

    pub(super) fn loops(&self) -> Loops {
        Loops::new(self.loop_count, self.layout)
    }

    pub(super) fn owns(&self, shard: ShardId) -> bool {
        self.loops().of_shard(shard) == self.own_loop
    }

    pub(super) fn unflushed_bytes_max(&self) -> usize {
        self.share_of(self.buffer_scale.times(UNFLUSHED_BYTES_MAX))
    }

    /// This loop's part of a limit of the node; at least 1.
    pub(super) fn share_of(&self, limit: usize) -> usize {
        limit.div_ceil(self.loops().count())
    }
}
