//! The bytes of the log segments on a simulated disk, and the kinds of damage that a disk can do to them.

use std::collections::{BTreeMap, VecDeque};

use throng_base::Rng;
use throng_base::planted::{Bug, is_planted};
use throng_storage_core::log::{BLOCK, Generation, LogId, SegmentHeader};

/// Number of released segment files that are kept for reuse. Others are deleted.
const FREE_KEPT: usize = 1;

/// The segments on the disk. Also does the work of the thread that prepares the next one.
#[derive(Clone, Debug)]
pub(crate) struct Platter {
    pub(crate) log: LogId,
    pub(crate) capacity: usize,
    /// Released segments, the log's segments and one spare, without gaps.
    pub(crate) segments: BTreeMap<Generation, Vec<u8>>,
    /// Durable start of the log.
    begin: Generation,
    /// Released segments, oldest first.
    free: VecDeque<Generation>,
    /// Released segments before this one are deleted.
    purge_end: Generation,
    /// Number of files that were reused.
    pub(crate) recycled: u64,
}

/// A position in a segment.
pub(crate) type Spot = (Generation, usize);

impl Platter {
    pub(crate) fn new(log: LogId, capacity: usize) -> Self {
        let begin = Generation::FIRST;
        let segments = BTreeMap::new();
        let free = VecDeque::new();
        let mut platter = Self { log, capacity, segments, begin, free, purge_end: begin, recycled: 0 };
        platter.prepare(Generation::FIRST);
        platter
    }

    /// Prepares a segment, reusing a released file if possible. The header is written, the rest is zero, and
    /// everything is durable.
    pub(crate) fn prepare(&mut self, generation: Generation) {
        if self.segments.contains_key(&generation) {
            return;
        }
        let old = self.free.pop_front().and_then(|old| self.segments.remove(&old));
        self.recycled += u64::from(old.is_some());
        let mut bytes = old.unwrap_or_else(|| vec![0; self.capacity]);
        if !is_planted(Bug::StaleBytesParsed) {
            bytes.fill(0);
        }
        let log = self.log;
        let capacity = self.capacity as u64;
        let begin = self.begin;
        let header = SegmentHeader { log, generation, capacity, begin };
        bytes[..BLOCK].copy_from_slice(&header.encode());
        self.segments.insert(generation, bytes);
    }

    /// Moves the durable start of the log to `begin`. The files before it may be reused.
    pub(crate) fn release(&mut self, begin: Generation) {
        while self.begin < begin {
            self.free.push_back(self.begin);
            self.begin = self.begin.next();
        }
        while self.free.len() > FREE_KEPT || self.free.front().is_some_and(|old| *old < self.purge_end) {
            self.segments.pop_first();
            self.free.pop_front();
        }
    }

    /// Deletes the segments before `end` as soon as they are released. Returns whether the segment `end` is prepared.
    pub(crate) fn purge(&mut self, end: Generation) -> bool {
        self.purge_end = end;
        self.release(self.begin);
        self.segments.contains_key(&end)
    }

    /// Sets the start of the log after recovery. Earlier segments are released.
    pub(crate) fn recovered(&mut self, begin: Generation) {
        self.begin = begin;
        self.purge_end = Generation::FIRST;
        self.free = self.segments.keys().copied().take_while(|found| *found < begin).collect();
    }

    /// Removes the spare segment, as if a crash had interrupted its preparation. A node deletes such a partial file
    /// when it starts.
    pub(crate) fn lose_spare(&mut self, active: Generation) {
        while self.segments.last_key_value().is_some_and(|(newest, _)| *newest > active) {
            self.segments.pop_last();
        }
    }

    /// Writes complete blocks. Anything beyond the end of the segment is dropped.
    pub(crate) fn write(&mut self, (generation, offset): Spot, bytes: &[u8]) {
        let Some(segment) = self.segments.get_mut(&generation) else { return };
        let len = bytes.len().min(segment.len().saturating_sub(offset));
        segment[offset..offset + len].copy_from_slice(&bytes[..len]);
    }

    /// Applies a write that was interrupted by a crash. Any of its sectors may have reached the disk, in any order.
    pub(crate) fn tear(&mut self, (generation, offset): Spot, bytes: &[u8], rng: &mut Rng) {
        const SECTOR: usize = 512;
        let mode = rng.below(4);
        let kept = rng.below(bytes.len() as u64 / SECTOR as u64 + 1) as usize;
        for (number, sector) in bytes.chunks(SECTOR).enumerate() {
            let at = offset + number * SECTOR;
            match mode {
                0 if number >= kept => {}      // a prefix
                1 if number < kept => {}       // a suffix
                2 if rng.chance(500_000) => {} // a random subset
                3 if number == kept => {
                    // one sector contains garbage
                    let garbage: Vec<u8> = sector.iter().map(|_| rng.next_u64() as u8).collect();
                    self.write((generation, at), &garbage);
                }
                _ => self.write((generation, at), sector),
            }
        }
    }

    /// Flips one bit.
    pub(crate) fn flip(&mut self, (generation, offset): Spot, bit: u8) {
        if let Some(byte) = self.segments.get_mut(&generation).and_then(|bytes| bytes.get_mut(offset)) {
            *byte ^= 1 << (bit % 8);
        }
    }
}
