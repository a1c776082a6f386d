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
use throng_runtime::tls::{Expected, PeerTls};
use throng_runtime::{ConnectOptions, FrameLink, LinkError, LinkLimits, PeerAddress, Poller, connect};
use throng_wire::code::ClientRule;
use throng_wire::link::{GatewayId, ToGateway};
use throng_wire::peer::{PeerFrame, PeerHello, PeerRole, PeerVersions, RouterMessage};
use throng_wire::{Epoch, NodeId, ServerTs};

use super::facts::ClusterFacts;
use crate::error::Failure;
use crate::random::{random_id, random_u64};

const TIMEOUT: Duration = Duration::from_secs(5);

/// How long a new node retries while the cluster has no leader.
pub(crate) const UNAVAILABLE_MAX: Duration = Duration::from_secs(15);

/// Pause between two attempts.
const AGAIN: Duration = Duration::from_millis(200);

/// Pause between two attempts of a gateway, and between two warnings that it waits.
const DISCOVER_AGAIN: Duration = Duration::from_secs(1);
const REPORT_EVERY: Duration = Duration::from_secs(30);

/// Frames may be large enough for the list of all nodes.
const LIMITS: LinkLimits = LinkLimits { frame_max: 256 * 1024, outgoing_max: 4096 };

/// File in the data directory with the random id of a joining node. If the node asks again, this id gets it the same
/// number.
pub(crate) const JOIN_FILE: &str = "JOIN";

