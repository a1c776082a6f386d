//! Copies of blocks at the shards of the blocked users, where watch lists are checked
//! ([decision 0056](../../../../docs/decisions/0056-blocks-belong-to-the-direct-channel.md)).

use throng_storage_core::state::StateRead;
use throng_wire::code::Code;
use throng_wire::ids::{ShardId, Tenant, UserId};

use super::{Effects, Machines};
use crate::entry::HidePresence;
use crate::fatal::Fatal;
use crate::outcome::Outcome;
use crate::user::Blockers;

impl<S: StateRead> Machines<S> {
    /// Stores or removes the copy of a block.
    pub(super) fn hide_presence(
        &mut self,
        shard: ShardId,
        choice: &HidePresence,
        effects: &mut impl Effects,
    ) -> Result<Outcome, Fatal> {
        let &HidePresence { tenant, user, blocker, is_hidden } = choice;
        if ShardId::of_user(&user, self.shard_count()) != shard || user == blocker {
            return Ok(Outcome::Refused(Code::NOT_FOUND));
        }
        let key = self.find_user(tenant, &user)?;
        let found = self.users.get_mut(key).expect("it was found");
        if !is_hidden && !found.blockers.all().contains(&blocker) {
            return Ok(Outcome::Blocked); // the id may be made up, so it must not get a row
        }
        found.set_blocker(blocker, is_hidden);
        self.flush.add(2, 120 + found.blockers.bytes());
        effects.blocked(shard, (tenant, user), found.blockers.all());
        self.users.changed(key);
        Ok(Outcome::Blocked)
    }

    /// The users who have blocked a user.
    pub(crate) fn blockers(&mut self, tenant: Tenant, user: &UserId) -> Result<&Blockers, Fatal> {
        let key = self.find_user(tenant, user)?;
        Ok(&self.users.get(key).expect("it was found").blockers)
    }
}
