//! Requests that read applied state, after a read index that all reads of a turn share.
//!
//! A stale read of a channel that is known here, or a read for which the applied state is fresh enough, is answered
//! immediately. That is always safe: applied state is a prefix of the history, so if a removal is missing, everything
//! after it is missing too (contract C7).

use throng_base::planted::{Bug, is_planted, noted};
use throng_storage_core::state::StateRead;
use throng_wire::code::Code;
use throng_wire::frame::{Freshness, MemberList, Selection, SyncEntry};
use throng_wire::ids::{ChannelId, Epoch, MemberNo, NodeId, Seq, ShardId, UserId, UserSeq};
use throng_wire::limits::{
    LIST_EVENTS_MAX, MEMBERS_PAGE_MAX, MENTIONS_PAGE_MAX, READERS_MAX, SYNC_ENTRIES_MAX,
};
use throng_wire::link::{Answer, Op, Refusal, Request};

use super::Router;
use super::queue::Read;
use crate::context::Link;
use crate::fatal::Fatal;
use crate::limits::BUSY_RETRY_MS;
use crate::machines::{PageView, ReadChannel, SettingsView};

/// The result of a read; a fatal error stops the node.
pub(super) type Served = Result<Result<Answer, Code>, Fatal>;

impl<S: StateRead> Router<S> {
    /// Handles a request that reads.
    pub(super) fn read(&mut self, shard: ShardId, link: Link, request: Request) {
        if let Op::Register { session, is_invisible, issued_s } = request.op {
            // Register before answering, so that no row that moves and no logout in between is missed. A token that is
            // known to be revoked must not count towards the sessions of its user, not even until the answer.
            let (who, session) = ((request.tenant, request.user), ((link.gateway, session), request.device));
            let added = match self.is_revoked(&request, issued_s) {
                Err(reason) => return self.stop(reason),
                Ok(true) => Err(Code::TOKEN_INVALID),
                Ok(false) => self.presence.handle_register(&context!(self), who, session, is_invisible),
            };
            if let Err(code) = added {
                return self.outputs.refuse(&link, request.id, code, BUSY_RETRY_MS);
            }
        }
        match self.is_fresh_enough(&request) {
            Err(reason) => self.stop(reason),
            Ok(true) => {
                if let Err(reason) = self.serve(shard, Read::Request { link, request }) {
                    self.stop(reason);
                }
            }
            Ok(false) => self.queue_read(shard, link, request),
        }
    }

    /// Whether the token of a request, issued at this time, is revoked.
    fn is_revoked(&mut self, request: &Request, issued_s: u32) -> Result<bool, Fatal> {
        self.machines.is_revoked(request.tenant, &request.user, request.device, issued_s, self.wall)
    }

    fn queue_read(&mut self, shard: ShardId, link: Link, request: Request) {
        let id = request.id;
        if self.queue(shard).push_read(Read::Request { link, request }) {
            self.busy.insert(shard);
        } else {
            self.outputs.refuse(&link, id, Code::BUSY, BUSY_RETRY_MS);
        }
    }

    /// Whether this replica can answer a read without a leader: it knows the channel and has applied everything that
    /// the read asks for. If the state cannot be read, the router stops.
    pub(super) fn can_serve_locally(&mut self, request: &Request) -> bool {
        let Op::Fetch { channel, .. } = request.op else { return false };
        let known = self.view(&channel, request).map(|view| view.is_some());
        let enough = known.and_then(|known| Ok(known && self.is_fresh_enough(request)?));
        enough.unwrap_or_else(|reason| {
            self.stop(reason);
            false
        })
    }

    /// Whether the applied state can answer a read without a read index.
    fn is_fresh_enough(&mut self, request: &Request) -> Result<bool, Fatal> {
        if is_planted(Bug::ReadWithoutIndex) || self.holds_wall_clock_lease(&request.op, &request.user) {
            return Ok(true);
        }
        Ok(match request.op {
            // A deposed leader that does not know it yet must not report a missing channel: that answer is final, so it
            // needs a read index.
            Op::Fetch { channel, freshness: Freshness::Stale, .. } => self.view(&channel, request)?.is_some(),
            Op::Fetch { channel, freshness: Freshness::AtLeast(seq), .. } => {
                self.view(&channel, request)?.is_some_and(|view| view.head >= seq)
            }
            Op::Fetch { freshness: Freshness::Linearizable, .. }
            | Op::Publish { .. }
            | Op::Create { .. }
            | Op::Join { .. }
            | Op::Leave { .. }
            | Op::Members { .. }
            | Op::List { .. }
            | Op::Describe { .. }
            | Op::Configure { .. }
            | Op::Moderate { .. }
            | Op::Subscribe { .. }
            | Op::Sync { .. }
            | Op::Inbox { .. }
            | Op::Mentions { .. }
            | Op::Online { .. }
            | Op::Readers { .. }
            | Op::Reader { .. }
            | Op::Read { .. }
            | Op::Flag { .. }
            | Op::Watch { .. }
            | Op::Register { .. }
            | Op::CheckToken { .. }
            | Op::LogOut { .. }
            | Op::Push { .. }
            | Op::HidePresence { .. }
            | Op::Quiet { .. }
            | Op::SetListed { .. }
            | Op::People { .. }
            | Op::Requests
            | Op::HideReads { .. }
            | Op::Block { .. } => false,
        })
    }