/// Queries all routers at once, and returns the facts about their cluster and the numbers of those that answer. The
/// gateway learns of the others from their lists of nodes. Waits while none answers, so that the processes of a cluster
/// can start in any order.
///
/// # Errors
/// [`Failure::Runtime`] if the routers belong to different clusters, [`Failure::Config`] if one of them refuses this
/// gateway permanently.
pub(crate) async fn discover(
    addresses: &[PeerAddress],
    tls: Option<&PeerTls>,
) -> Result<Discovered, Failure> {
    let mut reported: Option<Instant> = None;
    loop {
        match ask_all(addresses, tls)? {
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
    let ask = |address: &PeerAddress| {
        let role = PeerRole::Gateway(GatewayId(random_u64()?));
        at_any(address, |address| {
            let hello = Asking::begin(address, tls)?.greet(role, "a gateway that wants to join")?;
            facts_of(address, &hello)
        })
    };
    let answers: Vec<_> = std::thread::scope(|scope| {
        let asked: Vec<_> = addresses.iter().map(|address| scope.spawn(move || ask(address))).collect();
        asked.into_iter().map(|thread| thread.join().expect("asking does not panic")).collect()
    });
    let (mut nodes, mut failures) = (Vec::<(NodeId, PeerAddress)>::new(), Vec::new());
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

/// Tries all IP addresses that `address` resolves to until one answers.
fn at_any<T>(
    address: &PeerAddress,
    mut ask: impl FnMut(SocketAddr) -> Result<T, Failure>,
) -> Result<T, Failure> {
    let found = address.resolve().map_err(|e| Failure::runtime(format!("cannot resolve {address}"), e))?;
    let mut outcome = Err(Failure::Runtime(format!("{address} has no IP address")));
    for ip in found {
        outcome = ask(ip);
        if !matches!(outcome, Err(Failure::Runtime(_))) {
            break;
        }
    }
    outcome
}

fn facts_of(address: SocketAddr, hello: &PeerHello) -> Result<(NodeId, ClusterFacts), Failure> {
    let PeerRole::Node(node) = hello.role else {
        return Err(Failure::Runtime(format!("{address} is a gateway, not a router")));
    };
    Ok((node, ClusterFacts { id: hello.cluster, shards: hello.shards, epoch: hello.epoch }))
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
    let mut asking = Asking::begin(address, tls)?;
    let hello = asking.greet(PeerRole::Node(NodeId(0)), "a node that wants to join")?;
    let (asked, facts) = facts_of(address, &hello)?;
    let command = MetaCommand::Register { number, node: node.clone() };
    let command = write_entry(&[command], ServerTs(0));
    asking.say(&PeerFrame::Router(RouterMessage::Meta { ticket: TICKET, command }));
    let mut peers = Vec::new();
    loop {
        match asking.receive()? {
            PeerFrame::ToGateway(messages) => {
                for message in messages {
                    if let ToGateway::Nodes { nodes } = message {
                        peers = nodes;
                    }
                }
            }
            PeerFrame::Router(RouterMessage::MetaAnswer { ticket: TICKET, answer }) => {
                return match read_answer(&answer) {
                    Some(Ok(MetaDone::Registered(node))) => {
                        peers.retain(|(other, _)| ![node, asked].contains(other));
                        peers.push((asked, address));
                        let peers = peers.into_iter().map(|(node, address)| (node, address.into())).collect();
                        Ok(Ok(Enrolled { node, facts, peers }))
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

/// A blocking link for a single request.
struct Asking {
    address: SocketAddr,
    link: FrameLink,
    poller: Poller,
    heard: std::collections::VecDeque<PeerFrame>,
    deadline: Instant,
}

impl Asking {
    fn begin(address: SocketAddr, tls: Option<&PeerTls>) -> Result<Self, Failure> {
        let failed = |e: std::io::Error| Failure::runtime(format!("no router answers at {address}"), e);
        let session = tls.map(|tls| tls.dial(Expected::AnyNode)).transpose();
        let session = session.map_err(|e| failed(std::io::Error::other(e)))?;
        let stream = connect(address, ConnectOptions::default()).map_err(failed)?;
        let link = FrameLink::new(stream, session, LIMITS);
        let poller = Poller::new().map_err(failed)?;
        // The socket becomes writable when the connect has finished.
        poller.register(&link, 0, throng_runtime::Interest::Both).map_err(failed)?;
        let deadline = Instant::now() + TIMEOUT;
        Ok(Self { address, link, poller, heard: std::collections::VecDeque::new(), deadline })
    }

    fn say(&mut self, frame: &PeerFrame) {
        self.link.queue(|out| frame.encode(out)).expect("a new link has room");
    }

    /// Exchanges handshake messages and returns the one of the other side.
    fn greet(&mut self, role: PeerRole, name: &str) -> Result<PeerHello, Failure> {
        self.say(&PeerFrame::Hello(PeerHello {
            versions: PeerVersions::OURS,
            role,
            cluster: [0; 16],
            shards: 0,
            epoch: Epoch(0),
            node_name: name.into(),
            address: None,
        }));
        match self.receive()? {
            PeerFrame::HelloAck(hello) => Ok(hello),
            PeerFrame::Refused(refused) => {
                let text = format!("{} refused: {}", self.address, refused.reason);
                Err(match refused.code.rule() {
                    ClientRule::Retry => Failure::Runtime(text),
                    _ => Failure::Config(text), // a retry does not help
                })
            }
            _ => Err(Failure::Runtime(format!("{} sent an unexpected reply to the handshake", self.address))),
        }
    }

    /// Waits for the next frame.
    fn receive(&mut self) -> Result<PeerFrame, Failure> {
        self.wait().map_err(|error| {
            let (address, reason) = (self.address, error.chain());
            match error {
                LinkError::Frame(_) | LinkError::Tls(_) | LinkError::UnexpectedTls => {
                    Failure::Runtime(format!("{address} did not complete the peer handshake: {reason}"))
                }
                LinkError::Closed | LinkError::Io(_) => {
                    Failure::runtime(format!("no router answers at {address}"), reason)
                }
            }
        })
    }

    fn wait(&mut self) -> Result<PeerFrame, LinkError> {
        let mut events = Vec::new();
        loop {
            if let Some(frame) = self.heard.pop_front() {
                return Ok(frame);
            }
            self.link.flush()?;
            self.poller.modify(&self.link, 0, self.link.interest()).map_err(LinkError::Io)?;
            let left = self.deadline.saturating_duration_since(Instant::now());
            if left.is_zero() {
                return Err(LinkError::Io(std::io::ErrorKind::TimedOut.into()));
            }
            self.poller.wait(&mut events, Some(left)).map_err(LinkError::Io)?;
            if events.is_empty() {
                continue;
            }
            self.link.stream().connected().map_err(LinkError::Io)?;
            let (heard, mut malformed) = (&mut self.heard, None);
            let outcome = self.link.read(|payload| match PeerFrame::decode(payload) {
                Ok(frame) => heard.extend(frame),
                Err(error) => malformed = Some(error),
            });
            if let Some(error) = malformed {
                return Err(LinkError::Frame(error));
            }
            if self.heard.is_empty() {
                outcome?;
            }
        }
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
