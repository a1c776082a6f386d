//! The first contact with a running cluster. A gateway-only process learns the cluster and the node number of each
//! router. A new node is assigned its number.
//!
//! ```text
//!   gateway  ── HELLO (gateway) ──► each router      ◄── HELLO_ACK: cluster, shards, epoch, node
//!   node     ── HELLO (node 0) ───► one router       ◄── HELLO_ACK
//!            ── Register ─────────►                  ◄── the list of nodes, the assigned number
//! ```

use std::net::SocketAddr;
use std::path::Path;
use std::time::{Duration, Instant};

use throng_router_core::meta::{
    JoinId, MetaCommand, MetaDone, MetaError, MetaRefused, Registration, read_answer, write_entry,
};
use throng_runtime::tls::PeerTls;
use throng_runtime::{LinkEvent, PeerAddress};
use throng_wire::link::{GatewayId, ToGateway};
use throng_wire::peer::{PeerFrame, PeerRole, RouterMessage};
use throng_wire::{NodeId, ServerTs};

use super::contact::{Contact, ask_each, at_any};
use super::facts::ClusterFacts;
use crate::error::Failure;
use crate::random::{random_id, random_u64};
use crate::settings::config::Config;

/// How long a new node retries while the cluster has no leader.
pub(crate) const UNAVAILABLE_MAX: Duration = Duration::from_secs(15);

/// Pause between two attempts.
const AGAIN: Duration = Duration::from_millis(200);

/// Pause between two attempts of a gateway, and between two warnings that it waits.
const DISCOVER_AGAIN: Duration = Duration::from_secs(1);
const REPORT_EVERY: Duration = Duration::from_secs(30);

/// File in the data directory with the random id of a joining node. If the node asks again, this id gets it the same
/// number.
pub(crate) const JOIN_FILE: &str = "JOIN";

/// Queries all routers at once, and returns the facts about their cluster and the numbers of those that answer. The
/// gateway learns of the others from their lists of nodes. Waits while none answers, so that the processes of a cluster
/// can start in any order.
///
/// # Errors
/// [`Failure::Runtime`] if the routers belong to different clusters, [`Failure::Config`] if one of them refuses this
/// gateway permanently or has its number.
pub(crate) async fn discover(config: &Config, tls: Option<&PeerTls>) -> Result<Discovered, Failure> {
    let mut reported: Option<Instant> = None;
    loop {
        // The resolver and the links block, and this thread also answers health checks.
        let addresses = config.join.clone();
        let tls = tls.cloned();
        let asked = tokio::task::spawn_blocking(move || ask_all(&addresses, tls.as_ref()));
        match asked.await.expect("asking does not panic")? {
            Ok((_, nodes)) if config.is_numbered && nodes.iter().any(|(node, _)| *node == config.node) => {
                let sentence = format!(
                    "node_id: a node of the cluster has the number {}; a gateway needs its own",
                    config.node
                );
                return Err(Failure::Config(sentence));
            }
            Ok(discovered) => return Ok(discovered),
            Err(failure) if reported.is_none_or(|at| at.elapsed() >= REPORT_EVERY) => {
                tracing::warn!(%failure, "waiting for a router");
                reported = Some(Instant::now());
            }
            Err(_) => {}
        }
        tokio::time::sleep(DISCOVER_AGAIN).await;
    }
}

type Discovered = (ClusterFacts, Vec<(NodeId, PeerAddress)>);

/// One attempt of [`discover`]. The inner error is one that may pass.
fn ask_all(addresses: &[PeerAddress], tls: Option<&PeerTls>) -> Result<Result<Discovered, Failure>, Failure> {
    let answers = ask_each(addresses, |address| {
        let role = PeerRole::Gateway(GatewayId(random_u64()?));
        Contact::new(address, tls, role, "a gateway that wants to join")?.greet()
    });
    let mut nodes = Vec::<(NodeId, PeerAddress)>::new();
    let mut failures = Vec::new();
    let mut facts: Option<ClusterFacts> = None;
    for (address, answer) in addresses.iter().zip(answers) {
        match answer {
            Ok((node, found)) => {
                let known = facts.get_or_insert(found.clone());
                if (known.id, known.shards, known.epoch) != (found.id, found.shards, found.epoch) {
                    let first = &nodes[0].1;
                    return Err(Failure::Runtime(format!(
                        "{address} and {first} belong to different clusters"
                    )));
                }
                nodes.push((node, address.clone()));
            }
            Err(failure @ Failure::Runtime(_)) => failures.push(failure),
            Err(failure) => return Err(failure),
        }
    }
    let Some(facts) = facts else {
        return failures.into_iter().next().map(Err).ok_or_else(|| Failure::Config("--join is empty".into()));
    };
    failures.iter().for_each(|failure| tracing::warn!(%failure, "starting without a router"));
    Ok(Ok((facts, nodes)))
}

/// The cluster's answer to a joining node.
#[derive(Clone, Debug)]
pub(crate) struct Enrolled {
    /// Number assigned to the node.
    pub(crate) node: NodeId,
    /// Facts about the cluster.
    pub(crate) facts: ClusterFacts,
    /// The other nodes and their peer addresses.
    pub(crate) peers: Vec<(NodeId, PeerAddress)>,
    /// Whether the node was a member already, and has lost its data.
    pub(crate) has_lost_disk: bool,
}

