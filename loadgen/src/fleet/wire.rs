//! The bytes of a session: a separate socket for WebSocket, a connection on the shared QUIC socket, or HTTP requests.

use std::io::{self, IoSlice};
use std::sync::Arc;

use throng_base::Instant;
use throng_client_core::{Endpoint, Scheme};
use throng_runtime::quic::QuicKey;
use throng_runtime::tls::Tunnel;
use throng_runtime::tls::traffic::CONTENT_BYTES_MAX;
use throng_runtime::{ConnectOptions, Event, Interest, Read, Socket, Wishes, Write};

use super::polls::Polling;
use super::requests::Connections;
use super::slot::{self, Slot, Transport};
use super::{Fleet, SessionNo};
use crate::identity;

/// A session's transport.
pub(super) enum Wire {
    None,
    Connecting {
        socket: Socket,
        tls: Option<Box<Tunnel>>,
    },
    /// `blocked`: waiting until the socket accepts more. `paused`: deliberately not read.
    Tcp {
        socket: Socket,
        blocked: bool,
        paused: bool,
        tls: Option<Box<Tunnel>>,
    },
    Quic {
        key: QuicKey,
        is_up: bool,
    },
    Polls(Box<Polling>),
}

impl Wire {
    /// Whether this is the given connection.
    pub(super) fn is_quic(&self, key: QuicKey) -> bool {
        matches!(self, Self::Quic { key: own, .. } if *own == key)
    }

    /// Whether the server has yet to accept the connection.
    pub(super) fn is_opening(&self, http: &Connections) -> bool {
        match self {
            Self::None | Self::Tcp { .. } => false,
            Self::Connecting { .. } => true,
            Self::Quic { is_up, .. } => !is_up,
            Self::Polls(polling) => polling.first_connection().is_some_and(|token| http.has_unsent(token)),
        }
    }

    /// Events that the poller watches for on a socket.
    pub(super) fn interest(blocked: bool, paused: bool) -> Interest {
        Interest::of(Wishes { read: !paused, write: blocked })
    }
}

impl Fleet {
    pub(super) fn connect(&mut self, slot: Slot, endpoint: &Arc<Endpoint>, now: Instant) {
        self.restore_token(slot.number, now);
        let session = &mut self.sessions[slot.number];
        session.generation = (session.generation + 1) & 0x7fff_ffff; // never equal to the waker's token
        let generation = session.generation;
        let Some(endpoint) = &self.place(slot, generation, endpoint) else { return };
        let started = match endpoint.scheme {
            Scheme::Quic => self.connect_quic(slot, generation, endpoint, now),
            Scheme::Ws | Scheme::Wss => self.connect_tcp(slot, generation, endpoint),
            Scheme::Http | Scheme::Https => Ok(Wire::Polls(Box::new(Polling::new(Arc::clone(endpoint))))),
        };
        let session = &mut self.sessions[slot.number];
        if endpoint.scheme.is_http() {
            slot::connected(&mut session.client, slot.side, now); // the first request connects
        }
        match started {
            Ok(wire) => session.transports[slot.side] = Transport { wire, generation },
            Err(error) => slot::disconnected(&mut session.client, slot.side, now, &error.to_string()),
        }
    }

    fn connect_tcp(&mut self, slot: Slot, generation: u32, endpoint: &Endpoint) -> io::Result<Wire> {
        let address = self.address(endpoint, slot.token(generation))?;
        let index = self.sessions_before + slot.number;
        let options = ConnectOptions { source: identity::source(address, index, self.first_source) };
        let stream = throng_runtime::connect(address, options)?;
        let tls = self.tunnel(slot.number, endpoint)?;
        let socket = self.sockets.adopt(stream, slot.token(generation), Interest::Write)?;
        Ok(Wire::Connecting { socket, tls })
    }

