//! CREATE, OPEN, JOIN, LEAVE and CHANNEL.

use super::fields::{Reader, Writer};
use super::layout::{AtMost, Bit, Form, Layout, layout, simple};
use crate::error::DecodeError;
use crate::ids::{ChannelId, MemberNo, Seq, UserId};
use crate::limits::CREATE_MEMBERS_MAX;

/// The class of a channel.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ChannelClass {
    /// Two members who never change (one for a self channel); the id is computed by [`ChannelId::direct`].
    Direct,
    /// Members add other users; owners remove members.
    Group,
    /// Anyone who knows the id may join.
    Open,
}

layout! {
    /// CREATE: create a group or open channel. Repeating it is harmless. The creator becomes an owner and need not be
    /// listed.
    pub struct Create {
        /// Chosen by the creator: [`ChannelId::group`] of 128 random bits.
        channel: ChannelId,
        /// `Group` or `Open` in a frame. The gateway turns OPEN into this request with `Direct`.
        class: ChannelClass as Known,
        /// The first members, at most 200.
        members: Vec<UserId> as AtMost<CREATE_MEMBERS_MAX>,
    }

    /// OPEN: open the direct channel with `peer` and create it if necessary; with the user's own id, the self channel.
    #[derive(Copy)]
    pub struct Open {
        peer: UserId,
        /// Two users have an encrypted channel next to their plain one.
        is_encrypted: bool as Bit<0x01>,
    }

    /// JOIN: add a user to a channel, or join an open channel oneself.
    #[derive(Copy)]
    pub struct Join {
        channel: ChannelId,
        /// In a frame, nil means the sender.
        user: UserId,
    }

    /// LEAVE: remove a member with a lower role, or leave the channel oneself.
    #[derive(Copy)]
    pub struct Leave {
        channel: ChannelId,
        /// In a frame, nil means the sender.
        user: UserId,
    }

    /// CHANNEL: the state of a channel after CREATE, OPEN, JOIN, LEAVE, CONFIGURE or MODERATE.
    #[derive(Copy)]
    pub struct Channel {
        channel: ChannelId,
        class: ChannelClass,
        /// Its newest event.
        head: Seq,
        /// The number of the member that the request concerned.
        member: MemberNo,
    }
}

impl ChannelClass {
    /// The number on the wire.
    pub fn number(self) -> u8 {
        match self {
            Self::Direct => 0,
            Self::Group => 1,
            Self::Open => 2,
        }
    }

    /// The class with this number.
    pub fn from_number(number: u8) -> Option<Self> {
        match number {
            0 => Some(Self::Direct),
            1 => Some(Self::Group),
            2 => Some(Self::Open),
            _ => None,
        }
    }
}

simple! {
    // An unknown class from a later version is treated as the least restrictive one (SPEC W-CH-8).
    ChannelClass: 1, |class, out| out.byte(class.number()), |fields| {
        Ok(ChannelClass::from_number(fields.byte()?).unwrap_or(ChannelClass::Open))
    };
}

/// A class in a request, which cannot ask for one that this version does not know (SPEC W-FIELD-2).
pub(crate) struct Known;

impl Form<ChannelClass> for Known {
    fn write(class: &ChannelClass, out: &mut impl Writer) {
        class.write(out);
    }

    fn read(_flags: u8, fields: &mut Reader<'_>, name: &'static str) -> Result<ChannelClass, DecodeError> {
        ChannelClass::from_number(fields.byte()?).ok_or(DecodeError::BadValue(name))
    }
}
