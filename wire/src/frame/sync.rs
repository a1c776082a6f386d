//! SYNC and SYNCED.

use super::channel::ChannelClass;
use super::codec::Layout;
use super::fields::{Reader, Writer};
use super::flag::InboxFlags;
use super::read::Mark;
use crate::error::DecodeError;
use crate::ids::{ChannelId, Epoch, RequestId, Seq, ServerTs, UserId, UserSeq};
use crate::limits::SYNC_ENTRIES_MAX;

/// SYNC: list the user's channels that moved after `after`. Answered by SYNCED, RESET or ERROR.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sync {
    /// Echoed in the answer.
    pub request: RequestId,
    /// The device's inbox cursor.
    pub after: UserSeq,
    /// History epoch of the cursor.
    pub epoch: Epoch,
    /// Maximum number of entries, 1 to 200.
    pub limit: u16,
    /// Whether to return the channels with the newest events, newest first, instead of those after the cursor.
    pub newest: bool,
}

/// Whether a chat still needs someone's consent (SPEC W-CON-2, W-CON-5).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Consent {
    /// The channel is an ordinary chat.
    #[default]
    Given,
    /// The user has not accepted the chat. With [`SyncEntry::has_left`], the request was declined or withdrawn.
    Request,
    /// The other user of a direct channel has not accepted the chat.
    Awaited,
}

impl Consent {
    /// The bits of `state` in an entry of SYNCED.
    pub fn bits(self) -> u8 {
        match self {
            Self::Given => 0,
            Self::Request => ENTRY_REQUEST,
            Self::Awaited => ENTRY_AWAITED,
        }
    }

    /// The inverse of [`Self::bits`]. Other bits are ignored.
    pub fn from_bits(bits: u8) -> Self {
        match (bits & ENTRY_REQUEST, bits & ENTRY_AWAITED) {
            (0, 0) => Self::Given,
            (0, _) => Self::Awaited,
            _ => Self::Request,
        }
    }
}

/// A channel's row in the user's inbox: everything that a list of channels shows, except names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SyncEntry {
    /// The channel.
    pub channel: ChannelId,
    /// Whether the user has left the channel or was removed.
    pub has_left: bool,
    /// Whether the channel is large: its events do not move the row, so that SYNC lists it apart from the others.
    pub is_large: bool,
    /// Whether the chat still needs someone's consent.
    pub consent: Consent,
    /// The channel's class.
    pub class: ChannelClass,
    /// The other user of a direct channel, or the user's own id for the self channel. Nil for other classes.
    pub peer: UserId,
    /// Newest event of the channel that the inbox has recorded.
    pub head: Seq,
    /// Number of messages in the channel through `head`.
    pub messages: u64,
    /// How far the user has read, on any device. It may be above `head`, which is recorded slightly later.
    pub read: Mark,
    /// Number of messages above `read` that the user sent.
    pub own: u64,
    /// Number of messages above `read` that mention the user.
    pub mentions: u64,
    /// The user's choices for the channel.
    pub flags: InboxFlags,
    /// Position of this row in the inbox.
    pub user_seq: UserSeq,
}

/// SYNCED: entries in order of `user_seq`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Synced {
    /// From SYNC.
    pub request: RequestId,
    /// Cursor after this answer.
    pub cursor: UserSeq,
    /// Whether more entries follow; request them with `cursor`.
    pub more: bool,
    /// The entries.
    pub entries: Vec<SyncEntry>,
}

impl SyncEntry {
    /// Number of unread messages (SPEC W-READ-5).
    pub fn unread(&self) -> u64 {
        self.messages.saturating_sub(self.read.messages).saturating_sub(self.own)
    }

    pub(super) fn write(&self, out: &mut impl Writer) {
        out.raw(&self.channel.0);
        let large = if self.is_large { ENTRY_LARGE } else { 0 };
        let left = if self.has_left { ENTRY_LEFT } else { 0 };
        out.byte(self.flags.bits() | self.consent.bits() | large | left);
        out.byte(self.class.number());
        if self.class == ChannelClass::Direct {
            out.raw(&self.peer.0);
        }
        out.varint(self.head.0);
        out.varint(self.messages);
        self.read.write(out);
        out.varint(self.own);
        out.varint(self.mentions);
        out.varint(self.flags.muted_until.0);
        out.varint(self.user_seq.0);
    }

