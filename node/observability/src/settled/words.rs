//! Describes pending work in words for an operator.

use std::collections::BTreeSet;

use throng_router_core::Pending;
use throng_wire::ShardId;

/// How many ranges of shards a clause names.
const RANGES_MAX: usize = 8;

/// Describes what a node has found. The node is named only if others would not find the same.
pub(super) fn reason(node: u64, reason: Pending) -> String {
    match reason {
        Pending::NoMetadata => {
            format!(
                "node {node} has no metadata yet, and a new cluster needs all its founding nodes to begin"
            )
        }
        Pending::HasLeft => format!("node {node} has left the cluster, so ask another node"),
        Pending::Joining(other) => format!("node {other} is still joining"),
        Pending::Version => "the cluster has yet to switch to the version that all nodes support".into(),
        Pending::Split => "Raft groups have yet to split".into(),
        Pending::Members => "replicas are moving".into(),
        Pending::RemovedReplica => format!("node {node} still has replicas that are being removed"),
        Pending::Suspect => format!("node {node} has suspect replicas that no leader has cleared yet"),
        Pending::NoLeader => format!("node {node} knows no leader"),
        Pending::Transfer => "leaderships have yet to move to their preferred nodes".into(),
        Pending::Unconfirmed(other) => format!("node {other} has not received the newest entries"),
        Pending::Unapplied => format!("node {node} has not applied the newest entries"),
        Pending::InboxUpdates => "events have not reached all inboxes".into(),
        Pending::Decisions => {
            "changes of devices, blocks or replies to invitations have not reached their chats".into()
        }
    }
}

/// Adds the groups concerned to a reason. In a cluster with `shards` shards, that number stands for the metadata.
pub(super) fn clause(reason: &str, concerned: &BTreeSet<ShardId>, shards: u32) -> String {
    let numbers: Vec<u32> = concerned.range(..ShardId(shards)).map(|shard| shard.0).collect();
    let runs: Vec<&[u32]> = numbers.chunk_by(|before, next| before + 1 == *next).collect();
    let range = |run: &[u32]| match run {
        [first, .., last] => format!("{first}-{last}"),
        single => single[0].to_string(),
    };
    let mut ranges: Vec<String> = runs.iter().copied().take(RANGES_MAX).map(range).collect();
    ranges.extend((runs.len() > RANGES_MAX).then(|| "…".to_owned()));
    let mut groups = match numbers.len() {
        0 => Vec::new(),
        1 => vec![format!("shard {}", numbers[0])],
        _ => vec![format!("shards {}", ranges.join(", "))],
    };
    groups.extend(concerned.contains(&ShardId(shards)).then(|| "the metadata".to_owned()));
    if groups.is_empty() { reason.to_owned() } else { format!("{reason} ({})", groups.join(" and ")) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shards_are_named_in_ranges() {
        let said = |numbers: &[u32]| clause("late", &numbers.iter().copied().map(ShardId).collect(), 32);
        assert_eq!(said(&[]), "late");
        assert_eq!(said(&[7]), "late (shard 7)");
        assert_eq!(said(&[32]), "late (the metadata)");
        assert_eq!(said(&[0, 1, 2, 5, 30, 31, 32]), "late (shards 0-2, 5, 30-31 and the metadata)");
        let scattered = said(&[0, 2, 4, 6, 8, 10, 12, 14, 16]);
        assert_eq!(scattered, "late (shards 0, 2, 4, 6, 8, 10, 12, 14, …)");
    }
}
