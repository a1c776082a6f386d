//! The dialling side of a link to a node. Nodes, gateways and processes that join a cluster all use it.
//!
//! ```text
//!           due                 expected HELLO_ACK        silent_after
//!   Down ────────► Greeting ────────────────────► Up ◄───────────────► Up, but silent
//!    ▲                │ error, refusal, time-out   │ error, refusal       │ silence_max
//!    └── backoff ─────┴────────────────────────────┴──────────────────────┘
//! ```

use std::collections::VecDeque;
use std::io;
use std::net::SocketAddr;
use std::time::Duration;

use throng_base::{Full, Instant, Rng};
use throng_wire::code::ClientRule;
use throng_wire::peer::{PeerFrame, PeerHello, PeerRefused, PeerRole};

use crate::limits::{DIAL_BACKOFF_MIN, DIAL_REFUSED_PAUSE};
use crate::tls::{Expected, PeerTls};
use crate::{ConnectOptions, Event, Founding, FrameLink, LinkError, LinkLimits, Poller, Route, connect};

/// The settings that all links of one loop share.
#[derive(Clone, Debug)]
pub struct DialConfig {
    /// Our hello. An expected node must answer with the same cluster, number of shards and epoch.
    pub hello: PeerHello,
    /// Completes the hello. An expected node must not name another one.
    pub founding: Founding,
    /// Our credentials. Without them, links are not encrypted.
    pub tls: Option<PeerTls>,
    /// Sizes and times.
    pub limits: DialLimits,
    /// Seed for random delays.
    pub seed: u64,
}

/// Sizes and times of a dialled link.
#[derive(Clone, Copy, Debug)]
pub struct DialLimits {
    /// Sizes of frames and of the queue.
    pub link: LinkLimits,
    /// Time for the connect, the TLS handshake and the answer to the hello.
    pub hello_timeout: Duration,
    /// Interval between pings. An answer proves that both directions work.
    pub ping_every: Duration,
    /// Silence that is reported as [`LinkEvent::Silent`], if it is shorter than `silence_max`.
    pub silent_after: Duration,
    /// Silence that ends the link.
    pub silence_max: Duration,
    /// Longest pause between dials. The pause doubles from [`DIAL_BACKOFF_MIN`].
    pub backoff_max: Duration,
    /// How soon to dial again.
    pub redial: Redial,
}

/// How soon a link is dialled again. Pauses are random, so that processes that lost a node together do not return together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Redial {
    /// For nodes. A broken link is dialled again immediately: the result shows whether the process has ended or only the
    /// connection was lost. Only a permanent refusal causes [`DIAL_REFUSED_PAUSE`].
    Eager,
    /// For gateways, of which there are many. Every dial waits, and a wrong certificate or hello counts as a refusal.
    /// Another node may have taken over an old address, so every address is tried before [`DIAL_REFUSED_PAUSE`].
    Patient,
}

/// The reason why a dial failed or a link ended.
#[derive(Debug, thiserror::Error)]
pub enum DialError {
    /// No address is known, or the connect could not be started.
    #[error("the link failed: {0}")]
    Start(io::Error),
    /// The connection failed.
    #[error(transparent)]
    Link(#[from] LinkError),
    /// The node refused this process.
    #[error("refused with {}: {}", .0.code, .0.reason)]
    Refused(PeerRefused),
    /// The answer to the hello is not the expected one.
    #[error("unexpected peer: {:?}, with {} shards", .0.role, .0.shards)]
    Mismatch(Box<PeerHello>),
    /// A frame is not allowed here.
    #[error("unexpected frame")]
    Unexpected,
    /// The answer to the hello or to a ping is late.
    #[error("no message arrived in time")]
    Timeout,
}

impl DialError {
    /// Returns whether the node refused this process for a reason that an operator has to fix.
    pub fn is_permanent_refusal(&self) -> bool {
        matches!(self, Self::Refused(refused) if refused.code.rule() != ClientRule::Retry)
    }

