//! Disks that are full, or nearly so.

use throng_ops::overview::{Cause, Diagnosis, Level};

use super::{missed, verdict};
use crate::overview::cluster::{Cluster, ShardView};
use crate::overview::peers::Member;

/// Returns the verdict if a shard has no replica with free space that could lead it.
pub(super) fn refusing(cluster: &Cluster) -> Option<Diagnosis> {
    let has_space = |id: &u64| cluster.answering().any(|it| it.id == *id && !it.report.is_disk_full);
    let stuck = |ShardView { report, .. }: &ShardView| {
        full_nodes(cluster).find(|it| it.id == report.leader && !report.voters.iter().any(has_space))
    };
    let member = cluster.shards().iter().find_map(stuck)?;
    let effect = "Messages cannot be stored until there is free space. Clients keep them and retry.";
    Some(about(member, Level::Down, [Some(effect.to_owned()), others(cluster), missed(cluster)]))
}

/// Returns the verdict if a node refuses writes, whether or not others can take over its shards.
pub(super) fn full(cluster: &Cluster) -> Option<Diagnosis> {
    let member = full_nodes(cluster).next()?;
    let effect = "The node refuses writes and leaves its shards to others. Free some space.";
    Some(about(member, Level::Degraded, [Some(effect.to_owned()), others(cluster), missed(cluster)]))
}

/// Returns the verdict if more than a share of a disk is used, and its node still accepts writes.
pub(super) fn filling(cluster: &Cluster, share: f64) -> Option<Diagnosis> {
    let writing = cluster.answering().filter(|member| !member.report.is_disk_full);
    let disks = writing.map(|member| (member.id, member.report.disk_used()));
    // Whole percents, so that the headline does not alternate between nodes that share a disk.
    let (node, used) =
        disks.max_by_key(|(_, used)| (100.0 * used).ceil() as u64).filter(|(_, used)| *used > share)?;
    let headline = format!("The disk of node {node} is {:.0} % full", 100.0 * used);
    let advice = "Free some space before the node has to refuse writes.".to_owned();
    Some(Diagnosis {
        node: Some(node),
        ..verdict(Level::Degraded, &headline, [Some(advice), missed(cluster)])
    })
}

pub(super) fn about(
    member: &Member,
    level: Level,
    sentences: impl IntoIterator<Item = Option<String>>,
) -> Diagnosis {
    Diagnosis {
        node: Some(member.id),
        cause: Some(Cause::Disk),
        ..verdict(level, &headline(member), sentences)
    }
}

pub(super) fn headline(member: &Member) -> String {
    format!("The disk of node {} {} full", member.id, if member.report.is_disk_full { "is" } else { "was" })
}

pub(super) fn evidence(member: &Member) -> String {
    format!("Node {} refused writes for lack of space.", member.id)
}

fn full_nodes(cluster: &Cluster) -> impl Iterator<Item = &Member> {
    cluster.answering().filter(|member| member.report.is_disk_full)
}

fn others(cluster: &Cluster) -> Option<String> {
    let count = full_nodes(cluster).count();
    (count > 1).then(|| format!("The disks of {count} nodes are full."))
}
