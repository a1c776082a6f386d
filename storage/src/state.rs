//! Stores the applied state in RocksDB.
//!
//! RocksDB's write-ahead log is off, because the Raft log serves that purpose, and flushes are atomic over all tables.
//! So the data on disk always consists of all batches up to some point and nothing after it. RocksDB may also flush
//! when its buffers are full, but never when it is closed. Only [`StateWrite::flush`] guarantees durability.

mod blocks;
mod inspect;
mod levels;
#[cfg(any(test, feature = "next-format"))]
pub(crate) mod next_format;
mod options;
mod pacing;
mod pressure;
mod read_ahead;
mod reclaim;
mod scrub;
mod view;

use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::AtomicUsize;

use bytes::Bytes;
use rocksdb::{
    BoundColumnFamily, ColumnFamilyDescriptor, DBRawIteratorWithThreadMode, DBWithThreadMode, ErrorKind,
    FlushOptions, MultiThreaded, ReadOptions, ReadTier, WriteOptions,
};
use throng_storage_core::state::{
    BufferScale, Change, Rows, StateError, StateRead, StateWrite, TABLES, Table, WriteBatch,
};

pub use blocks::BlockCounts;
pub use inspect::TableFiles;
pub use options::StateConfig;
pub use pressure::Pressure;
pub use scrub::Scrub;
pub use view::View;

use crate::background::with_low_priority;
use crate::limits::FLUSH_ROOM;
use crate::lock::DataLock;
use crate::space::Space;
use crate::space::reserve::Reserve;

type Db = DBWithThreadMode<MultiThreaded>;

/// The state store. Clones share the same database, and dropping the last one closes it.
#[derive(Clone)]
pub struct RocksState {
    inner: Arc<Inner>,
}

struct Inner {
    db: Db,
    config: StateConfig,
    /// The number of open views.
    views: Arc<AtomicUsize>,
    /// The time of the last deletion of a range of events that still needs a merge.
    dropped: reclaim::Dropped,
    urgency: Arc<pacing::Urgency>,
    _lock: Option<Arc<DataLock>>,
}

impl Drop for Inner {
    fn drop(&mut self) {
        // Background threads must end before the handles are dropped. Otherwise the wrapper crashes at exit.
        self.db.cancel_all_background_work(true);
    }
}

impl RocksState {
    /// Creates an empty database.
    pub(crate) fn create(dir: &Path) -> Result<(), StateError> {
        let mut state = Self::start(dir, true, None, StateConfig::default())?;
        state.flush()
    }

    /// Opens an existing database.
    pub(crate) fn open(dir: &Path, lock: Arc<DataLock>, config: &StateConfig) -> Result<Self, StateError> {
        Self::start(dir, false, Some(lock), config.clone())
    }

    fn start(
        dir: &Path,
        create: bool,
        lock: Option<Arc<DataLock>>,
        config: StateConfig,
    ) -> Result<Self, StateError> {
        let cache = options::block_cache(&config);
        let urgency = Arc::default();
        let tables = TABLES.map(|table| {
            let mut options = options::table(table, &cache, &config);
            if let Some(cpu_percent) = config.merge_cpu_percent.filter(|percent| percent.get() < 100) {
                options.set_compaction_filter_factory(pacing::Pacing {
                    cpu_percent,
                    urgency: Arc::clone(&urgency),
                });
            }
            ColumnFamilyDescriptor::new(name(table), options)
        });
        let options = options::database(create, &config)?;
        // RocksDB starts its threads in this call.
        let opened = with_low_priority(|| Db::open_cf_descriptors(&options, dir, tables));
        let db = opened.map_err(|error| StateError(error.to_string()))?.map_err(failed)?;
        Ok(Self {
            inner: Arc::new(Inner {
                db,
                config,
                views: Arc::default(),
                dropped: Default::default(),
                urgency,
                _lock: lock,
            }),
        })
    }

