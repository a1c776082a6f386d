//! Notifications that this node has passed to its push service. All of it is soft state: a new leader finds the open
//! notifications in its shards and sends them again.
//!
//! ```text
//!   message to an away user ─► check ─► Due ─► push service ─► finished ─► log ─► closed
//!   user goes offline ───────────┤       └──── Cancelled, if the user reads the channel in the meantime
//!   no acknowledgement in 10 s ──┘
//! ```

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use throng_base::Instant;
use throng_wire::frame::PresenceStatus;
use throng_wire::ids::{ChannelId, DeviceId, Seq, ShardId};
use throng_wire::push::{PushKey, PushNotice};

use super::presence::Who;
use super::{Output, Outputs};
use crate::limits::{
    PUSH_ACK_WAIT, PUSH_CHECKS, PUSH_CHECKS_MAX, PUSH_FLIGHTS_MAX, PUSH_PACE, PUSH_POSTPONED, PUSH_WAITS_MAX,
};

/// Progress of notifications on this node.
#[derive(Debug, Default)]
pub(in crate::router) struct Pushes {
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
    flights: BTreeMap<PushKey, Flight>,
    /// Those that have to be closed in the log.
    finished: BTreeSet<PushKey>,
    /// Number of notifications for which a shard had no room, or that were too old.
    dropped: u64,
}

#[derive(Clone, Copy, Debug)]
struct Flight {
    seq: Seq,
    is_finished: bool,
}

impl Pushes {
    pub(super) fn new(is_on: bool) -> Self {
        Self { is_on, ..Self::default() }
    }

    /// When something is due.
    pub(super) fn poll_timeout(&self) -> Option<Instant> {
        let is_waiting = !self.checks.is_empty() || !self.finished.is_empty();
        let scan = self.scans.first().map(|&(at, _)| at);
        let wait = self.waits.front().map(|&(at, ..)| at.max(self.turn_at));
        is_waiting.then_some(self.turn_at).into_iter().chain(scan).chain(wait).min()
    }

    /// Checks a user at the next turn. If there are too many, all users of the shard are checked.
    pub(super) fn check(&mut self, now: Instant, who: Who, shard: ShardId) {
        if !self.is_on {
            return;
        }
        match self.checks.len() < PUSH_CHECKS_MAX {
            true => drop(self.checks.insert(who)),
            false => drop(self.scans.insert((now + PUSH_PACE, shard))),
        }
    }

