//! Splits a text into logs and their lines, by the conventions of HdrHistogram's `HistogramLogReader`.
//!
//! The parser of `hdrhistogram` refuses empty lines and negative times, and cannot say in which line it has stopped.

use anyhow::{Context, bail, ensure};
use hdrhistogram::Histogram;

/// The tag for intervals that have none.
const UNTAGGED: &str = "untagged";

/// Without a `BaseTime`, timestamps that are this much before the `StartTime` count from it, and others from 1970.
const YEAR_MS: i64 = 365 * 86_400_000;

/// Larger times are damaged. This limit of 3,000 years keeps all their sums from overflowing.
const SECONDS_MAX: f64 = 1e11;

/// The lines that follow one header. A file that was concatenated from others has several.
pub(crate) struct Log<'a> {
    pub(crate) header: Header<'a>,
    /// At least one.
    pub(crate) lines: Vec<Line<'a>>,
}

/// The comments in front of a log. Times are Unix milliseconds.
#[derive(Default)]
pub(crate) struct Header<'a> {
    start_ms: Option<i64>,
    base_ms: Option<i64>,
    /// Identifies the process that has measured. The nodes of 0.1 and other programs leave it out.
    pub(crate) source: Option<&'a str>,
    /// Whether a program of Throng has written it, so that its values are nanoseconds.
    pub(crate) is_own: bool,
    /// Whether it is the `/latency.hlog` of a node, which has everything since the node's start.
    pub(crate) is_download: bool,
}

/// One histogram, which is not decoded yet.
#[derive(Clone, Copy)]
pub(crate) struct Line<'a> {
    /// Counts from 1 in its file.
    pub(crate) number: usize,
    pub(crate) tag: &'a str,
    /// Unix milliseconds.
    pub(crate) from_ms: i64,
    pub(crate) length_ms: i64,
    pub(crate) encoded: &'a str,
}

impl Log<'_> {
    /// The `StartTime`, or else the beginning of the first interval.
    pub(crate) fn start_ms(&self) -> i64 {
        self.header.start_ms.unwrap_or(self.lines[0].from_ms)
    }
}

impl Line<'_> {
    pub(crate) fn to_ms(self) -> i64 {
        self.from_ms + self.length_ms
    }

    /// Decodes the values, and multiplies them by `scale`.
    pub(crate) fn histogram(&self, scale: u64) -> anyhow::Result<Histogram<u64>> {
        super::decode::histogram(self.encoded, scale).with_context(|| format!("line {}", self.number))
    }
}

impl<'a> Header<'a> {
    fn note(&mut self, comment: &'a str) -> anyhow::Result<()> {
        let value = |name: &str| comment.strip_prefix(name)?.trim_start().split([' ', ']']).next();
        self.start_ms = value("[StartTime:").map(millis).transpose()?.or(self.start_ms);
        self.base_ms = value("[BaseTime:").map(millis).transpose()?.or(self.base_ms);
        self.source = value("[Source:").or(self.source);
        let is_own = comment.starts_with("throng");
        self.is_own |= is_own;
        self.is_download |= is_own && comment.contains("since the start of the node");
        Ok(())
    }
}

/// Returns the logs of a text that have an interval.
pub(crate) fn logs(text: &str) -> anyhow::Result<Vec<Log<'_>>> {
    let mut logs = Vec::<Log<'_>>::new();
    // The comments since the last interval.
    let mut comments = Header::default();
    for (number, text) in (1..).zip(text.lines()) {
        let place = || format!("line {number}");
        let text = text.trim_start_matches('\u{feff}').trim();
        if let Some(comment) = text.strip_prefix('#') {
            comments.note(comment).with_context(place)?;
            continue;
        }
        if text.is_empty() || text.trim_start_matches('"').starts_with("StartTimestamp") {
            continue;
        }
        let mut line = interval(number, text).with_context(place)?;
        let header = std::mem::take(&mut comments);
        let base_ms = header.base_ms;
        if logs.is_empty() || header.start_ms.is_some() {
            logs.push(Log { header, lines: Vec::new() });
        }
        let log = logs.last_mut().expect("there is one");
        let deduced = log.header.start_ms.filter(|start| line.from_ms < start - YEAR_MS).unwrap_or(0);
        line.from_ms += *log.header.base_ms.insert(base_ms.or(log.header.base_ms).unwrap_or(deduced));
        log.lines.push(line);
    }
    Ok(logs)
}

/// Reads `[Tag=NAME,]START,LENGTH,MAX,HISTOGRAM`. The maximum is left out, because each writer chooses its unit.
fn interval(number: usize, text: &str) -> anyhow::Result<Line<'_>> {
    let (tag, text) = text.strip_prefix("Tag=").and_then(|text| text.split_once(',')).unwrap_or(("", text));
    let fields = Vec::from_iter(text.split([',', ' ', '\t']).filter(|field| !field.is_empty()).take(5));
    let (from, length, encoded) = match fields[..] {
        [from, length, _, encoded] if from.parse::<f64>().is_ok() => (from, length, encoded),
        _ => bail!("expected an interval of an HdrHistogram log, such as 0.127,1.007,2.769,HISTFAAA…"),
    };
    let length_ms = millis(length)?;
    ensure!(length_ms >= 0, "the length of the interval is negative");
    let tag = if tag.is_empty() { UNTAGGED } else { tag };
    Ok(Line { number, tag, from_ms: millis(from)?, length_ms, encoded })
}

fn millis(seconds: &str) -> anyhow::Result<i64> {
    let number = seconds.parse().ok().filter(|number: &f64| number.abs() < SECONDS_MAX);
    number
        .map(|number| (number * 1e3).round() as i64)
        .with_context(|| format!("{seconds:.20} is not a time in seconds"))
}
