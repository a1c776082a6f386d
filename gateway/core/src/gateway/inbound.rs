//! Parsing: from bytes to frames.
//!
//! ```text
//!   handle_bytes ─► HTTP upgrade ─► WebSocket decoder ─┐ pieces of messages, unmasked
//!        │                                             ├─► frames() ─► frame() ─► react() ─► carry_out()
//!        └──────────────── Stream ─────────────────────┘
//! ```
//!
//! Complete frames are decoded in place. Only an incomplete frame is copied, to the session's tail.

use throng_base::{Instant, Key};
use throng_wire::frame::{ErrorFrame, ErrorScope, Split, Unknown, request_of, split};
use throng_wire::limits::message_max;
use throng_wire::link::Refusal;
use throng_wire::{Cause, Code, DecodeError, Frame};
use throng_ws::handshake::may_end_after;
use throng_ws::{Item, Kind, ProtocolError};

use crate::Phase;
use crate::gateway::Gateway;
use crate::gateway::connect::CloseReason;
use crate::gateway::encode::websocket_pong;
use crate::gateway::json::text_max;
use crate::session::phase::{Input, Step, react};
use crate::session::{FLAG_ASKED, FLAG_FOR_HTTP, Tail, Transport};
use crate::session_queue::Lane;

impl Gateway {
    /// Handles decrypted bytes from a session's transport, including the HTTP upgrade on WebSocket. `input` is unmasked
    /// in place; only an incomplete tail is kept.
    pub fn handle_bytes(&mut self, now: Instant, session: Key, input: &mut [u8]) {
        let stamp = self.stamp(now);
        let Some(record) = self.sessions.get_mut(session) else { return };
        if record.phase == Phase::Closing || input.is_empty() {
            return;
        }
        record.hear(stamp, self.config.rate);
        record.lower(FLAG_ASKED);
        let partial_before = record.partial();
        match record.transport {
            Transport::Stream => self.frames(now, session, input, false),
            Transport::WebSocket | Transport::Json => self.websocket_bytes(now, session, input),
        }
        self.count_partial(now, session, partial_before);
    }

    /// Updates the totals of all tails and enforces their limits.
    pub(crate) fn count_partial(&mut self, now: Instant, key: Key, before: usize) {
        let Some(session) = self.sessions.get_mut(key) else { return };
        if session.phase == Phase::Closing || session.partial() == 0 {
            session.tail = None; // idle and closing sessions hold no buffer
        }
        let after = session.partial();
        let (partial, most) = match session.is_stranger() {
            true => (&mut self.strangers_partial, self.config.strangers_partial_total),
            false => (&mut self.partial, self.config.partial_total),
        };
        *partial = *partial - before + after;
        if *partial > most && after > before {
            session.tail = None;
            *partial -= after;
            self.close(now, key, Code::OVERLOADED);
        }
    }

    /// Handles the end of the peer's stream, which ends the session (SPEC W-QUIC-4). A half-close on TCP means the
    /// same.
    pub fn handle_end(&mut self, now: Instant, session: Key) {
        self.close(now, session, Code::NORMAL);
    }

    /// Parses the bytes kept from the last call followed by `input`, and keeps the incomplete rest.
    fn websocket_bytes(&mut self, now: Instant, key: Key, input: &mut [u8]) {
        let kept = self.sessions.get_mut(key).and_then(|session| session.tail.as_mut());
        let mut raw = kept.map(|tail| core::mem::take(&mut tail.raw)).unwrap_or_default();
        let rest = if raw.is_empty() {
            let consumed = self.websocket(now, key, input);
            input[consumed..].to_vec()
        } else {
            let known = raw.len();
            raw.extend_from_slice(input);
            let is_for_http = self.sessions.get(key).is_some_and(|session| session.has(FLAG_FOR_HTTP));
            let goes_on =
                self.phase(key) == Some(Phase::Upgrade) && (is_for_http || !may_end_after(&raw, known));
            match if goes_on { 0 } else { self.websocket(now, key, &mut raw) } {
                0 => raw,
                consumed => raw[consumed..].to_vec(), // copied to free the buffer of a long head
            }
        };
        let Some(session) = self.sessions.get_mut(key) else { return };
        if session.phase == Phase::Closing {
            return;
        }
        if !rest.is_empty() {
            session.tail.get_or_insert_default().raw = rest;
        }
    }

