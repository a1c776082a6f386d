//! Batched writes. One system call sends the output of a turn to many sockets. This saves 15 to 20 % of the CPU time of
//! a small write, most of which is the kernel's work for the receiver.

use std::io::{self, IoSlice};
use std::ops::Range;

use super::ring::outcome;
use crate::Write;
use crate::limits::{BATCH_BYTES, BATCH_WRITES_MAX};

/// One write of a batch.
#[derive(Debug)]
struct Entry {
    token: u64,
    /// The result from the kernel.
    result: Option<i32>,
}

/// Copies of the data to write.
#[derive(Debug)]
pub(super) struct Batch {
    /// Invariant: the first `filled` bytes do not change until every entry has its result, because the kernel reads
    /// them.
    bytes: Box<[u8]>,
    filled: usize,
    /// Range of the last copy in `bytes`.
    last: Range<usize>,
    entries: Vec<Entry>,
}

impl Batch {
    pub(super) fn new() -> Self {
        Self { bytes: vec![0; BATCH_BYTES].into(), filled: 0, last: 0..0, entries: Vec::new() }
    }

    /// Copies the data of a write and returns the copy with the mark of the result; `None` if there is no space. Data
    /// that is sent to many sockets in a row is copied only once: comparing is cheaper, and the data stays in the CPU
    /// cache.
    pub(super) fn add(&mut self, token: u64, slices: &[IoSlice<'_>]) -> Option<(&[u8], u64)> {
        let len: usize = slices.iter().map(|slice| slice.len()).sum();
        if self.entries.len() >= BATCH_WRITES_MAX {
            return None;
        }
        let is_copied = matches!(slices, [one] if self.bytes[self.last.clone()] == **one);
        if !is_copied {
            if len > self.bytes.len() - self.filled {
                return None;
            }
            self.last = self.filled..self.filled + len;
            for slice in slices {
                self.bytes[self.filled..self.filled + slice.len()].copy_from_slice(slice);
                self.filled += slice.len();
            }
        }
        let mark = self.entries.len() as u64;
        self.entries.push(Entry { token, result: None });
        Some((&self.bytes[self.last.clone()], mark))
    }

    pub(super) fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// Stores the result of a write.
    pub(super) fn answered(&mut self, mark: u64, result: i32) {
        self.entries[mark as usize].result = Some(result);
    }

    /// Ends the batch and returns the result of each write, in order.
    pub(super) fn finish(&mut self, outcomes: &mut Vec<(u64, io::Result<Write>)>) {
        self.filled = 0;
        self.last = 0..0;
        outcomes.extend(self.entries.drain(..).map(|entry| {
            let written = outcome(entry.result.expect("all requests are complete"));
            (
                entry.token,
                written.map(|bytes| bytes.map_or(Write::Blocked, |bytes| Write::Bytes(bytes as usize))),
            )
        }));
    }
}
