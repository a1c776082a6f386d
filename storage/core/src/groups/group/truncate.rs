//! Decides which log entries can be dropped.
//!
//! ```text
//!   dropped   │ kept for followers and their snapshots │ kept for the next start │ not committed
//!             │                                        │                         │
//!            base                                   flushed                   applied
//! ```
//!
//! Entries above the flushed applied index are never dropped, because a restart replays them. Below it, a leader keeps
//! the entries that its slowest follower lacks, and every replica keeps those that a follower might lack after the next
//! election, both within a budget. A follower that lacks more gets a snapshot.

use super::{Group, Standing};
use crate::entry::Mark;
use crate::groups::output::GroupsOutput;

impl Group {
    /// Handles a flush of the state through `applied`. `all` ignores the budget, because the log needs the space.
    pub(in crate::groups) fn flushed(&mut self, applied: u64, all: bool) -> Option<GroupsOutput> {
        if self.standing != Standing::Member || self.is_resetting() {
            return None;
        }
        self.flushed = self.flushed.max(applied.min(self.applied));
        let index = self.needed_above(all);
        // A replica that has applied its own removal is about to restart its log.
        let conf = self.members.conf_at(index).filter(|conf| conf.contains(self.members.peer().0))?.clone();
        if index <= self.members.base() {
            return None;
        }
        let term = self.log().terms().term(index)?;
        self.raw.mut_store().forget(index);
        self.members.forget(index);
        let peer = self.members.peer().0;
        let replica = self.members.replica();
        let is_suspect = self.is_suspect();
        let mark = Mark { index, term, peer, replica, conf, reset: false, is_suspect };
        Some(GroupsOutput::Truncate { shard: self.shard, mark })
    }

    /// The last index that neither followers nor snapshots need.
    fn needed_above(&self, all: bool) -> u64 {
        let config = &self.kit.config;
        let budget = self
            .log()
            .keep_from(config.log_keep_bytes.saturating_mul(self.width().into()), config.log_keep_entries);
        let lacking = match self.is_leader() {
            true => self.slowest().max(budget),
            false => budget,
        };
        let wanted = if all { self.flushed } else { lacking };
        wanted.min(self.flushed).min(self.transfers_above())
    }

    /// The highest entry that every other member is known to have.
    fn slowest(&self) -> u64 {
        let prs = self.raw.raft.prs();
        let me = self.members.peer().0;
        prs.iter()
            .filter(|(id, _)| **id != me)
            .map(|(_, progress)| progress.matched)
            .min()
            .unwrap_or(u64::MAX)
    }
}
