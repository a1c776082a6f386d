//! The row of one node in the answer.

use std::collections::BTreeMap;

use throng_ops::buckets::{Buckets, bucket_of};
use throng_ops::overview::{Axis, COLUMNS, Disk, Node, Sample, Series};

use super::cluster::Cluster;
use super::history::append;
use super::limits::{PRESENT_MS, RECENT_MS};
use super::peers::Member;
use super::report::Report;
use super::samples::{location, stages};

/// Describes a node. `samples` are those of the whole cluster, oldest first.
pub(super) fn describe(cluster: &Cluster, member: &Member, samples: &[&Sample], axis: Axis) -> Node {
    let now = cluster.now;
    let report = &member.report;
    let resources = member.report.resources;
    let usage =
        report.last(PRESENT_MS, member.silent.as_ref().map_or(now, |silent| silent.since_unix_ms)).usage;
    let busy = |seconds| (usage.per_second(seconds) / resources.machine_cores.max(1) as f64).clamp(0.0, 1.0);
    let (own, recent) = time_on(member.id, samples, axis, now);
    let mut series = series_of(report, axis);
    series.extend((!own.is_empty()).then(|| ("node".to_owned(), own)));
    let disk = resources.disk_free_bytes.zip(resources.disk_size_bytes);
    Node {
        id: member.id,
        zone: report.zone.clone(),
        silent: member.silent.clone(),
        started_unix_ms: report.started_unix_ms,
        history_since_unix_ms: report.history_since(),
        drain: report.drain,
        sessions: cluster.sessions_of(member),
        own_ms: recent.tail(),
        sync_ms: report.tail("log_sync"),
        loop_ms: report.tail("loop_delay"),
        cpu: busy(usage.machine_cpu),
        cpu_others: busy(usage.machine_cpu - usage.cpu),
        cpu_wait: usage.per_second(usage.cpu_wait),
        memory_bytes: report.memory_bytes,
        memory_limit_bytes: report.memory_limit(),
        disk: disk.map(|(free_bytes, size_bytes)| Disk {
            free_bytes,
            size_bytes,
            bytes_per_day: report.disk_bytes_per_day,
        }),
        series,
        yesterday: report.yesterday.clone(),
    }
}

fn column_of(unix_ms: u64, axis: Axis) -> Option<u64> {
    Some(unix_ms.checked_sub(axis.start_unix_ms)? / axis.column_ms).filter(|column| *column < COLUMNS)
}

/// Moves the series of a report to an axis. The last report of a silent node may be too coarse for it.
fn series_of(report: &Report, axis: Axis) -> BTreeMap<String, Series> {
    let mut all = BTreeMap::new();
    for (name, series) in report.series.iter().filter(|_| report.column_ms <= axis.column_ms) {
        let mut moved = Series::new();
        for (column, buckets) in series {
            if let Some(column) = column_of(column.saturating_mul(report.column_ms), axis) {
                append(&mut moved, column, buckets);
            }
        }
        all.extend((!moved.is_empty()).then(|| (name.clone(), moved)));
    }
    all
}

/// Returns the time that messages spent on a node: over the range, and recently.
fn time_on(node: u64, samples: &[&Sample], axis: Axis, now: u64) -> (Series, Buckets) {
    let mut series = Series::new();
    let mut recent = Buckets::default();
    for sample in samples.iter().filter(|sample| sample.gateway == node || sample.leader == node) {
        let ms: f64 = stages(sample)
            .filter(|(stage, _)| location(sample, *stage) == Some(node))
            .map(|(_, ms)| ms)
            .sum();
        let Some(column) = column_of(sample.unix_ms, axis).filter(|_| ms > 0.0) else { continue };
        let mut one = Buckets::default();
        one.count(bucket_of(ms), sample.weight.round() as u64);
        append(&mut series, column, &one);
        if sample.unix_ms >= now.saturating_sub(RECENT_MS) {
            recent.add(&one);
        }
    }
    (series, recent)
}
