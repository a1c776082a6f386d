//! How a group begins on a node after a split.
//!
//! ```text
//!   unborn ─┬─ the parent applies the split ───────────────────────► Member, with the parent's id, members and leader
//!           └─ a message, while no group here carries its shard ───► Fresh ── snapshot ──► Member
//! ```

use raft::{INVALID_ID, RaftState};
use throng_base::planted::{Bug, is_planted};
use throng_wire::ids::ShardId;

use super::{Group, Standing};
use crate::entry::{HardState, Mark, PeerId};
use crate::groups::convert;
use crate::groups::limits::NO_REPLICA;
use crate::groups::output::SnapshotMeta;
use crate::groups::persists::{Pending, Persists};
use crate::groups::terms::Terms;

/// The part of a group's state that concerns splits.
#[derive(Debug)]
pub(in crate::groups) struct Lineage {
    /// The number after that of the group's last shard.
    pub(in crate::groups) end: u32,
    /// Whether the shard with this group's number is still in another group. This group does nothing until that ends.
    pub(in crate::groups) is_carried: bool,
    /// Whether the log may not be replaced.
    pub(in crate::groups) is_pinned: bool,
    /// Whether the next replica of this passive group will begin as a suspect.
    pub(super) begins_as_suspect: bool,
    /// A change that is not yet recorded for the unborn groups of the carried shards.
    pub(super) change: Option<SuspicionChange>,
}

#[derive(Clone, Copy, Debug)]
pub(super) enum SuspicionChange {
    Suspected,
    /// No entry above this index existed when the replica became a suspect.
    Cleared(u64),
}

impl Lineage {
    pub(super) fn new(shard: ShardId) -> Self {
        Self { end: shard.0 + 1, is_carried: false, is_pinned: false, begins_as_suspect: false, change: None }
    }
}

/// The state that a new group inherits from the replica that has split.
#[derive(Clone, Copy, Debug)]
pub(in crate::groups) struct Parent {
    peer: PeerId,
    term: u64,
    leader: u64,
}

impl Group {
    /// Whether this node has no record of a replica of this group, and was not formatted with one.
    pub(in crate::groups) fn is_unborn(&self) -> bool {
        self.members.peer() == PeerId::NONE && self.members.replica() == NO_REPLICA
    }

    pub(in crate::groups) fn is_member(&self) -> bool {
        !self.is_resetting() && self.members.conf().contains(self.members.peer().0)
    }

    /// The number of shards that the group carries.
    pub(super) fn width(&self) -> u32 {
        self.lineage.end - self.shard.0
    }

    /// The group's place among those of its width, which decides its preferred leader.
    pub(in crate::groups) fn place(&self) -> usize {
        (self.shard.0 / self.width().next_power_of_two()) as usize
    }

    /// Sets the number after that of the group's last shard, and returns the previous one.
    pub(in crate::groups) fn set_end(&mut self, end: u32) -> u32 {
        let before = core::mem::replace(&mut self.lineage.end, end);
        self.members_changed();
        self.touched();
        before
    }

    /// Adds a commit index to the open group commit. Otherwise it would wait for the group's next entry.
    pub(in crate::groups) fn save_commit(&mut self, index: u64, persists: &mut Persists) -> Parent {
        if (self.saved.commit + 1..=self.handed).contains(&index) {
            self.saved.commit = index;
            self.save_apart(Some(self.saved), None, persists);
        }
        Parent { peer: self.members.peer(), term: self.term(), leader: self.raw.raft.leader_id }
    }

    /// Adds a record that belongs to no `Ready`.
    pub(super) fn save_apart(
        &mut self,
        state: Option<HardState>,
        mark: Option<Mark>,
        persists: &mut Persists,
    ) {
        let pending = Pending { shard: self.shard, life: self.life, number: self.last_number };
        self.last_token = persists.add(pending, state, mark, Vec::new());
        self.outstanding += 1;
    }

    /// Begins this group with a log that continues the parent's.
    ///
    /// The leader that proposed the split leads without an election. That is safe because all replicas begin in its
    /// term, so every candidate has a later one, and because a node that restarts never leads in an old term again.
    pub(in crate::groups) fn fork(
        &mut self,
        parent: Parent,
        at: &SnapshotMeta,
        replica: u32,
        persists: &mut Persists,
    ) {
        let &SnapshotMeta { index, term, ref conf } = at;
        let peer = parent.peer.0;
        let is_suspect = self.lineage.begins_as_suspect;
        let state = HardState { term, vote: 0, commit: index };
        let initial = RaftState::new(convert::hard_state_to_raft(state), convert::conf_to_raft(conf));
        let raw =
            self.kit.raw_node(self.shard, parent.peer, initial, Terms::new(index, term), Vec::new(), index);
        self.raw = raw.expect("raft took this configuration at the start");
        self.origin = Mark { index, term, peer, replica, conf: conf.clone(), reset: false, is_suspect };
        self.members.reset(&self.origin);
        self.standing = Standing::Member;
        self.saved = state;
        self.life += 1;
        self.outstanding = 0;
        self.handed = index;
        self.applied = index;
        self.flushed = index;
        self.last_number = 0;
        self.save_apart(Some(state), Some(Mark { reset: true, ..self.origin.clone() }), persists);
        self.members_changed();
        if is_suspect {
            self.suspect(true);
        }
        let leader = if parent.term == term { parent.leader } else { INVALID_ID };
        if leader == peer && !is_suspect || is_planted(Bug::AllLeadAfterSplit) {
            self.raw.raft.term -= 1;
            self.raw.raft.become_candidate();
            self.raw.raft.become_leader();
            self.raw.raft.bcast_append();
        } else if parent.leader == peer || self.is_alone() {
            self.campaign();
        } else {
            self.raw.raft.become_follower(term, leader);
        }
        self.touched();
    }

    pub(in crate::groups) fn commit_unapplied(&mut self, index: u64, term: u64) -> bool {
        let is_here = self.is_member()
            && index > self.applied
            && term > 0
            && self.raw.raft.raft_log.match_term(index, term);
        if is_here {
            self.raw.raft.raft_log.commit_to(index);
        }
        is_here
    }

    /// Returns whether the groups that may split from this one begin as suspects, if that has changed.
    pub(in crate::groups) fn take_change_of_suspicion(&mut self) -> Option<bool> {
        let is_suspect = match self.lineage.change? {
            SuspicionChange::Suspected if self.width() > 1 => true,
            SuspicionChange::Cleared(index) if index <= self.applied && self.is_member() => false,
            SuspicionChange::Suspected | SuspicionChange::Cleared(_) => return None,
        };
        self.lineage.change = None;
        Some(is_suspect)
    }

    /// Records whether this group will begin as a suspect, if it is unborn.
    pub(in crate::groups) fn note_unborn_suspicion(&mut self, is_suspect: bool, persists: &mut Persists) {
        if self.is_unborn() && self.origin.is_suspect != is_suspect {
            self.lineage.begins_as_suspect = is_suspect;
            self.origin.is_suspect = is_suspect;
            self.save_apart(None, Some(self.origin.clone()), persists);
        }
    }
}