    fn is_wrong_peer(&self) -> bool {
        matches!(self, Self::Mismatch(_) | Self::Link(LinkError::Tls(_) | LinkError::UnexpectedTls))
    }
}

/// What happened on a [`DialledLink`].
#[derive(Debug)]
pub enum LinkEvent {
    /// The link is established. This is the node's hello.
    Up(PeerHello),
    /// A frame other than a refusal, a ping or a pong arrived on the established link.
    Frame(PeerFrame),
    /// A frame arrived that only newer programs know.
    Unknown,
    /// Nothing has arrived for this long.
    Silent(Duration),
    /// A dial failed or the link ended. The next dial is scheduled.
    Down {
        /// The reason.
        error: DialError,
        /// Whether the link was established.
        was_up: bool,
        /// Whether the next dial waits for [`DIAL_REFUSED_PAUSE`].
        is_refused: bool,
    },
}

#[derive(Debug)]
enum State {
    Down { until: Instant },
    Greeting { deadline: Instant },
    Up { heard: Instant, ping_due: Instant, is_silent: bool },
}

/// A link to one node that establishes itself, detects failures and is dialled again. Call [`Self::poll_event`] until it
/// returns `None` after every call that takes a poller.
#[derive(Debug)]
pub struct DialledLink {
    config: DialConfig,
    expected: Expected,
    route: Route,
    token: u64,
    /// The address that was dialled last.
    address: Option<SocketAddr>,
    state: State,
    /// `None` while the state is `Down`.
    link: Option<FrameLink>,
    backoff: Duration,
    rng: Rng,
    /// Holds at most the frames of one read.
    events: VecDeque<LinkEvent>,
}

impl DialledLink {
    /// Creates a link whose first dial is due. The poller will report its events with `token`.
    pub fn new(config: DialConfig, expected: Expected, route: Route, token: u64, now: Instant) -> Self {
        Self {
            rng: Rng::new(config.seed ^ token),
            config,
            expected,
            route,
            token,
            address: None,
            state: State::Down { until: now },
            link: None,
            backoff: DIAL_BACKOFF_MIN,
            events: VecDeque::new(),
        }
    }

    /// Returns whether the link is established.
    pub fn is_up(&self) -> bool {
        matches!(self.state, State::Up { .. })
    }

    /// Returns whether the link is established and not silent.
    pub fn is_responsive(&self) -> bool {
        matches!(self.state, State::Up { is_silent: false, .. })
    }

    /// Returns the address that was dialled last.
    pub fn dialled_address(&self) -> Option<SocketAddr> {
        self.address
    }

    /// Returns the address of the current connection, or of the next dial.
    pub fn route_address(&self) -> Option<SocketAddr> {
        self.route.address()
    }

    /// Returns our own address on the connection.
    pub fn local_address(&self) -> Option<SocketAddr> {
        self.link.as_ref()?.stream().local_addr().ok()
    }

    /// Sets the node's address from the registry. An established link is kept. A gateway abandons a dial to an outdated
    /// address; a node does not, because the other node announces itself when it has moved.
    pub fn register(&mut self, now: Instant, address: SocketAddr) {
        self.route.register(address);
        if !self.is_eager() && self.address != self.route.address() {
            self.retry_now(now);
        }
    }

    /// Dials without waiting for the backoff, because the node has shown that it runs, possibly at a new address.
    pub fn announce(&mut self, now: Instant, address: Option<SocketAddr>) {
        if let Some(address) = address {
            self.route.announce(address);
        }
        if self.is_eager() && !self.is_up() {
            self.backoff = DIAL_BACKOFF_MIN;
        }
        self.retry_now(now);
    }

    fn is_eager(&self) -> bool {
        self.config.limits.redial == Redial::Eager
    }

    /// Makes a dial due, unless the link is established or the same address is already being dialled.
    fn retry_now(&mut self, now: Instant) {
        match self.state {
            State::Up { .. } => {}
            State::Greeting { .. } if self.address == self.route.address() => {}
            State::Greeting { .. } | State::Down { .. } => {
                self.state = State::Down { until: now };
                self.link = None;
            }
        }
    }

    /// Reports that the node has answered a frame of this link in another way. That replaces the next ping and its pong.
    pub fn handle_round_trip(&mut self, now: Instant) {
        if let State::Up { heard, ping_due, is_silent: false } = &mut self.state {
            *heard = now;
            if !crate::wall_clock::needs_witnesses() {
                *ping_due = now + self.config.limits.ping_every;
            }
        }
    }