    /// Starts the time in which a device has to acknowledge a message. If too many wait, the shard is checked later.
    pub(in crate::router) fn await_ack(&mut self, now: Instant, shard: ShardId, key: PushKey, seq: Seq) {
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

    /// Takes a message whose time for an acknowledgement has ended, if there is room for its notification.
    pub(in crate::router) fn next_overdue(&mut self, now: Instant) -> Option<(PushKey, Seq)> {
        let has_room = self.flights.len() < PUSH_FLIGHTS_MAX;
        self.waits.pop_front_if(|(until, ..)| has_room && *until <= now).map(|(_, key, seq)| (key, seq))
    }

    /// Checks all users of a shard at this time.
    pub(super) fn scan(&mut self, at: Instant, shard: ShardId) {
        if self.is_on {
            self.scans.insert((at, shard));
        }
    }

    /// Takes a shard whose users have to be checked.
    pub(in crate::router) fn take_scan(&mut self, now: Instant) -> Option<ShardId> {
        let due = self.scans.first().is_some_and(|(at, _)| *at <= now);
        if due { self.scans.pop_first().map(|(_, shard)| shard) } else { None }
    }

    /// Adds the users of a shard that has to be checked.
    pub(in crate::router) fn check_all(&mut self, users: BTreeSet<Who>) {
        self.checks.extend(users);
    }

    /// Begins a turn if it is due; returns the users to check.
    pub(in crate::router) fn take_checks(&mut self, now: Instant) -> Option<Vec<Who>> {
        let has_overdue = self.waits.front().is_some_and(|(until, ..)| *until <= now);
        if now < self.turn_at || (self.checks.is_empty() && self.finished.is_empty() && !has_overdue) {
            return None;
        }
        self.turn_at = now + PUSH_PACE;
        let count = if self.flights.len() < PUSH_FLIGHTS_MAX { PUSH_CHECKS } else { 0 };
        Some((0..count).map_while(|_| self.checks.pop_first()).collect())
    }

    /// Whether a message has to be passed on, because neither it nor a newer one is being sent.
    pub(in crate::router) fn is_new(&self, key: &PushKey, seq: Seq) -> bool {
        self.flights.get(key).is_none_or(|flight| flight.seq < seq && !flight.is_finished)
    }

    pub(in crate::router) fn sending(&mut self, key: PushKey, seq: Seq) {
        self.flights.insert(key, Flight { seq, is_finished: false });
    }

    /// Closes a notification that was sent, given up or dropped. An outdated report has no effect.
    pub(in crate::router) fn finish(&mut self, key: PushKey, seq: Seq) {
        if self.flights.get(&key).is_some_and(|flight| flight.seq == seq) {
            self.flights.insert(key, Flight { seq, is_finished: true });
            self.finished.insert(key);
        }
    }

    /// Closes a notification that is too old.
    pub(in crate::router) fn give_up(&mut self, key: PushKey, seq: Seq) {
        self.dropped += 1;
        self.finish(key, seq);
    }

    /// The next notification to close in the log.
    pub(in crate::router) fn next_finished(&mut self) -> Option<(PushKey, Seq)> {
        let key = self.finished.pop_first()?;
        self.flights.get(&key).map(|flight| (key, flight.seq))
    }

    /// The command that closes a notification was not applied.
    pub(in crate::router) fn not_logged(&mut self, key: PushKey) {
        if self.flights.contains_key(&key) {
            self.finished.insert(key);
        }
    }

    /// A notification is closed, or the push service had no room for it. If a newer message has arrived, it is next.
    pub(in crate::router) fn logged(&mut self, key: PushKey) {
        if self.flights.remove(&key).is_some() {
            self.checks.insert((key.tenant, key.user));
        }
    }

    /// The push service has given a notification back. All users of the shard are checked later, unless they are anyway.
    pub(in crate::router) fn postpone(&mut self, now: Instant, shard: ShardId, key: PushKey, seq: Seq) {
        if self.flights.get(&key).is_some_and(|flight| flight.seq == seq) {
            self.flights.remove(&key);
            if !self.scans.iter().any(|(_, other)| *other == shard) {
                self.scans.insert((now + PUSH_POSTPONED, shard));
            }
        }
    }

    /// Number of notifications for which a shard had no room, or that were too old.
    pub(in crate::router) fn dropped(&self) -> u64 {
        self.dropped
    }
}

impl Outputs {
    /// Checks whether a user who went offline, or got a message, has to be notified.
    pub(super) fn check_push(&mut self, who: Who) {
        let shard = ShardId::of_user(&who.1, self.listeners.len() as u32);
        self.push.check(self.now, who, shard);
    }

    /// A user with push subscriptions has a new message.
    pub(super) fn has_unread(&mut self, shard: ShardId, key: PushKey, seq: Seq, is_open: bool) {
        let who = (key.tenant, key.user);
        self.push.dropped += u64::from(!is_open);
        match self.presence_of(who).map(|user| user.status) {
            Some(PresenceStatus::Offline) => self.check_push(who),
            Some(_) => self.push.await_ack(self.now, shard, key, seq),
            None => {}
        }
    }

    /// Passes a notification to the push service.
    pub(in crate::router) fn notify_push(&mut self, notice: PushNotice) {
        self.queue.push_back(Output::Push { notice });
    }

    /// Stops a notification that is no longer needed, or that another node sends.
    pub(super) fn cancel_push(&mut self, key: PushKey) {
        self.push.finished.remove(&key);
        if self.push.flights.remove(&key).is_some_and(|flight| !flight.is_finished) {
            self.notify_push(PushNotice::Cancelled { key });
        }
    }

    /// Stops notifications to devices that were logged out.
    pub(super) fn end_push(&mut self, (tenant, user): Who, devices: &[DeviceId]) {
        let at = |channel| PushKey { tenant, user, channel: ChannelId(channel) };
        if self.push.flights.range(at([0; 16])..=at([0xff; 16])).next().is_some() {
            self.notify_push(PushNotice::Ended { tenant, user, devices: devices.to_vec() });
        }
    }

    /// Forgets the notifications of a shard that this node no longer serves.
    pub(super) fn forget_push(&mut self, shard: ShardId) {
        let shards = self.listeners.len() as u32;
        self.push.scans.retain(|(_, other)| *other != shard);
        self.push.checks.retain(|(_, user)| ShardId::of_user(user, shards) != shard);
        self.push.waits.retain(|(_, key, _)| ShardId::of_user(&key.user, shards) != shard);
        let keys = self.push.flights.keys().copied();
        let keys: Vec<_> = keys.filter(|key| ShardId::of_user(&key.user, shards) == shard).collect();
        keys.into_iter().for_each(|key| self.cancel_push(key));
    }
}
