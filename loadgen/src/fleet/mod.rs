//! Runs thousands of client machines in one loop.
//!
//! ```text
//!            ┌───────────────── one thread ─────────────────┐
//!   kernel ──┤ Sockets ► Session { Client, Wire } ─► events ├─► scenario
//!            │ UDP ─► QuicEndpoint ─┘                       │
//!            └──────────────────────────────────────────────┘
//! ```
//!
//! An idle session only holds its client machine and a file descriptor. Buffers are shared.

mod addresses;
mod discovery;
mod interrupt;
mod placement;
mod polls;
mod quic;
mod requests;
mod slot;
mod tickets;
mod tls;
mod tokens;
mod verify;
mod wire;

use std::cmp::Reverse;
use std::collections::{BinaryHeap, VecDeque};
use std::io;
use std::net::Ipv4Addr;
use std::rc::Rc;
use std::sync::Arc;
use std::time::Duration;

use serde::{Deserialize, Serialize};
use throng_base::{Instant, TimerWheel};
use throng_client::{ALPN_QUIC, Roots};
use throng_client_core::{Client, ClientEvent, Config, Login, Output, SavedState, Second};
use throng_runtime::limits::AHEAD_READS_MAX;
use throng_runtime::{Backend, Clock, Event, Interest, Sockets, Waker, Write};
use throng_wire::{ClientMsgId, Code};

use crate::identity::{Tokens, Waiting};
use crate::limits::{CONNECTING_SLICE, READ_BYTES, TIMERS_PER_TURN};

use addresses::Addresses;
pub(crate) use interrupt::Interrupt;
pub(crate) use placement::Placed;
use placement::Placement;
use quic::Quic;
use slot::{Slot, Transport};
use tickets::Configs;
use wire::Wire;

/// Token of the waker. Tokens of sessions consist of index and generation, and are never this large.
const WAKER: u64 = u64::MAX;

/// Granularity of session timers (heartbeats, backoffs). The scenario times the sends itself.
const TIMER_TICK: Duration = Duration::from_millis(10);

/// How long closing all connections may take at the end.
const LINGER: Duration = Duration::from_secs(1);

/// Index of a session.
pub(crate) type SessionNo = usize;

struct Session {
    client: Client,
    /// The session's transport, and the second one while it moves to another server.
    transports: [Transport; 2],
    /// Number of the current transport, to ignore events of earlier ones.
    generation: u32,
    /// Index of the address of its last connection, in [`Addresses`].
    address: u32,
    /// Whether an earlier TLS session of this client has left a ticket.
    has_ticket: bool,
    /// The session's only valid timer in the wheel.
    armed: Option<Instant>,
    /// Whether there are bytes to write at the end of this turn.
    dirty: bool,
    /// Whether it is counted in `open`.
    is_open: bool,
    /// Whether the client holds its token. See [`Fleet::tokens`].
    has_token: bool,
}

/// Bytes that passed the generator's sockets. For QUIC, these are the bytes of the streams.
#[derive(Clone, Copy, Debug, Default, Deserialize, Serialize)]
pub(crate) struct Traffic {
    pub(crate) sent_bytes: u64,
    pub(crate) received_bytes: u64,
}

