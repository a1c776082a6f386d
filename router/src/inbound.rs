//! Connections to the peer port: other nodes, and gateways of other processes. The first loop accepts them, and passes
//! each to its loop after the hello.

use std::net::{SocketAddr, TcpListener};
use std::time::Duration;

use bytes::Bytes;
use throng_base::{Instant, Key, Slab};
use throng_router_core::loops::{LoopId, Loops};
use throng_router_core::meta::MetaCommand;
use throng_router_core::{Admission, Membership, PeerMessage};
use throng_runtime::tls::PeerTls;
use throng_runtime::{Accepted, Founding, FrameLink, LinkError, Poller, Stream, accept, wall_clock};
use throng_wire::link::{GatewayId, ToGateway, ToRouter};
use throng_wire::peer::{PeerFrame, PeerHello, PeerRefused, PeerRole, RouterMessage};
use throng_wire::{Code, NodeId, ServerTs};

use crate::greeting::{impostor, is_superseded, join_of, refusal};
use crate::limits::{HELLO_TIMEOUT, INBOUND_MAX, INBOUND_SILENCE_MAX, LINK_LIMITS, UNIDENTIFIED_MAX};
use crate::membership;
use crate::refusals::Refusals;

enum Identity {
    Unknown {
        deadline: Instant,
    },
    Node(NodeId),
    Gateway(GatewayId),
    /// A node without a number, or with one that is unknown here.
    Joining,
}

struct Connection {
    link: FrameLink,
    address: SocketAddr,
    identity: Identity,
    /// The founding that its hello has named.
    founded: Option<ServerTs>,
    /// When something last arrived.
    heard: Instant,
}

impl Connection {
    /// When the connection is closed if nothing arrives.
    fn deadline(&self) -> Instant {
        match self.identity {
            Identity::Unknown { deadline } => deadline,
            Identity::Node(_) | Identity::Gateway(_) | Identity::Joining => self.heard + INBOUND_SILENCE_MAX,
        }
    }
}

/// What arrived on a connection.
pub(crate) enum Arrived {
    /// A node, with the address on which it listens.
    NodeUp(NodeId, Option<SocketAddr>),
    Peer(NodeId, PeerMessage),
    /// A connection that belongs to another loop.
    Moving(LoopId, Box<Moving>),
    GatewayUp(GatewayId, Key),
    Gateway(GatewayId, Key, Vec<ToRouter>),
    GatewayDown(GatewayId, Key),
    /// A request to join: the ticket and the command, which was checked against the node's certificate.
    Join(Key, u64, MetaCommand),
    /// A node of this cluster that is in another history epoch.
    OtherEpoch(NodeId),
    /// A node of the cluster that this node has founded a second time.
    OlderFounding(NodeId),
}

/// A connection on its way to its loop, with the frames that followed its hello.
pub(crate) struct Moving(Connection, Vec<PeerFrame>);

/// The connections of one loop.
pub(crate) struct Inbound {
    /// Only the first loop has it.
    listener: Option<TcpListener>,
    loops: Loops,
    hello: PeerHello,
    pub(crate) founding: Founding,
    /// Our credentials. Without them, links are not encrypted.
    tls: Option<PeerTls>,
    members: Membership,
    /// See [`Membership::admit`]. The loop sets it before a connection is read.
    pub(crate) is_registry_current: bool,
    /// Whether this node was formatted as a founder, and has had no entry or registry since. Its epoch is then only a guess.
    pub(crate) is_blank: bool,
    refusals: Refusals,
    /// Number of messages whose types only newer programs know.
    unknown: u64,
    connections: Slab<Connection>,
}

impl Inbound {
    pub(crate) fn new(
        listener: Option<TcpListener>,
        loops: Loops,
        hello: PeerHello,
        founding: Founding,
        tls: Option<PeerTls>,
        members: Membership,
    ) -> Self {
        let refusals = Refusals::default();
        let connections = Slab::new(INBOUND_MAX);
        Self {
            listener,
            loops,
            hello,
            founding,
            tls,
            members,
            is_registry_current: false,
            is_blank: false,
            refusals,
            unknown: 0,
            connections,
        }
    }