    /// [`Bug::LeaseOnWallClock`]: treats a round within the last two seconds of the wall clock as valid.
    fn holds_wall_clock_lease(&self, op: &Op, user: &UserId) -> bool {
        let shard = ShardId::of_slot(op.slot(user), self.config.shards);
        is_planted(Bug::LeaseOnWallClock)
            && noted(lease_key(self.config.node, shard)).is_some_and(|at| self.wall.0 < at + 2_000)
    }

    /// Handles a gateway that no longer wants a channel. This is queued behind waiting reads, because one of them may
    /// create the subscription that it ends.
    pub(super) fn unsubscribe(&mut self, link: Link, channel: ChannelId) {
        let shard = ShardId::of_channel(&channel, self.config.shards);
        let waits = self.queue(shard).has_reads();
        if !(waits && self.queue(shard).push_read(Read::Unsubscribe { link, channel })) {
            self.outputs.unsubscribe(shard, &channel, link.gateway);
        }
    }

    /// Answers a read that has waited for a read index.
    pub(super) fn serve_queued(&mut self, shard: ShardId, read: Read) -> Result<(), Fatal> {
        if let Read::Request { request, .. } = &read {
            self.pages.begin(&request.op);
        }
        self.serve(shard, read)
    }

    /// Answers a read from applied state.
    fn serve(&mut self, shard: ShardId, read: Read) -> Result<(), Fatal> {
        match read {
            Read::Request { link, request } => {
                if let Op::Online { channel, users } = &request.op {
                    self.serve_online(&link, &request, channel, users)?; // other nodes may have to be asked
                } else if self.outputs.is_connected(&link) {
                    let result = self.serve_request(shard, &link, &request)?;
                    self.pages.end(&result);
                    let refusal = |code| Refusal { code, retry_after_ms: 0, leader: None };
                    self.outputs.reply(&link, request.id, result.map_err(refusal));
                }
            }
            Read::Barrier { ask } => self.operated(ask, Ok(())),
            Read::Unsubscribe { link, channel } => {
                if self.outputs.is_connected(&link) {
                    self.outputs.unsubscribe(shard, &channel, link.gateway);
                }
            }
        }
        Ok(())
    }