/// All sessions of the generator.
pub(crate) struct Fleet {
    clock: Clock,
    sockets: Sockets,
    waker: Waker,
    interrupt: Interrupt,
    quic: Quic,
    http: requests::Connections,
    /// How sessions over HTTP wait for events, and the time between two plain polls.
    pub(crate) waiting: Waiting,
    pub(crate) poll_interval: Duration,
    /// When each delayed request is due, the token of its slot, and its id.
    delayed: BinaryHeap<Reverse<(Instant, u64, u64)>>,
    ready: Vec<Event>,
    buffer: Vec<u8>,
    /// Decrypted bytes of a TLS session while they are processed.
    plaintext: Vec<u8>,
    tls: Configs,
    sessions: Vec<Session>,
    wheel: TimerWheel<SessionNo>,
    /// Sessions whose timer is due. They are handled from the end.
    due: Vec<SessionNo>,
    /// Due sessions that are still connecting. They are handled from the front. Invariant: no session is in both
    /// queues, or twice in one.
    connecting: VecDeque<SessionNo>,
    dirty: Vec<SessionNo>,
    /// Results of writes. Kept to reuse the allocation.
    outcomes: Vec<(u64, io::Result<Write>)>,
    events: VecDeque<(SessionNo, ClientEvent)>,
    addresses: Addresses,
    /// Set if discovery places the sessions.
    placement: Option<Placement>,
    config: Arc<Config>,
    seed: u64,
    /// First source address. Each TCP session connects from the next one.
    pub(crate) first_source: Option<Ipv4Addr>,
    /// Number of sessions of other threads, whose source addresses come first.
    pub(crate) sessions_before: usize,
    /// Whether the loop polls without ever sleeping.
    pub(crate) is_busy_polling: bool,
    /// If set, a session drops its token of 320 bytes once it is established, and gets it from here to connect again.
    pub(crate) tokens: Option<Rc<Tokens>>,
    /// Whether the devices may have sent before. Their message ids then start from the server's clock (SPEC W-PUB-1).
    pub(crate) has_past: bool,
    /// Traffic since the start, or since the scenario last reset it.
    pub(crate) traffic: Traffic,
    open: usize,
}

impl Fleet {
    /// Creates a fleet without sessions.
    pub(crate) fn new(config: Config, roots: &Roots) -> io::Result<Self> {
        let clock = Clock::new();
        // io_uring can hold more sockets than this process may open files.
        let backend = Backend::IoUring.probe().map_or(Backend::Epoll, |()| Backend::IoUring);
        let sockets = Sockets::new(backend)?;
        let waker = Waker::new()?;
        sockets.poller().register(&waker, WAKER, Interest::Read)?;
        let tls = tickets::configs(&*verify::config(roots, throng_runtime::tls::outbound_provider(), None)?);
        Ok(Self {
            sockets,
            interrupt: Interrupt::watch(waker.clone())?,
            quic: Quic::new(verify::config(roots, throng_runtime::quic::provider(), Some(ALPN_QUIC))?)?,
            http: requests::Connections::default(),
            waiting: Waiting::Long,
            poll_interval: Duration::ZERO,
            delayed: BinaryHeap::new(),
            waker,
            ready: Vec::new(),
            buffer: vec![0; READ_BYTES],
            plaintext: Vec::new(),
            tls,
            sessions: Vec::new(),
            wheel: TimerWheel::new(TIMER_TICK, clock.now()),
            due: Vec::new(),
            connecting: VecDeque::new(),
            dirty: Vec::new(),
            outcomes: Vec::new(),
            events: VecDeque::new(),
            addresses: Addresses::default(),
            placement: None,
            config: Arc::new(config),
            seed: throng_runtime::unix_millis() ^ u64::from(std::process::id()) << 40,
            first_source: None,
            sessions_before: 0,
            is_busy_polling: false,
            tokens: None,
            has_past: false,
            traffic: Traffic::default(),
            open: 0,
            clock,
        })
    }

    /// Maximum number of sessions with a separate socket.
    pub(crate) fn capacity(&self) -> u64 {
        self.sockets.capacity()
    }

    /// Makes room for more sessions at once. A table that grows in steps leaves its earlier copies resident.
    pub(crate) fn reserve(&mut self, sessions: usize) {
        // Without that much memory, the table grows in steps.
        let _ = self.sessions.try_reserve_exact(sessions);
    }

    /// Starts a session, which connects immediately.
    pub(crate) fn add(&mut self, login: Login) -> SessionNo {
        let number = self.sessions.len();
        self.seed = self.seed.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let now = self.now();
        let mut saved = SavedState::default();
        if self.has_past {
            saved.next_client_msg_id = ClientMsgId(0);
        }
        let client = Client::new(Arc::clone(&self.config), login, saved, self.seed, now);
        self.sessions.push(Session {
            client,
            transports: [Transport::NONE; 2],
            generation: 0,
            address: 0,
            has_ticket: false,
            armed: None,
            dirty: false,
            is_open: false,
            has_token: true,
        });
        self.act(number, |client, now| client.handle_timeout(now));
        number
    }

    /// Calls a method of a session's client and carries out its outputs.
    pub(crate) fn act<R>(&mut self, number: SessionNo, action: impl FnOnce(&mut Client, Instant) -> R) -> R {
        let now = self.clock.now();
        let result = action(&mut self.sessions[number].client, now);
        self.service(number, now);
        result
    }