    fn table(&self, table: Table) -> Result<Arc<BoundColumnFamily<'_>>, StateError> {
        self.inner
            .db
            .cf_handle(name(table))
            .ok_or_else(|| StateError(format!("table {} is missing", name(table))))
    }

    /// Returns the scale with which the database was opened.
    pub fn scale(&self) -> BufferScale {
        self.inner.config.scale
    }

    /// Queries the file system that holds the database.
    pub(crate) fn space(&self) -> std::io::Result<Space> {
        Space::of(self.inner.db.path())
    }

    /// Reads from the memtables and the block cache only.
    fn read_cached<T>(
        &self,
        table: Table,
        read: impl FnOnce(&Arc<BoundColumnFamily<'_>>, ReadOptions) -> Result<T, rocksdb::Error>,
    ) -> Option<Result<T, StateError>> {
        let mut options = ReadOptions::default();
        options.set_read_tier(ReadTier::BlockCache);
        match self.table(table).map(|table| read(&table, options)) {
            Ok(Err(error)) if error.kind() == ErrorKind::Incomplete => None,
            other => Some(other.and_then(|read| read.map_err(failed))),
        }
    }

    /// Like [`StateWrite::write`], but through a shared handle. RocksDB synchronizes the writers itself.
    ///
    /// # Errors
    /// [`StateError`]; the node stops.
    pub fn write_batch(&self, batch: &WriteBatch) -> Result<(), StateError> {
        self.write_with(batch, false).map(drop)
    }

    /// Like [`RocksState::write_batch`], but if RocksDB has fallen behind and the write would block, it writes nothing
    /// and returns false.
    ///
    /// # Errors
    /// [`StateError`]; the node stops.
    pub fn try_write_batch(&self, batch: &WriteBatch) -> Result<bool, StateError> {
        self.write_with(batch, true)
    }

    fn write_with(&self, batch: &WriteBatch, is_hasty: bool) -> Result<bool, StateError> {
        let tables = [self.table(TABLES[0])?, self.table(TABLES[1])?, self.table(TABLES[2])?];
        let mut changes = rocksdb::WriteBatch::default();
        for change in sorted(batch) {
            match change {
                Change::Put(table, key, value) => changes.put_cf(&tables[*table as usize], key, value),
                Change::Delete(table, key) => changes.delete_cf(&tables[*table as usize], key),
                // RocksDB rejects a range whose end is before its start.
                Change::DeleteRange(table, from, to) if from < to => {
                    changes.delete_range_cf(&tables[*table as usize], from, to);
                    // Only events are merged on request. The feed drops a range of objects every hour.
                    if *table == Table::Events {
                        self.inner.dropped.note();
                    }
                }
                Change::DeleteRange(..) => {}
            }
        }
        let mut options = WriteOptions::default();
        options.disable_wal(true);
        options.set_no_slowdown(is_hasty);
        match self.inner.db.write_opt(changes, &options) {
            Err(error) if is_hasty && error.kind() == ErrorKind::Incomplete => Ok(false),
            other => other.map(|()| true).map_err(failed),
        }
    }

    /// Like [`StateWrite::flush`], but through a shared handle. It blocks until the files are synced.
    ///
    /// # Errors
    /// [`StateError`]; the node stops.
    pub fn flush_all(&self) -> Result<(), StateError> {
        let tables = [self.table(TABLES[0])?, self.table(TABLES[1])?, self.table(TABLES[2])?];
        if let Some(dir) = self.inner.db.path().parent() {
            Reserve::of(dir).make_room(FLUSH_ROOM * u64::from(self.scale().get()));
        }
        let mut options = FlushOptions::default();
        options.set_wait(true);
        self.inner.db.flush_cfs_opt(&tables.each_ref(), &options).map_err(failed)?;
        self.pace_merges().map(drop)
    }
}

/// Orders changes by key, because the memtable finds a key's place faster if it is near the previous one. The result is
/// the same: changes of one key keep their order, and none passes a range deletion.
fn sorted(batch: &[Change]) -> Vec<&Change> {
    let mut changes: Vec<&Change> = batch.iter().collect();
    for run in changes.split_mut(|change| matches!(change, Change::DeleteRange(..))) {
        run.sort_by_key(|&change| place(change));
    }
    changes
}