    /// Updates the membership. Closes links of nodes that have left the cluster, those of their gateways, and those
    /// that came from another founding before this node knew its own.
    pub(crate) fn set_members(
        &mut self,
        nodes: impl Iterator<Item = NodeId>,
        last: NodeId,
        arrived: &mut Vec<Arrived>,
    ) {
        self.members.handle_registry(nodes, last);
        self.is_blank = false;
        let has_left = |c: &Connection| {
            let role = match c.identity {
                Identity::Unknown { .. } => return false, // checked when the hello arrives
                Identity::Node(node) => PeerRole::Node(node),
                Identity::Gateway(gateway) => PeerRole::Gateway(gateway),
                Identity::Joining => PeerRole::Node(NodeId(0)),
            };
            let node = membership::node_of(c.link.peer_name(), role);
            node.is_some_and(|node| self.members.admission(node) == Admission::Departed)
        };
        let left = self
            .connections
            .iter()
            .filter(|(_, c)| has_left(c) || !self.founding.accepts(c.founded))
            .map(|(key, _)| key);
        for key in left.collect::<Vec<_>>() {
            self.close(key, arrived);
        }
    }

    /// Number of peers refused since the start.
    pub(crate) fn refused(&self) -> u64 {
        self.refusals.count()
    }

    /// Counts and logs a refused message of a peer whose link stays open.
    pub(crate) fn note_refusal(&mut self, now: Instant, key: Key, reason: &str) {
        if let Some(connection) = self.connections.get(key) {
            self.refusals.add(now, connection.address, reason.into());
        }
    }

    /// Number of messages since the start whose types only newer programs know.
    pub(crate) fn unknown(&self) -> u64 {
        self.unknown
    }

    /// Answers a node that wants to join: first the nodes to connect to, if any, then the outcome.
    pub(crate) fn answer_join(
        &mut self,
        key: Key,
        nodes: Vec<(NodeId, SocketAddr)>,
        ticket: u64,
        answer: Bytes,
        poller: &Poller,
        token: u64,
    ) {
        let Some(connection) = self.connections.get_mut(key) else { return };
        let nodes = PeerFrame::ToGateway(vec![ToGateway::Nodes { nodes }]);
        let answer = PeerFrame::Router(RouterMessage::MetaAnswer { ticket, answer });
        // If the joining node does not receive the answer, it asks again.
        let _ = connection.link.queue(|out| nodes.encode(out));
        let _ = connection.link.queue(|out| answer.encode(out));
        self.flush(key, poller, token, &mut Vec::new());
    }

    /// Accepts waiting connections, at most a few per turn.
    pub(crate) fn accept(&mut self, now: Instant, poller: &Poller, token: impl Fn(Key) -> u64) {
        for _ in 0..64 {
            let Some(listener) = &self.listener else { return };
            match accept(listener) {
                Ok(Accepted::Connection(stream, address)) => {
                    self.limit_unidentified();
                    self.greet(now, stream, address, poller, &token);
                }
                Ok(Accepted::Blocked | Accepted::Exhausted) => return,
                Err(error) => {
                    tracing::error!(%error, "peer listener");
                    return;
                }
            }
        }
    }

    fn greet(
        &mut self,
        now: Instant,
        stream: Stream,
        address: SocketAddr,
        poller: &Poller,
        token: impl Fn(Key) -> u64,
    ) {
        let session = match self.tls.as_ref().map(PeerTls::accept).transpose() {
            Ok(session) => session,
            Err(error) => return tracing::error!(%error, "no TLS session for a peer"),
        };
        let link = FrameLink::new(stream, session, LINK_LIMITS);
        let identity = Identity::Unknown { deadline: now + HELLO_TIMEOUT };
        let Ok(key) =
            self.connections.insert(Connection { link, address, identity, founded: None, heard: now })
        else {
            return tracing::warn!(%address, "peer connection refused: {INBOUND_MAX} are open");
        };
        let connection = self.connections.get_mut(key).expect("inserted just now");
        if connection.link.watch(poller, token(key)).is_err() {
            self.connections.remove(key);
        }
    }

    /// Limits connections that have not identified themselves, since each costs a handshake and a slot. The limit keeps
    /// a flood of them from using the resources of members: the oldest one is dropped.
    fn limit_unidentified(&mut self) {
        let unidentified = self.connections.iter().filter_map(|(key, c)| match c.identity {
            Identity::Unknown { deadline } => Some((deadline, key)),
            Identity::Node(_) | Identity::Gateway(_) | Identity::Joining => None,
        });
        let (count, oldest) =
            unidentified.fold((0, None), |(count, oldest): (usize, Option<(Instant, Key)>), one| {
                (count + 1, Some(oldest.map_or(one, |oldest| if one.0 < oldest.0 { one } else { oldest })))
            });
        if let Some((_, key)) = oldest.filter(|_| count >= UNIDENTIFIED_MAX) {
            self.connections.remove(key);
        }
    }

