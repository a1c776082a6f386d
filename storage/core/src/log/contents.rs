//! An index of the log: each group's hard state and mark, and the position of every entry. Recovery builds it and the
//! writer keeps it up to date; the entries themselves stay on disk.

use core::ops::Range;
use std::collections::BTreeMap;

use throng_wire::ids::ShardId;

use super::append::Staged;
use super::group::{Conflict, GroupContents, Head};
use super::index::{Place, Places};
use super::layout::{COMMIT_HEADER, Generation};
use super::record::{self, RecordView};
use crate::entry::{HardState, Mark, Record};
use crate::groups::{RecoveredGroup, TermRun};

/// Records contradict the log or each other.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ContentsError {
    /// The shard is not below the store's number of shards.
    #[error("a record of shard {0} in a store of {1} shards")]
    UnknownShard(ShardId, u32),
    /// The records of one group do not form a Raft log.
    #[error("shard {0}: {1}")]
    Group(ShardId, Conflict),
}

/// The contents of one log.
///
/// Invariant: [`Contents::replay`] accepts at the next start every record that [`Contents::check`] accepts.
#[derive(Clone, Debug)]
pub struct Contents {
    shards: u32,
    groups: BTreeMap<ShardId, GroupContents>,
    /// Whether every record since the first one is known. This is false while a recycled log is replayed, because
    /// records in its first segments may depend on records that are gone. [`Contents::complete`] sets it.
    is_complete: bool,
}

impl Contents {
    /// The contents of an empty log with shards `0..shards`.
    pub fn new(shards: u32) -> Self {
        Self { shards, groups: BTreeMap::new(), is_complete: true }
    }

    /// The initial contents for the replay of a log that begins at `begin`.
    pub fn before_replay(shards: u32, begin: Generation) -> Self {
        Self { is_complete: begin == Generation::FIRST, ..Self::new(shards) }
    }

    /// A group's last hard state.
    pub fn hard_state(&self, shard: ShardId) -> HardState {
        self.groups.get(&shard).map(GroupContents::hard_state).unwrap_or_default()
    }

    /// A group's newest mark, durable or not.
    pub fn mark(&self, shard: ShardId) -> Option<&Mark> {
        self.groups.get(&shard)?.mark()
    }

    /// The positions of a group's entries.
    pub fn places(&self, shard: ShardId) -> Option<&Places> {
        self.groups.get(&shard).map(GroupContents::places)
    }

    /// A group's first index and the index after its last entry. They are equal if the group has no entries.
    pub fn bounds(&self, shard: ShardId) -> (u64, u64) {
        self.places(shard).map_or((1, 1), |places| (places.first(), places.next()))
    }

    /// A group's initial state for `RaftGroups`, still without entries, and the indexes of the entries to read into it:
    /// all above `applied`, and at least the last `tail`. Of older ones it contains only the terms.
    pub fn recovered_group(&self, shard: ShardId, applied: u64, tail: u64) -> (RecoveredGroup, Range<u64>) {
        let (first_index, next) = self.bounds(shard);
        let tail_first = applied.saturating_add(1).min(next.saturating_sub(tail)).max(first_index);
        let runs = self.places(shard).map(|places| places.term_runs(tail_first)).unwrap_or_default();
        let terms = runs.into_iter().map(|(first_index, term)| TermRun { first_index, term }).collect();
        let hard_state = self.hard_state(shard);
        let mark = self.mark(shard).cloned();
        let group =
            RecoveredGroup { hard_state, mark, first_index, terms, applied, ..RecoveredGroup::empty(shard) };
        (group, tail_first..next)
    }

    /// Adds the next record that recovery found in segment `generation`. Its entries replace earlier ones from the
    /// first entry's index on.
    ///
    /// # Errors
    /// If the record cannot follow the earlier ones. This is a bug in the writer, and the log is not opened.
    pub fn replay(&mut self, generation: Generation, record: &RecordView<'_>) -> Result<(), ContentsError> {
        let is_complete = self.is_complete;
        let group = self.group(record.shard)?;
        let named = |why| ContentsError::Group(record.shard, why);
        group.update(generation, record.hard_state, record.mark.as_ref(), is_complete).map_err(named)?;
        for entry in &record.entries {
            let place = Place::new(generation, entry.offset as u64, entry.len, entry.term);
            group.add(entry.index, place, is_complete).map_err(named)?;
        }
        Ok(())
    }