    /// Excludes a pause of the caller's loop from the node's silence, because nothing was read during the pause.
    pub fn exclude_pause(&mut self, pause: Duration) {
        match &mut self.state {
            State::Up { heard: time, .. } | State::Greeting { deadline: time } => *time += pause,
            State::Down { .. } => {}
        }
    }

    /// Returns when [`Self::handle_timeout`] has something to do.
    pub fn poll_timeout(&self) -> Instant {
        let limits = &self.config.limits;
        match self.state {
            State::Down { until: due } | State::Greeting { deadline: due } => due,
            State::Up { heard, ping_due, is_silent } => {
                ping_due.min(heard + if is_silent { limits.silence_max } else { limits.silent_after })
            }
        }
    }

    /// Dials, sends a ping or gives up waiting for an answer, if one of these is due.
    pub fn handle_timeout(&mut self, now: Instant, poller: &Poller) {
        if now < self.poll_timeout() {
            return;
        }
        let limits = self.config.limits;
        let outcome = match &mut self.state {
            State::Down { .. } => {
                self.dial(now, poller).map_err(DialError::Start).and_then(|()| self.write(now, poller))
            }
            State::Greeting { .. } => Err(DialError::Timeout),
            State::Up { heard, .. } if now >= *heard + limits.silence_max => Err(DialError::Timeout),
            State::Up { heard, is_silent, .. } if !*is_silent && now >= *heard + limits.silent_after => {
                *is_silent = true;
                self.events.push_back(LinkEvent::Silent(now.since(*heard)));
                Ok(())
            }
            State::Up { ping_due, .. } => {
                *ping_due = next_ping(now, limits.ping_every);
                // A full queue needs no ping: either it drains, which also proves that the link works, or the link ends.
                let _ = self.send(&PeerFrame::Ping(now.as_millis()));
                self.write(now, poller)
            }
        };
        outcome.unwrap_or_else(|error| self.end(now, error));
    }

    fn dial(&mut self, now: Instant, poller: &Poller) -> io::Result<()> {
        self.route.resolve(poller, self.token);
        self.address = self.route.address();
        let stream =
            connect(self.address.ok_or(io::ErrorKind::AddrNotAvailable)?, ConnectOptions::default())?;
        let session = self.config.tls.as_ref().map(|tls| tls.dial(self.expected)).transpose();
        let mut link = FrameLink::new(stream, session.map_err(io::Error::other)?, self.config.limits.link);
        let hello =
            PeerFrame::Hello(PeerHello { founded: self.config.founding.get(), ..self.config.hello.clone() });
        link.queue(|out| hello.encode(out)).expect("a new link has room");
        self.link = Some(link);
        self.state = State::Greeting { deadline: now + self.config.limits.hello_timeout };
        Ok(())
    }

    /// Handles an event that the poller reported with this link's token.
    pub fn handle_ready(&mut self, now: Instant, event: &Event, poller: &Poller) {
        if let Some(has_new_address) = self.route.resolved(poller) {
            if has_new_address {
                self.retry_now(now);
            }
            return; // if the socket is ready too, the poller reports it again
        }
        let read = if event.readable { self.read(now) } else { Ok(()) };
        read.and_then(|()| self.write(now, poller)).unwrap_or_else(|error| self.end(now, error));
    }

    fn read(&mut self, now: Instant) -> Result<(), DialError> {
        let Some(link) = &mut self.link else { return Ok(()) }; // a late event of the previous socket
        let mut frames = Vec::new();
        let outcome = link.read(|payload| frames.push(PeerFrame::decode(payload)));
        // The frames come first, because a refusal explains the end of the stream that follows it.
        for frame in frames {
            match frame.map_err(LinkError::Frame)? {
                Some(frame) => self.handle_frame(now, frame)?,
                None => self.events.push_back(LinkEvent::Unknown),
            }
        }
        Ok(outcome?)
    }

