//! The rows of an inbox, of which only some need to be in memory
//! ([decision 0095](../../../../docs/decisions/0095-the-loop-reads-from-the-cache.md)).

use std::collections::{BTreeMap, BTreeSet};

use bytes::BufMut;
use throng_wire::ids::{ChannelId, UserSeq};

use super::consent::State;
use super::entry::Entry;
use crate::codec::{Corrupt, Reader, put_var};
use crate::fatal::Fatal;

/// Rows that one command may find missing: that of its channel, and the direct chats with who has added the user.
const ABSENT_MAX: usize = 3;

/// A row that was loaded stays in memory as long as its user. So all others are on disk as they were when the user was loaded.
#[derive(Clone, Debug, Default)]
pub(super) struct Rows {
    /// Boxed, because a node of the map has room for eleven.
    loaded: BTreeMap<ChannelId, Box<Entry>>,
    /// Invariant: exactly the loaded rows, ordered by position.
    by_position: BTreeMap<UserSeq, ChannelId>,
    /// The number of rows that are only on disk, and a position that none of them is above.
    unloaded: (usize, UserSeq),
    /// The newest channels for which the disk had no row.
    absent: Vec<ChannelId>,
    pub(super) index: Index,
    /// Rows to write, or to remove if they no longer exist.
    dirty: Vec<ChannelId>,
}

/// The rows that are needed apart from their channel's messages. It is stored in a separate row, unless it is empty.
#[derive(Clone, Debug, Default)]
pub(super) struct Index {
    /// Invariant: exactly the rows of large channels, loaded or not.
    pub(super) large: BTreeSet<ChannelId>,
    /// Invariant: exactly the rows of open requests, loaded or not.
    pub(super) requests: BTreeSet<ChannelId>,
    /// Whether it changed since the last flush batch was cut.
    pub(super) is_dirty: bool,
}

impl Rows {
    /// An inbox of which this many rows are on disk, up to this position.
    pub(super) fn stored(count: usize, newest: UserSeq, index: Index) -> Self {
        Self { unloaded: (count, newest), index, ..Self::default() }
    }

    /// The number of all rows.
    pub(super) fn len(&self) -> usize {
        self.loaded.len() + self.unloaded.0
    }

    pub(super) fn is_whole(&self) -> bool {
        self.unloaded.0 == 0
    }

    /// Whether the row of a channel is in memory, or known not to exist.
    fn knows(&self, channel: &ChannelId) -> bool {
        self.is_whole() || self.loaded.contains_key(channel) || self.absent.contains(channel)
    }

    /// Whether all rows above a position are in memory.
    pub(super) fn knows_after(&self, after: UserSeq) -> bool {
        self.is_whole() || after >= self.unloaded.1
    }

    /// Adds a row from disk, unless it is in memory.
    pub(super) fn load(&mut self, channel: ChannelId, row: &[u8]) -> Result<(), Fatal> {
        if self.loaded.contains_key(&channel) {
            return Ok(());
        }
        let entry = Entry::decode(row)?;
        if entry.user_seq > self.unloaded.1 || self.by_position.insert(entry.user_seq, channel).is_some() {
            return Err(Fatal::CorruptRow("inbox.seq"));
        }
        self.unloaded.0 = self.unloaded.0.checked_sub(1).ok_or(Fatal::CorruptRow("inbox: too many rows"))?;
        self.loaded.insert(channel, Box::new(entry));
        Ok(())
    }

    /// Records that the disk has no row for a channel, also if that is known already.
    pub(super) fn note_absent(&mut self, channel: ChannelId) {
        self.absent.retain(|other| *other != channel);
        self.absent.insert(0, channel);
        self.absent.truncate(ABSENT_MAX);
    }

    pub(super) fn is_loaded(&self, channel: &ChannelId) -> bool {
        self.loaded.contains_key(channel)
    }

    /// If a row that was not loaded counted as missing, replicas with different caches would diverge.
    pub(super) fn get(&self, channel: &ChannelId) -> Option<&Entry> {
        let row = self.loaded.get(channel);
        assert!(row.is_some() || self.knows(channel), "the caller has loaded the row");
        row.map(Box::as_ref)
    }

