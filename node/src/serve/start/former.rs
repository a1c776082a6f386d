//! Finds out whether a node without data is a member of a running cluster, and so has lost its disk.
//!
//! ```text
//!   asks the addresses in its settings ─ none has a registry ─► waits for a member to dial it, and asks that one
//!                  └───────────────► the registry lists this node ◄───────────────┘
//! ```
//!
//! Settings describe the first start. The nodes that they name may have left since, and a restore has another epoch.

use std::net::{SocketAddr, TcpListener};
use std::time::{Duration, Instant};

use throng_runtime::tls::{PeerKind, PeerTls};
use throng_runtime::{
    Accepted, FrameLink, Interest, LinkEvent, ListenOptions, PeerAddress, Poller, accept, listen,
};
use throng_wire::link::{GatewayId, ToGateway};
use throng_wire::peer::{PeerFrame, PeerHello, PeerRole};
use throng_wire::{Epoch, NodeId, ShardId};

use super::contact::{Contact, LIMITS, ask_each};
use super::facts::ClusterFacts;
use super::join::Enrolled;
use super::links::other_nodes;
use crate::error::Failure;
use crate::random::random_u64;
use crate::settings::config::Config;

/// How long a node waits to be dialled: twice the longest pause between two dials of a member.
const LISTEN: Duration = throng_router::limits::DIAL_LIMITS.backoff_max.saturating_mul(2);

/// The epoch of a cluster that was never restored.
pub(crate) const FOUNDING_EPOCH: Epoch = Epoch(1);

/// What a router knows about its cluster.
pub(super) struct Roster {
    pub(super) facts: ClusterFacts,
    /// Empty if the router has no registry.
    pub(super) nodes: Vec<(NodeId, SocketAddr)>,
    /// Whether it knows the leader of a shard.
    has_leader: bool,
}

/// Returns this node's place in the cluster that it belongs to, if it finds one.
///
/// # Errors
/// [`Failure::Config`] if another process runs with this node's number.
pub(crate) fn find(config: &Config, tls: Option<&PeerTls>) -> Result<Option<Enrolled>, Failure> {
    let Some(Roster { facts, nodes, .. }) = search(config, tls) else { return Ok(None) };
    let Some(&(node, address)) = nodes.iter().find(|row| is_own(config, tls, row)) else { return Ok(None) };
    if contact(address, tls)
        .and_then(|mut contact| contact.greet())
        .is_ok_and(|(other, theirs)| other == node && theirs.id == facts.id)
    {
        return Err(Failure::Config(format!(
            "node {node} is running at {address}; a new node needs a new number"
        )));
    }
    let others = nodes.into_iter().filter(|(other, _)| *other != node);
    let peers: Vec<_> = others.map(|(node, address)| (node, address.into())).collect();
    tracing::warn!(
        "node {node} is a member of a running cluster, but has no data; the other nodes bring it up to date"
    );
    Ok(Some(Enrolled { node, facts, peers, has_lost_disk: true }))
}

/// Whether this node belongs to a cluster that was restored and works. `--await-restore` is then left from that restore.
/// This does not use the peer port, which the node needs as soon as a restore ends.
pub(crate) fn is_restored_already(config: &Config, tls: Option<&PeerTls>) -> bool {
    newest_roster(config, tls).is_some_and(|Roster { facts, nodes, has_leader }| {
        facts.epoch != FOUNDING_EPOCH && has_leader && nodes.iter().any(|row| is_own(config, tls, row))
    })
}

/// A node without a configured number is on loopback, and is known by its address.
fn is_own(config: &Config, tls: Option<&PeerTls>, &(node, address): &(NodeId, SocketAddr)) -> bool {
    match tls.map(|tls| tls.name().kind) {
        Some(PeerKind::Node(certified)) => node == certified,
        _ if config.is_numbered || !config.peers.is_empty() => node == config.node,
        _ => address == config.peer_listen,
    }
}

impl Roster {
    fn is_of(&self, config: &Config) -> bool {
        config.cluster.is_none_or(|id| id == self.facts.id)
    }
}

