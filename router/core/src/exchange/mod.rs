//! The exchange between the shards of channels and those of their members: inbox updates for small channels, and heads
//! for large ones. Unsent rows are replicated (`channel/outbox.rs`); everything here may be lost.

mod heads;
mod news;
mod patience;
mod updates;

use core::time::Duration;
use std::collections::VecDeque;

use throng_base::Instant;
use throng_base::planted::{Bug, is_planted};
use throng_storage_core::state::{Miss, StateRead};
use throng_wire::ids::{ChannelId, NodeId, Seq, ShardId, UserSeq};
use throng_wire::peer::{Decision, RouterMessage};

use crate::context::{Context, Who};
use crate::entry::{InboxUpdate, MoveAhead, OutboxClear};
use crate::fatal::Fatal;
use heads::Heads;
use news::News;
use updates::Updates;

pub(crate) use news::{Received, Release};

/// Commands are proposed only if their shard has room. Lost ones are repeated.
#[derive(Debug)]
pub(crate) enum Output {
    ToNode {
        node: NodeId,
        message: RouterMessage,
    },
    /// Propose these in their order, and confirm what was `received` when they are applied. If there is no room, call
    /// [`Exchange::forget_news`].
    Store {
        shard: ShardId,
        news: Option<Release>,
        decisions: Vec<Decision>,
        update: InboxUpdate,
        received: Vec<Received>,
    },
    /// Tell the sessions of a user that a channel has moved. `user_seq` is the position of its row so far.
    Hint {
        shard: ShardId,
        who: Who,
        channel: ChannelId,
        head: Seq,
        user_seq: UserSeq,
    },
    /// Propose that decisions and rows are stored, and report to [`Exchange::handle_cleared`] when that is applied.
    /// A plain clear may wait for the shard's next entry.
    Clear {
        shard: ShardId,
        batch: u64,
        decisions: Vec<Decision>,
        clear: OutboxClear,
        is_plain: bool,
    },
    /// Load these rows, and report to [`Exchange::handle_loaded`].
    Load {
        lane: (ShardId, ShardId),
        misses: Vec<Miss>,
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
    news: News,
    heads: Heads,
    outputs: VecDeque<Output>,
}

impl Exchange {
    pub(crate) fn new(shards: u32, pace: Pace, seed: u64) -> Self {
        let updates = Updates::new(shards, seed);
        let news = News::new(shards);
        Self { pace, updates, news, heads: Heads::default(), outputs: VecDeque::new() }
    }

    pub(crate) fn handle_shard_gained(&mut self, cx: &Context<'_, impl StateRead>, shard: ShardId) {
        self.ask_for_followed(cx, shard);
        if !is_planted(Bug::OutboxLostAtLeaderChange) {
            self.send_soon(cx, shard, cx.machines.shard(shard).outbox.keys());
        }
    }

    pub(crate) fn handle_shard_lost(&mut self, shard: ShardId) {
        self.updates.forget(shard);
        self.forget_news(shard);
    }

    pub(crate) fn handle_timeout(&mut self, cx: &mut Context<'_, impl StateRead>) -> Result<(), Fatal> {
        self.store_due(cx.now);
        self.drain_due(cx)?;
        self.send_due_heads(cx)
    }

    pub(crate) fn poll_timeout(&self) -> Option<Instant> {
        [self.updates.poll_timeout(), self.news.poll_timeout(), self.heads.poll_timeout()]
            .into_iter()
            .flatten()
            .min()
    }

    pub(crate) fn poll_output(&mut self) -> Option<Output> {
        self.outputs.pop_front()
    }

    fn send(&mut self, node: NodeId, message: RouterMessage) {
        self.outputs.push_back(Output::ToNode { node, message });
    }
}
