//! QUIC connections that are driven by the caller's loop: quinn-proto, which has no I/O or clock, on one UDP socket.
//!
//! ```text
//!   socket readable ─► handle_readable ─┐                         ┌─► poll_event ─► the owner
//!   time            ─► handle_timeout  ─┼─► quinn_proto::Connection
//!   the owner       ─► read, write, … ──┘                         └─► flush ─► socket
//! ```
//!
//! [`QuicEndpoint`] serves both sides: a gateway accepts connections, a load generator opens them. Each connection
//! carries one bidirectional stream, which the client opens. There is no task, channel or buffer per connection. An
//! idle one takes an entry in a block (`slots`), a few small allocations and one entry in a timer wheel (`timers`).
//! The state of rustls is dropped after the handshake (`session`), and keys are stored as key material (`keys`). If
//! several loops share a port, connection ids route packets to the right one (`group`). On a server, browsers reach the
//! stream through WebTransport (`web`).

mod accept;
mod backlog;
mod config;
mod connection;
mod endpoint;
mod flush;
mod group;
mod keys;
mod parameters;
mod session;
mod slots;
mod socket;
mod stream;
#[cfg(test)]
mod tests;
mod timers;
mod web;

use std::net::SocketAddr;

pub use accept::QuicRules;
pub use config::{QuicClientConfig, QuicServerConfig};
pub use endpoint::QuicEndpoint;
pub use group::QuicSocket;
pub use keys::provider;
pub use web::WebEvent;

/// Identifies a connection of an endpoint. The key of a closed connection no longer refers to anything.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct QuicKey {
    /// Index of the connection. Indices are reused, lowest first.
    pub index: u32,
    /// Distinguishes connections that have had the same index.
    serial: u32,
}

/// An event of an endpoint.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QuicEvent {
    /// The handshake is done and the stream is open. An accepted connection is not reported before this.
    Opened(QuicKey, SocketAddr),
    /// The stream has data or has ended. Read until nothing is left: the event is repeated only when more arrives.
    Readable(QuicKey),
    /// The stream accepts data again after a partial write.
    Writable(QuicKey),
    /// The peer has acknowledged everything up to the end set by [`QuicEndpoint::finish`], or has stopped reading.
    Finished(QuicKey),
    /// The connection is over, but not because of [`QuicEndpoint::close`]. Contains the peer's application error code,
    /// if it sent one.
    Closed(QuicKey, Option<u64>),
}

/// The connection is over, or the peer has abandoned the stream.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Gone;
