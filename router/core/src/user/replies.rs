//! Replies to invitations that a users' shard has to send to the shards of the channels. They are replicated state and
//! travel with inbox updates, so no reply is lost when a leader changes.

use std::collections::{BTreeMap, BTreeSet};

use bytes::BufMut;
use throng_storage_core::state::{StateRead, Table};
use throng_wire::ids::{ChannelId, Seq, ShardId, Tenant, UserId};
use throng_wire::peer::InvitationReply;

use crate::codec::{Corrupt, Reader, put_var};
use crate::fatal::Fatal;
use crate::state::batch::Batch;
use crate::state::keys::{self, Replica};
use crate::state::scan_all;

/// A user who was added to a channel.
pub(crate) type Invitee = (ChannelId, Tenant, UserId);

/// The unsent replies of one shard: at most one for each inbox row.
#[derive(Clone, Debug, Default)]
pub(crate) struct Replies {
    /// By the shard of the channel. Invariant: no value is empty.
    by_dest: BTreeMap<ShardId, BTreeMap<Invitee, InvitationReply>>,
    /// Replies changed since the last batch was cut.
    dirty: BTreeSet<Invitee>,
}

impl Replies {
    /// Adds a reply. It replaces an earlier one of the same user to the same channel.
    pub(crate) fn add(&mut self, shards: u32, reply: InvitationReply) {
        let dest = ShardId::of_channel(&reply.channel, shards);
        self.by_dest.entry(dest).or_default().insert(invitee(&reply), reply);
        self.dirty.insert(invitee(&reply));
    }

    /// Removes a reply that the channel's shard has applied, unless a newer one has replaced it.
    pub(crate) fn clear(&mut self, shards: u32, reply: &InvitationReply) {
        let dest = ShardId::of_channel(&reply.channel, shards);
        let Some(unsent) = self.by_dest.get_mut(&dest) else { return };
        if unsent.get(&invitee(reply)) == Some(reply) {
            unsent.remove(&invitee(reply));
            self.dirty.insert(invitee(reply));
        }
        if unsent.is_empty() {
            self.by_dest.remove(&dest);
        }
    }

    /// The unsent replies for a shard.
    pub(crate) fn unsent(&self, dest: ShardId) -> impl Iterator<Item = InvitationReply> {
        self.by_dest.get(&dest).into_iter().flat_map(BTreeMap::values).copied()
    }

    /// Shards with unsent replies, in order.
    pub(crate) fn dests(&self) -> impl Iterator<Item = ShardId> {
        self.by_dest.keys().copied()
    }

    /// Reads the replies of a shard.
    pub(crate) fn load(
        state: &impl StateRead,
        replica: Replica,
        shard: ShardId,
        shards: u32,
    ) -> Result<Self, Fatal> {
        let (mut replies, begin) = (Self::default(), keys::replies(replica, shard, shards));
        scan_all(state, &begin, |key, value| {
            let mut key = Reader::at(key, begin.len());
            let channel = ChannelId(key.array("reply.key")?);
            let (tenant, user) = (Tenant(key.u32("reply.key")?), UserId(key.array("reply.key")?));
            let (head, is_accepted) = decode_row(value)?;
            replies.add(shards, InvitationReply { tenant, user, channel, head, is_accepted });
            Ok(())
        })?;
        replies.dirty.clear();
        Ok(replies)
    }

    /// Writes everything changed since the last batch into this one.
    pub(crate) fn cut(&mut self, replica: Replica, shard: ShardId, shards: u32, batch: &mut Batch) {
        for of in core::mem::take(&mut self.dirty) {
            let key = keys::reply(replica, shard, shards, &of);
            match self.by_dest.get(&ShardId::of_channel(&of.0, shards)).and_then(|unsent| unsent.get(&of)) {
                None => batch.delete(Table::Objects, &key),
                Some(reply) => batch.put(Table::Objects, &key, |out| {
                    put_var(out, reply.head.0);
                    out.put_u8(u8::from(reply.is_accepted));
                }),
            }
        }
    }
}

fn invitee(reply: &InvitationReply) -> Invitee {
    (reply.channel, reply.tenant, reply.user)
}

/// Reads a row: the head that the inbox knew, and whether the user has accepted.
pub(crate) fn decode_row(row: &[u8]) -> Result<(Seq, bool), Corrupt> {
    let mut reader = Reader::new(row);
    let reply = (Seq(reader.var("reply.head")?), reader.bool("reply.accepted")?);
    reader.end("reply")?;
    Ok(reply)
}
