//! A WebSocket listener that sends every message back. It uses the same codec and poller as the gateway, so that
//! conformance suites (Autobahn) test the code that serves users. Messages may have up to 16 MiB in any number of
//! fragments.

mod connection;

use std::collections::BTreeMap;
use std::io;
use std::net::TcpListener;

use throng_base::Instant;
use throng_runtime::{Accepted, Backend, Clock, Event, Interest, Sockets, accept, limits::wait_until};

use crate::limits::{ACCEPT_PAUSE, ACCEPTS_PER_TURN, ECHO_CONNECTIONS_MAX, LINGER, READ_BUFFER_BYTES};
use connection::Connection;

/// Token of the listener. Connections are numbered from 1.
const LISTENER: u64 = 0;

/// Serves connections until the listener fails. `listener` must be non-blocking ([`throng_runtime::listen`]).
///
/// # Errors
/// The poller itself runs out of memory or descriptors. A connection's failure ends only that connection.
pub fn serve(listener: TcpListener, backend: Backend) -> io::Result<()> {
    let mut server = Server::new(listener, backend)?;
    let mut events = Vec::new();
    loop {
        server.turn(&mut events)?;
    }
}

struct Server {
    listener: TcpListener,
    sockets: Sockets,
    clock: Clock,
    /// The listener is not watched before this time, because accept failed.
    paused_until: Option<Instant>,
    connections: BTreeMap<u64, Connection>,
    next_token: u64,
    buffer: Vec<u8>,
}

impl Server {
    fn new(listener: TcpListener, backend: Backend) -> io::Result<Self> {
        let sockets = Sockets::new(backend)?;
        sockets.poller().register(&listener, LISTENER, Interest::Read)?;
        Ok(Self {
            listener,
            sockets,
            clock: Clock::new(),
            paused_until: None,
            connections: BTreeMap::new(),
            next_token: LISTENER + 1,
            buffer: vec![0; READ_BUFFER_BYTES],
        })
    }

    fn turn(&mut self, events: &mut Vec<Event>) -> io::Result<()> {
        let lingers = self.connections.values().filter_map(Connection::deadline).min();
        let deadline = [lingers, self.paused_until].into_iter().flatten().min();
        self.sockets.wait(events, wait_until(deadline, self.clock.now()))?;
        let now = self.clock.now();
        if self.paused_until.is_some_and(|until| now >= until) {
            self.paused_until = None;
            self.sockets.poller().modify(&self.listener, LISTENER, Interest::Read)?;
        }
        for event in events.drain(..) {
            match event.token {
                LISTENER => self.accept(now)?,
                token => self.advance(token, now)?,
            }
        }
        let late = |_: &u64, connection: &mut Connection| connection.deadline().is_some_and(|at| at <= now);
        for (_, connection) in self.connections.extract_if(.., late) {
            connection.release(&mut self.sockets);
        }
        Ok(())
    }

    fn accept(&mut self, now: Instant) -> io::Result<()> {
        for _ in 0..ACCEPTS_PER_TURN {
            let stream = match accept(&self.listener)? {
                Accepted::Connection(stream, _) => stream,
                Accepted::Blocked => return Ok(()),
                Accepted::Exhausted => {
                    self.paused_until = Some(now + ACCEPT_PAUSE);
                    return self.sockets.poller().modify(&self.listener, LISTENER, Interest::None);
                }
            };
            if self.connections.len() >= ECHO_CONNECTIONS_MAX {
                continue; // dropped, since this listener is only for tests
            }
            let token = self.next_token;
            self.next_token += 1;
            let socket = self.sockets.adopt(stream, token, Interest::Read)?;
            self.connections.insert(token, Connection::new(socket));
        }
        Ok(())
    }

    /// Reads, answers and writes on one connection.
    fn advance(&mut self, token: u64, now: Instant) -> io::Result<()> {
        let Some(connection) = self.connections.get_mut(&token) else { return Ok(()) };
        let advanced = connection.advance(&mut self.sockets, &mut self.buffer, now + LINGER);
        if advanced.is_ok() {
            return connection.watch(token, &mut self.sockets);
        }
        if let Some(connection) = self.connections.remove(&token) {
            connection.release(&mut self.sockets);
        }
        Ok(())
    }
}