    /// Closes connections that did not identify themselves in time, and those on which nothing arrives any more.
    pub(crate) fn handle_timeout(&mut self, now: Instant, arrived: &mut Vec<Arrived>) {
        let late = self.connections.iter().filter(|(_, c)| c.deadline() <= now);
        for key in late.map(|(key, _)| key).collect::<Vec<_>>() {
            self.close(key, arrived);
        }
    }

    /// Excludes a pause of this loop from the silence of its peers, because it did not read during the pause.
    pub(crate) fn exclude_pause(&mut self, pause: Duration) {
        let keys: Vec<Key> = self.connections.iter().map(|(key, _)| key).collect();
        for key in keys {
            if let Some(connection) = self.connections.get_mut(key) {
                connection.heard += pause;
            }
        }
    }

    pub(crate) fn poll_timeout(&self) -> Option<Instant> {
        self.connections.iter().map(|(_, c)| c.deadline()).min()
    }

    /// Reads from a connection and reports what arrived. Closes the connection if it is broken or violates the
    /// protocol.
    pub(crate) fn handle_ready(
        &mut self,
        now: Instant,
        key: Key,
        poller: &Poller,
        token: u64,
        arrived: &mut Vec<Arrived>,
    ) {
        let Some(connection) = self.connections.get_mut(key) else { return };
        connection.heard = now;
        let mut frames = Vec::new();
        let mut malformed = None;
        let mut unknown = 0;
        let read = connection.link.read(|payload| match PeerFrame::decode(payload) {
            Ok(Some(frame)) => frames.push(frame),
            Ok(None) => unknown += 1,
            Err(error) => malformed = Some(error),
        });
        self.unknown += unknown;
        let mut keep = malformed.is_none();
        let mut frames = frames.into_iter();
        while keep && let Some(frame) = frames.next() {
            let owner = if let PeerFrame::Hello(hello) = &frame { Some(self.owner(hello)) } else { None };
            keep = self.handle_frame(now, key, frame, arrived);
            match owner.filter(|_| keep) {
                Some(LoopId::FIRST) => self.report_gateway(key, arrived),
                Some(owner) => return self.release(key, owner, frames.collect(), poller, arrived),
                None => {}
            }
        }
        if let Some(error) = malformed {
            tracing::warn!(?error, "malformed peer frame, closing the link");
        }
        // A link that was simply closed does not count as a refusal.
        if let Err(error @ (LinkError::Tls(_) | LinkError::UnexpectedTls | LinkError::Frame(_))) = &read
            && let Some(connection) = self.connections.get(key)
        {
            self.refusals.add(now, connection.address, error.to_string());
        }
        self.flush(key, poller, token, arrived);
        if !keep || read.is_err() {
            self.close(key, arrived);
        }
    }

    /// The loop for a peer's link. All links of one gateway have the same, so that a new one replaces the old one.
    fn owner(&self, hello: &PeerHello) -> LoopId {
        match hello.role {
            PeerRole::Node(NodeId(0)) | PeerRole::Unknown => LoopId::FIRST,
            PeerRole::Node(_) => self.loops.of_shard(hello.first_shard),
            PeerRole::Gateway(gateway) => LoopId((gateway.0 % self.loops.count() as u64) as usize),
        }
    }

    fn report_gateway(&self, key: Key, arrived: &mut Vec<Arrived>) {
        if let Some(Connection { identity: Identity::Gateway(gateway), .. }) = self.connections.get(key) {
            arrived.push(Arrived::GatewayUp(*gateway, key));
        }
    }

    fn release(
        &mut self,
        key: Key,
        to: LoopId,
        frames: Vec<PeerFrame>,
        poller: &Poller,
        arrived: &mut Vec<Arrived>,
    ) {
        if let Some(mut connection) = self.connections.remove(key)
            && connection.link.unwatch(poller).is_ok()
        {
            arrived.push(Arrived::Moving(to, Box::new(Moving(connection, frames))));
        }
    }

