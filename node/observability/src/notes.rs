//! Collects what the gateway loops have noted about single messages and clients, and passes it to all readers.

use std::sync::Arc;

use throng_gateway::{GatewayHandle, Notes};
use throng_runtime::latency::{PUBLISH_EVERY, ThreadKind};
use tokio::sync::broadcast;
use tokio::time::MissedTickBehavior;

/// Number of collections that a reader may be behind. It misses older ones.
const BEHIND_MAX: usize = 8;

/// The notes of one second, with the kind of loop that made them.
pub type Collected = Arc<Vec<(ThreadKind, Notes)>>;

/// Starts collecting. Readers subscribe to the returned sender.
pub fn collect(loops: Vec<GatewayHandle>) -> broadcast::Sender<Collected> {
    let sender = broadcast::Sender::new(BEHIND_MAX);
    let readers = sender.clone();
    tokio::spawn(async move {
        let mut ticks = tokio::time::interval(PUBLISH_EVERY);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            ticks.tick().await;
            let notes = loops.iter().map(|handle| (handle.thread_kind(), handle.stats().journal.take()));
            // Without readers, the notes are discarded.
            let _ = readers.send(Arc::new(notes.collect()));
        }
    });
    sender
}
