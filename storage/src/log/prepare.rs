//! The thread that prepares the next segment while the current one fills up.

use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use crossbeam_channel::{Receiver, Sender, bounded, select};
use throng_storage_core::log::Generation;

use super::disk::Segment;
use super::files::{AT_ONCE, Between};
use super::make::Maker;
use crate::background;
use crate::limits::{SEGMENT_PATIENCE, SEGMENT_RETRY, ZERO_REST_MAX, ZERO_RESTS};

/// Keeps one prepared segment ahead of the writer.
pub(crate) struct Preparer {
    /// A channel without a buffer. The thread holds the segment until the writer takes it, so there is never more than
    /// one spare.
    ready: Option<Receiver<io::Result<Segment>>>,
    /// Wakes the thread when the start of the log has moved.
    nudge: Option<Sender<()>>,
    shared: Arc<Shared>,
    thread: Option<JoinHandle<()>>,
}

#[derive(Default)]
struct Shared {
    stopped: AtomicBool,
    /// Whether the writer is waiting for the next segment.
    wanted: AtomicBool,
    /// The durable start of the log, as a generation.
    begin: AtomicU64,
    /// Free segments before this generation are removed.
    purge_end: AtomicU64,
    /// The generation of the newest segment that was prepared.
    prepared: AtomicU64,
}

impl Preparer {
    pub(crate) fn start(maker: Maker) -> io::Result<Self> {
        let (sender, ready) = bounded(0);
        let (nudge, nudged) = bounded(1);
        let begin = AtomicU64::new(maker.begin.0);
        let shared = Arc::new(Shared { begin, ..Shared::default() });
        let seen = Arc::clone(&shared);
        let thread = std::thread::Builder::new().name("throng-log-next".to_owned()).spawn(move || {
            background::yield_to_loops();
            run(maker, &seen, &sender, &nudged)
        })?;
        Ok(Self { ready: Some(ready), nudge: Some(nudge), shared, thread: Some(thread) })
    }

    /// Waits for the next segment. An error is final.
    pub(crate) fn next(&mut self) -> io::Result<Segment> {
        let gone = || io::Error::other("the thread that prepares segments has stopped");
        self.shared.wanted.store(true, Ordering::Relaxed);
        self.wake();
        let next = self.ready.as_ref().ok_or_else(gone)?.recv();
        self.shared.wanted.store(false, Ordering::Relaxed);
        next.map_err(|_| gone())?
    }

    fn wake(&self) {
        self.thread.iter().for_each(|thread| thread.thread().unpark());
    }

    /// Reports that the log durably begins at `begin`.
    pub(crate) fn release(&self, begin: Generation) {
        self.shared.begin.store(begin.0, Ordering::Release);
        self.nudge();
    }

    /// Removes the segments before `end` when they are free. Returns whether the segment `end` was prepared.
    pub(crate) fn purge(&self, end: Generation) -> bool {
        self.shared.purge_end.store(end.0, Ordering::Relaxed);
        self.nudge();
        self.shared.prepared.load(Ordering::Relaxed) >= end.0
    }

    fn nudge(&self) {
        // If the channel is full, the thread will check anyway.
        let _nudged = self.nudge.as_ref().map(|nudge| nudge.try_send(()));
    }
}

impl Drop for Preparer {
    fn drop(&mut self) {
        self.shared.stopped.store(true, Ordering::Relaxed);
        self.wake();
        self.ready = None;
        self.nudge = None;
        if let Some(thread) = self.thread.take() {
            // The thread has reported its error, or a panic was printed.
            let _ended = thread.join();
        }
    }
}

impl Shared {
    /// Frees the segments that the log no longer needs.
    fn release(&self, maker: &mut Maker, between: Between<'_>) {
        maker.release(Generation(self.begin.load(Ordering::Acquire)), between);
        maker.remove_before(Generation(self.purge_end.load(Ordering::Relaxed)), between);
    }

    /// Pauses between two chunks. Returns whether the log has stopped.
    fn rest(&self, took: Duration) -> bool {
        // The writer unparks this thread when it needs the segment.
        std::thread::park_timeout(rest_after(took, self.wanted.load(Ordering::Relaxed)));
        self.stopped.load(Ordering::Relaxed)
    }

