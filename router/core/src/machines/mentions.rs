//! The newest messages that mention a user, across all channels.
//!
//! Each has a separate row, so an inbox does not grow with them. The rows are used in turn: the newest mention replaces
//! the oldest.

use core::cmp::Reverse;

use bytes::BufMut;
use throng_base::Key;
use throng_storage_core::state::{StateRead, Table};
use throng_wire::frame::Mention;
use throng_wire::ids::{ChannelId, Seq, ShardId, Tenant, UserId};
use throng_wire::peer::InboxRow;

use super::Machines;
use crate::codec::{Corrupt, Reader, put_var};
use crate::everyone::MentionOfAll;
use crate::fatal::Fatal;
use crate::limits::MENTIONS_KEPT;
use crate::own::{above_only, is_gapless};
use crate::state::keys;

impl<S: StateRead> Machines<S> {
    /// Reports a mention of everyone to all shards with members, if the channel is large.
    pub(super) fn mention_everyone(&mut self, shard: ShardId, channel: Key, mention: MentionOfAll) {
        let channel = self.channels.get(channel).expect("the caller found it");
        if channel.is_large {
            let outbox = &mut self.shards[shard.0 as usize].outbox;
            channel.dests().for_each(|dest| outbox.mark_everyone(dest, channel.id, mention));
        }
    }

    /// Adds the mentions of an inbox update to a user's list. The inbox knows those through `known` already.
    pub(super) fn list_mentions(&mut self, shard: ShardId, user: Key, row: &InboxRow, known: Seq) {
        let replica = self.shard(shard).replica;
        let user = self.users.get_mut(user).expect("the caller found it");
        for run in row.mentions.iter().filter_map(|run| above_only(run, known)) {
            // Of a merged run, only the last position is certain.
            let count = if is_gapless(&run) { run.count.min(u64::from(MENTIONS_KEPT)) } else { 1 };
            for seq in run.last.0 + 1 - count..=run.last.0 {
                user.mentions += 1;
                let place = (user.mentions % u64::from(MENTIONS_KEPT)) as u16;
                let key = keys::mention(replica, row.tenant, &row.user, place);
                self.flush.events().put(Table::Objects, &key, |out| {
                    put_var(out, user.mentions);
                    out.put_slice(&row.channel.0);
                    put_var(out, seq);
                });
            }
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
        let mut mentions = mentions.collect::<Result<Vec<_>, Corrupt>>()?;
        mentions.retain(|mention| before == 0 || mention.number < before);
        mentions.sort_unstable_by_key(|mention| Reverse(mention.number));
        let more = mentions.len() > limit;
        mentions.truncate(limit);
        Ok((more, mentions))
    }
}

/// Reads a row.
pub(crate) fn decode_mention(row: &[u8]) -> Result<Mention, Corrupt> {
    let mut reader = Reader::new(row);
    let mention = Mention {
        number: reader.var("mention.number")?,
        channel: ChannelId(reader.array("mention.channel")?),
        seq: Seq(reader.var("mention.seq")?),
    };
    reader.end("mention")?;
    Ok(mention)
}
