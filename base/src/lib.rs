//! Basic types for all Throng crates. Everything here is pure: no clocks, sockets, files, threads or global state.
//!
//! [`Instant`] and [`Rng`] pass time and randomness as arguments. [`ChunkedDeque`] grows without moving its items.
//! [`Slab`] stores values under keys that become stale, and returns [`Full`] at its limit. [`TimerWheel`] holds the
//! timers of all sessions of a loop. [`Network`] is a range of addresses, and [`network_of`] and [`site_of`] group
//! addresses for limits. [`Rates`] has a rate limit for each of many owners, and [`Backoff`] spaces out retries.
//! [`TrustedClock`] decides when to believe the system clock, and [`Tick`] when a busy loop reads its clients.

mod backoff;
mod chunks;
mod full;
mod network;
pub mod planted;
mod rates;
mod rng;
mod slab;
mod tick;
mod time;
mod trusted_clock;
mod wheel;

pub use backoff::Backoff;
pub use chunks::ChunkedDeque;
pub use full::Full;
pub use network::{InvalidNetwork, Network, network_of, site_of};
pub use rates::{Rate, Rates};
pub use rng::Rng;
pub use slab::{Key, Slab};
pub use tick::Tick;
pub use time::Instant;
pub use trusted_clock::{CLOCK_TOLERANCE_MS, ClockDoubt, ClockReading, TrustedClock};
pub use wheel::TimerWheel;
