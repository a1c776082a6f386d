//! Push notifications and badges on the leaders of the users' shards
//! ([decision 0055](../../../../docs/decisions/0055-notifications-are-unread-rows.md)). All of it is soft state: a new
//! leader finds the open notifications in its shards (`user/open_notifications.rs`) and sends them again.
//!
//! ```text
//!   message to an away user ─► check ─► Due ─► push service ─► finished ─► log ─► closed
//!   user goes offline ───────────┤       └──── Cancelled, if the user reads the channel in the meantime
//!   no acknowledgement in 10 s ──┘
//! ```
//!
//! The removal of a notification that apps show takes the same way, whether the user is away or not.

mod badges;
mod refusals;

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use throng_base::Instant;
use throng_storage_core::state::StateRead;
use throng_wire::frame::PresenceStatus;
use throng_wire::ids::{ChannelId, DeviceId, Seq, ShardId};
use throng_wire::push::{PushKey, PushNotice, PushReport};

use crate::context::{Context, Who};
use crate::entry::{PushGone, Pushed};
use crate::fatal::Fatal;
use crate::limits::{
    PUSH_ACK_WAIT, PUSH_AGE_MAX_MS, PUSH_CHECKS, PUSH_CHECKS_MAX, PUSH_FLIGHTS_MAX, PUSH_PACE,
    PUSH_POSTPONED, PUSH_SHOWN_MAX, PUSH_WAITS_MAX, PUSH_WAITS_PER_TURN, PUSHED_PER_TURN,
};
use crate::presence::Presence;
use crate::user::open_notifications::Open;
use badges::Badges;
use refusals::Refusals;

#[derive(Debug)]
pub(crate) enum Output {
    /// Pass this to the push service.
    Notice(PushNotice),
    /// Propose this command, so that no later leader sends the notification again. Report the result to
    /// [`Notifications::handle_closed`] or [`Notifications::handle_not_closed`].
    Close(Pushed),
    /// Propose this command if the shard has room. If it is lost, the next notification finds out again.
    EndSubscription(PushGone),
    /// Hint to the sessions of a user that a large channel has moved.
    Badge { who: Who, channel: ChannelId },
}

#[derive(Debug, Default)]
pub(crate) struct Notifications {
    /// Whether this node has a push service.
    is_on: bool,
    /// Users who may have to be notified.
    checks: BTreeSet<Who>,
    /// Messages that devices have to acknowledge, in the order of their deadlines. At most [`PUSH_WAITS_MAX`].
    waits: VecDeque<(Instant, PushKey, Seq)>,
    /// Shards in which all users are checked, and when.
    scans: BTreeSet<(Instant, ShardId)>,
    /// When the next users are checked.
    turn_at: Instant,
    /// Notifications that are being sent, or closed. At most [`PUSH_FLIGHTS_MAX`], and those of one user.
    sending: BTreeMap<PushKey, Sending>,
    /// Those that have to be closed in the log.
    finished: BTreeSet<PushKey>,
    /// Number of notifications for which a shard had no room, or that were too old.
    dropped: u64,
    badges: Badges,
    refusals: Refusals,
    outputs: VecDeque<Output>,
}

#[derive(Clone, Copy, Debug)]
struct Sending {
    seq: Seq,
    is_removal: bool,
    /// Whether an app may have got the notification.
    is_shown: bool,
    is_finished: bool,
}

impl Notifications {
    pub(crate) fn new(is_on: bool) -> Self {
        Self { is_on, ..Self::default() }
    }

    /// Checks all users of a shard that this node begins to serve, once their presence is known.
    pub(crate) fn handle_shard_gained(&mut self, known_from: Instant, shard: ShardId) {
        if self.is_on {
            self.scans.insert((known_from, shard));
        }
    }

    pub(crate) fn handle_shard_lost(&mut self, cx: &Context<'_, impl StateRead>, shard: ShardId) {
        self.scans.retain(|(_, other)| *other != shard);
        self.checks.retain(|(_, user)| cx.user_shard(user) != shard);
        self.refusals.retain(|(_, user)| cx.user_shard(&user) != shard);
        self.waits.retain(|(_, key, _)| cx.user_shard(&key.user) != shard);
        let keys: Vec<_> =
            self.sending.keys().copied().filter(|key| cx.user_shard(&key.user) == shard).collect();
        keys.into_iter().for_each(|key| self.forget(key));
    }

