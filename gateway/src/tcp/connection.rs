//! One accepted connection: its socket and the TLS or plaintext layer on it.

use std::io::{self, IoSlice};
use std::net::TcpStream;
use std::sync::Arc;

use rustls::ServerConfig;
use throng_base::{Instant, Key};
use throng_gateway_core::{Denial, Gateway};
use throng_runtime::limits::WRITE_SLICES_MAX;
use throng_runtime::{Interest, Read, Socket, Sockets, Wishes, Write};

use super::line::Place;
use super::tls::Tls;
use crate::limits::TLS_RECORD_BYTES;

/// The first byte of a TLS connection: a handshake record (RFC 8446 §5.1). No HTTP method starts with it.
const TLS_HANDSHAKE: u8 = 0x16;

/// The encryption of a connection.
enum Security {
    /// Not known yet, because no byte has arrived.
    Unknown,
    /// Plaintext.
    Plain,
    Tls(Box<Tls>),
}

/// State of the outgoing direction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Flow {
    /// The socket accepts bytes.
    Free,
    /// A write is queued in the current batch.
    Queued,
    /// The socket is full.
    Blocked,
}

pub(super) struct Connection {
    socket: Socket,
    /// Generation of the session's key. It distinguishes events for this connection from those for its predecessor.
    generation: u32,
    flow: Flow,
    /// The session is over. Once the queue is empty, the outgoing direction is shut down.
    closing: bool,
    /// The outgoing direction has been shut down.
    ended: bool,
    place: Place,
    security: Security,
}

const _: () = assert!(size_of::<Connection>() <= 32, "every session holds one");

/// The connections that a loop accepts.
pub(super) struct Rules {
    /// Configuration for connections that start with a TLS handshake.
    pub(super) tls: Option<Arc<ServerConfig>>,
    /// Whether plaintext connections get a session. If not, they get an error saying that this port needs TLS.
    pub(super) plaintext: bool,
}

/// The result of reading.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Progress {
    /// The connection continues.
    Open,
    /// The connection is over and has to be dropped.
    Over,
}

impl Connection {
    pub(super) fn new(socket: Socket, key: Key) -> Self {
        Self {
            socket,
            generation: key.generation,
            flow: Flow::Free,
            closing: false,
            ended: false,
            place: Place::None,
            security: Security::Unknown,
        }
    }

    pub(super) fn generation(&self) -> u32 {
        self.generation
    }

    /// Updates the events that the socket is watched for.
    pub(super) fn watch(&mut self, key: Key, sockets: &mut Sockets) -> io::Result<()> {
        let interest = match self.place {
            Place::Waiting => Interest::End,
            _ => Interest::of(Wishes { read: true, write: self.flow == Flow::Blocked }),
        };
        sockets.watch(&mut self.socket, key.to_u64(), interest)
    }

    /// Closes the socket.
    pub(super) fn release(self, sockets: &mut Sockets) {
        sockets.release(self.socket);
    }

    /// Returns the socket and the TLS session on it, to be used elsewhere.
    ///
    /// # Errors
    /// There are no descriptors left. The connection is closed.
    pub(super) fn hand_out(self, sockets: &mut Sockets) -> io::Result<(TcpStream, Option<Box<Tls>>)> {
        let tls = match self.security {
            Security::Tls(tls) => Some(tls),
            Security::Unknown | Security::Plain => None,
        };
        Ok((sockets.hand_out(self.socket)?, tls))
    }

    /// Continues with the TLS session that [`Connection::hand_out`] has returned.
    pub(super) fn resume(&mut self, tls: Option<Box<Tls>>) {
        self.security = tls.map_or(Security::Plain, Security::Tls);
    }

    pub(super) fn is_handshaking(&self) -> bool {
        matches!(&self.security, Security::Tls(tls) if tls.is_handshaking())
    }

    /// Returns whether the client has sent less than one TLS record.
    pub(super) fn is_new(&self) -> bool {
        match &self.security {
            Security::Unknown => !self.closing,
            Security::Tls(tls) => tls.is_silent(),
            Security::Plain => false,
        }
    }

    /// Returns whether nothing has been read yet.
    pub(super) fn is_unread(&self) -> bool {
        matches!(self.security, Security::Unknown)
    }

    pub(super) fn is_plain(&self) -> bool {
        matches!(self.security, Security::Plain)
    }

    pub(super) fn place(&self) -> Place {
        self.place
    }

