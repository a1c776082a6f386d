//! Lists of a channel's messages: those that are pinned, and those of each thread. A list has one row for each message.

use core::cmp::Reverse;

use bytes::Bytes;
use throng_storage_core::state::{StateRead, Table};
use throng_wire::ids::{ChannelId, Seq};

use super::merge::first_rows;
use super::{Changes, ENTRY_BYTES, Slot};
use crate::entry::Field;
use crate::fatal::Fatal;
use crate::state::batch::Batch;
use crate::state::keys::{self, Replica};

/// The list of pinned messages. That of a thread has the number of the message with which the thread begins.
pub(crate) const PINS: Seq = Seq(0);

impl Changes {
    /// Adds a message to a list with its number there, or removes it. Pinned messages all have 0.
    pub(crate) fn set_listed(&mut self, list: Seq, seq: Seq, number: Option<u64>) {
        let rows = self.0.get_or_insert_default();
        rows.bytes += 2 * ENTRY_BYTES;
        rows.listed.insert((list, seq), Slot::new(number));
    }

    /// The newest `limit` messages of a list from `floor` to the one before `end` with their numbers, newest first.
    pub(crate) fn listed(
        &self,
        state: &dyn StateRead,
        replica: Replica,
        channel: &ChannelId,
        list: Seq,
        (floor, end): (Seq, Seq),
        limit: usize,
    ) -> Result<Vec<(Seq, u64)>, Fatal> {
        if end <= floor {
            return Ok(Vec::new());
        }
        let recent = self.0.iter().flat_map(|rows| rows.listed.range((list, floor)..(list, end)).rev());
        let recent = recent.map(|(&(_, seq), slot)| (Reverse(seq), slot.value));
        let key_before = |seq: Seq| keys::listed(replica, channel, list, Seq(seq.0 - 1));
        let stored = |after: Option<Reverse<Seq>>, count| {
            let from = key_before(after.map_or(end, |Reverse(seq)| seq));
            let decode = |(key, row): (Bytes, Bytes)| {
                let seq = keys::seq_of_listed(&key).ok_or(Fatal::CorruptRow("listed.key"))?;
                Ok((Reverse(seq), u64::from_row(&row, "listed")?))
            };
            state.scan(Table::Objects, &from, &key_before(floor), count)?.into_iter().map(decode).collect()
        };
        Ok(first_rows(recent, stored, limit)?
            .into_iter()
            .map(|(Reverse(seq), number)| (seq, number))
            .collect())
    }

    /// The number of a message in a list, if it is there.
    pub(crate) fn number_in(
        &self,
        state: &impl StateRead,
        replica: Replica,
        channel: &ChannelId,
        (list, seq): (Seq, Seq),
    ) -> Result<Option<u64>, Fatal> {
        if let Some(slot) = self.0.as_ref().and_then(|rows| rows.listed.get(&(list, seq))) {
            return Ok(slot.value);
        }
        let row = state.get(Table::Objects, &keys::listed(replica, channel, list, seq))?;
        Ok(row.map(|row| u64::from_row(&row, "listed")).transpose()?)
    }
}

/// Removes the rows of messages `from..to`, which retention has deleted, and those of their threads.
pub(super) fn cut_range(replica: Replica, channel: &ChannelId, (from, to): (Seq, Seq), batch: &mut Batch) {
    let key = |list, seq| keys::listed(replica, channel, list, seq);
    // Newer messages come first.
    let newest = Seq(u64::MAX);
    batch.delete_range(Table::Objects, &key(from, newest), &key(to, newest));
    batch.delete_range(Table::Objects, &key(PINS, Seq(to.0 - 1)), &key(PINS, Seq(from.0 - 1)));
}
