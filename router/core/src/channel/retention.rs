//! Applies RETAIN, and tells a leader which floor to propose.

use throng_storage_core::state::{StateRead, Table};
use throng_wire::ids::{BlobId, Seq, ServerTs, UserId};

use super::{Channel, event_row};
use crate::fatal::Fatal;
use crate::limits::RETAIN_EVENTS_MAX;
use crate::state::keys::{self, Replica};

/// Event rows read at a time.
const SCAN_ROWS: u64 = 128;

impl Channel {
    /// Raises the floor towards `wanted` and advances the chain with it. Returns the previous floor if it rose, and adds
    /// the blobs of the events that it has passed to `released`, with their senders.
    pub(crate) fn retain(
        &mut self,
        state: &impl StateRead,
        replica: Replica,
        wanted: Seq,
        released: &mut Vec<(BlobId, UserId)>,
    ) -> Result<Option<Seq>, Fatal> {
        let highest = self.head.next().min(Seq(self.floor.0.saturating_add(RETAIN_EVENTS_MAX)));
        let floor = wanted.min(highest);
        if self.is_held || floor <= self.floor {
            return Ok(None);
        }
        let before = self.floor;
        while self.floor < floor {
            let end = floor.min(Seq(self.floor.0 + SCAN_ROWS));
            self.carry_chain(state, replica, end, released)?;
            assert_eq!(self.floor, end, "every event was passed");
        }
        self.changes.retain(state, replica, &self.id, (before, self.floor))?;
        if self.last_changed > Seq(0) {
            self.changes.retain_runs((state, replica), &self.id, (before, self.floor))?;
        }
        Ok(Some(before))
    }

    /// Advances the chain over the events `floor..end` and makes `end` the new floor.
    fn carry_chain(
        &mut self,
        state: &impl StateRead,
        replica: Replica,
        end: Seq,
        released: &mut Vec<(BlobId, UserId)>,
    ) -> Result<(), Fatal> {
        let resting = end.min(self.recent_first());
        if self.floor < resting {
            let low = keys::event(replica, &self.id, self.floor);
            let high = keys::event(replica, &self.id, resting);
            let rows = state.scan(Table::Events, &low, &high, (resting.0 - self.floor.0) as usize)?;
            for (key, value) in rows {
                if key[..] != *keys::event(replica, &self.id, self.floor) {
                    return Err(Fatal::CorruptRow("event range: a number is missing"));
                }
                let stored = event_row::decode_event(self.floor, &value)?;
                released.extend(self.blobs_in((state, replica), &stored)?);
                self.floor_chain = stored.extend(&self.floor_chain);
                self.floor = self.floor.next();
            }
            if self.floor != resting {
                return Err(Fatal::CorruptRow("event range: a number is missing"));
            }
        }
        let mut passed = (self.floor, self.floor_chain);
        for stored in self.recent_after(Seq(self.floor.0 - 1)).take_while(|stored| stored.event.seq < end) {
            released.extend(self.blobs_in((state, replica), stored)?);
            passed = (stored.event.seq.next(), stored.extend(&passed.1));
        }
        (self.floor, self.floor_chain) = passed;
        Ok(())
    }

    /// The lowest floor in `floor..=highest` that leaves no event below `highest` with a stamp up to and including
    /// `cutoff`. Stamps never fall, so a binary search finds it in a few reads.
    pub(crate) fn floor_by_age(
        &self,
        state: &impl StateRead,
        replica: Replica,
        cutoff: ServerTs,
        highest: Seq,
    ) -> Result<Seq, Fatal> {
        let mut low = self.floor;
        let mut high = highest;
        if low >= high || self.stamp_of(state, replica, low)? > cutoff {
            return Ok(low);
        }
        while low < high {
            let middle = Seq(low.0 + (high.0 - low.0) / 2);
            let is_young = self.stamp_of(state, replica, middle)? > cutoff;
            if is_young { high = middle } else { low = middle.next() }
        }
        Ok(low)
    }

    /// The time stamp of an event that is still stored.
    fn stamp_of(&self, state: &impl StateRead, replica: Replica, seq: Seq) -> Result<ServerTs, Fatal> {
        Ok(self.stored(state, replica, seq)?.event.ts)
    }
}
