//! FETCH and PAGE.

use bytes::Bytes;

use super::event::{
    EVENT_FLAGS, attributes_flag, kind_flags, origin_flag, read_attributes, read_kind, read_origin,
    write_attributes, write_kind, write_origin,
};
use super::fields::{Reader, Writer};
use super::layout::{Bit, Layout, Limit, layout};
use crate::change::{ContentState, EventChange, ReactionCount};
use crate::error::DecodeError;
use crate::event::Event;
use crate::ids::{ChannelId, Epoch, Seq};
use crate::limits::{EMOJI_MAX, MESSAGE_EMOJI_MAX, PAGE_EVENTS_MAX};
use crate::varint;

/// How fresh a read must be (contract C6).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Freshness {
    /// Any state, even if it is out of date.
    Stale,
    /// Everything up to this event.
    AtLeast(Seq),
    /// Everything that was acknowledged before the request.
    Linearizable,
}

layout! {
    /// FETCH: events `after + 1 …`, at most `limit`, oldest first.
    #[derive(Copy)]
    pub struct Fetch {
        channel: ChannelId,
        /// The client's cursor.
        after: Seq,
        /// History epoch of the cursor.
        epoch: Epoch,
        /// Maximum number of events, 1 to 200.
        limit: u16 as Limit<PAGE_EVENTS_MAX>,
        freshness: Freshness,
        /// Whether to return messages as they are now, with all edits, deletions and reactions applied.
        is_current: bool as Bit<0x04>,
    }
}

/// PAGE: consecutive events `after + 1 …`. It has fewer events than requested only at the head or at the size limit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Page {
    pub channel: ChannelId,
    /// Newest event of the channel; for a former member, the last event that it may read.
    pub head: Seq,
    /// Number of messages in the channel before these events, up to event `after` of the request. Clients continue
    /// counting from here.
    pub messages: u64,
    /// The events, without gaps. Only the user's own have an origin.
    pub events: Vec<Event>,
    /// What later events have changed in `events`, in the same order.
    pub changes: Vec<EventChange>,
}

/// FETCH: the freshness (contract C6). For `at_least`, the event number is the last field.
const FRESHNESS_MASK: u8 = 0x03;
const STALE: u8 = 0;
const AT_LEAST: u8 = 1;
const LINEARIZABLE: u8 = 2;

impl Layout<'_> for Freshness {
    const FLAGS: u8 = FRESHNESS_MASK;

    fn flags(&self) -> u8 {
        match self {
            Self::Stale => STALE,
            Self::AtLeast(_) => AT_LEAST,
            Self::Linearizable => LINEARIZABLE,
        }
    }

    fn write(&self, out: &mut impl Writer) {
        if let Self::AtLeast(seq) = self {
            seq.write(out);
        }
    }

    fn read(flags: u8, fields: &mut Reader<'_>) -> Result<Self, DecodeError> {
        match flags & FRESHNESS_MASK {
            STALE => Ok(Self::Stale),
            AT_LEAST => fields.seq().map(Self::AtLeast),
            LINEARIZABLE => Ok(Self::Linearizable),
            _ => Err(DecodeError::BadFlags(flags)),
        }
    }
}

/// Flags, sender, time and an empty body.
pub(super) const PAGE_EVENT_LEN_MIN: usize = 1 + 1 + 6 + 1;

impl Layout<'_> for Page {
    fn write(&self, out: &mut impl Writer) {
        let first = self.events.first().map_or(0, |event| event.seq.0);
        out.raw(&self.channel.0);
        out.varint(self.head.0);
        out.varint(first);
        out.varint(self.messages);
        out.varint(self.events.len() as u64);
        for (event, seq) in self.events.iter().zip(first..) {
            assert_eq!(event.seq.0, seq, "a page has no holes (contract C1)");
            event.write(out);
        }
        out.varint(self.changes.len() as u64);
        self.changes.iter().for_each(|change| change.write(out));
    }

    fn read(_flags: u8, fields: &mut Reader<'_>) -> Result<Self, DecodeError> {
        let channel = fields.channel()?;
        let head = fields.seq()?;
        let first = fields.seq()?;
        let messages = fields.varint()?;
        let mut seq = first;
        let events = fields.list(PAGE_EVENTS_MAX, PAGE_EVENT_LEN_MIN, "events", |fields| {
            let event = Event::read(seq, fields);
            seq = seq.next();
            event
        })?;
        let last = events.last().map_or(0, |event| event.seq.0);
        if events.is_empty() != (first == Seq(0)) || last > varint::MAX {
            return Err(DecodeError::BadValue("first"));
        }
        let changes = fields.list(PAGE_EVENTS_MAX, CHANGE_LEN_MIN, "changes", EventChange::read)?;
        if !EventChange::are_of(&changes, first, Seq(last)) {
            return Err(DecodeError::BadValue("changes"));
        }
        Ok(Self { channel, head, messages, events, changes })
    }
}

impl Event {
    pub(super) fn write(&self, out: &mut impl Writer) {
        out.byte(
            kind_flags(self.kind) | attributes_flag(self.attributes.as_ref()) | origin_flag(&self.origin),
        );
        write_kind(self.kind, out);
        out.varint(self.sender.0.into());
        out.u48(self.ts.0);
        write_origin(&self.origin, out);
        write_attributes(self.attributes.as_ref(), out);
        out.bytes(&self.body);
    }

    pub(super) fn read(seq: Seq, fields: &mut Reader<'_>) -> Result<Self, DecodeError> {
        let flags = fields.byte()?;
        if flags & !EVENT_FLAGS != 0 {
            return Err(DecodeError::BadFlags(flags));
        }
        Ok(Self {
            seq,
            kind: read_kind(flags, fields)?,
            sender: fields.member()?,
            ts: fields.ts()?,
            origin: read_origin(flags, fields)?,
            attributes: read_attributes(flags, fields)?.into(),
            body: Bytes::copy_from_slice(fields.bytes()?),
        })
    }
}

/// Four numbers and an empty list.
pub(super) const CHANGE_LEN_MIN: usize = 5;

/// The length of an emoji, one byte of it, count and `own`.
const REACTION_LEN_MIN: usize = 4;

impl EventChange {
    pub(super) fn write(&self, out: &mut impl Writer) {
        out.varint(self.seq.0);
        out.byte(self.state.number());
        out.varint(self.by.0);
        out.varint(self.replies.into());
        out.varint(self.reactions.len() as u64);
        for reaction in &self.reactions {
            out.text(&reaction.emoji);
            out.varint(reaction.count.into());
            out.byte(reaction.is_own.into());
        }
    }

    pub(super) fn read(fields: &mut Reader<'_>) -> Result<Self, DecodeError> {
        Ok(Self {
            seq: fields.seq()?,
            state: ContentState::from_number(fields.byte()?).ok_or(DecodeError::BadValue("state"))?,
            by: fields.seq()?,
            replies: fields.u32("replies")?,
            reactions: fields.list(MESSAGE_EMOJI_MAX, REACTION_LEN_MIN, "reactions", ReactionCount::read)?,
        })
    }
}

impl ReactionCount {
    fn read(fields: &mut Reader<'_>) -> Result<Self, DecodeError> {
        let emoji = fields.text(EMOJI_MAX, "emoji")?;
        let count = fields.u32("count")?;
        let own = fields.byte()?;
        if emoji.is_empty() || count == 0 || own > 1 {
            return Err(DecodeError::BadValue("reactions"));
        }
        Ok(Self { emoji: emoji.into(), count, is_own: own == 1 })
    }
}