    /// Keeps a connection that the first loop has accepted.
    pub(crate) fn adopt(
        &mut self,
        now: Instant,
        Moving(connection, frames): Moving,
        poller: &Poller,
        token: impl Fn(Key) -> u64,
        arrived: &mut Vec<Arrived>,
    ) {
        let address = connection.address;
        let Ok(key) = self.connections.insert(Connection { heard: now, ..connection }) else {
            return tracing::warn!(%address, "peer connection refused: {INBOUND_MAX} are open");
        };
        self.report_gateway(key, arrived);
        match frames.into_iter().all(|frame| self.handle_frame(now, key, frame, arrived)) {
            true => self.flush(key, poller, token(key), arrived),
            false => self.close(key, arrived),
        }
    }

    fn handle_frame(&mut self, now: Instant, key: Key, frame: PeerFrame, arrived: &mut Vec<Arrived>) -> bool {
        let Some(connection) = self.connections.get_mut(key) else { return false };
        match (&connection.identity, frame) {
            (Identity::Node(_) | Identity::Gateway(_), PeerFrame::Ping(_)) => {
                connection.link.queue(|out| PeerFrame::Pong(wall_clock::for_peers()).encode(out)).is_ok()
            }
            (Identity::Joining, PeerFrame::Router(RouterMessage::Meta { ticket, command })) => {
                match join_of(&command, connection.link.peer_name(), connection.address) {
                    Ok(command) => arrived.push(Arrived::Join(key, ticket, command)),
                    Err(reason) => {
                        self.refusals.add(now, connection.address, reason.into());
                        return false;
                    }
                }
                true
            }
            (Identity::Unknown { .. }, PeerFrame::Hello(hello)) => {
                self.handle_hello(now, key, &hello, arrived)
            }
            (Identity::Node(node), PeerFrame::Raft(batch)) => {
                arrived.push(Arrived::Peer(*node, PeerMessage::Raft(batch)));
                true
            }
            (Identity::Node(node), PeerFrame::Router(message)) => {
                arrived.push(Arrived::Peer(*node, PeerMessage::Router(message)));
                true
            }
            (Identity::Node(node), PeerFrame::Snapshot(message)) => {
                arrived.push(Arrived::Peer(*node, PeerMessage::Snapshot(message)));
                true
            }
            (Identity::Gateway(gateway), PeerFrame::ToRouter(messages)) => {
                let is_unknown = |message: &&ToRouter| matches!(message, ToRouter::Unknown { .. });
                self.unknown += messages.iter().filter(is_unknown).count() as u64;
                arrived.push(Arrived::Gateway(*gateway, key, messages));
                true
            }
            // This peer may not send this message, or not at this point.
            (
                _,
                PeerFrame::Hello(_)
                | PeerFrame::HelloAck(_)
                | PeerFrame::Refused(_)
                | PeerFrame::Ping(_)
                | PeerFrame::Pong(_)
                | PeerFrame::Raft(_)
                | PeerFrame::ToRouter(_)
                | PeerFrame::ToGateway(_)
                | PeerFrame::Router(_)
                | PeerFrame::Snapshot(_),
            ) => false,
        }
    }

    fn handle_hello(
        &mut self,
        now: Instant,
        key: Key,
        hello: &PeerHello,
        arrived: &mut Vec<Arrived>,
    ) -> bool {
        let Some(connection) = self.connections.get_mut(key) else { return false };
        let name = connection.link.peer_name();
        self.hello.founded = self.founding.get();
        connection.founded = hello.founded;
        if let PeerRole::Node(node) = hello.role
            && name.is_none_or(|name| impostor(name, &self.hello, hello.role).is_none())
        {
            // A refusal would keep that node from dialling again for several seconds.
            if self.is_blank && hello.cluster == self.hello.cluster && hello.epoch != self.hello.epoch {
                arrived.push(Arrived::OtherEpoch(node));
                return false;
            }
            if is_superseded(&self.hello, hello, wall_clock::unix_millis()) {
                arrived.push(Arrived::OlderFounding(node));
                return false;
            }
        }
        let conflict = |reason| PeerRefused { code: Code::CONFLICT, reason };
        let refused = refusal(&self.hello, hello)
            .or_else(|| name.and_then(|name| impostor(name, &self.hello, hello.role)))
            .map(conflict)
            .or_else(|| membership::admit(&mut self.members, self.is_registry_current, name, hello.role));
        if let Some(refused) = refused {
            self.refusals.add(now, connection.address, refused.reason.clone());
            let refused = PeerFrame::Refused(refused);
            // Best effort: the connection is closed right after.
            let _ = connection.link.queue(|out| refused.encode(out));
            let _ = connection.link.flush();
            return false;
        }
        let answer = PeerFrame::HelloAck(self.hello.clone());
        if connection.link.queue(|out| answer.encode(out)).is_err() {
            return false;
        }
        match hello.role {
            PeerRole::Node(NodeId(0)) => connection.identity = Identity::Joining,
            PeerRole::Node(node) => {
                connection.identity = Identity::Node(node);
                let from = connection.address.ip().to_canonical();
                let complete = |said: SocketAddr| match said.ip().is_unspecified() {
                    true => SocketAddr::new(from, said.port()),
                    false => said,
                };
                arrived.push(Arrived::NodeUp(node, hello.address.map(complete)));
            }
            PeerRole::Gateway(gateway) => connection.identity = Identity::Gateway(gateway),
            PeerRole::Unknown => unreachable!("it was refused"),
        }
        true
    }

