//! The newest messages that mention a user, across all channels.
//!
//! Each has a separate row, so an inbox does not grow with them. The rows are used in turn: the newest mention replaces
//! the oldest. Apply cannot look for the row of a deleted message, because replicas flush at different times. It adds a
//! row that retracts the mention instead, and a read leaves both out.

use core::cmp::Reverse;
use std::collections::BTreeSet;

use bytes::BufMut;
use throng_base::Key;
use throng_storage_core::state::{StateRead, Table};
use throng_wire::attributes::EVERYONE;
use throng_wire::frame::Mention;
use throng_wire::ids::{ChannelId, Seq, ShardId, Tenant, UserId};
use throng_wire::peer::{InboxRow, Retraction, Shared};

use super::Machines;
use crate::channel::{Disk, Retracted};
use crate::codec::{Corrupt, Reader, put_var};
use crate::fatal::Fatal;
use crate::limits::MENTIONS_KEPT;
use crate::runs::{above_only, certain};
use crate::state::keys;
use crate::user::mentions::{MentionOfAll, retracted};

impl<S: StateRead> Machines<S> {
    /// Reports a mention of everyone to all shards with members, if the channel is large.
    pub(super) fn mention_everyone(&mut self, shard: ShardId, channel: Key, mention: MentionOfAll) {
        let channel = self.channels.get(channel).expect("the caller found it");
        if channel.is_large {
            let outbox = &mut self.shards[shard.0 as usize].outbox;
            channel.dests().for_each(|dest| outbox.mark_everyone(dest, channel.id, mention));
        }
    }

    /// Reports the mentions of a message that was just deleted to the shards of the present members whom it mentioned.
    pub(super) fn report_retracted(&mut self, shard: ShardId, channel: Key) -> Result<(), Fatal> {
        let channel = self.channels.get_mut(channel).expect("the caller found it");
        let Some(retracted) = channel.take_retracted() else { return Ok(()) };
        let disk: Disk<'_> = (&self.state, self.shards[shard.0 as usize].replica);
        let Retracted { sender, mentions } = *retracted;
        let outbox = &mut self.shards[shard.0 as usize].outbox;
        let of = |message, user, is_everyone| Retraction { message, by: channel.head, user, is_everyone };
        if let Some(&(message, EVERYONE)) = mentions.first() {
            let retraction = of(message, channel.user_of(disk, sender)?, true);
            channel.dests().for_each(|dest| outbox.mark_retraction(dest, channel.id, None, retraction));
            return Ok(());
        }
        for (message, member) in mentions.into_iter().filter(|(_, member)| *member != sender) {
            if let Some(user) = channel.members.present_user(disk, member)? {
                let dest = channel.dest_of(&user);
                outbox.mark_retraction(dest, channel.id, Some(member), of(message, user, false));
            }
        }
        Ok(())
    }

    /// Adds the mentions of an inbox update to a user's list, with those `in_threads`, and retracts those of deleted messages. The inbox knows
    /// the events through `known` already.
    pub(super) fn list_mentions(
        &mut self,
        shard: ShardId,
        user: Key,
        (row, shared): (&InboxRow, &Shared),
        known: Seq,
        in_threads: &[Seq],
    ) {
        let replica = self.shard(shard).replica;
        let user = self.users.get_mut(user).expect("the caller found it");
        let added = row.mentions.iter().filter_map(|run| above_only(run, known)).flat_map(|run| {
            let first = run.last.0.saturating_sub(u64::from(MENTIONS_KEPT) - 1);
            (first.max(*certain(&run).start())..=run.last.0).map(|seq| (Seq(seq), false))
        });
        // Retractions take places too, and a blocked person must not be able to empty the list.
        let counted = user.unblocked(shared.senders.iter());
        let gone = retracted(row, known, &shared.retractions)
            .filter(|seq| counted.as_ref().is_none_or(|counted| counted.contains(seq)));
        let added = added.chain(in_threads.iter().map(|seq| (*seq, false)));
        for (seq, is_retraction) in added.chain(gone.map(|seq| (seq, true))) {
            user.mentions += 1;
            let place = (user.mentions % u64::from(MENTIONS_KEPT)) as u16;
            let key = keys::mention(replica, row.tenant, &row.user, place);
            self.flush.events().put(Table::Objects, &key, |out| {
                put_var(out, user.mentions);
                out.put_slice(&row.channel.0);
                put_var(out, seq.0);
                out.put_u8(is_retraction.into());
            });
        }
    }

    /// Lists at most `limit` messages that mention a user, newest first, with numbers below `before` (0: all), and
    /// whether there are more. Mentions of the last second may be missing.
    ///
    /// # Errors
    /// [`Fatal`] if the state store cannot be read.
    pub fn read_mentions(
        &self,
        tenant: Tenant,
        user: &UserId,
        before: u64,
        limit: usize,
    ) -> Result<(bool, Vec<Mention>), Fatal> {
        let replica = self.shard(ShardId::of_user(user, self.shard_count())).replica;
        let begin = keys::mentions(replica, tenant, user);
        let rows = self.state.scan(Table::Objects, &begin, &begin.range_end(), usize::from(MENTIONS_KEPT))?;
        let mentions = rows.iter().map(|(_, row)| decode_mention(row));
        let rows = mentions.collect::<Result<Vec<_>, Corrupt>>()?;
        let gone: BTreeSet<_> = rows
            .iter()
            .filter(|(_, is_retraction)| *is_retraction)
            .map(|(one, _)| (one.channel, one.seq))
            .collect();
        let mut mentions: Vec<_> = rows.into_iter().map(|(mention, _)| mention).collect();
        mentions.retain(|mention| !gone.contains(&(mention.channel, mention.seq)));
        mentions.retain(|mention| before == 0 || mention.number < before);
        mentions.sort_unstable_by_key(|mention| Reverse(mention.number));
        let more = mentions.len() > limit;
        mentions.truncate(limit);
        Ok((more, mentions))
    }
}

/// Reads a row, and whether it retracts the mention.
pub(super) fn decode_mention(row: &[u8]) -> Result<(Mention, bool), Corrupt> {
    let mut reader = Reader::new(row);
    let mention = Mention {
        number: reader.var("mention.number")?,
        channel: ChannelId(reader.array("mention.channel")?),
        seq: Seq(reader.var("mention.seq")?),
    };
    let is_retraction = reader.u8("mention.retracts")? != 0;
    reader.end("mention")?;
    Ok((mention, is_retraction))
}
