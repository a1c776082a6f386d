//! Describes pending work in words for an operator.

use std::collections::BTreeSet;

use throng_ops::quorum::Fault;
use throng_router_core::Pending;
use throng_wire::ShardId;

/// Describes what a node has found. The node is named only if others would not find the same.
pub(super) fn reason(node: u64, reason: Pending) -> String {
    match reason {
        Pending::NoMetadata => {
            format!(
                "node {node} has no metadata yet: a node with an empty disk waits for a copy from the others, and a \
                 new cluster needs all its founding nodes to begin"
            )
        }
        Pending::HasLeft => format!("node {node} has left the cluster, so ask another node"),
        Pending::Joining(other) => format!("node {other} is still joining"),
        Pending::Version => "the cluster has yet to switch to the version that all nodes support".into(),
        Pending::Split => "Raft groups have yet to split".into(),
        Pending::Members => "replicas are moving".into(),
        Pending::RemovedReplica => format!("node {node} still has replicas that are being removed"),
        Pending::Suspect => Fault::Suspect.clause(node),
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
    throng_ops::shards::clause(reason, &concerned.iter().map(|shard| shard.0).collect(), shards)
}
