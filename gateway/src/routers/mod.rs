//! Sends messages to routers, whether they run in this process or elsewhere.
//!
//! If a router accepts no more messages, they are queued in order and the loop tries again every millisecond. Above
//! [`CONGESTED_MESSAGES`] the loop stops reading from its sessions. Messages are never dropped, because every request
//! needs an answer.

mod link;
mod remote;

use std::collections::BTreeMap;
use std::io;
use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::os::fd::BorrowedFd;

use throng_base::{Full, Instant};
use throng_wire::NodeId;
use throng_wire::link::{GatewayId, ToRouter};

use crate::config::Routers;
use crate::handle::LoopInput;
use crate::limits::{CONGESTED_MESSAGES, CONGESTED_RETRY};
use remote::RemoteLinks;

/// The way from one thread to all routers.
pub struct RouterPort {
    /// The sink for routers in this process, and the node it is for. Without a node it is for all of them.
    local: Option<(Option<NodeId>, Box<dyn crate::RouterSink>)>,
    /// Links to all other routers.
    links: Option<RemoteLinks>,
    /// Messages not yet sent, in order. No entry is empty.
    waiting: BTreeMap<NodeId, Vec<ToRouter>>,
}

impl RouterPort {
    /// Starts to open the links.
    ///
    /// # Errors
    /// There are no descriptors left.
    pub fn new(routers: Routers, id: GatewayId, seed: u64, now: Instant) -> io::Result<Self> {
        let (local, remote) = match routers {
            Routers::InProcess(sink) => (Some((None, sink)), None),
            Routers::Remote(config) => (None, Some(config)),
            Routers::Both { node, local, remote } => (Some((Some(node), local)), Some(remote)),
        };
        let links = remote.map(|config| RemoteLinks::new(config, id, seed, now)).transpose()?;
        Ok(Self { local, links, waiting: BTreeMap::new() })
    }

    /// Returns a descriptor that is readable when [`RouterPort::turn`] has work to do; `None` without links.
    pub fn as_fd(&self) -> Option<BorrowedFd<'_>> {
        self.links.as_ref().map(RemoteLinks::as_fd)
    }

    /// Returns the inputs that arrived on the links.
    pub fn turn(&mut self, now: Instant) -> Vec<LoopInput> {
        self.links.as_mut().map(|links| links.turn(now)).unwrap_or_default()
    }

    /// Queues a message for a node.
    pub fn push(&mut self, node: NodeId, message: ToRouter) {
        self.waiting.entry(node).or_default().push(message);
    }

    /// Returns the nodes that accept messages at present.
    pub(crate) fn reachable(&self) -> Vec<NodeId> {
        let local = self.local.as_ref().and_then(|(local, _)| *local);
        let linked = self.links.iter().flat_map(RemoteLinks::established).map(|(node, _)| node);
        let has_room =
            |node: &NodeId| self.waiting.get(node).is_none_or(|queue| queue.len() <= CONGESTED_MESSAGES);
        local.into_iter().chain(linked).filter(has_room).collect()
    }

    /// Returns the address of this machine on a link to another one, or else the loopback address.
    pub(crate) fn machine(&self) -> IpAddr {
        let links = self.links.iter().flat_map(RemoteLinks::established);
        let mut own = links.filter_map(|(_, link)| Some(link.local_address()?.ip().to_canonical()));
        own.find(|address| !address.is_loopback()).unwrap_or(Ipv4Addr::LOCALHOST.into())
    }

    /// Discards the messages for a node that is down. The state machine fails their requests.
    pub fn forget(&mut self, node: NodeId) {
        self.waiting.remove(&node);
    }

    /// Handles a node's list of the nodes in the cluster.
    pub fn update_nodes(&mut self, now: Instant, by: NodeId, nodes: Vec<(NodeId, SocketAddr)>) {
        let local = self.local.as_ref().and_then(|(local, _)| *local);
        if let Some(links) = &mut self.links {
            links.update_nodes(now, by, nodes, local);
        }
    }

    /// Sends queued messages until the routers accept no more.
    pub fn flush(&mut self, now: Instant) {
        let local = &mut self.local;
        let links = &mut self.links;
        self.waiting.retain(|&node, messages| {
            let batch = std::mem::take(messages);
            let outcome = match (local.as_mut(), links.as_mut()) {
                (Some((local, sink)), _) if local.is_none_or(|local| local == node) => sink.send(node, batch),
                (_, Some(links)) => links.send(node, batch),
                // The node is unknown. Discard the messages; their requests time out.
                (_, None) => Ok(()),
            };
            if let Err(Full(batch)) = outcome {
                *messages = batch;
            }
            !messages.is_empty()
        });
        if let Some(links) = links {
            links.flush(now);
        }
    }

    /// Returns whether the caller should stop adding messages.
    pub fn is_congested(&self) -> bool {
        self.waiting.values().map(Vec::len).sum::<usize>() > CONGESTED_MESSAGES
    }

    /// Returns when the next turn is due.
    pub fn poll_timeout(&self, now: Instant) -> Option<Instant> {
        let retry = (!self.waiting.is_empty()).then(|| now + CONGESTED_RETRY);
        let links = self.links.as_ref().and_then(|links| links.poll_timeout(now));
        [retry, links].into_iter().flatten().min()
    }
}
