//! What arrives at a loop from its links and from its siblings.

use std::collections::BTreeMap;
use std::net::SocketAddr;

use throng_base::{Instant, Key};
use throng_router_core::PeerMessage;
use throng_router_core::loops::LoopId;
use throng_runtime::Event;
use throng_storage_core::groups::answers_heartbeats;
use throng_wire::NodeId;
use throng_wire::link::ToGateway;

use super::{Caller, Driver, TOKEN_INBOUND, TOKEN_LISTENER, TOKEN_WAKER, inbound_token};
use crate::error::RouterError;
use crate::gateways::{GatewayOut, Reach};
use crate::handle::siblings::Passed;
use crate::inbound::Arrived;
use crate::peers::PeerEvent;

impl Driver {
    pub(super) fn handle_event(&mut self, now: Instant, event: &Event) {
        match event.token {
            TOKEN_WAKER => {}
            TOKEN_LISTENER => self.inbound.accept(now, &self.poller, inbound_token),
            token if token & TOKEN_INBOUND != 0 => {
                let key = Key::from_u64(token & !TOKEN_INBOUND);
                self.inbound.is_registry_current = self.router.has_current_registry();
                self.inbound.handle_ready(now, key, &self.poller, token, &mut self.arrived);
            }
            _ => {
                self.peers.handle_ready(now, event, &self.poller);
                self.handle_peer_events(now);
            }
        }
    }

    pub(super) fn handle_peer_events(&mut self, now: Instant) {
        while let Some((node, event)) = self.peers.poll_event(now) {
            match event {
                PeerEvent::Up(own_address) => _ = self.router.complete_peer_address(own_address),
                PeerEvent::Down => self.router.handle_peer_down(now, node),
                PeerEvent::Silent(silence) => self.router.handle_peer_silent(now, node, silence),
            }
        }
    }

    pub(super) fn handle_arrived(&mut self, now: Instant) {
        let loops = self.siblings.loops;
        let own = self.siblings.own;
        for arrived in core::mem::take(&mut self.arrived) {
            match arrived {
                Arrived::NodeUp(node, address) => {
                    self.peers.announce(now, node, address);
                    self.siblings.pass_to_all(|| Passed::NodeUp(node, address));
                }
                Arrived::Moving(to, link) => self.siblings.pass(to, Passed::Link(link)),
                Arrived::Peer(node, message) => loops.route_peer(message, |to, message| match to == own {
                    true => self.handle_peer(now, node, message),
                    false => _ = self.siblings.relay(to, Passed::Peer(node, message)), // nodes repeat what is lost
                }),
                Arrived::GatewayUp(gateway, key) => {
                    self.gateway_down(now, gateway); // the gateway had given up this link before we noticed
                    self.gateways.insert(gateway, GatewayOut::new(Reach::Remote(key)));
                    self.router.handle_gateway_up(now, gateway);
                    self.siblings.pass_to_all(|| Passed::GatewayUp(gateway, key));
                }
                Arrived::Gateway(gateway, key, messages) if self.is_current(gateway, key) => {
                    let mut is_complete = true;
                    for message in messages {
                        loops.route_gateway(message, |to, message| match to == own {
                            true => self.handle_gateway(now, gateway, message),
                            false => {
                                is_complete &= self.siblings.relay(to, Passed::FromGateway(gateway, message))
                            }
                        });
                    }
                    if !is_complete {
                        tracing::warn!(
                            ?gateway,
                            "a gateway is disconnected because a router loop is far behind"
                        );
                        self.gateway_down(now, gateway);
                    }
                }
                Arrived::GatewayDown(gateway, key) if self.is_current(gateway, key) => {
                    self.gateway_down(now, gateway);
                }
                Arrived::Gateway(..) | Arrived::GatewayDown(..) => {}
                Arrived::OtherEpoch(node) => self.stop = Some(Err(RouterError::Restored(node))),
                Arrived::OlderFounding(node) => self.stop = Some(Err(RouterError::Superseded(node))),
                Arrived::Join(key, ticket, command) => {
                    self.ask_meta(now, &command, Caller::Joining(key, ticket));
                }
            }
        }
    }

    fn handle_peer(&mut self, now: Instant, node: NodeId, message: PeerMessage) {
        if let PeerMessage::Raft(batch) = &message {
            if !self.peers.accepts_messages_of(node) {
                return; // it receives no answers, so it must not keep a leader in place
            }
            if answers_heartbeats(batch) {
                self.peers.handle_round_trip(now, node);
            }
        }
        self.router.handle_peer(now, node, message);
    }

    pub(super) fn handle_sibling(&mut self, now: Instant, from: LoopId, message: Passed) {
        match message {
            Passed::Machine(message) => self.router.handle_sibling(now, message),
            Passed::Link(link) => {
                self.inbound.adopt(now, *link, &self.poller, inbound_token, &mut self.arrived)
            }
            Passed::NodeUp(node, address) => self.peers.announce(now, node, address),
            Passed::Peer(node, message) => self.handle_peer(now, node, message),
            Passed::GatewayUp(gateway, key) => {
                self.gateways.insert(gateway, GatewayOut::new(Reach::Relayed(from, key)));
                self.router.handle_gateway_up(now, gateway);
            }
            Passed::FromGateway(gateway, message) => self.handle_gateway(now, gateway, message),
            Passed::GatewayDown(gateway) => self.gateway_down(now, gateway),
            Passed::ToGateway(gateway, key, batch) if self.is_current(gateway, key) => {
                for message in batch {
                    if let (ToGateway::Timing(_), Some(out)) = (&message, self.gateways.get_mut(&gateway)) {
                        out.unsent.add_relayed();
                    }
                    self.queue_for_gateway(now, gateway, message);
                }
            }
            Passed::CutOff(gateway, key) if self.is_current(gateway, key) => self.gateway_down(now, gateway),
            Passed::ToGateway(..) | Passed::CutOff(..) => {} // request ids mean nothing on a later link
            Passed::Refused(key, reason) => self.inbound.note_refusal(now, key, reason),
        }
    }

    /// Updates the links to match the cluster's nodes.
    pub(super) fn set_nodes(&mut self, now: Instant, nodes: Vec<(NodeId, SocketAddr)>) {
        let others: BTreeMap<NodeId, SocketAddr> =
            nodes.into_iter().filter(|(node, _)| *node != self.node).collect();
        let last = self.router.last_node();
        self.inbound.founding.set(self.router.founded());
        self.inbound.set_members(others.keys().copied().chain([self.node]), last, &mut self.arrived);
        for node in self.peers.set_nodes(now, &others, last) {
            self.router.handle_peer_down(now, node);
        }
    }
}
