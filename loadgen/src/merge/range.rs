//! `--from` and `--to`: which intervals count.

use std::time::Duration;

use anyhow::{anyhow, ensure};
use clap::Args;
use throng_ops::moment::{Moment, timestamp};
use throng_runtime::unix_millis;

use super::repeats::Part;
use crate::options;

const DAY_MS: i64 = 86_400_000;

/// A larger number is a mistyped date or Unix time, and no offset.
const OFFSET_MAX: Duration = Duration::from_hours(100 * 24);

/// An interval counts if it begins in the range, as in HdrHistogram's tools. So adjacent ranges share none.
#[derive(Clone, Debug, Args)]
pub(super) struct Range {
    /// Only the intervals that begin at this time or later: 14:05, "2026-03-01 14:05:07", "10m ago", a Unix time, or 90s
    /// after the start of the logs. Times are in UTC unless they end with an offset, as in 14:05+01:00.
    #[arg(long, value_name = "TIME", value_parser = bound, allow_hyphen_values = true)]
    from: Option<Bound>,
    /// Only the intervals that begin before this time.
    #[arg(long, value_name = "TIME", value_parser = bound, allow_hyphen_values = true)]
    to: Option<Bound>,
}

#[derive(Clone, Copy, Debug)]
enum Bound {
    At(Moment),
    AfterStart(Duration),
}

fn bound(text: &str) -> anyhow::Result<Bound> {
    match options::duration(text.trim().trim_start_matches('+')) {
        Ok(offset) if offset < OFFSET_MAX => Ok(Bound::AfterStart(offset)),
        _ => text
            .parse()
            .map(Bound::At)
            .map_err(|error| anyhow!("{error}, or 90s after the start of the logs")),
    }
}

impl Range {
    /// Keeps the parts in the range, and notes which time they cover.
    pub(super) fn select(&self, parts: &mut Vec<Part<'_>>, notes: &mut Vec<String>) -> anyhow::Result<()> {
        let Some((first_ms, last_ms)) = span(parts).filter(|_| self.from.or(self.to).is_some()) else {
            return Ok(());
        };
        let logs = format!("the logs cover {} to {}", timestamp(first_ms), timestamp(last_ms));
        let start_ms = parts.iter().map(|part| part.input.log.start_ms()).min().unwrap_or(first_ms);
        let now_ms = unix_millis().cast_signed();
        let resolve = |bound| match bound {
            Bound::AfterStart(offset) => Ok(start_ms + offset.as_millis() as i64),
            Bound::At(Moment::TimeOfDay(..)) if last_ms - first_ms > DAY_MS => {
                Err(anyhow!("{logs}, so add a date to the time, as in \"2026-03-01 14:05\""))
            }
            // A time of day is on the day on which it is nearest to the logs.
            Bound::At(moment) => Ok(moment.unix_ms(now_ms, first_ms.midpoint(last_ms) + DAY_MS / 2)),
        };
        let from_ms = self.from.map(resolve).transpose()?;
        let to_ms = self.to.map(resolve).transpose()?;
        let bounds = [("--from", from_ms), ("--to", to_ms)].into_iter();
        let bounds =
            Vec::from_iter(bounds.filter_map(|(option, ms)| Some(format!("{option} {}", timestamp(ms?)))));
        let bounds = bounds.join(" ");
        let range = from_ms.unwrap_or(i64::MIN)..to_ms.unwrap_or(i64::MAX);
        ensure!(!range.is_empty(), "{bounds}: --to must be later than --from");
        parts.retain(|part| range.contains(&part.line.from_ms));
        let (first_ms, last_ms) =
            span(parts).ok_or_else(|| anyhow!("{bounds}: no interval begins in this range; {logs}"))?;
        notes.push(format!("the selected intervals cover {} to {}", timestamp(first_ms), timestamp(last_ms)));
        Ok(())
    }
}

/// The beginning of the first of some sorted parts, and the latest end.
pub(super) fn span(parts: &[Part<'_>]) -> Option<(i64, i64)> {
    Some((parts.first()?.line.from_ms, parts.iter().map(|part| part.line.to_ms()).max()?))
}
