//! WebTransport on a server's connections with the ALPN `h3` (decision 0089).
//!
//! ```text
//!   Accepted: SETTINGS ─► WebEvent::Request ─► accept ─► the session's stream ─► Open ─► close ─► Leaving ─► Over
//!                                           └► refuse ─► Over, a moment later
//! ```
//!
//! Until its session's stream is open, a connection has the deadline and the limits of any other. From then on its owner
//! reads and writes it like any other.

use std::collections::VecDeque;
use std::net::IpAddr;

use bytes::Bytes;
use quinn_proto::{Connection, Dir, ReadError, Side, StreamId};
use throng_base::Instant;
use throng_wire::http3::{self, DATAGRAM_PREFIX, Fault, REQUEST_STREAM, Request, SESSION_STREAM};
use throng_wire::limits::DATAGRAM_MAX;

use super::QuicKey;
use super::connection::Phase;
use super::endpoint::QuicEndpoint;
use crate::limits::{WEB_DATAGRAMS_PER_PACKET, WEB_LEAVING_MAX, WEB_LINGER};

/// An event that only WebTransport has.
#[derive(Debug)]
pub enum WebEvent {
    /// Answer it with [`QuicEndpoint::accept_request`] or [`QuicEndpoint::refuse_request`].
    Request(QuicKey, IpAddr, Box<Request>),
    /// A datagram of a connection whose stream is open.
    Datagram(QuicKey, Bytes),
    /// A connection was closed because of its client's fault. During the handshake its address may be forged, and is left out.
    Fault(Option<IpAddr>, Fault),
}

/// The additional state of a connection with HTTP/3.
#[derive(Default)]
pub(super) struct Web {
    http: http3::Connection,
    /// Whether the request has been answered with 200.
    is_accepted: bool,
}

/// Returns a client's bidirectional stream by its id.
fn stream_of(id: u64) -> StreamId {
    StreamId::new(Side::Client, Dir::Bi, id / 4)
}

/// Writes all of a few bytes. Only a client that withholds its flow-control window prevents that.
fn write_all(quic: &mut Connection, stream: StreamId, bytes: &[u8]) -> Result<(), Fault> {
    if quic.send_stream(stream).write(bytes) == Ok(bytes.len()) { Ok(()) } else { Err(Fault::NoRoom) }
}

/// Writes the last bytes of the request's stream, ahead of everything else.
fn end_request(quic: &mut Connection, bytes: &[u8]) -> Result<(), Fault> {
    let stream = stream_of(REQUEST_STREAM);
    quic.set_send_window(u64::MAX); // the session may have filled it, and writes no more
    let _ = quic.send_stream(stream).set_priority(1);
    write_all(quic, stream, bytes)?;
    quic.send_stream(stream).finish().map_err(|_| Fault::NoRoom)
}

impl Web {
    /// Sends the server's SETTINGS. They leave with its handshake, because browsers wait for them.
    pub(super) fn greet(quic: &mut Connection) -> Result<(), Fault> {
        let control = quic.streams().open(Dir::Uni).ok_or(Fault::NoRoom)?;
        write_all(quic, control, &http3::control_stream())
    }

    /// Reads a stream. Of the session's stream it reads only the head.
    pub(super) fn read(&mut self, quic: &mut Connection, stream: StreamId) -> Result<(), Fault> {
        let id = u64::from(stream);
        let mut stream = quic.recv_stream(stream);
        let Ok(mut chunks) = stream.read(true) else { return Ok(()) };
        while id != SESSION_STREAM || !self.http.has_session_stream() {
            match chunks.next(if id == SESSION_STREAM { 1 } else { usize::MAX }) {
                Ok(Some(chunk)) => self.http.handle_bytes(id, &chunk.bytes)?,
                Err(ReadError::Blocked) => break,
                Ok(None) | Err(ReadError::Reset(_)) => return self.http.handle_end(id),
            }
        }
        Ok(())
    }

    pub(super) fn take_request(&mut self) -> Option<Box<Request>> {
        self.http.take_request()
    }

    /// Returns the stream for the owner, once there is one.
    pub(super) fn session_stream(&self) -> Option<StreamId> {
        (self.is_accepted && self.http.has_session_stream()).then(|| stream_of(SESSION_STREAM))
    }

