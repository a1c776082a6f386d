//! Which gateways there are, and which of them a client should use (docs/operate/discovery.md).
//!
//! ```text
//!   lists of the nodes ─► Registry ─► choose: region, then free capacity ─► endpoints that this client can reach
//! ```

mod choice;
mod endpoints;
mod regions;
mod registry;
#[cfg(test)]
mod tests;

pub use choice::Wish;
pub use endpoints::Reach;
pub use regions::{Region, Regions};
pub use registry::{Known, Registry};
