//! QUIC in the fleet's loop. All sessions share one UDP socket and can move to another port together.

use std::io;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, UdpSocket};
use std::sync::Arc;
use std::time::Duration;

use rustls::ClientConfig;
use throng_base::Instant;
use throng_client_core::Endpoint;
use throng_runtime::quic::{Gone, QuicClientConfig, QuicEndpoint, QuicEvent, QuicKey};
use throng_runtime::{Clock, Interest, Poller, Read};

use super::slot::{self, Slot};
use super::wire::Wire;
use super::{Fleet, SessionNo};
use crate::limits::{CATCH_UP_MAX, MOVES_PER_SECOND};
use crate::pace::Pace;

/// Token of the UDP socket. Tokens of sessions consist of index and generation, and are never this large.
pub(super) const SOCKET: u64 = u64::MAX - (1 << 32);

/// Application error code of a clean close.
const NORMAL: u32 = 0;

/// State of the sessions that use QUIC.
pub(super) struct Quic {
    config: QuicClientConfig,
    /// Created for the first session.
    endpoint: Option<QuicEndpoint>,
    /// Events that the poller watches for on the endpoint's socket.
    interest: Interest,
    /// The slot of each connection, by its index.
    slots: Vec<Option<Slot>>,
    /// After a change of port: the pace at which sessions announce it, and the next one to do so.
    moving: Option<(Pace, SessionNo)>,
}

impl Quic {
    pub(super) fn new(tls: Arc<ClientConfig>) -> io::Result<Self> {
        let config = QuicClientConfig::new(Arc::unwrap_or_clone(tls)).map_err(io::Error::other)?;
        Ok(Self { config, endpoint: None, interest: Interest::Read, slots: Vec::new(), moving: None })
    }

    fn connect(
        &mut self,
        now: Instant,
        clock: Clock,
        poller: &Poller,
        address: SocketAddr,
        host: &str,
    ) -> io::Result<QuicKey> {
        if self.endpoint.is_none() {
            let endpoint = QuicEndpoint::client(socket_for(address.ip())?, clock)?;
            self.interest = endpoint.interest();
            poller.register(&endpoint, SOCKET, self.interest)?;
            self.endpoint = Some(endpoint);
        }
        let endpoint = self.endpoint.as_mut().expect("made above");
        endpoint.connect(now, &self.config, address, host).map_err(io::Error::other)
    }

    /// Assigns a slot to a connection.
    pub(super) fn enter(&mut self, key: QuicKey, slot: Slot) {
        let index = key.index as usize;
        if self.slots.len() <= index {
            self.slots.resize(index + 1, None);
        }
        self.slots[index] = Some(slot);
    }

    /// Closes a connection immediately. Bytes in flight are lost.
    pub(super) fn close(&mut self, now: Instant, key: QuicKey) {
        if let Some(endpoint) = &mut self.endpoint {
            endpoint.close(now, key, NORMAL);
        }
        self.slots[key.index as usize] = None;
    }

    /// Sends the last bytes and closes the connection when the server has received them.
    pub(super) fn finish(&mut self, now: Instant, key: QuicKey, goodbye: &[u8]) {
        let Some(endpoint) = &mut self.endpoint else { return };
        let _ = endpoint.write(key, goodbye); // as much as the window allows
        match endpoint.finish(key) {
            Ok(()) => self.slots[key.index as usize] = None,
            Err(Gone) => self.close(now, key),
        }
    }

    /// Whether the last read has left packets in the socket.
    pub(super) fn is_behind(&self, now: Instant) -> bool {
        self.endpoint.as_ref().is_some_and(|endpoint| endpoint.backlog(now).is_some())
    }

    /// Whether the timers of sessions should wait for packets that are not read yet. They may be the answers that seem late.
    pub(super) fn is_catching_up(&self, now: Instant) -> bool {
        self.endpoint
            .as_ref()
            .and_then(|endpoint| endpoint.backlog(now))
            .is_some_and(|time| time < CATCH_UP_MAX)
    }

    /// Whether any connection is open or closing.
    pub(super) fn is_busy(&self) -> bool {
        self.endpoint.as_ref().is_some_and(|endpoint| endpoint.connection_count() > 0)
    }

    /// When to call [`Fleet::quic_turn`] next.
    pub(super) fn poll_timeout(&self, now: Instant) -> Option<Instant> {
        let moving = self.moving.as_ref().and_then(|(pace, _)| pace.wake());
        self.endpoint.as_ref()?.poll_timeout(now).into_iter().chain(moving).min()
    }

    /// Sends pending packets.
    pub(super) fn flush(&mut self, now: Instant, poller: &Poller) -> io::Result<()> {
        let Some(endpoint) = &mut self.endpoint else { return Ok(()) };
        endpoint.flush(now);
        let wanted = endpoint.interest();
        if wanted != self.interest {
            poller.modify(&*endpoint, SOCKET, wanted)?;
            self.interest = wanted;
        }
        Ok(())
    }
}

/// Opens a UDP socket on any port, for the address family of `to`.
fn socket_for(to: IpAddr) -> io::Result<UdpSocket> {
    match to {
        IpAddr::V4(_) => UdpSocket::bind((Ipv4Addr::UNSPECIFIED, 0)),
        IpAddr::V6(_) => UdpSocket::bind((Ipv6Addr::UNSPECIFIED, 0)),
    }
}

