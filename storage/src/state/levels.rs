//! The shape of RocksDB's tree of files, for measurements that depend on it.

use rocksdb::properties;
use throng_storage_core::state::{StateError, TABLES, Table};

use super::{RocksState, failed};

/// The number of levels of a table, which is RocksDB's default.
const LEVELS: usize = 7;

impl RocksState {
    /// Returns the number of a table's files on each level, from level 0 on. A read may have to search every file of
    /// level 0 and one file of each other level.
    ///
    /// # Errors
    /// [`StateError`] if RocksDB fails.
    pub fn files_by_level(&self, table: Table) -> Result<Vec<u64>, StateError> {
        let table = self.table(table)?;
        let files = |level| {
            let files = self.inner.db.property_int_value_cf(&table, properties::num_files_at_level(level));
            Ok(files.map_err(failed)?.unwrap_or_default())
        };
        (0..LEVELS).map(files).collect()
    }

    /// Returns whether a compaction is running or due.
    ///
    /// # Errors
    /// [`StateError`] if RocksDB fails.
    pub fn is_compacting(&self) -> Result<bool, StateError> {
        let db = &self.inner.db;
        for table in TABLES {
            let due = db.property_int_value_cf(&self.table(table)?, properties::COMPACTION_PENDING);
            if due.map_err(failed)? > Some(0) {
                return Ok(true);
            }
        }
        Ok(db.property_int_value(properties::NUM_RUNNING_COMPACTIONS).map_err(failed)? > Some(0))
    }
}
