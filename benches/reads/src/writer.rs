//! Writes the machines' batches to the state store on a second thread.

use std::sync::mpsc::{Receiver, SyncSender, channel, sync_channel};
use std::thread::JoinHandle;

use throng_router_core::FlushToken;
use throng_storage::RocksState;
use throng_storage_core::state::{Change, StateError, Table, WriteBatch};

use crate::Result;

/// Batches that may wait for the thread. It is below the number that the machines allow in flight.
const QUEUE_MAX: usize = 8;

pub(crate) struct Writer {
    batches: SyncSender<(FlushToken, WriteBatch)>,
    /// Holds at most one token for each batch in flight.
    written: Receiver<FlushToken>,
    thread: JoinHandle<std::result::Result<(), StateError>>,
}

impl Writer {
    pub(crate) fn start(state: RocksState) -> Self {
        let (batches, queue) = sync_channel::<(FlushToken, WriteBatch)>(QUEUE_MAX);
        let (report, written) = channel();
        let thread = std::thread::spawn(move || {
            for (token, mut batch) in queue {
                // The log stays empty, so the shards must not record that they have applied entries.
                batch.retain(|change| !matches!(change, Change::Put(Table::Meta, ..)));
                state.write_batch(&batch)?;
                let _ = report.send(token); // the last tokens are not needed
            }
            state.flush_all()
        });
        Self { batches, written, thread }
    }

    /// Queues a batch and returns the newest one that reads can see, if there is a new one.
    pub(crate) fn submit(&self, batch: (FlushToken, WriteBatch)) -> Result<Option<FlushToken>> {
        self.batches.send(batch).map_err(|_| "the writer has stopped")?;
        Ok(self.written.try_iter().last())
    }

    /// Waits until all batches are flushed. Returns the reason if the thread has stopped early.
    pub(crate) fn finish(self) -> Result<()> {
        drop(self.batches);
        Ok(self.thread.join().map_err(|_| "the writer panicked")??)
    }
}