impl Fleet {
    pub(super) fn connect_quic(
        &mut self,
        slot: Slot,
        generation: u32,
        endpoint: &Endpoint,
        now: Instant,
    ) -> io::Result<Wire> {
        let address = self.address(endpoint, slot.token(generation))?;
        let key = self.quic.connect(now, self.clock, self.sockets.poller(), address, &endpoint.host)?;
        self.quic.enter(key, slot);
        Ok(Wire::Quic { key, is_up: false })
    }

    /// Handles received packets and due timers.
    pub(super) fn quic_turn(&mut self, is_readable: bool) -> io::Result<()> {
        let now = self.clock.now();
        let Some(endpoint) = &mut self.quic.endpoint else { return Ok(()) };
        if is_readable || endpoint.backlog(now).is_some() {
            endpoint.handle_readable(now)?;
        }
        endpoint.handle_timeout(now);
        while let Some(event) = self.quic.endpoint.as_mut().and_then(QuicEndpoint::poll_event) {
            self.quic_event(event, now);
        }
        self.announce(now);
        Ok(())
    }

    /// Lets the next sessions announce their new port.
    fn announce(&mut self, now: Instant) {
        let (Some(endpoint), Some((pace, next))) = (&mut self.quic.endpoint, &mut self.quic.moving) else {
            return;
        };
        while pace.take(now).is_some() {
            for transport in &self.sessions[*next].transports {
                if let Wire::Quic { key, is_up: true } = transport.wire {
                    endpoint.announce(key);
                }
            }
            *next += 1;
        }
        if pace.next().is_none() {
            self.quic.moving = None;
        }
    }

    fn wire(&self, slot: Slot) -> &Wire {
        &self.sessions[slot.number].transports[slot.side].wire
    }

    fn quic_event(&mut self, event: QuicEvent, now: Instant) {
        let (QuicEvent::Opened(key, _)
        | QuicEvent::Readable(key)
        | QuicEvent::Writable(key)
        | QuicEvent::Finished(key)
        | QuicEvent::Closed(key, _)) = event;
        let slot = self.quic.slots.get(key.index as usize).copied().flatten();
        let Some(slot) = slot.filter(|slot| self.wire(*slot).is_quic(key)) else {
            if let (QuicEvent::Finished(key), Some(endpoint)) = (event, &mut self.quic.endpoint) {
                endpoint.close(now, key, NORMAL); // the server has received the last bytes
            }
            return;
        };
        match event {
            QuicEvent::Opened(..) => {
                let session = &mut self.sessions[slot.number];
                session.transports[slot.side].wire = Wire::Quic { key, is_up: true };
                slot::connected(&mut session.client, slot.side, now);
                self.service(slot.number, now);
            }
            QuicEvent::Readable(_) => self.read_quic(slot, key, now),
            QuicEvent::Writable(_) => self.mark_dirty(slot.number),
            QuicEvent::Finished(_) => {}
            QuicEvent::Closed(_, code) => {
                let why = code.map_or("gone".to_owned(), |code| format!("closed by the server with {code}"));
                self.lost(slot, &why);
            }
        }
    }

    fn read_quic(&mut self, mut slot: Slot, key: QuicKey, now: Instant) {
        loop {
            let Some(endpoint) = &mut self.quic.endpoint else { return };
            match endpoint.read(key, &mut self.buffer) {
                Ok(Read::Bytes(bytes)) => {
                    self.traffic.received_bytes += bytes as u64;
                    let client = &mut self.sessions[slot.number].client;
                    slot::bytes(client, slot.side, now, &mut self.buffer[..bytes]);
                    self.service(slot.number, now);
                    // These bytes may have ended the session or swapped its transports.
                    match self.quic.slots[key.index as usize] {
                        Some(place) if self.wire(place).is_quic(key) => slot = place,
                        _ => return,
                    }
                }
                Ok(Read::Blocked) => return endpoint.acknowledge(key),
                Ok(Read::Closed) | Err(Gone) => return self.lost(slot, "closed by the server"),
            }
        }
    }

    /// Writes bytes to a session's connection and returns how many it accepted.
    pub(super) fn write_quic(&mut self, slot: Slot, key: QuicKey) -> Result<usize, Gone> {
        let endpoint = self.quic.endpoint.as_mut().ok_or(Gone)?;
        endpoint.write(key, slot::outgoing(&self.sessions[slot.number].client, slot.side))
    }

    /// Moves all QUIC sessions to another port at once, like a phone that changes its network. Packets to the old
    /// port are lost. Idle sessions announce the new port one after the other, as phones would.
    ///
    /// # Errors
    /// Returns an error if no port is free or no session uses QUIC.
    pub(crate) fn rebind(&mut self) -> io::Result<()> {
        let endpoint = self.quic.endpoint.as_mut().ok_or_else(|| io::Error::other("no session uses QUIC"))?;
        let socket = socket_for(endpoint.local_addr()?.ip())?;
        endpoint.rebind(socket)?;
        let now = self.clock.now();
        let sessions = self.sessions.len();
        let pace = Pace::new(now, MOVES_PER_SECOND, Duration::MAX, Some(sessions as u64));
        self.quic.moving = Some((pace, 0));
        self.quic.interest = endpoint.interest();
        self.sockets.poller().register(&*endpoint, SOCKET, self.quic.interest)
    }
}
