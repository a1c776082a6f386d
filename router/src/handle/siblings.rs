//! Messages between the loops of a node. A loop never waits for a sibling: it collects a turn's messages, and
//! keeps them while the sibling's queue is full.

use std::net::SocketAddr;

use throng_base::{Full, Key};
use throng_router_core::PeerMessage;
use throng_router_core::loops::{LoopId, LoopMessage, Loops};
use throng_wire::NodeId;
use throng_wire::link::{GatewayId, ToGateway, ToRouter};

use crate::error::RouterError;
use crate::handle::{RouterHandle, RouterInput};
use crate::inbound::Moving;
use crate::limits::{SIBLING_MESSAGES_MAX, SIBLING_RELAYED_MAX};

/// The messages of one turn of another loop.
pub struct FromSibling(pub(crate) LoopId, pub(crate) Vec<Passed>);

/// One message for another loop. A key names a gateway's link at the loop that has it.
pub(crate) enum Passed {
    Machine(LoopMessage),
    /// A connection that has identified itself, for the receiver to keep.
    Link(Box<Moving>),
    NodeUp(NodeId, Option<SocketAddr>),
    Peer(NodeId, PeerMessage),
    GatewayUp(GatewayId, Key),
    FromGateway(GatewayId, ToRouter),
    GatewayDown(GatewayId),
    ToGateway(GatewayId, Key, Vec<ToGateway>),
    /// The sender has too many messages for a gateway, so its link must end.
    CutOff(GatewayId, Key),
    /// The sender has refused a message of a link.
    Refused(Key, &'static str),
}

/// The way to the other loops.
pub(crate) struct Siblings {
    pub(crate) own: LoopId,
    pub(crate) loops: Loops,
    handle: RouterHandle,
    /// By loop: the messages to send, and whether its queue was full in the last turn.
    unsent: Vec<(Vec<Passed>, bool)>,
}

impl Siblings {
    pub(crate) fn new(own: LoopId, handle: RouterHandle) -> Self {
        let loops = handle.loops();
        Self { own, loops, handle, unsent: loops.ids().map(|_| (Vec::new(), false)).collect() }
    }

    pub(crate) fn pass(&mut self, to: LoopId, message: Passed) {
        assert_ne!(to, self.own, "a loop handles its own messages");
        self.unsent[to.0].0.push(message);
    }

    pub(crate) fn pass_to_all(&mut self, message: impl Fn() -> Passed) {
        let own = self.own;
        self.loops.ids().filter(|to| *to != own).for_each(|to| self.pass(to, message()));
    }

    /// Passes on what has arrived on a link. Returns `false`, and drops it, if the sibling is too far behind.
    pub(crate) fn relay(&mut self, to: LoopId, message: Passed) -> bool {
        let has_room = !self.is_full(to) || self.unsent[to.0].0.len() < SIBLING_RELAYED_MAX;
        if has_room {
            self.pass(to, message);
        }
        has_room
    }

    pub(crate) fn is_full(&self, to: LoopId) -> bool {
        self.unsent[to.0].1
    }

    /// Sends everything that waits. Returns whether some of it has to wait longer.
    ///
    /// # Errors
    /// A sibling has accepted nothing for too many messages.
    pub(crate) fn flush(&mut self) -> Result<bool, RouterError> {
        for (to, (messages, is_full)) in self.loops.ids().zip(&mut self.unsent) {
            if messages.is_empty() {
                continue;
            }
            let input = RouterInput::Sibling(FromSibling(self.own, core::mem::take(messages)));
            if let Err(Full(RouterInput::Sibling(FromSibling(_, back)))) = self.handle.of(to).try_send(input)
            {
                *messages = back;
            }
            *is_full = !messages.is_empty();
            if messages.len() > SIBLING_MESSAGES_MAX {
                return Err(RouterError::LoopStuck);
            }
        }
        Ok(self.unsent.iter().any(|(_, is_full)| *is_full))
    }
}
