//! A group's log as raft sees it: the tail in memory, and older entries read from disk.

use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::sync::Arc;

use raft::eraftpb;
use raft::{GetEntriesContext, RaftState, Storage, StorageError};
use throng_wire::ids::ShardId;

use super::config::{LogRead, LogReadError};
use super::convert;
use super::output::SnapshotMeta;
use super::terms::Terms;

/// The memory overhead of an entry, in addition to its payload.
const ENTRY_OVERHEAD: usize = size_of::<eraftpb::Entry>();

/// The total of appended bytes is recorded at this interval.
const SIZE_STEP: u64 = 64 << 10;

/// The log of one group.
///
/// Invariant: the tail has no gaps and ends at `terms.last_index()`.
pub(super) struct GroupLog {
    shard: ShardId,
    initial: RaftState,
    terms: Terms,
    tail: VecDeque<eraftpb::Entry>,
    /// Memory used by the tail, in bytes.
    bytes: usize,
    /// The applied index at the last call of [`Self::evict_old`].
    old_through: u64,
    older: Arc<dyn LogRead>,
    /// The number of requests to `older`. It is a cell because raft reads through a shared reference.
    reads: Cell<u64>,
    /// Why an older entry could not be read. This is as fatal as a failed write.
    failure: RefCell<Option<LogReadError>>,
    /// Bytes appended since the start, and that total as of certain entries, which gives the approximate size of any
    /// range.
    appended: u64,
    sizes: VecDeque<(u64, u64)>,
    /// Whether a member started without the log's first entries. In that case no replica may be served from there,
    /// because applying them requires the members that the cluster was formatted with, and such a replica does not know
    /// them.
    pub(super) hides_start: bool,
    offers: RefCell<Offers>,
}

/// Snapshot requests and offers. Raft accesses them through a shared reference.
#[derive(Debug, Default)]
struct Offers {
    /// The replicas that raft wants to send a snapshot to.
    wanted: Vec<u64>,
    /// A snapshot that is ready, and its receiver.
    ready: Option<(u64, SnapshotMeta)>,
}

impl GroupLog {
    /// Creates a log from the `terms` of its older entries. The tail is appended later.
    pub(super) fn new(shard: ShardId, initial: RaftState, terms: Terms, older: Arc<dyn LogRead>) -> Self {
        Self {
            shard,
            initial,
            terms,
            tail: VecDeque::new(),
            bytes: 0,
            old_through: 0,
            older,
            reads: Cell::new(0),
            failure: RefCell::default(),
            appended: 0,
            sizes: VecDeque::new(),
            hides_start: false,
            offers: RefCell::default(),
        }
    }

    /// The terms of all entries.
    pub(super) fn terms(&self) -> &Terms {
        &self.terms
    }

    /// Memory used by the tail, in bytes.
    pub(super) fn bytes(&self) -> usize {
        self.bytes
    }

    /// How often older entries were read.
    pub(super) fn reads(&self) -> u64 {
        self.reads.get()
    }

    /// The lowest index in memory, or one above the last index if there is none.
    fn tail_first(&self) -> u64 {
        self.terms.last_index() + 1 - self.tail.len() as u64
    }

    /// Appends entries, which replace everything from the first one's index on. Returns whether anything was replaced.
    pub(super) fn append(&mut self, entries: &[eraftpb::Entry]) -> bool {
        let Some(first) = entries.first() else { return false };
        let replaces = first.index <= self.terms.last_index();
        if replaces {
            self.truncate(first.index);
        }
        assert_eq!(first.index, self.terms.last_index() + 1, "raft appends without gaps");
        for entry in entries {
            assert!(self.terms.extend(entry.index, entry.term), "terms never fall along a log");
            self.bytes += cost(entry);
            self.appended += cost(entry) as u64;
            self.tail.push_back(entry.clone());
        }
        if self.sizes.back().is_none_or(|(_, bytes)| self.appended - bytes >= SIZE_STEP) {
            self.sizes.push_back((self.terms.last_index(), self.appended));
        }
        replaces
    }

    /// Drops the entries through `index`.
    pub(super) fn forget(&mut self, index: u64) {
        self.terms.forget(index);
        self.drop_front(index);
        while self.sizes.front().is_some_and(|(at, _)| *at <= index) {
            self.sizes.pop_front();
        }
    }

    /// Drops all entries. The log continues after entry `index` of `term`.
    pub(super) fn reset(&mut self, index: u64, term: u64) {
        self.terms = Terms::new(index, term);
        self.tail.clear();
        self.bytes = 0;
        self.sizes.clear();
    }