fn place(change: &Change) -> (Table, &[u8]) {
    let (Change::Put(table, key, _) | Change::Delete(table, key) | Change::DeleteRange(table, key, _)) =
        change;
    (*table, &key[..])
}

impl StateRead for RocksState {
    fn get(&self, table: Table, key: &[u8]) -> Result<Option<Bytes>, StateError> {
        self.inner.db.get_cf(&self.table(table)?, key).map(|value| value.map(Bytes::from)).map_err(failed)
    }

    fn scan(
        &self,
        table: Table,
        from: &[u8],
        to: &[u8],
        limit: usize,
    ) -> Result<Vec<(Bytes, Bytes)>, StateError> {
        let table = self.table(table)?;
        scan_with(from, to, limit, ReadOptions::default(), |options| {
            self.inner.db.raw_iterator_cf_opt(&table, options)
        })
        .map_err(failed)
    }

    fn get_cached(&self, table: Table, key: &[u8]) -> Option<Result<Option<Bytes>, StateError>> {
        self.read_cached(table, |table, options| {
            Ok(self.inner.db.get_cf_opt(table, key, &options)?.map(Bytes::from))
        })
    }

    fn scan_cached(
        &self,
        table: Table,
        from: &[u8],
        to: &[u8],
        limit: usize,
    ) -> Option<Result<Rows, StateError>> {
        self.read_cached(table, |table, options| {
            scan_with(from, to, limit, options, |options| self.inner.db.raw_iterator_cf_opt(table, options))
        })
    }
}

/// Reads at most `limit` rows through the cursor that `open` returns.
fn scan_with<'a>(
    from: &[u8],
    to: &[u8],
    mut limit: usize,
    options: ReadOptions,
    open: impl FnOnce(ReadOptions) -> DBRawIteratorWithThreadMode<'a, Db>,
) -> Result<Rows, rocksdb::Error> {
    if limit == 0 {
        return Ok(Vec::new());
    }
    let is_last = |_: &[u8], _: &[u8]| {
        limit -= 1;
        limit == 0
    };
    scan_until(from, to, is_last, options, open)
}

fn scan_until<'a>(
    from: &[u8],
    to: &[u8],
    mut is_last: impl FnMut(&[u8], &[u8]) -> bool,
    mut options: ReadOptions,
    open: impl FnOnce(ReadOptions) -> DBRawIteratorWithThreadMode<'a, Db>,
) -> Result<Rows, rocksdb::Error> {
    if from >= to {
        return Ok(Vec::new());
    }
    options.set_iterate_upper_bound(to);
    // Prefix Bloom filters only help a scan within one object. In a scan across objects they would hide rows.
    if options::same_object(from, to) {
        options.set_prefix_same_as_start(true);
    } else {
        options.set_total_order_seek(true);
    }
    let mut rows = Vec::new();
    let mut cursor = open(options);
    cursor.seek(from);
    while let Some((key, value)) = cursor.item() {
        rows.push((Bytes::copy_from_slice(key), Bytes::copy_from_slice(value)));
        if is_last(key, value) {
            return Ok(rows);
        }
        cursor.next();
    }
    // An iterator also ends after an error, so check for one.
    cursor.status()?;
    Ok(rows)
}

impl StateWrite for RocksState {
    fn write(&mut self, batch: &WriteBatch) -> Result<(), StateError> {
        self.write_batch(batch)
    }

    fn flush(&mut self) -> Result<(), StateError> {
        self.flush_all()
    }
}

fn name(table: Table) -> &'static str {
    match table {
        Table::Meta => "meta",
        Table::Objects => "objects",
        #[cfg(not(feature = "next-format"))]
        Table::Events => "events",
        #[cfg(feature = "next-format")]
        Table::Events => next_format::EVENTS,
    }
}

fn failed(error: rocksdb::Error) -> StateError {
    StateError(error.into_string())
}

const _: () = assert!(TABLES[0] as usize == 0 && TABLES[1] as usize == 1 && TABLES[2] as usize == 2);
