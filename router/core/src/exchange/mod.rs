//! The exchange between the shards of channels and those of their members: inbox updates for small channels, and heads
//! for large ones. Unsent rows are replicated (`channel/outbox.rs`); everything here may be lost.

mod heads;
mod updates;

use core::time::Duration;
use std::collections::VecDeque;

use throng_base::Instant;
use throng_base::planted::{Bug, is_planted};
use throng_storage_core::state::StateRead;
use throng_wire::ids::{ChannelId, NodeId, ShardId};
use throng_wire::peer::{Decision, RouterMessage};

use crate::context::Context;
use crate::entry::{InboxUpdate, MoveAhead, OutboxClear};
use crate::fatal::Fatal;
use heads::Heads;
use updates::Updates;

/// Commands are proposed only if their shard has room. Lost ones are repeated.
#[derive(Debug)]
pub(crate) enum Output {
    ToNode {
        node: NodeId,
        message: RouterMessage,
    },
    /// Propose the decisions and then the update, and confirm the batch to `node` when they are applied.
    Store {
        shard: ShardId,
        node: NodeId,
        batch: u64,
        decisions: Vec<Decision>,
        update: InboxUpdate,
    },
    /// Propose that decisions and rows are stored, and report to [`Exchange::handle_cleared`] when that is applied.
    Clear {
        shard: ShardId,
        batch: u64,
        decisions: Vec<Decision>,
        clear: OutboxClear,
    },
    MoveAhead {
        shard: ShardId,
        ahead: MoveAhead,
    },
    /// A large channel has a newer head than this node knew.
    HeadRose(ChannelId),
}

/// The `outbox_` times of the router's configuration.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Pace {
    pub(crate) linger: Duration,
    pub(crate) pause: Duration,
    pub(crate) resend: Duration,
}

#[derive(Debug)]
pub(crate) struct Exchange {
    pace: Pace,
    updates: Updates,
    heads: Heads,
    outputs: VecDeque<Output>,
}

impl Exchange {
    pub(crate) fn new(shards: u32, pace: Pace, seed: u64) -> Self {
        Self { pace, updates: Updates::new(shards, seed), heads: Heads::default(), outputs: VecDeque::new() }
    }

    pub(crate) fn handle_shard_gained(&mut self, cx: &Context<'_, impl StateRead>, shard: ShardId) {
        self.ask_for_followed(cx, shard);
        if !is_planted(Bug::OutboxLostAtLeaderChange) {
            self.drain_soon_unless_empty(cx, shard);
        }
    }

    pub(crate) fn handle_shard_lost(&mut self, shard: ShardId) {
        self.updates.forget(shard);
    }

    pub(crate) fn handle_timeout(&mut self, cx: &mut Context<'_, impl StateRead>) -> Result<(), Fatal> {
        self.drain_due(cx)?;
        self.send_due_heads(cx)
    }

    pub(crate) fn poll_timeout(&self) -> Option<Instant> {
        self.updates.poll_timeout().into_iter().chain(self.heads.poll_timeout()).min()
    }

    pub(crate) fn poll_output(&mut self) -> Option<Output> {
        self.outputs.pop_front()
    }

    fn send(&mut self, node: NodeId, message: RouterMessage) {
        self.outputs.push_back(Output::ToNode { node, message });
    }
}
