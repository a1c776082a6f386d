//! Batched reads. One system call reads from all sockets with data before their events are handled.

use std::collections::VecDeque;

use super::rings::Place;
use crate::limits::{AHEAD_BYTES, AHEAD_READS_MAX};

#[derive(Debug)]
struct Entry {
    place: Place,
    segment: usize,
    /// The result from the kernel.
    result: Option<i32>,
}

/// Data that was read in advance and has not been used yet.
#[derive(Debug)]
pub(super) struct Ahead {
    /// One segment of [`AHEAD_BYTES`] per entry. Invariant: between [`Ahead::add`] and the results, only the kernel
    /// accesses them.
    bytes: Box<[u8]>,
    /// In the order of the events, in which they will also be handled.
    entries: VecDeque<Entry>,
}

impl Ahead {
    pub(super) fn new() -> Self {
        Self { bytes: vec![0; AHEAD_BYTES * AHEAD_READS_MAX].into(), entries: VecDeque::new() }
    }

    /// Reserves a buffer for a read and returns it with the mark of the result; `None` if the batch is full.
    pub(super) fn add(&mut self, place: Place) -> Option<(&mut [u8], u64)> {
        let segment = self.entries.back().map_or(0, |last| last.segment + 1);
        if segment >= AHEAD_READS_MAX {
            return None;
        }
        self.entries.push_back(Entry { place, segment, result: None });
        Some((&mut self.bytes[segment * AHEAD_BYTES..][..AHEAD_BYTES], segment as u64))
    }

    /// Stores the result of a read.
    pub(super) fn answered(&mut self, mark: u64, result: i32) {
        let segment = mark as usize;
        if let Some(entry) = self.entries.iter_mut().find(|entry| entry.segment == segment) {
            entry.result = Some(result);
        }
    }

    /// Returns what was read from a socket; `None` if it was not part of the batch.
    pub(super) fn take(&mut self, place: Place) -> Option<(i32, &[u8])> {
        let at = self.entries.iter().position(|entry| entry.place == place)?;
        let entry = self.entries.remove(at)?;
        let result = entry.result.expect("all requests are complete");
        let len = usize::try_from(result).unwrap_or(0);
        Some((result, &self.bytes[entry.segment * AHEAD_BYTES..][..len]))
    }
}
