//! Runs the tests of the TCP loop again, with io_uring's direct descriptors instead of epoll.
//!
//! If the kernel does not allow io_uring (containers, hardened kernels), they use epoll and print a note. With the
//! variable `THRONG_CI`, they fail instead.

#[path = "gateway/client.rs"]
#[allow(dead_code, reason = "what QUIC needs is used by the other program")]
mod client;
#[path = "gateway/echo.rs"]
mod echo;
#[path = "gateway/fixture.rs"]
#[allow(dead_code, reason = "as above")]
mod fixture;
#[path = "gateway/remote.rs"]
mod remote;
#[path = "gateway/router.rs"]
mod router;
#[path = "gateway/tls.rs"]
mod tls;
#[path = "gateway/websocket.rs"]
mod websocket;

use throng_runtime::Backend;

/// The back end for these tests.
const BACKEND: Backend = Backend::IoUring;
