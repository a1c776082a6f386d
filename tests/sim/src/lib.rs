//! Simulates a complete cluster in one thread on virtual time: clients, gateways, routers, Raft and disks. All faults
//! are drawn from a single seed, and the same seed always produces the same trace.
//!
//! ```text
//!   Client ── byte stream ── Gateway ── links ── Router ── peer messages (lost, doubled, late) ── Router
//!                                                  │ Persist, Flush
//!                                                  ▼
//!                                          Disk: a crash loses what was not synced
//! ```
//!
//! [`World`] runs the real machines of all cores. Only sockets, clocks and disks are simulated. [`check`] contains a
//! separate model of the guarantees to clients (contract C1–C7) and shares no code with the system.

mod actor;
pub mod check;
#[cfg(test)]
mod cost;
mod counts;
mod disk;
mod faults;
mod net;
mod node;
mod queue;
mod routers;
mod world;

pub use counts::ChatCounts;
pub use faults::{FaultCounts, FaultPlan};
pub use world::{Outcome, Scenario, Watch, World, first_difference, run};
