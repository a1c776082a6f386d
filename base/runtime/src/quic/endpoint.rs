//! All connections of one UDP socket.

use std::collections::VecDeque;
use std::io;
use std::net::{SocketAddr, UdpSocket};
use std::os::fd::{AsFd, BorrowedFd};
use std::sync::Arc;

use quinn_proto::{ConnectError, Connection, ConnectionHandle, DatagramEvent, Endpoint, Transmit};
use throng_base::Instant;
use throng_wire::{Code, http3};

use super::accept::Openings;
use super::backlog::Backlog;
use super::connection::{Ending, Phase, QuicConnection};
use super::slots::Slots;
use super::socket::{Datagram, Socket};
use super::timers::Timers;
use super::{
    QuicClientConfig, QuicEvent, QuicKey, QuicRules, QuicServerConfig, QuicSocket, WebEvent, config,
};
use crate::limits::{QUIC_RECEIVES_PER_TURN, QUIC_TIMERS_PER_TURN, QUIC_TIMERS_WHILE_BEHIND};
use crate::{Clock, Interest};

/// QUIC connections on one UDP socket, driven by the loop that owns it.
///
/// In each turn, call [`QuicEndpoint::handle_readable`] if the socket is readable, then
/// [`QuicEndpoint::handle_timeout`], then [`QuicEndpoint::poll_event`] until it returns `None`, with the reads and
/// writes that follow from the events. Finish with one [`QuicEndpoint::flush`], so that acknowledgements and data share
/// packets.
pub struct QuicEndpoint {
    pub(super) socket: Socket,
    pub(super) clock: Clock,
    pub(super) quic: Endpoint,
    /// `None` on a client.
    pub(super) rules: Option<QuicRules>,
    pub(super) connections: Slots<QuicConnection>,
    /// Number of connections so far, wrapping.
    serial: u32,
    pub(super) openings: Openings,
    pub(super) timers: Timers,
    /// Connections that may have something to send. Invariant: each appears once (`QuicConnection::is_touched`).
    pub(super) touched: VecDeque<u32>,
    events: VecDeque<QuicEvent>,
    pub(super) web_events: VecDeque<WebEvent>,
    /// The recent deadlines of [`Phase::Leaving`], in rising order.
    pub(super) leaving: VecDeque<Instant>,
    /// Buffer for outgoing datagrams, shared by all connections.
    pub(super) outgoing: Vec<u8>,
    /// The transmit in `outgoing` that waits because the socket is full.
    pub(super) unsent: Option<Transmit>,
    /// Buffer for packets of the endpoint itself.
    pub(super) answer: Vec<u8>,
    pub(super) backlog: Option<Backlog>,
    /// Reused between turns.
    datagrams: Vec<Datagram>,
    /// Connections whose timers are due. They are handled from the end, and before any that become due later.
    due: Vec<u32>,
}

impl QuicEndpoint {
    /// Creates an endpoint that accepts connections.
    ///
    /// # Errors
    /// The socket lacks an option that QUIC needs.
    pub fn server(
        socket: QuicSocket,
        config: &QuicServerConfig,
        rules: QuicRules,
        clock: Clock,
    ) -> io::Result<Self> {
        Self::new(socket, Some(config), Some(rules), clock)
    }

    /// Creates an endpoint that opens connections.
    ///
    /// # Errors
    /// The socket lacks an option that QUIC needs.
    pub fn client(socket: UdpSocket, clock: Clock) -> io::Result<Self> {
        Self::new(socket.into(), None, None, clock)
    }