    /// A user with push subscriptions has a new message. `is_open` is false if the shard had no room for the notification.
    pub(crate) fn handle_unread(
        &mut self,
        now: Instant,
        presence: &Presence,
        shard: ShardId,
        (key, seq): (PushKey, Seq),
        is_open: bool,
    ) {
        let who = (key.tenant, key.user);
        self.dropped += u64::from(!is_open);
        match presence.status(now, who) {
            Some(PresenceStatus::Offline) => self.handle_offline(now, shard, who),
            Some(_) => self.await_ack(now, shard, key, seq),
            None => {}
        }
    }

    /// Checks a user who is offline at the next turn. If there are too many, all users of the shard are checked.
    pub(crate) fn handle_offline(&mut self, now: Instant, shard: ShardId, who: Who) {
        if !self.is_on {
            return;
        }
        match self.checks.len() < PUSH_CHECKS_MAX {
            true => drop(self.checks.insert(who)),
            false => drop(self.scans.insert((now + PUSH_PACE, shard))),
        }
    }

    /// A call rings. Its open notification goes to all devices at once, even if one of them has a session.
    pub(crate) fn handle_ring(
        &mut self,
        cx: &mut Context<'_, impl StateRead>,
        key: PushKey,
        call: Seq,
    ) -> Result<(), Fatal> {
        let open = cx.machines.open_notification(&key).filter(|open| !open.is_removal && open.seq >= call);
        match open.filter(|open| self.is_on && self.has_room() && self.is_new(&key, *open)) {
            Some(open) => self.send(cx, key, open),
            None => Ok(()),
        }
    }

    /// The apps of a user have to remove a notification.
    pub(crate) fn handle_removal(&mut self, now: Instant, shard: ShardId, key: PushKey, is_open: bool) {
        self.dropped += u64::from(!is_open);
        self.handle_offline(now, shard, (key.tenant, key.user));
    }

    /// Stops a notification that is no longer needed. If an app may have it already, the log must record that.
    pub(crate) fn handle_cancelled(&mut self, key: PushKey) {
        match self.sending.get(&key) {
            Some(Sending { is_shown: true, is_finished: true, .. }) => {}
            Some(Sending { is_shown: true, .. }) => {
                self.outputs.push_back(Output::Notice(PushNotice::Cancelled { key }));
                self.finish(key);
            }
            Some(_) | None => self.forget(key),
        }
    }

    fn forget(&mut self, key: PushKey) {
        self.finished.remove(&key);
        if self.sending.remove(&key).is_some_and(|sending| !sending.is_finished) {
            self.outputs.push_back(Output::Notice(PushNotice::Cancelled { key }));
        }
    }

    /// Takes back what the push service has not finished, because another one takes its place.
    pub(crate) fn handle_replaced(&mut self) {
        for (key, _) in self.sending.extract_if(.., |_, sending| !sending.is_finished) {
            self.outputs.push_back(Output::Notice(PushNotice::Cancelled { key }));
            self.checks.insert((key.tenant, key.user));
        }
    }

    /// Stops notifications to devices that were logged out.
    pub(crate) fn handle_logged_out(&mut self, (tenant, user): Who, devices: &[DeviceId]) {
        if self.sending_to((tenant, user)).next().is_some() {
            self.outputs.push_back(Output::Notice(PushNotice::Ended {
                tenant,
                user,
                devices: devices.to_vec(),
            }));
        }
    }

    /// Handles a report of the push service. An outdated one has no effect.
    pub(crate) fn handle_report(&mut self, cx: &Context<'_, impl StateRead>, report: PushReport) {
        let is_current = |key, seq| self.sending.get(&key).is_some_and(|sending| sending.seq == seq);
        match report {
            PushReport::Finished { key, seq } if is_current(key, seq) => self.finish(key),
            // All users of the shard are checked later, unless they are anyway.
            PushReport::Postponed { key, seq } if is_current(key, seq) => {
                self.sending.remove(&key);
                let shard = cx.user_shard(&key.user);
                if !self.scans.iter().any(|(_, other)| *other == shard) {
                    self.scans.insert((cx.now + PUSH_POSTPONED, shard));
                }
            }
            PushReport::Finished { .. } | PushReport::Postponed { .. } => {}
            PushReport::Busy { key } => self.handle_closed(key),
            PushReport::Gone { tenant, user, device, address } => {
                self.outputs.push_back(Output::EndSubscription(PushGone { tenant, user, device, address }));
            }
            PushReport::Refused { tenant, user, device, address } => {
                self.refusals.insert((tenant, user), device, address);
            }
        }
    }

