//! As much of a server for HTTP/3 (RFC 9114) as one WebTransport session needs, without I/O (SPEC §3, decision 0089).
//!
//! ```text
//!   stream 0          HEADERS: CONNECT /v1/wt     then capsules, which are skipped; its end ends the session
//!   stream 4          0x41, 0                     then Throng's frames, which the caller reads itself
//!   streams 2, 6, …   control: SETTINGS           the rest, and streams of all other types, are skipped
//! ```
//!
//! Only the head of each stream matters. One budget covers all bytes that pass through here.

mod fields;

use crate::limits::{HTTP3_BYTES_MAX, HTTP3_FIELDS_BYTES_MAX, HTTP3_STREAMS_MAX};
use crate::varint;
pub use fields::Request;

/// The ALPN token.
pub const ALPN: &[u8] = b"h3";
/// The path of the CONNECT request. It has the version, because Firefox cannot negotiate a subprotocol.
pub const PATH: &str = "/v1/wt";
/// The id of the stream with the request, which is also the id of the WebTransport session.
pub const REQUEST_STREAM: u64 = 0;
/// The id of the stream with Throng's frames.
pub const SESSION_STREAM: u64 = 4;
/// The start of every datagram: a quarter of the session's id (RFC 9297 §2.1).
pub const DATAGRAM_PREFIX: &[u8] = &[0];
/// H3_NO_ERROR, with which a connection is closed after its session.
pub const NO_ERROR: u32 = 0x100;

const CONTROL_STREAM_TYPE: u64 = 0x00;
const DATA: u64 = 0x00;
const HEADERS: u64 = 0x01;
const SETTINGS: u64 = 0x04;
/// Types up to this one are frames of HTTP/3 or HTTP/2, or are unassigned. Others are skipped (RFC 9114 §9).
const LAST_KNOWN_TYPE: u64 = 0x09;
const WEBTRANSPORT_STREAM: u64 = 0x41;
const CLOSE_SESSION_CAPSULE: u64 = 0x2843;
const SETTING_DATAGRAMS: u64 = 0x33;

const _: () = assert!(HTTP3_STREAMS_MAX * 4 <= u64::BITS as u64, "`Connection::done` has a bit for each id");

/// A client's violation of HTTP/3 or of a limit. The number is the error code for the connection (RFC 9114 §8.1).
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Fault {
    #[error("the client leaves no room for the server's control stream or answer")]
    NoRoom = 0x101,
    #[error("a second control stream, or a bidirectional stream other than the request and the session")]
    Stream = 0x103,
    #[error("the control stream has ended")]
    ControlEnded = 0x104,
    #[error("a frame on the wrong stream")]
    FrameUnexpected = 0x105,
    #[error("too many streams, or too many bytes outside the session's stream")]
    Excessive = 0x107,
    #[error("malformed SETTINGS")]
    Settings = 0x109,
    #[error("the control stream does not begin with SETTINGS")]
    NoSettings = 0x10a,
    #[error("a stream has ended within its head")]
    Incomplete = 0x10d,
    #[error("a field of the request is repeated or is not text")]
    Message = 0x10e,
    #[error("the fields are malformed or use the dynamic table")]
    Qpack = 0x200,
}

/// The state of a client's streams on one connection.
#[derive(Debug, Default)]
pub struct Connection {
    /// The bytes of streams whose head is incomplete, by id.
    heads: Vec<(u64, Vec<u8>)>,
    /// A bit for the id of each stream whose head is complete.
    done: u64,
    received: usize,
    /// The id of the control stream and whether it enables datagrams, once its SETTINGS have arrived.
    control: Option<(u64, bool)>,
    request: Option<Box<Request>>,
    has_ended: bool,
}

impl Connection {
    /// Handles the next bytes of a client's stream. Pass those of [`SESSION_STREAM`] one at a time, and only until
    /// [`Connection::has_session_stream`].
    ///
    /// # Errors
    /// The connection has to be closed.
    pub fn handle_bytes(&mut self, id: u64, bytes: &[u8]) -> Result<(), Fault> {
        let bit = bit_of(id)?;
        self.received += bytes.len();
        if self.received > HTTP3_BYTES_MAX {
            return Err(Fault::Excessive);
        }
        if self.done & bit != 0 {
            return Ok(());
        }
        let begun = self.heads.iter().position(|(other, _)| *other == id);
        let mut head = begun.map(|at| self.heads.swap_remove(at).1).unwrap_or_default();
        head.extend_from_slice(bytes);
        let is_complete = match id {
            REQUEST_STREAM => self.request_head(&mut head)?,
            SESSION_STREAM => session_head(&head)?,
            _ => self.other_head(id, &head)?,
        };
        match is_complete {
            true => self.done |= bit,
            false => self.heads.push((id, head)),
        }
        Ok(())
    }

    /// Handles the end or the reset of a client's stream.
    ///
    /// # Errors
    /// The connection has to be closed.
    pub fn handle_end(&mut self, id: u64) -> Result<(), Fault> {
        let is_done = self.done & bit_of(id)? != 0;
        self.has_ended |= id == REQUEST_STREAM;
        match id {
            REQUEST_STREAM | SESSION_STREAM if !is_done => Err(Fault::Incomplete),
            _ if self.control.is_some_and(|(control, _)| control == id) => Err(Fault::ControlEnded),
            _ => Ok(()),
        }
    }

    /// Returns the request, once. It waits for the client's SETTINGS.
    pub fn take_request(&mut self) -> Option<Box<Request>> {
        self.request.take_if(|_| self.control.is_some())
    }

    /// Returns whether the next bytes of [`SESSION_STREAM`] are Throng's frames.
    pub fn has_session_stream(&self) -> bool {
        self.done & 1 << SESSION_STREAM != 0
    }

