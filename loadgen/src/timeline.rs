//! Latency over time, for the live view and the HTML report.

use std::collections::VecDeque;
use std::time::Duration;

use hdrhistogram::Histogram;
use serde::{Serialize, Serializer};

use crate::latency::{ms, summary};

/// Number of points in a series, about one for each pixel of a chart. A full series merges its points in pairs.
const POINTS_MAX: usize = 512;

/// Number of intervals that the live view shows.
const RECENT_MAX: usize = 30;

/// Shortest period for a point. It is below one second, so that each regular interval gets its own point.
const STEP: Duration = Duration::from_millis(900);

/// All kinds of latency in a run. The JSON report contains their totals.
#[derive(Debug, Default)]
pub(crate) struct Timeline(Vec<Series>);

/// The corrected latency of one kind.
#[derive(Debug)]
pub(crate) struct Series {
    pub(crate) kind: &'static str,
    /// All values of the run.
    pub(crate) total: Histogram<u64>,
    pub(crate) points: Vec<Point>,
    /// The latest intervals, including those without values.
    pub(crate) recent: VecDeque<Point>,
    /// Values that have no point yet, and their period.
    open: Histogram<u64>,
    period: (Duration, Duration),
    step: Duration,
}

/// A summary of a period. Times count from the start of the run.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Point {
    pub(crate) from_s: f64,
    pub(crate) to_s: f64,
    pub(crate) count: u64,
    pub(crate) p50_ms: f64,
    pub(crate) p99_ms: f64,
    pub(crate) max_ms: f64,
}

impl Timeline {
    /// Adds the values of a period.
    pub(crate) fn add(&mut self, kind: &'static str, from: Duration, to: Duration, values: &Histogram<u64>) {
        if self.series(kind).is_none() && !values.is_empty() {
            let total = Histogram::new_from(values);
            let open = Histogram::new_from(values);
            self.0.push(Series {
                kind,
                total,
                points: Vec::new(),
                recent: VecDeque::new(),
                open,
                period: (from, to),
                step: STEP,
            });
        }
        if let Some(series) = self.0.iter_mut().find(|series| series.kind == kind) {
            series.add(from, to, values);
        }
    }

    /// Creates points for the remaining values.
    pub(crate) fn finish(&mut self) {
        self.0.iter_mut().for_each(Series::close_point);
    }

    pub(crate) fn series(&self, kind: &str) -> Option<&Series> {
        self.0.iter().find(|series| series.kind == kind)
    }

    /// The kinds that have values.
    pub(crate) fn all(&self) -> &[Series] {
        &self.0
    }
}

impl Serialize for Timeline {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.0.iter().map(|series| (series.kind, summary(&series.total))))
    }
}

impl Series {
    fn add(&mut self, from: Duration, to: Duration, values: &Histogram<u64>) {
        if self.recent.len() >= RECENT_MAX {
            self.recent.pop_front();
        }
        self.recent.push_back(Point::new((from, to), values));
        if !values.is_empty() {
            self.period = (if self.open.is_empty() { from } else { self.period.0 }, to);
            for sum in [&mut self.total, &mut self.open] {
                sum.add(values).expect("all latencies have the same range");
            }
        }
        if to.saturating_sub(self.period.0) >= self.step {
            self.close_point();
        }
    }

    fn close_point(&mut self) {
        if self.open.is_empty() {
            return;
        }
        if self.points.len() >= POINTS_MAX {
            self.points =
                self.points.chunks(2).filter_map(|pair| pair.iter().copied().reduce(Point::merge)).collect();
            self.step *= 2;
        }
        self.points.push(Point::new(self.period, &self.open));
        self.open.reset();
    }
}

impl Point {
    fn new((from, to): (Duration, Duration), values: &Histogram<u64>) -> Self {
        Self {
            from_s: from.as_secs_f64(),
            to_s: to.as_secs_f64(),
            count: values.len(),
            p50_ms: ms(values.value_at_percentile(50.0)),
            p99_ms: ms(values.value_at_percentile(99.0)),
            max_ms: ms(values.max()),
        }
    }

    pub(crate) fn length_s(&self) -> f64 {
        self.to_s - self.from_s
    }

    pub(crate) fn per_second(&self) -> f64 {
        self.count as f64 / self.length_s().max(0.001)
    }

    /// Percentiles cannot be averaged, so the result has the higher ones.
    fn merge(self, next: Self) -> Self {
        Self {
            from_s: self.from_s,
            to_s: next.to_s,
            count: self.count + next.count,
            p50_ms: self.p50_ms.max(next.p50_ms),
            p99_ms: self.p99_ms.max(next.p99_ms),
            max_ms: self.max_ms.max(next.max_ms),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_run_keeps_every_value_and_its_peak_in_a_limited_number_of_points() {
        let mut timeline = Timeline::default();
        for second in 0..3_001 {
            let mut values = Histogram::new_with_max(1_000, 1).expect("valid");
            values.record(if second == 7 { 30 } else { 1 }).expect("in range");
            timeline.add("ack", Duration::from_secs(second), Duration::from_secs(second + 1), &values);
        }
        timeline.finish();
        let Series { points, total, .. } = timeline.series("ack").expect("it has values");
        assert!((POINTS_MAX / 2..=POINTS_MAX).contains(&points.len()), "{}", points.len());
        assert_eq!((points.iter().map(|point| point.count).sum::<u64>(), total.len()), (3_001, 3_001));
        assert_eq!((points[0].max_ms, points[1].max_ms), (ms(30), ms(1)));
    }
}