    /// Queues a batch for a remote gateway; returns `false` if the link is full.
    pub(crate) fn send(&mut self, key: Key, batch: Vec<ToGateway>) -> bool {
        let Some(connection) = self.connections.get_mut(key) else { return false };
        connection.link.queue(|out| PeerFrame::ToGateway(batch).encode(out)).is_ok()
    }

    /// Bytes queued on the link to a remote gateway.
    pub(crate) fn queued_bytes(&self, key: Key) -> usize {
        self.connections.get(key).map_or(0, |c| c.link.outgoing_len())
    }

    /// Writes the queued bytes of a connection.
    pub(crate) fn flush(&mut self, key: Key, poller: &Poller, token: u64, arrived: &mut Vec<Arrived>) {
        let Some(Connection { link, .. }) = self.connections.get_mut(key) else { return };
        if link.flush().and_then(|()| link.watch(poller, token)).is_err() {
            self.close(key, arrived);
        }
    }

    /// Closes a connection. If it belonged to a gateway, reports the gateway as gone.
    pub(crate) fn close(&mut self, key: Key, arrived: &mut Vec<Arrived>) {
        if let Some(Connection { identity: Identity::Gateway(gateway), .. }) = self.connections.remove(key) {
            arrived.push(Arrived::GatewayDown(gateway, key));
        }
    }
}

#[cfg(test)]
mod tests {
    use std::io::Write;

    use bytes::BytesMut;
    use throng_runtime::{Interest, ListenOptions, listen};

    use super::*;
    use crate::greeting::tests::hello;

    #[test]
    fn messages_of_newer_gateways_do_not_end_the_link() {
        const LISTENER: u64 = u64::MAX;
        let own = NodeId(1);
        let members = Membership::new([own]);
        let any_port = ([127, 0, 0, 1], 0).into();
        let listener = listen(any_port, ListenOptions::default()).expect("a port");
        let mut poller = Poller::new().expect("a poller");
        poller.register(&listener, LISTENER, Interest::Read).expect("registered");
        let address = listener.local_addr().expect("bound");
        let mut inbound = Inbound::new(
            Some(listener),
            Loops::new(1, throng_router_core::Layout::founding(8)),
            hello(PeerRole::Node(own)),
            Founding::of_node(),
            None,
            members,
        );

        let mut gateway = std::net::TcpStream::connect(address).expect("the port accepts connections");
        let messages = vec![ToRouter::Unknown { id: 7 }, ToRouter::Unknown { id: 0 }];
        let mut bytes = BytesMut::new();
        PeerFrame::Hello(hello(PeerRole::Gateway(GatewayId(5)))).encode(&mut bytes);
        bytes.extend_from_slice(&[3, 0xf0, 0, 9]); // an unassigned frame type
        PeerFrame::ToRouter(messages.clone()).encode(&mut bytes);
        gateway.write_all(&bytes).expect("sent");

        let now = Instant::ZERO;
        let mut events = Vec::new();
        let mut arrived = Vec::new();
        while arrived.len() < 2 {
            poller.wait(&mut events, Some(Duration::from_secs(10))).expect("epoll works");
            assert!(!events.is_empty(), "no event within 10 s");
            for event in &events {
                match event.token {
                    LISTENER => inbound.accept(now, &poller, Key::to_u64),
                    token => inbound.handle_ready(now, Key::from_u64(token), &poller, token, &mut arrived),
                }
            }
        }
        assert!(matches!(arrived[0], Arrived::GatewayUp(GatewayId(5), _)));
        assert!(matches!(&arrived[1], Arrived::Gateway(_, _, taken) if *taken == messages));
        assert_eq!((inbound.unknown(), inbound.connections.len()), (3, 1));
    }
}
