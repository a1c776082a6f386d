//! Shares changes of presence between the loops of a process, so that each node sends them only once.

use std::collections::BTreeSet;

use throng_wire::NodeId;
use throng_wire::link::{GatewayId, ToGateway, ToRouter};

use crate::handle::{GatewayHandle, LoopInput};
use crate::routers::RouterPort;

/// One loop's part in that.
pub(crate) struct PresenceRelay {
    own: GatewayId,
    /// All loops of the process. Until they are known, this loop gets its own copies.
    loops: Vec<GatewayHandle>,
    /// The nodes to which this loop is linked.
    linked: BTreeSet<NodeId>,
    /// Those of them whose changes it has passed on.
    relayed: BTreeSet<NodeId>,
}

impl PresenceRelay {
    pub(crate) fn new(own: GatewayId) -> Self {
        Self { own, loops: Vec::new(), linked: BTreeSet::new(), relayed: BTreeSet::new() }
    }

    pub(crate) fn handle_loops(&mut self, loops: Vec<GatewayHandle>, routers: &mut RouterPort) {
        self.loops = loops;
        self.linked.iter().for_each(|&node| self.announce(node, routers));
    }

    pub(crate) fn handle_router_up(&mut self, node: NodeId, routers: &mut RouterPort) {
        self.linked.insert(node);
        self.announce(node, routers);
    }

    /// The node reports the gap too, but through another loop. If this one was late, it may have passed on old changes since.
    pub(crate) fn handle_router_down(&mut self, node: NodeId) {
        self.linked.remove(&node);
        if self.relayed.remove(&node) {
            self.pass(node, &ToGateway::PresenceGap);
        }
    }

    /// Passes a message of a node on to the other loops, if it concerns them.
    pub(crate) fn handle_message(&mut self, node: NodeId, message: &ToGateway) {
        if matches!(message, ToGateway::SharedPresence { .. } | ToGateway::PresenceGap) {
            self.relayed.insert(node);
            self.pass(node, message);
        }
    }

    fn announce(&self, node: NodeId, routers: &mut RouterPort) {
        if let Some(first) = self.loops.first() {
            routers.push(node, ToRouter::SharePresence { process: first.id() });
        }
    }

    fn pass(&self, node: NodeId, message: &ToGateway) {
        for other in self.loops.iter().filter(|other| other.id() != self.own) {
            // Routers also drop presence for a loop whose queue is full. Its regular questions repair that (SPEC W-PRES-6).
            let _ = other.send(LoopInput::Relayed(node, Box::new(message.clone())));
        }
    }
}
