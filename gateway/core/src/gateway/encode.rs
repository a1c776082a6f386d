//! Encoding of outgoing frames.

use core::cell::OnceCell;

use bytes::{Bytes, BytesMut};
use throng_wire::{Frame, varint};
use throng_ws::{Header, Opcode, encode_close, encode_header, header_len};

use crate::gateway::json::text_messages;
use crate::session::Transport;

/// Frames encoded once for both transports: a WebSocket header for one binary message, followed by the frames. All
/// sessions share the bytes; on streams the header is left out.
#[derive(Clone, Debug)]
pub(crate) struct Encoded {
    bytes: Bytes,
    header: u8,
    frames: u32,
    /// The JSON form, from when the first session needs it.
    text: OnceCell<Bytes>,
}

impl Encoded {
    pub(crate) fn of(frame: &Frame<'_>) -> Self {
        Self::all(core::slice::from_ref(frame))
    }

    /// Encodes frames into one message, with a single allocation of exactly the right size.
    pub(crate) fn all(frames: &[Frame<'_>]) -> Self {
        let payloads = frames.iter().map(|frame| frame.payload_len());
        let len: usize = payloads.map(|payload| varint::len(payload as u64) + payload).sum();
        let header = header_len(len, false);
        let mut out = BytesMut::with_capacity(header + len);
        encode_header(&mut out, Header { fin: true, opcode: Opcode::Binary, len, mask: None });
        frames.iter().for_each(|frame| frame.encode(&mut out));
        assert_eq!(out.len(), header + len, "payload_len() and encode() agree");
        Self { bytes: out.freeze(), header: header as u8, frames: frames.len() as u32, text: OnceCell::new() }
    }

    /// Returns the bytes for a session on this transport.
    pub(crate) fn on(&self, transport: Transport) -> Bytes {
        match transport {
            Transport::WebSocket => self.bytes.clone(),
            Transport::Json => self.text().clone(),
            Transport::Stream => self.bytes.slice(usize::from(self.header)..),
        }
    }

    /// Returns the number of frames.
    pub(crate) fn frames(&self) -> u64 {
        self.frames.into()
    }

    /// Returns the length on this transport, including a WebSocket header.
    pub(crate) fn len(&self, transport: Transport) -> usize {
        if transport == Transport::Json { self.text().len() } else { self.bytes.len() }
    }

    fn text(&self) -> &Bytes {
        self.text.get_or_init(|| text_messages(&self.bytes[usize::from(self.header)..]))
    }
}

/// Encodes a WebSocket ping without a payload.
pub(crate) fn websocket_ping() -> Bytes {
    Bytes::from_static(&[0x89, 0]) // FIN and the opcode of a ping, then the length (RFC 6455 §5.2)
}

/// Encodes a WebSocket pong.
pub(crate) fn websocket_pong(payload: &[u8]) -> Bytes {
    let mut out = BytesMut::with_capacity(2 + payload.len());
    encode_header(&mut out, Header { fin: true, opcode: Opcode::Pong, len: payload.len(), mask: None });
    out.extend_from_slice(payload);
    out.freeze()
}

/// Encodes a WebSocket close frame.
pub(crate) fn websocket_close(code: Option<u16>, reason: &str) -> Bytes {
    let mut out = BytesMut::with_capacity(4 + reason.len());
    encode_close(&mut out, code, reason, None);
    out.freeze()
}
