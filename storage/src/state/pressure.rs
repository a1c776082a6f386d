//! Checks whether RocksDB keeps up. It slows down and then stops writers when compaction falls behind, and the router
//! must know this before its batches have to wait.

use std::sync::atomic::Ordering;

use rocksdb::properties;
use throng_storage_core::state::{BufferScale, StateError, TABLES};

use super::pacing::paced_bytes_max;
use super::{RocksState, failed};
use crate::limits::{URGENT_BYTES, URGENT_FILES};

/// How far RocksDB has fallen behind.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Pressure {
    /// Whether all writes are blocked.
    pub is_stopped: bool,
    /// The rate that writers are limited to in bytes per second, or 0 if there is no limit.
    pub delayed_rate: u64,
    /// The number of level-0 files, each of which a read may have to search.
    pub level0_files: u64,
    /// The number of bytes that compaction must write before all levels are within their size.
    pub pending_compaction_bytes: u64,
    /// The value of `level0_files` at which RocksDB slows writers down.
    slowdown_files: u64,
}

impl Pressure {
    /// Whether writers are delayed, or will be after the next flush adds another file.
    pub fn is_slow(&self) -> bool {
        self.flushes_left() == 0
    }

    fn is_behind(&self, scale: BufferScale) -> bool {
        self.is_slow()
            || self.level0_files >= u64::from(URGENT_FILES)
            || self.pending_compaction_bytes >= URGENT_BYTES * u64::from(scale.get())
    }

    /// How many more flushes delay no writer, even if no merge ends meanwhile.
    pub fn flushes_left(&self) -> u32 {
        match self.is_stopped || self.delayed_rate > 0 {
            true => 0,
            false => self.slowdown_files.saturating_sub(self.level0_files + 1) as u32,
        }
    }
}

impl RocksState {
    /// Returns how far RocksDB has fallen behind. This reads a few counters and takes microseconds.
    ///
    /// # Errors
    /// [`StateError`]; the node stops.
    pub fn pressure(&self) -> Result<Pressure, StateError> {
        let db = &self.inner.db;
        let whole = |name| db.property_int_value(name).map(Option::unwrap_or_default).map_err(failed);
        let mut pressure = Pressure {
            is_stopped: whole(properties::IS_WRITE_STOPPED)? != 0,
            delayed_rate: whole(properties::ACTUAL_DELAYED_WRITE_RATE)?,
            slowdown_files: u64::from(self.inner.config.level0_slowdown_files),
            ..Pressure::default()
        };
        for table in TABLES {
            let table = self.table(table)?;
            let of = |name: &properties::PropName| {
                db.property_int_value_cf(&table, name).map(Option::unwrap_or_default).map_err(failed)
            };
            pressure.level0_files = pressure.level0_files.max(of(&properties::num_files_at_level(0))?);
            pressure.pending_compaction_bytes += of(properties::ESTIMATE_PENDING_COMPACTION_BYTES)?;
        }
        Ok(pressure)
    }

    /// Like [`RocksState::pressure`], and lets merges run without pauses for as long as they are behind.
    pub(crate) fn pace_merges(&self) -> Result<Pressure, StateError> {
        let pressure = self.pressure()?;
        let is_behind =
            pressure.is_behind(self.scale()) || self.file_bytes()? > paced_bytes_max(&self.inner.config);
        self.inner.urgency.is_behind.store(is_behind, Ordering::Relaxed);
        Ok(pressure)
    }

    /// Returns the size of the current table files in bytes. Rows that are only in memory do not count.
    ///
    /// # Errors
    /// [`StateError`] if RocksDB fails.
    pub fn file_bytes(&self) -> Result<u64, StateError> {
        TABLES.into_iter().try_fold(0, |sum, table| {
            let bytes =
                self.inner.db.property_int_value_cf(&self.table(table)?, properties::LIVE_SST_FILES_SIZE);
            Ok(sum + bytes.map_err(failed)?.unwrap_or_default())
        })
    }
}
