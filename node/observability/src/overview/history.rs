//! The last 25 hours of a node, at four resolutions.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use throng_ops::overview::{Axis, Buckets, Series};
use throng_runtime::latency::Stage;

use super::limits::{BUDGET_MS, DAY_MS, HOUR_MS, RECENT_MS, TIERS};
use super::report::{Beat, Counts, Delays, Logins, Report, Usage};
use super::tier::Tier;

/// The quantities that the history keeps. The journal stores them by their places, so add new ones at the end.
pub(super) const QUANTITIES: [Stage; 19] = [
    Stage::Decode,
    Stage::Link,
    Stage::RouterQueue,
    Stage::Propose,
    Stage::LocalSync,
    Stage::Quorum,
    Stage::Apply,
    Stage::FanOut,
    Stage::GatewayQueue,
    Stage::SocketWrite,
    Stage::Message,
    Stage::LoopDelay,
    Stage::LogSync,
    Stage::Http,
    Stage::Login,
    Stage::Search,
    Stage::Sql,
    Stage::ObjectStore,
    Stage::Push,
];

/// The measurements of one interval.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(super) struct Slot {
    /// In the order of [`QUANTITIES`].
    pub(super) latencies: [Buckets; QUANTITIES.len()],
    pub(super) counts: Counts,
    pub(super) logins: Logins,
    pub(super) usage: Usage,
    /// Sessions that have ended, by code.
    pub(super) closes: BTreeMap<String, u64>,
    /// Free disk space at the first reading of the interval.
    pub(super) disk_free_bytes: Option<u64>,
    pub(super) is_disk_full: bool,
}

impl Slot {
    fn add(&mut self, other: &Self) {
        self.latencies.iter_mut().zip(&other.latencies).for_each(|(own, other)| own.add(other));
        self.counts += other.counts;
        self.logins += other.logins;
        self.usage += other.usage;
        for (code, count) in &other.closes {
            *self.closes.entry(code.clone()).or_default() += count;
        }
        self.disk_free_bytes = self.disk_free_bytes.or(other.disk_free_bytes);
        self.is_disk_full |= other.is_disk_full;
    }

    /// Whether it has neither messages nor a sign of trouble.
    pub(super) fn is_idle(&self) -> bool {
        let Beat { counts, syncs, timers, is_disk_full, .. } = self.beat(0);
        counts == Counts::default() && syncs.seconds + timers.seconds == 0.0 && !is_disk_full
    }

    fn sum<'a>(slots: impl Iterator<Item = (u64, &'a Self)>) -> Self {
        let mut sum = Self::default();
        slots.for_each(|(_, slot)| sum.add(slot));
        sum
    }

    fn used(&self) -> impl Iterator<Item = (Stage, &Buckets)> {
        QUANTITIES.into_iter().zip(&self.latencies).filter(|(_, buckets)| !buckets.is_empty())
    }

    fn by_name(&self) -> BTreeMap<String, Buckets> {
        self.used().map(|(stage, buckets)| (stage.info().name.to_owned(), buckets.clone())).collect()
    }

    fn beat(&self, unix_ms: u64) -> Beat {
        let delays = |of| self.used().find(|(stage, _)| *stage == of).map(|(_, buckets)| Delays::of(buckets));
        let [syncs, timers] = [Stage::LogSync, Stage::LoopDelay].map(|of| delays(of).unwrap_or_default());
        let Self { counts, logins, usage, is_disk_full, .. } = *self;
        Beat { unix_ms, counts, logins, usage, syncs, timers, is_disk_full }
    }
}

/// Adds a histogram to a series, in a column that is not before the last one.
pub(super) fn append(series: &mut Series, column: u64, buckets: &Buckets) {
    match series.last_mut() {
        Some((last, sum)) if *last == column => sum.add(buckets),
        _ => series.push((column, buckets.clone())),
    }
}

/// The slots of a node.
pub(super) struct History {
    /// Finest first.
    tiers: [Tier<Slot>; TIERS.len()],
    budget: Tier<Counts>,
}

