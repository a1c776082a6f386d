//! Translation of a shard's answers into frames for the client.

use throng_base::{Instant, Key};
use throng_wire::code::ClientRule;
use throng_wire::frame::{
    Ack, Channel, ErrorFrame, Flagged, Listed, Member, MembersPage, MentionsPage, OnlineList, Page,
    PageEvent, Reset, Settings, Subscribed, Synced, TypingUpdate,
};
use throng_wire::link::{Answer, Op, Refusal, Reply, ToGateway, ToRouter};
use throng_wire::{ChannelId, Code, Event, EventChange, Frame, NodeId, RequestId, UserSeq};

use crate::gateway::Gateway;
use crate::limits::UNAVAILABLE_RETRY_MS;
use crate::pending::{Pending, Purpose, answer_size};
use crate::request::scope_of;
use crate::session::session_ref;
use crate::subscription::SubscribeOutcome;
use crate::{Denial, Output, Requester};

impl Gateway {
    /// Handles a message from a node whose link is up.
    pub fn handle_router(&mut self, now: Instant, node: NodeId, message: ToGateway) {
        if !self.routes.is_up(node) {
            return; // left over from a broken link
        }
        match message {
            ToGateway::Reply(reply) => self.reply(now, node, reply),
            ToGateway::Timing(timing) => self.note_timing(node, timing),
            ToGateway::Deliver { channel, event, sender } => {
                self.deliver(now, node, channel, core::slice::from_ref(&event), sender);
            }
            ToGateway::Lagged { channel, head } => self.stream_lagged(now, node, channel, head),
            ToGateway::Withheld { channel, seq } => self.withheld(now, node, channel, seq),
            ToGateway::Hint { session, channel, head, user_seq } => {
                self.hint(now, Key::from_u64(session.0), channel, head, user_seq);
            }
            ToGateway::ReadUpdate { session, entry } => {
                self.read_update(now, Key::from_u64(session.0), &entry);
            }
            ToGateway::Typing { channel, members } => {
                let update = |members| Frame::TypingUpdate(TypingUpdate { channel, members });
                self.hint_subscribers(now, (node, &channel), &members, update, |_| true);
            }
            ToGateway::SeenBy { channel, marks } => {
                self.seen_by(now, node, channel, marks);
            }
            ToGateway::ReadsHidden { session, is_hidden } => {
                self.reads_hidden(Key::from_u64(session.0), is_hidden);
            }
            ToGateway::Blockers { session, users } => self.blocked_by(now, Key::from_u64(session.0), users),
            ToGateway::Presence { tenant, users } => self.presence_update(now, node, tenant, &users),
            ToGateway::LoggedOut { session, revocation } => {
                let key = Key::from_u64(session.0);
                let token = self.sessions.get(key).map(|found| (found.device, found.registration.issued_s()));
                if token.is_some_and(|(device, issued_s)| revocation.covers(device, issued_s)) {
                    self.close(now, key, Denial::LoggedOut);
                }
            }
            ToGateway::Evicted { session } => {
                let key = Key::from_u64(session.0);
                if self.sessions.get(key).is_some() {
                    self.handle_denial(now, key, Denial::UserSessions, "");
                }
            }
            ToGateway::Leads { shards } => self.leads(now, node, &shards),
            // For the driver, which opens the links and reports which are up.
            ToGateway::Nodes { .. } => {}
            ToGateway::Unknown => self.counters.unknown += 1,
        }
    }

    fn reply(&mut self, now: Instant, node: NodeId, reply: Reply) {
        let timing = self.take_timing(node);
        let Some(pending) = self.pending.take(node, reply.id) else { return };
        let key = pending.session;
        match reply.result {
            Ok(answer) => {
                self.report_send(&pending, timing, None);
                self.complete(now, pending, answer);
            }
            Err(refusal) => match self.next_to_ask(&pending, &refusal) {
                None => self.fail(now, pending, refusal),
                Some(leader) => {
                    if let Some(pending) = self.reroute(now, pending, leader) {
                        self.fail(now, pending, refusal);
                    }
                }
            },
        }
        self.unpark(now, key);
    }

