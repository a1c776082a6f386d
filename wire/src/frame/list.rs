//! LIST and LISTED.

use super::fetch::{CHANGE_LEN_MIN, PAGE_EVENT_LEN_MIN};
use super::fields::{Reader, Writer};
use super::layout::{Layout, Limit, layout};
use crate::change::EventChange;
use crate::error::DecodeError;
use crate::event::Event;
use crate::ids::{ChannelId, Seq, ServerTs};
use crate::limits::LIST_EVENTS_MAX;

layout! {
    /// LIST: returns selected events of a channel, as they are now.
    #[derive(Copy)]
    pub struct List {
        channel: ChannelId,
        /// Maximum number of events, 1 to 50.
        limit: u16 as Limit<LIST_EVENTS_MAX>,
        selection: Selection,
    }
}

/// Events that do not follow one another, or whose numbers the client does not know.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Selection {
    /// The pinned messages, newest first.
    Pinned {
        /// Only those with lower numbers; 0 for all.
        before: Seq,
    },
    /// The messages of a thread, newest first, without the one that it begins with.
    Thread {
        /// The message that the thread begins with.
        first: Seq,
        /// Only those with lower numbers; 0 for all.
        before: Seq,
    },
    /// All events from this time on, oldest first.
    Since(ServerTs),
}

/// LISTED: the selected events.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Listed {
    pub channel: ChannelId,
    /// Whether there are more events after the last one, in the order of the selection.
    pub more: bool,
    /// Newest event of the channel. All changes up to there are included.
    pub head: Seq,
    /// The events, in the order of the selection.
    pub events: Vec<Event>,
    /// What later events have changed in `events`, in the same order.
    pub changes: Vec<EventChange>,
}

/// LIST: flags, bits 0 and 1.
const SELECTION: u8 = 0x03;
const PINNED: u8 = 0;
const THREAD: u8 = 1;
const SINCE: u8 = 2;

/// LISTED: there are more events.
const FLAG_MORE: u8 = 0x01;

impl Layout<'_> for Selection {
    const FLAGS: u8 = SELECTION;

    fn flags(&self) -> u8 {
        match self {
            Self::Pinned { .. } => PINNED,
            Self::Thread { .. } => THREAD,
            Self::Since(_) => SINCE,
        }
    }

    fn write(&self, out: &mut impl Writer) {
        match *self {
            Self::Pinned { before } => before.write(out),
            Self::Thread { first, before } => (before, first).write(out),
            Self::Since(ts) => ts.write(out),
        }
    }

    fn read(flags: u8, fields: &mut Reader<'_>) -> Result<Self, DecodeError> {
        match flags & SELECTION {
            PINNED => Ok(Self::Pinned { before: fields.seq()? }),
            THREAD => Ok(Self::Thread { before: fields.seq()?, first: fields.seq()? }),
            SINCE => fields.ts().map(Self::Since),
            _ => Err(DecodeError::BadFlags(flags)),
        }
    }
}

impl Layout<'_> for Listed {
    const FLAGS: u8 = FLAG_MORE;

    fn flags(&self) -> u8 {
        if self.more { FLAG_MORE } else { 0 }
    }

    fn write(&self, out: &mut impl Writer) {
        out.raw(&self.channel.0);
        out.varint(self.head.0);
        write_numbered(&self.events, out);
        out.varint(self.changes.len() as u64);
        self.changes.iter().for_each(|change| change.write(out));
    }

    fn read(flags: u8, fields: &mut Reader<'_>) -> Result<Self, DecodeError> {
        let channel = fields.channel()?;
        let head = fields.seq()?;
        let events = read_numbered(LIST_EVENTS_MAX, fields)?;
        let changes = fields.list(LIST_EVENTS_MAX, CHANGE_LEN_MIN, "changes", EventChange::read)?;
        if !EventChange::follow(&changes, events.iter().map(|event| event.seq)) {
            return Err(DecodeError::BadValue("changes"));
        }
        Ok(Self { channel, more: flags & FLAG_MORE != 0, head, events, changes })
    }
}

/// Writes a list of events, each after its number.
pub(super) fn write_numbered(events: &[Event], out: &mut impl Writer) {
    out.varint(events.len() as u64);
    for event in events {
        out.varint(event.seq.0);
        event.write(out);
    }
}

pub(super) fn read_numbered(most: usize, fields: &mut Reader<'_>) -> Result<Vec<Event>, DecodeError> {
    fields.list(most, 1 + PAGE_EVENT_LEN_MIN, "events", |fields| {
        let seq = fields.seq()?;
        Event::read(seq, fields)
    })
}
