//! Links that this node dials: one to every other node, for its own messages. Messages from the other node arrive over
//! the link that the other node dials.

use std::collections::BTreeMap;
use std::io::ErrorKind;
use std::net::SocketAddr;
use std::time::Duration;

use throng_base::Instant;
use throng_runtime::tls::Expected;
use throng_runtime::{
    DialConfig, DialError, DialledLink, Event, LinkError, LinkEvent, PeerAddress, Poller, Route,
};
use throng_wire::NodeId;
use throng_wire::peer::PeerFrame;

use crate::refusals::Refusals;

/// Poll tokens of dialled links: this plus the node's number.
const TOKEN_PEER: u64 = 1 << 62;

/// The links this node dials.
pub(crate) struct Peers {
    config: DialConfig,
    links: BTreeMap<NodeId, DialledLink>,
    /// Addresses that may belong to any of the other nodes.
    seeds: Vec<PeerAddress>,
    /// Failed handshakes that were logged recently.
    failures: Refusals,
}

/// A change of a link that concerns the router machine.
pub(crate) enum PeerEvent {
    /// The link is established, and this is our own address on it.
    Up(SocketAddr),
    /// The link broke.
    Down,
    /// No answer for this long; [`Duration::MAX`] if the other side refuses connections.
    Silent(Duration),
}

impl Peers {
    pub(crate) fn new(
        config: DialConfig,
        addresses: BTreeMap<NodeId, PeerAddress>,
        seeds: Vec<PeerAddress>,
        now: Instant,
    ) -> Self {
        let mut peers = Self { config, links: BTreeMap::new(), seeds, failures: Refusals::default() };
        for (node, address) in addresses {
            peers.find_or_add(now, node, Route::new(vec![address]));
        }
        peers
    }

    fn find_or_add(&mut self, now: Instant, node: NodeId, route: Route) -> &mut DialledLink {
        let new =
            || DialledLink::new(self.config.clone(), Expected::Node(node), route, TOKEN_PEER | node.0, now);
        self.links.entry(node).or_insert_with(new)
    }

    /// Takes over the list of nodes from the registry: dials new nodes and closes links to nodes that are gone. An
    /// established link is kept even if the registered address has changed. So are the links of nodes with a
    /// number above `last`, which are newer than the list. Returns the nodes whose links were closed.
    pub(crate) fn set_nodes(
        &mut self,
        now: Instant,
        nodes: &BTreeMap<NodeId, SocketAddr>,
        last: NodeId,
    ) -> Vec<NodeId> {
        for (&node, &address) in nodes {
            self.find_or_add(now, node, Route::with_seeds(self.seeds.clone())).register(now, address);
        }
        let gone = self.links.extract_if(..=last, |node, _| !nodes.contains_key(node));
        gone.filter(|(_, link)| link.is_up()).map(|(node, _)| node).collect()
    }

    /// The nodes to which this node keeps links.
    pub(crate) fn addresses(&self) -> impl Iterator<Item = (NodeId, SocketAddr)> {
        self.links.iter().filter_map(|(node, link)| Some((*node, link.route_address()?)))
    }

    /// Nodes with an established link.
    pub(crate) fn up(&self) -> Vec<NodeId> {
        self.links.iter().filter(|(_, link)| link.is_up()).map(|(node, _)| *node).collect()
    }

    /// Whether to accept messages from a node. Not if it seems to receive none of ours.
    pub(crate) fn accepts_messages_of(&self, node: NodeId) -> bool {
        self.links.get(&node).is_some_and(DialledLink::is_responsive)
    }

    /// Notes that a node has answered our heartbeats.
    pub(crate) fn handle_round_trip(&mut self, now: Instant, node: NodeId) {
        if let Some(link) = self.links.get_mut(&node) {
            link.handle_round_trip(now);
        }
    }

    /// Handles an admitted connection from a node that also reported its listening address: dials it there immediately.
    pub(crate) fn announce(&mut self, now: Instant, node: NodeId, address: Option<SocketAddr>) {
        self.find_or_add(now, node, Route::with_seeds(self.seeds.clone())).announce(now, address);
    }

