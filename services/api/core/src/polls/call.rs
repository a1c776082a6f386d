//! Calls: the requests of the poll transport that change no soft state (SPEC W-POLL-5).

use throng_base::Instant;
use throng_wire::frame::{Op, Ping, Pong, Split, request_of, split};
use throng_wire::{Cause, Code, DecodeError, Frame};

use super::mirror::{Ended, Mirror, Ticket, append, refusal};
use crate::limits::POLL_FRAMES_MAX;

/// A call that waits for its answers.
#[derive(Debug)]
pub struct Call {
    ticket: Ticket,
    out: Vec<u8>,
}

impl Call {
    /// Passes the frames of a body to the session.
    ///
    /// # Errors
    /// The body violates the protocol. The session is not affected.
    pub fn begin(now: Instant, mirror: &mut Mirror, ticket: Ticket, body: &[u8]) -> Result<Self, Ended> {
        let mut out = Vec::new();
        for frame in frames(body, mirror.frame_max(), &mut out)? {
            match frame {
                Frame::Request(id, op) if !matches!(op, Op::Subscribe(_)) => {
                    let request = mirror.expect((ticket, id));
                    mirror.send(&Frame::Request(request, op));
                }
                Frame::Publish(ref publish) => {
                    mirror.expect_ack(ticket, publish.channel, publish.client_msg_id);
                    mirror.send(&frame);
                }
                Frame::Typing(typing) => mirror.forward_typing(now, ticket, typing),
                Frame::Read(_) | Frame::Close(_) => mirror.send(&frame),
                Frame::Ping(Ping { wants_answer: true, nonce }) => {
                    append(&mut out, &Frame::Pong(Pong { nonce }))
                }
                Frame::Ping(_) | Frame::Pong(_) => {}
                _ => return Err(misplaced(&frame, "call")),
            }
        }
        Ok(Self { ticket, out })
    }

    /// Returns the body of the response once all frames are answered.
    pub fn finish(&mut self, mirror: &mut Mirror) -> Option<Vec<u8>> {
        self.out.extend(mirror.take_answers(self.ticket)?.concat());
        Some(core::mem::take(&mut self.out))
    }
}

/// Decodes the frames of a body. Requests that cannot be passed on get their ERROR in `out` (SPEC W-TYPE-3, W-ERR-4).
pub(super) fn frames<'a>(
    mut body: &'a [u8],
    frame_max: usize,
    out: &mut Vec<u8>,
) -> Result<Vec<Frame<'a>>, Ended> {
    let broken = |error: DecodeError| Ended::new(error.code(), "");
    let mut frames = Vec::new();
    for _ in 0..POLL_FRAMES_MAX {
        if body.is_empty() {
            break;
        }
        let Split::Frame { consumed, payload } = split(body, frame_max).map_err(broken)? else {
            return Err(Ended::new(Code::PROTOCOL, "a frame is cut by the end of the body"));
        };
        let payload = &body[payload];
        match (Frame::decode(payload), request_of(payload)) {
            (Ok(Some(frame)), _) => frames.push(frame),
            (Ok(None), Some(request)) => {
                append(out, &refusal(request, Code::UNSUPPORTED, Cause::UnknownRequest.sentence()))
            }
            (Ok(None), None) => {}
            (Err(error @ DecodeError::OverLimit(..)), Some(request)) => {
                append(out, &refusal(request, error.code(), &error.to_string()))
            }
            (Err(error), _) => return Err(broken(error)),
        }
        body = &body[consumed..];
    }
    body.is_empty()
        .then_some(frames)
        .ok_or_else(|| Ended::new(Code::LIMIT, "more than 16 frames in one body"))
}

pub(super) fn misplaced(frame: &Frame<'_>, request: &str) -> Ended {
    Ended::new(Code::PROTOCOL, &format!("{} does not belong in this {request}", frame.type_name()))
}
