//! Receipts (SPEC §11): how far members have received and read a channel, on the way to the other members. The marks
//! themselves are replicated in the users' inboxes (`user/entry.rs`); everything here may be lost.

mod arrivals;
mod audiences;
mod read_marks;
mod sample;

use std::collections::VecDeque;

use throng_base::Instant;
use throng_storage_core::state::StateRead;
use throng_wire::ids::{ChannelId, NodeId, ShardId};
use throng_wire::link::ToGateway;
use throng_wire::peer::RouterMessage;

use crate::context::Context;
use crate::entry::Received;
use crate::fatal::Fatal;
use arrivals::Arrivals;
use audiences::Audiences;
use read_marks::ReadMarks;

#[derive(Debug)]
pub(crate) enum Output {
    ToSubscribers {
        channel: ChannelId,
        message: ToGateway,
    },
    ToNode {
        node: NodeId,
        message: RouterMessage,
    },
    /// Propose this command if the shard has room.
    Store {
        shard: ShardId,
        received: Received,
    },
}

#[derive(Debug, Default)]
pub(crate) struct Receipts {
    arrivals: Arrivals,
    audiences: Audiences,
    read_marks: ReadMarks,
    outputs: VecDeque<Output>,
}

impl Receipts {
    pub(crate) fn handle_shard_lost(&mut self, cx: &Context<'_, impl StateRead>, shard: ShardId) {
        self.arrivals.forget(shard);
        self.read_marks.forget(|channel| cx.channel_shard(channel) == shard);
    }

    pub(crate) fn handle_timeout(&mut self, cx: &mut Context<'_, impl StateRead>) -> Result<(), Fatal> {
        self.store_arrivals(cx)?;
        self.send_marks(cx);
        Ok(())
    }

    pub(crate) fn poll_timeout(&self) -> Option<Instant> {
        [self.arrivals.poll_timeout(), self.read_marks.poll_timeout(), self.audiences.poll_timeout()]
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
