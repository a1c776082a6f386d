//! The link of one loop to one router node. It connects, exchanges hellos, carries messages, detects failures and
//! reconnects.
//!
//! ```text
//!           due                writable, connected      HELLO_ACK that fits
//!   Down ────────► Connecting ─────────────────────► Greeting ──────────────► Up  (RouterUp)
//!    ▲                │ deadline, error                 │ deadline, REFUSED    │ end, error, silence
//!    └── backoff ─────┴─────────────────────────────────┴──────────────────────┘ (RouterDown, from Up)
//! ```

use std::fmt;
use std::net::SocketAddr;
use std::time::Duration;

use throng_base::{Full, Instant, Rng};
use throng_runtime::tls::{Expected, PeerTls};
use throng_runtime::{
    ConnectOptions, Event, FrameLink, Interest, LinkError, LinkLimits, Poller, Route, connect,
};
use throng_wire::code::ClientRule;
use throng_wire::error::DecodeError;
use throng_wire::limits::{PEER_BATCH_MESSAGES_MAX, PEER_BATCH_TARGET, PEER_FRAME_MAX};
use throng_wire::link::{Op, ToGateway, ToRouter};
use throng_wire::peer::{PeerHello, PeerRefused, PeerRole};
use throng_wire::{NodeId, PeerFrame};

use crate::handle::LoopInput;
use crate::limits::{
    LINK_BACKOFF_MAX, LINK_BACKOFF_MIN, LINK_HELLO_TIMEOUT, LINK_OUTGOING_BYTES, LINK_PING_EVERY,
    LINK_REFUSED_PAUSE, LINK_SILENCE_MAX,
};

const LIMITS: LinkLimits = LinkLimits { frame_max: PEER_FRAME_MAX, outgoing_max: LINK_OUTGOING_BYTES };

enum State {
    Down { until: Instant },
    Connecting { link: FrameLink, deadline: Instant },
    Greeting { link: FrameLink, deadline: Instant },
    Up { link: FrameLink, heard: Instant, ping_due: Instant },
}

/// The reason why a link ended.
#[derive(Debug)]
enum Failure {
    Link(LinkError),
    Decode(DecodeError),
    Refused(PeerRefused),
    /// The peer is not the expected node or belongs to another cluster.
    Mismatch(PeerHello),
    /// The frame is not allowed here.
    Unexpected,
    Silence,
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Link(error) => f.write_str(&error.chain()),
            Self::Decode(error) => write!(f, "malformed frame: {error}"),
            Self::Refused(refused) => write!(f, "refused with {}: {}", refused.code, refused.reason),
            Self::Mismatch(hello) => {
                write!(f, "unexpected peer: {:?}, with {} shards", hello.role, hello.shards)
            }
            Self::Unexpected => f.write_str("unexpected frame"),
            Self::Silence => f.write_str("no message arrived in time"),
        }
    }
}

impl Failure {
    /// Returns whether an operator has to fix something before another attempt can succeed.
    fn is_refusal(&self) -> bool {
        match self {
            Self::Refused(refused) => refused.code.rule() != ClientRule::Retry,
            Self::Mismatch(_) | Self::Link(LinkError::Tls(_) | LinkError::UnexpectedTls) => true,
            Self::Link(LinkError::Closed | LinkError::Io(_) | LinkError::Frame(_))
            | Self::Decode(_)
            | Self::Unexpected
            | Self::Silence => false,
        }
    }
}

impl From<LinkError> for Failure {
    fn from(error: LinkError) -> Self {
        Self::Link(error)
    }
}

pub(super) struct NodeLink {
    token: u64,
    node: NodeId,
    route: Route,
    /// The last address that was dialled.
    address: Option<SocketAddr>,
    tls: Option<PeerTls>,
    state: State,
    /// The events that the socket is registered for.
    interest: Interest,
    backoff: Duration,
}

impl NodeLink {
    pub(super) fn new(token: u64, node: NodeId, route: Route, tls: Option<PeerTls>, now: Instant) -> Self {
        let (state, interest) = (State::Down { until: now }, Interest::None);
        Self { token, node, route, address: None, tls, state, interest, backoff: LINK_BACKOFF_MIN }
    }

