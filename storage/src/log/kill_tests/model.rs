//! A model of the log's required contents: every acknowledged record, and after a crash at most a prefix of those in
//! flight.

use std::collections::BTreeMap;

use anyhow::{Result, bail, ensure};
use bytes::Bytes;
use throng_base::Rng;
use throng_storage_core::entry::{Conf, Entry, HardState, Mark, Record};
use throng_storage_core::groups::LogRead;
use throng_storage_core::log::commit;
use throng_wire::ids::ShardId;

use crate::log::reader::LogReader;

/// One group from its replica's point of view.
#[derive(Clone, Debug, Default)]
struct Group {
    hard_state: HardState,
    /// The index and term of the entry before the first.
    base: (u64, u64),
    peer: u64,
    replica: u32,
    is_marked: bool,
    entries: Vec<Entry>,
    /// Entries through this index may be gone, because the log was allowed to drop them.
    truncated: u64,
}

impl Group {
    fn last(&self) -> u64 {
        self.base.0 + self.entries.len() as u64
    }

    fn term(&self, index: u64) -> u64 {
        if index == self.base.0 { self.base.1 } else { self.entries[(index - self.base.0) as usize - 1].term }
    }

    fn mark(&self, index: u64) -> Mark {
        Mark {
            index,
            term: self.term(index),
            peer: self.peer,
            replica: self.replica,
            conf: Conf::of_voters([1, 2, 3]),
            ..Mark::default()
        }
    }

    fn apply(&mut self, record: &Record) {
        if let Some(state) = record.hard_state {
            self.hard_state = state;
        }
        if let Some(mark) = &record.mark {
            self.peer = mark.peer;
            self.replica = mark.replica;
            self.is_marked = true;
            if mark.reset {
                self.base = (mark.index, mark.term);
                self.truncated = mark.index;
                self.entries.clear();
            } else {
                self.truncated = self.truncated.max(mark.index);
            }
        }
        if let Some(first) = record.entries.first() {
            self.entries.truncate((first.index - self.base.0) as usize - 1);
            self.entries.extend(record.entries.iter().cloned());
        }
    }

    /// How much of this group a recovered log lacks: entries that were not truncated, the hard state, and the mark.
    fn missing(&self, shard: ShardId, reader: &LogReader) -> u64 {
        let is_there = |index: &u64| {
            let entry = &self.entries[(index - self.base.0) as usize - 1];
            reader.entries(shard, *index, index + 1, usize::MAX).is_ok_and(|found| found == [entry.clone()])
        };
        let first = self.truncated.max(self.base.0) + 1;
        let entries = (first..=self.last()).filter(|index| !is_there(index)).count() as u64;
        let is_replica = |mark: Mark| (mark.peer, mark.replica) == (self.peer, self.replica);
        let has_mark = !self.is_marked || reader.mark(shard).is_some_and(is_replica);
        entries + u64::from(reader.hard_state(shard) != self.hard_state) + u64::from(!has_mark)
    }

    /// Checks that a recovered log matches this group. Returns the group without the entries that the log has dropped.
    fn matches(&self, shard: ShardId, reader: &LogReader) -> Result<Self> {
        let group = reader.recovered_group(shard, 0, 0)?;
        let begin = group.first_index - 1;
        if group.hard_state != self.hard_state {
            bail!("{:?} instead of {:?}", group.hard_state, self.hard_state);
        }
        if begin < self.base.0 || begin > self.truncated {
            bail!("begins at {begin}, not within {} to {}", self.base.0, self.truncated);
        }
        let kept = &self.entries[(begin - self.base.0) as usize..];
        let found = match kept.len() {
            0 => Vec::new(),
            _ => reader.entries(shard, begin + 1, u64::MAX, usize::MAX)?,
        };
        if group.last_index() != self.last() || found != kept {
            bail!("ends at {} instead of {}", group.last_index(), self.last());
        }
        if let Some(mark) = &group.mark
            && (mark.peer, mark.replica, mark.index, mark.term)
                != (self.peer, self.replica, begin, self.term(begin))
        {
            bail!("the mark is {mark:?}");
        }
        ensure!(group.mark.is_some() || self.base.0 == 0, "its mark is lost");
        let entries = kept.to_vec();
        Ok(Self { base: (begin, self.term(begin)), entries, truncated: begin, ..self.clone() })
    }
}

/// All groups, in every state that a crash may leave.
pub(super) struct Model {
    /// The last acknowledged state, followed by those that the writes in flight may lead to.
    states: Vec<Vec<Group>>,
    counter: u64,
}

impl Model {
    pub(super) fn new(shards: u32) -> Self {
        let group = Group { peer: 1, replica: 1, ..Group::default() };
        Self { states: vec![vec![group; shards as usize]], counter: 0 }
    }

    fn newest(&self) -> &[Group] {
        self.states.last().expect("there is always one")
    }

    /// A random group commit that a store might write.
    pub(super) fn propose(&mut self, rng: &mut Rng) -> Vec<Record> {
        let mut groups = self.newest().to_vec();
        let mut records = Vec::new();
        for _ in 0..=rng.below(4) {
            let shard = rng.below(groups.len() as u64) as usize;
            let record = self.record(ShardId(shard as u32), &groups[shard], rng);
            groups[shard].apply(&record);
            records.push(record);
        }
        records
    }

