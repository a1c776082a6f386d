//! WebSocket (RFC 6455) without I/O, for clients and servers. This crate uses no sockets, clock, randomness or buffers.
//!
//! ```text
//!   bytes ─► handshake::parse_request ─► Request ─► handshake::accept ─► bytes      (server)
//!            handshake::request       ─► bytes  ─► handshake::parse_response         (client)
//! ```
//!
//! The caller provides all buffers. [`Decoder`] takes 16 bytes. It unmasks in place and returns a message in pieces as
//! they arrive, so that complete messages never have to be buffered. The caller only has to keep incomplete frame
//! headers and control frames: at most [`limits::TAIL_MAX`] bytes.
//!
//! permessage-deflate (RFC 7692) is deliberately not supported. Compression would take about 300 KiB of zlib state per
//! session and allow decompression bombs. Offered extensions are ignored, and a reserved bit is a protocol error.

mod close;
mod decoder;
mod encode;
mod error;
pub mod handshake;
pub mod limits;
mod mask;
mod opcode;
mod utf8;

pub use close::{encode_close, is_valid_close_code};
pub use decoder::{Decoder, Item, Kind, Limits, Role};
pub use encode::{Header, encode_header, header_len};
pub use error::ProtocolError;
pub use mask::apply_mask;
pub use opcode::Opcode;
