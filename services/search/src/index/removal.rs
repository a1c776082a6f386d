//! Finds the messages to delete by their columns. That saves a term for each message.

use std::collections::BTreeSet;
use std::ops::{Range, RangeInclusive};

use tantivy::query::{BitSetDocSet, ConstScorer, EnableScoring, Explanation, Query, Scorer, Weight};
use tantivy::{BitSet, DocId, Score, SegmentReader, TantivyError};
use throng_wire::Seq;

use super::columns::Columns;

/// The messages of a channel that leave the index.
#[derive(Clone, Debug)]
pub(crate) struct Removal {
    /// All outside this range leave.
    pub(crate) kept: Range<Seq>,
    pub(crate) changed: BTreeSet<Seq>,
}

impl Default for Removal {
    fn default() -> Self {
        Self { kept: Seq(0)..Seq(u64::MAX), changed: BTreeSet::new() }
    }
}

/// Removals by the keys of their channels.
#[derive(Clone, Debug)]
pub(super) struct Removals(pub(super) Vec<(RangeInclusive<u64>, Removal)>);

impl Query for Removals {
    fn weight(&self, _: EnableScoring<'_>) -> tantivy::Result<Box<dyn Weight>> {
        Ok(Box::new(self.clone()))
    }
}

impl Weight for Removals {
    fn scorer(&self, segment: &SegmentReader, boost: Score) -> tantivy::Result<Box<dyn Scorer>> {
        let columns = Columns::open(segment)?;
        let mut found = BitSet::with_max_value(segment.max_doc());
        for (keys, Removal { kept, changed }) in &self.0 {
            for document in columns.documents(keys.clone()) {
                let seq = Seq(columns.seq.get_val(document));
                if !kept.contains(&seq) || changed.contains(&seq) {
                    found.insert(document);
                }
            }
        }
        Ok(Box::new(ConstScorer::new(BitSetDocSet::from(found), boost)))
    }

    fn explain(&self, _: &SegmentReader, _: DocId) -> tantivy::Result<Explanation> {
        Err(TantivyError::InvalidArgument("removals have no score".to_owned()))
    }
}
