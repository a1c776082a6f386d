//! Periods of a run, with latency, CPU time and loopback traffic.

use std::time::Duration;

use anyhow::{Result, anyhow};
use hdrhistogram::Histogram;
use hdrhistogram::serialization::interval_log::{IntervalLogIterator, LogEntry};
use throng_rig::stages::decode;
use throng_rig::usage::{cpu_seconds, loopback_bytes, sync_floor_us};
use throng_rig::wait::unix_ms;

use super::load::Load;
use crate::cluster::Cluster;

/// Counters at a point in time.
pub(super) struct Moment {
    unix_ms: u64,
    /// CPU seconds of the generator, followed by those of each running node.
    cpu: Vec<f64>,
    loopback: u64,
    /// Duration of a synced write of one block just before, in microseconds.
    floor_us: f64,
}

impl Moment {
    pub(super) fn now(cluster: &Cluster, load: &Load) -> Result<Self> {
        let floor_us = sync_floor_us(&cluster.folder)?;
        let cpu =
            [cpu_seconds(load.pid())].into_iter().chain(cluster.cpu_seconds()).collect::<Result<_>>()?;
        Ok(Self { unix_ms: unix_ms(), cpu, loopback: loopback_bytes(), floor_us })
    }
}

/// The period between two points in time.
pub(super) struct Window {
    pub(super) from: Moment,
    pub(super) until: Moment,
}

impl Window {
    pub(super) fn length(&self) -> Duration {
        Duration::from_millis(self.until.unix_ms - self.from.unix_ms)
    }

    /// Number of cores used by the generator and by each node. A node that started during the window counts from its
    /// start.
    pub(super) fn cores(&self) -> Vec<f64> {
        let before = self.from.cpu.iter().copied().chain(std::iter::repeat(0.0));
        let seconds = self.length().as_secs_f64().max(0.001);
        self.until.cpu.iter().zip(before).map(|(until, from)| (until - from) / seconds).collect()
    }

    /// Duration of a synced write of one block at the beginning and the end, in microseconds.
    pub(super) fn floors_us(&self) -> [f64; 2] {
        [self.from.floor_us, self.until.floor_us]
    }

    /// Number of bytes transferred over loopback.
    pub(super) fn loopback(&self) -> f64 {
        self.until.loopback.saturating_sub(self.from.loopback) as f64
    }

    /// Latency of all seconds that overlap the window, so that a stall at its edge counts too.
    pub(super) fn latency(&self, intervals: &[Interval]) -> Histogram<u64> {
        let touched = |interval: &&Interval| {
            interval.from_ms < self.until.unix_ms && interval.until_ms > self.from.unix_ms
        };
        let mut sum = empty();
        for interval in intervals.iter().filter(touched) {
            sum.add(&interval.latency).expect("the bounds are the same, or the sum grows");
        }
        sum
    }
}

fn empty() -> Histogram<u64> {
    Histogram::new(3).expect("three digits are allowed")
}

/// One second of the generator's interval log.
pub(super) struct Interval {
    from_ms: u64,
    until_ms: u64,
    /// Latency of the acks in that second, in nanoseconds from the intended send time.
    latency: Histogram<u64>,
}

impl Interval {
    /// Parses a log.
    pub(super) fn read(log: &[u8]) -> Result<Vec<Self>> {
        let mut base = Duration::ZERO;
        let mut intervals = Vec::new();
        for entry in IntervalLogIterator::new(log) {
            match entry.map_err(|error| anyhow!("{error:?}"))? {
                LogEntry::BaseTime(time) => base = time,
                LogEntry::StartTime(_) => {}
                LogEntry::Interval(interval) => {
                    let from = base + interval.start_timestamp();
                    intervals.push(Self {
                        from_ms: from.as_millis() as u64,
                        until_ms: (from + interval.duration()).as_millis() as u64,
                        latency: decode(interval.encoded_histogram())?,
                    });
                }
            }
        }
        Ok(intervals)
    }
}

#[cfg(test)]
mod tests {
    use std::time::UNIX_EPOCH;

    use hdrhistogram::serialization::V2DeflateSerializer;
    use hdrhistogram::serialization::interval_log::IntervalLogWriterBuilder;

    use super::*;

    /// Creates a log with one value per second, in milliseconds. It starts 100 s after 1970.
    fn log(values_ms: &[u64]) -> Vec<u8> {
        let mut file = Vec::new();
        let mut serializer = V2DeflateSerializer::new();
        let mut writer = IntervalLogWriterBuilder::new()
            .with_base_time(UNIX_EPOCH + Duration::from_secs(100))
            .begin_log_with(&mut file, &mut serializer)
            .expect("memory takes it");
        for (second, value) in (0..).zip(values_ms) {
            let mut histogram = empty();
            histogram.record(value * 1_000_000).expect("it grows");
            let from = Duration::from_secs(second);
            writer.write_histogram(&histogram, from, Duration::from_secs(1), None).expect("memory takes it");
        }
        drop(writer);
        file
    }

    fn moment(unix_ms: u64, cpu: &[f64]) -> Moment {
        Moment { unix_ms, cpu: cpu.to_vec(), loopback: unix_ms, floor_us: 1.0 }
    }

    #[test]
    fn a_window_has_the_seconds_that_it_touches() {
        let intervals = Interval::read(&log(&[1, 2, 50, 4])).expect("sound");
        let window = Window { from: moment(101_200, &[1.0, 2.0]), until: moment(102_200, &[1.5, 2.0, 0.25]) };
        let latency = window.latency(&intervals);
        assert_eq!((latency.len(), latency.max() / 1_000_000, latency.min() / 1_000_000), (2, 50, 1));
        assert_eq!((window.cores(), window.loopback()), (vec![0.5, 0.0, 0.25], 1000.0));
        assert!(Interval::read(b"nonsense").is_err());
    }
}