    /// Starts the TLS session of a TCP connection, if the endpoint has TLS.
    pub(super) fn tunnel(&self, number: SessionNo, endpoint: &Endpoint) -> io::Result<Option<Box<Tunnel>>> {
        if endpoint.scheme.is_plaintext() {
            return Ok(None);
        }
        let name = endpoint.host.clone().try_into().map_err(io::Error::other)?;
        let config = if self.sessions[number].has_ticket { &self.tls.again } else { &self.tls.first };
        Ok(Some(Box::new(Tunnel::dial(config, name).map_err(io::Error::other)?)))
    }

    /// Sends the last bytes and closes a transport.
    pub(super) fn disconnect(&mut self, slot: Slot, outgoing: &[u8]) {
        let Transport { wire, generation } =
            core::mem::replace(&mut self.sessions[slot.number].transports[slot.side], Transport::NONE);
        match wire {
            Wire::None => {}
            Wire::Connecting { socket, .. } => self.sockets.release(socket),
            Wire::Tcp { mut socket, mut tls, .. } => {
                let goodbye = match &mut tls {
                    None => outgoing,
                    Some(tunnel) if tunnel.unsent().is_empty() => {
                        // This only fails without a TLS session, and then there is nothing to close.
                        let _ = tunnel.encrypt(&outgoing[..outgoing.len().min(CONTENT_BYTES_MAX)]);
                        tunnel.unsent()
                    }
                    Some(_) => &[],
                };
                let _ = self.sockets.writev(&mut socket, &[IoSlice::new(goodbye)]); // best effort
                self.sockets.shutdown_write(&socket);
                self.sockets.release(socket);
            }
            Wire::Polls(polling) => self.end_polls(*polling, slot.token(generation), outgoing),
            Wire::Quic { key, .. } => self.quic.finish(self.clock.now(), key, outgoing),
        }
    }

    /// Reads all ready sockets of a batch of events in one system call.
    pub(super) fn read_ahead(&mut self, batch: &[Event]) {
        for event in batch.iter().filter(|event| event.readable) {
            let (slot, generation) = Slot::of_token(event.token);
            let Some(session) = self.sessions.get(slot.number) else { continue }; // the waker or the UDP socket
            match &session.transports[slot.side] {
                Transport { wire: Wire::Tcp { socket, paused: false, .. }, generation: own }
                    if *own == generation =>
                {
                    self.sockets.queue_read(socket);
                }
                _ => {}
            }
        }
        self.sockets.read_queued();
    }

    pub(super) fn socket_event(&mut self, event: Event) {
        let (slot, generation) = Slot::of_token(event.token);
        let transport = &mut self.sessions[slot.number].transports[slot.side];
        if transport.generation != generation {
            return self.read_renamed(slot.other(), generation);
        }
        match &mut transport.wire {
            Wire::Connecting { .. } => {
                if event.writable {
                    self.finish_connect(slot, event.broken);
                }
            }
            Wire::Tcp { blocked, paused, .. } => {
                let reads = event.readable && (!*paused || event.broken);
                if event.writable && core::mem::replace(blocked, false) {
                    self.mark_dirty(slot.number);
                }
                if reads {
                    self.read(slot);
                }
            }
            Wire::None | Wire::Quic { .. } | Wire::Polls(_) => return,
        }
        self.watch(slot);
    }

    /// Handles an event for a token that changed because the session moved. Bytes that were already read must not be
    /// lost.
    fn read_renamed(&mut self, slot: Slot, generation: u32) {
        let transport = &self.sessions[slot.number].transports[slot.side];
        if transport.generation == generation && matches!(transport.wire, Wire::Tcp { paused: false, .. }) {
            self.read(slot);
            self.watch(slot);
        }
    }