    fn complete(&mut self, now: Instant, pending: Pending, answer: Answer) {
        self.release(&pending);
        let key = pending.session;
        match (pending.purpose, &pending.op, answer) {
            (
                Purpose::Publish,
                Op::Publish { channel, client_msg_id, .. },
                Answer::Published { seq, ts, duplicate },
            ) => {
                let ack = Ack { channel: *channel, client_msg_id: *client_msg_id, seq, ts, duplicate };
                self.answer(now, key, &Frame::Ack(ack));
            }
            (Purpose::Read, _, Answer::Read) => {}
            (Purpose::Register { .. }, _, Answer::Registered { user_seq, hides_reads }) => {
                self.reads_hidden(key, hides_reads);
                self.registered(now, &pending, user_seq);
            }
            (Purpose::Renew, Op::Subscribe { .. }, Answer::Subscribed { head, .. }) => {
                self.subscription_answered(now, &pending, SubscribeOutcome::From(head));
            }
            (Purpose::Renew, Op::Subscribe { channel, .. }, Answer::ResetChannel { .. }) => {
                // The channel's history no longer covers this gateway's position. The client knows its own cursor and
                // subscribes again from there.
                self.reset_channel(now, &pending, Reset::Subscription { channel: *channel });
            }
            (Purpose::Service(ticket), _, answer) => {
                self.outputs.push_back(Output::Answered { ticket, result: Ok(answer) });
            }
            (Purpose::Request(request), _, answer) => self.complete_request(now, &pending, request, answer),
            // Any other answer is a bug in the router.
            (Purpose::Publish | Purpose::Read | Purpose::Register { .. } | Purpose::Renew, _, _) => {
                self.fail_released(now, pending, internal());
            }
        }
    }

    fn complete_request(&mut self, now: Instant, pending: &Pending, request: RequestId, answer: Answer) {
        let key = pending.session;
        let channel = channel_of(&pending.op);
        match (&pending.op, answer) {
            (
                Op::Create { .. }
                | Op::Join { .. }
                | Op::Leave { .. }
                | Op::Configure { .. }
                | Op::Moderate { .. },
                Answer::Channel { class, head, member },
            ) => {
                self.answer(now, key, &Frame::Channel(Channel { request, channel, class, head, member }));
            }
            (Op::Members { .. }, Answer::Members { more, members }) => {
                self.answer(now, key, &Frame::MembersPage(MembersPage { request, channel, more, members }));
            }
            (Op::Describe { .. }, Answer::Settings { class, head, member, settings }) => {
                let Member { member, role, until, .. } = member;
                let frame = Settings { request, channel, class, head, member, role, until, settings };
                self.answer(now, key, &Frame::Settings(frame));
            }
            (Op::Fetch { .. }, Answer::Page { head, messages, events, changes }) => {
                let page = Page { request, channel, head, messages, events: Vec::new(), changes };
                self.page(now, key, page, &events)
            }
            (Op::List { .. }, Answer::Listed { more, head, events, changes }) => {
                let listed = Listed { request, channel, more, head, events: Vec::new(), changes };
                self.listed(now, key, listed, &events);
            }
            (Op::Fetch { .. }, Answer::ResetChannel { epoch, floor, head }) => {
                self.answer(now, key, &Frame::Reset(Reset::Channel { request, channel, epoch, floor, head }));
            }
            (Op::Subscribe { .. }, Answer::Subscribed { head, messages, member }) => {
                let subscribed = Subscribed { request, channel, head, messages, member };
                self.answer(now, key, &Frame::Subscribed(subscribed));
                self.subscription_answered(now, pending, SubscribeOutcome::From(head));
            }
            (Op::Subscribe { .. }, Answer::ResetChannel { epoch, floor, head }) => {
                self.reset_channel(now, pending, Reset::Channel { request, channel, epoch, floor, head });
            }
            (Op::Sync { .. }, Answer::Synced { cursor, more, entries }) => {
                self.note_user_seq(key, cursor);
                self.answer(now, key, &Frame::Synced(Synced { request, cursor, more, entries }));
            }
            // These entries leave gaps, so the client cannot continue after them (SPEC W-SYNC-4).
            (Op::Inbox { .. }, Answer::Synced { more, entries, .. }) => {
                let synced = Synced { request, cursor: UserSeq(0), more, entries };
                self.answer(now, key, &Frame::Synced(synced));
            }
            (Op::Mentions { .. }, Answer::Mentions { more, mentions }) => {
                self.answer(now, key, &Frame::MentionsPage(MentionsPage { request, more, mentions }));
            }
            (Op::Online { .. }, Answer::Online { users }) => {
                let states = users.iter().map(|user| (user.status, user.last_active_at)).collect();
                self.answer(now, key, &Frame::OnlineList(OnlineList { request, states }));
            }
            (Op::Flag { .. }, Answer::Flagged) => {
                self.answer(now, key, &Frame::Flagged(Flagged { request }));
            }
            (Op::Watch { users }, Answer::Watched { users: visible }) => {
                self.watched(now, key, request, users, &visible);
            }
            (Op::Sync { .. }, Answer::ResetInbox { epoch, user_seq }) => {
                self.note_user_seq(key, user_seq);
                self.answer(now, key, &Frame::Reset(Reset::Inbox { request, epoch, user_seq }));
            }
            // Any other answer is a bug in the router, but the client must not wait forever.
            (
                Op::Create { .. }
                | Op::Join { .. }
                | Op::Leave { .. }
                | Op::Members { .. }
                | Op::Describe { .. }
                | Op::Configure { .. }
                | Op::Moderate { .. }
                | Op::Fetch { .. }
                | Op::List { .. }
                | Op::Subscribe { .. }
                | Op::Sync { .. }
                | Op::Watch { .. }
                | Op::Inbox { .. }
                | Op::Mentions { .. }
                | Op::Online { .. }
                | Op::Readers { .. }
                | Op::Reader { .. }
                | Op::Publish { .. }
                | Op::Read { .. }
                | Op::Flag { .. }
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
                | Op::Block { .. },
                _,
            ) => self.fail_released(now, pending.clone(), internal()),
        }
    }

