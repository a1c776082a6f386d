//! The histograms of all loops of a node, and their form as an interval log of the HdrHistogram tools.

use std::collections::BTreeMap;
use std::io;
use std::time::{Duration, SystemTime};

use hdrhistogram::Histogram;
use hdrhistogram::serialization::V2DeflateSerializer;
use hdrhistogram::serialization::interval_log::{IntervalLogWriterBuilder, Tag};
use throng_runtime::latency::{Latencies, Stage, ThreadKind};

/// The sums of a node's histograms.
#[derive(Debug)]
pub(crate) struct StageTimes(BTreeMap<(Stage, ThreadKind), Histogram<u64>>);

impl StageTimes {
    /// Adds up the histograms of all loops.
    pub(crate) fn of<'a>(loops: impl Iterator<Item = &'a Latencies>) -> Self {
        let mut sum = BTreeMap::new();
        loops.for_each(|latencies| latencies.add_to(&mut sum));
        Self(sum)
    }

    /// Returns the histograms of a quantity, one for each kind of loop that has measured it.
    pub(super) fn by_loop(&self, stage: Stage) -> impl Iterator<Item = (ThreadKind, &Histogram<u64>)> {
        let of_stage = self.0.iter().filter(move |((other, _), _)| *other == stage);
        of_stage.map(|((_, part), histogram)| (*part, histogram))
    }

    /// Returns everything measured since the start of the node, with a tag such as `decode.quic`. Times are in
    /// nanoseconds.
    ///
    /// # Errors
    /// Never in practice, since it writes to memory.
    pub(crate) fn log(&self, uptime: Duration) -> io::Result<Vec<u8>> {
        let mut log = Vec::new();
        let mut serializer = V2DeflateSerializer::new();
        let started = SystemTime::now() - uptime;
        let mut writer = IntervalLogWriterBuilder::new()
            .add_comment("throng; times in nanoseconds, since the start of the node")
            .add_comment(&crate::interval_log::SOURCE)
            .with_start_time(started)
            .with_base_time(started)
            .with_max_value_divisor(1e6)
            .begin_log_with(&mut log, &mut serializer)?;
        for ((stage, part), histogram) in &self.0 {
            let tag = format!("{}.{}", stage.info().name, part.name());
            let tag = Tag::new(&tag).expect("names have no commas and spaces");
            writer
                .write_histogram(histogram, Duration::ZERO, uptime, Some(tag))
                .map_err(|error| io::Error::other(format!("{error:?}")))?;
        }
        drop(writer);
        Ok(log)
    }
}
