//! Counts the blocks of table files that reads use.
//!
//! RocksDB keeps these counters for every thread by default (`PerfContext` at the level `kEnableCount`), so they cost
//! nothing until they are read. Its `Statistics` would add work to every write.

use rocksdb::perf::{PerfContext, PerfMetric};
use rocksdb::properties;
use throng_storage_core::state::{StateError, Table};

use super::{RocksState, failed};

thread_local! {
    static COUNTERS: PerfContext = PerfContext::default();
}

/// Numbers of data, index and filter blocks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct BlockCounts {
    /// Blocks found in the block cache.
    pub hits: u64,
    /// Blocks read from a file. The kernel may have served them from its page cache.
    pub misses: u64,
    /// The size of the blocks that were read from a file.
    pub read_bytes: u64,
}

impl BlockCounts {
    /// Returns what the calling thread has used since it started, in all state stores.
    pub fn of_this_thread() -> Self {
        COUNTERS.with(|counters| Self {
            hits: counters.metric(PerfMetric::BlockCacheHitCount),
            misses: counters.metric(PerfMetric::BlockReadCount),
            read_bytes: counters.metric(PerfMetric::BlockReadByte),
        })
    }

    /// Returns what was added since `before`.
    #[must_use]
    pub fn since(self, before: Self) -> Self {
        Self {
            hits: self.hits.saturating_sub(before.hits),
            misses: self.misses.saturating_sub(before.misses),
            read_bytes: self.read_bytes.saturating_sub(before.read_bytes),
        }
    }
}

impl core::ops::AddAssign for BlockCounts {
    fn add_assign(&mut self, more: Self) {
        self.hits += more.hits;
        self.misses += more.misses;
        self.read_bytes += more.read_bytes;
    }
}

impl RocksState {
    /// Returns the size of all blocks in the block cache, which the tables share.
    ///
    /// # Errors
    /// [`StateError`] if RocksDB fails.
    pub fn cached_bytes(&self) -> Result<u64, StateError> {
        let table = self.table(Table::Events)?;
        let bytes = self.inner.db.property_int_value_cf(&table, properties::BLOCK_CACHE_USAGE);
        Ok(bytes.map_err(failed)?.unwrap_or_default())
    }
}