    /// Sends a page, cut at the frame limit. It may contain fewer events than requested (SPEC W-FETCH-1, W-LIM-2).
    fn page<'a>(&mut self, now: Instant, key: Key, mut page: Page<'a>, events: &'a [Event]) {
        let first = events.first().map_or(0, |event| event.seq.0);
        // A page cannot express a gap.
        let consecutive = events.iter().zip(first..).take_while(|(event, seq)| event.seq.0 == *seq).count();
        page.events = fitting(self.config.frame_max(), &events[..consecutive], &mut page.changes);
        self.answer(now, key, &Frame::Page(page));
    }

    /// Sends selected events, cut like a page.
    fn listed<'a>(&mut self, now: Instant, key: Key, mut listed: Listed<'a>, events: &'a [Event]) {
        listed.events = fitting(self.config.frame_max(), events, &mut listed.changes);
        listed.more |= listed.events.len() < events.len();
        self.answer(now, key, &Frame::Listed(listed));
    }

    fn reset_channel(&mut self, now: Instant, pending: &Pending, reset: Reset) {
        self.answer(now, pending.session, &Frame::Reset(reset));
        self.subscription_answered(now, pending, SubscribeOutcome::Reset);
    }

    fn registered(&mut self, now: Instant, pending: &Pending, user_seq: UserSeq) {
        let key = pending.session;
        let Some(session) = self.sessions.get_mut(key).filter(|session| session.needs_registration()) else {
            if pending.reroutes > 0 {
                // The end of the session may have been reported to another node. An entry that stayed would count
                // towards the sessions of the user.
                let Requester { tenant, user, .. } = pending.from;
                let message =
                    ToRouter::Unregister { tenant, user, session: session_ref(key), is_final: false };
                self.outputs.push_back(Output::ToRouter { node: pending.node, message });
            }
            return;
        };
        let shard = self.routes.shard(session.user.slot());
        if pending.generation == self.routes.generation(shard)
            && self.routes.leader(shard) == Some(pending.node)
        {
            session.registration.confirm();
        } else {
            session.registration.lapse();
            self.renewal.start(now);
        }
        let has_news = session.registration.learn(user_seq);
        // A client syncs after WELCOME in any case.
        if !self.open(now, key) && has_news {
            self.lag_all(now, key);
        }
    }

    /// Closes a session that its shard has refused, since no logout would reach it. Other failures are retried.
    fn not_registered(&mut self, now: Instant, key: Key, code: Code) {
        let Some(session) = self.sessions.get_mut(key).filter(|session| session.needs_registration()) else {
            return;
        };
        match code {
            Code::TOKEN_INVALID => self.handle_denial(now, key, Denial::LoggedOut, ""),
            Code::LIMIT => self.handle_denial(now, key, Denial::UserSessions, ""), // SPEC W-AUTH-6
            _ if code.rule() == ClientRule::GiveUp => self.close(now, key, Code::INTERNAL),
            _ => {
                session.registration.lapse();
                self.renewal.retry(now);
            }
        }
    }

    /// Fails a request: a client gets an ERROR, and a registration is retried.
    pub(crate) fn fail(&mut self, now: Instant, pending: Pending, refusal: Refusal) {
        self.release(&pending);
        self.fail_released(now, pending, refusal);
    }

    fn fail_released(&mut self, now: Instant, pending: Pending, refusal: Refusal) {
        self.report_send(&pending, None, Some(refusal.code));
        let key = pending.session;
        let retry_after_ms = match refusal.retry_after_ms {
            0 if refusal.code == Code::UNAVAILABLE => UNAVAILABLE_RETRY_MS,
            given => given,
        };
        if let Purpose::Service(ticket) = pending.purpose {
            let refusal = Refusal { retry_after_ms, leader: None, ..refusal };
            return self.outputs.push_back(Output::Answered { ticket, result: Err(refusal) });
        }
        if pending.purpose.is_client() && pending.purpose != Purpose::Read {
            let scope = scope_of(pending.purpose, &pending.op);
            self.counters.errors += 1;
            let (code, rule) = (refusal.code, refusal.code.rule());
            let error = ErrorFrame { scope, code, rule, retry_after_ms, detail: "" };
            self.answer(now, key, &Frame::Error(error));
        }
        match pending.op {
            Op::Subscribe { .. } if refusal.code.rule() == ClientRule::GiveUp => {
                self.subscription_answered(now, &pending, SubscribeOutcome::Refused);
            }
            Op::Subscribe { .. } => self.subscription_answered(now, &pending, SubscribeOutcome::Later),
            Op::Register { .. } => self.not_registered(now, key, refusal.code),
            Op::Publish { .. }
            | Op::Create { .. }
            | Op::Join { .. }
            | Op::Leave { .. }
            | Op::Members { .. }
            | Op::Describe { .. }
            | Op::Configure { .. }
            | Op::Moderate { .. }
            | Op::Fetch { .. }
            | Op::List { .. }
            | Op::Sync { .. }
            | Op::Watch { .. }
            | Op::Inbox { .. }
            | Op::Mentions { .. }
            | Op::Online { .. }
            | Op::Readers { .. }
            | Op::Reader { .. }
            | Op::Read { .. }
            | Op::CheckToken { .. }
            | Op::LogOut { .. }
            | Op::Push { .. }
            | Op::HidePresence { .. }
            | Op::Quiet { .. }
            | Op::SetListed { .. }
            | Op::People { .. }
            | Op::Requests
            | Op::HideReads { .. }
            | Op::Block { .. }
            | Op::Flag { .. } => {}
        }
    }

    /// Releases the space that was reserved for the answer.
    fn release(&mut self, pending: &Pending) {
        if !pending.purpose.is_client() {
            return;
        }
        let size = answer_size(&pending.op, self.config.frame_max());
        if let Some(session) = self.sessions.get_mut(pending.session) {
            session.unanswered.release(size);
        }
    }

    fn note_user_seq(&mut self, key: Key, user_seq: UserSeq) {
        if let Some(session) = self.sessions.get_mut(key) {
            session.registration.learn(user_seq);
        }
    }
}

