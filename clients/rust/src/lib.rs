//! Async client SDK over WebSocket and QUIC.
//!
//! ```no_run
//! # async fn example() -> Result<(), Box<dyn std::error::Error>> {
//! use throng_client::{Client, ClientOptions, Start};
//!
//! let client = Client::connect(ClientOptions::new(["ws://127.0.0.1:4400"], "a token")).await?;
//! let room = client.open(throng_wire::UserId::of("throng", "bob")).await?.channel;
//! let mut events = client.subscribe(room, Start::After(Default::default())).await?;
//! let ack = client.publish(room, "hello").await?;
//! println!("stored as {}", ack.seq);
//! while let Some(event) = events.next().await {
//!     println!("{event:?}");
//! }
//! # Ok(())
//! # }
//! ```
//!
//! ```text
//!   Client (a handle, cheap to clone) ── commands ──► driver task ── Client machine (throng-client-core)
//!   Subscription, Notices              ◄── events ──┘     │
//!                                              ws, wss: TCP, rustls │ quic: quinn
//! ```
//!
//! One task owns the machine and its transports. It reconnects, resends and repairs gaps; a handle only sees the
//! results. A slow subscriber does not delay the others: events it has no room for stay on the server and are fetched
//! when it reads on.

mod driver;
mod error;
mod handle;
pub mod mint;
mod options;
mod subscription;
mod tls;
mod tokens;
mod transport;
mod wire;

pub use error::{ConnectError, Error};
pub use handle::{Ack, Client};
pub use options::{ClientOptions, Roots};
pub use subscription::{Notices, Subscription, SubscriptionEvent};
pub use throng_client_core::{
    CURRENT_EPOCH, ClientEvent, Config, Cursor, Endpoint, Reason, SavedSend, SavedState, Scheme, Session,
    Start,
};
pub use tls::{ALPN_QUIC, root_store, tls_config};
pub use transport::{Dialer, Transport};
