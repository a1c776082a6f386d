//! Push notifications on leading nodes: decides who has to be notified, and closes what was sent
//! ([decision 0055](../../../../docs/decisions/0055-notifications-are-unread-rows.md)).

use throng_base::Instant;
use throng_storage_core::state::StateRead;
use throng_wire::frame::PresenceStatus;
use throng_wire::ids::{ServerTs, ShardId, Tenant, UserId};
use throng_wire::push::{PushKey, PushNotice, PushReport};

use super::Router;
use super::queue::Waiter;
use crate::entry::{PushGone, Pushed};
use crate::fatal::Fatal;
use crate::limits::{PUSH_AGE_MAX_MS, PUSH_WAITS_PER_TURN, PUSHED_PER_TURN};
use crate::user::open_notifications::Open;

impl<S: StateRead> Router<S> {
    /// Handles a report of the push service about a notice from [`super::Output::Push`].
    pub fn handle_push(&mut self, now: Instant, report: PushReport) {
        self.advance(now);
        match report {
            PushReport::Finished { key, seq } => self.outputs.push.finish(key, seq),
            PushReport::Busy { key } => self.outputs.push.logged(key),
            PushReport::Postponed { key, seq } => {
                let shard = ShardId::of_user(&key.user, self.config.shards);
                self.outputs.push.postpone(now, shard, key, seq);
            }
            PushReport::Gone { tenant, user, device, address } => {
                let shard = ShardId::of_user(&user, self.config.shards);
                // If the command is lost, the next notification finds out again.
                if !self.is_stopped && self.serves(shard) && self.desk(shard).has_room() {
                    let gone = PushGone { tenant, user, device, address };
                    self.push(shard, Waiter::NoOne, |entry| entry.push_gone(&gone));
                }
            }
        }
    }

    /// Checks the next users, unless the node is busy with messages.
    pub(super) fn push_due(&mut self, is_busy: bool) -> Result<(), Fatal> {
        while let Some(shard) = self.outputs.push.take_scan(self.now) {
            let users = self.machines.users_to_notify(shard);
            self.outputs.push.check_all(users);
        }
        let Some(users) = self.outputs.push.take_checks(self.now) else { return Ok(()) };
        for who in users {
            match is_busy {
                true => self.outputs.push.check_all([who].into()),
                false => self.notify_if_away(who)?,
            }
        }
        if !is_busy {
            self.notify_overdue()?;
        }
        self.close_finished();
        Ok(())
    }

    /// Notifies a user who is away of what no device has acknowledged. The devices of other users get time for that.
    fn notify_if_away(&mut self, who: (Tenant, UserId)) -> Result<(), Fatal> {
        let Some(presence) = self.outputs.presence_of(who) else { return Ok(()) };
        let is_away = presence.status == PresenceStatus::Offline;
        let shard = ShardId::of_user(&who.1, self.config.shards);
        for (key, open) in self.machines.open_notifications(who) {
            if !self.outputs.push.is_new(&key, open.seq) {
                continue;
            }
            let is_acknowledged = self.machines.acknowledged(&key)? >= open.seq;
            match (is_away, is_acknowledged) {
                (true, false) => self.send_notification(key, open)?,
                (true, true) => {
                    self.outputs.push.sending(key, open.seq);
                    self.outputs.push.finish(key, open.seq);
                }
                (false, false) => self.outputs.push.await_ack(self.now, shard, key, open.seq),
                (false, true) => {} // a read mark closes it without another command
            }
        }
        Ok(())
    }

    /// Notifies users of messages that no device has acknowledged in time, whatever their presence is.
    fn notify_overdue(&mut self) -> Result<(), Fatal> {
        for _ in 0..PUSH_WAITS_PER_TURN {
            let Some((key, seq)) = self.outputs.push.next_overdue(self.now) else { break };
            if let Some(open) = self.machines.open_notification(&key)
                && self.outputs.push.is_new(&key, open.seq)
                && self.machines.acknowledged(&key)? < seq
            {
                self.send_notification(key, open)?;
            }
        }
        Ok(())
    }

    /// Passes a notification to the push service, unless it is too old.
    fn send_notification(&mut self, key: PushKey, open: Open) -> Result<(), Fatal> {
        self.outputs.push.sending(key, open.seq);
        if is_old(open.since, self.wall) {
            self.outputs.push.give_up(key, open.seq);
        } else {
            let devices = self.machines.push_devices((key.tenant, key.user))?;
            self.outputs.notify_push(PushNotice::Due { key, seq: open.seq, devices });
        }
        Ok(())
    }

    /// Closes notifications that were sent, so that no later leader sends them again.
    fn close_finished(&mut self) {
        for _ in 0..PUSHED_PER_TURN {
            let Some((key, seq)) = self.outputs.push.next_finished() else { return };
            let shard = ShardId::of_user(&key.user, self.config.shards);
            if !self.desk(shard).has_room() {
                return self.outputs.push.not_logged(key);
            }
            self.push(shard, Waiter::Pushed { key }, |entry| entry.pushed(&Pushed { key, seq }));
        }
    }
}

/// Whether a message is too old for a notification. The push service gives up after a day, but begins again if the
/// notification was postponed.
fn is_old(since: ServerTs, now: ServerTs) -> bool {
    since.0 + PUSH_AGE_MAX_MS < now.0
}
