//! Measures how long the loop takes to read a page of history, by the slowest source that the page needed.
//!
//! The time begins before the channel is looked up and ends when the page is ready to be sent. It excludes the wait for
//! a read index. Each page costs a few readings of the clock and of counters; other requests cost nothing.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use throng_base::Instant;
use throng_router_core::PageObserver;
use throng_runtime::Clock;
use throng_runtime::latency::{Latencies, Recorder, Stage, ThreadKind};
use throng_storage::BlockCounts;

/// The router has one clone, through which it reports pages, and the loop has another. Both are on one thread, so no one
/// waits for the lock; it lets a router be built on another thread.
#[derive(Clone)]
pub(crate) struct PageMeter(Arc<Mutex<Inner>>);

struct Inner {
    clock: Clock,
    recorder: Recorder,
    /// When the current page began, and the thread's counters at that time.
    began: Option<(Instant, BlockCounts)>,
    /// The blocks of all pages so far.
    blocks: BlockCounts,
}

impl PageMeter {
    /// Returns `None` if recording is switched off.
    pub(crate) fn new(clock: Clock, latencies: &Latencies) -> Option<Self> {
        let recorder = Some(latencies.recorder(ThreadKind::Router)).filter(Recorder::is_on)?;
        let inner = Inner { clock, recorder, began: None, blocks: BlockCounts::default() };
        Some(Self(Arc::new(Mutex::new(inner))))
    }

    fn inner(&self) -> MutexGuard<'_, Inner> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns the blocks that all pages have used since the start.
    pub(crate) fn blocks(&self) -> BlockCounts {
        self.inner().blocks
    }

    /// Counts the blocks that another thread has used for a page.
    pub(crate) fn add(&self, blocks: BlockCounts) {
        self.inner().blocks += blocks;
    }

    /// Ends a turn of the loop.
    pub(crate) fn end_turn(&self, began: Instant) {
        self.inner().recorder.publish(began);
    }
}

impl PageObserver for PageMeter {
    fn begin(&mut self) {
        let mut meter = self.inner();
        let blocks = BlockCounts::of_this_thread();
        meter.began = Some((meter.clock.now(), blocks));
    }

    fn end(&mut self, loading_since: Option<Instant>) {
        let mut meter = self.inner();
        let Some((began, before)) = meter.began.take() else { return };
        let took = meter.clock.now().since(loading_since.unwrap_or(began));
        let used = BlockCounts::of_this_thread().since(before);
        meter.blocks += used;
        meter.recorder.record(loading_since.map_or_else(|| source(used), |_| Stage::ReadDisk), took, 1);
    }
}

fn source(used: BlockCounts) -> Stage {
    match used {
        BlockCounts { hits: 0, misses: 0, .. } => Stage::ReadMemory,
        BlockCounts { misses: 0, .. } => Stage::ReadCache,
        _ => Stage::ReadDisk,
    }
}