    /// Whether the provider has refused the latest notification to this subscription.
    pub(crate) fn is_refused(&self, who: Who, device: DeviceId, address: &str) -> bool {
        self.refusals.contains(who, device, address)
    }

    /// A notification is closed, or the push service had no room for it. If a newer message has arrived, it is next.
    pub(crate) fn handle_closed(&mut self, key: PushKey) {
        if self.sending.remove(&key).is_some() {
            self.checks.insert((key.tenant, key.user));
        }
    }

    /// The command that closes a notification was not applied.
    pub(crate) fn handle_not_closed(&mut self, key: PushKey) {
        if self.sending.contains_key(&key) {
            self.finished.insert(key);
        }
    }

    /// Checks the next users, unless the node is busy with messages, and closes what was sent.
    pub(crate) fn handle_timeout(
        &mut self,
        cx: &mut Context<'_, impl StateRead>,
        presence: &Presence,
    ) -> Result<(), Fatal> {
        self.send_badges(cx.now);
        while let Some(&(at, shard)) = self.scans.first().filter(|(at, _)| *at <= cx.now) {
            self.scans.remove(&(at, shard));
            self.checks.extend(cx.machines.users_to_notify(shard));
        }
        if self.next_turn().is_none_or(|at| at > cx.now) {
            return Ok(());
        }
        self.turn_at = cx.now + PUSH_PACE;
        if !cx.is_busy {
            for _ in 0..if self.has_room() { PUSH_CHECKS } else { 0 } {
                let Some(who) = self.checks.pop_first() else { break };
                self.notify_if_away(cx, presence, who)?;
            }
            self.notify_overdue(cx)?;
        }
        for key in core::iter::from_fn(|| self.finished.pop_first()).take(PUSHED_PER_TURN) {
            self.outputs.extend(self.sending.get(&key).map(
                |&Sending { seq, is_removal, is_shown, .. }| {
                    Output::Close(Pushed { key, seq, is_removal, is_shown })
                },
            ));
        }
        Ok(())
    }

    pub(crate) fn poll_timeout(&self) -> Option<Instant> {
        let scan = self.scans.first().map(|&(at, _)| at);
        [self.next_turn(), scan, self.badges.poll_timeout()].into_iter().flatten().min()
    }

    pub(crate) fn poll_output(&mut self) -> Option<Output> {
        self.outputs.pop_front()
    }

    /// Number of notifications for which a shard had no room, or that were too old.
    pub(crate) fn dropped(&self) -> u64 {
        self.dropped
    }

    fn next_turn(&self) -> Option<Instant> {
        let is_waiting = !self.checks.is_empty() || !self.finished.is_empty();
        is_waiting
            .then_some(self.turn_at)
            .or_else(|| self.waits.front().map(|&(at, ..)| at.max(self.turn_at)))
    }

    fn has_room(&self) -> bool {
        self.sending.len() < PUSH_FLIGHTS_MAX
    }

    /// Starts the time in which a device has to acknowledge a message. If too many wait, the shard is checked later.
    fn await_ack(&mut self, now: Instant, shard: ShardId, key: PushKey, seq: Seq) {
        if !self.is_on {
            return;
        }
        let until = now + PUSH_ACK_WAIT;
        if self.waits.len() < PUSH_WAITS_MAX {
            self.waits.push_back((until, key, seq));
        } else if !self.scans.iter().any(|&(at, other)| other == shard && at <= until) {
            self.scans.insert((until, shard));
        }
    }

