//! The simulated disk of a node. The log consists of bytes that the real storage core writes and recovers. The state
//! store loses everything since its last flush in a crash.

mod log;
mod platter;
mod reading;

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::rc::Rc;

use bytes::Bytes;
use throng_router_core::snapshot::{Cursor, next_chunk};
use throng_router_core::{AppliedRow, ViewId, applied};
use throng_storage_core::state::{
    Loaded, MemState, Miss, Rows, StateError, StateRead, StateWrite, Table, WriteBatch,
};

use throng_wire::ids::ShardId;
use throng_wire::peer::SnapshotRow;

pub(crate) use log::{LogDisk, Progress, WriteEnd};

/// The state store, shared by the node's machines and its disk, and the reads that its cache can answer: those that were
/// loaded since the last flush.
#[derive(Clone, Default)]
pub(crate) struct SharedState(Rc<RefCell<MemState>>, Rc<RefCell<BTreeSet<Bytes>>>);

impl SharedState {
    pub(crate) fn cache(&self, results: &[Loaded]) {
        for Loaded { miss: Miss::Get(_, key) | Miss::Scan(_, key, ..), .. } in results {
            self.1.borrow_mut().insert(key.clone());
        }
    }
}

impl StateRead for SharedState {
    fn get(&self, table: Table, key: &[u8]) -> Result<Option<Bytes>, StateError> {
        self.0.borrow().get(table, key)
    }

    fn scan(
        &self,
        table: Table,
        from: &[u8],
        to: &[u8],
        limit: usize,
    ) -> Result<Vec<(Bytes, Bytes)>, StateError> {
        self.0.borrow().scan(table, from, to, limit)
    }

    fn get_cached(&self, table: Table, key: &[u8]) -> Option<Result<Option<Bytes>, StateError>> {
        self.1.borrow().contains(key).then(|| self.get(table, key))
    }

    fn scan_cached(
        &self,
        table: Table,
        from: &[u8],
        to: &[u8],
        limit: usize,
    ) -> Option<Result<Rows, StateError>> {
        self.1.borrow().contains(from).then(|| self.scan(table, from, to, limit))
    }
}

/// The disk of one node.
pub(crate) struct Disk {
    pub(crate) state: SharedState,
    pub(crate) log: LogDisk,
    /// Views of the state that the process has open.
    views: BTreeMap<ViewId, View>,
    /// Rows of snapshots that wait to be written, oldest first. The flag requests a flush of everything.
    imports: VecDeque<(WriteBatch, bool)>,
}

/// The state at a point in time.
pub(crate) struct View {
    state: MemState,
    shard: ShardId,
    replica: u32,
    cursor: Option<Cursor>,
}

/// Small, so that snapshots have many chunks.
const VIEW_CHUNK_BYTES: usize = 1_000;

impl View {
    /// Also returns the shard's row.
    pub(crate) fn open(state: MemState, shard: ShardId, replica: u32) -> (Self, AppliedRow) {
        let row = applied(&state, shard, replica).expect("memory can be read");
        (Self { state, shard, replica, cursor: Some(Cursor::start_of_group()) }, row)
    }

    /// Returns the next chunk, unless the last one was read.
    pub(crate) fn read(&mut self) -> Option<(Vec<SnapshotRow>, Option<u64>)> {
        let at = self.cursor.take()?;
        let chunk = next_chunk(&self.state, self.shard, self.replica, &at, VIEW_CHUNK_BYTES)
            .expect("memory can be read");
        self.cursor = chunk.next;
        Some((chunk.rows, chunk.digest))
    }
}

impl Disk {
    pub(crate) fn new(log: LogDisk) -> Self {
        Self { state: SharedState::default(), log, views: BTreeMap::new(), imports: VecDeque::new() }
    }

    pub(crate) fn write_state(&mut self, batch: &WriteBatch) {
        self.state.0.borrow_mut().write(batch).expect("memory takes every batch");
    }

    pub(crate) fn flush_state(&mut self) {
        self.state.1.borrow_mut().clear();
        self.state.0.borrow_mut().flush().expect("memory flushes");
    }

    /// Queues rows of a snapshot for [`Disk::write_import`].
    pub(crate) fn queue_import(&mut self, batch: WriteBatch, flush: bool) {
        self.imports.push_back((batch, flush));
    }

    /// Writes the oldest queued rows, and flushes if requested.
    pub(crate) fn write_import(&mut self) {
        let Some((batch, flush)) = self.imports.pop_front() else { return };
        self.write_state(&batch);
        if flush {
            self.flush_state();
        }
    }

    /// Opens a view of the written state, and returns the shard's row in it.
    pub(crate) fn open_view(&mut self, view: ViewId, shard: ShardId, replica: u32) -> AppliedRow {
        let (opened, row) = View::open(self.state.0.borrow().clone(), shard, replica);
        self.views.insert(view, opened);
        row
    }

    /// Returns the next chunk of a view, if the view is open.
    pub(crate) fn read_view(&mut self, view: ViewId) -> Option<(Vec<SnapshotRow>, Option<u64>)> {
        self.views.get_mut(&view)?.read()
    }

    pub(crate) fn close_view(&mut self, view: ViewId) {
        self.views.remove(&view);
    }

    /// Number of batches that a crash may lose.
    pub(crate) fn unflushed(&self) -> usize {
        self.state.0.borrow().unflushed()
    }

    /// Handles the end of the process. Of the unflushed batches, the first `batches` survive.
    pub(crate) fn crash_state(&mut self, batches: usize) {
        self.views.clear();
        self.imports.clear();
        // Use a new allocation, so that the machines of the old process do not see later changes.
        let mut state = self.state.0.borrow().clone();
        state.crash_keeping(batches);
        self.state = SharedState(Rc::new(RefCell::new(state)), Rc::default());
    }
}
