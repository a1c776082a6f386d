//! The links of one loop to all router nodes. They have their own poller, so that every kind of loop can wait for them
//! through a single descriptor.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::net::SocketAddr;
use std::os::fd::{AsFd, BorrowedFd};
use std::time::Duration;

use throng_base::{Full, Instant};
use throng_runtime::tls::Expected;
use throng_runtime::{DialConfig, DialledLink, Event, Poller, Route};
use throng_wire::NodeId;
use throng_wire::link::{GatewayId, ToRouter};
use throng_wire::peer::{PeerHello, PeerRole, PeerVersions};

use super::link::{send, take_events};
use crate::config::RemoteRouters;
use crate::handle::LoopInput;
use crate::limits::{LINK_LIMITS, LINK_ROUNDS_PER_TURN};

pub(super) struct RemoteLinks {
    poller: Poller,
    /// The token of a link in the poller is the number of its node.
    links: BTreeMap<NodeId, DialledLink>,
    /// The list of nodes received from each node. A node that lags behind may send an outdated list, so a link is kept
    /// as long as any list contains its node.
    lists: BTreeMap<NodeId, Vec<(NodeId, SocketAddr)>>,
    /// Inputs that the next turn returns.
    inputs: Vec<LoopInput>,
    config: DialConfig,
    events: Vec<Event>,
    drained: bool,
}

impl RemoteLinks {
    pub(super) fn new(config: RemoteRouters, id: GatewayId, seed: u64, now: Instant) -> io::Result<Self> {
        let hello = PeerHello {
            versions: PeerVersions::OURS,
            role: PeerRole::Gateway(id),
            cluster: config.cluster,
            shards: config.shards,
            epoch: config.epoch,
            founded: None,
            node_name: config.name,
            address: None,
            first_shard: throng_wire::ShardId(0),
        };
        let mut links = Self {
            poller: Poller::new()?,
            links: BTreeMap::new(),
            lists: BTreeMap::new(),
            inputs: Vec::new(),
            config: DialConfig {
                hello,
                founding: config.founding,
                tls: config.tls,
                limits: LINK_LIMITS,
                seed,
            },
            events: Vec::new(),
            drained: true,
        };
        for (node, address) in config.nodes {
            links.find_or_add(now, node, Route::new(vec![address]));
        }
        Ok(links)
    }

    fn find_or_add(&mut self, now: Instant, node: NodeId, route: Route) -> &mut DialledLink {
        let new = || DialledLink::new(self.config.clone(), Expected::Node(node), route, node.0, now);
        self.links.entry(node).or_insert_with(new)
    }

    /// Handles a list of nodes from the node `by`. Links to new nodes are opened, and links to nodes that are in no
    /// list any more are closed. An established link is kept if its node's address changes. `local` is the node in this
    /// process.
    pub(super) fn update_nodes(
        &mut self,
        now: Instant,
        by: NodeId,
        nodes: Vec<(NodeId, SocketAddr)>,
        local: Option<NodeId>,
    ) {
        let known: BTreeSet<NodeId> = nodes.iter().map(|(node, _)| *node).collect();
        self.lists.insert(by, nodes.clone());
        self.lists.retain(|node, _| known.contains(node)); // including the lists sent by nodes that are gone
        let named: BTreeSet<NodeId> = self.lists.values().flatten().map(|(node, _)| *node).collect();
        let gone = self.links.extract_if(.., |node, _| !named.contains(node));
        self.inputs
            .extend(gone.filter(|(_, link)| link.is_up()).map(|(node, _)| LoopInput::RouterDown(node)));
        for (node, address) in nodes.into_iter().filter(|(node, _)| Some(*node) != local) {
            self.find_or_add(now, node, Route::default()).register(now, address);
        }
    }

    pub(super) fn established(&self) -> impl Iterator<Item = (NodeId, &DialledLink)> {
        self.links.iter().filter(|(_, link)| link.is_up()).map(|(node, link)| (*node, link))
    }

    pub(super) fn as_fd(&self) -> BorrowedFd<'_> {
        self.poller.as_fd()
    }

    /// Reads from the links, opens those that are due and closes those that are silent.
    pub(super) fn turn(&mut self, now: Instant) -> Vec<LoopInput> {
        self.drained = false;
        for _ in 0..LINK_ROUNDS_PER_TURN {
            if let Err(error) = self.poller.wait(&mut self.events, Some(Duration::ZERO)) {
                tracing::error!(%error, "the poller of the router links failed");
                break;
            }
            if self.events.is_empty() {
                self.drained = true;
                break;
            }
            for event in &self.events {
                let node = NodeId(event.token);
                // The link may have been closed in the meantime.
                if let Some(link) = self.links.get_mut(&node) {
                    link.handle_ready(now, event, &self.poller);
                    take_events(now, node, link, &mut self.inputs);
                }
            }
        }
        // Check the timeouts after reading: bytes that arrived while this loop was busy are not silence.
        for (&node, link) in &mut self.links {
            link.handle_timeout(now, &self.poller);
            take_events(now, node, link, &mut self.inputs);
        }
        std::mem::take(&mut self.inputs)
    }

    /// Queues messages for a node. If its link is down they are discarded, and the state machine fails their requests.
    pub(super) fn send(&mut self, node: NodeId, messages: Vec<ToRouter>) -> Result<(), Full<Vec<ToRouter>>> {
        self.links.get_mut(&node).filter(|link| link.is_up()).map_or(Ok(()), |link| send(link, messages))
    }

    /// Sends what is queued. A failure is reported as an event in the next turn.
    pub(super) fn flush(&mut self, now: Instant) {
        for (&node, link) in &mut self.links {
            link.flush(now, &self.poller);
            take_events(now, node, link, &mut self.inputs);
        }
    }

    pub(super) fn poll_timeout(&self, now: Instant) -> Option<Instant> {
        if !self.drained || !self.inputs.is_empty() {
            return Some(now);
        }
        self.links.values().map(DialledLink::poll_timeout).min()
    }
}
