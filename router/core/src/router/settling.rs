//! Whether the groups of this loop have settled (docs/operate/operations.md).
//!
//! ```text
//!   first stage    replicas and leaders are where they belong, and the logs of the first check are applied everywhere
//!   second stage   what the outboxes held at the end of the first stage is confirmed
//! ```
//!
//! The caller keeps the marks between its checks. So the router does nothing for this while no one asks.

use std::collections::{BTreeMap, BTreeSet};

use throng_storage_core::entry::PeerId;
use throng_storage_core::groups::limits::NO_REPLICA;
use throng_storage_core::state::StateRead;
use throng_wire::ids::{NodeId, ShardId};

use super::Router;
use crate::machines::Backlog;
use crate::meta::{Meta, NodeState};

/// A reason why a cluster has not settled, as one node sees it. Causes come before their effects.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Pending {
    /// This node has no metadata: the cluster is not founded yet, or the node has just joined.
    NoMetadata,
    /// This node is not a member any more.
    HasLeft,
    /// A node is not active yet.
    Joining(NodeId),
    /// All nodes support a version of the machines that is not in use yet.
    Version,
    /// The group is wider than the metadata wants.
    Split,
    /// The members of the group differ from those in the metadata.
    Members,
    /// This node still has a replica that the metadata does not assign to it.
    RemovedReplica,
    /// The replica on this node waits for a leader to clear it.
    Suspect,
    /// This node knows no leader that serves.
    NoLeader,
    /// The leadership is being handed over, or has yet to reach the preferred node.
    Transfer,
    /// The replica on another node lacks entries.
    Unconfirmed(NodeId),
    /// This node has entries that it has not applied.
    Unapplied,
    /// Events have not reached the inboxes of their members.
    InboxUpdates,
    /// Replies to invitations, blocks or changes of devices have not reached their channels.
    Decisions,
}

/// One wait for a loop to settle. Pass the same value to [`Router::check_settling`] until nothing is pending.
#[derive(Debug, Default)]
pub struct Settling {
    /// The end of each group's log at its first check.
    logs: BTreeMap<ShardId, u64>,
    /// `None` during the first stage.
    backlogs: Option<BTreeMap<ShardId, Backlog>>,
    feeds: BTreeMap<ShardId, u64>,
    pending: BTreeMap<Pending, BTreeSet<ShardId>>,
}

impl Settling {
    /// The result of the last check, with the shards concerned. The number after the last shard is the metadata group.
    pub fn pending(&self) -> &BTreeMap<Pending, BTreeSet<ShardId>> {
        &self.pending
    }

    /// The entry that a consumer of each shard's feed has to reach on this node. Shards that were never written to are
    /// left out. Empty during the first stage.
    pub fn feeds(&self) -> &BTreeMap<ShardId, u64> {
        &self.feeds
    }

    fn note(&mut self, reason: Pending, shards: impl IntoIterator<Item = ShardId>) {
        self.pending.entry(reason).or_default().extend(shards);
    }
}

impl<S: StateRead> Router<S> {
    /// Finds out what is still pending. It reads only memory, and changes nothing in the router.
    pub fn check_settling(&self, settling: &mut Settling) {
        settling.pending.clear();
        let Some(meta) = self.machines.meta().filter(|meta| meta.epoch() > 0) else {
            return settling.note(Pending::NoMetadata, []);
        };
        self.pending_in_metadata(meta).for_each(|reason| settling.note(reason, []));
        let metadata = Some(ShardId(self.config.shards)).filter(|group| self.has_group(*group));
        for group in self.own_shards().filter(|shard| self.group_of(*shard) == *shard).chain(metadata) {
            // A new leader may have replaced the end of the log with fewer entries.
            let last = self.groups.last_index(group);
            let end = last.min(*settling.logs.entry(group).or_insert(last));
            for reason in self.pending_in_group(meta, group, end) {
                settling.note(reason, self.shards_of(group));
            }
        }
        if settling.backlogs.is_none() && settling.pending.is_empty() {
            let backlogs = self.own_shards().map(|shard| (shard, self.machines.backlog(shard)));
            settling.backlogs = Some(backlogs.collect());
            let written = self.own_shards().filter(|shard| self.machines.has_feed(*shard));
            settling.feeds = written.map(|shard| (shard, self.machines.applied(shard).index)).collect();
        }
        settling.feeds.retain(|shard, _| self.machines.replica(*shard) != NO_REPLICA);
        for (&shard, backlog) in settling.backlogs.iter_mut().flatten() {
            self.machines.trim_backlog(backlog);
            if backlog.has_rows() {
                settling.pending.entry(Pending::InboxUpdates).or_default().insert(shard);
            }
            if backlog.has_decisions() {
                settling.pending.entry(Pending::Decisions).or_default().insert(shard);
            }
        }
    }

    fn pending_in_metadata(&self, meta: &Meta) -> impl Iterator<Item = Pending> {
        let has_left = meta.node(self.config.node).is_some_and(|row| row.state == NodeState::Gone);
        let unopened = meta.version_spoken_by_all().filter(|version| !meta.is_open(*version));
        let joining = meta.members().filter(|row| row.state == NodeState::Joining);
        joining
            .map(|row| Pending::Joining(row.id))
            .chain(has_left.then_some(Pending::HasLeft))
            .chain(unopened.map(|_| Pending::Version))
    }

    /// Returns the pending work of a group whose log has to be applied through the index `end`.
    fn pending_in_group(&self, meta: &Meta, group: ShardId, end: u64) -> Vec<Pending> {
        let (voters, learners) = match self.is_meta(group) {
            true => meta.own_replicas(),
            false => (meta.replicas(group).to_vec(), Vec::new()),
        };
        if self.is_too_wide(group) {
            return vec![Pending::Split];
        }
        if !voters.contains(&self.config.node) && !learners.contains(&self.config.node) {
            let has_replica = self.machines.replica(group) != NO_REPLICA;
            return Vec::from_iter(has_replica.then_some(Pending::RemovedReplica));
        }
        let conf = self.groups.conf(group);
        if conf.is_joint() || nodes(&conf.voters) != voters || nodes(&conf.learners) != learners {
            return vec![Pending::Members];
        }
        let leader = self.groups.leader(group);
        if leader.is_none() || leader == Some(self.config.node) && !self.groups.is_serving(group) {
            return vec![Pending::NoLeader];
        }
        let is_misplaced = self.groups.preferred_leader(group).is_some_and(|node| Some(node) != leader);
        let checks = [
            (self.groups.is_suspect(group), Pending::Suspect),
            (is_misplaced || self.groups.is_handing_over(group), Pending::Transfer),
            (self.machines.applied(group).index < end, Pending::Unapplied),
        ];
        let own = checks.into_iter().filter_map(|(is_pending, reason)| is_pending.then_some(reason));
        own.chain(self.groups.unconfirmed(group, end).into_iter().map(Pending::Unconfirmed)).collect()
    }
}

/// The nodes of these replicas, in ascending order as in the metadata.
fn nodes(peers: &[u64]) -> Vec<NodeId> {
    let mut nodes: Vec<NodeId> = peers.iter().map(|peer| PeerId(*peer).node()).collect();
    nodes.sort_unstable();
    nodes
}