    fn handle_frame(&mut self, now: Instant, frame: PeerFrame) -> Result<(), DialError> {
        self.record_sign_of_life(now);
        match (self.is_up(), frame) {
            (_, PeerFrame::Refused(refused)) => return Err(DialError::Refused(refused)),
            (false, PeerFrame::HelloAck(hello)) if self.is_expected(&hello) => {
                let ping_due = now + self.config.limits.ping_every;
                self.state = State::Up { heard: now, ping_due, is_silent: false };
                self.backoff = DIAL_BACKOFF_MIN;
                self.events.push_back(LinkEvent::Up(hello));
            }
            (false, PeerFrame::HelloAck(hello)) => return Err(DialError::Mismatch(Box::new(hello))),
            (false, _) => return Err(DialError::Unexpected),
            // If the queue is full, the node gets our other frames instead.
            (true, PeerFrame::Ping(_)) => _ = self.send(&PeerFrame::Pong(crate::wall_clock::for_peers())),
            (true, PeerFrame::Pong(unix_ms)) => {
                if let Expected::Node(node) = self.expected {
                    crate::wall_clock::note_witness(node, unix_ms);
                }
            }
            (true, frame) => self.events.push_back(LinkEvent::Frame(frame)),
        }
        Ok(())
    }

    /// Checks the answer to our hello.
    fn is_expected(&self, theirs: &PeerHello) -> bool {
        let ours = &self.config.hello;
        let is_right_node = match self.expected {
            Expected::Node(node) => {
                theirs.role == PeerRole::Node(node)
                    && (theirs.cluster, theirs.shards, theirs.epoch)
                        == (ours.cluster, ours.shards, ours.epoch)
                    && self.config.founding.accepts(theirs.founded)
            }
            Expected::FirstContact => matches!(theirs.role, PeerRole::Node(_)),
        };
        is_right_node && theirs.versions.negotiate(ours.versions).is_some()
    }

    fn record_sign_of_life(&mut self, now: Instant) {
        if let State::Up { heard, is_silent, .. } = &mut self.state {
            *heard = now;
            *is_silent = false;
        }
    }

    /// Returns whether the link is established and [`Self::send`] would accept a frame.
    pub fn has_room(&self) -> bool {
        let limit = self.config.limits.link.outgoing_max;
        self.is_up() && self.link.as_ref().is_some_and(|link| link.outgoing_len() < limit)
    }

    /// Queues a frame until [`Self::flush`].
    ///
    /// # Errors
    /// [`Full`] if the link is not established or too many bytes are queued.
    pub fn send(&mut self, frame: &PeerFrame) -> Result<(), Full<()>> {
        let (State::Up { .. }, Some(link)) = (&self.state, &mut self.link) else { return Err(Full(())) };
        link.queue(|out| frame.encode(out))
    }

    /// Writes the frames that are queued.
    pub fn flush(&mut self, now: Instant, poller: &Poller) {
        if self.is_up() && self.link.as_ref().is_some_and(|link| link.outgoing_len() > 0) {
            self.write(now, poller).unwrap_or_else(|error| self.end(now, error));
        }
    }

    /// Writes queued bytes. A socket that is still connecting counts as full. If a full socket has room again, the node has
    /// acknowledged data, which between nodes counts as an answer: behind a long queue, a pong may be late although the
    /// link works.
    fn write(&mut self, now: Instant, poller: &Poller) -> Result<(), DialError> {
        let Some(link) = &mut self.link else { return Ok(()) };
        let was_full = link.wants_write();
        let before = link.outgoing_len();
        link.flush()?;
        link.watch(poller, self.token)?;
        if was_full && link.outgoing_len() < before && self.is_eager() {
            self.record_sign_of_life(now);
        }
        Ok(())
    }

    /// Ends the link because the last [`LinkEvent::Frame`] is not allowed, and discards the frames after it.
    pub fn reject_frame(&mut self, now: Instant) {
        self.events.retain(|event| matches!(event, LinkEvent::Down { .. }));
        if self.is_up() {
            self.end(now, DialError::Unexpected);
        }
    }

    /// Drops the connection and schedules the next dial.
    fn end(&mut self, now: Instant, error: DialError) {
        let DialLimits { redial, backoff_max, .. } = self.config.limits;
        let was_up = self.is_up();
        let are_all_tried = was_up || self.route.advance(now);
        let is_refused = match redial {
            Redial::Eager => error.is_permanent_refusal(),
            Redial::Patient => are_all_tried && (error.is_permanent_refusal() || error.is_wrong_peer()),
        };
        let (least, most) = match redial {
            Redial::Eager if is_refused => (DIAL_REFUSED_PAUSE, DIAL_REFUSED_PAUSE),
            Redial::Eager if was_up => (Duration::ZERO, Duration::ZERO),
            Redial::Eager => (DIAL_BACKOFF_MIN / 2, self.backoff),
            Redial::Patient if is_refused => (DIAL_REFUSED_PAUSE / 2, DIAL_REFUSED_PAUSE),
            Redial::Patient => (self.backoff / 2, self.backoff),
        };
        if !was_up {
            self.backoff = (self.backoff * 2).min(backoff_max).max(DIAL_BACKOFF_MIN);
        }
        let pause = Duration::from_nanos(self.rng.between(least.as_nanos() as u64, most.as_nanos() as u64));
        self.state = State::Down { until: now + pause };
        self.link = None;
        self.events.push_back(LinkEvent::Down { error, was_up, is_refused });
    }

