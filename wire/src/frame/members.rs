//! MEMBERS and its answer.

use super::codec::Layout;
use super::fields::{Reader, Writer};
use crate::error::DecodeError;
use crate::ids::{ChannelId, MemberNo, RequestId, ServerTs, UserId};
use crate::limits::MEMBERS_PAGE_MAX;

/// The rights of a member, from the fewest to the most. The settings of a channel decide what exactly each role may do.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Role {
    /// May only read.
    Reader,
    /// May also send.
    Member,
    /// May also change settings, and the roles of readers and members.
    Admin,
    /// May also change the roles of admins.
    Owner,
}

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

/// MEMBERS: list users with a number above `after`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Members {
    /// Echoed in the answer.
    pub request: RequestId,
    /// The channel.
    pub channel: ChannelId,
    /// Cursor; 0 = from the start (member numbers begin at 1).
    pub after: MemberNo,
    /// Maximum number of members, 1 to 200.
    pub limit: u16,
    /// Which users to list.
    pub list: MemberList,
}

/// One member.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Member {
    /// Number in the channel.
    pub member: MemberNo,
    /// The user.
    pub user: UserId,
    /// Role.
    pub role: Role,
    /// Until when the member is muted, or the user is banned; 0 if that is not the case.
    pub until: ServerTs,
}

/// Members in order of their number.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MembersPage {
    /// From MEMBERS.
    pub request: RequestId,
    /// The channel.
    pub channel: ChannelId,
    /// Whether more follow.
    pub more: bool,
    /// The members.
    pub members: Vec<Member>,
}

impl Role {
    /// The number on the wire.
    pub fn number(self) -> u8 {
        match self {
            Self::Member => 0,
            Self::Owner => 1,
            Self::Admin => 2,
            Self::Reader => 3,
        }
    }

    /// The role with this number.
    pub fn from_number(number: u8) -> Option<Self> {
        match number {
            0 => Some(Self::Member),
            1 => Some(Self::Owner),
            2 => Some(Self::Admin),
            3 => Some(Self::Reader),
            _ => None,
        }
    }
}

/// MEMBERS: list banned users.
const FLAG_BANNED: u8 = 0x01;

/// MEMBERS: list former members too.
const FLAG_FORMER: u8 = 0x02;

impl<'a> Layout<'a> for Members {
    const FLAGS: u8 = FLAG_BANNED | FLAG_FORMER;

    fn flags(&self) -> u8 {
        match self.list {
            MemberList::Present => 0,
            MemberList::Banned => FLAG_BANNED,
            MemberList::All => FLAG_FORMER,
        }
    }

    fn write(&self, out: &mut impl Writer) {
        out.varint(self.request.0);
        out.raw(&self.channel.0);
        out.varint(self.after.0.into());
        out.varint(self.limit.into());
    }

    fn read(flags: u8, fields: &mut Reader<'a>) -> Result<Self, DecodeError> {
        Ok(Self {
            request: fields.request()?,
            channel: fields.channel()?,
            after: fields.member()?,
            limit: fields.limit(MEMBERS_PAGE_MAX)?,
            list: match flags & Self::FLAGS {
                0 => MemberList::Present,
                FLAG_BANNED => MemberList::Banned,
                FLAG_FORMER => MemberList::All,
                _ => return Err(DecodeError::BadFlags(flags)),
            },
        })
    }
}

/// Number, user id, role and time.
const MEMBER_LEN_MIN: usize = 1 + 16 + 1 + 6;

/// MEMBERS_PAGE: more members follow.
const FLAG_MORE: u8 = 0x01;

impl<'a> Layout<'a> for MembersPage {
    const FLAGS: u8 = FLAG_MORE;

    fn flags(&self) -> u8 {
        if self.more { FLAG_MORE } else { 0 }
    }

    fn write(&self, out: &mut impl Writer) {
        out.varint(self.request.0);
        out.raw(&self.channel.0);
        out.varint(self.members.len() as u64);
        for member in &self.members {
            out.varint(member.member.0.into());
            out.raw(&member.user.0);
            out.byte(member.role.number());
            out.u48(member.until.0);
        }
    }

    fn read(flags: u8, fields: &mut Reader<'a>) -> Result<Self, DecodeError> {
        Ok(Self {
            request: fields.request()?,
            channel: fields.channel()?,
            more: flags & FLAG_MORE != 0,
            members: fields.list(MEMBERS_PAGE_MAX, MEMBER_LEN_MIN, "members", |fields| {
                Ok(Member {
                    member: fields.member()?,
                    user: fields.user()?,
                    role: fields.role()?,
                    until: fields.ts()?,
                })
            })?,
        })
    }
}