    /// Returns whether the client accepts datagrams.
    pub fn has_datagrams(&self) -> bool {
        self.control.is_some_and(|(_, has_datagrams)| has_datagrams)
    }

    /// Returns whether the client has ended [`REQUEST_STREAM`], and with it the session.
    pub fn has_ended(&self) -> bool {
        self.has_ended
    }

    /// Returns whether the request is complete. Frames that are skipped leave `head`, so that each is parsed once.
    fn request_head(&mut self, head: &mut Vec<u8>) -> Result<bool, Fault> {
        let mut rest = head.as_slice();
        while let Some((kind, length, after)) = frame_header(rest) {
            if length > HTTP3_FIELDS_BYTES_MAX {
                return Err(Fault::Excessive);
            }
            if kind == WEBTRANSPORT_STREAM || (kind != HEADERS && kind <= LAST_KNOWN_TYPE) {
                return Err(Fault::FrameUnexpected);
            }
            let Some((payload, after)) = after.split_at_checked(length as usize) else { break };
            if kind == HEADERS {
                self.request = Some(Box::new(Request::decode(payload)?));
                return Ok(true);
            }
            rest = after;
        }
        head.drain(..head.len() - rest.len());
        Ok(false)
    }

    /// Returns whether the head of a unidirectional stream is complete.
    fn other_head(&mut self, id: u64, mut head: &[u8]) -> Result<bool, Fault> {
        match number(&mut head) {
            None => return Ok(false),
            Some(CONTROL_STREAM_TYPE) if self.control.is_some() => return Err(Fault::Stream),
            Some(CONTROL_STREAM_TYPE) => {}
            Some(_) => return Ok(true),
        }
        let Some((kind, length, after)) = frame_header(head) else { return Ok(false) };
        if kind != SETTINGS {
            return Err(Fault::NoSettings);
        }
        if length > HTTP3_FIELDS_BYTES_MAX {
            return Err(Fault::Excessive);
        }
        let Some(mut settings) = after.get(..length as usize) else { return Ok(false) };
        let mut has_datagrams = false;
        while !settings.is_empty() {
            let setting = number(&mut settings).zip(number(&mut settings)).ok_or(Fault::Settings)?;
            has_datagrams |= setting == (SETTING_DATAGRAMS, 1);
        }
        self.control = Some((id, has_datagrams));
        Ok(true)
    }
}

/// Returns the bit for a stream that a client may open. The ids of its unidirectional streams are 2, 6, 10, ….
fn bit_of(id: u64) -> Result<u64, Fault> {
    match id {
        _ if id % 4 != 2 && id != REQUEST_STREAM && id != SESSION_STREAM => Err(Fault::Stream),
        _ if id / 4 >= HTTP3_STREAMS_MAX => Err(Fault::Excessive),
        _ => Ok(1 << id),
    }
}

fn session_head(head: &[u8]) -> Result<bool, Fault> {
    match frame_header(head) {
        None => Ok(false),
        Some((WEBTRANSPORT_STREAM, REQUEST_STREAM, _)) => Ok(true),
        Some(_) => Err(Fault::Stream),
    }
}

/// Reads a varint. Unlike Throng's frames, HTTP/3 allows forms that are longer than needed.
fn number(input: &mut &[u8]) -> Option<u64> {
    let first = *input.first()?;
    let (bytes, rest) = input.split_at_checked(1 << (first >> 6))?;
    *input = rest;
    Some(bytes[1..].iter().fold(u64::from(first & 0x3f), |value, &byte| value << 8 | u64::from(byte)))
}

/// Returns the type and the length of a frame, and the bytes after them.
fn frame_header(mut input: &[u8]) -> Option<(u64, u64, &[u8])> {
    Some((number(&mut input)?, number(&mut input)?, input))
}

/// Encodes a frame or a capsule, which have the same form.
fn frame(kind: u64, payload: &[u8]) -> Vec<u8> {
    let mut out = Vec::new();
    varint::encode(kind, &mut out);
    varint::encode(payload.len() as u64, &mut out);
    out.extend_from_slice(payload);
    out
}

/// Returns everything that the server sends on its control stream.
pub fn control_stream() -> Vec<u8> {
    let settings = [
        (0x06, HTTP3_FIELDS_BYTES_MAX), // MAX_FIELD_SECTION_SIZE
        (0x08, 1),                      // ENABLE_CONNECT_PROTOCOL
        (SETTING_DATAGRAMS, 1),
        (0x2b60_3742, 1), // ENABLE_WEBTRANSPORT of draft 02, for Chromium and Firefox
        (0xc671_706a, 1), // WEBTRANSPORT_MAX_SESSIONS of draft 07, for Safari
    ];
    let mut payload = Vec::new();
    for (setting, value) in settings {
        varint::encode(setting, &mut payload);
        varint::encode(value, &mut payload);
    }
    [vec![CONTROL_STREAM_TYPE as u8], frame(SETTINGS, &payload)].concat()
}

/// Returns the answer that begins a session.
pub fn acceptance() -> Vec<u8> {
    frame(HEADERS, &fields::response(200))
}

/// Returns an answer with a status of three digits, and a sentence as its body.
pub fn refusal(status: u16, sentence: &str) -> Vec<u8> {
    [frame(HEADERS, &fields::response(status)), frame(DATA, sentence.as_bytes())].concat()
}

/// Returns the last bytes on [`REQUEST_STREAM`], which end the session with a code.
pub fn farewell(code: u32) -> Vec<u8> {
    frame(DATA, &frame(CLOSE_SESSION_CAPSULE, &code.to_be_bytes()))
}
