//! The ways of messages between loops. As in real nodes, a link ends at one router loop, which passes on what concerns its
//! siblings ([decision 0005](../../../../docs/decisions/0005-router-loops-own-ranges-of-shards.md)).

use throng_base::Instant;
use throng_router_core::loops::LoopId;
use throng_router_core::{PeerMessage, Router};
use throng_wire::link::{GatewayId, ToGateway, ToRouter};

use super::cluster::{Cluster, HOP, Thread, WAKE};
use super::gateways::GatewayAt;
use super::node::id_of;
use super::routers::RouterAt;
use super::store::Store;

impl Cluster {
    /// All nodes have the same number of loops, so a link connects two loops with the same number.
    pub(super) fn send_to_peer(&mut self, (from, own): RouterAt, node: usize, message: PeerMessage) {
        self.transmit(Thread::Router(node, own), move |cluster| {
            cluster.nodes[node].loops.route_peer(message, |to, message| {
                cluster
                    .relay((node, own), to, move |router, now| router.handle_peer(now, id_of(from), message));
            });
        });
    }

    pub(super) fn send_to_router(&mut self, from: GatewayAt, node: usize, message: ToRouter) {
        let id = self.shape.gateway_id(from);
        let loops = self.nodes[node].loops;
        if node == from.0 {
            return loops.route_gateway(message, |to, message| {
                self.ask_router(HOP, (node, to), move |router, now| router.handle_gateway(now, id, message));
            });
        }
        let end = LoopId(from.1);
        self.transmit(Thread::Router(node, end), move |cluster| {
            loops.route_gateway(message, |to, message| {
                cluster.relay((node, end), to, move |router, now| router.handle_gateway(now, id, message));
            });
        });
    }

    pub(super) fn send_to_gateway(&mut self, (from, own): RouterAt, id: GatewayId, message: ToGateway) {
        let (node, place) = self.shape.gateway_at(id);
        let to = Thread::Gateway(node, place);
        let input = move |cluster: &mut Self| {
            cluster.nodes[node].gateways[place].machine.handle_router(cluster.now, id_of(from), message);
        };
        let end = LoopId(place);
        if node == from {
            self.deliver(HOP, to, input);
        } else if own == end {
            self.transmit(to, input);
        } else {
            self.deliver(WAKE, Thread::Router(from, end), move |cluster| cluster.transmit(to, input));
        }
    }

    /// Handles what has arrived on a link of one loop, or passes it to a sibling.
    fn relay(
        &mut self,
        (node, own): RouterAt,
        to: LoopId,
        input: impl FnOnce(&mut Router<Store>, Instant) + 'static,
    ) {
        match to == own {
            true => input(&mut self.nodes[node].routers[own.0], self.now),
            false => self.ask_router(WAKE, (node, to), input),
        }
    }
}
