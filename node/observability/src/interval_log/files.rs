//! The files of an interval log: a new one for each process and hour, deleted at a configured age.

use std::path::PathBuf;
use std::time::{Duration, SystemTime};
use std::{fs, io};

use hdrhistogram::serialization::V2DeflateSerializer;
use hdrhistogram::serialization::interval_log::{IntervalLogWriterBuilder, Tag};

use super::{Interval, SOURCE};
use crate::append::append_lines;
use crate::calendar;
use crate::settings::IntervalLogSettings;

const HOUR_MS: u64 = 3_600_000;

/// Histograms contain nanoseconds, and the summary column of the log shows milliseconds.
const MAX_VALUE_DIVISOR: f64 = 1e6;

/// Only files whose names start and end like this are deleted.
const PREFIX: &str = "throng-latency-";
const SUFFIX: &str = ".hlog";

pub(super) struct Files {
    dir: PathBuf,
    keep: Duration,
    /// Start of the current file, Unix milliseconds. The times of its intervals are relative to it.
    base_ms: Option<u64>,
}

impl Files {
    pub(super) fn new(settings: &IntervalLogSettings) -> Self {
        Self { dir: settings.dir.clone(), keep: settings.keep, base_ms: None }
    }

    /// Appends an interval to the file of the hour in which it began.
    pub(super) fn append(&mut self, interval: &Interval) -> io::Result<()> {
        let from_ms = interval.from_unix_ms;
        // The clock may have been set back, and an operator may have removed the file.
        let fits = |base: &u64| *base <= from_ms && base / HOUR_MS == from_ms / HOUR_MS;
        let current = self.base_ms.filter(|base| fits(base) && self.path(*base).exists());
        if current.is_none() {
            fs::create_dir_all(&self.dir)?;
            self.delete_old();
        }
        let base_ms = current.unwrap_or(from_ms);
        append_lines(&self.path(base_ms), &encode(interval, base_ms, current.is_none())?)?;
        self.base_ms = Some(base_ms);
        Ok(())
    }

    /// The process id allows several nodes to share a directory.
    fn path(&self, base_ms: u64) -> PathBuf {
        let time = calendar::timestamp(base_ms).replace([':', '-'], "");
        self.dir.join(format!("{PREFIX}{time}-{}{SUFFIX}", std::process::id()))
    }

    fn delete_old(&self) {
        for entry in fs::read_dir(&self.dir).into_iter().flatten().flatten() {
            let name = entry.file_name();
            let is_ours =
                name.to_str().is_some_and(|name| name.starts_with(PREFIX) && name.ends_with(SUFFIX));
            let age = || entry.metadata().ok()?.modified().ok()?.elapsed().ok();
            if is_ours
                && age().is_some_and(|age| age > self.keep)
                && let Err(error) = fs::remove_file(entry.path())
                && error.kind() != io::ErrorKind::NotFound
            {
                tracing::warn!(%error, file = %entry.path().display(), "cannot delete an old latency log");
            }
        }
    }
}

/// Returns the lines of an interval, after the header of a file if `is_first`.
fn encode(interval: &Interval, base_ms: u64, is_first: bool) -> io::Result<Vec<u8>> {
    let mut header = Vec::new();
    let mut lines = Vec::new();
    let mut serializer = V2DeflateSerializer::new();
    let base = SystemTime::UNIX_EPOCH + Duration::from_millis(base_ms);
    let mut builder = IntervalLogWriterBuilder::new();
    builder.add_comment("throng; times in nanoseconds").add_comment(&SOURCE);
    builder.with_start_time(base).with_base_time(base);
    builder.with_max_value_divisor(MAX_VALUE_DIVISOR).begin_log_with(&mut header, &mut serializer)?;
    // The library starts every log with the header, also one that continues a file.
    let mut writer = builder.begin_log_with(&mut lines, &mut serializer)?;
    let offset = Duration::from_millis(interval.from_unix_ms - base_ms);
    for ((stage, part), histogram) in &interval.histograms {
        let tag = format!("{}.{}", stage.info().name, part.name());
        writer
            .write_histogram(histogram, offset, interval.length, Tag::new(&tag))
            .map_err(|error| io::Error::other(format!("{error:?}")))?;
    }
    drop(writer);
    Ok(if is_first { lines } else { lines.split_off(header.len()) })
}

#[cfg(test)]
mod tests {
    use hdrhistogram::Histogram;
    use throng_runtime::latency::{Stage, ThreadKind};

    use super::*;

    #[test]
    fn a_new_hour_and_a_clock_that_is_set_back_start_a_new_file() {
        let dir = tempfile::tempdir().expect("a directory");
        let mut files = Files { dir: dir.path().into(), keep: Duration::MAX, base_ms: None };
        let mut histogram = Histogram::new(2).expect("valid");
        histogram.record(1).expect("in range");
        for from_unix_ms in [HOUR_MS - 1_500, HOUR_MS - 500, HOUR_MS + 500, HOUR_MS + 100] {
            let histograms = [((Stage::Apply, ThreadKind::Router), histogram.clone())].into();
            files
                .append(&Interval { from_unix_ms, length: Duration::from_secs(1), histograms })
                .expect("written");
        }
        assert_eq!(fs::read_dir(dir.path()).expect("a directory").count(), 3);
        let first = fs::read_to_string(files.path(HOUR_MS - 1_500)).expect("the first file");
        assert_eq!(first.matches("#[BaseTime: 3598.500 ").count(), 1, "{first}");
        for line in ["\nTag=apply.router,0.000,1.000,", "\nTag=apply.router,1.000,1.000,"] {
            assert!(first.contains(line), "{first}");
        }
    }
}
