//! Sends the reports of a process over the links of one of its loops.

use throng_base::Instant;
use throng_wire::discovery::GatewayReport;
use throng_wire::link::ToRouter;

use crate::handle::{ListReply, Report};
use crate::routers::RouterPort;

/// Keeps the turn of the nodes, and the receiver of the next list.
#[derive(Default)]
pub struct Reporter {
    round: usize,
    reply: Option<ListReply>,
}

impl Reporter {
    /// Reports to all nodes. They take turns to send the list, so that no single node's view decides.
    pub fn send(&mut self, now: Instant, Report { mut own, reply }: Report, routers: &mut RouterPort) {
        if let Some(own) = &mut own {
            own.machine = routers.machine();
        }
        let nodes = routers.reachable();
        self.round = self.round.wrapping_add(1);
        self.reply = Some(reply);
        for (place, node) in nodes.iter().enumerate() {
            let wants_list = place == self.round % nodes.len();
            routers.push(*node, ToRouter::Report { report: own.clone(), wants_list });
        }
        routers.flush(now); // the next input may stop the loop
    }

    /// Passes on a list that a node has sent.
    pub fn handle_list(&mut self, gateways: Vec<GatewayReport>) {
        if let Some(reply) = self.reply.take() {
            reply(gateways);
        }
    }
}
