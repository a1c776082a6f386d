//! The contract of the state store, which holds the applied state. RocksDB and the simulated disk implement it, and one
//! test suite covers both.

mod mem;
mod scale;
pub mod suite;

use bytes::Bytes;

pub use mem::MemState;
pub use scale::BufferScale;

/// The column families.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[repr(u8)]
pub enum Table {
    /// Applied index, term and ConfState per shard; format record.
    Meta = 0,
    /// Channel and user objects, members, dedup records, outbox and inbox rows.
    Objects = 1,
    /// Events by `(replica, slot, channel, seq)`.
    Events = 2,
}

/// All tables.
pub const TABLES: [Table; 3] = [Table::Meta, Table::Objects, Table::Events];

/// One change in a batch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Change {
    /// Insert or replace.
    Put(Table, Bytes, Bytes),
    /// Remove.
    Delete(Table, Bytes),
    /// Remove all rows with `from <= key < to`. Removes nothing if `from >= to`.
    DeleteRange(Table, Bytes, Bytes),
}

impl Change {
    /// The size of its keys and its value.
    pub fn bytes(&self) -> usize {
        match self {
            Self::Put(_, first, second) | Self::DeleteRange(_, first, second) => first.len() + second.len(),
            Self::Delete(_, key) => key.len(),
        }
    }
}

/// Changes that become visible and durable atomically.
pub type WriteBatch = Vec<Change>;

/// An error of the underlying store. The operation is never retried, and the node stops.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("state store: {0}")]
pub struct StateError(pub String);

/// Keys with their values.
pub type Rows = Vec<(Bytes, Bytes)>;

/// A read that would have waited for the disk. Another thread makes it instead.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Miss {
    /// The arguments of [`StateRead::get`].
    Get(Table, Bytes),
    /// The arguments of [`StateRead::scan`].
    Scan(Table, Bytes, Bytes, usize),
}

/// The largest result of a [`Miss`] that is passed on, in bytes. Thousands of them can be on their way.
const LOADED_BYTES_MAX: usize = 32 * 1024;

impl Miss {
    /// Reads the rows.
    pub fn load(self, state: &impl StateRead) -> Loaded {
        let rows = match &self {
            Self::Get(table, key) => {
                state.get(*table, key).map(|row| Vec::from_iter(row.map(|row| (key.clone(), row))))
            }
            Self::Scan(table, from, to, limit) => state.scan(*table, from, to, *limit),
        };
        let loaded = Loaded { miss: self, rows: rows.ok() };
        if loaded.bytes() <= LOADED_BYTES_MAX { loaded } else { Loaded { rows: None, ..loaded } }
    }
}

/// The result of a [`Miss`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Loaded {
    pub miss: Miss,
    /// `None` if they are large, or after an error. The next reader finds them in the cache, or meets the error.
    pub rows: Option<Rows>,
}

impl Loaded {
    /// Approximate memory used.
    pub fn bytes(&self) -> usize {
        let rows = self.rows.iter().flatten().map(|row| size_of_val(row) + row.0.len() + row.1.len());
        size_of::<Self>() + rows.sum::<usize>()
    }
}

/// Read access to the state store. Writes go through the driver: the state machine emits a batch with a flush token;
/// the driver writes it atomically, flushes, and reports the token. Reads see a batch as soon as the driver has written
/// it, at the latest when its token is reported.
pub trait StateRead {
    /// The value of a key.
    ///
    /// # Errors
    /// [`StateError`] if the store cannot read it; the node stops.
    fn get(&self, table: Table, key: &[u8]) -> Result<Option<Bytes>, StateError>;

    /// Rows with `from <= key < to` in key order, at most `limit`.
    ///
    /// # Errors
    /// [`StateError`] if the store cannot read them; the node stops.
    fn scan(&self, table: Table, from: &[u8], to: &[u8], limit: usize) -> Result<Rows, StateError>;

    /// Like [`StateRead::scan`], for a range that has room for no more than `count` keys. A store that finds that many among
    /// its newest writes need not search its files.
    ///
    /// # Errors
    /// Those of [`StateRead::scan`].
    fn scan_dense(&self, table: Table, from: &[u8], to: &[u8], count: usize) -> Result<Rows, StateError> {
        self.scan(table, from, to, count)
    }

    /// Like [`StateRead::get`], but returns `None` if it would have to read a file.
    fn get_cached(&self, table: Table, key: &[u8]) -> Option<Result<Option<Bytes>, StateError>> {
        Some(self.get(table, key))
    }

    /// Like [`StateRead::scan`], but returns `None` if it would have to read a file.
    fn scan_cached(
        &self,
        table: Table,
        from: &[u8],
        to: &[u8],
        limit: usize,
    ) -> Option<Result<Rows, StateError>> {
        Some(self.scan(table, from, to, limit))
    }
}

/// Write access to the state store, for drivers and the contract suite.
pub trait StateWrite: StateRead {
    /// Makes a batch visible atomically. It becomes durable only with [`StateWrite::flush`].
    ///
    /// # Errors
    /// [`StateError`]; the node stops.
    fn write(&mut self, batch: &WriteBatch) -> Result<(), StateError>;

    /// Makes everything written so far durable, atomically across all tables.
    ///
    /// # Errors
    /// [`StateError`]; the node stops. A failed flush is never retried.
    fn flush(&mut self) -> Result<(), StateError>;
}
