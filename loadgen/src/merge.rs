//! `merge`: adds interval logs of generators or nodes, and prints their percentiles by tag.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::fs::File;
use std::io::{self, BufWriter, Read};
use std::path::{Path, PathBuf};
use std::time::{Duration, UNIX_EPOCH};

use anyhow::bail;
use clap::Args;
use throng_runtime::{errln, out};

use crate::exit::{Exit, Failure};
use crate::hlog::{self, Interval, Totals};
use crate::latency::{Summary, summary};
use crate::output;

/// Size of a log. The generator writes about 3 KB per second, so this is enough for several days.
const LOG_BYTES_MAX: u64 = 1 << 30;

/// Prefix of the only tag of a node whose values are numbers of entries, not nanoseconds.
const ENTRIES: &str = "log_batch.";

/// Options of `merge`.
#[derive(Clone, Debug, Args)]
pub(crate) struct MergeArgs {
    /// Interval logs, from --hlog or from /latency.hlog of a node.
    #[arg(required = true, value_name = "FILE")]
    logs: Vec<PathBuf>,
    /// Write the sums to this file, as a log with one interval for each tag.
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    /// Write the percentiles of each tag to this file as JSON.
    #[arg(long, value_name = "FILE")]
    json: Option<PathBuf>,
}

pub(crate) fn run(args: &MergeArgs) -> Result<Exit, Failure> {
    output::check(&[("--out", &args.out), ("--json", &args.json)])?;
    let mut totals = Totals::default();
    for path in &args.logs {
        add(&mut totals, path).map_err(|error| Failure::usage(format!("{}: {error:#}", path.display())))?;
    }
    totals.by_tag.retain(|_, histogram| !histogram.is_empty());
    if totals.by_tag.is_empty() {
        return Err(Failure::usage("the logs contain no measurements"));
    }
    let summaries = totals.by_tag.iter().map(|(tag, histogram)| (tag.clone(), summary(histogram))).collect();
    let results = [
        output::write("--out", &args.out, |path| write_log(path, totals)),
        output::write("--json", &args.json, |path| std::fs::write(path, output::json(&summaries))),
    ];
    out!("{}", table(&summaries));
    results.into_iter().collect::<Result<(), Failure>>().map(|()| Exit::Passed)
}

fn add(totals: &mut Totals, path: &Path) -> anyhow::Result<()> {
    let mut log = Vec::new();
    if File::open(path)?.take(LOG_BYTES_MAX + 1).read_to_end(&mut log)? as u64 > LOG_BYTES_MAX {
        bail!("the file is larger than {LOG_BYTES_MAX} bytes");
    }
    // A generator that was killed, or whose disk was full, may leave half a line.
    let complete = log.iter().rposition(|byte| *byte == b'\n').map_or(log.len(), |last| last + 1);
    totals.read(&log[..complete])?;
    if complete < log.len() {
        errln!("throng-loadgen: {}: ignoring the incomplete last line", path.display());
    }
    Ok(())
}

fn write_log(path: &Path, totals: Totals) -> io::Result<()> {
    let (first, last) = totals.span.unwrap_or_default();
    let started = UNIX_EPOCH.checked_add(first).unwrap_or(UNIX_EPOCH);
    let length = last.saturating_sub(first);
    let interval = |(tag, histogram)| Interval { tag, from: Duration::ZERO, length, histogram };
    let out = BufWriter::new(File::create(path)?);
    hlog::write(out, "throng-loadgen merge", started, totals.by_tag.into_iter().map(interval))
}

/// Formats the percentiles of each tag.
pub(crate) fn table(summaries: &BTreeMap<String, Summary>) -> String {
    let width = summaries.keys().map(|tag| tag.chars().count()).max().unwrap_or(0);
    let titles =
        ["count", "mean", "p50", "p90", "p99", "p99.9", "p99.99", "max"].map(|title| format!("{title:>10}"));
    let mut text = format!("{:<width$} {}\n", "", titles.join(" "));
    for (tag, summary) in summaries {
        let (scale, unit) = if tag.starts_with(ENTRIES) { (1e6, "entries") } else { (1.0, "ms") };
        let Summary { count, mean_ms, p50_ms, p90_ms, p99_ms, p999_ms, p9999_ms, max_ms } = *summary;
        let values = [mean_ms, p50_ms, p90_ms, p99_ms, p999_ms, p9999_ms, max_ms];
        let values = values.map(|value| format!("{:>10.3}", value * scale));
        let _ = writeln!(text, "{tag:<width$} {count:>10} {} {unit}", values.join(" "));
    }
    text
}
