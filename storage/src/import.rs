//! The import thread, which writes the rows of received snapshots and drops copies of shards. It is separate from the
//! flush thread so that a snapshot never delays the flushes of applied state. RocksDB synchronizes the writers itself.

use std::io;
use std::thread::JoinHandle;

use crossbeam_channel::{Receiver, Sender, TrySendError, bounded};
use throng_storage_core::state::{Change, WriteBatch};

use crate::limits::{IMPORT_PART_BYTES_MIN, IMPORT_PAUSE, IMPORT_QUEUE_MAX};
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
    let mut unflushed = 0;
    while let Ok(Job { token, batch, flush }) = queue.recv() {
        // Ignore errors from the file system here. The next write will report them.
        let room = state.space().map_or(u64::MAX, |space| space.free.saturating_sub(space.reserve()));
        if room == 0 {
            // The routers abandon their snapshots when the watch of the free space reports this.
            std::thread::sleep(IMPORT_PAUSE);
        }
        state.write_batch(&batch)?;
        unflushed += batch.iter().map(Change::bytes).sum::<usize>() as u64;
        // The watch does not see rows in memory, and RocksDB would collect more of them than the reserve holds.
        if flush || unflushed > room.max(IMPORT_PART_BYTES_MIN) {
            state.flush_all()?;
            unflushed = 0;
        }
        report(Report::Durable(token));
    }
    Ok(())
}
