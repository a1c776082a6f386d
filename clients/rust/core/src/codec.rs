//! Encodes and decodes the frames of one connection, with or without WebSocket around them.
//!
//! ```text
//!   transport bytes ─► [upgrade, WebSocket frames] ─► frame bytes ─► payloads
//!   transport bytes ◄─ [one binary message] ◄──────── frames, as many as came up
//! ```

use core::time::Duration;

use bytes::BytesMut;
use throng_base::Rng;
use throng_wire::code::ClientRule;
use throng_wire::frame::{Close, Split, split};
use throng_wire::{Code, DecodeError, Frame};
use throng_ws::handshake::{Key, RequestOptions, ResponseError, parse_response, request};
use throng_ws::{Decoder, Header, Item, Limits, Opcode, Role, apply_mask, encode_close, encode_header};

use crate::endpoint::{Endpoint, Scheme};
use crate::lazy::Lazy;
use crate::limits::{FRAME_MAX, MESSAGE_MAX};

/// WebSocket subprotocol.
pub const SUBPROTOCOL: &str = "throng.v1.bin";

/// Messages may be of any length, because they are processed in pieces. [`FRAME_MAX`] bounds what is buffered.
const WS_LIMITS: Limits = Limits { message_max: u32::MAX };

/// Why a connection can no longer be used.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum CodecError {
    /// The server closed it.
    Closed(Closed),
    /// The server refused the upgrade with this HTTP status, or 0 if its reply was invalid.
    Upgrade(u16),
    /// The server sent invalid bytes.
    Protocol(String),
}

/// The code with which the server closed a connection, and what the client does next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Closed {
    pub(crate) code: Code,
    pub(crate) rule: ClientRule,
    pub(crate) retry_after: Duration,
}

impl Closed {
    /// The transport ended without CLOSE and without a code: reconnect after the client's own backoff
    /// (SPEC W-CLOSE-2).
    pub(crate) const WITHOUT_CODE: Self =
        Self { code: Code::GOING_AWAY, rule: ClientRule::Resume, retry_after: Duration::ZERO };

    /// The transport was closed with a code, but without CLOSE (SPEC W-ERR-3).
    fn of_transport(code: Code) -> Self {
        Self { code, rule: code.rule(), retry_after: Duration::ZERO }
    }
}

impl From<&Close<'_>> for Closed {
    fn from(close: &Close<'_>) -> Self {
        let retry_after = Duration::from_millis(u64::from(close.retry_after_ms));
        Self { code: close.code, rule: close.rule, retry_after }
    }
}

impl From<DecodeError> for CodecError {
    fn from(error: DecodeError) -> Self {
        Self::Protocol(error.to_string())
    }
}

/// Parser and encoder state of one connection.
#[derive(Debug)]
pub(crate) struct Codec {
    /// The beginning of an incomplete frame. Invariant: it is absent rather than empty, like the buffers of `websocket`.
    tail: Lazy<BytesMut>,
    websocket: Option<Box<WebSocket>>,
}

#[derive(Debug)]
struct WebSocket {
    /// Set until the server has agreed to the upgrade.
    key: Option<Box<Key>>,
    decoder: Decoder,
    /// Source of the masking keys.
    rng: Rng,
    /// The beginning of an incomplete WebSocket header, control frame or HTTP head.
    tail: Lazy<Vec<u8>>,
    /// Frames of the current, unfinished message.
    making: Lazy<BytesMut>,
}

impl Codec {
    /// Creates the state for a connection to `endpoint` whose transport has just been opened.
    pub(crate) fn open(endpoint: &Endpoint, rng: &mut Rng, out: &mut BytesMut) -> Self {
        let websocket = match endpoint.scheme {
            Scheme::Ws | Scheme::Wss => Some(Box::new(WebSocket::open(endpoint, rng, out))),
            Scheme::Quic | Scheme::Http | Scheme::Https => None,
        };
        Self { tail: Lazy::default(), websocket }
    }

    /// Creates the state for a connection that is ready for frames: the driver has done the upgrade, if there is one.
    pub(crate) fn established(scheme: Scheme, rng: &mut Rng) -> Self {
        let is_websocket = matches!(scheme, Scheme::Ws | Scheme::Wss);
        Self { tail: Lazy::default(), websocket: is_websocket.then(|| Box::new(WebSocket::new(None, rng))) }
    }

    /// Whether frames may be sent.
    pub(crate) fn is_ready(&self) -> bool {
        self.websocket.as_ref().is_none_or(|websocket| websocket.key.is_none())
    }

