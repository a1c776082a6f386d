//! Webhooks (decision 0092). An incoming one is a member of its channel. Outgoing ones work in two steps, so that no receiver
//! holds up the feed:
//!
//! ```text
//!   feed ─► queue.rs ─► a cursor for each webhook and channel ─► delivery.rs, under a lease ─► receiver
//!                              (database)                          └ batch.rs reads from the shards
//! ```

mod batch;
mod consent;
pub(crate) mod delivery;
pub(crate) mod incoming;
pub(crate) mod outgoing;
pub(crate) mod queue;

pub(crate) use self::batch::Delivery;