    /// The lowest index such that the entries above it take at most about `bytes` and number at most `entries`. Entries
    /// from before the start count as 0 bytes.
    pub(super) fn keep_from(&self, bytes: u64, entries: u64) -> u64 {
        let from = self.appended.saturating_sub(bytes);
        let after = self.sizes.partition_point(|(_, at)| *at < from);
        let by_bytes = if from == 0 { 0 } else { self.sizes.get(after).map_or(0, |(index, _)| *index) };
        by_bytes.max(self.terms.last_index().saturating_sub(entries))
    }

    /// Replicas that raft wanted to send a snapshot since the last call.
    pub(super) fn take_wanted(&mut self) -> Vec<u64> {
        std::mem::take(&mut self.offers.get_mut().wanted)
    }

    /// Sets the snapshot that answers raft's next request for `to`. `None` withdraws the offer.
    pub(super) fn offer(&mut self, offer: Option<(u64, SnapshotMeta)>) {
        self.offers.get_mut().ready = offer;
    }

    fn truncate(&mut self, index: u64) {
        while self.sizes.back().is_some_and(|(at, _)| *at >= index) {
            self.sizes.pop_back();
        }
        self.terms.truncate(index);
        while self.tail.back().is_some_and(|entry| entry.index >= index) {
            let dropped = self.tail.pop_back().expect("it was just seen");
            self.bytes -= cost(&dropped);
        }
    }

    /// Evicts entries through `index` until `want` bytes are free. Returns the number of bytes freed.
    pub(super) fn evict(&mut self, index: u64, want: usize) -> usize {
        let before = self.bytes;
        while before - self.bytes < want && self.tail.front().is_some_and(|entry| entry.index <= index) {
            let dropped = self.tail.pop_front().expect("it was just seen");
            self.bytes -= cost(&dropped);
        }
        before - self.bytes
    }

    /// Evicts the entries through the index `applied` of the previous call, and releases the room that a burst has left
    /// unused. Returns the number of bytes freed by entries.
    pub(super) fn evict_old(&mut self, applied: u64) -> usize {
        let old_through = std::mem::replace(&mut self.old_through, applied);
        let room = 2 * self.tail.len();
        let freed = self.evict(old_through, usize::MAX);
        if self.tail.capacity() > 2 * room {
            self.tail.shrink_to(room);
        }
        freed
    }

    fn drop_front(&mut self, index: u64) {
        while self.tail.front().is_some_and(|entry| entry.index <= index) {
            let dropped = self.tail.pop_front().expect("it was just seen");
            self.bytes -= cost(&dropped);
        }
    }

    fn read_memory(&self, low: u64, high: u64, max: u64) -> Vec<eraftpb::Entry> {
        let start = (low - self.tail_first()) as usize;
        let end = (high - self.tail_first()) as usize;
        let mut size = 0u64;
        let within = |entry: &&eraftpb::Entry| {
            let first = size == 0;
            size = size.saturating_add(cost(entry) as u64);
            first || size <= max
        };
        self.tail.range(start..end).take_while(within).cloned().collect()
    }

    /// Returns, once, why an entry that should be in the log could not be read.
    pub(super) fn take_failure(&mut self) -> Option<LogReadError> {
        self.failure.get_mut().take()
    }

    /// Reads entries that are no longer in memory. Any unexpected result is fatal. Until the node has stopped, raft
    /// gets an error that makes it retry later.
    fn read_disk(&self, low: u64, high: u64, max: u64) -> raft::Result<Vec<eraftpb::Entry>> {
        self.reads.set(self.reads.get() + 1);
        let max = usize::try_from(max).unwrap_or(usize::MAX);
        let read = self.older.entries(self.shard, low, high, max);
        let fits = |(i, entry): (usize, &crate::entry::Entry)| {
            entry.index == low + i as u64 && self.terms.term(entry.index) == Some(entry.term)
        };
        let read = read.and_then(|read| {
            let is_complete = !read.is_empty() && read.len() as u64 <= high - low;
            if is_complete && read.iter().enumerate().all(fits) {
                return Ok(read);
            }
            Err(LogReadError(format!(
                "shard {}: other entries than those from {low} on were read",
                self.shard
            )))
        });
        match read {
            Ok(read) => Ok(read.into_iter().map(convert::entry_to_raft).collect()),
            Err(error) => {
                self.failure.borrow_mut().get_or_insert(error);
                Err(StorageError::LogTemporarilyUnavailable.into())
            }
        }
    }
}

fn cost(entry: &eraftpb::Entry) -> usize {
    entry.data.len() + entry.context.len() + ENTRY_OVERHEAD
}

impl Storage for GroupLog {
    fn initial_state(&self) -> raft::Result<RaftState> {
        Ok(self.initial.clone())
    }