/// Whether the process has begun its cluster as a single node.
pub(crate) fn is_alone(config: &Config) -> bool {
    let has_others = config.peers.len() > 1 || joins(config);
    config.router && !has_others
}

/// Registers a node at the first address that answers. The same node always gets the same number. Retries for up to
/// `patience` while the cluster has no leader.
///
/// # Errors
/// [`Failure::Runtime`] if no address answers or the cluster refuses for now, [`Failure::Config`] if it refuses
/// permanently, for example because the node has left.
pub(crate) fn enroll(
    addresses: &[PeerAddress],
    tls: Option<&PeerTls>,
    number: Option<NodeId>,
    node: &Registration,
    patience: Duration,
) -> Result<Enrolled, Failure> {
    let deadline = Instant::now() + patience;
    let mut why = Failure::Config("--join is empty".into());
    loop {
        for address in addresses {
            match at_any(address, |address| enroll_at(address, tls, number, node)) {
                Ok(Ok(enrolled)) => return Ok(enrolled),
                // A new cluster is still being founded, which takes only moments.
                Ok(Err(error @ MetaError::Refused(MetaRefused::Founding))) => {
                    why = Failure::Runtime(format!("{address} refused: {error}"));
                }
                Ok(Err(MetaError::Refused(refused))) => {
                    return Err(Failure::Runtime(format!("{address} refused: {refused}")));
                }
                Ok(Err(error @ MetaError::Unavailable)) => {
                    why = Failure::Runtime(format!("{address}: {error}"))
                }
                Err(refused @ Failure::Config(_)) => return Err(refused),
                Err(failure) => why = failure,
            }
        }
        if Instant::now() >= deadline {
            return Err(why);
        }
        std::thread::sleep(AGAIN);
    }
}

fn enroll_at(
    address: SocketAddr,
    tls: Option<&PeerTls>,
    number: Option<NodeId>,
    node: &Registration,
) -> Result<Result<Enrolled, MetaError>, Failure> {
    const TICKET: u64 = 1;
    let mut contact = Contact::new(address, tls, PeerRole::Node(NodeId(0)), "a node that wants to join")?;
    let (asked, facts) = contact.greet()?;
    let command = MetaCommand::Register { number, node: node.clone() };
    let command = write_entry(&[command], ServerTs(0));
    // If the link has already ended, the next event reports why.
    let _ = contact.link.send(&PeerFrame::Router(RouterMessage::Meta { ticket: TICKET, command }));
    let mut peers = Vec::new();
    loop {
        match contact.next_event()? {
            LinkEvent::Frame(PeerFrame::ToGateway(messages)) => {
                for message in messages {
                    if let ToGateway::Nodes { nodes } = message {
                        peers = nodes;
                    }
                }
            }
            LinkEvent::Frame(PeerFrame::Router(RouterMessage::MetaAnswer { ticket: TICKET, answer })) => {
                return match read_answer(&answer) {
                    Some(Ok(MetaDone::Registered(node))) => {
                        peers.retain(|(other, _)| ![node, asked].contains(other));
                        peers.push((asked, address));
                        let peers = peers.into_iter().map(|(node, address)| (node, address.into())).collect();
                        Ok(Ok(Enrolled { node, facts, peers, has_lost_disk: false }))
                    }
                    Some(Err(error)) => Ok(Err(error)),
                    Some(Ok(_)) | None => Err(Failure::Runtime(format!(
                        "{address} sent an unexpected reply to the join request"
                    ))),
                };
            }
            _ => {}
        }
    }
}

/// Whether this node joins a cluster, or has joined one.
pub(crate) fn joins(config: &Config) -> bool {
    !config.join.is_empty() || config.data_dir.join(JOIN_FILE).exists()
}

/// Returns the random id of this node, which is created on first use and stored in the data directory.
///
/// # Errors
/// [`Failure::Runtime`] if the file cannot be read or written.
pub(crate) fn join_id(data_dir: &Path) -> Result<JoinId, Failure> {
    let path = data_dir.join(JOIN_FILE);
    let failed = |e: std::io::Error| Failure::runtime(format!("cannot use {}", path.display()), e);
    match std::fs::read_to_string(&path) {
        Ok(text) => crate::settings::config::cluster_id(text.trim()).map(JoinId).map_err(|_| {
            Failure::Runtime(format!("{} is damaged; remove it to join as a new node", path.display()))
        }),
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => {
            let id = random_id()?;
            throng_runtime::create_private_dir(data_dir).map_err(failed)?;
            let temporary = path.with_extension("tmp");
            std::fs::write(&temporary, format!("{}\n", throng_wire::ChannelId(id))).map_err(failed)?;
            std::fs::rename(&temporary, &path).map_err(failed)?;
            Ok(JoinId(id))
        }
        Err(error) => Err(failed(error)),
    }
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::PermissionsExt;

    use super::*;

    #[test]
    fn the_data_directory_of_a_node_that_joins_is_private_and_keeps_its_id() {
        let place = tempfile::tempdir().expect("a directory");
        let data_dir = place.path().join("data");
        let id = join_id(&data_dir).expect("created");
        let mode = std::fs::metadata(&data_dir).expect("there").permissions().mode();
        assert_eq!(mode & 0o777, 0o700);
        assert_eq!(join_id(&data_dir).expect("read"), id);
    }
}
