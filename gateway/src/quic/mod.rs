//! The QUIC back end. Each loop has one OS thread, one UDP socket, one state machine and the sessions that it has
//! accepted.
//!
//! ```text
//!   datagrams ─► QuicEndpoint ─► events ─► read ─► Engine (machine) ─► effects ─► write, close ─┐
//!                     ▲                              ▲    └► routers                            │
//!                     └────────── one flush a turn ──┼──────────────────────────────────────────┘
//!                                 inputs, timers ────┘
//! ```
//!
//! [`throng_runtime::quic`] admits clients according to the rules below (at most 512 handshakes in progress, Retry
//! above 64). Everything else (state machine, routers, tokens) is the same as on TCP. Browsers use the same socket,
//! through WebTransport.

mod session;

use std::io;
use std::time::Duration;

use throng_base::{Instant, Key, Tick};
use throng_gateway_core::{GatewayConfig, Transport};
use throng_runtime::latency::ThreadKind;
use throng_runtime::limits::{QUIC_CONNECTION_BYTES, QUIC_FLUSHES_PER_TURN, WEB_CONNECTION_BYTES};
use throng_runtime::quic::{
    QuicEndpoint, QuicEvent, QuicKey, QuicRules, QuicServerConfig, QuicSocket, WebEvent,
};
use throng_runtime::{Event, Interest, Poller, Waker};
use throng_wire::Code;

use crate::config::LoopConfig;
use crate::engine::{Control, Effect, Engine};
use crate::handle::{GatewayHandle, GatewayThread, Wake};
use crate::limits::{
    QUIC_HANDSHAKE_MIN, QUIC_HANDSHAKES_MAX, QUIC_HANDSHAKES_SHORT, QUIC_RETRY_ABOVE, QUIC_STOP_LINGER,
    READ_BUFFER_BYTES,
};
use crate::meter::Reading;
use session::Sessions;

const SOCKET: u64 = 0;
const WAKER: u64 = 1;
const ROUTERS: u64 = 2;

/// Options of a QUIC loop.
#[derive(Debug)]
pub struct QuicOptions {
    /// The bound socket. If several loops share a port, each has one socket of a group.
    pub socket: QuicSocket,
    /// The server configuration, from [`crate::tls::Certificate::quic_config`].
    pub server: QuicServerConfig,
}

/// Starts a loop on its own thread.
///
/// # Errors
/// There are no descriptors or threads left, or the socket cannot be used.
pub fn spawn_quic(config: LoopConfig, options: QuicOptions) -> io::Result<GatewayThread> {
    let waker = Waker::new()?;
    let (handle, inbox) = GatewayHandle::new(config.id, ThreadKind::Quic, Wake::Epoll(waker.clone()));
    let name = config.name.clone();
    let rules = rules(&config.machine);
    let tick = config.tick.clone();
    let engine = Engine::new(config, inbox)?;
    let mut quic_loop = QuicLoop::new(engine, waker, tick, options, rules)?;
    let thread = std::thread::Builder::new().name(name).spawn(move || quic_loop.run())?;
    Ok(GatewayThread::new(handle, thread))
}

/// Until its stream is open, a client has the same limits as a TCP client before its upgrade.
fn rules(machine: &GatewayConfig) -> QuicRules {
    QuicRules {
        opening_max: QUIC_HANDSHAKES_MAX,
        opening_per_address: machine.unauthenticated_per_ip as usize,
        retry_above: QUIC_RETRY_ABOVE,
        open_undisturbed: QUIC_HANDSHAKE_MIN,
        open_within: machine.upgrade_timeout,
        late_code: Code::HANDSHAKE_TIMEOUT.0.into(), // SPEC W-QUIC-4
    }
}

struct QuicLoop {
    engine: Engine,
    waker: Waker,
    poller: Poller,
    /// Watches only the waker and the routers. A loop waits on this between its ticks.
    quiet_poller: Poller,
    tick: Tick,
    /// The tick until which the socket is not read.
    reads_at: Option<Instant>,
    endpoint: QuicEndpoint,
    /// The events that the endpoint is watched for.
    interest: Interest,
    sessions: Sessions,
    /// Read buffer shared by all sessions.
    incoming: Box<[u8]>,
    /// Buffer in which the output of a session is combined.
    outgoing: Vec<u8>,
}

