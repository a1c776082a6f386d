//! Reads logs and adds their intervals by tag.

use std::collections::BTreeMap;
use std::time::Duration;

use anyhow::{Context, bail};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use hdrhistogram::Histogram;
use hdrhistogram::serialization::interval_log::{IntervalLogHistogram, IntervalLogIterator, LogEntry};

/// Number of different tags. A node has about 50, and the generator 3.
const TAGS_MAX: usize = 1024;

/// The tag for intervals that have none.
const UNTAGGED: &str = "untagged";

/// The sum of any number of logs.
#[derive(Clone, Debug, Default)]
pub(crate) struct Totals {
    pub(crate) by_tag: BTreeMap<String, Histogram<u64>>,
    /// Start of the first interval and end of the last one, since 1970.
    pub(crate) span: Option<(Duration, Duration)>,
}

impl Totals {
    /// Adds all intervals of a log.
    pub(crate) fn read(&mut self, log: &[u8]) -> anyhow::Result<()> {
        let mut base = Duration::ZERO;
        for entry in IntervalLogIterator::new(log) {
            match entry.ok().context("this is not an HdrHistogram interval log")? {
                LogEntry::BaseTime(time) => base = time,
                LogEntry::StartTime(_) => {}
                LogEntry::Interval(interval) => self.interval(base, &interval)?,
            }
        }
        Ok(())
    }

    fn interval(&mut self, base: Duration, interval: &IntervalLogHistogram<'_>) -> anyhow::Result<()> {
        let bytes = STANDARD.decode(interval.encoded_histogram()).ok();
        let histogram = bytes.and_then(|bytes| super::decode::histogram(&bytes));
        let tag = interval.tag().map_or(UNTAGGED, |tag| tag.as_str());
        self.add(
            tag,
            &histogram
                .with_context(|| format!("a histogram of {tag} is damaged or has more than 3 digits"))?,
        )?;
        let from = base.saturating_add(interval.start_timestamp());
        let to = from.saturating_add(interval.duration());
        self.span = Some(self.span.map_or((from, to), |(first, last)| (first.min(from), last.max(to))));
        Ok(())
    }

    /// Adds a histogram. The sum has the resolution of the first one with this tag.
    pub(crate) fn add(&mut self, tag: &str, histogram: &Histogram<u64>) -> anyhow::Result<()> {
        if self.by_tag.len() >= TAGS_MAX && !self.by_tag.contains_key(tag) {
            bail!("there are more than {TAGS_MAX} tags");
        }
        let sum = self.by_tag.entry(tag.into()).or_insert_with(|| Histogram::new_from(histogram));
        sum.auto(true);
        sum.add(histogram).with_context(|| format!("cannot add the histograms of {tag}"))
    }

    /// Returns what was added after `earlier`, or `None` if a count has fallen.
    pub(crate) fn since(&self, earlier: &Self) -> Option<Self> {
        let mut added = self.clone();
        for (tag, histogram) in earlier.by_tag.iter().filter(|(_, histogram)| !histogram.is_empty()) {
            added.by_tag.get_mut(tag)?.subtract(histogram).ok()?;
        }
        Some(added)
    }
}
