//! Incidents that no node could watch, and that nodes report after their start.

use std::collections::BTreeSet;

use throng_ops::overview::incidents::Incident;
use throng_ops::overview::{Cause, Level};

use crate::overview::cluster::Cluster;
use crate::overview::limits::{ALIVE_EVERY, DAY_MS, RECENT_MS};
use crate::overview::report::LastRun;

/// Returns the time in which no node ran, once a majority is back. The planned stop of a single node is no incident.
pub(super) fn outage(cluster: &Cluster) -> Option<Incident> {
    let shards = cluster.shards();
    // Without a leader, a node that has just started may not know all the others.
    shards.iter().find(|shard| shard.report.leader != 0)?;
    let nodes: BTreeSet<u64> = shards.iter().flat_map(|shard| shard.report.voters.iter().copied()).collect();
    let reports = cluster.answering().filter(|it| nodes.contains(&it.id)).map(|it| &it.report);
    let runs: Vec<LastRun> = reports.clone().filter_map(|report| report.last_run).collect();
    let starts = reports.filter_map(|report| report.started_unix_ms);
    let began = runs.iter().map(|run| run.until_unix_ms).max()?;
    let ended = starts.clone().min()?;
    let is_recent = cluster.now.saturating_sub(starts.max()?) < RECENT_MS;
    // A node may have run a little longer than it has noted, so quick restarts of a few can seem to overlap.
    let doubt_ms = if runs.len() == nodes.len() { 0 } else { 2 * ALIVE_EVERY.as_millis() as u64 };
    if !is_recent || 2 * runs.len() <= nodes.len() || ended.saturating_sub(began) <= doubt_ms {
        return None;
    }
    let reason = match (runs.iter().all(|run| run.was_stopped), nodes.len()) {
        (true, 1) => return None,
        (true, _) => "The nodes were asked to stop, and no message could be stored until they ran again.",
        (false, _) => {
            "No message could be stored. At least one node ended without being asked to, as in a crash or a power cut."
        }
    };
    Some(Incident {
        began_unix_ms: began,
        ended_unix_ms: ended,
        judged_unix_ms: ended,
        level: Level::Down,
        headline: "No node was running".to_owned(),
        reason: reason.to_owned(),
        ..Incident::default()
    })
}

/// Returns a record for each node that has started with an empty disk in the last day.
pub(super) fn lost_disks(cluster: &Cluster) -> impl Iterator<Item = Incident> {
    cluster.answering().filter_map(|member| {
        let at = member.report.emptied_unix_ms.filter(|at| at.abs_diff(cluster.now) < DAY_MS)?;
        Some(Incident {
            began_unix_ms: at,
            ended_unix_ms: at,
            judged_unix_ms: at,
            level: Level::Degraded,
            headline: format!("Node {} has lost its disk", member.id),
            reason: "It started with an empty data directory, and had to copy its shards from the others."
                .to_owned(),
            node: Some(member.id),
            cause: Some(Cause::Disk),
            ..Incident::default()
        })
    })
}
