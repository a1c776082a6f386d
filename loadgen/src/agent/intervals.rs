//! Merges the intervals of all agents into one histogram for each second and kind of latency.
//!
//! Times count from the start of an agent's job, and all jobs start together. So the agents' clocks need not agree.

use std::collections::BTreeMap;
use std::time::Duration;

use anyhow::Context;
use hdrhistogram::Histogram;
use throng_runtime::errln;

use crate::hlog::{Interval, Stream, Totals};
use crate::latency::{empty_histogram, summary};
use crate::timeline::Timeline;
use crate::units::{count, millis};

const KINDS: [&str; 3] = ["ack", "deliver", "read"];

/// A second is closed this long after its start, which limits the open histograms. An interval that arrives later
/// becomes an additional line of the log.
const OPEN_SECONDS: u64 = 3;

pub(super) struct Intervals {
    open: BTreeMap<(u64, &'static str), Histogram<u64>>,
    pub(super) timeline: Timeline,
    pub(super) hlog: Option<Stream>,
    pub(super) is_quiet: bool,
}

impl Intervals {
    pub(super) fn new(hlog: Option<Stream>, is_quiet: bool) -> Self {
        Self { open: BTreeMap::new(), timeline: Timeline::default(), hlog, is_quiet }
    }

    /// Adds a line of an agent's log to the second that contains its middle. Returns its period, if any.
    pub(super) fn add(
        &mut self,
        line: &str,
        elapsed: Duration,
    ) -> anyhow::Result<Option<(Duration, Duration)>> {
        let mut interval = Totals::default();
        interval.read(line.as_bytes())?;
        let Some((from, to)) = interval.span else { return Ok(None) };
        let second = (from / 2 + to / 2).min(elapsed).as_secs();
        for (tag, histogram) in interval.by_tag {
            let kind =
                KINDS.into_iter().find(|kind| *kind == tag).context("it sent an unknown kind of latency")?;
            let sum = self.open.entry((second, kind)).or_insert_with(empty_histogram);
            sum.add(histogram).context("it sent an invalid histogram")?;
        }
        Ok(Some((from, to)))
    }

    /// Passes on the seconds that are complete after `elapsed`.
    pub(super) fn close(&mut self, elapsed: Duration) {
        while let Some(first) = self.open.first_entry()
            && first.key().0 + OPEN_SECONDS <= elapsed.as_secs()
        {
            let ((second, kind), histogram) = first.remove_entry();
            let from = Duration::from_secs(second);
            let length = Duration::from_secs(1);
            if kind == "ack" && !self.is_quiet {
                let acks = summary(&histogram);
                let [p50, p99] = [acks.p50_ms, acks.p99_ms].map(millis);
                errln!("{second:>5}s  {} acks  p50 {p50}  p99 {p99}", count(acks.count));
            }
            self.timeline.add(kind, from, from + length, &histogram);
            if let Some(hlog) = &mut self.hlog {
                hlog.add(Interval { tag: kind.into(), from, length, histogram });
            }
        }
    }

    pub(super) fn finish(&mut self) {
        self.close(Duration::MAX);
        self.timeline.finish();
    }
}
