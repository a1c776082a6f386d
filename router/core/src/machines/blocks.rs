//! The copies of a block: in the direct channel, where sends are checked, and at the shard of the blocked user, where
//! watch lists are checked ([decision 0077](../../../../docs/decisions/0077-chats-need-consent.md)).

use throng_storage_core::state::StateRead;
use throng_wire::ids::{ChannelId, ShardId, Tenant, UserId};
use throng_wire::link::PeopleList;
use throng_wire::peer::Decision;

use super::{Effects, Machines};
use crate::channel::Channel;
use crate::fatal::Fatal;
use crate::user::Blockers;
use crate::user::Need;

impl<S: StateRead> Machines<S> {
    /// Stores or removes the channel's copy. A channel that does not exist yet is reserved, so that it remembers the block.
    pub(super) fn block_messages(&mut self, decision: &Decision) -> Result<(), Fatal> {
        let &Decision { tenant, user, channel: id, other, is_accepted, .. } = decision;
        if user == other || !ChannelId::of_pair(tenant, user, other).contains(&id) {
            return Ok(());
        }
        let key = match self.find_channel(&id)? {
            Some(key) => key,
            None if is_accepted => return Ok(()), // there is nothing to lift
            None => {
                let reserved = Channel::reserved(id, tenant, self.keyed, self.shard_count());
                self.channels.insert(id, reserved)
            }
        };
        if self.channels.get_mut(key).expect("it was found").block(user, !is_accepted)
            && self.channels.changed(key)
        {
            self.flush.add(1, 200);
        }
        Ok(())
    }

    /// Stores or removes the copy of the blocked user.
    pub(super) fn block_watching(
        &mut self,
        shard: ShardId,
        decision: &Decision,
        effects: &mut impl Effects,
    ) -> Result<(), Fatal> {
        let &Decision { tenant, user: blocker, other: blocked, is_accepted, .. } = decision;
        let key = self.find_inbox(tenant, &blocked, Need::Blocker)?;
        let found = self.users.get_mut(key).expect("it was found");
        if is_accepted && !found.blockers.all().contains(&blocker) {
            return Ok(()); // the id may be made up, so it must not get a row
        }
        found.set_blocker(blocker, !is_accepted);
        self.flush.add(2, 120 + found.blockers.bytes());
        effects.blocked(shard, (tenant, blocked), found.blockers.all());
        self.users.changed(key);
        Ok(())
    }

    /// Whether a copy of a user's block, or of its end, is still in the outbox.
    pub(crate) fn is_block_pending(&self, tenant: Tenant, user: UserId, other: UserId) -> bool {
        let shards = self.shard_count();
        let unsent = &self.shard(ShardId::of_user(&user, shards)).outbox.decisions;
        Decision::of_block(tenant, user, other, true).iter().any(|copy| unsent.has(shards, copy))
    }

    /// Whether a block is new and the blocker's inbox has no direct channel with that person, so that it may reserve one.
    pub(crate) fn blocks_stranger(
        &mut self,
        tenant: Tenant,
        user: UserId,
        other: UserId,
    ) -> Result<bool, Fatal> {
        let direct = ChannelId::direct_in(tenant, user, other);
        let key = self.find_inbox(tenant, &user, Need::Row(direct))?;
        let found = self.users.get(key).expect("it was found");
        Ok(!found.people.has(PeopleList::Blocked, &other) && found.consent(direct).is_none())
    }

    /// The users who have blocked a user.
    pub(crate) fn blockers(&mut self, tenant: Tenant, user: &UserId) -> Result<&Blockers, Fatal> {
        let key = self.find_user(tenant, user)?;
        Ok(&self.users.get(key).expect("it was found").blockers)
    }
}