    pub(super) fn node(&self) -> NodeId {
        self.node
    }

    /// Sets the node's address from the registry. A dial to an outdated address is abandoned.
    pub(super) fn register(&mut self, now: Instant, address: SocketAddr) {
        self.route.register(address);
        self.hurry(now);
    }

    /// Dials immediately, unless the link is up or the same address is already being dialled.
    fn hurry(&mut self, now: Instant) {
        if !self.is_up() && self.address != self.route.address() {
            self.state = State::Down { until: now };
        }
    }

    pub(super) fn is_up(&self) -> bool {
        matches!(self.state, State::Up { .. })
    }

    pub(super) fn poll_timeout(&self) -> Instant {
        match &self.state {
            State::Down { until } => *until,
            State::Connecting { deadline, .. } | State::Greeting { deadline, .. } => *deadline,
            State::Up { heard, ping_due, .. } => (*ping_due).min(*heard + LINK_SILENCE_MAX),
        }
    }

    pub(super) fn handle_timeout(
        &mut self,
        now: Instant,
        poller: &Poller,
        rng: &mut Rng,
        inputs: &mut Vec<LoopInput>,
    ) {
        if now < self.poll_timeout() {
            return;
        }
        match &mut self.state {
            State::Down { .. } => {
                if let Err(error) = self.start(now, poller) {
                    self.end(Failure::Link(LinkError::Io(error)), now, rng, inputs);
                }
            }
            State::Connecting { .. } | State::Greeting { .. } => self.end(Failure::Silence, now, rng, inputs),
            State::Up { heard, .. } if now >= *heard + LINK_SILENCE_MAX => {
                self.end(Failure::Silence, now, rng, inputs);
            }
            State::Up { link, ping_due, .. } => {
                *ping_due = now + LINK_PING_EVERY;
                // No ping is needed if the queue is full: either the peer answers what is queued, or its silence is
                // detected.
                let _ = link.queue(|out| PeerFrame::Ping(now.as_millis()).encode(out));
                self.flush(now, poller);
            }
        }
    }

    fn start(&mut self, now: Instant, poller: &Poller) -> std::io::Result<()> {
        self.route.resolve(poller, self.token);
        self.address = self.route.address();
        let address = self.address.ok_or(std::io::ErrorKind::AddrNotAvailable)?;
        let stream = connect(address, ConnectOptions::default())?;
        poller.register(&stream, self.token, Interest::Write)?;
        self.interest = Interest::Write;
        let deadline = now + LINK_HELLO_TIMEOUT;
        let session = self.tls.as_ref().map(|tls| tls.dial(Expected::Node(self.node))).transpose();
        let link = FrameLink::new(stream, session.map_err(std::io::Error::other)?, LIMITS);
        self.state = State::Connecting { link, deadline };
        Ok(())
    }

    pub(super) fn handle_event(
        &mut self,
        event: &Event,
        now: Instant,
        hello: &PeerHello,
        poller: &Poller,
        rng: &mut Rng,
        inputs: &mut Vec<LoopInput>,
    ) {
        if let Some(is_news) = self.route.resolved(poller) {
            if is_news {
                self.hurry(now);
            }
            return; // the poller reports the socket's own events again
        }
        let outcome = match &self.state {
            State::Down { .. } => return, // a stale event of the previous socket
            State::Connecting { .. } => self.greet(hello),
            State::Greeting { .. } | State::Up { .. } => self.read(event, now, hello, inputs),
        };
        match outcome {
            Ok(()) => self.flush(now, poller),
            Err(failure) => self.end(failure, now, rng, inputs),
        }
    }

    /// Sends the hello once the connection is established.
    fn greet(&mut self, hello: &PeerHello) -> Result<(), Failure> {
        let State::Connecting { link, .. } = &self.state else { return Ok(()) };
        link.stream().connected().map_err(LinkError::Io)?;
        let State::Connecting { mut link, deadline } = self.take_state() else { return Ok(()) };
        link.queue(|out| PeerFrame::Hello(hello.clone()).encode(out)).expect("a new link has room");
        self.state = State::Greeting { link, deadline };
        Ok(())
    }

