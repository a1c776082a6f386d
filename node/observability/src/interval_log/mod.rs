//! Writes the histograms of each interval to `.hlog` files, on a separate thread.

mod files;

use std::collections::BTreeMap;
use std::hash::{BuildHasher, RandomState};
use std::io;
use std::sync::LazyLock;
use std::time::{Duration, Instant};

use crossbeam_channel::{Receiver, RecvTimeoutError, Sender, bounded};
use hdrhistogram::Histogram;
use throng_runtime::latency::{Latencies, Stage, ThreadKind};
use throng_runtime::unix_millis;

use self::files::Files;
use crate::settings::IntervalLogSettings;

/// How long the shutdown waits for the last interval, in case the disk hangs.
const STOP_WAIT: Duration = Duration::from_secs(5);

/// Minimum time between two log lines about failed writes.
const WARN_EVERY: Duration = Duration::from_secs(60);

/// A comment that names this process in all its logs. With it, `throng-loadgen merge` tells overlapping logs of one node from
/// those of nodes that have started together.
pub(crate) static SOURCE: LazyLock<String> =
    LazyLock::new(|| format!("[Source: {:016x}]", RandomState::new().hash_one(())));

type Histograms = BTreeMap<(Stage, ThreadKind), Histogram<u64>>;

/// The values measured between two times.
struct Interval {
    from_unix_ms: u64,
    length: Duration,
    /// None of them is empty.
    histograms: Histograms,
}

/// The handle of the thread. Neither channel carries messages: each side drops its sender.
pub struct IntervalLog {
    stop: Sender<()>,
    stopped: Receiver<()>,
}

impl IntervalLog {
    /// Starts the thread. The loops have been measuring since `started`.
    ///
    /// # Errors
    /// The system cannot start a thread.
    pub fn start(
        settings: &IntervalLogSettings,
        loops: Vec<Latencies>,
        started: Instant,
    ) -> io::Result<Self> {
        let (stop, stopping) = bounded(0);
        let (running, stopped) = bounded::<()>(0);
        let from_unix_ms = unix_millis().saturating_sub(started.elapsed().as_millis() as u64);
        let files = Files::new(settings);
        let every = settings.interval;
        let writer = Writer { files, loops, written: Histograms::new(), from: started, from_unix_ms };
        std::thread::Builder::new().name("interval-log".into()).spawn(move || {
            writer.run(every, &stopping);
            drop(running);
        })?;
        Ok(Self { stop, stopped })
    }

    /// Writes the last interval. Call this after the loops have ended.
    pub fn stop(self) {
        drop(self.stop);
        let _ = self.stopped.recv_timeout(STOP_WAIT);
    }
}

struct Writer {
    files: Files,
    loops: Vec<Latencies>,
    /// The totals at the end of the last interval that was written.
    written: Histograms,
    /// When that interval ended.
    from: Instant,
    from_unix_ms: u64,
}

impl Writer {
    fn run(mut self, every: Duration, stopping: &Receiver<()>) {
        let mut warned: Option<Instant> = None;
        loop {
            let is_last = stopping.recv_timeout(every) != Err(RecvTimeoutError::Timeout);
            if let Err(error) = self.write()
                && warned.is_none_or(|at| at.elapsed() >= WARN_EVERY)
            {
                warned = Some(Instant::now());
                tracing::warn!(%error, "cannot write to latency.log_dir");
            }
            if is_last {
                return;
            }
        }
    }

    /// Ends the interval. If it cannot be written, it continues, so that the next attempt includes its values.
    fn write(&mut self) -> io::Result<()> {
        let mut totals = Histograms::new();
        self.loops.iter().for_each(|latencies| latencies.add_to(&mut totals));
        let now = Instant::now();
        let now_unix_ms = unix_millis();
        let histograms = difference(&totals, &self.written);
        self.files.append(&Interval {
            from_unix_ms: self.from_unix_ms,
            length: now - self.from,
            histograms,
        })?;
        self.written = totals;
        self.from = now;
        self.from_unix_ms = now_unix_ms;
        Ok(())
    }
}

/// Returns the values that were added to the totals since `before`.
fn difference(totals: &Histograms, before: &Histograms) -> Histograms {
    let mut added = totals.clone();
    added.retain(|place, histogram| {
        if let Some(before) = before.get(place) {
            histogram.subtract(before).expect("totals only grow");
        }
        !histogram.is_empty()
    });
    added
}
