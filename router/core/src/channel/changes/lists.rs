//! Lists of a channel's messages: those that are pinned, and those of each thread. A list has one row for each message.

use throng_storage_core::state::{StateRead, Table};
use throng_wire::frame::Mark;
use throng_wire::ids::{ChannelId, Seq};

use super::{Changes, ENTRY_BYTES, Slot};
use crate::entry::Field;
use crate::fatal::Fatal;
use crate::state::batch::Batch;
use crate::state::keys::{self, Replica};

/// The list of pinned messages. All others have the number of the message with which their thread begins.
pub(crate) const PINS: Seq = Seq(0);

/// Rows read at a time.
const SCAN_ROWS: usize = 64;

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
        state: &impl StateRead,
        replica: Replica,
        channel: &ChannelId,
        list: Seq,
        (floor, end): (Seq, Seq),
        limit: usize,
    ) -> Result<Vec<Mark>, Fatal> {
        let recent = self.0.as_ref().map(|rows| &rows.listed);
        let recent = recent.into_iter().flat_map(|rows| rows.range((list, floor)..(list, end.max(floor))));
        let recent: Vec<_> = recent.map(|(&(_, seq), slot)| (seq, slot.value)).collect();
        let mut found: Vec<_> =
            recent.iter().filter_map(|&(seq, number)| Some(Mark { seq, messages: number? })).collect();
        let mut next = end;
        let mut stored = 0;
        while next > floor && stored < limit {
            let from = Seq(next.0 - 1);
            let to = Seq(floor.0 - 1);
            let key = |seq| keys::listed(replica, channel, list, seq);
            let rows = state.scan(Table::Objects, &key(from), &key(to), SCAN_ROWS)?;
            next = if rows.len() < SCAN_ROWS { floor } else { next };
            for (key, row) in rows {
                let seq = keys::seq_of_listed(&key).ok_or(Fatal::CorruptRow("listed.key"))?;
                next = next.min(seq);
                if recent.binary_search_by_key(&seq, |&(seq, _)| seq).is_err() {
                    found.push(Mark { seq, messages: u64::from_row(&row, "listed")? });
                    stored += 1;
                }
            }
        }
        found.sort_unstable_by_key(|one| core::cmp::Reverse(one.seq));
        found.truncate(limit);
        Ok(found)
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
