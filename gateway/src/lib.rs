//! Gateway drivers, which carry out the effects of [`throng_gateway_core::Gateway`] on real sockets.
//!
//! ```text
//!   TCP (plaintext, TLS) ─► TCP loop    ─┐                               ┌─► routers in this process (RouterSink)
//!                                        ├─► Engine: one machine, tokens ─┤
//!   UDP (QUIC)           ─► QUIC loop   ─┘                               └─► routers elsewhere (peer links)
//! ```
//!
//! [`spawn_tcp`] and [`spawn_quic`] start one loop on one thread. A node starts several of each kind, all on one port
//! (SO_REUSEPORT). Each loop is a separate gateway with its own state machine,
//! [`throng_wire::link::GatewayId`] and links. Other threads communicate with it through its [`GatewayHandle`].
//!
//! A TCP connection whose first request is not for the WebSocket leaves its loop and goes to an [`HttpService`], if
//! there is one. That service sends its own operations to the shards through a loop ([`ServiceRequest`]), keeps sessions
//! without a socket for its polls ([`Attachment`]), and returns a connection if a later request is for the WebSocket.
//!
//! [`echo`] is a WebSocket echo listener on the same codec, for conformance suites. [`tls`] builds the TLS
//! configurations of both transports.

mod config;
pub mod echo;
mod engine;
#[cfg(feature = "faults")]
mod faults;
mod handle;
mod http;
mod journal;
pub mod limits;
mod meter;
mod presence;
mod quic;
mod report;
mod routers;
mod tcp;
pub mod tls;

pub use config::{LoopConfig, RemoteRouters, RouterSink, Routers, TokenVerifier};
pub use handle::attached::{Attachment, Pipe, PipeInput};
pub use handle::{
    CodeCounts, GatewayHandle, GatewayThread, HOLDERS, ListReply, LoopInput, LoopStats, Reply, Report,
    ServiceRequest,
};
pub use http::{HttpConnection, HttpService};
pub use journal::{Journal, Notes, Sample};
pub use quic::{QuicOptions, spawn_quic};
pub use report::Reporter;
pub use routers::RouterPort;
pub use tcp::{TcpOptions, spawn_tcp};
