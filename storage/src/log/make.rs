//! Provides the next segment from an existing spare, a recycled file or a new file.

use std::collections::VecDeque;
use std::io;
use std::sync::Arc;

use throng_storage_core::log::{Generation, LogId, SegmentHeader};

use super::disk::Segment;
use super::files::{self, Between};
use super::fs::LogFs;
use crate::limits::FREE_SEGMENTS_KEPT;

/// Creates segments, one at a time.
pub(crate) struct Maker {
    pub(crate) fs: Arc<dyn LogFs>,
    pub(crate) log: LogId,
    /// The size of new segments.
    pub(crate) capacity: u64,
    /// Existing empty segments, which are used first.
    pub(crate) spares: VecDeque<Segment>,
    /// Segments that the log no longer needs, oldest first.
    pub(crate) free: VecDeque<Generation>,
    /// The next segment to create.
    pub(crate) next: Generation,
    /// The durable start of the log.
    pub(crate) begin: Generation,
}

impl Maker {
    /// Moves the start of the log to `begin`, which is durable. Earlier segments become free, and those that will not
    /// be needed soon are removed.
    pub(crate) fn release(&mut self, begin: Generation, between: Between<'_>) {
        while self.begin < begin {
            self.free.push_back(self.begin);
            self.begin = self.begin.next();
        }
        while self.free.len() > FREE_SEGMENTS_KEPT {
            self.remove_oldest(between);
        }
    }

    /// Removes the free segments before `end`, which would keep their old bytes until they are recycled.
    pub(crate) fn remove_before(&mut self, end: Generation, between: Between<'_>) {
        while self.free.front().is_some_and(|old| *old < end) {
            self.remove_oldest(between);
        }
    }

    /// Returns the next segment, ready for writing.
    pub(crate) fn make(&mut self, between: Between<'_>) -> io::Result<Segment> {
        if let Some(spare) = self.spares.pop_front() {
            return Ok(spare);
        }
        let generation = self.next;
        let capacity = self.capacity;
        let header = SegmentHeader { log: self.log, generation, capacity, begin: self.begin };
        let old = self.next_free()?;
        // Creating a new file would fail, and until then take space from the flushes that allow the log to be
        // truncated.
        if old.is_none() && self.fs.free().is_some_and(|free| free < capacity) {
            return Err(io::ErrorKind::StorageFull.into());
        }
        files::make(&*self.fs, old, header, between)?;
        self.next = generation.next();
        Ok(Segment { generation, capacity })
    }

    /// Takes the oldest free file of the right size.
    fn next_free(&mut self) -> io::Result<Option<Generation>> {
        while let Some(&old) = self.free.front() {
            if files::open(&*self.fs, old)?.size()? == self.capacity {
                return Ok(self.free.pop_front());
            }
            self.remove_oldest(files::AT_ONCE);
        }
        Ok(None)
    }

    /// Removes the oldest file first, so that there is never a gap between leftovers and the log.
    fn remove_oldest(&mut self, between: Between<'_>) {
        let Some(old) = self.free.pop_front() else { return };
        if let Err(error) = files::remove(&*self.fs, old, between) {
            // The file remains as a leftover, and the next start will find it.
            tracing::warn!(generation = %old, %error, "cannot remove an unused log segment");
        }
    }
}
