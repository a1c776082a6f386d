//! Reads every block on disk, to find damage before the data is needed.
//!
//! RocksDB verifies a block's checksum when it reads the block from its file, but not when the block is in the cache. A
//! scrub therefore reads through a second, read-only handle with a separate cache.

use std::path::Path;

use rocksdb::ReadOptions;
use throng_storage_core::state::{StateError, TABLES};

use super::{Db, RocksState, failed, name, options};
use crate::limits::{SCRUB_OPEN_PAUSE, SCRUB_OPENS};

/// A scrub in progress. It sees the files as of its start, so only data that was flushed by then.
pub struct Scrub {
    pub(super) db: Db,
    table: usize,
    from: Vec<u8>,
    rows: u64,
    bytes: u64,
}

impl RocksState {
    /// Starts a scrub. Opening it also checks RocksDB's other files, such as the manifest.
    ///
    /// # Errors
    /// [`StateError`] with the damaged file. The node must stop using this copy.
    pub fn scrub(&self) -> Result<Scrub, StateError> {
        Scrub::start(self.inner.db.path())
    }
}

impl Scrub {
    pub(super) fn start(dir: &Path) -> Result<Self, StateError> {
        // If the first handle removes files after this one has read MANIFEST and before it opens them, they look lost.
        // Retrying tells these apart from files that are really lost.
        let mut opened = Self::open(dir);
        for _ in 0..SCRUB_OPENS {
            match &opened {
                Err(error) if error.0.contains("No such file") => {
                    std::thread::sleep(SCRUB_OPEN_PAUSE);
                    opened = Self::open(dir);
                }
                _ => break,
            }
        }
        opened
    }

    fn open(dir: &Path) -> Result<Self, StateError> {
        let cache = rocksdb::Cache::new_lru_cache(4 << 20);
        let tables = TABLES.map(|table| {
            let options = options::table(table, &cache, &super::StateConfig::default());
            rocksdb::ColumnFamilyDescriptor::new(name(table), options)
        });
        let db = Db::open_cf_descriptors_read_only(&options::scrub(), dir, tables, false).map_err(failed)?;
        Ok(Self { db, table: 0, from: Vec::new(), rows: 0, bytes: 0 })
    }

    /// Reads about `bytes` bytes of rows. Returns true when everything was read.
    ///
    /// # Errors
    /// [`StateError`] with the damaged file. The node must stop using this copy.
    pub fn step(&mut self, bytes: u64) -> Result<bool, StateError> {
        let until = self.bytes.saturating_add(bytes);
        while let Some(table) = TABLES.get(self.table) {
            let mut options = ReadOptions::default();
            options.set_verify_checksums(true);
            options.set_total_order_seek(true);
            options.set_readahead_size(1 << 20);
            let handle = self.db.cf_handle(name(*table));
            let handle = handle.ok_or_else(|| StateError(format!("table {} is missing", name(*table))))?;
            let mut cursor = self.db.raw_iterator_cf_opt(&handle, options);
            cursor.seek(&self.from);
            while let Some((key, value)) = cursor.item() {
                if self.bytes >= until {
                    self.from.clear();
                    self.from.extend_from_slice(key);
                    return Ok(false);
                }
                self.rows += 1;
                self.bytes += (key.len() + value.len()) as u64;
                cursor.next();
            }
            cursor.status().map_err(failed)?;
            drop(cursor);
            self.table += 1;
            self.from.clear();
        }
        Ok(true)
    }

    /// The number of rows read so far.
    pub fn rows(&self) -> u64 {
        self.rows
    }

    /// The number of bytes of rows read so far.
    pub fn bytes(&self) -> u64 {
        self.bytes
    }
}
