//! HISTORY and HISTORY_PAGE.

use super::fetch::{CHANGE_LEN_MIN, Freshness};
use super::fields::{Reader, Writer};
use super::layout::{Bit, Layout, Limit, layout};
use super::list::{read_numbered, write_numbered};
use crate::change::EventChange;
use crate::error::DecodeError;
use crate::event::Event;
use crate::ids::{ChannelId, Epoch, Seq};
use crate::limits::PAGE_EVENTS_MAX;

layout! {
    /// HISTORY: the events that a chat shows, with their changes applied.
    #[derive(Copy)]
    pub struct History {
        channel: ChannelId,
        /// The page ends before this event, or at the head for 0. With `is_forward`, it begins after this event.
        position: Seq,
        /// History epoch of the position.
        epoch: Epoch,
        /// Maximum number of events, 1 to 200. Omitted ones do not count.
        limit: u16 as Limit<PAGE_EVENTS_MAX>,
        freshness: Freshness,
        is_forward: bool as Bit<0x04>,
    }
}

/// HISTORY_PAGE: the events `after + 1 ..= last`, without those that [`Event::is_omitted_from_history`] names. Nothing is
/// omitted for a former member, or in an encrypted channel (SPEC W-HIST-4).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HistoryPage {
    pub channel: ChannelId,
    /// Whether there may be more events in the direction of the request.
    pub more: bool,
    /// Newest event that the reader may see. All changes up to there are included.
    pub head: Seq,
    /// The number before the range that the page covers.
    pub after: Seq,
    /// The last number of that range; `after` if it is empty.
    pub last: Seq,
    /// Number of messages in the channel through `after`.
    pub messages: u64,
    /// The events, oldest first. Only the user's own have an origin.
    pub events: Vec<Event>,
    /// What later events have changed in `events`, in the same order.
    pub changes: Vec<EventChange>,
}

impl HistoryPage {
    /// Shortens the page to its newest `count` events. Its range then begins after the last one that is dropped.
    pub fn keep_newest(&mut self, count: usize) {
        for dropped in self.events.drain(..self.events.len().saturating_sub(count)) {
            self.messages += u64::from(dropped.counts_as_message());
            self.after = dropped.seq;
            self.more = true;
        }
        self.changes.retain(|change| change.seq > self.after);
    }

    /// Shortens the page to its oldest `count` events. Its range then ends before the first one that is dropped.
    pub fn keep_oldest(&mut self, count: usize) {
        let Some(dropped) = self.events.get(count) else { return };
        self.last = Seq(dropped.seq.0 - 1);
        self.more = true;
        self.events.truncate(count);
        self.changes.retain(|change| change.seq <= self.last);
    }
}

const FLAG_MORE: u8 = 0x01;

impl Layout<'_> for HistoryPage {
    const FLAGS: u8 = FLAG_MORE;

    fn flags(&self) -> u8 {
        if self.more { FLAG_MORE } else { 0 }
    }

    fn write(&self, out: &mut impl Writer) {
        out.raw(&self.channel.0);
        out.varint(self.head.0);
        out.varint(self.after.0);
        out.varint(self.last.0);
        out.varint(self.messages);
        write_numbered(&self.events, out);
        out.varint(self.changes.len() as u64);
        self.changes.iter().for_each(|change| change.write(out));
    }

    fn read(flags: u8, fields: &mut Reader<'_>) -> Result<Self, DecodeError> {
        let channel = fields.channel()?;
        let head = fields.seq()?;
        let after = fields.seq()?;
        let last = fields.seq()?;
        if after > last || last > head {
            return Err(DecodeError::BadValue("last"));
        }
        let messages = fields.varint()?;
        let events = read_numbered(PAGE_EVENTS_MAX, fields)?;
        let numbers = || events.iter().map(|event| event.seq);
        if !numbers().is_sorted_by(|one, next| one < next) || numbers().any(|seq| seq <= after || seq > last)
        {
            return Err(DecodeError::BadValue("events"));
        }
        let changes = fields.list(PAGE_EVENTS_MAX, CHANGE_LEN_MIN, "changes", EventChange::read)?;
        if !EventChange::follow(&changes, numbers()) {
            return Err(DecodeError::BadValue("changes"));
        }
        Ok(Self { channel, more: flags & FLAG_MORE != 0, head, after, last, messages, events, changes })
    }
}