    fn read(
        &mut self,
        event: &Event,
        now: Instant,
        hello: &PeerHello,
        inputs: &mut Vec<LoopInput>,
    ) -> Result<(), Failure> {
        let (State::Greeting { link, .. } | State::Up { link, .. }) = &mut self.state else { return Ok(()) };
        if !event.readable {
            return Ok(());
        }
        let mut frames = Vec::new();
        let outcome = link.read(|payload| frames.push(PeerFrame::decode(payload)));
        for frame in frames {
            match frame.map_err(Failure::Decode)? {
                Some(frame) => self.handle_frame(frame, now, hello, inputs)?,
                // A newer version has sent an unknown frame. The state machine counts it.
                None => {
                    let messages = vec![ToGateway::Unknown];
                    inputs.push(LoopInput::Router { node: self.node, messages, handed: None });
                }
            }
        }
        Ok(outcome?)
    }

    fn handle_frame(
        &mut self,
        frame: PeerFrame,
        now: Instant,
        ours: &PeerHello,
        inputs: &mut Vec<LoopInput>,
    ) -> Result<(), Failure> {
        match (&mut self.state, frame) {
            (_, PeerFrame::Refused(refused)) => Err(Failure::Refused(refused)),
            (State::Greeting { .. }, PeerFrame::HelloAck(theirs)) => {
                let fits = theirs.versions.negotiate(ours.versions).is_some()
                    && theirs.role == PeerRole::Node(self.node)
                    && theirs.cluster == ours.cluster
                    && theirs.shards == ours.shards
                    && theirs.epoch == ours.epoch;
                if !fits {
                    return Err(Failure::Mismatch(theirs));
                }
                self.come_up(now);
                inputs.push(LoopInput::RouterUp(self.node));
                Ok(())
            }
            (State::Up { link, heard, .. }, frame) => {
                *heard = now;
                match frame {
                    PeerFrame::ToGateway(messages) => {
                        inputs.push(LoopInput::Router { node: self.node, messages, handed: None });
                        Ok(())
                    }
                    PeerFrame::Ping(nonce) => {
                        // If the queue is full, the peer gets our other frames instead, or detects that nothing
                        // arrives.
                        let _ = link.queue(|out| PeerFrame::Pong(nonce).encode(out));
                        Ok(())
                    }
                    PeerFrame::Pong(_) => Ok(()),
                    PeerFrame::Hello(_)
                    | PeerFrame::HelloAck(_)
                    | PeerFrame::Refused(_)
                    | PeerFrame::Raft(_)
                    | PeerFrame::ToRouter(_)
                    | PeerFrame::Router(_)
                    | PeerFrame::Snapshot(_) => Err(Failure::Unexpected),
                }
            }
            (State::Down { .. } | State::Connecting { .. } | State::Greeting { .. }, _) => {
                Err(Failure::Unexpected)
            }
        }
    }

    fn come_up(&mut self, now: Instant) {
        let State::Greeting { link, .. } = self.take_state() else {
            unreachable!("only a greeting is accepted")
        };
        let address = self.address.map(|address| address.to_string());
        tracing::info!(node = %self.node, address, "linked to router");
        self.state = State::Up { link, heard: now, ping_due: now + LINK_PING_EVERY };
        self.backoff = LINK_BACKOFF_MIN;
    }

    fn take_state(&mut self) -> State {
        std::mem::replace(&mut self.state, State::Down { until: Instant::ZERO })
    }

    /// Drops the connection and schedules the next attempt. The delay is random, so that a restarted node does not get
    /// all gateways at once.
    fn end(&mut self, failure: Failure, now: Instant, rng: &mut Rng, inputs: &mut Vec<LoopInput>) {
        // Another node may have taken over an old address, so try every address before the long delay.
        let are_all_tried = self.is_up() || self.route.advance();
        let is_refused = failure.is_refusal() && are_all_tried;
        let pause = if is_refused { LINK_REFUSED_PAUSE } else { self.backoff };
        self.backoff = (self.backoff * 2).min(LINK_BACKOFF_MAX);
        let pause = Duration::from_nanos(rng.between(pause.as_nanos() as u64 / 2, pause.as_nanos() as u64));
        let before = std::mem::replace(&mut self.state, State::Down { until: now + pause });
        let (node, address) = (self.node, self.address.map(|address| address.to_string()));
        if matches!(before, State::Up { .. }) {
            tracing::warn!(%node, address, reason = %failure, "link to router lost");
            inputs.push(LoopInput::RouterDown(node));
        } else {
            tracing::debug!(%node, address, reason = %failure, "no link to router");
        }
        if is_refused {
            tracing::error!(%node, address, reason = %failure, "link to router refused");
        }
    }

