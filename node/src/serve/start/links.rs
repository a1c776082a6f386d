//! Links between the gateway loops and the router loops of one process.

use std::time::Instant;

use throng_base::Full;
use throng_gateway::{GatewayHandle, LoopInput, RouterSink};
use throng_router::{GatewaySink, RouterHandle};
use throng_runtime::PeerAddress;
use throng_runtime::tls::PeerTls;
use throng_wire::NodeId;
use throng_wire::link::{GatewayId, ToGateway, ToRouter};

use crate::settings::config::Config;

/// Routers of other processes, and the credentials for links to them.
pub(crate) struct Remote {
    pub(crate) nodes: Vec<(NodeId, PeerAddress)>,
    pub(crate) tls: Option<PeerTls>,
}

/// Sends messages from a gateway loop to the local router.
pub(crate) struct ToLocalRouter {
    pub(crate) gateway: GatewayId,
    pub(crate) router: RouterHandle,
}

impl RouterSink for ToLocalRouter {
    fn send(&mut self, _node: NodeId, messages: Vec<ToRouter>) -> Result<(), Full<Vec<ToRouter>>> {
        self.router.try_send_from(self.gateway, messages)
    }
}

/// Sends messages from the router to a local gateway loop.
pub(crate) struct ToLocalGateway {
    pub(crate) node: NodeId,
    pub(crate) gateway: GatewayHandle,
}

impl GatewaySink for ToLocalGateway {
    fn try_send(&mut self, batch: Vec<ToGateway>) -> Result<(), Vec<ToGateway>> {
        let handed = Some(Instant::now());
        self.gateway.send(LoopInput::Router { node: self.node, messages: batch, handed }).map_err(
            |Full(input)| match input {
                LoopInput::Router { messages, .. } => messages,
                _ => unreachable!("a full queue gives back what it was given"),
            },
        )
    }
}

/// Returns the routers of other nodes with their peer addresses.
pub(crate) fn other_nodes(config: &Config) -> Vec<(NodeId, PeerAddress)> {
    let others = config.peers.iter().filter(|(node, _)| **node != config.node);
    others.map(|(node, address)| (*node, address.clone())).collect()
}
