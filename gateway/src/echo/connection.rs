//! One connection of the echo listener.

use std::io::{self, IoSlice};

use bytes::{Buf, BytesMut};
use throng_base::Instant;
use throng_runtime::{Interest, Read, Socket, Sockets, Wishes, Write};
use throng_ws::{
    Decoder, Header, Item, Kind, Limits, Opcode, ProtocolError, Role, encode_close, encode_header, handshake,
};

use crate::limits::{ECHO_MESSAGE_MAX, ECHO_QUEUE_MAX};

const LIMITS: Limits = Limits { message_max: ECHO_MESSAGE_MAX };

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    /// Waiting for the upgrade.
    Handshake,
    /// Echoing messages.
    Open,
    /// Sending what is queued, then shutting down its direction.
    Closing,
    /// Has shut down its direction. Input is discarded until the peer does the same, or until this time.
    Lingering(Instant),
}

pub(super) struct Connection {
    socket: Socket,
    phase: Phase,
    decoder: Decoder,
    /// Undecoded input: an incomplete head, header or control frame.
    tail: Vec<u8>,
    /// The part of the current message received so far.
    message: Vec<u8>,
    outgoing: BytesMut,
    blocked: bool,
}

impl Connection {
    pub(super) fn new(socket: Socket) -> Self {
        Self {
            socket,
            phase: Phase::Handshake,
            decoder: Decoder::new(Role::Server),
            tail: Vec::new(),
            message: Vec::new(),
            outgoing: BytesMut::new(),
            blocked: false,
        }
    }

    /// Updates the events that the socket is watched for.
    pub(super) fn watch(&mut self, token: u64, sockets: &mut Sockets) -> io::Result<()> {
        let interest = Interest::of(Wishes { read: self.reads(), write: self.blocked });
        sockets.watch(&mut self.socket, token, interest)
    }

    /// Closes the socket.
    pub(super) fn release(self, sockets: &mut Sockets) {
        sockets.release(self.socket);
    }

    /// Returns when to stop waiting for the peer.
    pub(super) fn deadline(&self) -> Option<Instant> {
        match self.phase {
            Phase::Lingering(until) => Some(until),
            _ => None,
        }
    }

    /// Returns whether it accepts input. It stops while the peer does not read its echo.
    fn reads(&self) -> bool {
        self.phase != Phase::Closing && self.outgoing.len() < ECHO_QUEUE_MAX
    }

    /// Reads once, answers, and writes what the kernel accepts. An error means that the connection is over.
    pub(super) fn advance(
        &mut self,
        sockets: &mut Sockets,
        buffer: &mut [u8],
        linger_until: Instant,
    ) -> io::Result<()> {
        if self.reads() {
            match sockets.read(&mut self.socket, buffer)? {
                Read::Bytes(bytes) => self.take(&buffer[..bytes]),
                Read::Blocked => {}
                Read::Closed => return Err(io::ErrorKind::ConnectionAborted.into()),
            }
        }
        self.flush(sockets)?;
        if self.phase == Phase::Closing && self.outgoing.is_empty() {
            sockets.shutdown_write(&self.socket);
            self.phase = Phase::Lingering(linger_until);
        }
        Ok(())
    }

    fn flush(&mut self, sockets: &mut Sockets) -> io::Result<()> {
        self.blocked = false;
        while !self.outgoing.is_empty() && !self.blocked {
            match sockets.writev(&mut self.socket, &[IoSlice::new(&self.outgoing)])? {
                Write::Bytes(bytes) => self.outgoing.advance(bytes),
                Write::Blocked => self.blocked = true,
            }
        }
        Ok(())
    }

    fn take(&mut self, bytes: &[u8]) {
        if matches!(self.phase, Phase::Closing | Phase::Lingering(_)) {
            return;
        }
        let mut input = std::mem::take(&mut self.tail);
        input.extend_from_slice(bytes);
        let mut at = 0;
        if self.phase == Phase::Handshake {
            at = self.upgrade(&input);
        }
        if self.phase == Phase::Open {
            at += self.echo(&mut input[at..]);
        }
        input.drain(..at);
        self.tail = input;
    }

    /// Answers the upgrade request once it is complete; returns the number of bytes used.
    fn upgrade(&mut self, input: &[u8]) -> usize {
        match handshake::parse_request(input) {
            Ok(None) => 0,
            Ok(Some(parsed)) => {
                // Accept any subprotocol: choose the first on offer.
                handshake::accept(
                    &mut self.outgoing,
                    &parsed.request.key(),
                    parsed.request.protocols().next(),
                );
                self.phase = Phase::Open;
                parsed.consumed
            }
            Err(rejection) => {
                handshake::reject(&mut self.outgoing, rejection);
                self.phase = Phase::Closing;
                input.len()
            }
        }
    }

    /// Answers every complete item; returns the number of bytes used.
    fn echo(&mut self, input: &mut [u8]) -> usize {
        let mut at = 0;
        while self.phase == Phase::Open {
            match self.decoder.decode(&mut input[at..], &LIMITS) {
                Ok(None) => return at,
                Ok(Some((consumed, item))) => {
                    self.answer(item, &input[at..at + consumed]);
                    at += consumed;
                }
                Err(error) => self.fail(error),
            }
        }
        input.len()
    }

    fn answer(&mut self, item: Item, input: &[u8]) {
        match item {
            Item::Data { kind, payload, end } => {
                self.message.extend_from_slice(&input[payload]);
                if end {
                    let message = std::mem::take(&mut self.message);
                    let opcode = match kind {
                        Kind::Text => Opcode::Text,
                        Kind::Binary => Opcode::Binary,
                    };
                    self.send(opcode, &message);
                }
            }
            Item::Ping(payload) => self.send(Opcode::Pong, &input[payload]),
            Item::Pong(_) => {}
            Item::Close { code, .. } => {
                encode_close(&mut self.outgoing, code, "", None);
                self.phase = Phase::Closing;
            }
        }
    }

    fn send(&mut self, opcode: Opcode, payload: &[u8]) {
        encode_header(&mut self.outgoing, Header { fin: true, opcode, len: payload.len(), mask: None });
        self.outgoing.extend_from_slice(payload);
    }

    fn fail(&mut self, error: ProtocolError) {
        encode_close(&mut self.outgoing, Some(error.close_code()), error.reason(), None);
        self.phase = Phase::Closing;
    }
}
