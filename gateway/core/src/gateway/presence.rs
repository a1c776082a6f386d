//! Presence (SPEC §17): which users a session watches, and how it learns of changes.
//!
//! ```text
//!   PRESENCE ─► shard of the watching user: who may be watched? ─► watch list ─► PRESENCE_UPDATE
//!                 shards of the watched users: who is online? ◄─────┘ │
//!                               └─ answers, and all changes ─► filter ┘─► PRESENCE_UPDATE (change)
//! ```
//!
//! Routers send every change to one loop of each process, whose driver passes it on to the others. Lost changes are repaired
//! by asking again, so no shard has to know who watches its users.

use std::collections::BTreeMap;

use throng_base::{Instant, Key};
use throng_wire::frame::{ErrorScope, Presence, PresenceStatus, PresenceUpdate, UserPresence, Watch};
use throng_wire::limits::PEER_PRESENCES_MAX;
use throng_wire::link::{Op, ToRouter};
use throng_wire::{Code, Frame, NodeId, RequestId, Tenant, UserId};

use crate::Output;
use crate::gateway::Gateway;
use crate::gateway::attached::Attached;
use crate::gateway::encode::Encoded;
use crate::gateway::pending::Purpose;
use crate::limits::BUSY_RETRY_MS;
use crate::session::FLAG_INVISIBLE;
use crate::watch::{TenantUser, unknown};

impl Gateway {
    /// Handles PRESENCE: sets whether the user is visible, and asks the user's shard for permissions.
    pub(crate) fn presence(&mut self, now: Instant, key: Key, presence: Presence) {
        let Presence { request, is_invisible, mut users } = presence;
        let Some(session) = self.sessions.get_mut(key) else { return };
        let was_passive = self.attached.get_mut(&key).is_some_and(Attached::activate);
        let has_switched = session.has(FLAG_INVISIBLE) != is_invisible;
        if has_switched {
            session.toggle(FLAG_INVISIBLE);
        }
        if has_switched || was_passive {
            session.registration.lapse();
            self.register(now, key, false);
        }
        users.sort_unstable();
        users.dedup();
        self.ask(now, key, Purpose::Request(request), Op::Watch(Watch { users }));
    }

    /// Handles the permissions: those of the `asked` users who are `visible` become the session's watch list.
    pub(crate) fn watched(
        &mut self,
        now: Instant,
        key: Key,
        request: RequestId,
        asked: &[UserId],
        visible: &[UserId],
    ) {
        if !self.sessions.get(key).is_some_and(|session| session.is_open()) {
            return;
        }
        let tenant = self.tenant(key);
        let list: Vec<TenantUser> = visible.iter().map(|user| (tenant, *user)).collect();
        self.confirm_presence(now, key);
        if !self.watch.set(now, key, &list) {
            return self.refuse(now, key, ErrorScope::Request(request), Code::BUSY, BUSY_RETRY_MS);
        }
        let known: BTreeMap<UserId, UserPresence> =
            self.watch.presences(key).map(|presence| (presence.user, presence)).collect();
        let users = asked.iter().map(|user| known.get(user).copied().unwrap_or_else(|| unknown(*user)));
        let update = PresenceUpdate { request: Some(request), users: users.collect() };
        self.answer(now, key, &Frame::PresenceUpdate(update));
        self.web.note_update(key);
        let open = list.into_iter().filter(|who| self.watch.open.contains(who)).collect();
        self.ask_presence(open);
    }

    /// Notes who has blocked a session's user, and removes them from its watch list (SPEC W-PRES-9).
    pub(crate) fn blocked_by(&mut self, now: Instant, key: Key, users: Vec<UserId>) {
        self.confirm_presence(now, key);
        // Clients keep the last status that they know, so these users would appear online forever.
        let online = self.watch.presences(key).filter(|known| known.status == PresenceStatus::Online);
        let gone: Vec<_> = online
            .filter(|known| users.contains(&known.user))
            .map(|known| UserPresence { status: PresenceStatus::Offline, ..unknown(known.user) })
            .collect();
        if !gone.is_empty() {
            self.report_presence(now, key, gone);
        }
        self.watch.remove(key, |user| users.contains(user));
        // A new session gets its list before the answer to its registration.
        if self.registering.contains_key(&key)
            || self.sessions.get(key).is_some_and(|session| session.is_open())
        {
            self.blockers.set(key, users);
        }
    }