    /// Parses bytes from the transport and calls `on_payload` with the payload of each complete frame. Replies of the
    /// WebSocket layer, such as pongs, are appended to `control`.
    pub(crate) fn feed(
        &mut self,
        input: &mut [u8],
        control: &mut BytesMut,
        mut on_payload: impl FnMut(&[u8]) -> Result<(), CodecError>,
    ) -> Result<(), CodecError> {
        let Self { tail, websocket } = self;
        match websocket {
            None => take_frames(tail, input, &mut on_payload),
            Some(websocket) => {
                websocket.feed(input, control, |piece| take_frames(tail, piece, &mut on_payload))
            }
        }
    }

    /// Appends a frame.
    pub(crate) fn encode(&mut self, frame: &Frame<'_>, out: &mut BytesMut) {
        assert!(self.is_ready(), "nothing is sent before the upgrade");
        match &mut self.websocket {
            None => frame.encode(out),
            Some(websocket) => {
                if websocket
                    .making
                    .get()
                    .is_some_and(|making| making.len() + frame.payload_len() > MESSAGE_MAX)
                {
                    websocket.seal(out);
                }
                frame.encode(websocket.making.make());
            }
        }
    }

    /// Size of the message that [`Codec::seal`] will append.
    pub(crate) fn unsealed(&self) -> usize {
        self.websocket.as_ref().and_then(|websocket| websocket.making.get()).map_or(0, BytesMut::len)
    }

    /// Completes the current message and appends it to `out`.
    pub(crate) fn seal(&mut self, out: &mut BytesMut) {
        if let Some(websocket) = &mut self.websocket {
            websocket.seal(out);
        }
    }

    /// Appends a WebSocket close frame.
    pub(crate) fn close(&mut self, code: Code, out: &mut BytesMut) {
        if let Some(websocket) = &mut self.websocket
            && websocket.key.is_none()
        {
            let mask = websocket.mask();
            encode_close(out, Some(code.websocket_of_client()), "", Some(mask));
        }
    }
}

impl WebSocket {
    fn open(endpoint: &Endpoint, rng: &mut Rng, out: &mut BytesMut) -> Self {
        let mut nonce = [0u8; 16];
        nonce[..8].copy_from_slice(&rng.next_u64().to_le_bytes());
        nonce[8..].copy_from_slice(&rng.next_u64().to_le_bytes());
        let key = Key::from_nonce(nonce);
        let options = RequestOptions {
            host: &endpoint.authority(),
            path: &endpoint.path,
            protocols: &[SUBPROTOCOL],
            origin: None,
        };
        request(out, &key, &options);
        Self::new(Some(Box::new(key)), rng)
    }

    fn new(key: Option<Box<Key>>, rng: &mut Rng) -> Self {
        Self {
            key,
            decoder: Decoder::new(Role::Client),
            rng: rng.fork(0),
            tail: Lazy::default(),
            making: Lazy::default(),
        }
    }

    fn mask(&mut self) -> [u8; 4] {
        (self.rng.next_u64() as u32).to_ne_bytes()
    }

    fn feed(
        &mut self,
        input: &mut [u8],
        control: &mut BytesMut,
        on_piece: impl FnMut(&[u8]) -> Result<(), CodecError>,
    ) -> Result<(), CodecError> {
        let mut joined = self.tail.take();
        let whole = match &mut joined {
            Some(tail) => {
                tail.extend_from_slice(input);
                tail.as_mut_slice()
            }
            None => input,
        };
        let used = self.take(whole, control, on_piece)?;
        if used < whole.len() {
            self.tail.make().extend_from_slice(&whole[used..]);
        }
        Ok(())
    }

    /// Consumes complete items at the front of `input` and returns their length in bytes.
    fn take(
        &mut self,
        input: &mut [u8],
        control: &mut BytesMut,
        mut on_piece: impl FnMut(&[u8]) -> Result<(), CodecError>,
    ) -> Result<usize, CodecError> {
        let mut used = 0;
        if let Some(key) = &self.key {
            let Some(response) = parse_response(input, key, &[SUBPROTOCOL]).map_err(upgrade_error)? else {
                return Ok(0);
            };
            if response.protocol != Some(SUBPROTOCOL) {
                return Err(CodecError::Upgrade(0));
            }
            used = response.consumed;
            self.key = None;
        }
        loop {
            let rest = &mut input[used..];
            let decoded = self.decoder.decode(rest, &WS_LIMITS);
            let Some((consumed, item)) = decoded.map_err(|error| CodecError::Protocol(error.to_string()))?
            else {
                return Ok(if self.decoder.is_closed() { input.len() } else { used });
            };
            match item {
                Item::Data { payload, .. } => on_piece(&rest[payload])?,
                Item::Ping(payload) => self.pong(&rest[payload], control),
                Item::Pong(_) => {}
                Item::Close { code, .. } => {
                    return Err(CodecError::Closed(Closed::of_transport(code_of(code))));
                }
            }
            used += consumed;
        }
    }