    fn new(
        QuicSocket { udp, place }: QuicSocket,
        server: Option<&QuicServerConfig>,
        rules: Option<QuicRules>,
        clock: Clock,
    ) -> io::Result<Self> {
        let socket = Socket::new(udp)?;
        QuicSocket::keep_datagrams_apart(&socket.udp, place);
        let endpoint = Arc::new(config::endpoint(place, server));
        let server = server.map(|config| config.quic.clone());
        let quic = Endpoint::new(endpoint, server, !socket.may_fragment(), None);
        Ok(Self {
            socket,
            clock,
            quic,
            rules,
            connections: Slots::new(),
            serial: 0,
            openings: Openings::default(),
            timers: Timers::new(clock.now()),
            touched: VecDeque::new(),
            events: VecDeque::new(),
            web_events: VecDeque::new(),
            leaving: VecDeque::new(),
            outgoing: Vec::new(),
            unsent: None,
            answer: Vec::new(),
            backlog: None,
            datagrams: Vec::new(),
            due: Vec::new(),
        })
    }

    /// Opens a connection. [`QuicEvent::Opened`] or [`QuicEvent::Closed`] follows.
    ///
    /// # Errors
    /// The address or the name cannot be used.
    pub fn connect(
        &mut self,
        now: Instant,
        config: &QuicClientConfig,
        to: SocketAddr,
        server_name: &str,
    ) -> Result<QuicKey, ConnectError> {
        let now = self.clock.to_std(now);
        let (handle, connection) = self.quic.connect(now, config.0.clone(), to, server_name)?;
        let key = self.enter(handle, connection, Phase::Begun);
        self.touch(key.index);
        Ok(key)
    }

    /// Moves all connections to another local address; their sessions continue (RFC 9000 §9). The old socket is closed,
    /// which ends its registration with a poller, so register this endpoint again. A peer learns the new address from
    /// the connection's next packet; see [`QuicEndpoint::announce`].
    ///
    /// # Errors
    /// The socket lacks an option that QUIC needs. Nothing has changed.
    pub fn rebind(&mut self, socket: UdpSocket) -> io::Result<()> {
        self.socket = Socket::new(socket)?;
        Ok(())
    }

    /// Sends a packet on an idle connection, to show its peer the new address. The peer answers with two packets of
    /// full size, so if thousands are announced at once, packets are lost in its buffer or ours.
    pub fn announce(&mut self, key: QuicKey) {
        if let Some(connection) =
            self.connections.get_mut(key.index).filter(|connection| connection.key == key)
        {
            connection.quic.local_address_changed();
            self.touch(key.index);
        }
    }

    /// Returns the address that the socket is bound to.
    ///
    /// # Errors
    /// The socket is broken.
    pub fn local_addr(&self) -> io::Result<SocketAddr> {
        self.socket.udp.local_addr()
    }

    /// Returns the events to watch the descriptor for. While the socket is full, that includes writability.
    pub fn interest(&self) -> Interest {
        if self.unsent.is_some() { Interest::Both } else { Interest::Read }
    }

    /// Returns the number of connections, including closed ones that are kept for their last packets.
    pub fn connection_count(&self) -> usize {
        self.connections.len()
    }

    /// Reads a limited number of datagrams. The next turn reads the rest.
    ///
    /// # Errors
    /// The socket is broken.
    pub fn handle_readable(&mut self, now: Instant) -> io::Result<()> {
        let mut datagrams = std::mem::take(&mut self.datagrams);
        for _ in 0..QUIC_RECEIVES_PER_TURN {
            let more = self.socket.receive(&mut datagrams)?;
            self.note_read(now, datagrams.len(), more);
            if self.is_overloaded() {
                // Clients repeat these. If handshakes made the PONGs of sessions late, those would all begin handshakes too.
                datagrams.retain(|datagram| !datagram.is_initial());
            }
            datagrams.drain(..).for_each(|datagram| self.handle_datagram(now, datagram));
            if !more {
                break;
            }
        }
        self.datagrams = datagrams;
        Ok(())
    }

    fn handle_datagram(&mut self, now: Instant, datagram: Datagram) {
        let Datagram { from, to, ecn, bytes } = datagram;
        self.answer.clear();
        match self.quic.handle(self.clock.to_std(now), from, to, ecn, bytes, &mut self.answer) {
            Some(DatagramEvent::ConnectionEvent(handle, event)) => {
                let index = handle.0 as u32;
                let Some(connection) = self.connections.get_mut(index) else { return };
                connection.quic.handle_event(event);
                self.take_events(now, index);
                self.touch(index);
            }
            Some(DatagramEvent::NewConnection(incoming)) => self.admit(now, incoming),
            Some(DatagramEvent::Response(transmit)) => self.respond(&transmit),
            None => {}
        }
    }