    fn serve_request(&mut self, shard: ShardId, link: &Link, request: &Request) -> Served {
        match &request.op {
            Op::Members { channel, after, limit, list } => {
                self.serve_members(request, channel, (*after, *list), *limit)
            }
            Op::Describe { channel } => self.serve_settings(request, channel),
            Op::Fetch { channel, after, epoch, limit, freshness, is_current } => {
                let cursor = Cursor { channel: *channel, after: *after, epoch: *epoch };
                self.serve_fetch(request, &cursor, *limit, *freshness, *is_current)
            }
            Op::List { channel, selection, limit } => self.serve_list(request, channel, *selection, *limit),
            Op::Subscribe { channel, after, epoch } => {
                let cursor = Cursor { channel: *channel, after: *after, epoch: *epoch };
                self.serve_subscribe(shard, link, request, &cursor)
            }
            Op::Sync { after, epoch, limit } => self.serve_sync(request, *after, *epoch, *limit),
            Op::Watch { users } => self.serve_watch(request, users),
            Op::Inbox { before, limit } => self.serve_inbox(request, *before, *limit),
            Op::People { list } => Ok(Ok(Answer::People {
                users: self.machines.read_people(request.tenant, &request.user, *list)?,
            })),
            Op::Requests => {
                let entries = self.machines.read_requests(request.tenant, &request.user)?;
                Ok(Ok(Answer::Synced { cursor: UserSeq(0), more: false, entries }))
            }
            Op::Readers { channel } => self.serve_readers(request, channel),
            Op::Reader { user, .. } if self.machines.has_blocked(request.tenant, user, &request.user)? => {
                Ok(Ok(Answer::Reader { progress: Default::default() }))
            }
            Op::Reader { user, channel } => {
                let progress = self.machines.read_progress(request.tenant, user, channel)?;
                Ok(Ok(Answer::Reader { progress }))
            }
            Op::Mentions { before, limit } => {
                let limit = usize::from(*limit).clamp(1, MENTIONS_PAGE_MAX);
                let page = self.machines.read_mentions(request.tenant, &request.user, *before, limit)?;
                Ok(Ok(Answer::Mentions { more: page.0, mentions: page.1 }))
            }
            Op::CheckToken { issued_s } => match self.is_revoked(request, *issued_s)? {
                true => Ok(Err(Code::TOKEN_INVALID)),
                false => Ok(Ok(Answer::Flagged)),
            },
            Op::Register { session, issued_s, .. } => {
                let Request { tenant, user, .. } = request;
                if self.is_revoked(request, *issued_s)? {
                    self.presence.handle_unregister(
                        &context!(self),
                        (*tenant, *user),
                        (link.gateway, *session),
                        true,
                    );
                    return Ok(Err(Code::TOKEN_INVALID));
                }
                let view = self.machines.read_inbox(request.tenant, &request.user, UserSeq(u64::MAX), 0)?;
                self.repeat_blocks(link, request, *session)?;
                let hides_reads = self.machines.hides_reads(*tenant, user)?;
                Ok(Ok(Answer::Registered { user_seq: view.user_seq, hides_reads }))
            }
            Op::Publish { .. }
            | Op::Create { .. }
            | Op::Join { .. }
            | Op::Leave { .. }
            | Op::Configure { .. }
            | Op::Moderate { .. }
            | Op::Read { .. }
            | Op::LogOut { .. }
            | Op::Push { .. }
            | Op::HidePresence { .. }
            | Op::Quiet { .. }
            | Op::HideReads { .. }
            | Op::SetListed { .. }
            | Op::Block { .. }
            | Op::Flag { .. }
            | Op::Online { .. } => {
                unreachable!("commands go to the log, and ONLINE has its own way")
            }
        }
    }

    /// A channel as the sender of a request may see it.
    fn view(&mut self, channel: &ChannelId, request: &Request) -> Result<Option<ReadChannel>, Fatal> {
        self.machines.read_channel(channel, request.tenant, &request.user)
    }

    fn serve_members(
        &mut self,
        request: &Request,
        channel: &ChannelId,
        from: (MemberNo, MemberList),
        limit: u16,
    ) -> Served {
        let limit = usize::from(limit).clamp(1, MEMBERS_PAGE_MAX);
        let (tenant, user) = (request.tenant, &request.user);
        let page = self.machines.read_members(channel, tenant, user, from, limit, self.wall)?;
        Ok(page.map(|(more, members)| Answer::Members { more, members }))
    }

    fn serve_settings(&mut self, request: &Request, channel: &ChannelId) -> Served {
        let view = self.machines.read_settings(channel, request.tenant, &request.user, self.wall)?;
        let answer = |SettingsView { class, head, member, settings }| Answer::Settings {
            class,
            head,
            member,
            settings,
        };
        Ok(view.map(answer).ok_or(Code::NOT_FOUND))
    }

    fn serve_fetch(
        &mut self,
        request: &Request,
        cursor: &Cursor,
        limit: u16,
        freshness: Freshness,
        is_current: bool,
    ) -> Served {
        let Some(view) = self.view(&cursor.channel, request)? else {
            return Ok(Err(Code::NOT_FOUND));
        };
        // A stale replica, or a former member's view, may end before the cursor. Then there is nothing to read, but the
        // cursor is still valid.
        let may_be_ahead = freshness == Freshness::Stale || !view.is_present;
        if self.is_void(cursor, &view) || (cursor.after > view.head && !may_be_ahead) {
            return Ok(Ok(self.reset_channel(&view)));
        }
        // SPEC W-FETCH-2. A former member sees no events after its removal, so it gets what it may read.
        if matches!(freshness, Freshness::AtLeast(seq) if view.is_present && view.head < seq) {
            return Ok(Err(Code::UNAVAILABLE));
        }
        if cursor.after >= view.head {
            let (head, messages) = (view.head, view.messages);
            return Ok(Ok(Answer::Page { head, messages, events: Vec::new(), changes: Vec::new() }));
        }
        let body_max = self.config.body_max;
        let from = (cursor.after, is_current);
        let page = self.machines.read_page(&cursor.channel, view.member, from, limit, body_max)?;
        let PageView { head, messages, events, changes } = page;
        Ok(Ok(Answer::Page { head, messages, events, changes }))
    }