/// Returns the first events that fit into a frame, and drops the changes of the others.
fn fitting<'a>(frame_max: usize, events: &'a [Event], changes: &mut Vec<EventChange>) -> Vec<PageEvent<'a>> {
    /// Largest header of an event in a page: number, kind, sender, timestamp, origin, lengths.
    const EVENT_HEAD_MAX: usize = 8 + 1 + 8 + 8 + 16 + 8 + 4;
    let mut room = frame_max.saturating_sub(64);
    let mut changed = 0;
    let fitting = events.iter().take_while(|event| {
        let change = changes.get(changed).filter(|change| change.seq == event.seq);
        let size = EVENT_HEAD_MAX + event.content_len() + change.map_or(0, EventChange::len_max);
        let fits = size <= room;
        room = room.saturating_sub(size);
        changed += usize::from(fits && change.is_some());
        fits
    });
    let fitting = fitting.map(PageEvent::from).collect();
    changes.truncate(changed);
    fitting
}

/// Returns the channel of an operation, or the nil id if it has none.
pub(crate) fn channel_of(op: &Op) -> ChannelId {
    match op {
        Op::Publish { channel, .. }
        | Op::Create { channel, .. }
        | Op::Join { channel, .. }
        | Op::Leave { channel, .. }
        | Op::Members { channel, .. }
        | Op::Describe { channel }
        | Op::Configure { channel, .. }
        | Op::Moderate { channel, .. }
        | Op::Fetch { channel, .. }
        | Op::List { channel, .. }
        | Op::Subscribe { channel, .. }
        | Op::Readers { channel }
        | Op::Reader { channel, .. }
        | Op::Online { channel, .. }
        | Op::Read { channel, .. }
        | Op::Flag { channel, .. }
        | Op::Block { channel, .. } => *channel,
        Op::Sync { .. }
        | Op::Inbox { .. }
        | Op::Mentions { .. }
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
        | Op::HideReads { .. } => ChannelId::NIL,
    }
}

fn internal() -> Refusal {
    Refusal { code: Code::INTERNAL, retry_after_ms: 0, leader: None }
}
