//! The import thread, which writes the rows of received snapshots and drops copies of shards. It is separate from the
//! flush thread so that a snapshot never delays the flushes of applied state. RocksDB synchronizes the writers itself.

use std::io;
use std::thread::JoinHandle;

use crossbeam_channel::{Receiver, Sender, TrySendError, bounded};
use throng_storage_core::state::WriteBatch;

use crate::limits::IMPORT_QUEUE_MAX;
use crate::report::{Cause, Report, SubmitError, guarded};
use crate::state::RocksState;

struct Job<T> {
    token: T,
    batch: WriteBatch,
    flush: bool,
}

/// Passes batches to the import thread. It reports each token when its batch is written or, if requested, flushed.
/// Dropping the importer completes everything in the queue.
pub struct Importer<T> {
    jobs: Option<Sender<Job<T>>>,
    thread: Option<JoinHandle<()>>,
}

impl<T: Copy + Send + 'static> Importer<T> {
    /// Starts the thread. It calls `report` on its own thread: once per token, in order, as [`Report::Durable`] (which
    /// implies a flush only if one was requested), and at most once with the reason why it has stopped. `report` must
    /// not wait for the thread that drops this handle, because that thread waits for the import thread.
    ///
    /// # Errors
    /// If the thread cannot be started.
    pub fn start(state: RocksState, report: impl FnMut(Report<T>) + Send + 'static) -> io::Result<Self> {
        let (jobs, queue) = bounded(IMPORT_QUEUE_MAX);
        let thread = std::thread::Builder::new()
            .name("throng-import".to_owned())
            .spawn(move || guarded("import", report, move |report| run(&state, &queue, report)))?;
        Ok(Self { jobs: Some(jobs), thread: Some(thread) })
    }

    /// Queues a batch. With `flush`, the batch and everything before it are durable when the token is reported.
    ///
    /// # Errors
    /// [`SubmitError`]; nothing from the batch will be written.
    pub fn submit(&self, token: T, batch: WriteBatch, flush: bool) -> Result<(), SubmitError> {
        let jobs = self.jobs.as_ref().ok_or(SubmitError::Stopped)?;
        jobs.try_send(Job { token, batch, flush }).map_err(|error| match error {
            TrySendError::Full(_) => SubmitError::Full,
            TrySendError::Disconnected(_) => SubmitError::Stopped,
        })
    }
}

impl<T> Drop for Importer<T> {
    fn drop(&mut self) {
        self.jobs = None;
        if let Some(thread) = self.thread.take() {
            // Any panic was already reported as `Fatal`.
            let _ended = thread.join();
        }
    }
}

fn run<T>(
    state: &RocksState,
    queue: &Receiver<Job<T>>,
    report: &mut impl FnMut(Report<T>),
) -> Result<(), Cause> {
    while let Ok(Job { token, batch, flush }) = queue.recv() {
        state.write_batch(&batch)?;
        if flush {
            state.flush_all()?;
        }
        report(Report::Durable(token));
    }
    Ok(())
}