    /// Queues messages in frames of about [`PEER_BATCH_TARGET`] bytes.
    pub(super) fn send(&mut self, messages: Vec<ToRouter>) -> Result<(), Full<Vec<ToRouter>>> {
        let State::Up { link, .. } = &mut self.state else { return Ok(()) };
        let mut rest = messages;
        while !rest.is_empty() {
            if link.outgoing_len() >= LINK_OUTGOING_BYTES {
                return Err(Full(rest));
            }
            let after = rest.split_off(batch_len(&rest));
            let frame = PeerFrame::ToRouter(std::mem::replace(&mut rest, after));
            link.queue(|out| frame.encode(out)).expect("room was checked");
        }
        Ok(())
    }

    /// Sends what is queued and updates the events to wait for. A failed write is reported as an event.
    pub(super) fn flush(&mut self, now: Instant, poller: &Poller) {
        let (State::Greeting { link, .. } | State::Up { link, .. }) = &mut self.state else { return };
        if link.flush().is_err() {
            // The read side reports the error too, but a deadline in the past is certain to end the link.
            if let State::Up { heard, .. } = &mut self.state {
                *heard = Instant::ZERO;
            } else if let State::Greeting { deadline, .. } = &mut self.state {
                *deadline = now;
            }
            return;
        }
        let wanted = link.interest();
        if wanted != self.interest && poller.modify(&*link, self.token, wanted).is_ok() {
            self.interest = wanted;
        }
    }
}

/// Returns how many messages from the front fit into one frame, at least one.
fn batch_len(messages: &[ToRouter]) -> usize {
    let mut bytes = 0;
    let fits = messages.iter().take(PEER_BATCH_MESSAGES_MAX).take_while(|message| {
        bytes += weight(message);
        bytes <= PEER_BATCH_TARGET
    });
    fits.count().max(1)
}

/// Estimates the size of a message in a frame, in bytes. The estimate is never much too low.
fn weight(message: &ToRouter) -> usize {
    let variable = match message {
        ToRouter::Request(request) => match &request.op {
            Op::Publish { attributes, body, .. } => attributes.as_ref().as_bytes().len() + body.len(),
            Op::Create { members: users, .. } | Op::Watch { users } | Op::Online { users, .. } => {
                users.len() * 20
            }
            Op::LogOut { revocation, .. } => revocation.device_count() * 8,
            Op::Push { subscription, .. } => subscription.as_ref().map_or(0, |one| one.address().len()),
            Op::Configure { changes, .. } => changes.as_ref().as_bytes().len(),
            Op::Join { .. }
            | Op::Leave { .. }
            | Op::Describe { .. }
            | Op::Moderate { .. }
            | Op::Members { .. }
            | Op::Fetch { .. }
            | Op::List { .. }
            | Op::Subscribe { .. }
            | Op::Sync { .. }
            | Op::Inbox { .. }
            | Op::Mentions { .. }
            | Op::Readers { .. }
            | Op::Reader { .. }
            | Op::Read { .. }
            | Op::Register { .. }
            | Op::CheckToken { .. }
            | Op::HidePresence { .. }
            | Op::Quiet { .. }
            | Op::SetListed { .. }
            | Op::People { .. }
            | Op::Requests
            | Op::HideReads { .. }
            | Op::Block { .. }
            | Op::Flag { .. } => 0,
        },
        ToRouter::Presence { users, .. } => users.len() * 20,
        ToRouter::Unsubscribe { .. }
        | ToRouter::Unregister { .. }
        | ToRouter::Typing { .. }
        | ToRouter::Unknown { .. } => 0,
    };
    128 + variable
}