    /// Returns whether the client has ended the session, or has confirmed the server's end.
    pub(super) fn has_ended(&self) -> bool {
        self.is_accepted && self.http.has_ended()
    }
}

/// Empties a connection's buffer of datagrams, each of which keeps its whole packet in memory. Without `owner`, all are
/// dropped.
pub(super) fn take_datagrams(quic: &mut Connection, owner: Option<QuicKey>, events: &mut VecDeque<WebEvent>) {
    let mut room = WEB_DATAGRAMS_PER_PACKET;
    while let Some(datagram) = quic.datagrams().recv() {
        if let Some(key) = owner.filter(|_| room > 0 && datagram.starts_with(DATAGRAM_PREFIX)) {
            room -= 1;
            events.push_back(WebEvent::Datagram(key, datagram.slice(DATAGRAM_PREFIX.len()..)));
        }
    }
}

impl QuicEndpoint {
    /// Returns the next event of WebTransport. A server calls it until it returns `None` in each turn, before
    /// [`QuicEndpoint::poll_event`].
    pub fn poll_web_event(&mut self) -> Option<WebEvent> {
        self.web_events.pop_front()
    }

    /// Begins a WebTransport session. [`super::QuicEvent::Opened`] follows when the client has opened its stream.
    pub fn accept_request(&mut self, now: Instant, key: QuicKey) {
        let Some(connection) = self.connection(key) else { return };
        let Some(web) = &mut connection.web else { return };
        web.is_accepted = true;
        match write_all(&mut connection.quic, stream_of(REQUEST_STREAM), &http3::acceptance()) {
            Ok(()) => self.take_events(now, key.index),
            Err(fault) => {
                let peer = connection.quic.remote_address().ip();
                self.web_events.push_back(WebEvent::Fault(Some(peer), fault));
                self.cut(now, key, fault as u32);
            }
        }
        self.touch(key.index);
    }

    /// Answers with an HTTP status. The connection keeps its slot among those that are opening until it is closed.
    pub fn refuse_request(&mut self, now: Instant, key: QuicKey, status: u16, sentence: &str) {
        let Some(connection) = self.connection(key) else { return };
        let _ = end_request(&mut connection.quic, &http3::refusal(status, sentence));
        if let Phase::Accepted { open_by } = &mut connection.phase {
            *open_by = (now + WEB_LINGER).min(*open_by);
        }
        self.touch(key.index);
    }

    /// Returns `None` for a connection without WebTransport, and otherwise whether it can send datagrams.
    pub fn webtransport(&mut self, key: QuicKey) -> Option<bool> {
        let connection = self.connection(key)?;
        let is_enabled = connection.web.as_ref()?.http.has_datagrams();
        let room = connection.quic.datagrams().max_size().unwrap_or(0);
        Some(is_enabled && room >= DATAGRAM_PREFIX.len() + DATAGRAM_MAX)
    }

    /// Sends up to [`DATAGRAM_MAX`] bytes that may be lost. If the connection has too many unsent, the oldest are.
    pub fn send_datagram(&mut self, key: QuicKey, bytes: &[u8]) {
        let Some(connection) = self.connection(key) else { return };
        let _ = connection.quic.datagrams().send([DATAGRAM_PREFIX, bytes].concat().into(), true);
        self.touch(key.index);
    }

    /// Ends a connection with HTTP/3. Browsers show pages the code of a session but not that of its connection, so the
    /// connection stays for [`WEB_LINGER`], even if the client confirms the end of the session.
    pub(super) fn close_web(&mut self, now: Instant, key: QuicKey, code: u32) {
        while self.leaving.pop_front_if(|until| *until <= now).is_some() {}
        let has_room = self.leaving.len() < WEB_LEAVING_MAX;
        let Some(connection) = self.connection(key) else { return };
        let is_accepted = connection.web.as_ref().is_some_and(|web| web.is_accepted);
        if !is_accepted || end_request(&mut connection.quic, &http3::farewell(code)).is_err() {
            return self.cut(now, key, http3::NO_ERROR);
        }
        let close_by = if has_room { now + WEB_LINGER } else { now }; // the flush comes before the timers
        self.leaving.extend(has_room.then_some(close_by));
        self.retire(now, key, Phase::Leaving { close_by });
    }
}