    /// Parses the upgrade and complete WebSocket items. Returns the number of bytes used.
    fn websocket(&mut self, now: Instant, key: Key, input: &mut [u8]) -> usize {
        let mut at = 0;
        loop {
            let Some(session) = self.sessions.get_mut(key) else { return input.len() };
            match session.phase {
                Phase::Closing => return input.len(),
                Phase::Upgrade => match self.upgrade(now, key, &input[at..]) {
                    Some(consumed) => at += consumed,
                    None => return at,
                },
                phase => {
                    // SPEC W-WS-4.
                    let is_json = session.transport == Transport::Json;
                    let limit = self.frame_limit(phase);
                    let message_max = if is_json { text_max(limit) } else { message_max(limit) } as u32;
                    match self.decode(key, &mut input[at..], &throng_ws::Limits::new(message_max)) {
                        Ok(Some((consumed, item))) => {
                            self.websocket_item(now, key, &input[at..at + consumed], item, is_json);
                            at += consumed;
                        }
                        Ok(None) => return at,
                        Err(error) => {
                            self.close(now, key, CloseReason::from(error));
                            return input.len();
                        }
                    }
                }
            }
        }
    }

    fn decode(
        &mut self,
        key: Key,
        input: &mut [u8],
        limits: &throng_ws::Limits,
    ) -> Result<Option<(usize, Item)>, ProtocolError> {
        let Some(session) = self.sessions.get_mut(key) else { return Ok(None) };
        session.decoder.decode(input, limits)
    }

    fn websocket_item(&mut self, now: Instant, key: Key, input: &[u8], item: Item, is_json: bool) {
        match item {
            Item::Data { kind: Kind::Text, payload, end } if is_json => {
                self.text_piece(now, key, &input[payload], end)
            }
            Item::Data { kind: Kind::Binary, .. } if is_json => {
                self.close(now, key, CloseReason { reason: "binary message", ..Code::PROTOCOL.into() });
            }
            // SPEC W-WS-5. RFC 6455 suggests 1003, but a code has the same number on every transport (contract C8).
            Item::Data { kind: Kind::Text, .. } => {
                let close = CloseReason { reason: "text message", ..Code::PROTOCOL.into() };
                self.close(now, key, close);
            }
            Item::Data { kind: Kind::Binary, payload, end } => self.frames(now, key, &input[payload], end),
            Item::Ping(payload) => {
                self.take_of_session(now, key);
                if self.reads(key) {
                    self.push_bytes_unreserved(now, key, Lane::Urgent, websocket_pong(&input[payload]));
                }
            }
            Item::Pong(_) => {
                self.take_of_session(now, key);
            }
            Item::Close { code, .. } => self.close_echo(now, key, code),
        }
    }

    /// Parses frames from a piece of the stream. `ends_message` means that the piece ends a WebSocket message, so a
    /// frame must end there too.
    fn frames(&mut self, now: Instant, key: Key, mut input: &[u8], ends_message: bool) {
        let kept = self.sessions.get_mut(key).and_then(|session| session.tail.as_mut());
        if let Some(tail) = kept.filter(|tail| !tail.frame.is_empty()) {
            let mut begun = core::mem::take(&mut tail.frame);
            match complete(&mut begun, &mut input, self.frame_limit_of(key)) {
                Ok(Some(payload)) => self.frame(now, key, &begun[payload]),
                Ok(None) => return self.keep(now, key, begun, ends_message),
                Err(error) => return self.close(now, key, error.code()),
            }
        }
        while !input.is_empty() && self.reads(key) {
            match split(input, self.frame_limit_of(key)) {
                Ok(Split::Frame { consumed, payload }) => {
                    self.frame(now, key, &input[payload]);
                    input = &input[consumed..];
                }
                Ok(Split::NeedMore { .. }) => return self.keep(now, key, input.to_vec(), ends_message),
                Err(error) => return self.close(now, key, error.code()),
            }
        }
    }

    fn frame_limit_of(&self, key: Key) -> usize {
        self.frame_limit(self.sessions.get(key).map_or(Phase::Closing, |session| session.phase))
    }

    /// Returns whether the session still accepts frames.
    fn reads(&self, key: Key) -> bool {
        self.sessions.get(key).is_some_and(|session| session.phase != Phase::Closing)
    }

    /// Keeps the start of a frame. Only the bytes received are allocated, never the length that the frame declares.
    fn keep(&mut self, now: Instant, key: Key, begun: Vec<u8>, ends_message: bool) {
        if ends_message {
            // SPEC W-WS-3.
            let close =
                CloseReason { reason: "a frame is cut by the end of a message", ..Code::PROTOCOL.into() };
            return self.close(now, key, close);
        }
        if let Some(session) = self.sessions.get_mut(key) {
            session.tail.get_or_insert_with(|| Box::new(Tail::default())).frame = begun;
        }
    }

