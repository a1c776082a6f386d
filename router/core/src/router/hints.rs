//! Typing and presence (SPEC §17): who may send and see them, and what happens under load.

use throng_base::planted::{Bug, is_planted};
use throng_storage_core::state::StateRead;
use throng_wire::frame::{ChannelClass, Consent};
use throng_wire::ids::{ChannelId, ShardId, Tenant, UserId};
use throng_wire::link::{Answer, Request, SessionRef, ToGateway};

use super::Router;
use super::outputs::Link;
use super::queue::Waiter;
use super::reads::Served;
use crate::entry::Seen;
use crate::fatal::Fatal;
use crate::limits::{HINTS_COMMANDS_MAX, SEEN_READS, SEEN_USERS, TYPING_CHANNEL_MEMBERS_MAX};

impl<S: StateRead> Router<S> {
    /// Handles a member who is typing or has stopped, may write, and is on neither side of a block. A stale list of
    /// members is good enough: gateways accept the frame only from subscribed sessions, and end subscriptions in the
    /// order of the channel's events.
    pub(super) fn typing(&mut self, tenant: Tenant, user: &UserId, channel: ChannelId, has_stopped: bool) {
        let shard = ShardId::of_channel(&channel, self.config.shards);
        if !self.serves(shard) || self.is_busy() {
            return;
        }
        let view = match self.machines.read_channel(&channel, tenant, user) {
            Ok(view) => {
                view.filter(|view| view.is_present && !view.is_invited && view.silent_until <= self.wall)
            }
            Err(reason) => return self.stop(reason),
        };
        if let Some(view) = view.filter(|view| !view.has_block && view.members <= TYPING_CHANNEL_MEMBERS_MAX)
        {
            self.outputs.typing(channel, (*user, view.member), has_stopped);
        }
    }

    /// Lists the users whom the sender of a request may watch: those who have accepted a direct channel with it and have
    /// not blocked it (SPEC W-PRES-2, W-PRES-9, W-CON-5).
    pub(super) fn serve_watch(&mut self, request: &Request, users: &[UserId]) -> Served {
        let (tenant, own) = (request.tenant, request.user);
        let mut visible = Vec::new();
        if !self.outputs.has_presence() {
            return Ok(Ok(Answer::Watched { users: visible }));
        }
        for &user in users {
            let channel = ChannelId::direct_in(tenant, own, user);
            let entry = self.machines.read_entry(tenant, &own, channel)?;
            let entry = entry
                .filter(|entry| entry.consent != Consent::Awaited || is_planted(Bug::RequestShowsPresence));
            if entry.is_some_and(|entry| entry.class == ChannelClass::Direct && entry.peer == user) {
                visible.push(user);
            }
        }
        let blockers = self.machines.blockers(tenant, &own)?;
        visible.retain(|user| !blockers.hides(user));
        Ok(Ok(Answer::Watched { users: visible }))
    }

    /// Reports who has blocked the user of a session that registers. Its gateway may have missed a block while a link
    /// was broken or the leader changed.
    pub(super) fn repeat_blocks(
        &mut self,
        link: &Link,
        request: &Request,
        session: SessionRef,
    ) -> Result<(), Fatal> {
        let users = self.machines.blockers(request.tenant, &request.user)?.all().to_vec();
        if !users.is_empty() {
            self.outputs.notify(link.gateway, ToGateway::Blockers { session, users });
        }
        Ok(())
    }

    /// Answers a gateway whose sessions watch these users.
    pub(super) fn presence(&mut self, link: &Link, tenant: Tenant, users: &[UserId]) {
        match self.remember_last_seen(tenant, users) {
            Ok(()) => self.outputs.answer_presence(link, tenant, users),
            Err(reason) => self.stop(reason),
        }
    }

    /// Reads when users were last online, if this node does not remember it.
    pub(super) fn remember_last_seen(&mut self, tenant: Tenant, users: &[UserId]) -> Result<(), Fatal> {
        let whose = users.iter().map(|user| (tenant, *user));
        let unknown: Vec<_> =
            whose.filter(|who| self.outputs.lacks_last_seen(*who)).take(SEEN_READS).collect();
        for who in unknown {
            let at = self.machines.read_seen(tenant, &who.1)?;
            self.outputs.remember_last_seen(who, at);
        }
        Ok(())
    }

    /// Stores when users were last online. A lost command is not repeated: the next one follows within minutes.
    fn store_last_seen(&mut self, is_busy: bool) {
        let Some((shard, seen)) = self.outputs.take_last_seen(is_busy) else { return };
        for users in seen.chunks(SEEN_USERS) {
            if self.desk(shard).has_room() {
                self.push(shard, Waiter::NoOne, |entry| entry.seen(&Seen { users: users.to_vec() }));
            }
        }
    }

    /// Sends typing lists, read marks, changes of presence and notifications that are due.
    pub(super) fn hints_due(&mut self) -> Result<(), Fatal> {
        self.outputs.typing_due();
        self.surveys_due();
        let is_busy = self.is_busy();
        self.outputs.presence_due(is_busy);
        self.store_last_seen(is_busy);
        self.store_receipts(is_busy)?;
        self.post_readers(is_busy);
        self.post_heads(is_busy)?;
        self.push_due(is_busy)
    }

    /// Whether messages need all that this node can do.
    fn is_busy(&self) -> bool {
        !self.pressures.is_empty() || self.flights.len() > HINTS_COMMANDS_MAX
    }
}
