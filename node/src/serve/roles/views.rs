//! Views of the state for outgoing snapshots. Each view has its own thread, because reading rows can block on the disk
//! and the router loop must not block.

use std::collections::BTreeMap;
use std::time::Duration;

use crossbeam_channel::{Receiver, Sender, bounded};
use throng_router::{LoopHandle, RouterInput, Views};
use throng_router_core::limits::SNAPSHOT_CHUNK_BYTES;
use throng_router_core::snapshot::{Cursor, next_chunk};
use throng_router_core::{Fatal, ViewId, applied};
use throng_storage::RocksState;
use throng_storage_core::state::StateRead;
use throng_wire::ShardId;

/// A view is closed after this time without reads, because it pins files and memtables of RocksDB.
const IDLE_MAX: Duration = Duration::from_secs(60);

/// Views over RocksDB.
pub(crate) struct StateViews {
    state: RocksState,
    handle: LoopHandle,
    /// For each view, the channel that requests the next chunk from its thread.
    open: BTreeMap<ViewId, Sender<()>>,
}

impl StateViews {
    /// Creates views of `state` that send their chunks to `handle`.
    pub(crate) fn new(state: RocksState, handle: LoopHandle) -> Self {
        Self { state, handle, open: BTreeMap::new() }
    }
}

impl Views for StateViews {
    fn open(&mut self, view: ViewId, shard: ShardId, replica: u32) {
        let (ask, asked) = bounded(1);
        let copy = Copy { view, shard, replica };
        let state = self.state.clone();
        let handle = self.handle.clone();
        let thread = std::thread::Builder::new().name("throng-view".to_owned()).spawn(move || {
            let served = state.with_view(|rows| copy.serve(rows, &asked, &handle));
            if !matches!(served, Ok(Ok(()))) {
                handle.send(RouterInput::ViewLost(view));
            }
        });
        match thread {
            // The thread ends when the channel closes.
            Ok(_detached) => drop(self.open.insert(view, ask)),
            Err(error) => {
                tracing::warn!(%error, "cannot start a thread for a snapshot view");
                if self.handle.try_send(RouterInput::ViewLost(view)).is_err() {
                    tracing::debug!("the router loop will time out the view");
                }
            }
        }
    }

    fn read(&mut self, view: ViewId) {
        // If the thread has ended, it has already reported that.
        let _ = self.open.get(&view).map(|ask| ask.try_send(()));
    }

    fn close(&mut self, view: ViewId) {
        self.open.remove(&view);
    }
}

struct Copy {
    view: ViewId,
    shard: ShardId,
    replica: u32,
}

impl Copy {
    fn serve(&self, rows: &impl StateRead, asked: &Receiver<()>, handle: &LoopHandle) -> Result<(), Fatal> {
        let row = applied(rows, self.shard, self.replica)?;
        handle.send(RouterInput::View(self.view, Some(Box::new(row))));
        let mut cursor = Some(Cursor::start_of_group());
        while let Some(at) = cursor.take() {
            if asked.recv_timeout(IDLE_MAX).is_err() {
                return Ok(()); // closed or unused
            }
            let chunk = next_chunk(rows, self.shard, self.replica, &at, SNAPSHOT_CHUNK_BYTES)?;
            cursor = chunk.next;
            handle.send(RouterInput::ViewRows(self.view, chunk.rows, chunk.digest));
        }
        Ok(())
    }
}