    pub(crate) fn exclude_pause(&mut self, pause: Duration) {
        self.links.values_mut().for_each(|link| link.exclude_pause(pause));
    }

    pub(crate) fn poll_timeout(&self) -> Option<Instant> {
        self.links.values().map(DialledLink::poll_timeout).min()
    }

    pub(crate) fn handle_timeout(&mut self, now: Instant, poller: &Poller) {
        self.links.values_mut().for_each(|link| link.handle_timeout(now, poller));
    }

    pub(crate) fn handle_ready(&mut self, now: Instant, event: &Event, poller: &Poller) {
        if let Some(link) = self.links.get_mut(&NodeId(event.token & !TOKEN_PEER)) {
            link.handle_ready(now, event, poller);
        }
    }

    /// Queues a frame. It is dropped if the node has no established link or the link is full: Raft repeats its
    /// messages, and inbox rows are sent again until they are stored.
    pub(crate) fn send(&mut self, node: NodeId, frame: &PeerFrame) {
        if let Some(link) = self.links.get_mut(&node) {
            let _ = link.send(frame);
        }
    }

    /// Writes everything queued in this turn.
    pub(crate) fn flush(&mut self, now: Instant, poller: &Poller) {
        self.links.values_mut().for_each(|link| link.flush(now, poller));
    }

    /// Returns the next event. Drain it to `None` after every call that takes a poller.
    pub(crate) fn poll_event(&mut self, now: Instant) -> Option<(NodeId, PeerEvent)> {
        loop {
            let (node, event, link) =
                self.links.iter_mut().find_map(|(node, link)| Some((*node, link.poll_event()?, link)))?;
            let event = match event {
                LinkEvent::Up(_) => link.local_address().map(PeerEvent::Up),
                // The other node sends its messages only on the link that it dialled itself.
                LinkEvent::Frame(_) | LinkEvent::Unknown => None,
                LinkEvent::Silent(silence) => {
                    tracing::info!(%node, "no answer on a link; its node is not listened to");
                    Some(PeerEvent::Silent(silence))
                }
                LinkEvent::Down { error, was_up, .. } => {
                    let address = link.dialled_address();
                    self.log_failure(now, node, address, &error, was_up);
                    if was_up {
                        Some(PeerEvent::Down)
                    } else {
                        has_exited(&error).then_some(PeerEvent::Silent(Duration::MAX))
                    }
                }
            };
            if let Some(event) = event {
                return Some((node, event));
            }
        }
    }

    fn log_failure(
        &mut self,
        now: Instant,
        node: NodeId,
        address: Option<SocketAddr>,
        error: &DialError,
        was_up: bool,
    ) {
        let Some(address) = address else { return };
        // Every further dial fails in the same way until an operator acts or the node returns, so the rate is limited.
        let mut warn = |what: &str, reason: &str| {
            if self.failures.should_log(now, address.ip(), &format!("node {node}: {reason}")) {
                tracing::warn!(%node, %address, %reason, "{what}");
            }
        };
        match error {
            DialError::Start(error) => tracing::debug!(%node, %error, "dial failed"),
            DialError::Link(LinkError::Tls(_) | LinkError::UnexpectedTls) => {
                warn("no secure link", &error.to_string())
            }
            DialError::Link(_) | DialError::Unexpected => {
                tracing::info!(%node, address = address.to_string(), reason = %error, "link lost");
            }
            DialError::Refused(refused) => {
                tracing::error!(%node, reason = %refused.reason, "refused by the other node")
            }
            DialError::Mismatch(_) => warn("no link", "another node or cluster answers there"),
            DialError::Timeout if was_up => tracing::info!(%node, "link lost: no answer in time"),
            DialError::Timeout => {}
        }
    }
}

/// A refused connection means that the process has ended.
fn has_exited(error: &DialError) -> bool {
    let (DialError::Start(error) | DialError::Link(LinkError::Io(error))) = error else { return false };
    error.kind() == ErrorKind::ConnectionRefused
}
