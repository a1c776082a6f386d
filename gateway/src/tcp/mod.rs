//! WebSocket over TCP and TLS. Each loop has one OS thread, one listener (SO_REUSEPORT), one state machine and its
//! sessions.
//!
//! ```text
//!   accept ≤ 64 ─┐
//!   read once  ──┼─► Engine (machine) ─► effects ─► write, close     after every 64 events, so that the output
//!   inputs     ──┤                    └► routers                     of many sessions shares system calls
//!   timers     ──┘
//! ```
//!
//! Connections for the HTTP service, which shares the port, leave the loop after their first request has been read. They
//! return to any loop if a later request is for the WebSocket.
//!
//! [`throng_runtime::Sockets`] holds the sockets, in ordinary descriptors or in direct ones of io_uring. An idle plaintext
//! session costs its record in the state machine, 32 bytes here and the kernel's memory for the socket. An idle TLS
//! session costs 128 bytes more ([`throng_runtime::tls::Tunnel`]).

mod connection;
mod line;
mod tls;

use std::io;
use std::net::{IpAddr, SocketAddr, TcpListener};
use std::os::fd::{AsFd, AsRawFd};
use std::sync::Arc;
use std::time::Duration;

use rustls::ServerConfig;
use throng_base::{Instant, Key, Tick};
use throng_gateway_core::{Denial, Gateway, Transport};
use throng_runtime::latency::ThreadKind;
use throng_runtime::limits::EVENTS_MAX;
use throng_runtime::{
    Accepted, Backend, Event, Interest, ListenOptions, Poller, Sockets, Stream, Waker, Write, accept, listen,
};

use crate::config::LoopConfig;
use crate::engine::{Control, Effect, Engine};
use crate::handle::{GatewayHandle, GatewayThread, Wake};
use crate::http::{HttpConnection, HttpService};
use crate::limits::{
    ACCEPT_PAUSE, ACCEPTS_PER_TURN, DESCRIPTORS_SPARED, EVENTS_PER_SETTLE, READ_BUFFER_BYTES, REOPEN_PAUSE,
    TLS_RECORD_BYTES,
};
use crate::meter::Reading;
use connection::{Connection, Io, Progress, Rules};
use line::{Line, Place};

// Tokens that no session key can have, because a slab's index stays below u32::MAX.
const LISTENER: u64 = u64::MAX;
const WAKER: u64 = u64::MAX - (1 << 32);
const ROUTERS: u64 = u64::MAX - (2 << 32);

/// Options of a TCP loop.
pub struct TcpOptions {
    /// The non-blocking listener. Loops that share a port have one each ([`throng_runtime::listen`]).
    pub listener: TcpListener,
    /// Configuration for connections that start with a TLS handshake.
    pub tls: Option<Arc<ServerConfig>>,
    /// Whether to serve plaintext connections too. For loopback only.
    pub plaintext: bool,
    /// The mechanism that watches the sockets.
    pub backend: Backend,
    /// The service that gets connections whose first request is not for the WebSocket. Without one, such requests are
    /// refused.
    pub http: Option<Arc<dyn HttpService>>,
}

/// Starts a loop on its own thread.
///
/// # Errors
/// There are no descriptors or threads left.
pub fn spawn_tcp(mut config: LoopConfig, options: TcpOptions) -> io::Result<GatewayThread> {
    config.machine.has_http = options.http.is_some();
    let waker = Waker::new()?;
    let (handle, inbox) = GatewayHandle::new(config.id, ThreadKind::WebSocket, Wake::Epoll(waker.clone()));
    let name = config.name.clone();
    let tick = config.tick.clone();
    let engine = Engine::new(config, inbox)?;
    let mut tcp_loop = TcpLoop::new(engine, waker, tick, options)?;
    let thread = std::thread::Builder::new().name(name).spawn(move || tcp_loop.run())?;
    Ok(GatewayThread::new(handle, thread))
}

struct TcpLoop {
    engine: Engine,
    waker: Waker,
    /// Watches only the waker and the routers. A loop waits on this while it is congested, and between its ticks.
    quiet_poller: Poller,
    tick: Tick,
    /// The tick until which clients are not read.
    reads_at: Option<Instant>,
    /// `None` during a drain, unless there are other gateways to name.
    listener: Option<TcpListener>,
    /// Address of the listener, to open it again.
    address: SocketAddr,
    /// The listener is paused until then.
    accept_paused_until: Option<Instant>,
    rules: Rules,
    http: Option<Arc<dyn HttpService>>,
    /// Connections, by the index of their session's key.
    connections: Vec<Option<Connection>>,
    line: Line,
    io: Io,
    /// Results of queued writes. Kept to reuse the allocation.
    outcomes: Vec<(u64, io::Result<Write>)>,
}

