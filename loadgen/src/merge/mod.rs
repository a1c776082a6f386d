//! `merge`: adds interval logs of generators or nodes, and prints their percentiles by tag.

mod input;
mod range;
mod repeats;

use std::collections::BTreeMap;
use std::fmt::Write;
use std::fs::File;
use std::io::{self, BufWriter};
use std::path::{Path, PathBuf};
use std::time::{Duration, UNIX_EPOCH};

use anyhow::{Context, ensure};
use clap::{Args, ValueEnum};
use hdrhistogram::Histogram;
use throng_ops::moment::timestamp;
use throng_runtime::{errln, out};

use self::input::Text;
use self::range::Range;
use self::repeats::Part;
use crate::exit::{Exit, Failure};
use crate::hlog::{self, Interval, Totals};
use crate::latency::{Summary, summary};
use crate::output;

/// Prefix of the only tag of a node whose values are numbers of entries, not nanoseconds.
const ENTRIES: &str = "log_batch.";

/// Options of `merge`.
#[derive(Clone, Debug, Args)]
pub(crate) struct MergeArgs {
    /// Interval logs, from --hlog, from a node or its /latency.hlog, or from other programs. What several of them have in
    /// common counts once.
    #[arg(required = true, value_name = "FILE")]
    logs: Vec<PathBuf>,
    #[command(flatten)]
    range: Range,
    /// Print a row for each interval and tag, in front of the sums.
    #[arg(long)]
    intervals: bool,
    /// The unit of the values in the logs of other programs, which do not state it [default: ns].
    #[arg(long)]
    unit: Option<Unit>,
    /// Write the sums to this file, as a log with one interval for each tag.
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    /// Write the percentiles of each tag to this file as JSON.
    #[arg(long, value_name = "FILE")]
    json: Option<PathBuf>,
}

/// The numbers are nanoseconds.
#[derive(Clone, Copy, Debug, ValueEnum)]
enum Unit {
    Ns = 1,
    Us = 1_000,
    Ms = 1_000_000,
}

/// The result of adding the logs.
#[derive(Default)]
struct Merged {
    totals: Totals,
    /// The beginning of the first interval and the end of the last one, in Unix milliseconds.
    span: (i64, i64),
    /// The table of `--intervals`, or nothing.
    rows: String,
}

pub(crate) fn run(args: &MergeArgs) -> Result<Exit, Failure> {
    output::check(&[("--out", &args.out), ("--json", &args.json)])?;
    let mut notes = Vec::new();
    let merged = merge(args, &mut notes);
    for note in notes {
        errln!("throng-loadgen: {note}");
    }
    let Merged { totals, span, rows } = merged.map_err(|error| Failure::usage(format!("{error:#}")))?;
    let summaries = totals.by_tag.iter().map(|(tag, histogram)| (tag.clone(), summary(histogram))).collect();
    let results = [
        output::write("--out", &args.out, |path| write_log(path, totals, span)),
        output::write("--json", &args.json, |path| std::fs::write(path, output::json(&summaries))),
    ];
    out!("{rows}{}", table(&summaries));
    results.into_iter().collect::<Result<(), Failure>>().map(|()| Exit::Passed)
}

fn merge(args: &MergeArgs, notes: &mut Vec<String>) -> anyhow::Result<Merged> {
    let texts: Vec<_> = args.logs.iter().map(|path| Text::read(path, notes)).collect::<Result<_, _>>()?;
    let mut inputs = Vec::new();
    for text in &texts {
        inputs.extend(text.inputs()?);
    }
    if let Some(other) = inputs.iter().find(|input| args.unit.is_none() && !input.log.header.is_own) {
        notes.push(format!("{}: taking its values as nanoseconds; --unit changes that", other.name));
    }
    let mut parts = repeats::distinct(&inputs, notes)?;
    args.range.select(&mut parts, notes)?;
    let mut merged = Merged { span: range::span(&parts).unwrap_or_default(), ..Merged::default() };
    let width = parts.iter().map(|part| part.line.tag.chars().count()).max().unwrap_or(0);
    let key = |part: &Part<'_>| (part.line.from_ms, part.line.length_ms);
    for parts in parts.chunk_by(|one, other| key(one) == key(other)) {
        let mut interval = Totals::default();
        for part in parts {
            let values = values(part, args.unit).with_context(|| part.input.name.to_owned())?;
            interval.add(part.line.tag, &values)?;
        }
        let (from_ms, length_ms) = key(&parts[0]);
        for (tag, values) in &interval.by_tag {
            merged.totals.add(tag, values)?;
            if args.intervals {
                let seconds = length_ms as f64 / 1e3;
                let row = row(tag, &summary(values), width);
                let _ = writeln!(merged.rows, "{} {seconds:>10.3} {row}", timestamp(from_ms));
            }
        }
    }
    merged.totals.by_tag.retain(|_, histogram| !histogram.is_empty());
    ensure!(!merged.totals.by_tag.is_empty(), "the logs contain no measurements");
    if args.intervals {
        merged.rows = format!("{:<24} {:>10} {}\n{}\n", "start", "seconds", titles(width), merged.rows);
    }
    Ok(merged)
}

/// Decodes a part, in nanoseconds.
fn values(part: &Part<'_>, unit: Option<Unit>) -> anyhow::Result<Histogram<u64>> {
    let unit = unit.filter(|_| !part.input.log.header.is_own).unwrap_or(Unit::Ns);
    let mut values = part.line.histogram(unit as u64)?;
    if let Some(earlier) = part.earlier {
        values.subtract(earlier.histogram(unit as u64)?).context("it lacks values of an earlier download")?;
    }
    Ok(values)
}

fn write_log(path: &Path, totals: Totals, (first_ms, last_ms): (i64, i64)) -> io::Result<()> {
    let started = UNIX_EPOCH + Duration::from_millis(first_ms.try_into().unwrap_or(0));
    let length = Duration::from_millis(last_ms.abs_diff(first_ms));
    let interval = |(tag, histogram)| Interval { tag, from: Duration::ZERO, length, histogram };
    let out = BufWriter::new(File::create(path)?);
    hlog::write(out, "throng-loadgen merge", started, totals.by_tag.into_iter().map(interval))
}

/// Formats the percentiles of each tag.
pub(crate) fn table(summaries: &BTreeMap<String, Summary>) -> String {
    let width = summaries.keys().map(|tag| tag.chars().count()).max().unwrap_or(0);
    let rows = summaries.iter().map(|(tag, summary)| row(tag, summary, width));
    [titles(width)].into_iter().chain(rows).map(|line| line + "\n").collect()
}

fn titles(width: usize) -> String {
    let titles =
        ["count", "mean", "p50", "p90", "p99", "p99.9", "p99.99", "max"].map(|title| format!("{title:>10}"));
    format!("{:<width$} {}", "", titles.join(" "))
}

fn row(tag: &str, summary: &Summary, width: usize) -> String {
    let (scale, unit) = if tag.starts_with(ENTRIES) { (1e6, "entries") } else { (1.0, "ms") };
    let Summary { count, mean_ms, p50_ms, p90_ms, p99_ms, p999_ms, p9999_ms, max_ms } = *summary;
    let values = [mean_ms, p50_ms, p90_ms, p99_ms, p999_ms, p9999_ms, max_ms];
    let values = values.map(|value| format!("{:>10.3}", value * scale));
    format!("{tag:<width$} {count:>10} {} {unit}", values.join(" "))
}
