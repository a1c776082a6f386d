//! Latency histograms, corrected and uncorrected.

use std::fmt::Write;
use std::time::Duration;

use hdrhistogram::Histogram;
use serde::Serialize;

/// Largest value in a histogram: one hour. Three significant digits give a resolution of 1 µs at 1 ms.
const MAX_NANOS: u64 = 3_600_000_000_000;

/// Percentiles in tables and reports.
pub(crate) const PERCENTILES: [(f64, &str); 8] = [
    (50.0, "p50"),
    (75.0, "p75"),
    (90.0, "p90"),
    (99.0, "p99"),
    (99.9, "p99.9"),
    (99.99, "p99.99"),
    (99.999, "p99.999"),
    (100.0, "max"),
];

/// Histograms for one kind of latency.
pub(crate) struct Latency {
    /// Measured from the intended send time.
    corrected: Histogram<u64>,
    /// Measured from the actual send time.
    uncorrected: Histogram<u64>,
    /// Corrected latency since the last interval.
    interval: Histogram<u64>,
}

/// All values of one kind of latency.
#[derive(Debug)]
pub(crate) struct Histograms {
    pub(crate) corrected: Histogram<u64>,
    pub(crate) uncorrected: Histogram<u64>,
}

/// Latency in milliseconds at each percentile. The fields are part of the JSON report.
#[derive(Clone, Debug, Default, Serialize)]
pub(crate) struct Summary {
    /// Number of measured values.
    pub(crate) count: u64,
    /// Mean, in milliseconds.
    pub(crate) mean_ms: f64,
    /// Percentiles, in milliseconds.
    pub(crate) p50_ms: f64,
    pub(crate) p90_ms: f64,
    pub(crate) p99_ms: f64,
    pub(crate) p999_ms: f64,
    pub(crate) p9999_ms: f64,
    pub(crate) max_ms: f64,
}

impl Latency {
    pub(crate) fn new() -> Self {
        Self { corrected: empty_histogram(), uncorrected: empty_histogram(), interval: empty_histogram() }
    }

    pub(crate) fn record(&mut self, corrected: Duration, uncorrected: Duration) {
        self.corrected.saturating_record(nanos(corrected));
        self.interval.saturating_record(nanos(corrected));
        self.uncorrected.saturating_record(nanos(uncorrected));
    }

    pub(crate) fn corrected(&self) -> Summary {
        summary(&self.corrected)
    }

    pub(crate) fn uncorrected(&self) -> Summary {
        summary(&self.uncorrected)
    }

    pub(crate) fn histograms(&self) -> Histograms {
        Histograms { corrected: self.corrected.clone(), uncorrected: self.uncorrected.clone() }
    }

    /// Passes on the values since the last call, and clears them.
    pub(crate) fn take_interval(&mut self, take: impl FnOnce(&Histogram<u64>)) {
        take(&self.interval);
        self.interval.reset();
    }

    /// Summary of the current interval, such as `p50 0.80 ms p99 2.10 ms`.
    pub(crate) fn interval_line(&self) -> String {
        if self.interval.is_empty() {
            return "-".into();
        }
        let at = |percentile| ms(self.interval.value_at_percentile(percentile));
        format!("p50 {:.2} ms p99 {:.2} ms", at(50.0), at(99.0))
    }

    /// Formats the percentile table.
    pub(crate) fn table(&self, title: &str) -> String {
        let mut text = format!("{title} ({} measured)\n", self.corrected.len());
        let _ = writeln!(text, "  {:<8} {:>14} {:>14}", "", "corrected ms", "uncorrected ms");
        for (percentile, name) in PERCENTILES {
            let c = self.corrected.value_at_percentile(percentile);
            let u = self.uncorrected.value_at_percentile(percentile);
            let _ = writeln!(text, "  {name:<8} {:>14.3} {:>14.3}", ms(c), ms(u));
        }
        text
    }
}

pub(crate) fn empty_histogram() -> Histogram<u64> {
    Histogram::new_with_max(MAX_NANOS, 3).expect("the bounds are constants that fit")
}

pub(crate) fn summary(histogram: &Histogram<u64>) -> Summary {
    let at = |percentile| ms(histogram.value_at_percentile(percentile));
    Summary {
        count: histogram.len(),
        mean_ms: histogram.mean() / 1e6,
        p50_ms: at(50.0),
        p90_ms: at(90.0),
        p99_ms: at(99.0),
        p999_ms: at(99.9),
        p9999_ms: at(99.99),
        max_ms: at(100.0),
    }
}

fn nanos(duration: Duration) -> u64 {
    u64::try_from(duration.as_nanos()).unwrap_or(MAX_NANOS).min(MAX_NANOS)
}

pub(crate) fn ms(nanos: u64) -> f64 {
    nanos as f64 / 1e6
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stall_shows_in_the_corrected_figures_only() {
        let mut latency = Latency::new();
        for _ in 0..90 {
            latency.record(Duration::from_millis(1), Duration::from_millis(1));
        }
        for late_ms in 0..10 {
            latency.record(Duration::from_millis(100 * late_ms), Duration::from_millis(1));
        }
        assert!(latency.corrected().p99_ms > 700.0 && latency.uncorrected().p99_ms < 1.1);
        assert!(latency.table("ack").contains("p99.9"));
    }
}
