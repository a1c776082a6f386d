//! Where messages spent their time, according to the nodes (docs/operate/latency.md).

use std::collections::BTreeMap;
use std::io::Cursor;

use anyhow::{Context, Result, anyhow};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use hdrhistogram::Histogram;
use hdrhistogram::serialization::Deserializer;
use hdrhistogram::serialization::interval_log::{IntervalLogIterator, LogEntry};

use crate::http;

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
        let mut file = Vec::new();
        let mut serializer = V2DeflateSerializer::new();
        let mut writer = IntervalLogWriterBuilder::new()
            .begin_log_with(&mut file, &mut serializer)
            .expect("memory takes it");
        let mut histogram = Histogram::<u64>::new(2).expect("two digits are allowed");
        values_ms.iter().for_each(|ms| histogram.record(ms * 1_000_000).expect("it grows"));
        let zero = Duration::ZERO;
        let tag = Tag::new("decode.quic");
        writer.write_histogram(&histogram, zero, zero, tag).expect("memory takes it");
        drop(writer);
        file
    }

    #[test]
    fn the_time_between_two_downloads_is_their_difference() {
        let mut before = Stages::default();
        let mut after = Stages::default();
        before.add(&log(&[1])).expect("sound");
        for node in [&[1, 5][..], &[7]] {
            after.add(&log(node)).expect("sound");
        }
        let between = after.since(&before).expect("the later log has everything");
        let decode = between.get("decode.quic").expect("it has values");
        assert_eq!((decode.len(), (decode.mean() / 1e6).round()), (2, 6.0));
    }
}
