//! The log thread.

use std::collections::BTreeMap;
use std::io;
use std::sync::{Arc, Mutex, PoisonError};
use std::thread::JoinHandle;
use std::time::Instant;

use crossbeam_channel::{Receiver, Select, Sender, TrySendError, bounded};
use throng_runtime::Clock;
use throng_runtime::latency::{Latencies, PUBLISH_EVERY, Recorder, Stage, ThreadKind};
use throng_storage_core::entry::Mark;
use throng_storage_core::groups::PersistToken;
use throng_storage_core::log::{Generation, Job, Record, Writer};
use throng_wire::ids::ShardId;

use super::committer::Committer;
use super::disk::LogDisk;
use super::reader::LogReader;
use crate::limits::{LOG_QUEUE_MAX, OVER_BUDGET_PATIENCE};
use crate::lock::DataLock;
use crate::report::{Cause, Report, SubmitError, guarded};

/// The write end of the log, which passes group commits to the log thread. Dropping it completes the queue.
pub struct LogWriter {
    jobs: Option<Sender<Job>>,
    thread: Option<JoinHandle<()>>,
    /// Truncations that were not sent yet, the newest one per group. They are sent with the next job.
    unsent: Mutex<BTreeMap<ShardId, Mark>>,
}

/// The initial state of the log thread.
pub(crate) struct Start {
    pub(crate) writer: Writer,
    pub(crate) reader: LogReader,
    pub(crate) budget_bytes: u64,
    pub(crate) lock: Arc<DataLock>,
    pub(crate) latencies: Latencies,
}

impl LogWriter {
    /// Starts the log thread. `make` creates the disk on that thread, because an io_uring belongs to one thread.
    pub(crate) fn start<D: LogDisk>(
        start: Start,
        make: impl FnOnce() -> io::Result<D> + Send + 'static,
        report: impl FnMut(Report<PersistToken>) + Send + 'static,
    ) -> io::Result<Self> {
        let (jobs, queue) = bounded(LOG_QUEUE_MAX);
        let thread = std::thread::Builder::new().name("throng-log".to_owned()).spawn(move || {
            let Start { writer, reader, budget_bytes, lock: _held, latencies } = start;
            // Declared here so that it is dropped after a failure is reported. Closing the disk may wait for a segment
            // that is being prepared.
            let mut committer = None;
            let committer = &mut committer;
            guarded("log", report, move |report| {
                let disk = make().map_err(Cause::OpenDisk)?;
                let committer = committer.insert(Committer::new(writer, disk, reader));
                run(committer, budget_bytes, &queue, &mut latencies.recorder(ThreadKind::Log), report)
            });
        })?;
        Ok(Self { jobs: Some(jobs), thread: Some(thread), unsent: Mutex::default() })
    }

    /// Queues a group commit. Once it is durable, its token or a higher one is reported.
    ///
    /// # Errors
    /// [`SubmitError`]. In either case, nothing more will become durable.
    pub fn submit(&self, token: PersistToken, records: Vec<Record>) -> Result<(), SubmitError> {
        let truncations = std::mem::take(&mut *self.unsent());
        self.send(Job { token: Some(token), records, truncations, purge: None })
    }

    /// Reports that the entries through each mark's index are no longer needed. They are dropped from memory at once.
    /// On disk this becomes durable later, when the oldest segments contain no other entries and are recycled. So a
    /// crash may bring dropped entries back, but never loses others. Marks that the log has already passed are ignored.
    /// A mark whose entry is committed but not written here yet takes effect once it is.
    ///
    /// # Errors
    /// [`SubmitError::Stopped`].
    ///
    /// # Panics
    /// If a mark resets its group's log. Submit such a mark in a record instead.
    pub fn truncate(&self, marks: Vec<(ShardId, Mark)>) -> Result<(), SubmitError> {
        assert!(marks.iter().all(|(_, mark)| !mark.reset), "a truncation drops no entry behind it");
        let mut unsent = self.unsent();
        unsent.extend(marks);
        let jobs = self.jobs.as_ref().ok_or(SubmitError::Stopped)?;
        // Leave half of the queue to group commits, for which a full queue means that the thread is dead.
        if jobs.len() >= LOG_QUEUE_MAX / 2 {
            return Ok(());
        }
        let truncations = std::mem::take(&mut *unsent);
        self.send(Job { truncations, ..Job::default() })
    }

