//! Puts the reports of all nodes together into the answer to `GET /overview`.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use throng_ops::overview::incidents::Incident;
use throng_ops::overview::{Axis, COLUMNS, Closed, Closes, Event, Figures, Overview, Sample, Shard};
use throng_wire::code::CODES;

use super::clients::rank;
use super::cluster::{Cluster, ShardView, sum_by_name};
use super::diagnosis::diagnose;
use super::limits::{BUDGET_MS, CLOSED_PER_CODE_MAX, INCIDENTS_SHOWN, MINUTE_MS, RECENT_MS};
use super::nodes::describe;
use super::report::Counts;
use super::room::{bytes_per_session, room};
use crate::events::EVENTS_MAX;

/// Equal events that are closer than this are one event that several nodes have seen.
const SAME_EVENT_MS: u64 = 5_000;

/// Returns the time axis of a range that ends with the present.
pub(super) fn axis(minutes: u64, now: u64) -> Axis {
    let column_ms = minutes * MINUTE_MS / COLUMNS;
    Axis { minutes, column_ms, start_unix_ms: (now / column_ms + 1).saturating_sub(COLUMNS) * column_ms }
}

/// Returns the answer, without the ids of the cluster and the serving node.
pub(super) fn assemble(cluster: &Cluster, minutes: u64, incidents: Vec<Incident>) -> Overview {
    let axis = axis(minutes, cluster.now);
    let samples = cluster.samples_since(axis.start_unix_ms);
    let mut clients = Vec::new();
    cluster
        .answering()
        .flat_map(|member| &member.report.clients)
        .for_each(|client| rank(&mut clients, client));
    let shard = |(ShardView { report, is_down, .. }, id): (ShardView, u64)| Shard {
        id,
        leader: if is_down { 0 } else { report.leader },
        lag: report.lag,
    };
    Overview {
        unix_ms: cluster.now,
        axis,
        objective: cluster.objective,
        diagnosis: diagnose(cluster),
        incidents: shown(incidents, axis),
        figures: figures(cluster),
        nodes: cluster.members.iter().map(|member| describe(cluster, member, &samples, axis)).collect(),
        shards: cluster.shards().into_iter().zip(0..).map(shard).collect(),
        samples: samples.into_iter().cloned().collect(),
        probes: probes(cluster),
        clients,
        closes: closes(cluster),
        closed: closed(cluster),
        events: events(cluster, axis),
        bytes: bytes_per_session(cluster),
        room: room(cluster),
        ..Overview::default()
    }
}

fn figures(cluster: &Cluster) -> Figures {
    let Cluster { now, objective, members, .. } = cluster;
    let counts = cluster.counts();
    let mut budget = Counts::default();
    members.iter().for_each(|member| budget += member.report.budget);
    let started = members.iter().filter_map(|member| member.report.history_since()).min().unwrap_or(*now);
    let mut figures = Figures {
        seconds: now.saturating_sub(started).clamp(1, RECENT_MS) as f64 / 1e3,
        messages: counts.messages,
        late: counts.late,
        refused: counts.unstored(),
        burn: counts.burn(objective.share),
        budget_left: (1.0 - budget.burn(objective.share)).max(0.0),
        budget_since_unix_ms: started.max(now.saturating_sub(BUDGET_MS)),
        ..Figures::default()
    };
    for member in cluster.answering() {
        let report = &member.report;
        figures.sessions = figures.sessions.saturating_add(cluster.sessions_of(member));
        figures.waited = figures.waited.saturating_add(report.waited);
        for (name, buckets) in &report.recent {
            figures.latencies.entry(name.clone()).or_default().add(buckets);
        }
    }
    figures
}

fn probes(cluster: &Cluster) -> Vec<Sample> {
    let mut probes: Vec<_> =
        cluster.members.iter().flat_map(|member| &member.report.slow_probes).cloned().collect();
    probes.sort_by_key(|probe| probe.unix_ms);
    probes
}

/// Keeps the newest incidents, and those of the range.
fn shown(incidents: Vec<Incident>, axis: Axis) -> Vec<Incident> {
    let is_shown = |(place, incident): &(usize, Incident)| {
        *place < INCIDENTS_SHOWN || incident.ended_unix_ms >= axis.start_unix_ms
    };
    incidents.into_iter().enumerate().filter(is_shown).map(|(_, incident)| incident).collect()
}

fn closes(cluster: &Cluster) -> Vec<Closes> {
    let reports = cluster.answering().map(|member| &member.report);
    let before = reports.clone().filter_map(|report| report.closes_yesterday.as_ref());
    let yesterday = before.clone().next().map(|_| sum_by_name(before));
    let row = |(code, count): (&str, u64)| Closes {
        code: code.to_owned(),
        number: CODES.iter().find(|info| info.label == code).map(|info| info.code.0.into()),
        count,
        yesterday: yesterday.as_ref().map(|counts| counts.get(code).copied().unwrap_or(0)),
    };
    let mut closes: Vec<_> = sum_by_name(reports.map(|report| &report.closes)).into_iter().map(row).collect();
    closes.sort_by_key(|closes| Reverse(closes.count));
    closes
}

fn closed(cluster: &Cluster) -> Vec<Closed> {
    let mut all: Vec<_> = cluster.members.iter().flat_map(|member| &member.report.closed).collect();
    all.sort_by_key(|closed| Reverse(closed.unix_ms));
    let mut taken = BTreeMap::<&str, usize>::new();
    all.retain(|&closed| {
        let count = taken.entry(&closed.code).or_default();
        *count += 1;
        *count <= CLOSED_PER_CODE_MAX
    });
    all.into_iter().cloned().collect()
}

fn events(cluster: &Cluster, axis: Axis) -> Vec<Event> {
    let all = cluster.members.iter().flat_map(|member| &member.report.events);
    let mut events: Vec<_> = all.filter(|event| event.unix_ms >= axis.start_unix_ms).collect();
    events.sort_by_key(|&event| (&event.text, event.unix_ms));
    events.dedup_by(|later, first| later.text == first.text && later.unix_ms - first.unix_ms < SAME_EVENT_MS);
    events.sort_by_key(|event| Reverse(event.unix_ms));
    events.into_iter().take(EVENTS_MAX).cloned().collect()
}