impl TcpLoop {
    fn new(engine: Engine, waker: Waker, tick: Tick, options: TcpOptions) -> io::Result<Self> {
        let sockets = Sockets::new(options.backend)?;
        let quiet_poller = Poller::new()?;
        for poller in [sockets.poller(), &quiet_poller] {
            poller.register(&waker, WAKER, Interest::Read)?;
            if let Some(routers) = engine.routers.as_fd() {
                poller.register(routers, ROUTERS, Interest::Read)?;
            }
        }
        sockets.poller().register(&options.listener, LISTENER, Interest::Read)?;
        Ok(Self {
            engine,
            waker,
            quiet_poller,
            tick,
            reads_at: None,
            address: options.listener.local_addr()?,
            listener: Some(options.listener),
            accept_paused_until: None,
            rules: Rules { tls: options.tls, plaintext: options.plaintext },
            http: options.http,
            connections: Vec::new(),
            line: Line::default(),
            io: Io {
                sockets,
                incoming: vec![0; READ_BUFFER_BYTES].into(),
                plaintext: Vec::with_capacity(TLS_RECORD_BYTES),
            },
            outcomes: Vec::new(),
        })
    }

    fn run(&mut self) -> io::Result<()> {
        let mut events = Vec::new();
        while self.turn(&mut events)? == Control::Run {}
        Ok(())
    }

    fn turn(&mut self, events: &mut Vec<Event>) -> io::Result<Control> {
        self.wait(events)?;
        let now = self.engine.begin_turn();
        for batch in events.chunks(EVENTS_PER_SETTLE) {
            self.read_ahead(batch);
            for event in batch {
                self.handle_event(event, now)?;
            }
            self.run_effects(now);
        }
        // In a long turn, answers arrive meanwhile, or the sessions have crowded out their event.
        let may_read = events.len() >= EVENTS_PER_SETTLE || events.iter().any(|event| event.token == ROUTERS);
        if self.engine.turn(now, may_read) == Control::Stop {
            return Ok(Control::Stop);
        }
        for connection in std::mem::take(&mut self.engine.returned) {
            self.take_back(connection, now);
        }
        self.run_effects(now);
        self.engine.end_turn(now);
        self.call_up(now);
        self.tend_listener(now)?;
        // More events, or more connections, may be waiting.
        let has_more = events.len() >= EVENTS_MAX || events.iter().any(|event| event.token == LISTENER);
        self.reads_at = self.tick.end_turn(now).filter(|_| !has_more).or(self.reads_at);
        Ok(Control::Run)
    }

    /// Waits for the next events. Before the tick, those of clients are not among them.
    fn wait(&mut self, events: &mut Vec<Event>) -> io::Result<()> {
        let now = self.engine.clock.now();
        // At the tick this is zero, so that the meter learns that nothing is left unread.
        let timeout = self.reads_at.map_or(Duration::MAX, |at| at.since(now)).min(self.timeout(now));
        self.reads_at.take_if(|at| *at <= now);
        let is_paused = self.reads_at.is_some() || self.engine.is_congested();
        let reading = Reading { is_behind: events.len() >= EVENTS_MAX, is_paused };
        let timeout = self.engine.begin_wait(now, timeout, reading);
        if !is_paused {
            return self.io.sockets.wait(events, timeout);
        }
        self.io.sockets.submit();
        self.quiet_poller.wait(events, Some(timeout))
    }

    /// Gives free handshake slots to waiting clients.
    fn call_up(&mut self, now: Instant) {
        self.line.next_turn();
        if self.engine.is_congested() {
            return; // no session is read
        }
        while let Some(key) = self.line.next_overdue(now) {
            self.leave_line(key);
        }
        while let Some(key) = self.line.next() {
            let Some(connection) = connection_mut(&mut self.connections, key) else { continue };
            if connection.place() == Place::Waiting && self.line.take(now, key) {
                connection.set_place(Place::Taken);
                if connection.is_unread() {
                    self.engine.machine.handle_turn(now, key);
                }
                self.watch(key, now);
            }
        }
    }