    /// Asks the shards of these users who is online. There may be no answer: then the next tick asks again.
    fn ask_presence(&mut self, users: Vec<TenantUser>) {
        let mut questions: BTreeMap<(NodeId, Tenant), Vec<UserId>> = BTreeMap::new();
        for (tenant, user) in users {
            if let Some(node) = self.routes.leader(self.routes.shard(user.slot())) {
                questions.entry((node, tenant)).or_default().push(user);
                if let Some(watched) = self.watch.users.get_mut(&(tenant, user)) {
                    watched.is_answer_outdated = false;
                }
            }
        }
        for ((node, tenant), users) in questions {
            for users in users.chunks(PEER_PRESENCES_MAX) {
                let message = ToRouter::Presence { tenant, users: users.to_vec() };
                self.outputs.push_back(Output::ToRouter { node, message });
            }
        }
    }

    /// Handles answers and changes from a node, and passes on what is new to the sessions that watch the users.
    pub(crate) fn presence_update(
        &mut self,
        now: Instant,
        node: NodeId,
        tenant: Tenant,
        users: &[UserPresence],
        is_shared: bool,
    ) {
        let mut news: BTreeMap<Key, Vec<UserPresence>> = BTreeMap::new();
        for presence in users {
            let who = (tenant, presence.user);
            let Some(watched) = self.watch.users.get_mut(&who) else { continue };
            let is_current = self.routes.leader(self.routes.shard(who.1.slot())) == Some(node);
            if !is_current || presence.status == PresenceStatus::Unknown {
                // SPEC W-PRES-5: the watchers keep what they know, and the next tick asks again.
                self.watch.open.insert(who);
                continue;
            }
            if watched.is_answer_outdated && !is_shared {
                continue; // if the answer is the newer one, another change follows
            }
            watched.is_answer_outdated = is_shared;
            self.watch.open.remove(&who);
            let before = core::mem::replace(&mut watched.presence, *presence);
            let is_later = presence.last_active_at > before.last_active_at;
            if before.status != presence.status || (presence.status == PresenceStatus::Offline && is_later) {
                watched.watchers.iter().for_each(|key| news.entry(*key).or_default().push(*presence));
            }
        }
        for (key, users) in news {
            self.hint_presence(now, key, users);
        }
    }

    /// Asks again for the users of a node whose changes may have been lost.
    pub(crate) fn presence_gap(&mut self, now: Instant, node: NodeId) {
        self.routes.note_presence_gap(node);
        self.renewal.start(now);
        self.renew_some(now);
    }

    /// Sends changes on a session's stream.
    pub(crate) fn report_presence(&mut self, now: Instant, key: Key, users: Vec<UserPresence>) {
        let update = PresenceUpdate { request: None, users };
        if self.hint_to(now, key, &Encoded::of(&Frame::PresenceUpdate(update))) {
            self.web.note_update(key);
        } else {
            self.watch.behind.insert(key);
        }
    }

    /// Repeats open questions, and sends complete lists to sessions that missed a change.
    pub(crate) fn watch_some(&mut self, now: Instant) {
        if self.watch.due().is_none_or(|due| due > now) {
            return;
        }
        let users = self.watch.tick(now);
        self.ask_presence(users);
        self.confirm_all_presence(now);
        for key in core::mem::take(&mut self.watch.behind) {
            let users = self.watch.presences(key).filter(|user| user.status != PresenceStatus::Unknown);
            self.report_presence(now, key, users.collect());
        }
    }
}