    /// Waits for the next possible event on a session's socket.
    pub(super) fn watch(&mut self, slot: Slot) {
        let transport = &mut self.sessions[slot.number].transports[slot.side];
        let (socket, interest) = match &mut transport.wire {
            Wire::Connecting { socket, .. } => (socket, Interest::Write),
            Wire::Tcp { socket, blocked, paused, .. } => (socket, Wire::interest(*blocked, *paused)),
            Wire::None | Wire::Quic { .. } | Wire::Polls(_) => return,
        };
        if let Err(error) = self.sockets.watch(socket, slot.token(transport.generation), interest) {
            self.lost(slot, &error.to_string());
        }
    }

    fn finish_connect(&mut self, slot: Slot, is_broken: bool) {
        let now = self.clock.now();
        let session = &mut self.sessions[slot.number];
        let transport = &mut session.transports[slot.side];
        let Wire::Connecting { mut socket, tls } = core::mem::replace(&mut transport.wire, Wire::None) else {
            return;
        };
        // Reading from a socket whose connect failed returns the error.
        let outcome =
            if is_broken { self.sockets.read(&mut socket, &mut self.buffer).map(drop) } else { Ok(()) };
        let is_sealed = tls.is_some();
        transport.wire = Wire::Tcp { socket, blocked: false, paused: false, tls };
        match outcome {
            // Send the first flight. The session starts when the handshake is complete.
            Ok(()) if is_sealed => self.mark_dirty(slot.number),
            Ok(()) => {
                slot::connected(&mut session.client, slot.side, now);
                self.service(slot.number, now);
            }
            Err(error) => self.lost(slot, &error.to_string()),
        }
    }

    /// Reads one buffer of data. The poller reports the socket again if there is more.
    fn read(&mut self, slot: Slot) {
        let now = self.clock.now();
        let session = &mut self.sessions[slot.number];
        let Wire::Tcp { socket, tls, .. } = &mut session.transports[slot.side].wire else { return };
        let outcome = self.sockets.read(socket, &mut self.buffer);
        if let Ok(Read::Bytes(bytes)) = outcome {
            self.traffic.received_bytes += bytes as u64;
        }
        match outcome {
            Ok(Read::Bytes(bytes)) if tls.is_some() => self.unseal(slot, bytes),
            Ok(Read::Bytes(bytes)) => {
                slot::bytes(&mut session.client, slot.side, now, &mut self.buffer[..bytes]);
                self.service(slot.number, now);
            }
            Ok(Read::Blocked) => {}
            Ok(Read::Closed) => self.lost(slot, "closed by the server"),
            Err(error) => self.lost(slot, &error.to_string()),
        }
    }

    pub(super) fn lost(&mut self, slot: Slot, why: &str) {
        let now = self.clock.now();
        self.drop_wire(slot, now);
        slot::disconnected(&mut self.sessions[slot.number].client, slot.side, now, why);
        self.service(slot.number, now);
    }

    /// Drops a transport without closing it. Returns whether there was one.
    pub(super) fn drop_wire(&mut self, slot: Slot, now: Instant) -> bool {
        let transport = &mut self.sessions[slot.number].transports[slot.side];
        let Transport { wire, generation } = core::mem::replace(transport, Transport::NONE);
        match wire {
            Wire::None => return false,
            Wire::Connecting { socket, .. } | Wire::Tcp { socket, .. } => {
                self.sockets.release(socket);
            }
            Wire::Polls(polling) => self.end_polls(*polling, slot.token(generation), &[]),
            Wire::Quic { key, .. } => self.quic.close(now, key),
        }
        true
    }

    /// Writes all pending output: many sessions with few system calls, a single session with one.
    pub(super) fn flush(&mut self) {
        // This terminates: a session is marked again only after its socket has accepted some bytes.
        while !self.dirty.is_empty() {
            let mut dirty = core::mem::take(&mut self.dirty);
            for number in dirty.drain(..) {
                self.sessions[number].dirty = false; // a partial write marks it again
                for slot in [Slot::first(number), Slot::second(number)] {
                    // If the batch is full, write it out and start the next one.
                    let is_queued = self.is_batchable(slot)
                        && (self.queue_write(slot) || (self.write_queued() && self.queue_write(slot)));
                    while !is_queued && self.write_some(slot) {}
                }
            }
            self.write_queued();
            if self.dirty.is_empty() {
                self.dirty = dirty; // reuse the allocation
                break;
            }
        }
    }