impl QuicLoop {
    fn new(
        engine: Engine,
        waker: Waker,
        tick: Tick,
        options: QuicOptions,
        rules: QuicRules,
    ) -> io::Result<Self> {
        let endpoint = QuicEndpoint::server(options.socket, &options.server, rules, engine.clock)?;
        let poller = Poller::new()?;
        let interest = endpoint.interest();
        poller.register(&endpoint, SOCKET, interest)?;
        let quiet_poller = Poller::new()?;
        for poller in [&poller, &quiet_poller] {
            poller.register(&waker, WAKER, Interest::Read)?;
            if let Some(routers) = engine.routers.as_fd() {
                poller.register(routers, ROUTERS, Interest::Read)?;
            }
        }
        Ok(Self {
            engine,
            waker,
            poller,
            quiet_poller,
            tick: if endpoint.may_wait_for_tick() { tick } else { Tick::default() },
            reads_at: None,
            endpoint,
            interest,
            sessions: Sessions::default(),
            incoming: vec![0; READ_BUFFER_BYTES].into(),
            outgoing: Vec::new(),
        })
    }

    fn run(&mut self) -> io::Result<()> {
        let mut events = Vec::new();
        while self.turn(&mut events)? == Control::Run {}
        self.say_goodbye(&mut events)
    }

    fn turn(&mut self, events: &mut Vec<Event>) -> io::Result<Control> {
        let now = self.wait(events)?;
        while let Some(event) = self.endpoint.poll_web_event() {
            self.handle_web_event(event, now);
        }
        while let Some(event) = self.endpoint.poll_event() {
            self.handle_event(event, now);
        }
        if !self.engine.is_congested() {
            // Continue with sessions that have unread bytes. Those not finished now continue in the next turn.
            for _ in 0..self.sessions.unread.len() {
                let Some(key) = self.sessions.unread.pop_front() else { break };
                self.read_on(key, now);
            }
        }
        self.run_effects(now);
        if self.engine.turn(now, true) == Control::Stop {
            return Ok(Control::Stop);
        }
        self.run_effects(now);
        let machine = &self.engine.machine;
        self.endpoint.accept_up_to(match machine.is_accepting(now) {
            false => 0,
            true if machine.is_short() => QUIC_HANDSHAKES_SHORT,
            true => QUIC_HANDSHAKES_MAX,
        });
        self.endpoint.flush(now);
        self.engine.end_turn(now);
        let has_more = self.is_behind(now) || self.endpoint.has_more();
        self.reads_at = self.tick.end_turn(now).or(self.reads_at).filter(|_| !has_more);
        Ok(Control::Run)
    }

    fn is_behind(&self, now: Instant) -> bool {
        self.endpoint.backlog(now).is_some() || !self.sessions.unread.is_empty()
    }

    /// Waits for events and lets the endpoint handle its own. Before the tick, its timers wait too, because the packets that
    /// would stop them are unread.
    fn wait(&mut self, events: &mut Vec<Event>) -> io::Result<Instant> {
        if self.interest != self.endpoint.interest() {
            self.interest = self.endpoint.interest();
            self.poller.modify(&self.endpoint, SOCKET, self.interest)?;
        }
        let now = self.engine.clock.now();
        let timeout = self.timeout(now);
        self.reads_at.take_if(|at| *at <= now);
        let is_paused = self.reads_at.is_some() || self.engine.is_congested();
        let reading = Reading { is_behind: self.is_behind(now), is_paused };
        let timeout = self.engine.begin_wait(now, timeout, reading);
        let poller = if self.reads_at.is_some() { &mut self.quiet_poller } else { &mut self.poller };
        poller.wait(events, Some(timeout))?;
        let now = self.engine.begin_turn();
        let mut has_datagrams = self.endpoint.backlog(now).is_some();
        for event in events {
            match event.token {
                SOCKET => has_datagrams |= event.readable,
                WAKER => self.waker.reset(),
                _ => {} // the engine reads the routers in its turn
            }
        }
        if has_datagrams {
            self.endpoint.handle_readable(now)?;
        }
        if self.endpoint.is_overloaded() {
            self.engine.machine.handle_dropped_packets(now);
        }
        if self.reads_at.is_none() {
            self.endpoint.handle_timeout(now);
        }
        Ok(now)
    }

