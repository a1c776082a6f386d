//! Flush batches on their way from the flush thread to the indexer. The feed makes up for any that are dropped.

use std::collections::BTreeMap;

use throng_router_core::history::Written;
use throng_storage_core::state::Change;
use throng_wire::ShardId;

use crate::limits::BATCHES_BYTES_MAX;

#[derive(Default)]
pub(crate) struct Batches {
    /// Each with the last entry of the batch before it.
    waiting: Vec<(u64, Written)>,
    bytes: usize,
    /// The copy and the last entry of each shard's newest batch.
    newest: BTreeMap<ShardId, (u32, u64)>,
}

impl Batches {
    /// Takes note of a batch that the state store has. It must be called for every batch, in their order.
    pub(crate) fn push(&mut self, batch: &[Change], shards: u32) {
        self.bytes += batch.iter().map(Change::bytes).sum::<usize>();
        match (self.bytes <= BATCHES_BYTES_MAX).then(|| Written::split(batch, shards)) {
            Some(Ok(parts)) => parts.into_iter().for_each(|written| self.push_part(written)),
            _ => *self = Self::default(),
        }
    }

    fn push_part(&mut self, written: Written) {
        let source = written.source;
        if let Some((replica, after)) = self.newest.insert(source.shard, (source.replica, written.applied))
            && replica == source.replica
        {
            self.waiting.push((after, written));
        }
    }

    pub(crate) fn take(&mut self) -> Vec<(u64, Written)> {
        self.bytes = 0;
        std::mem::take(&mut self.waiting)
    }
}
