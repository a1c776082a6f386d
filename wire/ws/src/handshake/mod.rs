//! The opening handshake (RFC 6455 §4), for both sides and without I/O.
//!
//! ```text
//!   server: parse_request(bytes) ─► None (more) │ Parsed { consumed, Request } │ Rejection ─► reject(..)
//!           choose a protocol    ─► accept(key, protocol)
//!           parse_path(bytes)    ─► the path of any request, for a port that also serves plain HTTP
//!   client: request(options)     ─► bytes
//!           parse_response(bytes, key, protocols) ─► None (more) │ Response { consumed, protocol } │ ResponseError
//! ```
//!
//! Bytes after the head belong to the frames. Nothing here allocates memory.

mod client;
mod head;
mod key;
mod server;

pub use client::{RequestOptions, Response, ResponseError, parse_response, request};
pub use head::may_end_after;
pub use key::Key;
pub use server::{Parsed, Rejection, Request, accept, parse_path, parse_request, reject, report_health};
