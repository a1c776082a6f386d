//! Reads the simulated log: entries that are no longer in memory, and the state for a start.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use throng_storage_core::entry::{Entry, Mark};
use throng_storage_core::groups::{LogRead, LogReadError, RecoveredGroup};
use throng_storage_core::log::{Contents, record};
use throng_wire::ids::ShardId;

use super::log::LogDisk;
use super::platter::Platter;

/// Number of entries below the applied index that stay in memory after a restart.
const TAIL_ENTRIES: u64 = 4;

/// The data that readers and the writer share. The mutex is only needed because readers must be `Send`.
#[derive(Debug)]
pub(super) struct Shared {
    pub(super) platter: Platter,
    pub(super) contents: Contents,
    /// Whether a read has failed. Like a failed write, this is permanent.
    pub(super) is_unreadable: bool,
}

/// The log as `RaftGroups` reads it.
#[derive(Clone, Debug)]
pub(crate) struct SharedLog(pub(super) Arc<Mutex<Shared>>);

impl LogDisk {
    /// The newest mark of a group.
    pub(crate) fn mark(&self, shard: ShardId) -> Option<Mark> {
        self.shared.lock().contents.mark(shard).cloned()
    }

    /// The state that `RaftGroups` starts from, after [`LogDisk::recover`].
    pub(crate) fn recovered(&self, shard: ShardId, applied: u64, applied_term: u64) -> RecoveredGroup {
        let (mut group, tail) = self.shared.lock().contents.recovered_group(shard, applied, TAIL_ENTRIES);
        if !tail.is_empty() {
            let entries = self.shared.entries(shard, tail.start, tail.end, usize::MAX);
            group.entries = entries.expect("recovery has read them");
        }
        RecoveredGroup { is_suspect: self.is_suspect, applied_term, ..group }
    }
}

impl SharedLog {
    pub(super) fn lock(&self) -> MutexGuard<'_, Shared> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Creates a copy that the old process does not share.
    pub(super) fn fork(&self) -> Shared {
        let shared = self.lock();
        Shared { platter: shared.platter.clone(), contents: shared.contents.clone(), is_unreadable: false }
    }
}

impl LogRead for SharedLog {
    fn entries(
        &self,
        shard: ShardId,
        low: u64,
        high: u64,
        max_bytes: usize,
    ) -> Result<Vec<Entry>, LogReadError> {
        let mut shared = self.lock();
        let read = read(&shared, shard, (low, high), max_bytes);
        shared.is_unreadable |= read.is_err();
        read
    }
}

/// Reads the entries `low..high`.
fn read(
    shared: &Shared,
    shard: ShardId,
    (low, high): (u64, u64),
    max_bytes: usize,
) -> Result<Vec<Entry>, LogReadError> {
    let missing = || LogReadError(format!("entry {low} of shard {shard} is not in the log"));
    let (_, end) = shared.contents.bounds(shard);
    let places = shared.contents.places(shard).and_then(|places| places.range(low, high.min(end)));
    let places = places.ok_or_else(missing)?;
    let mut bytes = 0;
    let mut found = Vec::new();
    for (place, at) in places.zip(low..) {
        bytes += place.len as usize;
        if !found.is_empty() && bytes > max_bytes {
            break;
        }
        let segment = shared.platter.segments.get(&place.generation()).ok_or_else(missing)?;
        let from = place.offset as usize;
        let entry = record::decode_entry(
            &mut &segment[from..from + place.len as usize],
            &mut 0,
            shard,
            shared.platter.log,
        )
        .map_err(|error| LogReadError(error.to_string()))?;
        if entry.index != at || entry.term != place.term {
            return Err(LogReadError(format!("another entry lies at {at} of shard {shard}")));
        }
        found.push(entry.to_entry());
    }
    if found.is_empty() { Err(missing()) } else { Ok(found) }
}
