//! The channel, the number and the time of each message of a segment.

use std::ops::{Range, RangeInclusive};
use std::sync::Arc;

use tantivy::columnar::ColumnValues;
use tantivy::{DocId, SegmentReader};

use super::schema::COLUMNS;

#[derive(Clone)]
pub(super) struct Columns {
    /// Invariant: sorted.
    pub(super) key: Arc<dyn ColumnValues>,
    pub(super) seq: Arc<dyn ColumnValues>,
    pub(super) ts: Arc<dyn ColumnValues>,
}

impl Columns {
    pub(super) fn open(segment: &SegmentReader) -> tantivy::Result<Self> {
        // Each message has exactly one value in each column.
        let [key, seq, ts] = COLUMNS.map(|name| segment.fast_fields().u64(name).map(|column| column.values));
        Ok(Self { key: key?, seq: seq?, ts: ts? })
    }

    /// The messages of the channels with these keys.
    pub(super) fn documents(&self, keys: RangeInclusive<u64>) -> Range<DocId> {
        let start = self.first(0..self.key.num_vals(), |key| key >= *keys.start());
        start..self.first(start..self.key.num_vals(), |key| key > *keys.end())
    }

    /// The first of some messages whose key is high enough, or their end.
    pub(super) fn first(&self, mut among: Range<DocId>, is_high: impl Fn(u64) -> bool) -> DocId {
        while !among.is_empty() {
            let middle = among.start.midpoint(among.end);
            among =
                if is_high(self.key.get_val(middle)) { among.start..middle } else { middle + 1..among.end };
        }
        among.start
    }
}
