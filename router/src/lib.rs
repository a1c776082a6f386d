//! The router driver: one thread per node that owns the [`throng_router_core::Router`] machine and the links to other
//! nodes and gateways.
//!
//! ```text
//!  gateway loops ──┐ bounded queue + waker            ┌──► log thread   (Persist → Persisted)
//!  log, flush ─────┤                  ┌──────────┐    ├──► flush thread (Flush → Flushed)
//!  peer port ──────┴─ epoll ─────────►│  Router  │────┼──► links to nodes (Raft, inbox rows)
//!                                     └──────────┘    └──► gateways, in process or over a link
//! ```
//!
//! Each turn feeds a bounded batch of inputs to the machine and then drains its outputs. Commands of one turn therefore
//! share an entry, entries of all shards share a group commit, and messages to one node share a write.

mod asks;
mod driver;
mod error;
mod gateways;
mod handle;
mod inbound;
mod leases;
pub mod limits;
mod membership;
mod meter;
mod page_meter;
mod peers;
mod refusals;
mod views;

pub use asks::Operated;
pub use driver::{Driver, DriverConfig, StorageDrivers};
pub use error::RouterError;
pub use gateways::GatewaySink;
pub use handle::{MetaReply, RouterHandle, RouterInput, RouterStatus, ShardStatus};
pub use views::Views;