    fn entries(
        &self,
        low: u64,
        high: u64,
        max_size: impl Into<Option<u64>>,
        context: GetEntriesContext,
    ) -> raft::Result<Vec<eraftpb::Entry>> {
        let max = max_size.into().unwrap_or(u64::MAX);
        if low < self.terms.first_index() || low == 1 && self.hides_start && context.can_async() {
            return Err(StorageError::Compacted.into());
        }
        if high > self.terms.last_index() + 1 {
            return Err(StorageError::Unavailable.into());
        }
        if low >= high {
            return Ok(Vec::new());
        }
        if low >= self.tail_first() {
            return Ok(self.read_memory(low, high, max));
        }
        // Unapplied entries always stay in memory, so older entries are only read for appends to followers, which can
        // wait. Other callers would panic on this answer.
        assert!(context.can_async(), "entries that are not applied never leave memory");
        self.read_disk(low, high.min(self.tail_first()), max)
    }

    fn term(&self, index: u64) -> raft::Result<u64> {
        match self.terms.term(index) {
            Some(term) => Ok(term),
            None if index < self.terms.first_index() => Err(StorageError::Compacted.into()),
            None => Err(StorageError::Unavailable.into()),
        }
    }

    fn first_index(&self) -> raft::Result<u64> {
        Ok(self.terms.first_index())
    }

    fn last_index(&self) -> raft::Result<u64> {
        Ok(self.terms.last_index())
    }