    /// Frees a connection's slot, if it holds one.
    fn leave_line(&mut self, key: Key) {
        let Some(connection) = connection_mut(&mut self.connections, key) else { return };
        if connection.place() == Place::Taken {
            connection.set_place(Place::None);
            let is_unused = connection.is_plain() || connection.is_new();
            if is_unused { self.line.leave_unused() } else { self.line.leave() }
        }
    }

    /// Reads all sockets of a batch in one system call, if the back end supports it.
    fn read_ahead(&mut self, batch: &[Event]) {
        let has_line = self.rules.tls.is_some();
        for event in batch.iter().filter(|event| event.readable) {
            match connection_mut(&mut self.connections, Key::from_u64(event.token)) {
                // A new client may have to wait before its bytes are read.
                Some(connection) if has_line && connection.is_new() => {}
                Some(connection) => connection.queue_read(&mut self.io.sockets),
                None => {}
            }
        }
        self.io.sockets.read_queued();
    }

    fn timeout(&self, now: Instant) -> Duration {
        let due = self.engine.poll_timeout(now);
        let line = self.line.due().filter(|_| !self.engine.is_congested());
        let own = [self.accept_paused_until, line];
        own.into_iter().flatten().fold(due, Instant::min).since(now)
    }

    fn handle_event(&mut self, event: &Event, now: Instant) -> io::Result<()> {
        match event.token {
            LISTENER => self.accept(now),
            WAKER => {
                self.waker.reset();
                Ok(())
            }
            ROUTERS => Ok(()), // the engine reads them in its turn
            token => {
                self.handle_session_event(Key::from_u64(token), event, now);
                Ok(())
            }
        }
    }

    fn accept(&mut self, now: Instant) -> io::Result<()> {
        if self.engine.is_crowded() {
            return Ok(()); // verify tokens first; the poller reports the listener again
        }
        let limit = throng_runtime::nofile_limit();
        let reserve_from = limit - (DESCRIPTORS_SPARED + self.engine.state_files).min(limit / 4);
        for _ in 0..ACCEPTS_PER_TURN {
            let Some(listener) = &self.listener else { break };
            let (stream, peer) = match accept(listener)? {
                Accepted::Connection(stream, peer) => (stream, peer),
                Accepted::Blocked => return Ok(()),
                Accepted::Exhausted => {
                    self.engine.machine.note_denial(now, Denial::NoDescriptor, None, "");
                    self.accept_paused_until = Some(now + ACCEPT_PAUSE);
                    return self.io.sockets.poller().modify(listener, LISTENER, Interest::None);
                }
            };
            // The kernel hands out the lowest free number, so all below this one are in use.
            if stream.as_fd().as_raw_fd() as u64 >= reserve_from {
                self.engine.machine.note_denial(now, Denial::NoDescriptor, Some(peer.ip()), "");
                continue;
            }
            // Drop refused connections silently: a reply would use the memory we are short of.
            let Ok(key) = self.engine.machine.handle_connect(now, Transport::WebSocket, peer.ip()) else {
                continue;
            };
            self.adopt(stream, key, now);
        }
        Ok(())
    }

    /// Watches the socket of a new session. If that fails, the session ends.
    fn adopt(&mut self, stream: Stream, key: Key, now: Instant) {
        let index = key.index as usize;
        if self.connections.len() <= index {
            self.connections.resize_with(index + 1, || None);
            self.engine.carried.connections = self.connections.len() * size_of::<Option<Connection>>();
        }
        let socket = match self.io.sockets.adopt(stream, key.to_u64(), Interest::Read) {
            Ok(socket) => socket,
            Err(error) => {
                tracing::warn!(%error, "cannot watch a connection");
                return self.engine.machine.handle_disconnect(now, key);
            }
        };
        let before = self.connections[index].replace(Connection::new(socket, key));
        assert!(before.is_none(), "the machine reuses an index only after the disconnect");
    }

    /// Admits a connection of the HTTP service like a new one, and handles the request that was read there.
    fn take_back(&mut self, connection: HttpConnection, now: Instant) {
        let HttpConnection { stream, tls, mut received, peer } = connection;
        let Ok(key) = self.engine.machine.handle_return(now, peer) else { return };
        self.adopt(Stream::new(stream), key, now);
        let Some(connection) = connection_mut(&mut self.connections, key) else { return };
        connection.resume(tls);
        self.engine.carried.tls += connection.tls_bytes();
        self.engine.machine.handle_bytes(now, key, &mut received);
    }

