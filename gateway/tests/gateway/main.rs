//! Tests of gateway loops on real sockets, with a fake router and third-party clients (tokio-tungstenite, tokio-rustls,
//! quinn).

mod client;
mod echo;
mod fixture;
mod memory;
mod memory_quic;
mod presence;
mod quic;
mod remote;
mod renewal;
mod router;
mod tls;
mod websocket;

use throng_runtime::Backend;

/// The back end for these tests. `tests/io_uring.rs` runs them with the other one.
const BACKEND: Backend = Backend::Epoll;

/// The same allocator as in the programs, so that memory measurements apply to them (docs/decisions/0010).
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
