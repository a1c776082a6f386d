//! Reports from worker threads.

use std::io;

use throng_storage_core::log::{Generation, WriteError};
use throng_storage_core::state::StateError;

/// A report from a worker thread, delivered on that thread.
#[derive(Debug)]
pub enum Report<T> {
    /// Everything up to and including this token survives a crash.
    Durable(T),
    /// A write, sync or flush failed, or the thread panicked. Nothing more will become durable, and nothing is retried.
    /// Stop acknowledging, hand over leadership, and exit.
    Fatal(WorkerError),
}

/// The failure that has ended a worker thread.
#[derive(Debug, thiserror::Error)]
#[error("{thread}: {cause}")]
pub struct WorkerError {
    /// `log`, `flush` or `import`.
    pub thread: &'static str,
    /// The operation that failed.
    pub cause: Cause,
}

/// Why a worker thread cannot continue.
#[derive(Debug, thiserror::Error)]
pub enum Cause {
    #[error("cannot open the disk: {0}")]
    OpenDisk(io::Error),
    #[error("cannot take the next segment: {0}")]
    NextSegment(io::Error),
    #[error("cannot write and sync segment {0}: {1}")]
    Sync(Generation, io::Error),
    #[error(transparent)]
    Records(#[from] WriteError),
    #[error(transparent)]
    State(#[from] StateError),
    #[error("the thread panicked")]
    Panic,
}

/// Why a thread did not accept work.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SubmitError {
    /// The queue is full, because more work was submitted than the limits allow.
    #[error("its queue is full")]
    Full,
    /// The thread has stopped.
    #[error("it has stopped")]
    Stopped,
}

/// Runs the body of a worker thread. The body owns its queue, so nothing more can be submitted once a failure is
/// reported. A panic is also reported as `Fatal`; otherwise the node would wait forever.
pub(crate) fn guarded<T, R: FnMut(Report<T>)>(
    thread: &'static str,
    mut report: R,
    body: impl FnOnce(&mut R) -> Result<(), Cause>,
) {
    let outcome = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| body(&mut report)));
    if let Err(why) = outcome.unwrap_or(Err(Cause::Panic)) {
        tracing::error!(%why, "the {thread} thread has failed");
        report(Report::Fatal(WorkerError { thread, cause: why }));
    }
}
