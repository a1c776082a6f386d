//! The router driver: the router loops of a node. Each is a thread that owns the [`throng_router_core::Router`] machine of
//! some shards, links to all other nodes, and the links of some gateways.
//!
//! ```text
//!  gateway loops ──┐ bounded queue + waker            ┌──► log thread   (Persist → Persisted)
//!  log, flush ─────┤                  ┌──────────┐    ├──► flush thread (Flush → Flushed)
//!  peer port ──────┴─ epoll ─────────►│  Router  │────┼──► links to nodes (Raft, inbox rows)
//!                                     └──────────┘    └──► gateways, in process or over a link
//! ```
//!
//! Each turn feeds a bounded batch of inputs to the machine and then drains its outputs. Commands of one turn therefore
//! share an entry, entries of all shards share a group commit, and messages to one node share a write. A message for the
//! shard of another loop goes there through that loop's queue (`handle/siblings.rs`).

mod asks;
mod driver;
mod error;
mod gateways;
mod greeting;
mod handle;
mod inbound;
mod leases;
pub mod limits;
mod membership;
mod meter;
mod page_meter;
mod peers;
mod recovery;
mod refusals;
mod status;
mod views;

pub use asks::Operated;
pub use driver::{Driver, DriverConfig, StorageDrivers};
pub use error::RouterError;
pub use gateways::GatewaySink;
pub use handle::siblings::FromSibling;
pub use handle::{LoopHandle, LoopInputs, MetaReply, RouterHandle, RouterInput};
pub use recovery::{RecoveredRouter, read_groups};
pub use status::{RouterStatus, ShardStatus};
pub use views::Views;
