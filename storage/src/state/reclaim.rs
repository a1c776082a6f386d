//! Merges files that RocksDB would keep after writing has stopped.
//!
//! Dropped ranges are markers in the newest files. Their space is freed when these files are merged with older ones,
//! which RocksDB does after a few more flushes. A store that is still being written needs nothing else. If writing
//! stops after a range was dropped, the merge has to be requested once. RocksDB then merges its newest files
//! immediately, in its own low-priority background thread. The cost is one merge with the first sorted level.

use std::sync::atomic::Ordering;
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use throng_storage_core::state::{StateError, TABLES, Table};

use super::{RocksState, failed, name};
use crate::limits::{COMPACT_FILES, RECLAIM_MAX, RECLAIM_POLL};

const NEWEST_FILES: &str = "rocksdb.num-files-at-level0";
const LAST_LEVEL_FILES: &str = "rocksdb.num-files-at-level6";
const TRIGGER: &str = "level0_file_num_compaction_trigger";

/// The time of the last range deletion, until its space was reclaimed.
#[derive(Debug, Default)]
pub(super) struct Dropped(Mutex<Option<Instant>>);

impl Dropped {
    pub(super) fn note(&self) {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = Some(Instant::now());
    }

    /// Returns whether a range was dropped and then none for `quiet`. If so, it counts as reclaimed from now on.
    fn take_if_quiet(&self, quiet: Duration) -> bool {
        let mut last = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        last.take_if(|at| at.elapsed() >= quiet).is_some()
    }
}

impl RocksState {
    /// Frees the space of dropped ranges if the last one was dropped at least `quiet` ago, which should be long enough
    /// for all of them to be flushed. Returns false if there is nothing to do. Waits for the merge for up to
    /// [`RECLAIM_MAX`], or until `stop` returns true.
    ///
    /// # Errors
    /// [`StateError`] if RocksDB rejects the setting. The node can continue, but the space is not freed.
    pub fn reclaim(&self, quiet: Duration, stop: &dyn Fn() -> bool) -> Result<bool, StateError> {
        if self.pressure()?.is_slow() || !self.inner.dropped.take_if_quiet(quiet) {
            return Ok(false);
        }
        if self.files(Table::Events, NEWEST_FILES)? == 0 {
            return Ok(false);
        }
        self.merge_newest(Table::Events, stop).map(|()| true)
    }

    /// Merges the old files of tables that have only level 0. RocksDB merges by age
    /// ([`StateConfig::compact_after`](super::StateConfig::compact_after)) only if a lower level has files. Waits like
    /// [`RocksState::reclaim`].
    ///
    /// # Errors
    /// [`StateError`] if RocksDB rejects the setting. The node can continue, but the files keep deleted rows.
    pub fn merge_small_tables(&self, stop: &dyn Fn() -> bool) -> Result<(), StateError> {
        let db = &self.inner.db;
        let age = |file: &str| {
            db.path().join(file.trim_start_matches('/')).metadata().ok()?.modified().ok()?.elapsed().ok()
        };
        for table in TABLES {
            if self.files(table, LAST_LEVEL_FILES)? > 0 {
                continue;
            }
            let files = db.live_files().map_err(failed)?;
            let mut files = files.iter().filter(|file| file.column_family_name == name(table));
            if files.any(|file| age(&file.name) >= Some(self.inner.config.compact_after)) {
                self.merge_newest(table, stop)?;
            }
        }
        Ok(())
    }

    /// Merges the table's level 0 now. Waits like [`RocksState::reclaim`].
    ///
    /// # Errors
    /// [`StateError`] if RocksDB rejects the setting.
    pub fn merge_newest(&self, table: Table, stop: &dyn Fn() -> bool) -> Result<(), StateError> {
        self.merge_at(table, 1)?;
        self.inner.urgency.is_awaited.store(true, Ordering::Relaxed);
        let begin = Instant::now();
        let mut waited = Ok(());
        while begin.elapsed() < RECLAIM_MAX && !stop() {
            match self.files(table, NEWEST_FILES) {
                Ok(0) => break,
                Ok(_) => std::thread::sleep(RECLAIM_POLL),
                Err(error) => {
                    waited = Err(error);
                    break;
                }
            }
        }
        self.inner.urgency.is_awaited.store(false, Ordering::Relaxed);
        self.merge_at(table, COMPACT_FILES.min(self.inner.config.level0_slowdown_files))?;
        waited
    }

    fn files(&self, table: Table, level: &str) -> Result<u64, StateError> {
        let files = self.inner.db.property_int_value_cf(&self.table(table)?, level);
        Ok(files.map_err(failed)?.unwrap_or(0))
    }

    fn merge_at(&self, table: Table, files: u32) -> Result<(), StateError> {
        let table = self.table(table)?;
        self.inner.db.set_options_cf(&table, &[(TRIGGER, &files.to_string())]).map_err(failed)
    }
}
