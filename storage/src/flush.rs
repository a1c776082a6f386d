//! The flush thread. It writes batches of applied state at once, and makes them durable at intervals.

use std::io;
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use crossbeam_channel::{Receiver, RecvTimeoutError, Sender, TrySendError, bounded};
use throng_storage_core::state::{BufferScale, Change, StateError, WriteBatch};

use crate::background;
use crate::limits::{
    COMPACT_FILES, FLUSH_BYTES, FLUSH_DELAY, FLUSH_DELAY_FACTOR, FLUSH_QUEUE_MAX, PRESSURE_POLL,
    SLOWDOWN_FILES,
};
use crate::report::{Cause, Report, SubmitError, guarded};
use crate::state::RocksState;

/// The limits at which written batches are flushed, whichever is reached first. Up to the state's [`BufferScale`], `bytes` and
/// the longer wait grow with the state, so that each merge of the first level gets as many new bytes as it rewrites.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FlushPolicy {
    /// The number of bytes written since the last flush; not zero.
    pub bytes: usize,
    /// The age of the oldest unflushed batch. Once the files of the state are larger than `bytes`, a batch that is not
    /// urgent may wait [`FLUSH_DELAY_FACTOR`] times as long while others keep arriving, once the thread has run that long.
    pub delay: Duration,
}

impl Default for FlushPolicy {
    fn default() -> Self {
        Self { bytes: FLUSH_BYTES, delay: FLUSH_DELAY }
    }
}

struct Job<T> {
    token: T,
    batch: WriteBatch,
    is_urgent: bool,
}

/// Passes batches to the flush thread. A batch is visible to reads shortly after it was submitted, and at the latest
/// when its token is reported. `T` is the caller's token, which must increase. Dropping the flusher writes and flushes
/// everything in the queue.
pub struct Flusher<T> {
    jobs: Option<Sender<Job<T>>>,
    thread: Option<JoinHandle<()>>,
}

impl<T: Copy + Send + 'static> Flusher<T> {
    /// Starts the thread. It calls `report` on its own thread, with the highest durable token, and at most once with
    /// the reason why it has stopped. `report` must not wait for the thread that drops this handle, because that thread
    /// waits for the flush thread.
    ///
    /// # Errors
    /// If the thread cannot be started.
    pub fn start(
        state: RocksState,
        policy: FlushPolicy,
        report: impl FnMut(Report<T>) + Send + 'static,
    ) -> io::Result<Self> {
        Self::start_watched(state, policy, report, |_| {}, |_, _| {})
    }

    /// Like [`Flusher::start`], but also calls `pressure` on the flush thread whenever [`crate::Pressure::flushes_left`] has
    /// changed. At 0, batches may have to wait, and the caller should accept no new work from clients. `written` gets each
    /// batch once reads can see it.
    ///
    /// # Errors
    /// If the thread cannot be started.
    pub fn start_watched(
        state: RocksState,
        policy: FlushPolicy,
        report: impl FnMut(Report<T>) + Send + 'static,
        pressure: impl FnMut(u32) + Send + 'static,
        written: impl FnMut(T, &WriteBatch) + Send + 'static,
    ) -> io::Result<Self> {
        let (jobs, queue) = bounded(state.scale().times(FLUSH_QUEUE_MAX));
        let worker = Worker {
            state,
            policy,
            started: Instant::now(),
            open: None,
            flushes_left: u32::MAX,
            pressure: Box::new(pressure),
            written: Box::new(written),
        };
        let thread = std::thread::Builder::new().name("throng-flush".to_owned()).spawn(move || {
            background::yield_to_loops();
            guarded("flush", report, move |report| run(worker, queue, report))
        })?;
        Ok(Self { jobs: Some(jobs), thread: Some(thread) })
    }

    /// Queues a batch. An urgent one is flushed within [`FlushPolicy::delay`].
    ///
    /// # Errors
    /// [`SubmitError`]. If the queue is full, RocksDB has fallen behind. The caller should keep the changes and submit
    /// a larger batch later.
    pub fn submit(&self, token: T, batch: WriteBatch, is_urgent: bool) -> Result<(), SubmitError> {
        let jobs = self.jobs.as_ref().ok_or(SubmitError::Stopped)?;
        jobs.try_send(Job { token, batch, is_urgent }).map_err(|error| match error {
            TrySendError::Full(_) => SubmitError::Full,
            TrySendError::Disconnected(_) => SubmitError::Stopped,
        })
    }
}

impl<T> Drop for Flusher<T> {
    fn drop(&mut self) {
        self.jobs = None;
        if let Some(thread) = self.thread.take() {
            // Any panic was already reported as `Fatal`.
            let _ended = thread.join();
        }
    }
}

type OnWritten<T> = Box<dyn FnMut(T, &WriteBatch) + Send>;

struct Worker<T> {
    state: RocksState,
    policy: FlushPolicy,
    started: Instant,
    open: Option<Written<T>>,
    /// The last value passed to `pressure`.
    flushes_left: u32,
    pressure: Box<dyn FnMut(u32) + Send>,
    written: OnWritten<T>,
}

