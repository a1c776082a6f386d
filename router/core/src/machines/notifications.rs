//! Push subscriptions and open notifications of users.

use std::collections::BTreeSet;

use throng_storage_core::state::StateRead;
use throng_wire::cause::Cause;
use throng_wire::frame::Mark;
use throng_wire::ids::{ChannelId, Seq, ServerTs, ShardId, Tenant, UserId};
use throng_wire::peer::{InboxRow, OwnRun};
use throng_wire::push::PushKey;

use super::{Effects, Machines};
use crate::entry::{Push, PushGone, Pushed, Quiet};
use crate::fatal::Fatal;
use crate::outcome::Outcome;
use crate::user::open_notifications::Open;
use crate::user::{Need, PushDevices, User};

/// How a move has changed the number of unread messages that notify a user (`User::notable`).
pub(super) struct Unread<'a> {
    /// Where the row was before the move.
    from: Mark,
    before: u64,
    now: u64,
    /// The messages that do not count.
    silent: &'a [OwnRun],
}

impl<'a> Unread<'a> {
    /// Counts after a move. `before` has the position of the row and the number from before it.
    pub(super) fn new(
        user: &User,
        channel: ChannelId,
        ts: ServerTs,
        (from, before): (Mark, u64),
        silent: &'a [OwnRun],
    ) -> Self {
        Self { from, before, now: user.notable(channel, ts, silent), silent }
    }
}

impl<S: StateRead> Machines<S> {
    /// Opens or closes the notification of a user whose inbox row has moved.
    pub(super) fn note_unread(
        &mut self,
        shard: ShardId,
        ts: ServerTs,
        row: &InboxRow,
        &Unread { from, before, now, silent }: &Unread<'_>,
        effects: &mut impl Effects,
    ) -> Result<(), Fatal> {
        let &InboxRow { tenant, user, channel, head, has_left, .. } = row;
        let key = PushKey { tenant, user, channel };
        let mut open = self.shard(shard).pushes.get(&key);
        let removal = open.take_if(|open| open.is_removal);
        if has_left || now == 0 {
            self.close_notification(shard, key, effects);
            self.remove_if_read(shard, ts, key, silent, effects)?;
        } else if now > before {
            if let Some(removal) = removal {
                self.note_shown(key, removal.seq)?; // the new notification takes its place, but may never be sent
            }
            let from = open.map_or(from, |open| open.from);
            let is_open = self.shards[shard.0 as usize]
                .pushes
                .add(key, Open { from, seq: head, since: ts, is_removal: false });
            self.flush.add(1, 80);
            effects.unread(shard, key, head, is_open);
        } else if let Some(open) = open.filter(|_| !silent.is_empty()) {
            // Older unread messages were notified already, so they do not keep it open (SPEC W-MEN-2).
            let user = self.users.peek(&(tenant, user)).expect("its row has just moved");
            if user.notable_after(channel, open.from, ts, silent) == 0 {
                self.close_notification(shard, key, effects);
            }
        }
        Ok(())
    }

    /// Ends the notification of a user who has read or muted the channel, or may not see it any more.
    pub(super) fn end_notification(
        &mut self,
        shard: ShardId,
        ts: ServerTs,
        key: PushKey,
        effects: &mut impl Effects,
    ) -> Result<(), Fatal> {
        self.close_notification(shard, key, effects);
        self.remove_if_read(shard, ts, key, &[], effects)
    }

    /// Opens a removal if apps show a notification that is no longer of use.
    fn remove_if_read(
        &mut self,
        shard: ShardId,
        ts: ServerTs,
        key: PushKey,
        silent: &[OwnRun],
        effects: &mut impl Effects,
    ) -> Result<(), Fatal> {
        let found = self.find_inbox(key.tenant, &key.user, Need::Row(key.channel))?;
        let user = self.users.get_mut(found).expect("it was found");
        if !user.has_notable(key.channel, ts, silent)
            && let Some(seq) = user.push.take_shown(key.channel)
        {
            self.users.changed(found);
            self.flush.add(3, 680);
            let removal = Open { from: Mark::default(), seq, since: ts, is_removal: true };
            let is_open = self.shards[shard.0 as usize].pushes.add(key, removal);
            effects.removal(shard, key, is_open);
        }
        Ok(())
    }

    fn note_shown(&mut self, key: PushKey, seq: Seq) -> Result<(), Fatal> {
        let found = self.find_user(key.tenant, &key.user)?;
        let push = &mut self.users.get_mut(found).expect("it was found").push;
        if !push.is_empty() {
            push.show(key.channel, seq);
            self.users.changed(found);
            self.flush.add(2, 600);
        }
        Ok(())
    }

    /// A removal stays open.
    fn close_notification(&mut self, shard: ShardId, key: PushKey, effects: &mut impl Effects) {
        let queue = &mut self.shards[shard.0 as usize].pushes;
        if queue.get(&key).is_some_and(|open| !open.is_removal) && queue.remove(&key) {
            self.flush.add(1, 40);
            effects.nothing_unread(shard, key);
        }
    }

    /// Closes all notifications of a user who has no push subscription any more.
    pub(super) fn close_unless_subscribed(
        &mut self,
        shard: ShardId,
        who: (Tenant, UserId),
        effects: &mut impl Effects,
    ) -> Result<(), Fatal> {
        let key = self.find_user(who.0, &who.1)?;
        if self.users.get(key).expect("it was found").push.is_empty() {
            self.close_all(shard, who, effects);
        }
        Ok(())
    }