    /// The current time.
    pub(crate) fn now(&self) -> Instant {
        self.clock.now()
    }

    /// Number of sessions that were started.
    pub(crate) fn len(&self) -> usize {
        self.sessions.len()
    }

    /// Number of established sessions.
    pub(crate) fn open(&self) -> usize {
        self.open
    }

    /// Whether heartbeats or packets are waiting. Work without a schedule then pauses, or sessions would be lost for it.
    pub(crate) fn is_behind(&self) -> bool {
        !self.due.is_empty() || self.quic.is_behind(self.clock.now())
    }

    /// Whether the run was interrupted with Ctrl-C or SIGTERM.
    pub(crate) fn is_interrupted(&self) -> bool {
        self.interrupt.is_interrupted()
    }

    /// Whether to stop sending now, but still check everything that was sent (SIGUSR1).
    pub(crate) fn is_finishing(&self) -> bool {
        self.interrupt.is_finishing()
    }

    /// Returns the next event of any session.
    pub(crate) fn next_event(&mut self) -> Option<(SessionNo, ClientEvent)> {
        self.events.pop_front()
    }

    /// Writes what is queued, then waits for input until `wake` at the latest, and handles it.
    pub(crate) fn turn(&mut self, wake: Option<Instant>) -> io::Result<()> {
        self.flush();
        let now = self.clock.now();
        let poll = self.delayed.peek().map(|Reverse((due, ..))| *due);
        let next =
            [wake, poll, self.wheel.poll_timeout(), self.quic.poll_timeout(now)].into_iter().flatten().min();
        let longest = Duration::from_millis(100); // check for Ctrl-C and print progress at least this often
        let is_idle = self.events.is_empty() && self.due.is_empty() && self.connecting.is_empty();
        let timeout = if is_idle && !self.is_busy_polling {
            next.map_or(longest, |at| at.since(now).min(longest))
        } else {
            Duration::ZERO
        };
        let mut ready = core::mem::take(&mut self.ready);
        self.sockets.wait(&mut ready, timeout)?;
        let mut has_packets = false;
        for batch in ready.chunks(AHEAD_READS_MAX) {
            self.read_ahead(batch);
            for event in batch {
                match event.token {
                    WAKER => self.waker.reset(),
                    quic::SOCKET => has_packets |= event.readable,
                    requests::HTTP.. => self.connection_event(*event),
                    _ => self.socket_event(*event),
                }
            }
        }
        self.ready = ready;
        self.quic_turn(has_packets)?;
        self.take_discovered(self.clock.now());
        self.expire();
        self.send_delayed(self.clock.now());
        self.write_out()
    }

    /// Writes what is queued, on all transports.
    pub(crate) fn write_out(&mut self) -> io::Result<()> {
        self.flush();
        self.quic.flush(self.clock.now(), self.sockets.poller())
    }

    /// Closes all sessions.
    pub(crate) fn close(&mut self) {
        for number in 0..self.sessions.len() {
            self.act(number, |client, now| client.close(now));
        }
        self.events.clear();
        self.flush();
        // Give QUIC connections and calls a moment to send their last bytes. If those are lost, that is fine.
        let until = self.clock.now() + LINGER;
        while (self.quic.is_busy() || self.http.is_busy())
            && self.clock.now() < until
            && self.turn(Some(until)).is_ok()
        {}
    }

    /// Handles due timers. If many sessions connect at once, established ones send their heartbeats first, and input
    /// is handled in between, as it would be if each client had a separate process.
    fn expire(&mut self) {
        let now = self.clock.now();
        if self.quic.is_catching_up(now) {
            return;
        }
        self.expire_attempts(now);
        if self.due.is_empty() {
            self.wheel.expire(now, &mut self.due);
        }
        let rest = self.due.len().saturating_sub(TIMERS_PER_TURN);
        for number in self.due.split_off(rest) {
            if self.sessions[number].is_open {
                self.handle_timer(number, now);
            } else {
                self.connecting.push_back(number);
            }
        }
        while let Some(number) = self.connecting.pop_front() {
            self.handle_timer(number, now);
            if self.clock.now() >= now + CONNECTING_SLICE || self.quic.is_behind(now) {
                break;
            }
        }
    }

