//! Reads the new events in a flush batch, so that a consumer of the feed on the same node need not look them up.

use std::collections::BTreeMap;

use bytes::Bytes;
use throng_storage_core::state::{Change, StateRead, Table};
use throng_wire::Event;
use throng_wire::ids::{ChannelId, MemberNo, Seq, UserId};

use super::History;
use crate::channel::decode_event;
use crate::codec::Corrupt;
use crate::fatal::Fatal;
use crate::feed::{self, Source};
use crate::state::applied::AppliedRow;
use crate::state::keys::{self, Replica, tag};

/// The changes of a flush batch in the channels of one shard. It shares the memory of the batch.
#[derive(Debug)]
pub struct Written {
    pub source: Source,
    /// The last entry that the batch covers.
    pub applied: u64,
    /// The open bucket of the feed, if the batch names it.
    pub open: Option<u64>,
    /// The channels with new events or a new floor.
    pub channels: BTreeMap<ChannelId, WrittenChannel>,
}

/// The rows of one channel in a flush batch.
#[derive(Debug, Default)]
pub struct WrittenChannel {
    /// The bucket and the event of its first row of the feed that has one. There may be none, if an earlier batch has the row.
    pub first: Option<(u64, Seq)>,
    pub has_new_floor: bool,
    /// In the order of the batch. Erasing an event writes its row again.
    events: Vec<(Seq, Bytes)>,
    head: Bytes,
}

impl Written {
    /// Splits a batch by shard.
    ///
    /// # Errors
    /// [`Fatal`] if a row does not parse.
    pub fn split(batch: &[Change], shards: u32) -> Result<Vec<Self>, Fatal> {
        let mut copies = BTreeMap::new();
        for change in batch {
            let Change::Put(Table::Meta, key, row) = change else { continue };
            let (shard, Replica(replica)) = keys::decode_shard_meta(key)?;
            if shard.0 < shards {
                let source = Source { shard, shards, replica };
                let applied = AppliedRow::decode(row)?.index;
                copies.insert(replica, Self { source, applied, open: None, channels: BTreeMap::new() });
            }
        }
        for change in batch {
            let (Change::Put(_, key, _) | Change::Delete(_, key) | Change::DeleteRange(_, key, _)) = change;
            let copy = key.first_chunk().and_then(|replica| copies.get_mut(&u32::from_be_bytes(*replica)));
            if let (Some(copy), Some(id)) = (copy, keys::id_of(key)) {
                copy.add(ChannelId(id), change)?;
            }
        }
        Ok(copies.into_values().collect())
    }

    fn add(&mut self, id: ChannelId, change: &Change) -> Result<(), Corrupt> {
        match change {
            Change::Put(Table::Events, key, row) => {
                let seq = keys::seq_of_event(key).ok_or(Corrupt("event.key"))?;
                self.channels.entry(id).or_default().events.push((seq, row.clone()));
            }
            Change::DeleteRange(Table::Events, ..) => {
                self.channels.entry(id).or_default().has_new_floor = true
            }
            Change::Put(Table::Objects, key, row) => match keys::tag_of(key) {
                // A head follows the new events of its channel.
                Some(tag::CHANNEL) => _ = self.channels.entry(id).and_modify(|it| it.head = row.clone()),
                Some(tag::FEED_HEAD) => self.open = Some(feed::open_bucket(row)?),
                Some(tag::FEED) => {
                    let (bucket, row) = feed::decode_change(key, row)?;
                    if row.first > Seq(0) {
                        self.channels
                            .entry(row.channel)
                            .or_default()
                            .first
                            .get_or_insert((bucket, row.first));
                    }
                }
                _ => {}
            },
            _ => {}
        }
        Ok(())
    }
}

impl WrittenChannel {
    /// Whether the batch has rows of events.
    pub fn has_events(&self) -> bool {
        !self.events.is_empty()
    }

    /// The events from this one on, as they were sent. `None` if the batch begins later, or has erased any event.
    ///
    /// # Errors
    /// [`Fatal`] if a row does not parse.
    pub fn events(&self, from: Seq) -> Result<Option<Vec<Event>>, Fatal> {
        let is_whole = self.events.first().is_some_and(|(first, _)| *first <= from)
            && self.events.is_sorted_by(|one, next| one.0.next() == next.0);
        let new = self.events.iter().filter(|(seq, _)| *seq >= from);
        is_whole.then(|| new.map(|(seq, row)| Ok(decode_event(*seq, row)?.event)).collect()).transpose()
    }

    /// Returns a function that finds the senders of these events. `state` must have the batch.
    ///
    /// # Errors
    /// [`Fatal`] if the batch has no new events of the channel.
    pub fn senders(
        &self,
        state: &impl StateRead,
        source: Source,
        id: ChannelId,
    ) -> Result<impl Fn(MemberNo) -> Result<UserId, Fatal>, Fatal> {
        let history = History::with_head(state, source, id, &self.head)?;
        Ok(move |sender| history.user(sender))
    }
}
