//! The online status of users (SPEC §17), derived from the registered sessions.
//!
//! ```text
//!   first session ────────────────────────────────────────► news ─► each process with gateways
//!   last session ended by CLOSE or a logout ──────────────►  │      every 200 ms, within a budget
//!   last session lost ─► grace period ─► has not returned ─►─┘
//! ```
//!
//! News name only the user. The status is read when they are sent, so a change that was reversed in the meantime costs
//! nothing. No list of watchers exists here: gateways pass news on to those of their sessions that watch the user.

use core::ops::Bound::{Excluded, Unbounded};
use core::time::Duration;
use std::collections::BTreeMap;

use throng_base::Instant;
use throng_base::planted::{Bug, is_planted};
use throng_storage_core::state::StateRead;
use throng_wire::cause::Cause;
use throng_wire::frame::{ChannelClass, Consent, PresenceStatus, UserPresence};
use throng_wire::ids::{ChannelId, DeviceId, ServerTs, ShardId, Tenant, UserId};
use throng_wire::limits::PEER_PRESENCES_MAX;
use throng_wire::link::{GatewayId, ToGateway};

use super::sessions::{Added, End, Registry, Session};
use super::{Output, Presence};
use crate::context::{Context, Who};
use crate::fatal::Fatal;
use crate::limits::{
    PRESENCE_COPIES, PRESENCE_ENDS_PER_TURN, PRESENCE_NEWS_MAX, PRESENCE_PACE, SESSIONS_MAX,
};

impl Presence {
    /// Registers a session for hints about its user's inbox, and its user as online unless it is passive.
    pub(crate) fn handle_register(
        &mut self,
        cx: &Context<'_, impl StateRead>,
        who: Who,
        session: (Session, DeviceId),
        is_invisible: bool,
        is_passive: bool,
    ) -> Result<(), Cause> {
        if self.sessions >= SESSIONS_MAX {
            return Err(Cause::Busy);
        }
        let is_invisible = is_invisible && self.is_on();
        let add = |registry: &mut Registry| match is_passive {
            true => registry.add_passive(who.1, session),
            false => registry.add(who.1, session, is_invisible),
        };
        match self.change_user(cx, who, Duration::ZERO, add) {
            Added::New => self.sessions += 1,
            Added::Renewed => {}
            Added::Replaces((gateway, session)) => {
                self.outputs
                    .push_back(Output::ToGateway { gateway, message: ToGateway::Evicted { session } });
            }
            Added::Refused => return Err(Cause::Sessions),
        }
        Ok(())
    }

    /// Removes a session that ended. `is_final` means that its user ended it.
    pub(crate) fn handle_unregister(
        &mut self,
        cx: &Context<'_, impl StateRead>,
        who: Who,
        session: Session,
        is_final: bool,
    ) {
        let end = self.end(cx.now, is_final);
        if self.change_user(cx, who, Duration::ZERO, |registry| registry.remove(&who.1, session, end)) {
            self.sessions -= 1;
            self.graces.extend(end.grace().map(|until| (until, who)));
        }
    }

    /// Removes the sessions of a gateway whose link broke.
    pub(crate) fn handle_gateway_down(&mut self, now: Instant, gateway: GatewayId) {
        let end = self.end(now, false);
        for shard in &mut self.shards {
            shard.registries.retain(|&tenant, registry| {
                let (gone, users) = registry.drop_gateway(gateway, end);
                self.sessions -= gone;
                self.graces.extend(users.into_iter().filter_map(|user| Some((end.grace()?, (tenant, user)))));
                !registry.is_empty()
            });
        }
    }

    /// Answers a gateway whose sessions watch these users, for those whose shards this node serves.
    pub(crate) fn handle_watched(
        &mut self,
        cx: &mut Context<'_, impl StateRead>,
        gateway: GatewayId,
        tenant: Tenant,
        users: &[UserId],
    ) -> Result<(), Fatal> {
        let mut users = self.look_up(cx, tenant, users)?;
        // The gateway asks again for those whose times were not read yet.
        users
            .retain(|it| it.status != PresenceStatus::Offline || self.seen.get(&(tenant, it.user)).is_some());
        if !users.is_empty() {
            self.outputs
                .push_back(Output::ToGateway { gateway, message: ToGateway::Presence { tenant, users } });
        }
        Ok(())
    }

    /// Those of the users whom `own` may watch: they have accepted a direct channel with it and have not blocked it (SPEC
    /// W-PRES-2, W-PRES-9, W-CON-5).
    pub(crate) fn watchable(
        &self,
        cx: &mut Context<'_, impl StateRead>,
        (tenant, own): Who,
        users: &[UserId],
    ) -> Result<Vec<UserId>, Fatal> {
        let mut visible = Vec::new();
        if !self.is_on() {
            return Ok(visible);
        }
        for &user in users {
            for channel in ChannelId::of_pair(tenant, own, user) {
                let entry = cx.machines.read_entry(tenant, &own, channel)?;
                let entry = entry.filter(|entry| {
                    entry.consent != Consent::Awaited || is_planted(Bug::RequestShowsPresence)
                });
                if entry.is_some_and(|entry| entry.class == ChannelClass::Direct && entry.peer == user) {
                    visible.push(user);
                    break;
                }
            }
        }
        let blockers = cx.machines.blockers(tenant, &own)?;
        visible.retain(|user| !blockers.hides(user));
        Ok(visible)
    }