    /// Like [`Self::rest`]. A writer that waits for the spare also ends the pauses, because this thread holds it.
    fn rest_in_removal(&self, took: Duration) -> bool {
        self.rest(took) || self.wanted.load(Ordering::Relaxed)
    }
}

/// How long to pause after a chunk that took `took`.
fn rest_after(took: Duration, wanted: bool) -> Duration {
    if wanted { Duration::ZERO } else { took.saturating_mul(ZERO_RESTS).min(ZERO_REST_MAX) }
}

/// The thread's main loop. It ends when the writer is gone or has received an error.
fn run(mut maker: Maker, shared: &Shared, ready: &Sender<io::Result<Segment>>, nudged: &Receiver<()>) {
    let stopped = || shared.stopped.load(Ordering::Relaxed);
    let mut failing = None;
    while !stopped() {
        shared.release(&mut maker, AT_ONCE); // there is no spare yet, and the disk may be full
        let ends = match maker.make(&|took| shared.rest(took)) {
            Ok(segment) => {
                failing = None;
                shared.prepared.store(segment.generation.0, Ordering::Relaxed);
                hand_over(&mut maker, segment, shared, ready, nudged)
            }
            Err(_) if stopped() => true,
            Err(error) if !is_full(&error) => {
                complain(&maker, &error);
                let _taken = ready.send(Err(error));
                true
            }
            Err(error) => {
                let since = *failing.get_or_insert_with(|| complain(&maker, &error));
                wait(error, since, ready, nudged)
            }
        };
        if ends {
            return;
        }
    }
}

fn complain(maker: &Maker, error: &io::Error) -> Instant {
    tracing::error!(generation = %maker.next, %error, "cannot prepare the next log segment");
    Instant::now()
}

/// Whether the disk is full. Space may become free again, while all other disk errors are final.
fn is_full(error: &io::Error) -> bool {
    matches!(error.kind(), io::ErrorKind::StorageFull | io::ErrorKind::QuotaExceeded)
}

/// Holds a segment until the writer takes it. Returns whether the writer is gone.
fn hand_over(
    maker: &mut Maker,
    segment: Segment,
    shared: &Shared,
    ready: &Sender<io::Result<Segment>>,
    nudged: &Receiver<()>,
) -> bool {
    loop {
        select! {
            send(ready, Ok(segment)) -> sent => return sent.is_err(),
            recv(nudged) -> nudge => match nudge {
                Ok(()) => shared.release(maker, &|took| shared.rest_in_removal(took)),
                Err(_) => return true,
            },
        }
    }
}

/// Waits after a full disk. The writer still has the current segment and may not need another for a long time, so space
/// may become free again. If the disk stays full and the writer is waiting, the writer gets the error. Returns whether
/// the thread should end.
fn wait(
    error: io::Error,
    since: Instant,
    ready: &Sender<io::Result<Segment>>,
    nudged: &Receiver<()>,
) -> bool {
    let rest: Duration = SEGMENT_RETRY;
    if since.elapsed() < SEGMENT_PATIENCE {
        std::thread::sleep(rest);
        return false;
    }
    select! {
        send(ready, Err(error)) -> _ => true,
        recv(nudged) -> nudge => nudge.is_err(),
        default(rest) => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rests_are_long_and_bounded_and_end_when_the_writer_waits() {
        let chunk = Duration::from_millis(1);
        assert_eq!(rest_after(chunk, false), 8 * chunk);
        assert_eq!(rest_after(Duration::MAX, false), ZERO_REST_MAX);
        assert_eq!(rest_after(chunk, true), Duration::ZERO);
    }

    #[test]
    fn a_waiting_writer_hurries_a_removal_and_does_not_cancel_a_preparation() {
        let shared = Shared::default();
        assert!(!shared.rest_in_removal(Duration::ZERO));
        shared.wanted.store(true, Ordering::Relaxed);
        assert!(shared.rest_in_removal(Duration::ZERO));
        assert!(!shared.rest(Duration::ZERO));
    }
}