    fn handle_session_event(&mut self, key: Key, event: &Event, now: Instant) {
        let Some(connection) = connection_mut(&mut self.connections, key) else { return };
        if event.readable {
            self.tick.handle_input(key.index);
        }
        let mut progress = Progress::Open;
        if event.readable && self.rules.tls.is_some() && connection.is_new() {
            progress = self.line_up(key, now);
        }
        let Some(connection) = connection_mut(&mut self.connections, key) else { return };
        if event.readable && progress == Progress::Open && connection.place() != Place::Waiting {
            let tls_bytes = connection.tls_bytes();
            progress = connection.read(now, key, &mut self.engine.machine, &mut self.io, &self.rules);
            self.engine.carried.tls += connection.tls_bytes();
            self.engine.carried.tls -= tls_bytes;
            // A client that has not sent a complete record needs a new slot when it sends more.
            if connection.is_new() || !connection.is_handshaking() {
                self.leave_line(key);
            }
        }
        match progress {
            Progress::Over => self.drop_connection(key, now),
            // The state machine does not know about the output of a TLS handshake.
            Progress::Open if event.writable || self.is_handshaking(key) => self.flush(key, now),
            Progress::Open => self.watch(key, now),
        }
    }

    /// Gives a new client a slot for its TLS handshake, or queues it. Queued connections are watched only for their
    /// end, so an event on one means that the peer hung up.
    fn line_up(&mut self, key: Key, now: Instant) -> Progress {
        let Some(connection) = connection_mut(&mut self.connections, key) else { return Progress::Over };
        match connection.place() {
            Place::Taken => {}
            Place::Waiting => return Progress::Over,
            Place::None if self.line.take(now, key) => connection.set_place(Place::Taken),
            Place::None => {
                connection.set_place(Place::Waiting);
                // The client has done its part, so the wait does not count against its deadline. A client that sends
                // its hello in pieces gets this extension only once.
                if connection.is_unread() {
                    self.engine.machine.handle_wait(now, key);
                }
                let connections = &mut self.connections;
                let most = connections.len();
                self.line.join(key, most, |key| {
                    connection_mut(connections, key).is_some_and(|other| other.place() == Place::Waiting)
                });
            }
        }
        Progress::Open
    }

    fn is_handshaking(&mut self, key: Key) -> bool {
        connection_mut(&mut self.connections, key).is_some_and(|connection| connection.is_handshaking())
    }

    /// Carries out all pending effects.
    fn run_effects(&mut self, now: Instant) {
        loop {
            while let Some(effect) = self.engine.poll_effect(now) {
                self.carry_out(effect, now);
            }
            if !self.write_queued(now) {
                break;
            }
        }
        self.engine.flush_routers(now);
    }

    fn carry_out(&mut self, effect: Effect, now: Instant) {
        match effect {
            Effect::Write(key) => {
                // If the batch is full, write it and start the next.
                let is_queued = self.queue(key, now) || (self.write_queued(now) && self.queue(key, now));
                if !is_queued {
                    self.flush(key, now);
                }
            }
            Effect::Close(key, _) => {
                self.write_queued(now);
                let Some(connection) = connection_mut(&mut self.connections, key) else { return };
                if connection.is_handshaking() || connection.place() != Place::None {
                    return self.drop_connection(key, now); // the client could not read a CLOSE yet
                }
                connection.close();
                self.flush(key, now);
            }
            Effect::Abort(key) => {
                self.write_queued(now);
                self.drop_connection(key, now);
            }
            Effect::HandOver(key, peer) => {
                self.write_queued(now);
                self.hand_over(key, peer, now);
            }
        }
    }

    /// Calls `act` if the connection still exists, and counts the memory that its TLS session takes or frees.
    fn with<T>(
        &mut self,
        key: Key,
        act: impl FnOnce(&mut Connection, &mut Gateway, &mut Io) -> T,
    ) -> Option<T> {
        let connection = connection_mut(&mut self.connections, key)?;
        let tls_bytes = connection.tls_bytes();
        let result = act(connection, &mut self.engine.machine, &mut self.io);
        self.engine.carried.tls += connection.tls_bytes();
        self.engine.carried.tls -= tls_bytes;
        Some(result)
    }

