//! MEMBERS and its answer.

use super::fields::{Reader, Writer};
use super::layout::{AtMost, Bit, Layout, Limit, layout};
use crate::error::DecodeError;
use crate::ids::{ChannelId, MemberNo, ServerTs, UserId};
use crate::limits::MEMBERS_PAGE_MAX;
use crate::role::Role;

/// The users that MEMBERS lists.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MemberList {
    /// The present members.
    Present,
    /// The users whose ban has not ended.
    Banned,
    /// Present and former members: everyone who may have sent an event that the user can read (SPEC W-MEM-4).
    All,
}

layout! {
    /// MEMBERS: list users with a number above `after`.
    #[derive(Copy)]
    pub struct Members {
        channel: ChannelId,
        /// 0 begins at the start, since member numbers begin at 1.
        after: MemberNo,
        /// Maximum number of members, 1 to 200.
        limit: u16 as Limit<MEMBERS_PAGE_MAX>,
        list: MemberList,
    }

    /// MEMBERS_PAGE: members in the order of their numbers.
    pub struct MembersPage {
        channel: ChannelId,
        /// Whether more follow.
        more: bool as Bit<0x01>,
        members: Vec<Member> as AtMost<MEMBERS_PAGE_MAX>,
    }

    /// A present or former member.
    #[derive(Copy)]
    pub struct Member {
        /// Number in the channel.
        member: MemberNo,
        user: UserId,
        role: Role,
        /// Until when the member is muted, or the user is banned; 0 if that is not the case.
        until: ServerTs,
    }
}

const FLAG_BANNED: u8 = 0x01;
const FLAG_FORMER: u8 = 0x02;

impl Layout<'_> for MemberList {
    const FLAGS: u8 = FLAG_BANNED | FLAG_FORMER;

    fn flags(&self) -> u8 {
        match self {
            Self::Present => 0,
            Self::Banned => FLAG_BANNED,
            Self::All => FLAG_FORMER,
        }
    }

    fn write(&self, _out: &mut impl Writer) {}

    fn read(flags: u8, _fields: &mut Reader<'_>) -> Result<Self, DecodeError> {
        match flags & Self::FLAGS {
            0 => Ok(Self::Present),
            FLAG_BANNED => Ok(Self::Banned),
            FLAG_FORMER => Ok(Self::All),
            _ => Err(DecodeError::BadFlags(flags)),
        }
    }
}
