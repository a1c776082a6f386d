//! Splits Raft groups while they serve ([decision 0103](../../../../docs/decisions/0103-raft-groups-split.md)).
//!
//! ```text
//!   the metadata wants narrower groups ─► leader: one entry ─► every replica: starts the new groups ─► flush
//!                                         └ commands wait ───┘ └ logs are pinned ──────────────────────────┘
//! ```

use core::ops::Range;

use throng_storage_core::entry::{Mark, PeerId};
use throng_storage_core::groups::SnapshotMeta;
use throng_storage_core::groups::limits::NO_REPLICA;
use throng_storage_core::state::StateRead;
use throng_wire::ids::ShardId;

use super::Router;
use crate::entry::write_split;
use crate::fatal::Fatal;
use crate::layout::Layout;
use crate::machines::{Applied, AppliedRow, FlushToken};

impl<S: StateRead> Router<S> {
    /// The Raft group that carries a shard on this node. Without a copy of the shard, it has the shard's number.
    pub fn group_of(&self, shard: ShardId) -> ShardId {
        ShardId(self.machines.group(shard).start)
    }

    pub(super) fn shards_of(&self, group: ShardId) -> impl Iterator<Item = ShardId> + use<S> {
        self.machines.group(group).map(ShardId)
    }

    /// Tells the recovered groups which shards they carry, and starts those that only the state store knows.
    pub(super) fn recover_splits(&mut self) {
        for shard in self.own_shards() {
            if self.group_of(shard) != shard || self.machines.replica(shard) == NO_REPLICA {
                continue;
            }
            if self.groups.peer(shard) == PeerId::NONE && shard.0 > 0 {
                self.fork(self.group_of(ShardId(shard.0 - 1)), shard);
            }
            self.groups.carry(self.machines.group(shard));
        }
        self.groups.pin_logs(self.groups.replays_split());
    }

    /// Whether a group is wider than the metadata wants.
    pub(super) fn is_too_wide(&self, group: ShardId) -> bool {
        self.machines
            .meta()
            .is_some_and(|meta| self.machines.group(group).len() > meta.layout().width as usize)
    }

    /// Proposes to split a group that this node serves, if that is due. Returns whether a split is in flight.
    pub(super) fn propose_split(&mut self, group: ShardId) -> bool {
        if let Some(meta) = self.machines.meta()
            && self.is_too_wide(group)
            && !self.proposals[group.0 as usize].is_splitting()
            && let awaited = if self.has_late_learner(group) { &[] } else { meta.replicas(group) }
            && self.groups.may_split(group, awaited)
            && let Ok(id) = self.groups.propose(self.now, group, write_split(meta.layout().width))
        {
            self.proposals[group.0 as usize].proposed(self.now, id, Vec::new());
        }
        self.proposals(group).is_splitting()
    }

    /// Whether a learner has not caught up. Its node may take only snapshots of narrower groups ([`Router::may_restore`]),
    /// so the split must not wait for a voter that is down.
    fn has_late_learner(&self, group: ShardId) -> bool {
        self.groups.conf(group).learners.iter().any(|peer| !self.groups.keeps_up(group, PeerId(*peer)))
    }

    /// Applies a split. A replica that was removed before it is in none of the new groups, and soon drops its copies.
    pub(super) fn split(&mut self, group: ShardId, width: u32) {
        let (shards, layout) = (self.machines.group(group), Layout { shards: self.config.shards, width });
        if !self.groups.is_member(group) || shards.len() <= width as usize {
            return;
        }
        self.machines.split(group, layout);
        for part in layout.divide(shards.clone()) {
            self.fork(group, ShardId(part.start));
            self.groups.carry(part);
        }
        self.pinned_until = Some(self.flush_now(self.now));
        self.groups.pin_logs(true);
        self.regroup(shards);
    }

    fn fork(&mut self, parent: ShardId, child: ShardId) {
        let Applied { index, term } = self.machines.applied(child);
        let conf = self.machines.conf(child).cloned().unwrap_or_default();
        self.groups.fork(parent, child, &SnapshotMeta { index, term, conf }, self.machines.replica(child));
    }

    /// Releases the logs once all splits are in the flushed state.
    pub(super) fn unpin_logs(&mut self, flushed: FlushToken) {
        if self.pinned_until.take_if(|until| *until <= flushed).is_some() {
            self.groups.pin_logs(self.groups.replays_split());
        }
    }

    /// Whether the snapshot with this row may replace the copies of its group. It must lie within one loop and overlap
    /// no other group. And a split that the log has must be applied first: this replica may be part of the majority that
    /// has the shards which the snapshot lacks.
    pub(super) fn may_restore(&mut self, row: &AppliedRow) -> bool {
        let group = ShardId(row.group.start);
        self.owns(ShardId(row.group.end - 1))
            && self.groups.may_carry(row.group.clone())
            && !row.splits.iter().any(|at| self.groups.handle_committed(group, at.index, at.term))
    }

    /// Restarts a group from a durable snapshot, or without copies: the machines switch to what the mark names.
    pub(super) fn restored(&mut self, group: ShardId, mark: &Mark) -> Result<(), Fatal> {
        self.committed.retain(|(other, _)| *other != group);
        self.drop_stalled(group);
        let before = self.machines.group(group);
        self.machines.switch(group, mark.replica)?;
        let after = self.machines.group(group);
        self.groups.carry(after.clone());
        self.regroup(group.0..before.end.max(after.end));
        if self.is_meta(group) {
            self.meta_changed();
        }
        Ok(())
    }

    /// Gives the shards after the first the roles of their present groups, and these groups their queues.
    fn regroup(&mut self, shards: Range<u32>) {
        for shard in core::mem::take(&mut self.proposals(ShardId(shards.start)).listed) {
            self.queue(shard).is_listed = false;
            self.list(shard);
        }
        for shard in shards.skip(1).map(ShardId) {
            let group = self.group_of(shard);
            let groups = &self.groups;
            self.role(shard, groups.leader(group), groups.term(group), groups.is_serving(group));
        }
    }
}
