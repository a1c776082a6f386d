//! The interface to the operating system, for drivers only. The core crates must not depend on it.
//!
//! ```text
//!   Clock ── Instant ──►┐
//!   Poller ── Event ───►│ driver loop ──► core machine ──► outputs ──► Stream, FrameLink
//!   Waker ── readable ─►┘
//! ```
//!
//! [`Poller`] is a level-triggered epoll. [`Waker`] lets another thread end its wait. [`listen`], [`accept`] and
//! [`connect`] create non-blocking TCP sockets with the options that a million sessions need, and [`Stream`] reads and
//! writes them. [`FrameLink`] carries frames between nodes, under mutual TLS ([`tls`]) except for development on loopback.
//! [`DialledLink`] keeps one open to a node, at an address that [`Route`] finds. [`quic`] handles the QUIC connections of a
//! UDP socket. The only call that blocks is [`Poller::wait`].
//!
//! This is the only crate that may contain `unsafe` code. It does so where rustix and io-uring lack a safe interface:
//! in `option`, for socket options, in `stream`, for reads into spare capacity, in `mappings`, in `process`,
//! and in `sockets::ring`.

mod address;
pub mod build;
mod clock;
mod dial;
mod folder;
pub mod follow;
mod founding;
pub mod latency;
pub mod limits;
mod link;
pub mod mappings;
mod option;
mod poller;
pub mod print;
mod process;
pub mod quic;
mod route;
mod sockets;
mod stream;
mod tcp;
pub mod text;
pub mod tls;
mod waker;
pub mod wall_clock;

pub use address::{NotAnAddress, PeerAddress};
pub use clock::Clock;
pub use dial::{DialConfig, DialError, DialLimits, DialledLink, LinkEvent, Redial};
pub use folder::create_private_dir;
pub use founding::Founding;
pub use link::{FrameLink, LinkError, LinkLimits, link_bytes};
pub use poller::{Event, Interest, Poller, Wishes};
pub use process::{
    exit_at_once, nofile_limit, raise_nofile_limit, resident_bytes, state_files_max, thread_cpu_time,
};
pub use route::Route;
pub use sockets::{Backend, Socket, Sockets};
pub use stream::{Read, Stream, Write};
pub use tcp::{Accepted, ConnectOptions, ListenOptions, accept, connect, listen, listen_shared};
pub use waker::Waker;
pub use wall_clock::{confirmed_unix_millis, unix_millis};
