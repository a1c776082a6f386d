//! Renewal of soft state after a leader change or a broken link.
//!
//! Every session of the shard is registered again and every subscription authorised again, in paced batches. A scan
//! over all sessions and channels renews whatever is out of date. It restarts whenever something changes, so there is
//! no need for a list of what is missing.

use core::ops::Bound::{Excluded, Unbounded};
use std::collections::BTreeMap;

use throng_base::{Instant, Key};
use throng_wire::frame::{Register, Subscribe};
use throng_wire::link::Op;
use throng_wire::{NodeId, ShardId};

use crate::gateway::Gateway;
use crate::gateway::pending::Purpose;
use crate::hub::{State, Summaries};
use crate::limits::{RENEWAL_PACE, RENEWAL_RETRY, RENEWAL_SCAN};
use crate::session::{FLAG_INVISIBLE, session_ref};
use crate::watch::TenantUser;

/// A subscription with this many Subscribe requests in flight is not renewed yet. This leaves room for 64 client
/// requests in a `u8`.
const ASKING_MAX: u8 = 128;

/// Position of the scan.
#[derive(Debug, Default)]
pub(crate) struct Renewal {
    /// When the next step is due; `None` while nothing needs renewal.
    due: Option<Instant>,
    /// Something before the current position needs another scan.
    again: bool,
    sessions_at: u32,
    channels_at: u32,
    subscriptions_at: u32,
    watched_at: TenantUser,
}

impl Renewal {
    pub(crate) fn due(&self) -> Option<Instant> {
        self.due
    }

    /// Starts a new scan immediately.
    pub(crate) fn start(&mut self, now: Instant) {
        *self = Self { due: Some(now), ..Self::default() };
    }

    /// Schedules another scan.
    pub(crate) fn retry(&mut self, now: Instant) {
        match self.due {
            Some(_) => self.again = true,
            None => *self = Self { due: Some(now + RENEWAL_RETRY), ..Self::default() },
        }
    }

    fn finish(&mut self, now: Instant) {
        let due = self.again.then(|| now + RENEWAL_RETRY);
        *self = Self { due, ..Self::default() };
    }
}

impl Gateway {
    /// Handles a new link to a node. Its [`throng_wire::link::ToGateway::Leads`] follows.
    pub fn handle_router_up(&mut self, now: Instant, node: NodeId) {
        if self.routes.is_up(node) {
            self.handle_router_down(now, node); // the driver replaced a link
        }
        self.routes.link_up(node);
        self.renewal.start(now);
        self.renew_some(now);
    }

    /// Handles a broken link. The node's soft state for this gateway is gone, and requests in flight get no answer.
    pub fn handle_router_down(&mut self, now: Instant, node: NodeId) {
        self.forget_timing(node);
        self.routes.link_down(node);
        for pending in self.pending.take_all_of(node) {
            let key = pending.session;
            self.fail(now, pending, crate::gateway::request::unavailable());
            self.unpark(now, key);
        }
    }

    pub(crate) fn leads(&mut self, now: Instant, from: NodeId, shards: &[(ShardId, Option<NodeId>, u64)]) {
        let mut is_news = false;
        let mut moved = BTreeMap::new();
        for &(shard, leader, term) in shards {
            if self.routes.learn(from, shard, leader, term) {
                is_news = true;
                moved.extend(leader.map(|leader| (shard, leader)));
            }
        }
        if !moved.is_empty() {
            self.follow(now, &moved);
        }
        if is_news {
            self.renewal.start(now);
            self.renew_some(now);
        }
    }

    /// Runs one step of the scan if it is due.
    pub(crate) fn renew_some(&mut self, now: Instant) {
        if self.renewal.due.is_none_or(|due| due > now) {
            return;
        }
        let mut budget = RENEWAL_SCAN;
        if self.renew_sessions(now, &mut budget)
            && self.renew_channels(now, &mut budget)
            && self.renew_watched(&mut budget)
        {
            self.renewal.finish(now);
        } else {
            self.renewal.due = Some(now + RENEWAL_PACE);
        }
    }

