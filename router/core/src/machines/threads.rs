//! Threads at apply: replies on their way to the inboxes of followers, and the marks of those (decision 0091).

use std::collections::BTreeSet;

use throng_base::Key;
use throng_storage_core::state::StateRead;
use throng_wire::frame::{FindReply, FollowedThread, Mark};
use throng_wire::ids::{MemberNo, Seq, ServerTs, ShardId, Tenant, UserId};
use throng_wire::peer::ThreadReply;
use throng_wire::push::PushKey;

use super::{Effects, Machines};
use crate::entry::MarkThread;
use crate::fatal::Fatal;
use crate::outcome::Outcome;
use crate::user::Need;

impl<S: StateRead> Machines<S> {
    /// Reports a reply that was just stored to the shards of the present members who follow its thread.
    pub(super) fn report_reply(&mut self, shard: ShardId, channel: Key, seq: Seq) -> Result<(), Fatal> {
        let channel = self.channels.get(channel).expect("the caller found it");
        let shard = &mut self.shards[shard.0 as usize];
        let event = channel.stored(&self.state, shard.replica, seq)?.event;
        let Some(reply) = channel.thread_reply(&self.state, shard.replica, &event)? else { return Ok(()) };
        let mut dests = BTreeSet::new();
        for &member in channel.followers(reply.first) {
            if let Some(user) = channel.members.present_user((&self.state, shard.replica), member)? {
                let dest = channel.dest_of(&user);
                shard.outbox.mark_follower(dest, channel.id, member, seq);
                dests.insert(dest);
            }
        }
        for dest in dests {
            let at_dest = |users: &[UserId]| {
                users.iter().copied().filter(|user| channel.dest_of(user) == dest).collect()
            };
            let mentioned = at_dest(&reply.mentioned);
            let invited = at_dest(&reply.invited);
            shard.outbox.mark_reply(dest, channel.id, ThreadReply { mentioned, invited, ..reply });
        }
        Ok(())
    }

    pub(super) fn mark_thread(
        &mut self,
        shard: ShardId,
        ts: ServerTs,
        &MarkThread { tenant, user: id, thread, mark }: &MarkThread,
        effects: &mut impl Effects,
    ) -> Result<Outcome, Fatal> {
        if ShardId::of_user(&id, self.shard_count()) != shard {
            return Ok(Outcome::Stored);
        }
        let key = self.find_inbox(tenant, &id, Need::Row(thread.0))?;
        let channel = thread.0;
        let user = self.users.get_mut(key).expect("it was found");
        if let Some(entry) = user.mark_thread(thread, mark) {
            let is_clear = !user.push.is_empty() && user.notable(channel, ts, &[]) == 0;
            self.users.changed(key);
            self.flush.add(3, 240);
            effects.read(shard, (tenant, id), &entry);
            if is_clear {
                self.end_notification(shard, ts, PushKey { tenant, user: id, channel }, effects)?;
            }
        }
        Ok(Outcome::Stored)
    }

    /// The threads that a user follows, the newest reply first.
    ///
    /// # Errors
    /// [`Fatal`] if the state store cannot be read.
    pub fn read_threads(&mut self, tenant: Tenant, user: &UserId) -> Result<Vec<FollowedThread>, Fatal> {
        let key = self.find_inbox(tenant, user, Need::Threads)?;
        Ok(self.users.get(key).expect("it was found").threads.list())
    }

    /// Answers [`FindReply`] for a present member.
    ///
    /// # Errors
    /// [`Fatal`] if the state store cannot be read.
    pub fn read_reply(
        &mut self,
        member: MemberNo,
        &FindReply { channel: id, first, through }: &FindReply,
    ) -> Result<Mark, Fatal> {
        let key = self.find_channel(&id)?.expect("the caller read the channel before");
        let replica = self.shard(ShardId::of_channel(&id, self.shard_count())).replica;
        let channel = self.channels.get(key).expect("it was found");
        let found = channel.newest_reply(&self.state, replica, first, through)?;
        let floor = channel.visible((&self.state, replica), member)?.floor;
        let found = found.filter(|reply| reply.seq >= floor);
        Ok(found.unwrap_or(Mark { seq: through.min(channel.head), messages: 0 }))
    }
}
