//! Histograms that show where messages spend their time.
//!
//! ```text
//!  loop ── record ──► Recorder: histograms of one thread ── once a second ──► Latencies ──► /metrics, /latency.hlog
//! ```
//!
//! Recording takes no lock. A loop measures with time stamps that it reads anyway, or reads the clock once per turn, and
//! never compares its clock with that of another machine.
//!
//! **Memory.** A histogram takes [`HISTOGRAM_BYTES`] and exists from its first value on. A thread records at most ten
//! quantities, and each exists twice: in the recorder and in the total.

pub mod services;
mod stages;

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, PoisonError, TryLockError};
use std::time::Duration;

use hdrhistogram::Histogram;
use throng_base::Instant;

pub use stages::{MESSAGE_STAGES, STAGES, Stage, StageInfo, ThreadKind, Unit};

/// Longest time in a histogram. Longer ones count as this.
const MAX: Duration = Duration::from_secs(60);

/// Significant digits: values are exact to one percent.
const DIGITS: u8 = 2;

/// Interval at which a recorder passes on its histograms.
pub const PUBLISH_EVERY: Duration = Duration::from_secs(1);

/// Memory of one histogram: 8 bytes for each of its 3,840 ranges of values, rounded up.
pub const HISTOGRAM_BYTES: usize = 32 * 1024;

/// Totals of a loop since its start. Clones share them, and other threads may read them at any time.
#[derive(Clone, Debug, Default)]
pub struct Latencies {
    totals: Arc<Mutex<Totals>>,
    is_off: Arc<AtomicBool>,
}

type Totals = BTreeMap<(Stage, ThreadKind), Histogram<u64>>;

impl Latencies {
    /// Returns a recorder for one thread.
    pub fn recorder(&self, thread: ThreadKind) -> Recorder {
        let totals = Arc::clone(&self.totals);
        let is_on = !self.is_off.load(Ordering::Relaxed);
        Recorder { thread, is_on, own: [const { None }; STAGES.len()], totals, due: Instant::ZERO }
    }

    /// Makes all recorders that are created from now on discard their values.
    pub fn switch_off(&self) {
        self.is_off.store(true, Ordering::Relaxed);
    }

    /// Adds these totals to `sum`.
    pub fn add_to(&self, sum: &mut BTreeMap<(Stage, ThreadKind), Histogram<u64>>) {
        for (place, histogram) in &*self.totals.lock().unwrap_or_else(PoisonError::into_inner) {
            add(sum.entry(*place), histogram);
        }
    }
}

/// Records for one thread.
#[derive(Debug)]
pub struct Recorder {
    thread: ThreadKind,
    is_on: bool,
    /// Values since the last time they were passed on, in the order of [`STAGES`].
    own: [Option<Box<Histogram<u64>>>; STAGES.len()],
    totals: Arc<Mutex<Totals>>,
    /// When to pass them on next.
    due: Instant,
}

impl Recorder {
    /// Whether values are kept. If not, a loop need not measure.
    pub fn is_on(&self) -> bool {
        self.is_on
    }

    /// Records a duration, as often as `count` says.
    pub fn record(&mut self, stage: Stage, duration: Duration, count: u64) {
        self.record_value(stage, duration.min(MAX).as_nanos() as u64, count);
    }

    /// Records a size, for stages with [`Unit::Entries`].
    pub fn record_size(&mut self, stage: Stage, size: usize) {
        self.record_value(stage, size as u64, 1);
    }

    fn record_value(&mut self, stage: Stage, value: u64, count: u64) {
        if count > 0 && self.is_on {
            self.own[stage as usize]
                .get_or_insert_with(|| Box::new(empty()))
                .saturating_record_n(value, count);
        }
    }

    /// Passes on what was recorded if [`PUBLISH_EVERY`] has passed since the last time. If another thread is reading the
    /// totals, this is postponed, so the loop never waits. Call it every turn.
    pub fn publish(&mut self, now: Instant) {
        if now < self.due {
            return;
        }
        let mut totals = match self.totals.try_lock() {
            Ok(totals) => totals,
            Err(TryLockError::Poisoned(poisoned)) => poisoned.into_inner(),
            Err(TryLockError::WouldBlock) => return,
        };
        self.due = now + PUBLISH_EVERY;
        pass_on(self.thread, &mut self.own, &mut totals);
    }
}

/// Passes on the last values when a thread ends, so that the totals are complete at shutdown.
impl Drop for Recorder {
    fn drop(&mut self) {
        pass_on(self.thread, &mut self.own, &mut self.totals.lock().unwrap_or_else(PoisonError::into_inner));
    }
}

fn pass_on(thread: ThreadKind, own: &mut [Option<Box<Histogram<u64>>>], totals: &mut Totals) {
    for (info, own) in STAGES.iter().zip(own) {
        if let Some(own) = own.as_mut().filter(|own| !own.is_empty()) {
            add(totals.entry((info.stage, thread)), own);
            own.reset();
        }
    }
}

fn empty() -> Histogram<u64> {
    Histogram::new_with_max(MAX.as_nanos() as u64, DIGITS).expect("the bounds are constants that fit")
}

fn add(total: Entry<'_, (Stage, ThreadKind), Histogram<u64>>, more: &Histogram<u64>) {
    total.or_insert_with(empty).add(more).expect("all histograms have the same bounds");
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn recorders_pass_on_their_values_once_a_second_and_totals_add_up() {
        let first = Latencies::default();
        let second = Latencies::default();
        let mut a = first.recorder(ThreadKind::Quic);
        let mut b = second.recorder(ThreadKind::Quic);
        let mut now = Instant::from_millis(1);
        let read = || {
            let mut sum = BTreeMap::new();
            first.add_to(&mut sum);
            second.add_to(&mut sum);
            sum.get(&(Stage::Decode, ThreadKind::Quic))
                .map_or((0, 0), |sum| (sum.len(), sum.max() / 1_000_000))
        };
        a.record(Stage::Decode, Duration::from_millis(4), 3);
        b.record(Stage::Decode, Duration::from_millis(1), 1);
        a.publish(now);
        b.publish(now);
        assert_eq!(read(), (4, 4));
        a.record(Stage::Decode, Duration::from_secs(1_000), 1);
        a.publish(now);
        assert_eq!(read(), (4, 4), "the interval has not passed");
        now += PUBLISH_EVERY;
        a.publish(now);
        let (count, longest_ms) = read();
        assert_eq!(count, 5);
        assert!((59_500..=60_500).contains(&longest_ms), "{longest_ms}");
        b.record(Stage::Decode, Duration::from_millis(1), 2);
        drop(b);
        assert_eq!(read().0, 7, "a recorder passes on the rest at its end");
    }

    #[test]
    fn the_table_has_the_order_of_the_variants() {
        assert!(STAGES.iter().enumerate().all(|(place, info)| info.stage as usize == place));
    }

    #[test]
    fn a_histogram_has_a_fixed_size() {
        assert!(empty().distinct_values() * 8 <= HISTOGRAM_BYTES, "{}", empty().distinct_values());
    }
}
