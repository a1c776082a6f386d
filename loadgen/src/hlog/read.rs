//! Reads logs and adds their intervals by tag.

use std::collections::BTreeMap;
use std::time::Duration;

use anyhow::{Context, bail};
use hdrhistogram::Histogram;

use super::parse::{Line, logs};

/// Number of different tags. A node has about 50, and the generator 3.
const TAGS_MAX: usize = 1024;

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
        logs(str::from_utf8(log)?)?.iter().flat_map(|log| &log.lines).try_for_each(|line| self.add_line(line))
    }

    pub(crate) fn add_line(&mut self, line: &Line<'_>) -> anyhow::Result<()> {
        self.add(line.tag, &line.histogram(1)?)?;
        let [from, to] =
            [line.from_ms, line.to_ms()].map(|ms| Duration::from_millis(ms.try_into().unwrap_or(0)));
        self.span = Some(self.span.map_or((from, to), |(first, last)| (first.min(from), last.max(to))));
        Ok(())
    }

    /// Adds a histogram. The sum has the finest resolution of its parts, so their order does not matter.
    pub(crate) fn add(&mut self, tag: &str, histogram: &Histogram<u64>) -> anyhow::Result<()> {
        if self.by_tag.len() >= TAGS_MAX && !self.by_tag.contains_key(tag) {
            bail!("there are more than {TAGS_MAX} tags");
        }
        let failure = || format!("cannot add the histograms of {tag}");
        let sum = self.by_tag.entry(tag.into()).or_insert_with(|| Histogram::new_from(histogram));
        let lowest = sum.low().min(histogram.low());
        let digits = sum.sigfig().max(histogram.sigfig());
        if (lowest, digits) != (sum.low(), sum.sigfig()) {
            let coarse = std::mem::replace(sum, Histogram::new_with_bounds(lowest, 2 * lowest, digits)?);
            sum.auto(true);
            sum.add(coarse).with_context(failure)?;
        }
        sum.auto(true);
        sum.add(histogram).with_context(failure)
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
