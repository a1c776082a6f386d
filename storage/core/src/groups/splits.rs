//! The interface for groups that carry several shards, and split
//! ([decision 0103](../../../../docs/decisions/0103-raft-groups-split.md)).
//!
//! A group has the number of its first shard. The groups with the numbers of its other shards do not exist yet, or not
//! on this node, and receive no messages.

use core::ops::Range;

use throng_wire::ids::{NodeId, ShardId};

use super::RaftGroups;
use super::group::Group;
use super::output::SnapshotMeta;

impl RaftGroups {
    /// Sets the shards that this node's replica of a group has, or will have once its snapshot is durable.
    pub fn carry(&mut self, shards: Range<u32>) {
        let group = ShardId(shards.start);
        let end = self.group_mut(group).set_end(shards.end);
        for shard in (shards.start + 1..end.max(shards.end)).map(ShardId) {
            self.group_mut(shard).lineage.is_carried = shards.contains(&shard.0);
            self.touch(shard);
        }
        self.pass_on_suspicion(group);
    }

    /// Whether a snapshot with these shards would overlap no other group on this node.
    pub fn may_carry(&self, shards: Range<u32>) -> bool {
        shards.skip(1).all(|shard| self.group(ShardId(shard)).is_unborn())
    }

    /// Whether this node takes part in a group. A replica that was removed still applies what it has committed.
    pub fn is_member(&self, group: ShardId) -> bool {
        self.group(group).is_member()
    }

    /// Whether a group that this node leads has no joint change, and has heard recently from its voters on these nodes.
    /// A voter that misses a split may need a snapshot for each new group.
    pub fn may_split(&self, group: ShardId, nodes: &[NodeId]) -> bool {
        let members = self.group(group).members();
        let is_alive = |node| node == self.config.node || self.balance.alive_for(node, self.now).is_some();
        !members.conf().is_joint()
            && members.voter_nodes().into_iter().filter(|node| nodes.contains(node)).all(is_alive)
    }

    /// Starts the group `child` after an entry of `parent`, with the state in the copy `replica`. It changes nothing if
    /// the child exists, as it does when the entry is applied again after a restart.
    pub fn fork(&mut self, parent: ShardId, child: ShardId, at: &SnapshotMeta, replica: u32) {
        if self.group(child).is_unborn() {
            // The parent's record comes first: a restart must be able to apply the split again without a leader.
            let parent = self.change(parent, |parent, persists| parent.save_commit(at.index, persists));
            self.change(child, |child, persists| child.fork(parent, at, replica, persists));
            self.touch(child);
        }
    }

    /// Whether a group from before the restart waits until its split is applied again.
    pub fn replays_split(&self) -> bool {
        self.groups.iter().any(|group| group.lineage.is_carried && !group.is_unborn())
    }

    /// Sets whether all logs must stay, because a restart would need them to apply a split again. Snapshots and removals
    /// wait meanwhile.
    pub fn pin_logs(&mut self, is_pinned: bool) {
        for shard in (0..self.config.shards).map(ShardId) {
            self.group_mut(shard).lineage.is_pinned = is_pinned;
            self.touch(shard);
        }
    }

    /// Handles the information that an entry is committed. Returns true if this log has it and it is not applied yet.
    pub fn handle_committed(&mut self, group: ShardId, index: u64, term: u64) -> bool {
        self.touch(group);
        self.group_mut(group).commit_unapplied(index, term)
    }

    /// A suspect may also have forgotten that it has split, and what it did in the new groups. They stay suspects until
    /// it has applied all entries from before it was cleared, and still carries their shards.
    pub(super) fn pass_on_suspicion(&mut self, group: ShardId) {
        let Some(is_suspect) = self.group_mut(group).take_change_of_suspicion() else { return };
        let carried = group.0 as usize + 1..self.group(group).lineage.end as usize;
        let note = |unborn: &mut Group| unborn.note_unborn_suspicion(is_suspect, &mut self.persists);
        self.groups[carried].iter_mut().for_each(note);
    }
}