    /// Returns the next event.
    pub fn poll_event(&mut self) -> Option<LinkEvent> {
        self.events.pop_front()
    }
}

/// Returns the next multiple of the interval, so that a loop wakes up once for the pings of all its links.
fn next_ping(now: Instant, every: Duration) -> Instant {
    let past = now.since(Instant::ZERO).as_nanos() % every.as_nanos().max(1);
    now + every.saturating_sub(Duration::from_nanos(past as u64))
}

#[cfg(test)]
mod tests {
    use std::io::Write;
    use std::net::{TcpListener, TcpStream};

    use throng_wire::link::GatewayId;
    use throng_wire::peer::PeerVersions;
    use throng_wire::{Code, Epoch, NodeId};

    use super::*;

    const NOW: Instant = Instant::ZERO;
    const NODE_2: Expected = Expected::Node(NodeId(2));
    const LIMITS: DialLimits = DialLimits {
        link: LinkLimits { frame_max: 4096, outgoing_max: 4096 },
        hello_timeout: Duration::from_secs(1),
        ping_every: Duration::from_millis(50),
        silent_after: Duration::from_millis(300),
        silence_max: Duration::from_secs(1),
        backoff_max: Duration::from_millis(500),
        redial: Redial::Eager,
    };

    fn hello(node: u64) -> PeerHello {
        PeerHello {
            versions: PeerVersions::OURS,
            role: PeerRole::Node(NodeId(node)),
            cluster: [1; 16],
            shards: 8,
            epoch: Epoch(1),
            founded: None,
            node_name: String::new(),
            address: None,
            first_shard: throng_wire::ShardId(0),
        }
    }

    /// A link of node 1, and the socket of the node that it has dialled.
    struct Call {
        link: DialledLink,
        poller: Poller,
        node: TcpStream,
    }

    impl Call {
        fn new(expected: Expected, redial: Redial) -> Self {
            let listener = TcpListener::bind("127.0.0.1:0").expect("bound");
            let route = Route::new(vec![listener.local_addr().expect("bound").into()]);
            let config = DialConfig {
                hello: hello(1),
                founding: Founding::of_node(),
                tls: None,
                limits: DialLimits { redial, ..LIMITS },
                seed: 1,
            };
            let mut link = DialledLink::new(config, expected, route, 0, NOW);
            let poller = Poller::new().expect("epoll");
            link.handle_timeout(NOW, &poller);
            assert!(link.poll_event().is_none(), "the dial failed");
            Self { link, poller, node: listener.accept().expect("dialled").0 }
        }

        /// Sends a frame from the node, and returns the next event.
        fn answer(&mut self, frame: PeerFrame) -> LinkEvent {
            let mut bytes = bytes::BytesMut::new();
            let mut ready = Vec::new();
            frame.encode(&mut bytes);
            self.node.write_all(&bytes).expect("sent");
            loop {
                self.poller.wait(&mut ready, Some(Duration::from_secs(10))).expect("waited");
                self.link.handle_ready(NOW, ready.first().expect("an event within 10 s"), &self.poller);
                if let Some(event) = self.link.poll_event() {
                    return event;
                }
            }
        }

        fn at(&mut self, now: Instant) -> Option<LinkEvent> {
            self.link.handle_timeout(now, &self.poller);
            self.link.poll_event()
        }
    }