/// Asks the addresses in the settings.
fn newest_roster(config: &Config, tls: Option<&PeerTls>) -> Option<Roster> {
    let founders = other_nodes(config).into_iter().map(|(_, address)| address);
    let addresses: Vec<PeerAddress> = founders.chain(config.join.iter().cloned()).collect();
    let answers = ask_each(&addresses, |address| ask(address, tls)).into_iter().flatten();
    // Numbers only rise, so the highest one marks the newest registry.
    answers
        .filter(|roster| roster.is_of(config))
        .max_by_key(|roster| roster.nodes.iter().map(|(node, _)| *node).max())
}

/// Looks for a registry of this node's cluster.
fn search(config: &Config, tls: Option<&PeerTls>) -> Option<Roster> {
    match newest_roster(config, tls) {
        Some(roster) if !roster.nodes.is_empty() => Some(roster),
        Some(roster) if roster.facts.epoch == FOUNDING_EPOCH => None, // the cluster is being founded
        _ if config.peer_listen.port() == 0 => None,                  // no member knows where to dial
        _ => {
            let deadline = Instant::now() + LISTEN;
            let listener = listen(config.peer_listen, ListenOptions::default()).ok()?;
            let callers = core::iter::from_fn(|| next_caller(&listener, tls, deadline));
            callers
                .filter_map(|address| ask(address, tls).ok())
                .filter(|roster| roster.is_of(config))
                .find(|roster| !roster.nodes.is_empty())
        }
    }
}

/// Contacts a router as a gateway would, which changes nothing in the cluster.
fn contact(address: SocketAddr, tls: Option<&PeerTls>) -> Result<Contact, Failure> {
    Contact::new(address, tls, PeerRole::Gateway(GatewayId(random_u64()?)), "a node that is starting")
}

pub(super) fn ask(address: SocketAddr, tls: Option<&PeerTls>) -> Result<Roster, Failure> {
    let mut contact = contact(address, tls)?;
    let (_, facts) = contact.greet()?;
    let mut roster = Roster { facts, nodes: Vec::new(), has_leader: false };
    loop {
        let LinkEvent::Frame(PeerFrame::ToGateway(messages)) = contact.next_event()? else { continue };
        for message in messages {
            if let ToGateway::Nodes { nodes } = message {
                roster.nodes = nodes;
            } else if let ToGateway::Leads { shards } = message {
                roster.has_leader |= shards.iter().any(|(_, leader, _)| leader.is_some());
                // The loop with the first shard sends the nodes before the leaders, if it knows any.
                if shards.first().is_some_and(|(shard, ..)| *shard == ShardId(0)) {
                    return Ok(roster);
                }
            }
        }
    }
}

/// Returns the peer address of the next node that dials, or `None` at the deadline.
fn next_caller(listener: &TcpListener, tls: Option<&PeerTls>, deadline: Instant) -> Option<SocketAddr> {
    let mut poller = Poller::new().ok()?;
    poller.register(listener, u64::MAX, Interest::Read).ok()?;
    let mut links = Vec::new();
    let mut ready = Vec::new();
    loop {
        poller.wait(&mut ready, Some(deadline.checked_duration_since(Instant::now())?)).ok()?;
        if let Ok(Accepted::Connection(stream, from)) = accept(listener) {
            links.push((
                FrameLink::new(stream, tls.map(PeerTls::accept).transpose().ok()?, LIMITS.link),
                from,
            ));
        }
        let mut caller = None;
        links.retain_mut(|(link, from)| {
            let read = link.read(|payload| caller = caller.or_else(|| address_in_hello(payload, *from)));
            read.and_then(|()| link.flush()).and_then(|()| link.watch(&poller, 0)).is_ok()
        });
        if caller.is_some() {
            return caller;
        }
    }
}

fn address_in_hello(payload: &[u8], from: SocketAddr) -> Option<SocketAddr> {
    let Ok(Some(PeerFrame::Hello(PeerHello { address: Some(said), .. }))) = PeerFrame::decode(payload) else {
        return None;
    };
    Some(if said.ip().is_unspecified() {
        SocketAddr::new(from.ip().to_canonical(), said.port())
    } else {
        said
    })
}
