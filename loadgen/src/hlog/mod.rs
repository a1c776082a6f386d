//! Interval logs in the format of the HdrHistogram tools.

mod decode;
mod parse;
mod read;
mod stream;

use std::io::{self, Write};
use std::time::{Duration, SystemTime};

use hdrhistogram::Histogram;
use hdrhistogram::serialization::V2DeflateSerializer;
use hdrhistogram::serialization::interval_log::{IntervalLogWriterBuilder, IntervalLogWriterError, Tag};

pub(crate) use parse::{Line, Log, logs};
pub(crate) use read::Totals;
pub(crate) use stream::Stream;

/// Histograms contain nanoseconds, and the summary column of the log shows milliseconds.
const MAX_VALUE_DIVISOR: f64 = 1e6;

/// The first line of the log of a run.
pub(crate) const COMMENT: &str = "throng-loadgen; corrected latency in nanoseconds";

/// The values of one kind in a period of time.
pub(crate) struct Interval {
    pub(crate) tag: String,
    /// Counts from the start of the log.
    pub(crate) from: Duration,
    pub(crate) length: Duration,
    pub(crate) histogram: Histogram<u64>,
}

/// Writes a log. Each interval is written as soon as the iterator returns it.
pub(crate) fn write(
    mut out: impl Write,
    comment: &str,
    started: SystemTime,
    intervals: impl IntoIterator<Item = Interval>,
) -> io::Result<()> {
    let mut serializer = V2DeflateSerializer::new();
    let mut writer = IntervalLogWriterBuilder::new()
        .add_comment(comment)
        .with_start_time(started)
        .with_base_time(started)
        .with_max_value_divisor(MAX_VALUE_DIVISOR)
        .begin_log_with(&mut out, &mut serializer)?;
    for Interval { tag, from, length, histogram } in intervals {
        writer.write_histogram(&histogram, from, length, Tag::new(&tag)).map_err(|error| match error {
            IntervalLogWriterError::IoError(error) => error,
            other => io::Error::other(other.to_string()),
        })?;
    }
    drop(writer);
    out.flush()
}
