//! Writes a log while the run goes on. A separate thread compresses and writes, so a slow disk delays no send.

use std::fs::File;
use std::io::{self, LineWriter};
use std::path::PathBuf;
use std::sync::mpsc::{self, Receiver, SyncSender, TrySendError};
use std::time::{Duration, SystemTime};

use super::Interval;

/// Number of intervals that may wait for the disk: more than a minute with three tags, and 70 MB at 270 KB each. If
/// the queue is full, the log ends there.
const QUEUE_MAX: usize = 256;

/// Time limit for writing the queued intervals at the end.
const FINISH_MAX: Duration = Duration::from_secs(15);

/// Room for one line, so that it reaches the file in one write.
const LINE_BYTES: usize = 64 * 1024;

/// A log that is being written.
pub(crate) struct Stream {
    /// `None` stands for the end of the log.
    queue: SyncSender<Option<Interval>>,
    result: Receiver<io::Result<()>>,
    has_overflowed: bool,
}

impl Stream {
    /// Starts the thread. It creates the file with the first interval, so a run that fails to start keeps an older log.
    pub(crate) fn start(path: PathBuf) -> io::Result<Self> {
        let started = SystemTime::now();
        let (queue, queued) = mpsc::sync_channel(QUEUE_MAX);
        let (done, result) = mpsc::channel();
        std::thread::Builder::new().name("hlog".into()).spawn(move || {
            let Ok(first) = queued.recv() else { return };
            let intervals = [first].into_iter().chain(queued).map_while(|interval| interval);
            let out = File::create(path).map(|file| LineWriter::with_capacity(LINE_BYTES, file));
            // This only fails if the run has stopped waiting.
            let _ = done.send(out.and_then(|out| super::write(out, super::COMMENT, started, intervals)));
        })?;
        Ok(Self { queue, result, has_overflowed: false })
    }

    /// Queues an interval without blocking. [`Stream::finish`] reports errors.
    pub(crate) fn add(&mut self, interval: Interval) {
        self.send(Some(interval));
    }

    fn send(&mut self, item: Option<Interval>) {
        self.has_overflowed =
            self.has_overflowed || matches!(self.queue.try_send(item), Err(TrySendError::Full(_)));
    }

    /// Waits until all intervals are written.
    pub(crate) fn finish(mut self) -> io::Result<()> {
        self.send(None);
        drop(self.queue);
        match self.result.recv_timeout(FINISH_MAX) {
            Ok(result) if !self.has_overflowed => result,
            _ => Err(io::Error::other("writing is too slow, so the log is incomplete")),
        }
    }
}