    /// Preparing a snapshot takes time, so the first request only records that one is wanted. Raft will ask again.
    fn snapshot(&self, _request_index: u64, to: u64) -> raft::Result<eraftpb::Snapshot> {
        let mut offers = self.offers.borrow_mut();
        match offers.ready.take_if(|(receiver, _)| *receiver == to) {
            Some((_, meta)) => Ok(convert::snapshot_to_raft(&meta)),
            None => {
                if !offers.wanted.contains(&to) {
                    offers.wanted.push(to);
                }
                Err(StorageError::SnapshotTemporarilyUnavailable.into())
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;

    use super::*;
    use crate::entry::Entry;
    use crate::groups::config::{LogReadError, NoLog};

    struct Disk;

    impl LogRead for Disk {
        fn entries(&self, _: ShardId, low: u64, high: u64, _: usize) -> Result<Vec<Entry>, LogReadError> {
            Ok((low..high).map(|index| Entry { index, term: 1, ..Entry::default() }).collect())
        }
    }

    fn log(older: Arc<dyn LogRead>) -> GroupLog {
        GroupLog::new(ShardId(0), RaftState::default(), Terms::new(0, 0), older)
    }

    fn entries(range: core::ops::RangeInclusive<u64>, term: u64) -> Vec<eraftpb::Entry> {
        let entry = |index| Entry { index, term, data: Bytes::from_static(b"payload"), ..Entry::default() };
        range.map(entry).map(convert::entry_to_raft).collect()
    }

    fn indices(read: raft::Result<Vec<eraftpb::Entry>>) -> Vec<u64> {
        read.expect("readable").iter().map(|entry| entry.index).collect()
    }

    #[test]
    fn appends_replace_conflicting_entries() {
        let mut log = log(Arc::new(NoLog));
        assert!(!log.append(&entries(1..=5, 1)));
        assert!(log.append(&entries(4..=4, 2)));
        assert_eq!((log.last_index(), log.term(4), log.term(3)), (Ok(4), Ok(2), Ok(1)));
        assert_eq!(log.bytes(), 4 * (ENTRY_OVERHEAD + 7));
        assert!(log.term(5).is_err());
    }

    #[test]
    fn evicted_entries_come_from_the_log() {
        let mut log = log(Arc::new(Disk));
        log.append(&entries(1..=6, 1));
        assert!(log.evict(3, usize::MAX) > 0, "three of six may be dropped");
        assert_eq!(indices(log.entries(1, 7, None, GetEntriesContext::empty(true))), [1, 2, 3]);
        assert_eq!(indices(log.entries(4, 7, None, GetEntriesContext::empty(false))), [4, 5, 6]);
        assert_eq!(log.reads(), 1);
        assert_eq!(log.term(2), Ok(1));
    }

    #[test]
    fn the_room_for_a_burst_is_released() {
        let mut log = log(Arc::new(Disk));
        log.append(&entries(1..=10_000, 1));
        assert_eq!(log.evict_old(9_998), 0);
        assert_eq!(log.evict_old(9_998), 9_998 * (ENTRY_OVERHEAD + 7));
        assert_eq!(log.evict_old(9_998), 0, "entries that are not applied stay");
        assert_eq!((log.tail.len(), log.tail.capacity()), (2, 4));
    }

    #[test]
    fn an_unreadable_log_is_reported_once_without_a_panic() {
        let mut log = log(Arc::new(NoLog));
        log.append(&entries(1..=6, 1));
        log.evict(6, usize::MAX);
        for _ in 0..2 {
            let read = log.entries(1, 7, None, GetEntriesContext::empty(true));
            assert_eq!(read, Err(StorageError::LogTemporarilyUnavailable.into()));
        }
        assert_eq!(log.take_failure(), Some(LogReadError("entry 1 of shard 0 has left memory".into())));
        assert_eq!(log.take_failure(), None);
        // The entries from disk are checked against the known terms.
        let mut other = tests::log(Arc::new(Disk));
        other.append(&entries(1..=2, 7));
        other.evict(2, usize::MAX);
        assert!(other.entries(1, 3, None, GetEntriesContext::empty(true)).is_err());
        assert!(other.take_failure().is_some_and(|failure| failure.0.contains("other entries")));
    }

    #[test]
    fn sizes_are_limited_but_one_entry_is_always_returned() {
        let mut log = log(Arc::new(NoLog));
        log.append(&entries(1..=6, 1));
        let one = GetEntriesContext::empty(false);
        assert_eq!(indices(log.entries(2, 7, 0, one)), [2]);
        let two = log.entries(2, 7, 2 * (ENTRY_OVERHEAD as u64 + 7), GetEntriesContext::empty(false));
        assert_eq!(indices(two), [2, 3]);
    }

    #[test]
    fn a_snapshot_is_requested_once_and_delivered_once() {
        let mut log = log(Arc::new(NoLog));
        for _ in 0..2 {
            let later = Err(StorageError::SnapshotTemporarilyUnavailable.into());
            assert_eq!(log.snapshot(0, 2), later);
        }
        assert_eq!(log.take_wanted(), [2]);
        assert_eq!(log.take_wanted(), []);
        log.offer(Some((2, SnapshotMeta { index: 9, term: 3, ..SnapshotMeta::default() })));
        assert!(log.snapshot(0, 3).is_err(), "it is for another replica");
        let given = log.snapshot(0, 2).map(|snapshot| snapshot.get_metadata().index);
        assert_eq!(given, Ok(9));
        assert!(log.snapshot(0, 2).is_err(), "given once");
    }

    #[test]
    fn a_log_drops_entries_and_can_be_reset() {
        let mut log = log(Arc::new(Disk));
        log.append(&entries(1..=6, 1));
        log.evict(1, usize::MAX);
        log.forget(4);
        assert_eq!((log.first_index(), log.last_index(), log.term(4)), (Ok(5), Ok(6), Ok(1)));
        assert_eq!(log.bytes(), 2 * (ENTRY_OVERHEAD + 7));
        let gone = log.entries(4, 7, None, GetEntriesContext::empty(true));
        assert_eq!(gone, Err(StorageError::Compacted.into()));
        log.reset(90, 7);
        assert_eq!((log.first_index(), log.last_index(), log.term(90)), (Ok(91), Ok(90), Ok(7)));
        assert!(!log.append(&entries(91..=92, 8)));
        assert_eq!(log.bytes(), 2 * (ENTRY_OVERHEAD + 7));
    }

    #[test]
    fn a_budget_determines_the_first_entry_to_keep() {
        let mut log = log(Arc::new(NoLog));
        assert_eq!(log.keep_from(0, u64::MAX), 0);
        let large = |index| {
            let data = Bytes::from(vec![0; SIZE_STEP as usize]);
            convert::entry_to_raft(Entry { index, term: 1, data, ..Entry::default() })
        };
        (1..=10).for_each(|index| assert!(!log.append(&[large(index)])));
        assert_eq!(log.keep_from(u64::MAX, u64::MAX), 0);
        assert_eq!(log.keep_from(u64::MAX, 4), 6);
        let three = log.keep_from(3 * (SIZE_STEP + ENTRY_OVERHEAD as u64), u64::MAX);
        assert!((6..=7).contains(&three), "{three}");
        log.append(&[large(8)]);
        log.forget(5);
        assert_eq!(log.keep_from(0, u64::MAX), 8);
    }

    #[test]
    fn a_hidden_start_is_not_sent_to_followers() {
        let mut log = log(Arc::new(NoLog));
        log.append(&entries(1..=6, 1));
        log.hides_start = true;
        let read = |low, wait| log.entries(low, 7, None, GetEntriesContext::empty(wait));
        assert_eq!(read(1, true), Err(StorageError::Compacted.into()));
        assert_eq!(indices(read(1, false)), [1, 2, 3, 4, 5, 6], "raft itself reads what it applies");
        assert_eq!(indices(read(2, true)), [2, 3, 4, 5, 6]);
    }
}