    fn handle_timer(&mut self, number: SessionNo, now: Instant) {
        let session = &mut self.sessions[number];
        if session.armed.is_some_and(|at| at <= now) {
            session.armed = None;
            if session.client.poll_timeout().is_some_and(|at| at <= now) {
                session.client.handle_timeout(now);
            }
            self.service(number, now);
        }
    }

    /// Carries out the outputs of a session's client.
    fn service(&mut self, number: SessionNo, now: Instant) {
        while let Some(output) = self.sessions[number].client.poll_output() {
            match output {
                Output::Connect { endpoint } => self.connect(Slot::first(number), &endpoint, now),
                Output::Write => self.mark_dirty(number),
                Output::Disconnect => {
                    let last_bytes = self.sessions[number].client.outgoing().to_vec();
                    self.disconnect(Slot::first(number), &last_bytes);
                }
                Output::Second(second) => self.carry_out_second(number, second, now),
                Output::Event(event) => {
                    match event {
                        ClientEvent::Connected(_) => {
                            self.addresses.established(self.sessions[number].address);
                            self.drop_token(number, now);
                        }
                        ClientEvent::TokenRenewed => self.drop_token(number, now),
                        // During a long outage, the token of a session that keeps trying expires.
                        ClientEvent::TokenExpiring { .. }
                        | ClientEvent::TokenRefused { code: Code::TOKEN_EXPIRED, .. } => {
                            self.renew_token(number, now)
                        }
                        _ => {}
                    }
                    if let Some(placement) = &mut self.placement {
                        placement.event(number, &event);
                    }
                    self.events.push_back((number, event));
                }
            }
        }
        let session = &mut self.sessions[number];
        match (core::mem::replace(&mut session.is_open, session.client.is_open()), session.is_open) {
            (false, true) => self.open += 1,
            (true, false) => self.open -= 1,
            _ => {}
        }
        if let Some(at) = session.client.poll_timeout()
            && session.armed.is_none_or(|armed| at < armed)
        {
            session.armed = Some(at);
            self.wheel.insert(at, number);
        }
    }

    fn carry_out_second(&mut self, number: SessionNo, second: Second, now: Instant) {
        match second {
            Second::Connect { endpoint } => self.connect(Slot::second(number), &endpoint, now),
            Second::Write => self.mark_dirty(number),
            Second::Swap => self.swap(number),
            Second::Disconnect { last_bytes } => self.disconnect(Slot::second(number), &last_bytes),
        }
    }

    fn mark_dirty(&mut self, number: SessionNo) {
        if !core::mem::replace(&mut self.sessions[number].dirty, true) {
            self.dirty.push(number);
        }
    }
}

/// Deliberate faults.
impl Fleet {
    /// Drops a session's transport without closing it, like a failing network. The client notices immediately and
    /// reconnects by its own rules.
    pub(crate) fn cut(&mut self, number: SessionNo) {
        let now = self.clock.now();
        if !self.drop_wire(Slot::first(number), now) {
            return;
        }
        self.sessions[number].client.handle_disconnected(now, "cut by the generator");
        self.service(number, now);
    }

    /// Ends a session until its client resumes. If it is dropped, the server gets no CLOSE frame.
    pub(crate) fn leave(&mut self, number: SessionNo, is_dropped: bool) {
        if is_dropped {
            self.drop_wire(Slot::first(number), self.clock.now());
        }
        // The token may have expired when the session returns.
        self.sessions[number].has_token = false;
        self.act(number, Client::pause);
    }

    /// Stops reading from a session's socket until [`Fleet::resume_reading`] or its next connection. Plain WebSocket
    /// only.
    pub(crate) fn pause_reading(&mut self, number: SessionNo) {
        self.set_paused(number, true);
    }

    /// Starts reading from a session's socket again.
    pub(crate) fn resume_reading(&mut self, number: SessionNo) {
        self.set_paused(number, false);
    }

    fn set_paused(&mut self, number: SessionNo, is_paused: bool) {
        if let Wire::Tcp { paused, .. } = &mut self.sessions[number].transports[0].wire {
            *paused = is_paused;
            self.watch(Slot::first(number));
        }
    }
}
