//! Reads ahead for views that pass over a whole copy of a shard in small scans.
//!
//! Their blocks stay out of the cache, so each scan of RocksDB may read the index of one file per level again, about 100 KB each.
//! An iterator that stays open would avoid that too, but it keeps compacted files on disk while its reader is slow.

use bytes::Bytes;
use throng_storage_core::state::{Rows, StateError};

use crate::limits::READ_AHEAD_BYTES;

/// Gets each row of a scan, and returns whether it is the last one.
pub(super) type IsLast<'a> = &'a mut dyn FnMut(&[u8], &[u8]) -> bool;

/// All rows of one table in `from..to`.
#[derive(Default)]
pub(super) struct ReadAhead {
    from: Vec<u8>,
    to: Vec<u8>,
    rows: Rows,
}

impl ReadAhead {
    /// Answers a scan. If rows may be missing, it calls `read` to scan from `from` to a later end.
    pub(super) fn scan(
        &mut self,
        (from, to): (&[u8], &[u8]),
        limit: usize,
        read: impl FnOnce(&[u8], IsLast<'_>) -> Result<Rows, StateError>,
    ) -> Result<Rows, StateError> {
        let known = self.select(from, to, limit);
        if *self.from <= *from && (known.len() == limit || *to <= *self.to) {
            return Ok(known);
        }
        drop((known, std::mem::take(self))); // before the next rows are read, which may be as large
        let mut end = end_of_copy(from).max(to.to_vec());
        let mut count = 0;
        let mut bytes = 0;
        let rows = read(&end.clone(), &mut |key, value| {
            count += 1;
            bytes += size_of::<(Bytes, Bytes)>() + key.len() + value.len();
            let is_last = bytes >= READ_AHEAD_BYTES && (count >= limit || key >= to);
            if is_last {
                end = [key, &[0]].concat();
            }
            is_last
        })?;
        *self = Self { from: from.to_vec(), to: end, rows };
        Ok(self.select(from, to, limit))
    }

    fn select(&self, from: &[u8], to: &[u8], limit: usize) -> Rows {
        let first = self.rows.partition_point(|(key, _)| **key < *from);
        self.rows[first..].iter().take_while(|(key, _)| **key < *to).take(limit).cloned().collect()
    }
}

/// Keys begin with the number of their copy. Returns the first key of the next copy, or an empty one.
fn end_of_copy(key: &[u8]) -> Vec<u8> {
    let next = key.first_chunk().and_then(|number| u32::from_be_bytes(*number).checked_add(1));
    next.map(|next| next.to_be_bytes().to_vec()).unwrap_or_default()
}