    /// Appends a pong (RFC 6455 §5.5.3).
    fn pong(&mut self, payload: &[u8], control: &mut BytesMut) {
        let mask = self.mask();
        encode_header(
            control,
            Header { fin: true, opcode: Opcode::Pong, len: payload.len(), mask: Some(mask) },
        );
        let at = control.len();
        control.extend_from_slice(payload);
        let _ = apply_mask(&mut control[at..], mask);
    }

    fn seal(&mut self, out: &mut BytesMut) {
        let Some(mut message) = self.making.take() else { return };
        let mask = self.mask();
        encode_header(
            out,
            Header { fin: true, opcode: Opcode::Binary, len: message.len(), mask: Some(mask) },
        );
        let _ = apply_mask(&mut message, mask);
        out.extend_from_slice(&message);
    }
}

/// Passes on every complete frame in `tail` followed by `input`. The rest becomes the new tail.
fn take_frames(
    tail: &mut Lazy<BytesMut>,
    mut input: &[u8],
    on_payload: &mut impl FnMut(&[u8]) -> Result<(), CodecError>,
) -> Result<(), CodecError> {
    while let Some(begun) = tail.get_mut() {
        match split(begun, FRAME_MAX)? {
            Split::NeedMore { at_least } => {
                let (more, rest) = input.split_at(input.len().min(at_least - begun.len()));
                begun.extend_from_slice(more);
                input = rest;
                if begun.len() < at_least {
                    return Ok(());
                }
            }
            Split::Frame { consumed, payload } => {
                assert_eq!(consumed, begun.len(), "a tail is filled up to the end of its frame");
                let frame = tail.take().unwrap_or_default(); // an idle codec owns no buffer
                on_payload(&frame[payload])?;
            }
        }
    }
    loop {
        match split(input, FRAME_MAX)? {
            Split::Frame { consumed, payload } => {
                on_payload(&input[payload])?;
                input = &input[consumed..];
            }
            Split::NeedMore { at_least } => {
                if !input.is_empty() {
                    let begun = tail.make();
                    begun.reserve(at_least);
                    begun.extend_from_slice(input);
                }
                return Ok(());
            }
        }
    }
}

fn upgrade_error(error: ResponseError) -> CodecError {
    match error {
        ResponseError::Status(status) => CodecError::Upgrade(status),
        ResponseError::Malformed | ResponseError::NotWebSocket | ResponseError::NotOffered => {
            CodecError::Upgrade(0)
        }
    }
}

/// Translates a WebSocket close code. A close without a CLOSE frame before it comes from something between client and
/// server, such as a proxy. The client resumes, unless the close carries one of Throng's codes.
fn code_of(websocket: Option<u16>) -> Code {
    match websocket {
        Some(number @ 4000..) => Code(number - 4000),
        Some(number) if number != 1000 => throng_wire::code::CODES
            .iter()
            .find(|info| info.websocket == number)
            .map_or(Code::GOING_AWAY, |info| info.code),
        _ => Code::GOING_AWAY,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn frames_are_complete_however_the_bytes_are_split() {
        let mut stream = BytesMut::new();
        for n in 0..50u64 {
            Frame::Pong(throng_wire::frame::Pong { nonce: n << (n % 40) }).encode(&mut stream);
        }
        for size in 1..40 {
            let mut tail = Lazy::default();
            let mut nonces = Vec::new();
            for piece in stream.chunks(size) {
                take_frames(&mut tail, piece, &mut |payload| {
                    let Ok(Some(Frame::Pong(pong))) = Frame::decode(payload) else { panic!("not a PONG") };
                    nonces.push(pong.nonce);
                    Ok(())
                })
                .expect("whole frames");
            }
            assert_eq!(nonces, (0..50u64).map(|n| n << (n % 40)).collect::<Vec<_>>());
            assert!(tail.get().is_none());
        }
    }

    #[test]
    fn our_own_close_codes_keep_their_meaning_and_others_resume() {
        assert_eq!(code_of(Some(Code::TOKEN_EXPIRED.websocket())), Code::TOKEN_EXPIRED);
        assert_eq!(code_of(Some(1013)), Code::OVERLOADED);
        assert_eq!(code_of(Some(1000)), Code::GOING_AWAY);
        assert_eq!(code_of(None), Code::GOING_AWAY);
        assert_eq!(code_of(Some(1012)), Code::GOING_AWAY);
    }
}