    #[test]
    fn each_wrong_field_of_the_answer_is_refused_unless_a_first_contact_cannot_know_it() {
        let accepts =
            |expected, answer| match Call::new(expected, Redial::Eager).answer(PeerFrame::HelloAck(answer)) {
                LinkEvent::Up(_) => true,
                LinkEvent::Down { error: DialError::Mismatch(_), was_up: false, .. } => false,
                other => panic!("{other:?}"),
            };
        let newer = PeerVersions { min: PeerVersions::OURS.max + 1, max: PeerVersions::OURS.max + 1 };
        for (answer, known, first_contact) in [
            (hello(2), true, true),
            (hello(3), false, true),
            (PeerHello { cluster: [2; 16], ..hello(2) }, false, true),
            (PeerHello { shards: 9, ..hello(2) }, false, true),
            (PeerHello { epoch: Epoch(2), ..hello(2) }, false, true),
            (PeerHello { versions: newer, ..hello(2) }, false, false),
            (PeerHello { role: PeerRole::Gateway(GatewayId(2)), ..hello(2) }, false, false),
            (PeerHello { role: PeerRole::Unknown, ..hello(2) }, false, false),
        ] {
            assert_eq!(accepts(NODE_2, answer.clone()), known, "{answer:?}");
            assert_eq!(accepts(Expected::FirstContact, answer.clone()), first_contact, "{answer:?}");
        }
    }

    #[test]
    fn a_lasting_failure_delays_the_next_dial_until_the_node_announces_itself() {
        let refused = || PeerFrame::Refused(PeerRefused { code: Code::CONFLICT, reason: String::new() });
        for (redial, answer, is_lasting) in [
            (Redial::Eager, refused(), true),
            (Redial::Patient, refused(), true),
            (Redial::Eager, PeerFrame::HelloAck(hello(3)), false),
            (Redial::Patient, PeerFrame::HelloAck(hello(3)), true),
            (Redial::Patient, PeerFrame::Pong(1), false),
        ] {
            let mut call = Call::new(NODE_2, redial);
            assert!(
                matches!(call.answer(answer), LinkEvent::Down { is_refused, .. } if is_refused == is_lasting)
            );
            assert_eq!(call.link.poll_timeout() > NOW + LIMITS.backoff_max, is_lasting);
            call.link.announce(NOW, None);
            assert_eq!(call.link.poll_timeout(), NOW);
        }
    }

    #[test]
    fn a_silent_node_is_reported_then_dropped_and_dialled_again() {
        let mut call = Call::new(NODE_2, Redial::Eager);
        call.answer(PeerFrame::HelloAck(hello(2)));
        assert!(call.at(NOW + LIMITS.ping_every).is_none() && call.link.is_responsive());
        assert!(matches!(call.at(NOW + LIMITS.silent_after), Some(LinkEvent::Silent(_))));
        assert!(call.link.is_up() && !call.link.is_responsive());
        let end = NOW + LIMITS.silence_max;
        assert!(matches!(
            call.at(end),
            Some(LinkEvent::Down { error: DialError::Timeout, was_up: true, .. })
        ));
        // The listener is gone, which the dial shows immediately or with the first event.
        let down = call.at(end).unwrap_or_else(|| call.answer(PeerFrame::Pong(0)));
        let LinkEvent::Down {
            error: DialError::Start(error) | DialError::Link(LinkError::Io(error)), ..
        } = down
        else {
            panic!("{down:?}")
        };
        assert_eq!(error.kind(), io::ErrorKind::ConnectionRefused);
    }

    #[test]
    fn other_round_trips_replace_pings_and_silence_counts_from_the_last_one() {
        let mut call = Call::new(NODE_2, Redial::Eager);
        call.answer(PeerFrame::HelloAck(hello(2)));
        let mut now = NOW;
        for _ in 0..50 {
            now += Duration::from_millis(40);
            assert!(call.link.poll_timeout() > now, "no ping is due");
            call.link.handle_round_trip(now);
        }
        assert_eq!(call.link.poll_timeout(), now + LIMITS.ping_every);
        let event = call.at(now + LIMITS.silent_after);
        assert!(matches!(event, Some(LinkEvent::Silent(silence)) if silence == LIMITS.silent_after));
    }

    #[test]
    fn the_links_of_a_loop_ping_at_the_same_time() {
        for late in [50, 63, 99] {
            let mut call = Call::new(NODE_2, Redial::Patient);
            call.answer(PeerFrame::HelloAck(hello(2)));
            assert!(call.at(Instant::from_millis(late)).is_none());
            assert_eq!(call.link.poll_timeout(), Instant::from_millis(100));
        }
    }
}