    /// Handles one complete frame.
    pub(crate) fn frame(&mut self, now: Instant, key: Key, payload: &[u8]) {
        self.counters.frames_in += 1;
        let frame = Frame::decode(payload);
        if !self.admit_frame(now, key, frame.as_ref().ok().and_then(Option::as_ref), payload) {
            return;
        }
        match frame {
            Ok(Some(frame)) => self.known_frame(now, key, frame),
            Ok(None) => self.unknown_frame(now, key, payload),
            Err(error) => self.malformed_frame(now, key, payload, error),
        }
    }

    fn known_frame(&mut self, now: Instant, key: Key, frame: Frame<'_>) {
        if matches!(&frame, Frame::Close(close) if close.code == Code::NORMAL) {
            self.note_left(key);
        }
        let Some(session) = self.sessions.get_mut(key) else { return };
        match react(session.phase, Input::of(&frame)) {
            Step::Skip => {}
            Step::Close(code) => self.close(now, key, code),
            Step::Go(phase) => {
                session.phase = phase;
                self.carry_out(now, key, frame);
            }
            Step::Stay => self.carry_out(now, key, frame),
            Step::Refuse(_) | Step::Cut => {}
        }
    }

    /// SPEC W-TYPE-3: unknown frames are skipped, unknown requests get an ERROR.
    fn unknown_frame(&mut self, now: Instant, key: Key, payload: &[u8]) {
        let unknown = match Unknown::read(payload) {
            Ok(unknown) => unknown,
            Err(error) => return self.close(now, key, error.code()),
        };
        let Some(session) = self.sessions.get(key) else { return };
        match react(session.phase, Input::of_unknown(&unknown)) {
            Step::Close(code) => self.close(now, key, code),
            Step::Refuse(code) => {
                if let Some(request) = unknown.request {
                    let refusal = Refusal { code, ..Cause::UnknownRequest.into() };
                    self.send_refusal(now, key, ErrorScope::Request(request), refusal);
                }
            }
            Step::Go(_) | Step::Stay | Step::Skip | Step::Cut => {}
        }
    }

    /// Handles a frame that cannot be decoded. A request with a field above its limit gets an ERROR and the session
    /// continues (SPEC W-ERR-4); any other error closes the session.
    fn malformed_frame(&mut self, now: Instant, key: Key, payload: &[u8], error: DecodeError) {
        let is_open = self.sessions.get(key).is_some_and(|session| session.is_open());
        match (error, request_of(payload)) {
            (DecodeError::OverLimit(..), Some(request)) if is_open => {
                let code = error.code();
                self.counters.count_refused_request(code);
                let scope = ErrorScope::Request(request);
                let detail = &error.to_string();
                let refusal = ErrorFrame { scope, code, rule: code.rule(), retry_after_ms: 0, detail };
                self.push_unreserved(now, key, &Frame::Error(refusal));
            }
            _ => self.close(now, key, error.code()),
        }
    }
}

/// Completes a partial frame from the front of `input`. Returns its payload once it is complete.
fn complete(
    begun: &mut Vec<u8>,
    input: &mut &[u8],
    frame_max: usize,
) -> Result<Option<core::ops::Range<usize>>, DecodeError> {
    loop {
        match split(begun, frame_max)? {
            Split::Frame { payload, .. } => return Ok(Some(payload)),
            Split::NeedMore { at_least } => {
                let missing = at_least - begun.len();
                let (taken, rest) = input.split_at(missing.min(input.len()));
                begun.extend_from_slice(taken);
                *input = rest;
                if taken.len() < missing {
                    return Ok(None);
                }
            }
        }
    }
}

impl From<ProtocolError> for CloseReason {
    fn from(error: ProtocolError) -> Self {
        let code = match error {
            ProtocolError::BadUtf8 => Code::BAD_UTF8,
            ProtocolError::TooLarge => Code::FRAME_TOO_LARGE,
            ProtocolError::EmptyFragments
            | ProtocolError::ReservedBit
            | ProtocolError::ReservedOpcode
            | ProtocolError::Unmasked
            | ProtocolError::Masked
            | ProtocolError::FragmentedControl
            | ProtocolError::OversizedControl
            | ProtocolError::BadLength
            | ProtocolError::UnexpectedContinuation
            | ProtocolError::ExpectedContinuation
            | ProtocolError::TruncatedCloseCode
            | ProtocolError::BadCloseCode(_) => Code::PROTOCOL,
        };
        Self { code, websocket: error.close_code(), reason: error.reason(), retry_after_ms: 0 }
    }
}