/// The data that is written but not flushed.
struct Written<T> {
    token: T,
    bytes: usize,
    due: Due,
}

/// When the next flush begins.
#[derive(Clone, Copy)]
struct Due {
    at: Instant,
    /// Further batches cannot move `at` beyond this time.
    deadline: Instant,
}

impl Due {
    fn after_batch(before: Option<Self>, now: Instant, delay: Duration, delays_max: u32) -> Self {
        let own = now + delay * delays_max;
        let deadline = before.map_or(own, |before| before.deadline.min(own));
        // The batches of a busy router are a little more than one delay apart.
        Self { at: deadline.min(now + 2 * delay), deadline }
    }
}

fn run<T: Copy>(
    mut worker: Worker<T>,
    queue: Receiver<Job<T>>,
    report: &mut impl FnMut(Report<T>),
) -> Result<(), Cause> {
    loop {
        let is_behind = worker.flushes_left < SLOWDOWN_FILES - COMPACT_FILES;
        let poll_at = is_behind.then(|| Instant::now() + PRESSURE_POLL);
        let flush_at = worker.open.as_ref().map(|written| written.due.at);
        let next = match [poll_at, flush_at].into_iter().flatten().min() {
            None => queue.recv().map_err(|_| RecvTimeoutError::Disconnected),
            Some(wake_at) => queue.recv_deadline(wake_at),
        };
        let ended = matches!(next, Err(RecvTimeoutError::Disconnected));
        let is_due = ended || flush_at.is_some_and(|at| at <= Instant::now());
        let durable = match next {
            Ok(job) => worker.write(job),
            Err(_) if is_due => worker.flush(),
            Err(_) => worker.check_pressure().map(|()| None),
        };
        if let Some(token) = durable? {
            report(Report::Durable(token));
        }
        if ended {
            return Ok(());
        }
    }
}

impl<T: Copy> Worker<T> {
    /// Writes a batch, which makes it visible, and flushes if a limit is reached.
    fn write(&mut self, Job { token, batch, is_urgent }: Job<T>) -> Result<Option<T>, StateError> {
        if !self.state.try_write_batch(&batch)? {
            self.report_pressure(0);
            self.state.write_batch(&batch)?;
        }
        (self.written)(token, &batch);
        self.check_pressure()?;
        let bytes: usize = batch.iter().map(Change::bytes).sum();
        // A process that always dies young would never flush, and replay more of its log at each start.
        let is_young = self.started.elapsed() < self.policy.delay * FLUSH_DELAY_FACTOR;
        let flushes_stored = self.state.file_bytes()? / self.policy.bytes as u64;
        let scale = BufferScale::new(flushes_stored / u64::from(COMPACT_FILES)).min(self.state.scale());
        let may_wait = !is_urgent && !is_young && flushes_stored > 0;
        let delays_max = if may_wait { FLUSH_DELAY_FACTOR * u32::from(scale.get()) } else { 1 };
        let now = Instant::now();
        let before = self.open.take();
        let bytes = bytes + before.as_ref().map_or(0, |written| written.bytes);
        let due = Due::after_batch(before.map(|written| written.due), now, self.policy.delay, delays_max);
        self.open = Some(Written { token, bytes, due });
        let enough = bytes >= scale.times(self.policy.bytes) || due.at <= now;
        if enough { self.flush() } else { Ok(None) }
    }

    fn flush(&mut self) -> Result<Option<T>, StateError> {
        let Some(written) = self.open.take() else { return Ok(None) };
        self.check_pressure()?; // a flush blocks while it would stall writers, so report the pressure first
        self.state.flush_all()?;
        self.check_pressure()?;
        Ok(Some(written.token))
    }

    fn check_pressure(&mut self) -> Result<(), StateError> {
        self.report_pressure(self.state.pace_merges()?.flushes_left());
        Ok(())
    }

    fn report_pressure(&mut self, flushes_left: u32) {
        if core::mem::replace(&mut self.flushes_left, flushes_left) != flushes_left {
            (self.pressure)(flushes_left);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The second in which a flush is due, after one batch per second.
    fn due_after(may_wait: &[bool]) -> Option<u64> {
        let start = Instant::now();
        let due = may_wait.iter().zip(0..).fold(None, |due, (&may_wait, second)| {
            let delays_max = if may_wait { FLUSH_DELAY_FACTOR } else { 1 };
            Some(Due::after_batch(due, start + Duration::from_secs(second), FLUSH_DELAY, delays_max))
        });
        Some((due?.at - start).as_secs())
    }

    #[test]
    fn batches_postpone_a_flush_up_to_a_limit_unless_one_is_urgent() {
        assert_eq!(due_after(&[false; 3]), Some(3));
        assert_eq!(due_after(&[true; 10]), Some(15));
        assert_eq!(due_after(&[true; 30]), Some(30));
        assert_eq!(due_after(&[true, false, true, true]), Some(4));
    }
}
