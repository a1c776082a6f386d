//! Single exchanges with the routers of a cluster, before this process has links of its own.

use std::net::SocketAddr;
use std::time::Duration;

use throng_runtime::tls::{Expected, PeerTls};
use throng_runtime::{
    Clock, DialConfig, DialError, DialLimits, DialledLink, Founding, LinkError, LinkEvent, LinkLimits,
    PeerAddress, Poller, Redial, Route,
};
use throng_wire::peer::{PeerHello, PeerRole, PeerVersions};
use throng_wire::{Epoch, NodeId};

use super::facts::ClusterFacts;
use crate::error::Failure;

/// Time for one exchange with a router, from the connect to the last answer.
const TIMEOUT: Duration = Duration::from_secs(5);

pub(super) const LIMITS: DialLimits = DialLimits {
    // Frames may be large enough for the list of all nodes.
    link: LinkLimits { frame_max: 256 * 1024, outgoing_max: 4096 },
    hello_timeout: TIMEOUT,
    // A router accepts no pings from a node that has yet to join.
    ping_every: Duration::MAX,
    silent_after: TIMEOUT,
    silence_max: TIMEOUT,
    backoff_max: TIMEOUT,
    redial: Redial::Patient,
};

/// Asks all addresses at once, and returns the answers in their order.
pub(super) fn ask_each<T: Send>(
    addresses: &[PeerAddress],
    ask: impl Fn(SocketAddr) -> Result<T, Failure> + Sync,
) -> Vec<Result<T, Failure>> {
    std::thread::scope(|scope| {
        let ask = &ask;
        let asked: Vec<_> =
            addresses.iter().map(|address| scope.spawn(move || at_any(address, ask))).collect();
        asked.into_iter().map(|thread| thread.join().expect("asking does not panic")).collect()
    })
}

/// Tries all IP addresses that `address` resolves to until one answers.
pub(super) fn at_any<T>(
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

/// A blocking link for a single exchange with a router of a cluster that this process does not know yet.
pub(super) struct Contact {
    address: SocketAddr,
    pub(super) link: DialledLink,
    poller: Poller,
    clock: Clock,
    deadline: throng_base::Instant,
}

impl Contact {
    pub(super) fn new(
        address: SocketAddr,
        tls: Option<&PeerTls>,
        role: PeerRole,
        name: &str,
    ) -> Result<Self, Failure> {
        let hello = PeerHello {
            versions: PeerVersions::OURS,
            role,
            cluster: [0; 16],
            shards: 0,
            epoch: Epoch(0),
            founded: None,
            node_name: name.into(),
            address: None,
            first_shard: throng_wire::ShardId(0),
        };
        let config =
            DialConfig { hello, founding: Founding::learned(), tls: tls.cloned(), limits: LIMITS, seed: 0 };
        let clock = Clock::new();
        let route = Route::new(vec![address.into()]);
        let link = DialledLink::new(config, Expected::FirstContact, route, 0, clock.now());
        let poller = Poller::new().map_err(|e| failure(address, DialError::Start(e)))?;
        Ok(Self { address, link, poller, clock, deadline: clock.now() + TIMEOUT })
    }

    /// Exchanges hellos, and returns the router's number and the facts about its cluster.
    pub(super) fn greet(&mut self) -> Result<(NodeId, ClusterFacts), Failure> {
        loop {
            if let LinkEvent::Up(PeerHello { role: PeerRole::Node(node), cluster, shards, epoch, .. }) =
                self.next_event()?
            {
                return Ok((
                    node,
                    ClusterFacts { id: cluster, shards, epoch, founding: Founding::learned() },
                ));
            }
        }
    }

    /// Sends what is queued and waits for an event. The end of the link is an error.
    pub(super) fn next_event(&mut self) -> Result<LinkEvent, Failure> {
        let mut ready = Vec::new();
        self.link.flush(self.clock.now(), &self.poller);
        let error = loop {
            match self.link.poll_event() {
                Some(LinkEvent::Down { error, .. }) => break error,
                Some(event) => return Ok(event),
                None if self.clock.now() >= self.deadline => break DialError::Timeout,
                None => {}
            }
            let left = self.link.poll_timeout().min(self.deadline).since(self.clock.now());
            if let Err(error) = self.poller.wait(&mut ready, Some(left)) {
                break LinkError::Io(error).into();
            }
            match ready.first() {
                Some(event) => self.link.handle_ready(self.clock.now(), event, &self.poller),
                None => self.link.handle_timeout(self.clock.now(), &self.poller),
            }
        };
        Err(failure(self.address, error))
    }
}

/// Describes a failed exchange. Only [`Failure::Runtime`] is worth a retry.
fn failure(address: SocketAddr, error: DialError) -> Failure {
    let text = match &error {
        DialError::Refused(refused) => format!("{address} refused: {}", refused.reason),
        DialError::Mismatch(hello) if !matches!(hello.role, PeerRole::Node(_)) => {
            format!("{address} is a gateway, not a router")
        }
        DialError::Mismatch(_) | DialError::Unexpected => {
            format!("{address} sent an unexpected reply to the handshake")
        }
        DialError::Link(LinkError::Frame(_) | LinkError::Tls(_) | LinkError::UnexpectedTls) => {
            format!("{address} did not complete the peer handshake (is that its peer port?): {error}")
        }
        DialError::Link(LinkError::Closed | LinkError::Io(_)) => {
            format!("no router answers at {address}: {error}")
        }
        DialError::Start(error) => format!("no router answers at {address}: {error}"),
        DialError::Timeout => format!("no router answers at {address}: the link failed: timed out"),
    };
    if error.is_permanent_refusal() { Failure::Config(text) } else { Failure::Runtime(text) }
}