    pub(super) fn set_place(&mut self, place: Place) {
        self.place = place;
    }

    /// Returns the memory held by the TLS session, in bytes.
    pub(super) fn tls_bytes(&self) -> usize {
        match &self.security {
            Security::Tls(tls) => tls.held_bytes(),
            Security::Unknown | Security::Plain => 0,
        }
    }

    /// Marks the session as over. Its queue is still sent.
    pub(super) fn close(&mut self) {
        self.closing = true;
    }

    /// Adds the socket to the next batch of reads.
    pub(super) fn queue_read(&self, sockets: &mut Sockets) {
        sockets.queue_read(&self.socket);
    }

    /// Reads once and passes the bytes to the session.
    pub(super) fn read(
        &mut self,
        now: Instant,
        key: Key,
        machine: &mut Gateway,
        io: &mut Io,
        rules: &Rules,
    ) -> Progress {
        let mut bytes = match io.sockets.read(&mut self.socket, &mut io.incoming) {
            Ok(Read::Bytes(bytes)) => bytes,
            Ok(Read::Blocked) => return Progress::Open,
            Ok(Read::Closed) | Err(_) => return Progress::Over,
        };
        if self.closing {
            return Progress::Open; // discarded, because only the end of the stream matters now
        }
        if self.is_unread() && machine.awaits_proxy_header(key) {
            let Ok(taken) = machine.handle_proxy_header(now, key, &io.incoming[..bytes]) else {
                return Progress::Over;
            };
            io.incoming.copy_within(taken..bytes, 0);
            bytes -= taken;
            if bytes == 0 {
                return Progress::Open;
            }
        }
        if self.is_unread() {
            self.security = choose(io.incoming[0], rules);
            if self.is_plain() && !rules.plaintext && !machine.is_proxied(key) {
                machine.handle_exposed(key);
            }
        }
        let Io { sockets, incoming, plaintext } = io;
        match &mut self.security {
            Security::Unknown => unreachable!("chosen above"),
            Security::Plain => machine.handle_bytes(now, key, &mut incoming[..bytes]),
            Security::Tls(tls) => {
                let received = tls.receive(&mut incoming[..bytes], |record| {
                    plaintext.clear();
                    plaintext.extend_from_slice(record);
                    machine.handle_bytes(now, key, plaintext);
                });
                match received {
                    Ok(received) if received.closed => return Progress::Over,
                    Ok(_) => {}
                    Err(error) => {
                        machine.handle_denial(now, key, Denial::Tls, &error.to_string());
                        let _ = self.write_ciphertext(sockets); // the alert; lost if the socket is full
                        return Progress::Over;
                    }
                }
            }
        }
        Progress::Open
    }

    /// Adds the queue to the current batch of writes. Returns `false` if the connection has to be flushed separately.
    pub(super) fn queue(&mut self, now: Instant, key: Key, machine: &mut Gateway, io: &mut Io) -> bool {
        let is_queued = match (self.flow, &mut self.security) {
            (Flow::Queued, _) => return true, // checked again after that write
            (Flow::Free, Security::Plain) if !self.closing => {
                let (slices, count) = slices(machine, key);
                count > 0 && io.sockets.queue_write(&self.socket, key.to_u64(), &slices[..count])
            }
            (Flow::Free, Security::Tls(tls)) if !self.closing && tls.is_established() => {
                let has_record = !tls.unsent().is_empty()
                    || seal_next(now, key, machine, tls, &mut io.plaintext).expect("it is established");
                has_record
                    && io.sockets.queue_write(&self.socket, key.to_u64(), &[IoSlice::new(tls.unsent())])
            }
            _ => false,
        };
        if is_queued {
            self.flow = Flow::Queued;
        }
        is_queued
    }

    /// Handles the result of a queued write. Returns whether [`Connection::flush`] has to be called for the rest.
    pub(super) fn written(&mut self, now: Instant, key: Key, outcome: Write, machine: &mut Gateway) -> bool {
        match outcome {
            Write::Bytes(bytes) => {
                self.flow = Flow::Free;
                match &mut self.security {
                    Security::Tls(tls) => {
                        tls.advance(bytes);
                        if !tls.unsent().is_empty() {
                            return true;
                        }
                    }
                    Security::Unknown | Security::Plain => machine.handle_written(now, key, bytes),
                }
                machine.chunks(key).next().is_some()
            }
            Write::Blocked => {
                self.flow = Flow::Blocked;
                false
            }
        }
    }

