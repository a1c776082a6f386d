//! DELIVER, LAGGED and RESET.

use super::event::{
    EVENT_FLAGS, attributes_flag, kind_flags, origin_flag, read_attributes, read_kind, read_origin,
    write_attributes, write_kind, write_origin,
};
use super::fields::{Reader, Writer};
use super::layout::{Layout, layout};
use crate::attributes::AttributesRef;
use crate::error::DecodeError;
use crate::event::{EventKind, Origin};
use crate::ids::{ChannelId, Epoch, MemberNo, RequestId, Seq, ServerTs, UserSeq};

/// DELIVER: a pushed event. An ordinary one adds at most 32 bytes to the body (SPEC W-DEL-1) and is encoded once for
/// all sessions. Only the sender's own devices receive the variant with `origin`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Deliver<'a> {
    pub channel: ChannelId,
    /// Position in the channel.
    pub seq: Seq,
    pub kind: EventKind,
    /// The sender's number in the channel.
    pub sender: MemberNo,
    /// Time stamp of the shard.
    pub ts: ServerTs,
    /// The client's identification of the send; only for the sender's own devices.
    pub origin: Option<Origin>,
    /// The part of the content that servers may read.
    pub attributes: AttributesRef<'a>,
    /// The content.
    pub body: &'a [u8],
}

/// LAGGED: the client may have missed events. It compares heads with its cursors and fetches the missing events
/// (contract C4).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lagged {
    /// This channel may have moved.
    Channel {
        channel: ChannelId,
        /// Its newest event.
        head: Seq,
    },
    /// Many channels may have moved: sync up to `user_seq`.
    All {
        /// The inbox's newest position.
        user_seq: UserSeq,
    },
}

/// RESET: a cursor cannot be continued, because it belongs to an older epoch or to deleted history. Servers never
/// replay only a part (contract C5).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reset {
    /// Answer to FETCH and SUBSCRIBE.
    Channel(RequestId, ResetChannel),
    /// Answer to SYNC.
    Inbox(RequestId, ResetInbox),
    /// Sent without a request: the gateway lost its position in the channel and has ended the subscription.
    Subscription { channel: ChannelId },
}

layout! {
    /// The cursor of a channel cannot be continued. The readable history begins at `floor`.
    #[derive(Copy)]
    pub struct ResetChannel {
        channel: ChannelId,
        /// Current history epoch.
        epoch: Epoch,
        /// Oldest event that can be fetched.
        floor: Seq,
        head: Seq,
    }

    /// The inbox must be read again from the start.
    #[derive(Copy)]
    pub struct ResetInbox {
        /// Current history epoch.
        epoch: Epoch,
        /// The inbox's newest position.
        user_seq: UserSeq,
    }
}

impl<'a> Layout<'a> for Deliver<'a> {
    const FLAGS: u8 = EVENT_FLAGS;

    fn flags(&self) -> u8 {
        kind_flags(self.kind) | attributes_flag(self.attributes) | origin_flag(&self.origin)
    }

    fn write(&self, out: &mut impl Writer) {
        write_kind(self.kind, out);
        out.raw(&self.channel.0);
        out.varint(self.seq.0);
        out.varint(self.sender.0.into());
        out.u48(self.ts.0);
        write_origin(&self.origin, out);
        write_attributes(self.attributes, out);
        out.raw(self.body);
    }

    fn read(flags: u8, fields: &mut Reader<'a>) -> Result<Self, DecodeError> {
        Ok(Self {
            kind: read_kind(flags, fields)?,
            channel: fields.channel()?,
            seq: fields.seq()?,
            sender: fields.member()?,
            ts: fields.ts()?,
            origin: read_origin(flags, fields)?,
            attributes: read_attributes(flags, fields)?,
            body: fields.rest(),
        })
    }
}

/// LAGGED: concerns the inbox instead of one channel.
const FLAG_INBOX: u8 = 0x01;

impl<'a> Layout<'a> for Lagged {
    const FLAGS: u8 = FLAG_INBOX;

    fn flags(&self) -> u8 {
        match self {
            Self::Channel { .. } => 0,
            Self::All { .. } => FLAG_INBOX,
        }
    }

    fn write(&self, out: &mut impl Writer) {
        match self {
            Self::Channel { channel, head } => {
                out.raw(&channel.0);
                out.varint(head.0);
            }
            Self::All { user_seq } => out.varint(user_seq.0),
        }
    }

    fn read(flags: u8, fields: &mut Reader<'a>) -> Result<Self, DecodeError> {
        if flags & FLAG_INBOX != 0 {
            return Ok(Self::All { user_seq: fields.user_seq()? });
        }
        Ok(Self::Channel { channel: fields.channel()?, head: fields.seq()? })
    }
}

/// RESET: selects the variant.
const ABOUT_MASK: u8 = 0x03;
const ABOUT_CHANNEL: u8 = 0;
const ABOUT_INBOX: u8 = 1;
const ABOUT_SUBSCRIPTION: u8 = 2;

impl<'a> Layout<'a> for Reset {
    const FLAGS: u8 = ABOUT_MASK;

    fn flags(&self) -> u8 {
        match self {
            Self::Channel(..) => ABOUT_CHANNEL,
            Self::Inbox(..) => ABOUT_INBOX,
            Self::Subscription { .. } => ABOUT_SUBSCRIPTION,
        }
    }

    fn write(&self, out: &mut impl Writer) {
        match self {
            &Self::Channel(request, reset) => (request, reset).write(out),
            &Self::Inbox(request, reset) => (request, reset).write(out),
            Self::Subscription { channel } => out.raw(&channel.0),
        }
    }

    fn read(flags: u8, fields: &mut Reader<'a>) -> Result<Self, DecodeError> {
        match flags {
            ABOUT_CHANNEL => Ok(Self::Channel(fields.request()?, ResetChannel::read(0, fields)?)),
            ABOUT_INBOX => Ok(Self::Inbox(fields.request()?, ResetInbox::read(0, fields)?)),
            ABOUT_SUBSCRIPTION => Ok(Self::Subscription { channel: fields.channel()? }),
            _ => Err(DecodeError::BadFlags(flags)),
        }
    }
}