    fn serve_list(
        &mut self,
        request: &Request,
        channel: &ChannelId,
        selection: Selection,
        limit: u16,
    ) -> Served {
        let view = self.view(channel, request)?.filter(|view| view.is_present);
        let Some(view) = view else { return Ok(Err(Code::NOT_FOUND)) };
        let (limit, body_max) = (limit.min(LIST_EVENTS_MAX as u16), self.config.body_max);
        let (page, more) = self.machines.read_list(channel, view.member, selection, limit, body_max)?;
        let PageView { head, events, changes, .. } = page;
        Ok(Ok(Answer::Listed { more, head, events, changes }))
    }

    fn serve_subscribe(&mut self, shard: ShardId, link: &Link, request: &Request, cursor: &Cursor) -> Served {
        let view = self.view(&cursor.channel, request)?.filter(|view| view.is_present);
        let Some(view) = view else { return Ok(Err(Code::NOT_FOUND)) };
        if self.is_void(cursor, &view) || cursor.after > view.head {
            return Ok(Ok(self.reset_channel(&view)));
        }
        let subscribed = self.outputs.subscribe(shard, cursor.channel, link.gateway);
        if subscribed.is_ok() && view.members <= READERS_MAX {
            self.receipts.handle_subscribed(&mut context!(self), request.tenant, cursor.channel)?;
        }
        let head = if is_planted(Bug::HeadNotHealed) { cursor.after } else { view.head };
        Ok(subscribed.map(|()| Answer::Subscribed { head, messages: view.messages, member: view.member }))
    }

    fn serve_sync(&mut self, request: &Request, after: UserSeq, epoch: Epoch, limit: u16) -> Served {
        let limit = usize::from(limit).clamp(1, SYNC_ENTRIES_MAX);
        let view = self.machines.read_inbox(request.tenant, &request.user, after, limit)?;
        if epoch != self.config.epoch || after > view.user_seq {
            return Ok(Ok(Answer::ResetInbox { epoch: self.config.epoch, user_seq: view.user_seq }));
        }
        let last = view.entries.last().map_or(view.user_seq, |entry| entry.user_seq);
        let cursor = if view.more { last } else { view.user_seq };
        let (more, mut entries) = (view.more, view.entries);
        if !more {
            // SPEC W-SYNC-5
            let mut news = self.large_with_news(request.tenant, &request.user)?;
            // The cursor passes the rows of this page, so only the other channels may be left out.
            let mut free = entries.len()..SYNC_ENTRIES_MAX;
            news.retain(|large| {
                entries.iter().any(|entry| entry.channel == large.channel) || free.next().is_some()
            });
            entries.retain(|entry| !news.iter().any(|large| large.channel == entry.channel));
            entries.extend(news);
        }
        Ok(Ok(Answer::Synced { cursor, more, entries }))
    }

    fn serve_inbox(&mut self, request: &Request, before: UserSeq, limit: u16) -> Served {
        let limit = usize::from(limit).clamp(1, SYNC_ENTRIES_MAX);
        self.large_with_news(request.tenant, &request.user)?;
        let live = |entry: &SyncEntry| self.exchange.live(entry);
        let (cursor, more, entries) =
            self.machines.read_newest(request.tenant, &request.user, (before, limit), live)?;
        Ok(Ok(Answer::Synced { cursor, more, entries }))
    }

    /// Whether a cursor belongs to another history or is below the floor (contract C5).
    fn is_void(&self, cursor: &Cursor, view: &ReadChannel) -> bool {
        (cursor.epoch != self.config.epoch && !is_planted(Bug::StaleEpochAccepted))
            || cursor.after.0.saturating_add(1) < view.floor.0
    }

    fn reset_channel(&self, view: &ReadChannel) -> Answer {
        Answer::ResetChannel { epoch: self.config.epoch, floor: view.floor, head: view.head }
    }
}

/// The key under which [`Bug::LeaseOnWallClock`] stores the time of the last round.
pub(super) fn lease_key(node: NodeId, shard: ShardId) -> u64 {
    node.0 << 32 | u64::from(shard.0)
}

/// A client's position in a channel.
struct Cursor {
    channel: ChannelId,
    after: Seq,
    epoch: Epoch,
}