    /// Sends what the queue holds until the socket is full.
    ///
    /// # Errors
    /// The connection is over and has to be dropped.
    pub(super) fn flush(
        &mut self,
        now: Instant,
        key: Key,
        machine: &mut Gateway,
        io: &mut Io,
    ) -> io::Result<()> {
        self.flow = Flow::Free;
        match self.security {
            Security::Unknown | Security::Plain => self.flush_plain(now, key, machine, &mut io.sockets)?,
            Security::Tls(_) => self.flush_tls(now, key, machine, io)?,
        }
        if self.closing && self.flow == Flow::Free && !self.ended {
            self.ended = true;
            io.sockets.shutdown_write(&self.socket);
        }
        Ok(())
    }

    fn flush_plain(
        &mut self,
        now: Instant,
        key: Key,
        machine: &mut Gateway,
        sockets: &mut Sockets,
    ) -> io::Result<()> {
        loop {
            let (slices, count) = slices(machine, key);
            if count == 0 {
                return Ok(());
            }
            match sockets.writev(&mut self.socket, &slices[..count])? {
                Write::Bytes(bytes) => machine.handle_written(now, key, bytes),
                Write::Blocked => {
                    self.flow = Flow::Blocked;
                    return Ok(());
                }
            }
        }
    }

    fn flush_tls(&mut self, now: Instant, key: Key, machine: &mut Gateway, io: &mut Io) -> io::Result<()> {
        loop {
            self.write_ciphertext(&mut io.sockets)?;
            let Security::Tls(tls) = &mut self.security else { return Ok(()) };
            if self.flow == Flow::Blocked || tls.is_handshaking() {
                return Ok(());
            }
            if !seal_next(now, key, machine, tls, &mut io.plaintext)? {
                break;
            }
        }
        if self.closing && !self.ended {
            let Security::Tls(tls) = &mut self.security else { return Ok(()) };
            // This fails if the peer is already gone, which does not matter.
            let _ = tls.close_notify();
            self.write_ciphertext(&mut io.sockets)?;
        }
        Ok(())
    }

    fn write_ciphertext(&mut self, sockets: &mut Sockets) -> io::Result<()> {
        let Security::Tls(tls) = &mut self.security else { return Ok(()) };
        while !tls.unsent().is_empty() {
            match sockets.writev(&mut self.socket, &[IoSlice::new(tls.unsent())])? {
                Write::Bytes(bytes) => tls.advance(bytes),
                Write::Blocked => {
                    self.flow = Flow::Blocked;
                    return Ok(());
                }
            }
        }
        Ok(())
    }
}

/// Encrypts the front of a session's queue as one record. Returns `false` if the queue is empty.
fn seal_next(
    now: Instant,
    key: Key,
    machine: &mut Gateway,
    tls: &mut Tls,
    plaintext: &mut Vec<u8>,
) -> io::Result<bool> {
    plaintext.clear();
    if machine.pull(now, key, plaintext, TLS_RECORD_BYTES) == 0 {
        return Ok(false);
    }
    tls.encrypt(plaintext).map_err(|error| io::Error::other(error.to_string()))?;
    Ok(true)
}

/// Returns the front of a session's queue as slices, and their number.
fn slices(machine: &Gateway, key: Key) -> ([IoSlice<'_>; WRITE_SLICES_MAX], usize) {
    let mut slices = [IoSlice::new(&[]); WRITE_SLICES_MAX];
    let mut count = 0;
    for (slice, chunk) in slices.iter_mut().zip(machine.chunks(key)) {
        *slice = IoSlice::new(chunk);
        count += 1;
    }
    (slices, count)
}

/// Sockets and buffers shared by all connections of a loop.
pub(super) struct Io {
    /// The connections' sockets.
    pub(super) sockets: Sockets,
    /// Buffer for reading.
    pub(super) incoming: Box<[u8]>,
    /// Plaintext of one TLS record, in either direction.
    pub(super) plaintext: Vec<u8>,
}

/// Distinguishes TLS from plaintext by the first byte.
fn choose(first: u8, rules: &Rules) -> Security {
    match &rules.tls {
        Some(config) if first == TLS_HANDSHAKE => Security::Tls(Box::new(Tls::accept(config))),
        _ => Security::Plain,
    }
}