    pub(super) fn read(fields: &mut Reader<'_>) -> Result<Self, DecodeError> {
        let channel = fields.channel()?;
        let state = fields.byte()?; // unknown bits belong to later versions (SPEC W-SYNC-3)
        // SPEC W-CH-8
        let class = ChannelClass::from_number(fields.byte()?).unwrap_or(ChannelClass::Open);
        let peer = if class == ChannelClass::Direct { fields.user()? } else { UserId::NIL };
        Ok(Self {
            channel,
            has_left: state & ENTRY_LEFT != 0,
            is_large: state & ENTRY_LARGE != 0,
            consent: Consent::from_bits(state),
            class,
            peer,
            head: fields.seq()?,
            messages: fields.varint()?,
            read: Mark::read(fields)?,
            own: fields.varint()?,
            mentions: fields.varint()?,
            flags: InboxFlags::from_bits(state, muted_until(fields)?),
            user_seq: fields.user_seq()?,
        })
    }
}

/// SYNC: return the newest channels.
const FLAG_NEWEST: u8 = 0x01;

impl<'a> Layout<'a> for Sync {
    const FLAGS: u8 = FLAG_NEWEST;

    fn flags(&self) -> u8 {
        if self.newest { FLAG_NEWEST } else { 0 }
    }

    fn write(&self, out: &mut impl Writer) {
        out.varint(self.request.0);
        out.varint(self.after.0);
        out.varint(self.epoch.0);
        out.varint(self.limit.into());
    }

    fn read(flags: u8, fields: &mut Reader<'a>) -> Result<Self, DecodeError> {
        Ok(Self {
            request: fields.request()?,
            after: fields.user_seq()?,
            epoch: fields.epoch()?,
            limit: fields.limit(SYNC_ENTRIES_MAX)?,
            newest: flags & FLAG_NEWEST != 0,
        })
    }
}

/// The time in an entry: 0, or Unix milliseconds.
fn muted_until(fields: &mut Reader<'_>) -> Result<ServerTs, DecodeError> {
    let until = fields.varint()?;
    if until < 1 << 48 { Ok(ServerTs(until)) } else { Err(DecodeError::BadValue("muted_until")) }
}

/// Channel id, flags, class and eight varints.
const ENTRY_LEN_MIN: usize = 16 + 2 + 8;

/// Flag of an entry: the user has left the channel.
const ENTRY_LEFT: u8 = 0x01;

/// Flag of an entry: the channel is large.
const ENTRY_LARGE: u8 = 0x20;

/// Flag of an entry: the user has not accepted the chat.
const ENTRY_REQUEST: u8 = 0x40;

/// Flag of an entry: the other user of the direct channel has not accepted the chat.
const ENTRY_AWAITED: u8 = 0x80;

/// SYNCED: more entries follow.
const FLAG_MORE: u8 = 0x01;

impl<'a> Layout<'a> for Synced {
    const FLAGS: u8 = FLAG_MORE;

    fn flags(&self) -> u8 {
        if self.more { FLAG_MORE } else { 0 }
    }

    fn write(&self, out: &mut impl Writer) {
        out.varint(self.request.0);
        out.varint(self.cursor.0);
        out.varint(self.entries.len() as u64);
        self.entries.iter().for_each(|entry| entry.write(out));
    }

    fn read(flags: u8, fields: &mut Reader<'a>) -> Result<Self, DecodeError> {
        Ok(Self {
            request: fields.request()?,
            cursor: fields.user_seq()?,
            more: flags & FLAG_MORE != 0,
            entries: fields.list(SYNC_ENTRIES_MAX, ENTRY_LEN_MIN, "entries", SyncEntry::read)?,
        })
    }
}
