//! Purges: removing old segments of the log, because they contain the texts of deleted messages
//! (docs/decisions/0115).
//!
//! ```text
//!   due ─► the log continues in a new segment ─► groups flush and truncate ─► the old files are removed
//! ```

use std::path::Path;
use std::time::Duration;

use throng_router::{RouterHandle, RouterInput};
use throng_storage::LogReader;
use throng_storage_core::log::Generation;

use super::stamp::Stamp;

/// File in the data directory with the end of the last purge.
const PURGED: &str = "PURGED";

/// Purges the log at intervals.
pub(crate) struct Purger {
    every: Duration,
    last: Stamp,
    /// The first segment that the purge in progress keeps.
    end: Option<Generation>,
    /// Whether the operator was warned that this purge is late.
    is_late: bool,
}

impl Purger {
    pub(crate) fn new(data: &Path, every: Duration) -> Self {
        Self { every, last: Stamp::open(data.join(PURGED)), end: None, is_late: false }
    }

    /// Starts or continues a purge if one is due. It does not wait, so call it about once a second.
    pub(crate) fn step(&mut self, log: &LogReader, router: &RouterHandle) {
        let age = self.last.age();
        if age < self.every {
            return;
        }
        let end = *self.end.get_or_insert_with(|| log.next_segment());
        if log.is_purged(end) {
            tracing::info!("removed old segments of the log");
            self.last.renew();
            self.end = None;
            self.is_late = false;
            return;
        }
        if age / 2 > self.every && !std::mem::replace(&mut self.is_late, true) {
            tracing::warn!("the log may contain deleted messages that are older than retention.purge_within");
        }
        // If the queue is full, the next step repeats both requests.
        let _ = router.first().try_send(RouterInput::PurgeLog(end));
        router.report_log_pins(&log.pins_before(end));
    }
}