    /// Runs a limited number of the timers that are due. The next turns run the rest.
    pub fn handle_timeout(&mut self, now: Instant) {
        self.forget_failed(now);
        if self.due.is_empty() {
            self.timers.expire(now, &mut self.due);
        }
        let limit = if self.backlog.is_some() { QUIC_TIMERS_WHILE_BEHIND } else { QUIC_TIMERS_PER_TURN };
        for _ in 0..limit {
            let Some(index) = self.due.pop() else { break };
            let Some(connection) = self.connections.get_mut(index) else { continue };
            Timers::fired(now, &mut connection.alarm);
            connection.quic.handle_timeout(self.clock.to_std(now));
            let key = connection.key;
            match connection.phase {
                Phase::Accepted { open_by } if open_by <= now => self.give_up(now, key),
                Phase::Leaving { close_by } if close_by <= now => self.cut(now, key, http3::NO_ERROR),
                _ => {}
            }
            self.take_events(now, index);
            self.touch(index);
        }
    }

    /// Returns when to call [`QuicEndpoint::handle_timeout`] or [`QuicEndpoint::flush`] next; `now` means immediately.
    pub fn poll_timeout(&self, now: Instant) -> Option<Instant> {
        if !self.due.is_empty() || (!self.touched.is_empty() && self.unsent.is_none()) {
            return Some(now);
        }
        self.timers.poll_timeout().into_iter().chain(self.openings.poll_timeout()).min()
    }

    /// Whether this turn has left timers to run or packets to send.
    pub fn has_more(&self) -> bool {
        !self.due.is_empty() || !self.touched.is_empty() || self.unsent.is_some()
    }

    /// Returns the next event. Call it until it returns `None` in each turn.
    pub fn poll_event(&mut self) -> Option<QuicEvent> {
        self.events.pop_front()
    }

    pub(super) fn enter(&mut self, handle: ConnectionHandle, quic: Connection, phase: Phase) -> QuicKey {
        let index = handle.0 as u32;
        self.serial = self.serial.wrapping_add(1);
        let key = QuicKey { index, serial: self.serial };
        self.connections.insert(index, QuicConnection::new(key, quic, phase));
        key
    }

    /// Moves a connection's events to the endpoint's queues, and closes it if they call for that.
    pub(super) fn take_events(&mut self, now: Instant, index: u32) {
        let Some(connection) = self.connections.get_mut(index) else { return };
        let was_opening = matches!(connection.phase, Phase::Accepted { .. });
        let outcome = connection.take_events(&mut self.events, &mut self.web_events);
        let key = connection.key;
        let phase = connection.phase;
        if was_opening && !matches!(phase, Phase::Accepted { .. }) {
            self.openings.leave(now, key, phase);
        }
        let Some(ending) = outcome.err().filter(|_| phase != Phase::Over) else { return };
        let code = match ending {
            Ending::ByClient => http3::NO_ERROR,
            Ending::SecondStream => Code::PROTOCOL.0.into(),
            Ending::Fault(fault) => {
                let peer = (!connection.quic.is_handshaking()).then(|| connection.quic.remote_address().ip());
                self.web_events.push_back(WebEvent::Fault(peer, fault));
                fault as u32
            }
        };
        if phase == Phase::Open {
            self.events.push_back(QuicEvent::Closed(key, None));
        }
        self.cut(now, key, code);
    }

    /// Notes that a connection may have something to send.
    pub(super) fn touch(&mut self, index: u32) {
        if let Some(connection) = self.connections.get_mut(index)
            && !std::mem::replace(&mut connection.is_touched, true)
        {
            self.touched.push_back(index);
        }
    }
}

impl AsFd for QuicEndpoint {
    fn as_fd(&self) -> BorrowedFd<'_> {
        self.socket.udp.as_fd()
    }
}
