//! Reads of what changes without the log of the shard: presence, the marks of others, and the heads of large channels.

use throng_storage_core::state::StateRead;
use throng_wire::cause::Cause;
use throng_wire::frame::{MembersPage, Online, Op, SyncEntry, Users};
use throng_wire::ids::{ChannelId, ShardId, Tenant, UserId};
use throng_wire::link::{Answer, Request, SessionRef, ToGateway};

use super::Router;
use super::loads::{Question, Reading, Waiting, Watched};
use super::queue::Waiter;
use super::reads::Served;
use crate::context::{Link, Who};
use crate::fatal::Fatal;
use crate::limits::{BUSY_RETRY_MS, LOAD_ROUNDS};

impl<S: StateRead> Router<S> {
    /// Handles ONLINE. The answer is an output of presence, which may have to ask other nodes.
    pub(super) fn serve_online(&mut self, reading: Reading) -> Result<(), Fatal> {
        let Reading { shard, link, ref request, rounds, .. } = reading;
        let Op::Online(Online { channel, users }) = &request.op else { return Ok(()) };
        if rounds < LOAD_ROUNDS {
            self.machines.begin_attempt();
        }
        let id = request.id;
        let viewer = (request.tenant, request.user);
        let begun = self.presence.handle_survey(&mut context!(self), (link, id), viewer, channel, users);
        match self.machines.end_attempt(begun)? {
            Ok(Ok(())) => {}
            Err(misses) if self.loads.has_room_for_many() => {
                self.load_for(reading, self.answering(shard), misses)
            }
            Err(_) | Ok(Err(Cause::Busy)) => self.outputs.refuse(&link, id, Cause::Busy, BUSY_RETRY_MS),
            Ok(Err(cause)) => self.outputs.refuse(&link, id, cause, 0),
        }
        Ok(())
    }

    /// Answers another loop's part of an ONLINE. Without room for its loads, the users stay unknown (SPEC W-PRES-8).
    pub(super) fn serve_question(&mut self, mut question: Question) -> Result<(), Fatal> {
        if question.rounds < LOAD_ROUNDS {
            self.machines.begin_attempt();
        }
        let answered = self.presence.handle_question(
            &mut context!(self),
            question.from,
            question.viewer,
            &question.users,
        );
        if let Err(misses) = self.machines.end_attempt(answered)?
            && self.loads.has_room_for_many()
        {
            question.rounds += 1;
            self.load(misses, Waiting::Question(question));
        }
        Ok(())
    }

    /// Answers a gateway. A new leader is asked about all watched users, and has to read when each was last online. Without
    /// room for these loads there is no answer, and the gateway asks again.
    pub(super) fn serve_watched(&mut self, mut watched: Watched) -> Result<(), Fatal> {
        let Watched { link, tenant, ref users, rounds } = watched;
        if !self.outputs.is_connected(&link) {
            return Ok(());
        }
        if rounds < LOAD_ROUNDS {
            self.machines.begin_attempt();
        }
        let answered = self.presence.handle_watched(&mut context!(self), link.gateway, tenant, users);
        if let Err(misses) = self.machines.end_attempt(answered)?
            && self.loads.has_room_for_many()
        {
            watched.rounds += 1;
            self.load(misses, Waiting::Watched(watched));
        }
        Ok(())
    }

    pub(super) fn serve_watch(&mut self, request: &Request, users: &[UserId]) -> Served {
        let visible = self.presence.watchable(&mut context!(self), (request.tenant, request.user), users)?;
        Ok(Ok(Answer::Users(Users { users: visible })))
    }

    /// Lists the members whose marks are shown, for one of them.
    pub(super) fn serve_readers(&mut self, request: &Request, channel: &ChannelId) -> Served {
        let view = self.machines.read_channel(channel, request.tenant, &request.user)?;
        if !view.is_some_and(|view| view.is_present) {
            return Ok(Err(Cause::NotMember));
        }
        Ok(Ok(Answer::MembersPage(MembersPage {
            channel: *channel,
            more: false,
            members: self.machines.readers(channel, self.wall)?,
        })))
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
            self.outputs.send(link.gateway, ToGateway::Blockers { session, users });
        }
        Ok(())
    }

    /// The rows of a user's large channels with news, newest first. The user gets a hint when there are more.
    pub(super) fn large_with_news(&mut self, tenant: Tenant, user: &UserId) -> Result<Vec<SyncEntry>, Fatal> {
        let mut news = Vec::new();
        for entry in self.machines.read_large(tenant, user)? {
            self.exchange.handle_viewed(self.now, entry.channel);
            self.notifications.handle_synced((tenant, *user), entry.channel);
            news.extend(self.exchange.live(&entry));
        }
        news.sort_unstable_by_key(|(arrived, _)| core::cmp::Reverse(*arrived));
        Ok(news.into_iter().map(|(_, entry)| entry).collect())
    }

    /// Moves the user's row of a large channel to the newest event, so that it can take a read mark. Returns the row as it
    /// will be.
    pub(super) fn refresh_row(&mut self, who: Who, entry: SyncEntry) -> SyncEntry {
        let shard = ShardId::of_user(&who.1, self.config.shards);
        self.exchange.handle_viewed(self.now, entry.channel);
        let Some((_, live)) = self.exchange.live(&entry).filter(|_| self.has_room(shard)) else {
            return entry;
        };
        let ahead = self.exchange.move_ahead(&entry.channel, &[who]).expect("a live row has a known head");
        self.push(shard, Waiter::NoOne, |log| log.move_ahead(&ahead));
        live
    }
}
