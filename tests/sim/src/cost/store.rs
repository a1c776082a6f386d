//! The state store of a node.

use core::cell::{Cell, RefCell};
use std::collections::BTreeSet;
use std::rc::Rc;

use bytes::Bytes;
use throng_storage_core::state::{MemState, Rows, StateError, StateRead, Table};

/// A state store that counts its reads. Its cache has the objects that were read since the last flush.
#[derive(Clone, Default)]
pub(super) struct Store {
    pub(super) rows: Rc<RefCell<MemState>>,
    pub(super) cached: Rc<RefCell<BTreeSet<Block>>>,
    pub(super) reads: Rc<Cell<u64>>,
}

type Block = (Table, Option<[u8; throng_router_core::PREFIX_LEN]>);

impl Store {
    /// Counts a read, and returns whether it finds its rows.
    fn read(&self, table: Table, key: &[u8], may_wait: bool) -> bool {
        self.reads.update(|reads| reads + 1);
        let block = (table, key.first_chunk().copied());
        self.cached.borrow_mut().extend(may_wait.then_some(block));
        self.cached.borrow().contains(&block)
    }
}

impl StateRead for Store {
    fn get(&self, table: Table, key: &[u8]) -> Result<Option<Bytes>, StateError> {
        self.read(table, key, true);
        self.rows.borrow().get(table, key)
    }

    fn scan(&self, table: Table, from: &[u8], to: &[u8], limit: usize) -> Result<Rows, StateError> {
        self.read(table, from, true);
        self.rows.borrow().scan(table, from, to, limit)
    }

    fn get_cached(&self, table: Table, key: &[u8]) -> Option<Result<Option<Bytes>, StateError>> {
        self.read(table, key, false).then(|| self.rows.borrow().get(table, key))
    }

    fn scan_cached(
        &self,
        table: Table,
        from: &[u8],
        to: &[u8],
        limit: usize,
    ) -> Option<Result<Rows, StateError>> {
        self.read(table, from, false).then(|| self.rows.borrow().scan(table, from, to, limit))
    }
}
