//! Commands about contacts, blocks and replies to invitations.

use bytes::BufMut;
use throng_wire::ids::{ChannelId, Seq, Tenant, UserId};
use throng_wire::link::PeopleList;
use throng_wire::peer::InvitationReply;

use super::{EntryBuilder, tag};
use crate::codec::{Corrupt, Reader, put_var};

/// Changes a user's contacts or blocks. The command goes to the shard of the user.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SetListed {
    /// The tenant of both users.
    pub tenant: Tenant,
    /// The owner of the list.
    pub user: UserId,
    /// The list to change.
    pub list: PeopleList,
    /// The user to add or remove.
    pub other: UserId,
    /// Whether to add or to remove.
    pub is_listed: bool,
}

impl EntryBuilder {
    /// Adds a change of a user's contacts or blocks.
    pub fn set_listed(&mut self, change: &SetListed) {
        let out = self.begin(tag::SET_LISTED);
        put_var(out, u64::from(change.tenant.0));
        out.put_slice(&change.user.0);
        out.put_u8(u8::from(change.list == PeopleList::Blocked));
        out.put_slice(&change.other.0);
        out.put_u8(u8::from(change.is_listed));
    }

    /// Adds replies for the channels of the shard.
    pub fn replies(&mut self, replies: &[InvitationReply]) {
        put_replies(self.begin(tag::REPLIES), replies);
    }

    /// Adds the command that clears replies from the outbox.
    pub fn replies_stored(&mut self, replies: &[InvitationReply]) {
        put_replies(self.begin(tag::REPLIES_STORED), replies);
    }
}

fn put_replies(out: &mut Vec<u8>, replies: &[InvitationReply]) {
    put_var(out, replies.len() as u64);
    for reply in replies {
        put_var(out, u64::from(reply.tenant.0));
        out.put_slice(&reply.user.0);
        out.put_slice(&reply.channel.0);
        put_var(out, reply.head.0);
        out.put_u8(u8::from(reply.is_accepted));
    }
}

pub(super) fn replies(reader: &mut Reader<'_>) -> Result<Vec<InvitationReply>, Corrupt> {
    let count = reader.count(1 + UserId::LEN + ChannelId::LEN + 2, "replies.count")?;
    let reply = |_| {
        Ok(InvitationReply {
            tenant: reader.tenant("reply.tenant")?,
            user: UserId(reader.array("reply.user")?),
            channel: ChannelId(reader.array("reply.channel")?),
            head: Seq(reader.var("reply.head")?),
            is_accepted: reader.bool("reply.accepted")?,
        })
    };
    (0..count).map(reply).collect()
}

pub(super) fn set_listed(reader: &mut Reader<'_>) -> Result<SetListed, Corrupt> {
    Ok(SetListed {
        tenant: reader.tenant("listed.tenant")?,
        user: UserId(reader.array("listed.user")?),
        list: if reader.bool("listed.list")? { PeopleList::Blocked } else { PeopleList::Contacts },
        other: UserId(reader.array("listed.other")?),
        is_listed: reader.bool("listed.choice")?,
    })
}
