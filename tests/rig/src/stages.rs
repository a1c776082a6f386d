//! Where messages spent their time, according to the nodes (docs/operate/latency.md).

use std::collections::BTreeMap;
use std::io::Cursor;

use anyhow::{Context, Result, anyhow};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use hdrhistogram::Histogram;
use hdrhistogram::serialization::Deserializer;
use hdrhistogram::serialization::interval_log::{IntervalLogIterator, LogEntry};
use serde_json::{Value, json};

use crate::http;
use crate::table::{grouped, markdown};

/// The stages in the order of the documentation.
const ORDER: [&str; 15] = [
    "decode",
    "link",
    "router_queue",
    "propose",
    "local_sync",
    "quorum",
    "apply",
    "fan_out",
    "gateway_queue",
    "socket_write",
    "message",
    "delivery",
    "loop_delay",
    "log_sync",
    "log_batch",
];

/// Histograms by stage and loop, such as `decode.websocket`, added up over all nodes.
#[derive(Default)]
pub struct Stages(BTreeMap<String, Histogram<u64>>);

impl Stages {
    /// Fetches the histograms of the nodes with these operations addresses.
    pub fn fetch<'a>(nodes: impl IntoIterator<Item = &'a str>) -> Result<Self> {
        let mut stages = Self::default();
        for ops in nodes {
            stages.add(http::get(ops, "/latency.hlog")?.body.as_bytes()).context("latency log")?;
        }
        Ok(stages)
    }

    /// Adds the log of a node.
    fn add(&mut self, log: &[u8]) -> Result<()> {
        for entry in IntervalLogIterator::new(log) {
            let LogEntry::Interval(interval) = entry.map_err(|error| anyhow!("{error:?}"))? else { continue };
            let Some(tag) = interval.tag() else { continue };
            let histogram = decode(interval.encoded_histogram())?;
            let sum =
                self.0.entry(tag.as_str().to_owned()).or_insert_with(|| Histogram::new_from(&histogram));
            sum.add(histogram)?;
        }
        Ok(())
    }

    /// Returns the histogram with this tag.
    pub fn get(&self, tag: &str) -> Option<&Histogram<u64>> {
        self.0.get(tag)
    }

    /// Removes what was measured before.
    pub fn since(mut self, before: &Self) -> Result<Self> {
        for (tag, histogram) in &mut self.0 {
            if let Some(before) = before.0.get(tag) {
                histogram.subtract(before).with_context(|| tag.to_owned())?;
            }
        }
        self.0.retain(|_, histogram| !histogram.is_empty());
        Ok(self)
    }

    fn ordered(&self) -> impl Iterator<Item = (&String, &Histogram<u64>)> {
        let of_stage =
            |stage: &'static str| self.0.iter().filter(move |(tag, _)| tag.split('.').next() == Some(stage));
        ORDER.into_iter().flat_map(of_stage)
    }

    /// Formats a table. Times are in milliseconds.
    pub fn table(&self) -> String {
        let row = |(tag, histogram): (&String, &Histogram<u64>)| {
            let unit = if tag.starts_with("log_batch") { 1.0 } else { 1e6 };
            let at = |percentile| histogram.value_at_percentile(percentile) as f64 / unit;
            let figures = [histogram.mean() / unit, at(50.0), at(99.0), at(99.9), at(100.0)];
            let figures = figures.map(|figure| format!("{figure:.2}"));
            [tag.clone(), grouped(histogram.len() as f64)].into_iter().chain(figures).collect()
        };
        let rows: Vec<Vec<String>> = self.ordered().map(row).collect();
        markdown(&["stage", "count", "mean", "p50", "p99", "p99.9", "max"], &rows)
    }

    /// Mean and p99 of each stage in milliseconds, for the result file.
    pub fn json(&self) -> Value {
        let of = |(tag, histogram): (&String, &Histogram<u64>)| {
            let unit = if tag.starts_with("log_batch") { 1.0 } else { 1e6 };
            let rounded = |value: f64| (value / unit * 1e3).round() / 1e3;
            let p99 = rounded(histogram.value_at_percentile(99.0) as f64);
            (tag.clone(), json!([rounded(histogram.mean()), p99]))
        };
        self.ordered().map(of).collect::<serde_json::Map<_, _>>().into()
    }
}

/// Decodes a histogram of an interval log.
pub fn decode(encoded: &str) -> Result<Histogram<u64>> {
    Ok(Deserializer::new().deserialize(&mut Cursor::new(STANDARD.decode(encoded)?))?)
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use hdrhistogram::serialization::V2DeflateSerializer;
    use hdrhistogram::serialization::interval_log::{IntervalLogWriterBuilder, Tag};

    use super::*;

    fn log(values_ms: &[u64]) -> Vec<u8> {
        let (mut file, mut serializer) = (Vec::new(), V2DeflateSerializer::new());
        let mut writer = IntervalLogWriterBuilder::new()
            .begin_log_with(&mut file, &mut serializer)
            .expect("memory takes it");
        let mut histogram = Histogram::<u64>::new(2).expect("two digits are allowed");
        values_ms.iter().for_each(|ms| histogram.record(ms * 1_000_000).expect("it grows"));
        let (zero, tag) = (Duration::ZERO, Tag::new("decode.quic"));
        writer.write_histogram(&histogram, zero, zero, tag).expect("memory takes it");
        drop(writer);
        file
    }

    #[test]
    fn the_time_between_two_downloads_is_their_difference() {
        let (mut before, mut after) = (Stages::default(), Stages::default());
        before.add(&log(&[1])).expect("sound");
        for node in [&[1, 5][..], &[7]] {
            after.add(&log(node)).expect("sound");
        }
        let between = after.since(&before).expect("the later log has everything");
        let row = between.table().lines().last().map(str::to_owned).expect("a row");
        assert!(row.starts_with("| decode.quic | 2 | 6.0"), "{row}");
    }
}