    /// After a change, call [`Self::rewrite`] or [`Self::renumber`].
    pub(super) fn get_mut(&mut self, channel: &ChannelId) -> Option<&mut Entry> {
        assert!(self.knows(channel), "the caller has loaded the row");
        self.loaded.get_mut(channel).map(Box::as_mut)
    }

    /// A new row needs [`Self::renumber`].
    pub(super) fn get_or_insert(&mut self, channel: ChannelId, new: impl FnOnce() -> Entry) -> &mut Entry {
        self.loaded.entry(channel).or_insert_with(|| Box::new(new()))
    }

    pub(super) fn all(&self) -> impl Iterator<Item = (&ChannelId, &Entry)> {
        assert!(self.is_whole(), "the caller has loaded all rows");
        self.loaded.iter().map(|(channel, row)| (channel, row.as_ref()))
    }

    /// The channels that have moved after a position, in that order.
    pub(super) fn after(&self, after: UserSeq) -> impl Iterator<Item = ChannelId> {
        assert!(self.knows_after(after), "the caller has loaded these rows");
        self.by_position.range(UserSeq(after.0.saturating_add(1))..).map(|(_, channel)| *channel)
    }

    /// Has a changed row written with the next flush, and returns its position.
    pub(super) fn rewrite(&mut self, channel: ChannelId) -> UserSeq {
        let row = self.loaded.get_mut(&channel).expect("the caller changed it");
        if !core::mem::replace(&mut row.is_dirty, true) {
            self.dirty.push(channel);
        }
        self.index.set(channel, row.is_large, row.state == State::Request);
        row.user_seq
    }

    /// Gives a changed row a new position.
    pub(super) fn renumber(&mut self, channel: ChannelId, position: UserSeq) {
        let row = self.loaded.get_mut(&channel).expect("the caller changed it");
        self.by_position.remove(&core::mem::replace(&mut row.user_seq, position));
        self.by_position.insert(position, channel);
        assert_eq!(self.loaded.len(), self.by_position.len(), "every row has one position");
        self.rewrite(channel);
    }

    /// The disk has the row until the next flush, so no row may be loaded afterwards.
    pub(super) fn remove(&mut self, channel: ChannelId) {
        assert!(self.is_whole(), "the caller has loaded all rows");
        let Some(row) = self.loaded.remove(&channel) else { return };
        self.by_position.remove(&row.user_seq);
        self.index.set(channel, false, false);
        if !row.is_dirty {
            self.dirty.push(channel);
        }
    }

    /// Passes each row that changed since the last call to `write`; `None` if it was removed.
    pub(super) fn cut(&mut self, mut write: impl FnMut(&ChannelId, Option<&Entry>)) {
        for channel in core::mem::take(&mut self.dirty) {
            let row = self.loaded.get_mut(&channel).map(|row| {
                row.is_dirty = false;
                &**row
            });
            write(&channel, row);
        }
    }

    /// Approximate memory used by the rows, without own messages, of which most rows have none.
    pub(super) fn bytes(&self) -> usize {
        let first_nodes = 600;
        first_nodes
            + self.loaded.len() * (size_of::<Entry>() + 80)
            + (self.index.large.len() + self.index.requests.len()) * 24
    }
}

impl Index {
    fn set(&mut self, channel: ChannelId, is_large: bool, is_request: bool) {
        for (set, is_member) in [(&mut self.large, is_large), (&mut self.requests, is_request)] {
            self.is_dirty |= if is_member { set.insert(channel) } else { set.remove(&channel) };
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.large.is_empty() && self.requests.is_empty()
    }

    pub(super) fn encode(&self, out: &mut impl BufMut) {
        for set in [&self.large, &self.requests] {
            put_var(out, set.len() as u64);
            set.iter().for_each(|channel| out.put_slice(&channel.0));
        }
    }

    pub(super) fn decode(row: &[u8]) -> Result<Self, Corrupt> {
        let mut reader = Reader::new(row);
        let mut index = Self::default();
        for set in [&mut index.large, &mut index.requests] {
            let count = reader.count(size_of::<ChannelId>(), "index.count")?;
            *set =
                (0..count).map(|_| reader.array("index.channel").map(ChannelId)).collect::<Result<_, _>>()?;
        }
        reader.end("index")?;
        Ok(index)
    }
}
