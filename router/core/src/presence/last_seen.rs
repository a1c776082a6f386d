//! When users were last online: remembered by the leader of their shard, and stored in batches.
//!
//! The time is stored when a user goes offline, and every ten minutes for users who are online, so that a crash loses
//! little. Every 500 ms it is the turn of another shard.

use std::collections::BTreeMap;

use throng_base::Instant;
use throng_storage_core::state::StateRead;
use throng_wire::frame::PresenceStatus;
use throng_wire::ids::{ServerTs, ShardId, Tenant, UserId};

use super::{Output, Presence, Users};
use crate::context::{Context, Who};
use crate::entry::Seen;
use crate::fatal::Fatal;
use crate::hash::{Keyed, Table};
use crate::limits::{LAST_SEEN_MAX, SEEN_EVERY, SEEN_PAUSE, SEEN_READS, SEEN_USERS};
use crate::state::read_all;

/// Times of users who are offline, and when to store the next ones.
#[derive(Debug)]
pub(super) struct LastSeen {
    newer: Table<Who, ServerTs>,
    /// When the newer generation is full, it replaces this one.
    older: Table<Who, ServerTs>,
    /// When it is the next shard's turn.
    store_at: Instant,
    /// The last shard whose times were stored.
    stored: ShardId,
    /// Whether a shard may have times that are not stored yet.
    has_unsaved: bool,
}

impl LastSeen {
    pub(super) fn new(keyed: Keyed) -> Self {
        Self {
            newer: Table::with_hasher(keyed),
            older: Table::with_hasher(keyed),
            store_at: Instant::ZERO,
            stored: ShardId(0),
            has_unsaved: false,
        }
    }

    /// Notes that a user went offline. `unsaved` are the times of the user's shard that are not stored yet.
    pub(super) fn left(&mut self, who: Who, at: ServerTs, unsaved: &mut BTreeMap<Who, ServerTs>) {
        self.insert(who, at);
        if unsaved.len() < LAST_SEEN_MAX {
            unsaved.insert(who, at);
            self.has_unsaved = true;
        }
    }

    fn insert(&mut self, who: Who, at: ServerTs) {
        if self.newer.len() >= LAST_SEEN_MAX {
            self.older = core::mem::replace(&mut self.newer, Table::with_hasher(*self.older.hasher()));
        }
        self.newer.insert(who, at);
    }

    pub(super) fn get(&self, who: &Who) -> Option<ServerTs> {
        self.newer.get(who).or_else(|| self.older.get(who)).copied()
    }

    /// When it is the next shard's turn. While there are sessions, there is always something to store sooner or later.
    pub(super) fn store_at(&self, has_sessions: bool) -> Option<Instant> {
        (has_sessions || self.has_unsaved).then_some(self.store_at)
    }
}

impl Users {
    /// Whether there are times to store.
    fn has_unsaved(&self, now: Instant) -> bool {
        let is_due = now >= self.saved_at + SEEN_EVERY && !self.registries.is_empty();
        self.known_from.is_some() && (is_due || !self.unsaved.is_empty())
    }

    /// Takes the times to store, with those of all users who are online if they are due.
    fn take_unsaved(&mut self, now: Instant, wall: ServerTs) -> Vec<(Tenant, UserId, ServerTs)> {
        let unsaved = core::mem::take(&mut self.unsaved);
        let mut times: Vec<_> = unsaved.into_iter().map(|((tenant, user), at)| (tenant, user, at)).collect();
        if now >= self.saved_at + SEEN_EVERY {
            self.saved_at = now;
            for (&tenant, registry) in &self.registries {
                times.extend(registry.online().into_iter().map(|user| (tenant, user, wall)));
            }
        }
        times
    }
}

impl Presence {
    /// Reads when users who are offline were last online, if this node does not remember it.
    pub(super) fn load_last_seen(
        &mut self,
        cx: &mut Context<'_, impl StateRead>,
        tenant: Tenant,
        users: &[UserId],
    ) -> Result<(), Fatal> {
        let is_missing = |who: &Who| {
            self.status(cx.now, *who) == Some(PresenceStatus::Offline) && self.seen.get(who).is_none()
        };
        let missing: Vec<_> =
            users.iter().map(|user| (tenant, *user)).filter(is_missing).take(SEEN_READS).collect();
        let load = |who: Who| {
            self.seen.insert(who, cx.machines.read_seen(tenant, &who.1)?);
            Ok(())
        };
        read_all(missing.into_iter().map(load)).map(drop)
    }

    /// Stores the times of the next shard, if it is time and the node is not busy.
    pub(super) fn store_last_seen(&mut self, cx: &Context<'_, impl StateRead>) {
        if cx.now < self.seen.store_at {
            return;
        }
        self.seen.store_at = cx.now + SEEN_PAUSE;
        let mut round = (1..=cx.shards()).map(|step| ShardId((self.seen.stored.0 + step) % cx.shards()));
        let next = round.find(|shard| self.shards[shard.0 as usize].has_unsaved(cx.now));
        self.seen.has_unsaved = next.is_some();
        let Some(shard) = next.filter(|_| self.is_on() && !cx.is_busy) else { return };
        self.seen.stored = shard;
        for users in self.shards[shard.0 as usize].take_unsaved(cx.now, cx.wall).chunks(SEEN_USERS) {
            self.outputs.push_back(Output::Store { shard, seen: Seen { users: users.to_vec() } });
        }
    }
}