impl History {
    pub(super) fn new() -> Self {
        let tiers = TIERS.map(|(width_ms, slots)| Tier::new(width_ms, slots));
        Self { tiers, budget: Tier::new(HOUR_MS, BUDGET_MS / HOUR_MS) }
    }

    /// Adds what has happened around a time.
    pub(super) fn add(&mut self, unix_ms: u64, slot: &Slot) {
        self.tiers.iter_mut().for_each(|tier| tier.at(unix_ms).add(slot));
        *self.budget.at(unix_ms) += slot.counts;
    }

    /// Fills in the parts of a report that come from the history.
    pub(super) fn describe(&self, axis: Axis, now: u64, report: &mut Report) {
        let [fine, _, hourly, daily] = &self.tiers;
        let ago = |ms| now.saturating_sub(ms);
        report.column_ms = axis.column_ms;
        report.series = self.series(axis);
        report.recent = Slot::sum(fine.since(ago(RECENT_MS))).by_name();
        report.beats = fine.since(ago(RECENT_MS)).map(|(start, slot)| slot.beat(start)).collect();
        self.budget.since(ago(BUDGET_MS)).for_each(|(_, counts)| report.budget += *counts);
        for (code, count) in hourly.since(ago(HOUR_MS)).flat_map(|(_, slot)| &slot.closes) {
            *report.closes.entry(code.clone()).or_default() += count;
        }
        let yesterday = Slot::sum(daily.since(ago(DAY_MS + HOUR_MS)).take_while(|(at, _)| *at < ago(DAY_MS)));
        report.yesterday = yesterday.by_name();
        report.closes_yesterday = (yesterday.usage.seconds > 0.0).then_some(yesterday.closes);
        let oldest = daily.since(ago(DAY_MS)).next().filter(|(start, _)| *start < ago(HOUR_MS));
        report.disk_bytes_per_day = oldest.and_then(|(start, slot)| {
            let lost = slot.disk_free_bytes?.saturating_sub(report.resources.disk_free_bytes?);
            Some((lost as f64 * DAY_MS as f64 / (now - start) as f64) as u64)
        });
    }

    fn series(&self, axis: Axis) -> BTreeMap<String, Series> {
        let mut all = BTreeMap::<String, Series>::new();
        let tier = self.tiers.iter().rfind(|tier| tier.width_ms() <= axis.column_ms);
        for (start, slot) in tier.into_iter().flat_map(|tier| tier.since(axis.start_unix_ms)) {
            for (stage, buckets) in slot.used() {
                append(all.entry(stage.info().name.to_owned()).or_default(), start / axis.column_ms, buckets);
            }
        }
        all
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::overview::assemble::axis;
    use crate::overview::limits::{MINUTE_MS, RANGES};

    #[test]
    fn after_two_days_every_range_and_yesterday_have_their_own_messages() {
        let mut history = History::new();
        let start = 20_000 * DAY_MS;
        // One message, one close and one byte on disk per minute. Messages of the second day are in another bucket.
        for minute in 0..2 * 1_440 {
            let mut slot = Slot { disk_free_bytes: Some(10_000 - minute), ..Slot::default() };
            slot.latencies[Stage::Message as usize].count(if minute < 1_440 { 0 } else { 80 }, 1);
            slot.counts.messages = 1;
            slot.usage.seconds = 60.0;
            slot.closes.insert("normal".into(), 1);
            history.add(start + minute * MINUTE_MS, &slot);
        }
        let now = start + 2 * DAY_MS - 1;
        for minutes in RANGES {
            let mut report = Report::default();
            report.resources.disk_free_bytes = Some(10_000 - 2 * 1_440);
            history.describe(axis(minutes, now), now, &mut report);
            let messages: u64 = report.series["message"].iter().map(|(_, buckets)| buckets.total()).sum();
            assert_eq!((messages, report.recent["message"].total()), (minutes, 5));
            assert_eq!((report.closes["normal"], report.budget.messages), (60, 2 * 1_440));
            assert_eq!(report.closes_yesterday.expect("old enough")["normal"], 60);
            assert!(report.yesterday["message"].longest() < Some(0.1), "only messages of the first day");
            assert_eq!(report.disk_bytes_per_day, Some(1_440));
        }
    }
}