    /// Notifies a user who is away of what no device has acknowledged. The devices of other users get time for that.
    fn notify_if_away(
        &mut self,
        cx: &mut Context<'_, impl StateRead>,
        presence: &Presence,
        who: Who,
    ) -> Result<(), Fatal> {
        let Some(status) = presence.status(cx.now, who) else { return Ok(()) };
        let is_away = status == PresenceStatus::Offline;
        let shard = cx.user_shard(&who.1);
        for (key, open) in cx.machines.open_notifications(who) {
            if !self.is_new(&key, open) {
                continue;
            }
            let is_acknowledged = cx.machines.acknowledged(&key)? >= open.seq;
            match (is_away, is_acknowledged) {
                _ if open.is_removal => self.send(cx, key, open)?,
                (true, false) => self.send(cx, key, open)?,
                (true, true) => self.skip(key, open),
                (false, false) => self.await_ack(cx.now, shard, key, open.seq),
                (false, true) => {} // a read mark closes it without another command
            }
        }
        Ok(())
    }

    /// Notifies users of messages that no device has acknowledged in time, whatever their presence is.
    fn notify_overdue(&mut self, cx: &mut Context<'_, impl StateRead>) -> Result<(), Fatal> {
        for _ in 0..PUSH_WAITS_PER_TURN {
            let has_room = self.has_room();
            let Some((_, key, seq)) = self.waits.pop_front_if(|(until, ..)| has_room && *until <= cx.now)
            else {
                break;
            };
            if let Some(open) = cx.machines.open_notification(&key)
                && self.is_new(&key, open)
                && cx.machines.acknowledged(&key)? < seq
            {
                self.send(cx, key, open)?;
            }
        }
        Ok(())
    }

    /// Whether a message has to be passed on, because neither it nor a newer one is being sent.
    fn is_new(&self, key: &PushKey, open: Open) -> bool {
        self.sending.get(key).is_none_or(|sending| {
            (sending.seq, sending.is_removal) < (open.seq, open.is_removal) && !sending.is_finished
        })
    }

    /// Passes a notification to the push service, unless it is too old. The service gives up after a day, but would begin
    /// again if the notification was postponed.
    fn send(&mut self, cx: &mut Context<'_, impl StateRead>, key: PushKey, open: Open) -> Result<(), Fatal> {
        if open.since.0 + PUSH_AGE_MAX_MS < cx.wall.0 {
            self.dropped += 1;
            self.skip(key, open);
            return Ok(());
        }
        let who = (key.tenant, key.user);
        let Open { seq, is_removal, .. } = open;
        let push = cx.machines.push_devices(who)?;
        let devices: Vec<_> =
            push.all().iter().filter(|(_, to)| !is_removal || to.is_app()).cloned().collect();
        for (device, _) in &devices {
            self.refusals.remove(who, *device);
        }
        let is_shown = !is_removal && devices.iter().any(|(_, to)| to.is_app());
        self.sending.insert(key, Sending { seq, is_removal, is_shown, is_finished: false });
        let in_flight = self.sending_to(who).filter(|(_, sending)| sending.is_shown);
        let shown: BTreeSet<_> = in_flight.map(|(key, _)| key.channel).chain(push.shown()).collect();
        let badge = shown.len().min(PUSH_SHOWN_MAX) as u32;
        self.outputs.push_back(Output::Notice(PushNotice::Due { key, seq, is_removal, badge, devices }));
        Ok(())
    }

    fn sending_to(&self, (tenant, user): Who) -> impl Iterator<Item = (&PushKey, &Sending)> {
        let at = |channel| PushKey { tenant, user, channel: ChannelId(channel) };
        self.sending.range(at([0; 16])..=at([0xff; 16]))
    }

    /// Closes a notification without sending it. An older one of the channel may be in flight.
    fn skip(&mut self, key: PushKey, Open { seq, is_removal, .. }: Open) {
        let is_shown = self.sending.get(&key).is_some_and(|older| older.is_shown);
        self.sending.insert(key, Sending { seq, is_removal, is_shown, is_finished: true });
        self.finished.insert(key);
    }

    /// Marks a notification that was sent or given up for closing.
    fn finish(&mut self, key: PushKey) {
        if let Some(sending) = self.sending.get_mut(&key).filter(|sending| !sending.is_finished) {
            sending.is_finished = true;
            self.finished.insert(key);
        }
    }
}