    /// Registers sessions again; returns whether all have been checked.
    fn renew_sessions(&mut self, now: Instant, budget: &mut u32) -> bool {
        while self.renewal.sessions_at < self.sessions.index_end() {
            if *budget == 0 || !self.pending.may_renew() {
                return false;
            }
            *budget -= 1;
            if let Some(key) = self.sessions.key_at(self.renewal.sessions_at) {
                self.register(now, key, false);
            }
            self.renewal.sessions_at += 1;
        }
        true
    }

    /// Registers a session at its user's shard unless that is done or in progress.
    pub(crate) fn register(&mut self, now: Instant, key: Key, first: bool) {
        let Some(session) = self.sessions.get_mut(key).filter(|session| session.needs_registration()) else {
            return;
        };
        let shard = self.routes.shard(session.user.slot());
        let generation = self.routes.generation(shard);
        if self.routes.leader(shard).is_none() || !session.registration.begin(generation) {
            return; // the next scan registers it once there is a leader
        }
        self.counters.renewals += u64::from(!first);
        let is_invisible = session.has(FLAG_INVISIBLE);
        let issued_s = session.registration.issued_s();
        let op = self.registration(key, Register { session: session_ref(key), is_invisible, issued_s });
        self.submit(now, key, Purpose::Register { first }, op);
    }

    /// Marks the watched users of shards that may have lost changes, so that the next tick asks for them. Returns whether
    /// all have been checked.
    fn renew_watched(&mut self, budget: &mut u32) -> bool {
        for (who, watched) in self.watch.users.range_mut((Excluded(self.renewal.watched_at), Unbounded)) {
            if *budget == 0 {
                return false;
            }
            *budget -= 1;
            let generation = self.routes.presence_generation(self.routes.shard(who.1.slot()));
            if core::mem::replace(&mut watched.generation, generation) != generation {
                self.watch.open.insert(*who);
            }
            self.renewal.watched_at = *who;
        }
        true
    }

    /// Renews subscriptions; returns whether all channels have been checked.
    fn renew_channels(&mut self, now: Instant, budget: &mut u32) -> bool {
        while self.renewal.channels_at < self.hub.index_end() {
            if !self.renew_channel(now, self.renewal.channels_at, budget) {
                return false;
            }
            self.renewal.channels_at += 1;
            self.renewal.subscriptions_at = 0;
        }
        true
    }

    /// Renews the subscriptions of one channel; returns whether all have been checked.
    fn renew_channel(&mut self, now: Instant, index: u32, budget: &mut u32) -> bool {
        if *budget == 0 {
            return false;
        }
        *budget -= 1;
        let Some(channel) = self.hub.channel_mut(index) else { return true };
        let shard = self.routes.shard(channel.id.slot());
        channel.set_generation(self.routes.generation(shard));
        if channel.silent == 0 || self.routes.leader(shard).is_none() {
            return true;
        }
        loop {
            let at = self.renewal.subscriptions_at as usize;
            let Some(channel) = self.hub.channel_mut(index) else { return true };
            let Some(subscription) = channel.subscriptions.get(at) else {
                // A subscription may have moved to an index that was already checked. The next scan finds it.
                self.renewal.again |= channel.silent > 0;
                return true;
            };
            if subscription.state == State::Silent && subscription.asking >= ASKING_MAX {
                self.renewal.again = true; // wait for the answers in flight first
            } else if subscription.state == State::Silent {
                let session = subscription.session;
                let id = channel.id;
                let after = channel.silent_since;
                if *budget == 0 || !self.pending.may_renew() {
                    return false;
                }
                let wants_digests = subscription.summaries != Summaries::Unwanted;
                channel.set_state(at, State::Asked);
                let key = self.sessions.key_at(session).expect("subscriptions end before their session");
                self.counters.renewals += 1;
                let op =
                    Op::Subscribe(Subscribe { channel: id, after, epoch: self.config.epoch, wants_digests });
                self.submit(now, key, Purpose::Renew, op);
            }
            *budget = budget.saturating_sub(1);
            self.renewal.subscriptions_at += 1;
        }
    }
}
