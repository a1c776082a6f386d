//! Decides where the next commit goes and encodes it. The driver writes, syncs and reports back.

use super::commit::{self, Position};
use super::layout::{BLOCK, Generation, LogId};
use super::limits::{COMMIT_BYTES_MAX, SEGMENT_BYTES_MAX};
use super::recover::LogEnd;
use super::segments::{Begin, SegmentStart, Segments};
use crate::entry::Record;

/// The position of a staged commit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Staged {
    /// The segment to write to.
    pub generation: Generation,
    /// The offset in the segment, a multiple of the block size.
    pub offset: u64,
}

/// A record, or a set of records that must be written together, exceeds [`COMMIT_BYTES_MAX`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a log commit of {0} bytes is beyond the limit of {COMMIT_BYTES_MAX}")]
pub struct TooLarge(pub usize);

/// The write end of a log.
///
/// Invariant: a staged commit is written and synced before the next one is staged. After a failed write or sync,
/// nothing is staged again. So at most one commit is unsynced, and only the end of the log can be torn.
#[derive(Clone, Debug)]
pub struct Appender {
    log: LogId,
    end: LogEnd,
    segments: Segments,
}

impl Appender {
    /// Continues a log at the end that recovery found.
    ///
    /// # Panics
    /// If `end` is not in the last segment of `segments`.
    pub fn new(log: LogId, end: LogEnd, segments: Segments) -> Self {
        assert!(segments.active() == end.generation, "the log ends in its last segment");
        Self { log, end, segments }
    }

    /// The position of the next commit, provided that it fits the current segment.
    pub fn end(&self) -> &LogEnd {
        &self.end
    }

    /// The log's segments, without spares and leftovers.
    pub fn segments(&self) -> &Segments {
        &self.segments
    }

    /// Moves the start of the log to `generation`. The next commit records it; once that commit is durable, the
    /// segments before it may be recycled.
    ///
    /// # Panics
    /// If `generation` is not one of the log's segments.
    pub fn begin_at(&mut self, generation: Generation) {
        self.segments.drop_before(generation);
    }

    /// Whether a commit of `len` bytes fits the current segment. If not, call [`Appender::rotate`] first.
    pub fn fits(&self, len: usize) -> bool {
        self.end.offset + len as u64 <= self.end.capacity
    }

    /// Continues in the next segment. It must be prepared: header written, the rest zeroed, and all of it durable.
    ///
    /// # Panics
    /// If `generation` is not the next one.
    pub fn rotate(&mut self, generation: Generation, capacity: u64) {
        assert!(generation == self.end.generation.next(), "segments follow each other");
        assert!(capacity <= SEGMENT_BYTES_MAX, "a segment is limited");
        self.end.generation = generation;
        self.end.offset = BLOCK as u64;
        self.end.capacity = capacity;
        let begin = Begin { generation, number: self.end.number, previous: self.end.previous };
        self.segments.push(SegmentStart { begin, capacity });
    }

    /// Encodes these records as one commit into `out`.
    ///
    /// # Errors
    /// [`TooLarge`]; nothing is staged in that case.
    ///
    /// # Panics
    /// If the commit does not fit the segment. Check with [`Appender::fits`] first.
    pub fn stage<'a, I>(&mut self, records: I, out: &mut Vec<u8>) -> Result<Staged, TooLarge>
    where
        I: IntoIterator<Item = &'a Record> + Clone,
    {
        let len = commit::encoded_len(records.clone());
        if len > COMMIT_BYTES_MAX {
            return Err(TooLarge(len));
        }
        assert!(self.fits(len), "the caller rotates first");
        let staged = Staged { generation: self.end.generation, offset: self.end.offset };
        let position = Position {
            log: self.log,
            generation: self.end.generation,
            number: self.end.number,
            previous: self.end.previous,
        };
        self.end.previous = commit::encode(&position, &self.segments.begin(), records, out);
        assert!(out.len() == len, "the length was computed from the same records");
        self.end.number = self.end.number.next();
        self.end.offset += len as u64;
        Ok(staged)
    }
}