    fn queue(&mut self, key: Key, now: Instant) -> bool {
        self.with(key, |connection, machine, io| connection.queue(now, key, machine, io)) == Some(true)
    }

    /// Carries out the writes that were queued together; returns whether there were any.
    fn write_queued(&mut self, now: Instant) -> bool {
        let mut outcomes = std::mem::take(&mut self.outcomes);
        self.io.sockets.write_queued(&mut outcomes);
        let were_any = !outcomes.is_empty();
        for (token, outcome) in outcomes.drain(..) {
            let key = Key::from_u64(token);
            let has_more = self.with(key, |connection, machine, _| {
                outcome.map(|written| connection.written(now, key, written, machine))
            });
            match has_more {
                Some(Ok(true)) => self.flush(key, now),
                Some(Ok(false)) => self.watch(key, now),
                Some(Err(_)) => self.drop_connection(key, now),
                None => {}
            }
        }
        self.outcomes = outcomes;
        were_any
    }

    fn flush(&mut self, key: Key, now: Instant) {
        match self.with(key, |connection, machine, io| connection.flush(now, key, machine, io)) {
            Some(Ok(())) => self.watch(key, now),
            Some(Err(_)) => self.drop_connection(key, now),
            None => {}
        }
    }

    fn watch(&mut self, key: Key, now: Instant) {
        let Some(connection) = connection_mut(&mut self.connections, key) else { return };
        if let Err(error) = connection.watch(key, &mut self.io.sockets) {
            tracing::warn!(%error, "cannot watch a connection, closing it");
            self.drop_connection(key, now);
        }
    }

    /// Drops a connection and notifies the state machine.
    fn drop_connection(&mut self, key: Key, now: Instant) {
        if let Some(connection) = self.take(key) {
            connection.release(&mut self.io.sockets);
            self.engine.machine.handle_disconnect(now, key);
        }
    }

    /// Removes a connection from the loop, but not from the state machine.
    fn take(&mut self, key: Key) -> Option<Connection> {
        connection_mut(&mut self.connections, key)?;
        self.leave_line(key);
        let connection = self.connections[key.index as usize].take()?;
        self.engine.carried.tls -= connection.tls_bytes();
        Some(connection)
    }

    /// Passes a connection on to the HTTP service. For the state machine it has then ended.
    fn hand_over(&mut self, key: Key, peer: IpAddr, now: Instant) {
        let Some(connection) = self.take(key) else { return };
        match (self.engine.machine.take_request(key), &self.http) {
            (Some(received), Some(http)) => match connection.hand_out(&mut self.io.sockets) {
                Ok((stream, tls)) => http.serve(HttpConnection { stream, tls, received, peer }),
                Err(error) => tracing::warn!(%error, "a connection cannot be passed on to the HTTP service"),
            },
            _ => connection.release(&mut self.io.sockets),
        }
        self.engine.machine.handle_disconnect(now, key);
    }

    /// Resumes a paused listener, closes it during a drain, and opens it again if the drain is cancelled.
    fn tend_listener(&mut self, now: Instant) -> io::Result<()> {
        if !self.engine.machine.is_listening() {
            self.listener = None;
            self.accept_paused_until = None;
            return Ok(());
        }
        if self.accept_paused_until.is_some_and(|until| now < until) {
            return Ok(());
        }
        let is_paused = self.accept_paused_until.take().is_some();
        match &self.listener {
            Some(listener) if is_paused => {
                self.io.sockets.poller().modify(listener, LISTENER, Interest::Read)
            }
            Some(_) => Ok(()),
            None => self.open_listener(now),
        }
    }

    fn open_listener(&mut self, now: Instant) -> io::Result<()> {
        match listen(self.address, ListenOptions { reuse_port: true }) {
            Ok(listener) => {
                self.io.sockets.poller().register(&listener, LISTENER, Interest::Read)?;
                self.listener = Some(listener);
            }
            Err(error) => {
                tracing::warn!(%error, address = %self.address, "cannot listen again after a drain; retrying");
                self.accept_paused_until = Some(now + REOPEN_PAUSE);
            }
        }
        Ok(())
    }
}

/// Returns the connection of a session, unless the key is stale.
fn connection_mut(connections: &mut [Option<Connection>], key: Key) -> Option<&mut Connection> {
    let connection = connections.get_mut(key.index as usize)?.as_mut()?;
    (connection.generation() == key.generation).then_some(connection)
}