    fn record(&mut self, shard: ShardId, group: &Group, rng: &mut Rng) -> Record {
        let mut state = group.hard_state;
        let blank = Record { shard, ..Record::default() };
        match rng.below(12) {
            // A snapshot was installed, sometimes under a new replica id.
            0 if group.last() > 0 => {
                let index = group.last() + 1 + rng.below(5);
                let mut mark = Mark { index, term: state.term, reset: true, ..group.mark(group.base.0) };
                mark.replica += 1;
                if rng.chance(300_000) {
                    mark.peer += 1 << 24;
                    state.term = 1 + rng.below(state.term.max(1));
                    mark.term = state.term;
                }
                Record { hard_state: Some(HardState { commit: index, ..state }), mark: Some(mark), ..blank }
            }
            // A vote.
            1 => {
                state.term += 1;
                state.vote = 1 + rng.below(3);
                Record { hard_state: Some(state), ..blank }
            }
            // The store writes its mark again.
            2 if group.is_marked => Record { mark: Some(group.mark(group.truncated)), ..blank },
            _ => {
                state.term = state.term.max(1) + rng.below(2);
                let committed = state.commit.max(group.base.0).max(group.truncated);
                let first = committed + 1 + rng.below(group.last() - committed + 1);
                let count = 1 + rng.below(5);
                let entries: Vec<Entry> =
                    (first..first + count).map(|index| self.entry(state.term, index, rng)).collect();
                state.commit = committed + rng.below(first + count - committed);
                Record { hard_state: Some(state), entries, ..blank }
            }
        }
    }

    fn entry(&mut self, term: u64, index: u64, rng: &mut Rng) -> Entry {
        self.counter += 1;
        let len = if rng.chance(100_000) { rng.below(6000) } else { rng.below(200) };
        let data = self.counter.to_le_bytes().iter().copied().cycle().take(len as usize).collect::<Vec<u8>>();
        Entry { term, index, data: Bytes::from(data), ..Entry::default() }
    }

    /// Records that are about to be written, all at once or one by one if they do not fit one commit.
    pub(super) fn attempt(&mut self, records: &[Record], commit_max: usize) {
        let is_one = commit::encoded_len(records) <= commit_max;
        let mut groups = self.newest().to_vec();
        for (n, record) in records.iter().enumerate() {
            groups[record.shard.0 as usize].apply(record);
            if !is_one || n + 1 == records.len() {
                self.states.push(groups.clone());
            }
        }
    }

    /// Marks the records in flight as durable.
    pub(super) fn acknowledge(&mut self) {
        let newest = self.states.pop().expect("it was attempted");
        self.states = vec![newest];
    }

    /// Randomly drops entries, as a store does when it no longer needs them.
    pub(super) fn truncate(&mut self, rng: &mut Rng) -> BTreeMap<ShardId, Mark> {
        let mut marks = BTreeMap::new();
        for (shard, group) in self.states[0].iter_mut().enumerate() {
            let through = group.hard_state.commit.min(group.last());
            if through <= group.truncated || rng.chance(100_000) {
                continue;
            }
            group.truncated = through - rng.below(through - group.truncated).min(3);
            marks.insert(ShardId(shard as u32), group.mark(group.truncated));
        }
        marks
    }

    /// Checks that a crash left a legal state, and returns whether it contains unacknowledged records. This does not
    /// settle the state: until the next start has synced it, another crash may still change it.
    pub(super) fn check(&self, reader: &LogReader) -> Result<bool> {
        self.find(reader).map(|(n, _)| n > 0)
    }

    /// How much is lost if a check failed: the difference to the closest legal state, at least 1.
    pub(super) fn lost(&self, reader: &LogReader) -> u64 {
        let missing = |groups: &Vec<Group>| -> u64 {
            groups.iter().zip((0..).map(ShardId)).map(|(group, shard)| group.missing(shard, reader)).sum()
        };
        self.states.iter().map(missing).min().unwrap_or(0).max(1)
    }

    /// The amount of acknowledged data that was not truncated, which is lost if a log is refused.
    pub(super) fn held(&self) -> u64 {
        let held = |group: &Group| 1 + group.last() - group.truncated.max(group.base.0);
        self.states[0].iter().map(held).sum()
    }

    /// Continues from the state that a start has found and synced.
    pub(super) fn adopt(&mut self, reader: &LogReader) -> Result<()> {
        let (_, found) = self.find(reader)?;
        self.states = vec![found];
        Ok(())
    }

    /// Finds the legal state that matches the log, and its number.
    fn find(&self, reader: &LogReader) -> Result<(usize, Vec<Group>)> {
        let mut why = Vec::new();
        for (n, groups) in self.states.iter().enumerate() {
            let shards = (0..).map(ShardId);
            let found = groups.iter().zip(shards).map(|(group, shard)| group.matches(shard, reader));
            match found.collect::<Result<_>>() {
                Ok(found) => return Ok((n, found)),
                Err(error) => why.push(error.to_string()),
            }
        }
        bail!("the log differs from all {} legal states: {}", why.len(), why.join("; "))
    }
}