    pub(super) fn close_all(&mut self, shard: ShardId, who: (Tenant, UserId), effects: &mut impl Effects) {
        for (key, _) in self.open_notifications(who) {
            self.close_notification(shard, key, effects);
        }
    }

    /// Begins or ends the quiet time of a user. Notifications that are open when it begins are not sent.
    pub(super) fn quiet(
        &mut self,
        shard: ShardId,
        ts: ServerTs,
        quiet: &Quiet,
        effects: &mut impl Effects,
    ) -> Result<Outcome, Fatal> {
        let &Quiet { tenant, user, until, hours } = quiet;
        if ShardId::of_user(&user, self.shard_count()) == shard {
            let key = self.find_user(tenant, &user)?;
            let found = self.users.get_mut(key).expect("it was found");
            found.quiet_until = until;
            found.hours = hours;
            if self.users.changed(key) {
                self.flush.add(1, 80);
            }
            if ts < until || !hours.contains(ts) {
                self.close_all(shard, (tenant, user), effects);
            }
        }
        Ok(Outcome::Flagged)
    }

    /// Sets or ends the push subscription of a device.
    pub(super) fn set_push(
        &mut self,
        shard: ShardId,
        ts: ServerTs,
        push: Push,
        effects: &mut impl Effects,
    ) -> Result<Outcome, Fatal> {
        let Push { tenant, user: id, device, issued_s, subscription } = push;
        if ShardId::of_user(&id, self.shard_count()) != shard {
            return Ok(Outcome::PushSet);
        }
        let key = self.find_user(tenant, &id)?;
        let user = self.users.get_mut(key).expect("it was found");
        if user.logouts.covers(device, issued_s, ts) {
            return Ok(Outcome::Refused(Cause::LoggedOut));
        }
        user.push.set(device, subscription);
        self.users.changed(key);
        self.flush.add(2, 600);
        self.close_unless_subscribed(shard, (tenant, id), effects)?;
        Ok(Outcome::PushSet)
    }

    /// Ends a subscription that its provider does not know any more.
    pub(super) fn push_gone(
        &mut self,
        shard: ShardId,
        gone: &PushGone,
        effects: &mut impl Effects,
    ) -> Result<Outcome, Fatal> {
        if ShardId::of_user(&gone.user, self.shard_count()) == shard {
            let key = self.find_user(gone.tenant, &gone.user)?;
            self.users.get_mut(key).expect("it was found").push.end(gone.device, &gone.address);
            self.users.changed(key);
            self.flush.add(2, 600);
            self.close_unless_subscribed(shard, (gone.tenant, gone.user), effects)?;
        }
        Ok(Outcome::Done)
    }

    /// Closes notifications that were sent or dropped.
    pub(super) fn pushed(
        &mut self,
        shard: ShardId,
        ts: ServerTs,
        &Pushed { key, seq, is_removal, is_shown }: &Pushed,
        effects: &mut impl Effects,
    ) -> Result<Outcome, Fatal> {
        if self.shards[shard.0 as usize].pushes.sent(&key, seq, is_removal) {
            self.flush.add(1, 40);
        }
        if is_shown && ShardId::of_user(&key.user, self.shard_count()) == shard {
            self.note_shown(key, seq)?;
            self.remove_if_read(shard, ts, key, &[], effects)?;
        }
        Ok(Outcome::Done)
    }

    /// The open notifications of a user.
    pub(crate) fn open_notifications(&self, who: (Tenant, UserId)) -> Vec<(PushKey, Open)> {
        self.shard(ShardId::of_user(&who.1, self.shard_count())).pushes.of(who).collect()
    }

    /// The open notification of a user for one channel.
    pub(crate) fn open_notification(&self, key: &PushKey) -> Option<Open> {
        self.shard(ShardId::of_user(&key.user, self.shard_count())).pushes.get(key)
    }

    /// Whether a notification is open, or may open later for events that devices already have: followers of a large
    /// channel get its events before their shard learns the head.
    pub(crate) fn may_notify(&self, key: &PushKey) -> bool {
        let followers = &self.shard(ShardId::of_user(&key.user, self.shard_count())).followers;
        self.open_notification(key).is_some() || followers.contains(&(key.channel, key.tenant, key.user))
    }

    /// The newest event of a channel that a device of the user has reported as received or read.
    pub(crate) fn acknowledged(&mut self, key: &PushKey) -> Result<Seq, Fatal> {
        let user = self.find_inbox(key.tenant, &key.user, Need::Row(key.channel))?;
        Ok(self.users.get(user).expect("it was found").acknowledged(key.channel))
    }

    /// The users of a shard with open notifications.
    pub(crate) fn users_to_notify(&self, shard: ShardId) -> BTreeSet<(Tenant, UserId)> {
        self.shard(shard).pushes.users()
    }

    /// Number of open notifications in a shard.
    pub fn notifications(&self, shard: ShardId) -> usize {
        self.shard(shard).pushes.len()
    }

    /// The devices of a user that get push notifications.
    pub(crate) fn push_devices(&mut self, (tenant, user): (Tenant, UserId)) -> Result<&PushDevices, Fatal> {
        let key = self.find_user(tenant, &user)?;
        Ok(&self.users.get(key).expect("it was found").push)
    }
}