    /// Ends a replay and checks that every group's log begins where its mark says.
    ///
    /// # Errors
    /// If records are missing.
    pub fn complete(&mut self) -> Result<(), ContentsError> {
        for (shard, group) in &mut self.groups {
            group.complete().map_err(|why| ContentsError::Group(*shard, why))?;
        }
        self.is_complete = true;
        Ok(())
    }

    /// Checks that these records may be written next, in this order.
    ///
    /// # Errors
    /// If a replay would refuse them.
    pub fn check<'a>(&self, records: impl IntoIterator<Item = &'a Record>) -> Result<(), ContentsError> {
        let mut heads = BTreeMap::new();
        for record in records {
            let shard = record.shard;
            self.known(shard)?;
            let head = heads
                .entry(shard)
                .or_insert_with(|| self.groups.get(&shard).map_or_else(Head::empty, GroupContents::head));
            head.accept(record).map_err(|why| ContentsError::Group(shard, why))?;
        }
        Ok(())
    }

    /// Adds the records of a commit that was written and synced.
    ///
    /// # Errors
    /// The same as [`Contents::check`], which the caller ran before writing.
    pub fn append<'a>(
        &mut self,
        staged: Staged,
        records: impl IntoIterator<Item = &'a Record>,
    ) -> Result<(), ContentsError> {
        let mut offset = staged.offset + COMMIT_HEADER as u64;
        for one in records {
            let named = |why| ContentsError::Group(one.shard, why);
            let group = self.group(one.shard)?;
            group.update(staged.generation, one.hard_state, one.mark.as_ref(), true).map_err(named)?;
            offset += record::header_len(one) as u64;
            for entry in &one.entries {
                let len = record::entry_len(entry);
                let place = Place::new(staged.generation, offset, len, entry.term);
                group.add(entry.index, place, true).map_err(named)?;
                offset += len as u64;
            }
        }
        Ok(())
    }

    /// Drops entries through the marks, in memory. Returns the truncations that must be retried later.
    pub fn truncate(&mut self, marks: impl IntoIterator<Item = (ShardId, Mark)>) -> Vec<(ShardId, Mark)> {
        let mut later = Vec::new();
        for (shard, mark) in marks {
            let settled = self.groups.get_mut(&shard).is_some_and(|group| group.truncate(&mark));
            if !settled {
                later.push((shard, mark));
            }
        }
        later
    }

    /// The oldest segment that holds a live entry, or `None` if there are no entries.
    pub fn pinned(&self) -> Option<Generation> {
        self.groups.values().filter_map(GroupContents::pinned).min()
    }

    /// The groups with live entries in segment `generation` or earlier, with their first index.
    pub fn pins(&self, generation: Generation) -> Vec<(ShardId, u64)> {
        let groups = self.groups.iter();
        let pinning = groups.filter(|(_, group)| group.pinned().is_some_and(|pinned| pinned <= generation));
        pinning.map(|(shard, group)| (*shard, group.places().first())).collect()
    }

    /// The records that must be rewritten at the end of the log before the segments below `before` can be recycled:
    /// hard states and marks whose newest copy is in those segments or only in memory.
    pub fn rewrites(&self, before: Generation) -> Vec<Record> {
        let groups = self.groups.iter();
        groups
            .filter_map(|(shard, group)| {
                let record = Record { shard: *shard, hard_state: None, mark: None, entries: Vec::new() };
                group.rewrite(record, before)
            })
            .collect()
    }

    fn known(&self, shard: ShardId) -> Result<(), ContentsError> {
        if shard.0 < self.shards {
            return Ok(());
        }
        Err(ContentsError::UnknownShard(shard, self.shards))
    }

    fn group(&mut self, shard: ShardId) -> Result<&mut GroupContents, ContentsError> {
        self.known(shard)?;
        Ok(self.groups.entry(shard).or_default())
    }
}
