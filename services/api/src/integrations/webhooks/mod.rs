//! Webhooks (decision 0111). An incoming one is a member of its channel. Outgoing ones work in two steps, so that no receiver
//! holds up the feed:
//!
//! ```text
//!   feed ─► queue.rs ─► a cursor for each webhook and channel ─► delivery.rs, under a lease ─► receiver
//!                              (database)                          └ batch.rs reads from the shards
//! ```

mod batch;
mod delivery;
pub(crate) mod incoming;
pub(crate) mod outgoing;
mod queue;

use std::sync::Arc;

use crate::app::App;

/// Serves the outgoing webhooks until the task is aborted.
pub(crate) async fn run(app: &Arc<App>) {
    if let Some(feed) = app.feed.filter(|_| app.has_database()) {
        tokio::join!(queue::run(app, feed), delivery::run(app));
    }
}