    /// The status of a user; `None` if this node does not serve the user's shard.
    pub(crate) fn status(&self, now: Instant, (tenant, user): Who) -> Option<PresenceStatus> {
        let shard = &self.shards[ShardId::of_user(&user, self.shards.len() as u32).0 as usize];
        let known_from = shard.known_from?;
        Some(match shard.registries.get(&tenant).is_some_and(|registry| registry.is_online(&user)) {
            true => PresenceStatus::Online,
            false if now < known_from => PresenceStatus::Unknown, // SPEC W-PRES-5
            false => PresenceStatus::Offline,
        })
    }

    /// The presence of those of the users whose shards this node serves.
    pub(super) fn look_up(
        &mut self,
        cx: &mut Context<'_, impl StateRead>,
        tenant: Tenant,
        users: &[UserId],
    ) -> Result<Vec<UserPresence>, Fatal> {
        if !self.is_on() {
            return Ok(Vec::new());
        }
        self.load_last_seen(cx, tenant, users)?;
        Ok(users.iter().filter_map(|user| self.presence_of(cx, (tenant, *user))).collect())
    }

    fn presence_of(&self, cx: &Context<'_, impl StateRead>, who: Who) -> Option<UserPresence> {
        let status = self.status(cx.now, who)?;
        let last_active_at = match status {
            PresenceStatus::Online => cx.wall,
            PresenceStatus::Offline => self.seen.get(&who).unwrap_or_default(),
            PresenceStatus::Unknown => ServerTs(0),
        };
        Some(UserPresence { user: who.1, status, last_active_at })
    }

    /// How a session ends now.
    fn end(&self, now: Instant, is_final: bool) -> End {
        let grace = self.grace.filter(|_| !is_final && self.graces.len() < SESSIONS_MAX);
        grace.map_or(End::Final, |grace| End::Lost(now + grace))
    }

    /// Changes what is known about a user's sessions. If others then see the user differently, all gateways are
    /// notified. `age` is how long ago the user was last active.
    fn change_user<T>(
        &mut self,
        cx: &Context<'_, impl StateRead>,
        (tenant, user): Who,
        age: Duration,
        change: impl FnOnce(&mut Registry) -> T,
    ) -> T {
        let shard = &mut self.shards[cx.user_shard(&user).0 as usize];
        let registry = shard.registries.entry(tenant).or_insert_with(|| Registry::new(self.keyed));
        let before = registry.is_online(&user);
        let sessions = registry.of(&user).len();
        let result = change(registry);
        let after = registry.is_online(&user);
        let is_new = registry.of(&user).len() > sessions;
        if registry.is_empty() {
            shard.registries.remove(&tenant);
        }
        // Gateways register all sessions at a new leader, which is no news. They ask again for users who were unknown.
        let is_known = shard.known_from.is_some_and(|from| from <= cx.now);
        if !is_known && is_new {
            return result; // nor is an invisible session, which hides the others
        }
        if before && !after && self.grace.is_some() {
            let seen_at = ServerTs(cx.wall.0.saturating_sub(age.as_millis() as u64));
            self.seen.left((tenant, user), seen_at, &mut shard.unsaved);
        }
        if before != after && (is_known || !after) {
            self.changed(cx.now, (tenant, user));
        }
        if before && !after {
            self.outputs.push_back(Output::WentOffline((tenant, user)));
        }
        result
    }

    fn changed(&mut self, now: Instant, who: Who) {
        if self.grace.is_none() || self.news.len() >= PRESENCE_NEWS_MAX {
            return;
        }
        if self.news.is_empty() {
            self.send_at = self.send_at.max(now + PRESENCE_PACE);
        }
        self.news.insert(who);
    }

    fn next_news(&mut self) -> Option<Who> {
        let after = self.news.range((Excluded(self.last_sent), Unbounded)).next();
        self.last_sent = *after.or_else(|| self.news.first())?;
        self.news.take(&self.last_sent)
    }

    /// Ends grace periods, and sends news unless the node is busy with messages.
    pub(super) fn send_news(&mut self, cx: &Context<'_, impl StateRead>, copies: impl FnOnce() -> usize) {
        self.end_graces(cx);
        if self.news.is_empty() || cx.now < self.send_at {
            return;
        }
        self.send_at = cx.now + PRESENCE_PACE;
        if cx.is_busy {
            return;
        }
        let most = (PRESENCE_COPIES / copies().max(1)).clamp(1, PEER_PRESENCES_MAX);
        let mut batches: BTreeMap<Tenant, Vec<UserPresence>> = BTreeMap::new();
        for _ in 0..most {
            let Some(who) = self.next_news() else { break };
            batches.entry(who.0).or_default().extend(self.presence_of(cx, who));
        }
        for (tenant, users) in batches.into_iter().filter(|(_, users)| !users.is_empty()) {
            self.sent += users.len() as u64;
            self.outputs.push_back(Output::Changes { tenant, users });
        }
    }

    fn end_graces(&mut self, cx: &Context<'_, impl StateRead>) {
        let now = cx.now;
        let grace = self.grace.unwrap_or_default();
        for _ in 0..PRESENCE_ENDS_PER_TURN {
            let Some((_, who)) = self.graces.pop_front_if(|(until, _)| *until <= now) else {
                return;
            };
            self.change_user(cx, who, grace, |registry| registry.end_grace(&who.1, now));
        }
    }
}
