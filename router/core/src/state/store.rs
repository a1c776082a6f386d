//! The state store as the machines read it: with or without waiting for the disk.

use core::cell::RefCell;

use bytes::Bytes;
use throng_storage_core::state::{Miss, Rows, StateError, StateRead, Table};

pub(crate) struct Store<S> {
    state: S,
    /// If it is false, a read that needs the disk fails, and leaves its arguments in `misses`.
    pub(crate) may_wait: bool,
    pub(crate) misses: RefCell<Vec<Miss>>,
}

impl<S> Store<S> {
    pub(crate) fn new(state: S) -> Self {
        Self { state, may_wait: true, misses: RefCell::default() }
    }

    fn missed<T>(&self, miss: Miss) -> Result<T, StateError> {
        self.misses.borrow_mut().push(miss);
        Err(StateError("the rows are not in the cache".to_owned()))
    }
}

impl<S: StateRead> StateRead for Store<S> {
    fn get(&self, table: Table, key: &[u8]) -> Result<Option<Bytes>, StateError> {
        if self.may_wait {
            return self.state.get(table, key);
        }
        let miss = || self.missed(Miss::Get(table, Bytes::copy_from_slice(key)));
        self.state.get_cached(table, key).unwrap_or_else(miss)
    }

    fn scan(&self, table: Table, from: &[u8], to: &[u8], limit: usize) -> Result<Rows, StateError> {
        if self.may_wait {
            return self.state.scan(table, from, to, limit);
        }
        let copy = Bytes::copy_from_slice;
        let miss = || self.missed(Miss::Scan(table, copy(from), copy(to), limit));
        self.state.scan_cached(table, from, to, limit).unwrap_or_else(miss)
    }
}
