//! SYNC and SYNCED.

use super::channel::ChannelClass;
use super::fields::{Reader, Writer};
use super::flag::InboxFlags;
use super::layout::{AtMost, Bit, Layout, Limit, layout};
use super::read::Mark;
use crate::error::DecodeError;
use crate::ids::{ChannelId, Epoch, Seq, ServerTs, UserId, UserSeq};
use crate::limits::{SYNC_ENTRIES_MAX, UNREAD_REPLIES_MAX};

layout! {
    /// SYNC: list the user's channels that moved after `after`.
    #[derive(Copy)]
    pub struct Sync {
        /// The device's inbox cursor.
        after: UserSeq,
        /// History epoch of the cursor.
        epoch: Epoch,
        /// Maximum number of entries, 1 to 200.
        limit: u16 as Limit<SYNC_ENTRIES_MAX>,
        /// Whether to return the channels with the newest events, newest first, instead of those after the cursor. The
        /// gateway turns such a frame into [`super::Inbox`].
        newest: bool as Bit<0x01>,
    }

    /// SYNCED: rows of the inbox, in the order of `user_seq` unless the request asked for the newest.
    pub struct Synced {
        /// Cursor after this answer, for the same request.
        cursor: UserSeq,
        /// Whether more entries follow.
        more: bool as Bit<0x01>,
        entries: Vec<SyncEntry> as AtMost<SYNC_ENTRIES_MAX>,
    }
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

/// Unread replies in threads (SPEC W-THR-5). Both numbers stop at [`UNREAD_REPLIES_MAX`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct UnreadReplies {
    pub count: u16,
    /// Those of them that mention the user.
    pub mentions: u16,
}

impl UnreadReplies {
    /// Cuts both numbers to their limit.
    pub fn new(count: u64, mentions: u64) -> Self {
        let [count, mentions] = [count, mentions].map(|number| number.min(UNREAD_REPLIES_MAX.into()) as u16);
        Self { count, mentions }
    }
}

/// A channel's row in the user's inbox: everything that a list of channels shows, except names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SyncEntry {
    pub channel: ChannelId,
    /// Whether the user has left the channel or was removed.
    pub has_left: bool,
    /// Whether the channel is large: its events do not move the row, so that SYNC lists it apart from the others.
    pub is_large: bool,
    /// Whether the chat still needs someone's consent.
    pub consent: Consent,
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
    /// The unread replies in the followed threads of the channel.
    pub replies: UnreadReplies,
    /// The user's choices for the channel.
    pub flags: InboxFlags,
    /// Position of this row in the inbox.
    pub user_seq: UserSeq,
}

impl SyncEntry {
    /// Number of unread messages (SPEC W-READ-5).
    pub fn unread(&self) -> u64 {
        self.messages.saturating_sub(self.read.messages).saturating_sub(self.own)
    }
}

impl Layout<'_> for SyncEntry {
    /// Channel id, flags, class and ten varints.
    const LEN_MIN: usize = 16 + 2 + 10;

    fn write(&self, out: &mut impl Writer) {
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
        out.varint(self.replies.count.into());
        out.varint(self.replies.mentions.into());
        out.varint(self.flags.muted_until.0);
        out.varint(self.user_seq.0);
    }

    fn read(_flags: u8, fields: &mut Reader<'_>) -> Result<Self, DecodeError> {
        let channel = fields.channel()?;
        let state = fields.byte()?; // unknown bits belong to later versions (SPEC W-SYNC-3)
        let class = ChannelClass::read(0, fields)?;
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
            read: Mark::read(0, fields)?,
            own: fields.varint()?,
            mentions: fields.varint()?,
            replies: UnreadReplies::new(fields.varint()?, fields.varint()?),
            flags: InboxFlags::from_bits(state, muted_until(fields)?),
            user_seq: fields.user_seq()?,
        })
    }
}

/// The time in an entry: 0, or Unix milliseconds.
fn muted_until(fields: &mut Reader<'_>) -> Result<ServerTs, DecodeError> {
    let until = fields.varint()?;
    if until < 1 << 48 { Ok(ServerTs(until)) } else { Err(DecodeError::BadValue("muted_until")) }
}

/// Flag of an entry: the user has left the channel.
const ENTRY_LEFT: u8 = 0x01;

/// Flag of an entry: the channel is large.
const ENTRY_LARGE: u8 = 0x20;

/// Flag of an entry: the user has not accepted the chat.
const ENTRY_REQUEST: u8 = 0x40;

/// Flag of an entry: the other user of the direct channel has not accepted the chat.
const ENTRY_AWAITED: u8 = 0x80;