    /// Whether the session has output that can be written in a batch.
    fn is_batchable(&self, slot: Slot) -> bool {
        let session = &self.sessions[slot.number];
        let wire = &session.transports[slot.side].wire;
        matches!(wire, Wire::Tcp { blocked: false, tls: None, .. })
            && !slot::outgoing(&session.client, slot.side).is_empty()
    }

    fn queue_write(&mut self, slot: Slot) -> bool {
        let session = &self.sessions[slot.number];
        let outgoing = slot::outgoing(&session.client, slot.side);
        let Transport { wire: Wire::Tcp { socket, .. }, generation } = &session.transports[slot.side] else {
            return false;
        };
        self.sockets.queue_write(socket, slot.token(*generation), &[IoSlice::new(outgoing)])
    }

    /// Carries out queued writes. Returns whether there were any.
    fn write_queued(&mut self) -> bool {
        let mut outcomes = core::mem::take(&mut self.outcomes);
        self.sockets.write_queued(&mut outcomes);
        let were_any = !outcomes.is_empty();
        for (token, outcome) in outcomes.drain(..) {
            let (slot, generation) = Slot::of_token(token);
            let is_current = self.sessions[slot.number].transports[slot.side].generation == generation;
            if is_current && self.wrote(slot, outcome) {
                self.mark_dirty(slot.number);
            }
        }
        self.outcomes = outcomes;
        were_any
    }

    /// Handles the result of a write. Returns true if there may be more to write.
    fn wrote(&mut self, slot: Slot, outcome: io::Result<Write>) -> bool {
        let now = self.clock.now();
        let session = &mut self.sessions[slot.number];
        match outcome {
            Ok(Write::Bytes(bytes)) => {
                self.traffic.sent_bytes += bytes as u64;
                slot::sent(&mut session.client, slot.side, now, bytes);
                self.service(slot.number, now);
                !slot::outgoing(&self.sessions[slot.number].client, slot.side).is_empty()
            }
            Ok(Write::Blocked) => {
                if let Wire::Tcp { blocked, .. } = &mut session.transports[slot.side].wire {
                    *blocked = true;
                }
                self.watch(slot);
                false
            }
            Err(error) => {
                self.lost(slot, &error.to_string());
                false
            }
        }
    }

    /// Writes once. Returns true if there may be more to write.
    fn write_some(&mut self, slot: Slot) -> bool {
        let now = self.clock.now();
        let session = &mut self.sessions[slot.number];
        let outgoing = slot::outgoing(&session.client, slot.side);
        match &mut session.transports[slot.side].wire {
            Wire::None | Wire::Connecting { .. } | Wire::Tcp { blocked: true, .. } => false,
            Wire::Tcp { tls: Some(_), .. } => self.write_sealed(slot),
            _ if outgoing.is_empty() => false,
            Wire::Tcp { socket, .. } => {
                let outcome = self.sockets.writev(socket, &[IoSlice::new(outgoing)]);
                self.wrote(slot, outcome)
            }
            Wire::Polls(_) => {
                self.write_polls(slot);
                true
            }
            Wire::Quic { is_up: false, .. } => false,
            Wire::Quic { key, .. } => {
                let key = *key;
                let len = outgoing.len();
                let Ok(taken) = self.write_quic(slot, key) else { return false }; // an event reports the end
                if taken == 0 {
                    return false; // an event reports when it accepts more
                }
                self.traffic.sent_bytes += taken as u64;
                slot::sent(&mut self.sessions[slot.number].client, slot.side, now, taken);
                self.service(slot.number, now);
                taken == len
            }
        }
    }
}
