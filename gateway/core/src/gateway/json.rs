//! Sessions in the JSON form (SPEC §19). A text message is translated into a frame when it is complete, and a frame into a
//! text message when it is queued. Queues therefore hold and count the bytes that will really be sent.

use bytes::{Bytes, BytesMut};
use throng_base::{Instant, Key};
use throng_wire::Code;
use throng_wire::frame::{ErrorFrame, Frame, Split, split};
use throng_wire::limits::message_max;
use throng_ws::{Header, Opcode, encode_header};

use crate::Denial;
use crate::gateway::Gateway;
use crate::gateway::connect::CloseReason;

/// Returns the longest text message under a frame limit, in bytes (SPEC W-JSON-6). Base64 adds a third to a body.
pub(crate) fn text_max(frame_max: usize) -> usize {
    2 * message_max(frame_max)
}

/// Translates frames that this gateway has encoded into one text message each.
pub(crate) fn text_messages(mut frames: &[u8]) -> Bytes {
    let mut out = BytesMut::new();
    while let Ok(Split::Frame { consumed, payload }) = split(frames, usize::MAX) {
        if let Ok(Some(frame)) = Frame::decode(&frames[payload]) {
            let text = throng_wire_json::write(&frame);
            encode_header(&mut out, Header { fin: true, opcode: Opcode::Text, len: text.len(), mask: None });
            out.extend_from_slice(text.as_bytes());
        }
        frames = &frames[consumed..];
    }
    Bytes::copy_from_slice(&out) // without spare capacity, which the queue would not count
}

impl Gateway {
    /// Handles a piece of a text message. The WebSocket decoder has checked its encoding and the message's length.
    pub(crate) fn text_piece(&mut self, now: Instant, key: Key, piece: &[u8], ends_message: bool) {
        let Some(session) = self.sessions.get_mut(key) else { return };
        if !ends_message {
            return session.tail.get_or_insert_default().frame.extend_from_slice(piece);
        }
        let mut text = session.tail.as_mut().map(|tail| core::mem::take(&mut tail.frame)).unwrap_or_default();
        text.extend_from_slice(piece);
        let phase = session.phase;
        match throng_wire_json::read(&text, self.config.epoch) {
            Ok(payload) if payload.len() > self.frame_limit(phase) => {
                self.close(now, key, Code::FRAME_TOO_LARGE)
            }
            Ok(payload) => self.frame(now, key, &payload),
            Err(error) => self.bad_text(now, key, &error),
        }
    }

    /// Names the mistake in a message. A person is likely to have typed it, so an open session continues.
    fn bad_text(&mut self, now: Instant, key: Key, error: &throng_wire_json::Error) {
        let code = error.code;
        let detail = error.detail.as_str();
        self.note_denial(now, Denial::Json, self.admission.peer(key.index), detail);
        self.take_of_session(now, key);
        if !self.sessions.get(key).is_some_and(|session| session.is_open()) {
            return self.close_saying(
                now,
                key,
                CloseReason { reason: Denial::Json.sentence(), ..code.into() },
                detail,
            );
        }
        self.counters.count_refused_request(code);
        let error = ErrorFrame { scope: error.scope, code, rule: code.rule(), retry_after_ms: 0, detail };
        self.push_unreserved(now, key, &Frame::Error(error));
    }
}