    fn timeout(&self, now: Instant) -> Duration {
        let has_unread = !self.sessions.unread.is_empty() && !self.engine.is_congested();
        if has_unread || self.endpoint.backlog(now).is_some() {
            return Duration::ZERO;
        }
        let due = self.engine.poll_timeout(now);
        self.reads_at.or_else(|| self.endpoint.poll_timeout(now)).map_or(due, |at| due.min(at)).since(now)
    }

    fn handle_event(&mut self, event: QuicEvent, now: Instant) {
        match event {
            QuicEvent::Opened(link, peer) => {
                match self.engine.machine.handle_connect(now, Transport::Stream, peer.ip()) {
                    Ok(key) => {
                        self.sessions.enter(key, link);
                        if let Some(has_datagrams) = self.endpoint.webtransport(link) {
                            self.engine.machine.handle_webtransport(key, has_datagrams);
                        }
                    }
                    Err(code) => self.endpoint.close(now, link, code.0.into()),
                }
            }
            QuicEvent::Readable(link) => {
                self.tick.handle_input(link.index);
                self.with(link, |quic_loop, key| quic_loop.read(key, now));
            }
            QuicEvent::Writable(link) => self.with(link, |quic_loop, key| quic_loop.write(key, now)),
            QuicEvent::Finished(link) => self.with(link, |quic_loop, key| quic_loop.finished(key, now)),
            QuicEvent::Closed(link, _) => self.with(link, |quic_loop, key| quic_loop.leave(key, now)),
        }
    }

    fn handle_web_event(&mut self, event: WebEvent, now: Instant) {
        let is_congested = self.engine.is_congested();
        let machine = &mut self.engine.machine;
        match event {
            WebEvent::Request(link, peer, request) => {
                match machine.handle_webtransport_request(now, peer, &request) {
                    Ok(()) => self.endpoint.accept_request(now, link),
                    Err((status, sentence)) => self.endpoint.refuse_request(now, link, status, sentence),
                }
            }
            WebEvent::Datagram(link, bytes) => {
                if let Some(key) = self.sessions.key_of(link).filter(|_| !is_congested) {
                    machine.handle_datagram(now, key, &bytes);
                }
            }
            WebEvent::Fault(peer, fault) => machine.handle_http3_fault(now, peer, fault),
        }
    }

    /// Calls `act` for the session of a connection, if it still has one.
    fn with(&mut self, link: QuicKey, act: impl FnOnce(&mut Self, Key)) {
        if let Some(key) = self.sessions.key_of(link) {
            act(self, key);
        }
    }

    /// Carries out all pending effects.
    fn run_effects(&mut self, now: Instant) {
        while let Some(effect) = self.engine.poll_effect(now) {
            match effect {
                Effect::Write(key) => self.write(key, now),
                Effect::Close(key, code) => {
                    if let Some(session) = self.sessions.get_mut(key) {
                        session.close(code);
                    }
                    self.write(key, now);
                }
                // QUIC carries no HTTP here, so the state machine never passes on a QUIC session.
                Effect::Abort(key) | Effect::HandOver(key, _) => self.abort(key, now),
            }
        }
        while let Some((key, datagram)) = self.engine.machine.poll_datagram() {
            if let Some(session) = self.sessions.get_mut(key) {
                self.endpoint.send_datagram(session.link, &datagram);
            }
        }
        self.engine.carried.connections = self.endpoint.connection_count() * QUIC_CONNECTION_BYTES
            + self.engine.machine.webtransport_count() * WEB_CONNECTION_BYTES;
        self.engine.flush_routers(now);
    }

    /// Closes all connections and waits briefly for clients to acknowledge the close.
    fn say_goodbye(&mut self, events: &mut Vec<Event>) -> io::Result<()> {
        let mut now = self.engine.clock.now();
        let deadline = now + QUIC_STOP_LINGER;
        self.endpoint.close_all(now, Code::GOING_AWAY.0.into());
        for _ in 0..=self.endpoint.connection_count() / QUIC_FLUSHES_PER_TURN {
            self.endpoint.flush(now); // sends to a limited number of connections
        }
        while self.endpoint.connection_count() > 0 && now < deadline {
            self.endpoint.flush(now);
            let due = self.endpoint.poll_timeout(now).map_or(deadline, |at| at.min(deadline));
            self.poller.wait(events, Some(due.since(now)))?;
            now = self.engine.clock.now();
            self.waker.reset();
            self.endpoint.handle_readable(now)?;
            self.endpoint.handle_timeout(now);
        }
        Ok(())
    }
}