    /// Asks the log to stop writing to the segments before `end`, and to remove their files once all their entries are
    /// truncated. `end` comes from [`LogReader::next_segment`]. A busy log ignores the request, so repeat it until
    /// [`LogReader::is_purged`] returns true.
    pub fn purge(&self, end: Generation) {
        if self.jobs.as_ref().is_some_and(|jobs| jobs.len() < LOG_QUEUE_MAX / 2) {
            // A thread that has stopped has reported the reason.
            let _sent = self.send(Job { purge: Some(end), ..Job::default() });
        }
    }

    fn unsent(&self) -> std::sync::MutexGuard<'_, BTreeMap<ShardId, Mark>> {
        self.unsent.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn send(&self, job: Job) -> Result<(), SubmitError> {
        let jobs = self.jobs.as_ref().ok_or(SubmitError::Stopped)?;
        jobs.try_send(job).map_err(|error| match error {
            TrySendError::Full(_) => SubmitError::Full,
            TrySendError::Disconnected(_) => SubmitError::Stopped,
        })
    }
}

impl Drop for LogWriter {
    fn drop(&mut self) {
        self.jobs = None;
        if let Some(thread) = self.thread.take() {
            // Any panic was already reported as `Fatal`.
            let _ended = thread.join();
        }
    }
}

fn run<D: LogDisk>(
    committer: &mut Committer<D>,
    budget_bytes: u64,
    queue: &Receiver<Job>,
    recorder: &mut Recorder,
    report: &mut impl FnMut(Report<PersistToken>),
) -> Result<(), Cause> {
    let mut over = None;
    let clock = Clock::new();
    while let Some(first) = next_job(queue, recorder, clock) {
        let jobs = std::iter::once(first).chain(queue.try_iter()).take(LOG_QUEUE_MAX);
        let began = clock.now();
        committer.run(jobs, |token, records| {
            if !records.is_empty() {
                let now = clock.now();
                recorder.record(Stage::LogSync, now.since(began), 1);
                recorder
                    .record_size(Stage::LogBatch, records.iter().map(|record| record.entries.len()).sum());
                recorder.publish(now);
            }
            report(Report::Durable(token));
        })?;
        let live_bytes = committer.live_bytes();
        if lasts(&mut over, live_bytes > budget_bytes, Instant::now()) {
            tracing::warn!(
                live_bytes,
                budget_bytes,
                "the log stays beyond its budget: entries are still needed"
            );
        }
    }
    Ok(())
}

/// Waits for the next job. If none comes for a while, passes on the latest measurements first.
fn next_job(queue: &Receiver<Job>, recorder: &mut Recorder, clock: Clock) -> Option<Job> {
    // `recv` yields four times before it sleeps. A selection sleeps at once.
    let mut select = Select::new();
    select.recv(queue);
    let selected = select.select_timeout(PUBLISH_EVERY).unwrap_or_else(|_| {
        recorder.publish(clock.now());
        select.select()
    });
    selected.recv(queue).ok()
}

/// Returns true once each time the log has exceeded its budget for [`OVER_BUDGET_PATIENCE`]. `over` holds the time
/// since when it has, and whether that was reported.
fn lasts(over: &mut Option<(Instant, bool)>, is_over: bool, now: Instant) -> bool {
    if !is_over {
        *over = None;
        return false;
    }
    let (since, is_reported) = over.get_or_insert((now, false));
    let is_due = now.duration_since(*since) >= OVER_BUDGET_PATIENCE;
    is_due && !core::mem::replace(is_reported, is_due)
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    #[test]
    fn a_log_that_is_soon_within_its_budget_again_is_no_warning_and_one_that_stays_beyond_is_one() {
        let begin = Instant::now();
        let mut over = None;
        let mut lasts = |after: Duration, is_over| lasts(&mut over, is_over, begin + after);
        let second = Duration::from_secs(1);
        let patience = OVER_BUDGET_PATIENCE;
        assert!(!lasts(Duration::ZERO, true) && !lasts(second, false));
        assert!(!lasts(patience, true) && !lasts(2 * patience - second, true));
        assert!(lasts(2 * patience, true) && !lasts(3 * patience, true), "once");
    }
}
