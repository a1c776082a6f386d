//! Messages between the routers of one node.

use throng_base::Instant;
use throng_storage_core::state::StateRead;
use throng_wire::ids::ShardId;
use throng_wire::peer::RouterMessage;

use super::{Output, Router};
use crate::loops::{LoopId, LoopMessage};

impl<S: StateRead> Router<S> {
    /// Handles a message of another loop.
    pub fn handle_sibling(&mut self, now: Instant, message: LoopMessage) {
        self.advance(now);
        if self.is_stopped {
            return;
        }
        match message {
            LoopMessage::Router(message) => self.handle_own(message),
            LoopMessage::Leader { shard, leader, term } => {
                self.leaders.change(self.now, shard, leader, term, false);
                if leader.is_some() {
                    self.exchange.handle_leader_moved(self.now, shard);
                }
            }
            LoopMessage::Metadata(meta) => {
                self.machines.mirror_metadata(*meta);
                self.meta_changed();
            }
            LoopMessage::Charges(charges) => self.balances.copy(self.now, &charges),
        }
        self.dispatch_outputs();
    }

    /// Whether a group belongs to this loop.
    pub(super) fn owns(&self, shard: ShardId) -> bool {
        self.config.owns(shard)
    }

    /// The shards of this loop.
    pub(super) fn own_shards(&self) -> impl Iterator<Item = ShardId> + use<S> {
        self.config.loops().shards_of(self.config.own_loop).map(ShardId)
    }

    pub(super) fn is_first(&self) -> bool {
        self.config.own_loop == LoopId::FIRST
    }

    pub(super) fn tell_siblings(&mut self, message: impl Fn(&Self) -> LoopMessage) {
        let own = self.config.own_loop;
        for to in self.config.loops().ids().filter(|to| *to != own) {
            self.output(Output::ToSibling { to, message: message(self) });
        }
    }

    /// Passes a message for this node to the loops that it concerns.
    pub(super) fn send_within_node(&mut self, message: RouterMessage) {
        match self.config.loops().of_router_message(&message) {
            Some(to) if to != self.config.own_loop => {
                self.output(Output::ToSibling { to, message: LoopMessage::Router(message) });
            }
            Some(_) => self.handle_own(message),
            None => {
                self.tell_siblings(|_| LoopMessage::Router(message.clone()));
                self.handle_own(message);
            }
        }
    }

    fn handle_own(&mut self, message: RouterMessage) {
        let handled = self.handle_router(self.config.node, message);
        self.stop_on_error(handled);
    }
}
