//! Reads every entry of a log in use, to find damage before a follower or the next start needs the entry.

use throng_storage_core::groups::{LogRead, LogReadError};
use throng_wire::ids::ShardId;

use super::files;
use super::reader::LogReader;

/// A scrub in progress. It reads the entries that are live when it reaches their group. Entries that were truncated
/// before that or are appended later are not checked.
pub struct LogScrub {
    reader: LogReader,
    shards: u32,
    shard: u32,
    /// The next index in the current shard, or 0 before its first.
    next: u64,
    bytes: u64,
    entries: u64,
    /// A missing file that has yet to be reported.
    deleted: Option<String>,
}

impl LogReader {
    /// Starts a scrub of the groups `0..shards`.
    pub fn scrub(&self, shards: u32) -> LogScrub {
        LogScrub {
            reader: self.clone(),
            shards,
            shard: 0,
            next: 0,
            bytes: 0,
            entries: 0,
            deleted: self.deleted_segment(),
        }
    }
}

impl LogScrub {
    /// Reads about `bytes` bytes of entries. Returns true when everything was read. After an error, the next call
    /// continues after the damaged entry, so repeated calls find all damage.
    ///
    /// # Errors
    /// [`LogReadError`] with the file, the offset and the entry that is damaged.
    pub fn step(&mut self, bytes: u64) -> Result<bool, LogReadError> {
        if let Some(name) = self.deleted.take() {
            return Err(LogReadError(format!("{name} has been deleted")));
        }
        let until = self.bytes.saturating_add(bytes);
        while self.shard < self.shards {
            let shard = ShardId(self.shard);
            let (first, end) = self.reader.with_contents(|contents| contents.bounds(shard));
            self.next = self.next.max(first);
            if self.next >= end {
                self.shard += 1;
                self.next = 0;
                continue;
            }
            if self.bytes >= until {
                return Ok(false);
            }
            let index = self.next;
            let place = self.reader.with_contents(|contents| contents.places(shard)?.get(index));
            self.next += 1;
            let Some(place) = place else { continue };
            self.bytes += u64::from(place.len);
            self.entries += 1;
            if let Err(error) = self.reader.entries(shard, index, index + 1, usize::MAX) {
                // The entry was truncated or overwritten since its position was looked up, so it no longer matters.
                let now = self.reader.with_contents(|contents| contents.places(shard)?.get(index));
                if now.is_none_or(|now| (now.generation(), now.offset) != (place.generation(), place.offset))
                {
                    continue;
                }
                return Err(LogReadError(format!("{}: {}", files::name_of(place.generation()), error.0)));
            }
        }
        Ok(true)
    }

    /// The number of bytes read so far.
    pub fn bytes(&self) -> u64 {
        self.bytes
    }

    /// The number of entries read so far.
    pub fn entries(&self) -> u64 {
        self.entries
    }
}
