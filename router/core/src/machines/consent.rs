//! Requests, contacts and blocks at apply ([decision 0077](../../../../docs/decisions/0077-chats-need-consent.md)).
//!
//! ```text
//!   channel's shard                                        user's shard
//!   CREATE, JOIN ─► invited ─► inbox update, "added by" ─► blocked? contact? ─► hidden, chat or request
//!   ACCEPTED or LEFT ◄──────── reply ◄──────────────────── at once, by FLAG, by a block, or by eviction
//! ```

use throng_base::Key;
use throng_storage_core::state::{StateRead, Table};
use throng_wire::cause::Cause;
use throng_wire::frame::{Consent, SyncEntry};
use throng_wire::ids::{ChannelId, ServerTs, ShardId, Tenant, UserId};
use throng_wire::link::PeopleList;
use throng_wire::peer::{Decision, InboxRow, Subject};

use super::{Effects, Machines};
use crate::channel::{Channel, Disk};
use crate::entry::SetListed;
use crate::fatal::Fatal;
use crate::outcome::Outcome;
use crate::state::keys;
use crate::user::Need;
use crate::user::People;

impl<S: StateRead> Machines<S> {
    /// Applies the decisions that this shard enforces.
    pub(super) fn decisions(
        &mut self,
        shard: ShardId,
        ts: ServerTs,
        decisions: &[Decision],
        effects: &mut impl Effects,
    ) -> Result<Outcome, Fatal> {
        let limits = self.shard(shard).limits.unwrap_or_default();
        let shards = self.shard_count();
        for decision in decisions.iter().filter(|decision| decision.dest(shards) == shard) {
            let reply = |channel: &mut Channel, disk: Disk<'_>| {
                channel.reply(disk, ts, &limits, decision).map(|()| Outcome::Done)
            };
            match decision.subject {
                Subject::Invitation => {
                    _ = self.change(shard, (decision.channel, decision.tenant), effects, reply)?
                }
                Subject::Messages => self.block_messages(decision)?,
                Subject::Devices => self.change_devices(shard, ts, decision, effects)?,
                Subject::Watching => self.block_watching(shard, decision, effects)?,
            }
        }
        Ok(Outcome::Done)
    }

    /// Clears decisions that another shard has applied.
    pub(super) fn decisions_stored(&mut self, shard: ShardId, decisions: &[Decision]) -> Outcome {
        let shards = self.shard_count();
        let unsent = &mut self.shards[shard.0 as usize].outbox.decisions;
        decisions.iter().for_each(|decision| unsent.clear(shards, decision));
        self.flush.add(decisions.len(), decisions.len() * 64);
        Outcome::Done
    }

    /// Replies to an inbox update if the channel does not reflect the user's decision yet, and declines a request if the
    /// user has too many.
    pub(super) fn reply_to_update(
        &mut self,
        shard: ShardId,
        user: Key,
        row: &InboxRow,
        effects: &mut impl Effects,
    ) {
        let found = self.users.get(user).expect("the caller found it");
        let is_invited = row.joined.is_some_and(|joined| joined.admission.is_invited());
        let reply = found.reply(row.channel).filter(|reply| is_invited || !reply.is_accepted);
        let excess = found.excess_request();
        self.queue_decisions(shard, reply);
        if let Some(channel) = excess {
            self.answer_request(shard, user, channel, false, effects);
        }
    }

    /// Accepts or declines a request (SPEC W-CON-4).
    pub(super) fn answer_request(
        &mut self,
        shard: ShardId,
        user: Key,
        channel: ChannelId,
        is_accepted: bool,
        effects: &mut impl Effects,
    ) -> Outcome {
        let found = self.users.get_mut(user).expect("the caller found it");
        let Some(entry) = found.answer_request(channel, is_accepted) else {
            let is_answered = |entry: SyncEntry| entry.consent != Consent::Request || !is_accepted;
            return match found.entry(channel).is_some_and(is_answered) {
                true => Outcome::Flagged,
                false => Outcome::Refused(Cause::NotInInbox),
            };
        };
        let whose = (found.tenant, found.id);
        let reply = found.reply(channel);
        effects.read(shard, whose, &entry);
        effects.advanced(whose, channel, found.progress(&channel));
        self.queue_decisions(shard, reply);
        self.users.changed(user);
        self.flush.add(2, 160);
        Outcome::Flagged
    }

    pub(super) fn queue_decisions(&mut self, shard: ShardId, decisions: impl IntoIterator<Item = Decision>) {
        let shards = self.shard_count();
        for decision in decisions {
            self.shards[shard.0 as usize].outbox.mark_decision(shards, decision);
            self.flush.add(1, 80);
        }
    }

    /// Changes a user's contacts or blocks. A block declines the open requests of that person, and a new contact's
    /// request for a direct chat is accepted.
    pub(super) fn set_listed(
        &mut self,
        shard: ShardId,
        change: &SetListed,
        effects: &mut impl Effects,
    ) -> Result<Outcome, Fatal> {
        let &SetListed { tenant, user, list, other, is_listed } = change;
        let blocks_self = list == PeopleList::Blocked && user == other;
        if ShardId::of_user(&user, self.shard_count()) != shard || other == UserId::NIL || blocks_self {
            return Ok(Outcome::Refused(Cause::BlocksSelf));
        }
        let key = self.find_inbox(tenant, &user, Need::Requests)?;
        let found = self.users.get_mut(key).expect("it was found");
        if found.people.has(list, &other) == is_listed {
            return Ok(Outcome::Flagged);
        }
        if !found.people.toggle(list, other) {
            return Ok(Outcome::Refused(Cause::PeopleList));
        }
        let mut requests = if is_listed { found.requests_of(&other) } else { Vec::new() };
        requests.retain(|channel| {
            list == PeopleList::Blocked || ChannelId::of_pair(tenant, user, other).contains(channel)
        });
        self.flush.add(2, 120 + found.people.bytes());
        self.users.changed(key);
        if list == PeopleList::Blocked {
            self.queue_decisions(shard, Decision::of_block(tenant, user, other, is_listed));
        }
        for channel in requests {
            self.answer_request(shard, key, channel, list == PeopleList::Contacts, effects);
        }
        Ok(Outcome::Flagged)
    }

    /// A user's contacts, or the people whom the user has blocked.
    ///
    /// # Errors
    /// [`Fatal`] if the state store cannot be read.
    pub fn read_people(
        &mut self,
        tenant: Tenant,
        user: &UserId,
        list: PeopleList,
    ) -> Result<Vec<UserId>, Fatal> {
        let key = self.find_user(tenant, user)?;
        Ok(self.users.get(key).expect("it was found").people.all(list).to_vec())
    }

    /// Whether a user has blocked another. This loads no user.
    pub(crate) fn has_blocked(&self, tenant: Tenant, user: &UserId, other: &UserId) -> Result<bool, Fatal> {
        if let Some(user) = self.users.peek(&(tenant, *user)) {
            return Ok(user.has_blocked(other));
        }
        let replica = self.shard(ShardId::of_user(user, self.shard_count())).replica;
        let row = self.state.get(Table::Objects, &keys::people(replica, tenant, user))?;
        let people = row.map(|row| People::decode(&row)).transpose()?;
        Ok(people.is_some_and(|people| people.blocks(other)))
    }

    /// A user's open requests, newest first.
    ///
    /// # Errors
    /// [`Fatal`] if the state store cannot be read.
    pub fn read_requests(&mut self, tenant: Tenant, user: &UserId) -> Result<Vec<SyncEntry>, Fatal> {
        let key = self.find_inbox(tenant, user, Need::Requests)?;
        Ok(self.users.get(key).expect("it was found").requests())
    }
}
