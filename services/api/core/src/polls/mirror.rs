//! The client's end of a session that the requests of one token share.

use core::time::Duration;
use std::collections::BTreeMap;

use throng_base::Instant;
use throng_wire::event::Membership;
use throng_wire::frame::{
    Answer, Close, Deliver, ErrorFrame, ErrorScope, Lagged, Presence, PresenceStatus, PresenceUpdate, Reset,
    Split, Subscribe, Typing, Unsubscribe, UserPresence, Welcome, split,
};
use throng_wire::limits::{FRAME_OVERHEAD_MAX, READERS_MAX};
use throng_wire::{
    ChannelId, ClientMsgId, Code, Epoch, EventKind, Frame, MemberNo, RequestId, Seq, UserId, UserSeq,
};

use super::cursors::WatchList;
use super::feed::{Feed, Following, Standing};
use super::signals::Signals;
use crate::limits::{
    CALL_ANSWER_BYTES_MAX, POLL_ASKS_MAX, POLL_CHANNEL_LIFE, POLL_CHANNELS_MAX, POLL_EVENT_BYTES_MAX,
    POLL_HIDING_MAX, POLL_MARKS_MAX, POLL_RETRY, POLL_RIGHTS_LIFE,
};

/// Identifies an HTTP request in its session. Later requests have higher tickets.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Ticket(pub(super) u64);

/// Why a session has ended, or why a request is refused like a session.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ended {
    pub code: Code,
    pub retry_after_ms: u32,
    pub reason: String,
}

impl Ended {
    /// Leaves the time of a retry to the client.
    pub fn new(code: Code, reason: &str) -> Self {
        Self { code, retry_after_ms: 0, reason: reason.to_owned() }
    }

    /// Appends the CLOSE.
    pub fn write(&self, out: &mut Vec<u8>) {
        let Self { code, retry_after_ms, ref reason } = *self;
        append(out, &Frame::Close(Close { code, rule: code.rule(), retry_after_ms, reason }));
    }
}

/// A request or a send in flight. The gateway answers each one, and limits their number (SPEC W-ORD-6, W-LIM-3).
#[derive(Debug)]
struct Asked {
    /// The key by which the gateway's answer is recognised.
    scope: ErrorScope,
    /// The HTTP request that waits for the answer, and the request id that its client has chosen.
    client: Option<(Ticket, RequestId)>,
    topic: Topic,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Topic {
    Subscription(ChannelId),
    Presence,
    Other,
}

/// The present state of a session, as its frames describe it.
#[derive(Debug, Default)]
pub struct Mirror {
    welcome: Option<Box<[u8]>>,
    user: UserId,
    epoch: Epoch,
    frame_max: usize,
    ended: Option<Ended>,
    feeds: BTreeMap<ChannelId, Box<Feed>>,
    /// Bytes of events that the feeds may still keep.
    room: usize,
    /// The watch list that the session has or has asked for.
    watch: Option<WatchList>,
    watch_not_before: Instant,
    watch_asked_at: Instant,
    /// The invisible clients, and when each last polled. Oldest first, at most [`POLL_HIDING_MAX`].
    hiding: Vec<(u32, Instant)>,
    /// Of the watched users.
    presences: Vec<UserPresence>,
    pub(super) inbox: UserSeq,
    /// Counts the reasons to read the inbox. `hints_synced` is its value before the latest complete sync.
    pub(super) hints: u64,
    pub(super) hints_synced: u64,
    /// Whether a sync has listed a large channel.
    pub(super) has_large: bool,
    pub(super) signals: Signals,
    asked: Vec<Asked>,
    answers: Vec<(Ticket, Vec<u8>)>,
    /// The last ticket or request id.
    counter: u64,
    upstream: Vec<u8>,
}

impl Mirror {
    /// Creates the mirror of a session that has not had its WELCOME.
    pub fn new() -> Self {
        Self { room: POLL_EVENT_BYTES_MAX, hints: 1, ..Self::default() }
    }

    /// Returns whether the session has had its WELCOME.
    ///
    /// # Errors
    /// It has ended.
    pub fn is_open(&self) -> Result<bool, Ended> {
        self.ended.clone().map_or(Ok(self.welcome.is_some()), Err)
    }

    /// Ends the session, unless it has ended already.
    pub fn end(&mut self, ended: Ended) {
        self.ended.get_or_insert(ended);
    }

    /// Returns the longest frame that a client may send.
    pub fn frame_max(&self) -> usize {
        self.frame_max
    }

    /// Returns the frames to send to the gateway. Call it after every other method.
    pub fn take_upstream(&mut self) -> Vec<u8> {
        core::mem::take(&mut self.upstream)
    }

    /// Notes the start of an HTTP request.
    pub fn enter(&mut self) -> Ticket {
        self.counter += 1;
        Ticket(self.counter)
    }

    /// Notes the end of an HTTP request, and drops its answers.
    pub fn leave(&mut self, ticket: Ticket) {
        self.answers.retain(|(owner, _)| *owner != ticket);
        for asked in &mut self.asked {
            asked.client.take_if(|(owner, _)| *owner == ticket);
        }
    }

    /// Subscribes to a channel unless that is done or in progress. `after` is an event that probably exists.
    pub fn follow(&mut self, now: Instant, ticket: Ticket, channel: ChannelId, after: Seq) -> Following {
        let may_ask = self.asked.len() < POLL_ASKS_MAX;
        let epoch = self.epoch;
        let Some(feed) = self.feed(now, channel) else { return Following::Pending };
        match feed.standing {
            Standing::Live => return Following::At(feed.head),
            Standing::Refused(last) if ticket <= last => return Following::Refused,
            Standing::Idle(not_before) if now < not_before => {}
            Standing::Idle(_) | Standing::Refused(_) if may_ask => {
                feed.standing = Standing::Asking;
                let after = if feed.head == Seq(0) { after } else { feed.head };
                let request = self.ask(None, Topic::Subscription(channel));
                self.send(&Frame::Request(
                    request,
                    Subscribe { channel, after, epoch, wants_digests: false }.into(),
                ));
            }
            _ => {}
        }
        Following::Pending
    }

    /// Returns the members who are typing in a channel that the session follows.
    pub fn typists(&self, now: Instant, channel: ChannelId) -> Vec<MemberNo> {
        self.feeds.get(&channel).and_then(|feed| feed.typists(now)).unwrap_or_default().to_vec()
    }

    /// Makes the user appear online unless another client is invisible, and watches these users.
    pub fn show(&mut self, now: Instant, users: &[UserId]) {
        if now.since(self.watch_asked_at) >= POLL_RIGHTS_LIFE {
            self.watch = None; // SPEC W-PRES-2: only PRESENCE has the rights checked
        }
        self.watch(now, &WatchList { users: users.to_vec(), ..WatchList::default() });
    }

    /// Returns whether the rights for a watch list are being checked.
    pub fn is_checking_rights(&self) -> bool {
        self.asked.iter().any(|asked| asked.topic == Topic::Presence)
    }

    /// Returns the presence of a watched user, if it is known.
    pub fn presence_of(&self, user: UserId) -> Option<UserPresence> {
        let at = self.presences.binary_search_by_key(&user, |presence| presence.user).ok()?;
        Some(self.presences[at]).filter(|presence| presence.status != PresenceStatus::Unknown)
    }

    /// Unsubscribes from the channels that no request has named for a while, and drops old events.
    pub fn sweep(&mut self, now: Instant) {
        self.signals.forget_old(now);
        self.feeds.values_mut().for_each(|feed| feed.forget_stale(now, &mut self.room));
        let unused = self.feeds.iter().filter(|(_, feed)| now.since(feed.used_at) > POLL_CHANNEL_LIFE);
        for channel in unused.map(|(channel, _)| *channel).collect::<Vec<_>>() {
            self.unsubscribe(channel);
        }
    }

    /// Handles complete frames from the gateway, and the inbox position that it knows.
    pub fn handle_frames(&mut self, now: Instant, mut frames: &[u8], inbox: UserSeq) {
        self.inbox = self.inbox.max(inbox);
        while let Ok(Split::Frame { consumed, payload }) = split(frames, frames.len()) {
            if let Ok(Some(frame)) = Frame::decode(&frames[payload]) {
                self.handle_frame(now, frame, &frames[..consumed]);
            }
            frames = &frames[consumed..];
        }
    }

    fn handle_frame(&mut self, now: Instant, frame: Frame<'_>, bytes: &[u8]) {
        match frame {
            Frame::Welcome(welcome) => {
                self.user = welcome.user;
                self.epoch = welcome.epoch;
                self.frame_max = welcome.frame_max as usize;
                self.welcome = Some(bytes.into());
            }
            // One client has said goodbye, but others may use the same token.
            Frame::Close(Close { code: Code::NORMAL, .. }) | Frame::Goaway(_) => {
                self.end(Ended::new(Code::GOING_AWAY, ""));
            }
            Frame::Close(Close { code, retry_after_ms, reason, .. }) => {
                self.end(Ended { retry_after_ms, ..Ended::new(code, reason) });
            }
            Frame::Signaled(signal) => self.signals.keep(now, signal.user, bytes),
            Frame::Deliver(deliver) => self.deliver(now, &deliver, bytes),
            Frame::Lagged(Lagged::Channel { channel, head }) => {
                self.hints += 1;
                self.change(channel, |feed| feed.head = feed.head.max(head));
            }
            Frame::Lagged(Lagged::All { .. }) => {
                self.hints += 1;
                let live = self.feeds.values_mut().filter(|feed| feed.standing == Standing::Live);
                live.for_each(|feed| feed.standing = Standing::Idle(now)); // the answers have the heads
            }
            Frame::Reset(Reset::Subscription { channel }) => {
                self.change(channel, |feed| feed.standing = Standing::Idle(now));
            }
            Frame::TypingUpdate(update) => {
                self.change(update.channel, |feed| feed.typing = Some((update.members, now)));
            }
            Frame::SeenBy(seen) => {
                let kept: usize = self.feeds.values().map(|feed| feed.marks.len()).sum();
                self.change(seen.channel, |feed| {
                    let room = (POLL_MARKS_MAX - kept).min(READERS_MAX - feed.marks.len());
                    feed.mark(now, &seen.marks, if feed.keeps_events { room } else { 0 });
                });
            }
            Frame::PresenceUpdate(PresenceUpdate { request: None, users }) => {
                for presence in users {
                    if let Ok(at) = self.presences.binary_search_by_key(&presence.user, |known| known.user) {
                        self.presences[at] = presence;
                    }
                }
            }
            answer => self.answered(now, answer),
        }
    }

    fn deliver(&mut self, now: Instant, deliver: &Deliver<'_>, bytes: &[u8]) {
        let Some(feed) = self.feeds.get_mut(&deliver.channel) else { return };
        feed.head = feed.head.max(deliver.seq);
        if matches!(deliver.kind, EventKind::EDIT | EventKind::DELETE | EventKind::SETTINGS) {
            feed.forget_through(deliver.seq, &mut self.room); // these erase earlier content (SPEC W-CHG-5, W-SET-10)
        }
        if feed.keeps_events {
            feed.keep(now, deliver.seq, bytes, &mut self.room);
        }
        let left = Membership::decode(deliver.body).filter(|_| deliver.kind == EventKind::LEFT);
        if left.is_some_and(|left| left.user == self.user) {
            // The gateway has ended the subscription (contract C7).
            feed.standing = Standing::Idle(Instant::ZERO);
            feed.left_at = deliver.seq;
        }
    }

    /// Learns from an answer, and passes it on under the request id of its client.
    fn answered(&mut self, now: Instant, mut frame: Frame<'_>) {
        let scope = match &frame {
            Frame::Ack(ack) => ErrorScope::Publish(ack.channel, ack.client_msg_id),
            Frame::Error(error) => error.scope,
            _ => request_in(&mut frame).map_or(ErrorScope::Session, |request| ErrorScope::Request(*request)),
        };
        let Some(at) = self.asked.iter().position(|asked| asked.scope == scope) else { return };
        let Asked { client, topic, .. } = self.asked.remove(at);
        match (topic, &frame) {
            (Topic::Subscription(channel), _) => self.subscribed(now, channel, &frame),
            (Topic::Presence, Frame::PresenceUpdate(update)) => {
                self.presences.clone_from(&update.users);
                self.presences.sort_unstable_by_key(|presence| presence.user);
            }
            (Topic::Presence, _) => {
                self.watch = None;
                self.watch_not_before = now + POLL_RETRY;
                self.presences = Vec::new();
            }
            (Topic::Other, _) => {}
        }
        let Some((ticket, id)) = client else { return };
        if let Some(request) = request_in(&mut frame) {
            *request = id;
        }
        // Only reads have long answers, so nothing was done.
        let held = self.answers.iter().filter(|(owner, _)| *owner == ticket).map(|(_, bytes)| bytes.len());
        if frame.payload_len() > FRAME_OVERHEAD_MAX && held.sum::<usize>() > CALL_ANSWER_BYTES_MAX {
            frame = refusal(id, Code::BUSY, "");
        }
        self.answers.push((ticket, frame.encoded().to_vec()));
    }

    fn subscribed(&mut self, now: Instant, channel: ChannelId, answer: &Frame<'_>) {
        let Some(feed) = self.feeds.get_mut(&channel) else { return };
        let head = feed.head;
        let is_typing = feed.deferred_typing.is_some();
        feed.standing = match answer {
            Frame::Answer(_, Answer::Subscribed(subscribed)) => {
                feed.head = feed.head.max(subscribed.head);
                feed.left_at = Seq(0);
                Standing::Live
            }
            // The next attempt begins at the head. A client learns of its void cursor when it fetches.
            Frame::Reset(Reset::Channel(_, reset)) if reset.head != head => {
                feed.head = reset.head;
                Standing::Idle(now)
            }
            Frame::Error(ErrorFrame { code: Code::NOT_FOUND, .. }) => Standing::Refused(Ticket(self.counter)),
            Frame::Error(error) => {
                Standing::Idle(now + POLL_RETRY.max(Duration::from_millis(error.retry_after_ms.into())))
            }
            _ => Standing::Idle(now + POLL_RETRY),
        };
        if is_typing && feed.standing == Standing::Idle(now) {
            self.follow(now, Ticket::default(), channel, head);
        } else if let Some(has_stopped) = feed.deferred_typing.take() {
            self.send(&Frame::Typing(Typing { channel, has_stopped }));
        }
    }

    /// Returns the feed of a channel, or a new one if there is room.
    fn feed(&mut self, now: Instant, channel: ChannelId) -> Option<&mut Feed> {
        if self.feeds.len() >= POLL_CHANNELS_MAX && !self.feeds.contains_key(&channel) {
            return None;
        }
        let feed = self.feeds.entry(channel).or_insert_with(|| Box::new(Feed::new(now)));
        feed.used_at = now;
        Some(feed)
    }

    fn change(&mut self, channel: ChannelId, change: impl FnOnce(&mut Feed)) {
        if let Some(feed) = self.feeds.get_mut(&channel) {
            change(feed);
        }
    }

    fn unsubscribe(&mut self, channel: ChannelId) {
        if let Some(mut feed) = self.feeds.remove(&channel) {
            feed.forget_through(Seq(u64::MAX), &mut self.room);
            self.send(&Frame::Unsubscribe(Unsubscribe { channel }));
        }
        // The gateway no longer subscribes for a request in flight, whatever its answer says.
        let void = self.asked.iter_mut().filter(|asked| asked.topic == Topic::Subscription(channel));
        void.for_each(|asked| asked.topic = Topic::Other);
    }

    /// Returns the id for a request. Two clients with one token may choose the same ids, so the session has its own.
    fn ask(&mut self, client: Option<(Ticket, RequestId)>, topic: Topic) -> RequestId {
        self.counter += 1;
        self.asked.push(Asked { scope: ErrorScope::Request(RequestId(self.counter)), client, topic });
        RequestId(self.counter)
    }

    pub(super) fn send(&mut self, frame: &Frame<'_>) {
        append(&mut self.upstream, frame);
    }

    /// Returns the feed of a channel whose events a client has through `position`, and drops those.
    pub(super) fn confirm(&mut self, now: Instant, channel: ChannelId, position: Seq) -> Option<&Feed> {
        let feed = self.feeds.get_mut(&channel)?;
        feed.keeps_events = true;
        feed.forget_through(position, &mut self.room);
        feed.forget_stale(now, &mut self.room);
        Some(feed)
    }

    pub(super) fn known(&self, channel: ChannelId) -> Option<&Feed> {
        self.feeds.get(&channel).map(Box::as_ref)
    }

    /// Sets the watch list unless the session has it. Returns false if that has to wait.
    pub(super) fn watch(&mut self, now: Instant, list: &WatchList) -> bool {
        let list = self.merge_visibility(now, list);
        if self.watch.as_ref() != Some(&list) && now >= self.watch_not_before {
            self.forward_presence(now, None, list.clone());
        }
        self.watch == Some(list)
    }

    /// Returns a client's list for the session, which is invisible while any of its clients is (SPEC W-PRES-4).
    pub(super) fn merge_visibility(&mut self, now: Instant, list: &WatchList) -> WatchList {
        self.hiding.retain(|(client, at)| *client != list.client && now.since(*at) <= POLL_CHANNEL_LIFE);
        if list.is_invisible {
            self.hiding.drain(..self.hiding.len().saturating_sub(POLL_HIDING_MAX - 1));
            self.hiding.push((list.client, now));
        }
        WatchList { client: 0, is_invisible: !self.hiding.is_empty(), ..list.clone() }
    }

    pub(super) fn has_watch_list(&self) -> bool {
        self.watch.is_some()
    }

    pub(super) fn forward_presence(
        &mut self,
        now: Instant,
        client: Option<(Ticket, RequestId)>,
        list: WatchList,
    ) {
        let request = self.ask(client, Topic::Presence);
        let users = list.users.clone();
        self.send(&Frame::Presence(Presence { request, is_invisible: list.is_invisible, users }));
        self.watch = Some(list);
        self.watch_asked_at = now;
    }

    pub(super) fn forward_subscribe(
        &mut self,
        now: Instant,
        client: (Ticket, RequestId),
        subscribe: Subscribe,
    ) {
        let channel = subscribe.channel;
        if self.feed(now, channel).is_none()
            && let Some((&unused, _)) = self.feeds.iter().min_by_key(|(_, feed)| feed.used_at)
        {
            self.unsubscribe(unused);
        }
        if let Some(feed) = self.feed(now, channel) {
            feed.standing = Standing::Asking;
            feed.keeps_events = true;
        }
        let request = self.ask(Some(client), Topic::Subscription(channel));
        self.send(&Frame::Request(request, subscribe.into()));
    }

    /// Returns the id under which to send a client's request.
    pub(super) fn expect(&mut self, client: (Ticket, RequestId)) -> RequestId {
        self.ask(Some(client), Topic::Other)
    }

    pub(super) fn expect_ack(&mut self, ticket: Ticket, channel: ChannelId, id: ClientMsgId) {
        let scope = ErrorScope::Publish(channel, id);
        let client = Some((ticket, RequestId(0)));
        self.asked.push(Asked { scope, client, topic: Topic::Other });
        self.change(channel, |feed| feed.deferred_typing = None); // the message ends the typing
    }

    /// Sends TYPING as soon as the session is subscribed to its channel (SPEC W-POLL-5).
    pub(super) fn forward_typing(&mut self, now: Instant, ticket: Ticket, typing: Typing) {
        match self.follow(now, ticket, typing.channel, Seq(0)) {
            Following::At(_) => self.send(&Frame::Typing(typing)),
            _ => self.change(typing.channel, |feed| feed.deferred_typing = Some(typing.has_stopped)),
        }
    }

    /// Returns the answers for an HTTP request once it has all of them.
    pub(super) fn take_answers(&mut self, ticket: Ticket) -> Option<Vec<Vec<u8>>> {
        let is_open = |asked: &Asked| asked.client.is_some_and(|(owner, _)| owner == ticket);
        let answers = self.answers.extract_if(.., |(owner, _)| *owner == ticket);
        (!self.asked.iter().any(is_open)).then(|| answers.map(|(_, bytes)| bytes).collect())
    }

    /// Appends the session's WELCOME with the present time.
    pub(super) fn write_welcome(&self, time_ms: u64, out: &mut Vec<u8>) {
        if let Some(Frame::Welcome(welcome)) = self.welcome.as_deref().and_then(decode) {
            append(out, &Frame::Welcome(Welcome { time_ms, ..welcome }));
        }
    }
}

/// Returns the request id in an answer.
fn request_in<'a>(frame: &'a mut Frame<'_>) -> Option<&'a mut RequestId> {
    match frame {
        Frame::Answer(request, _)
        | Frame::Reset(Reset::Channel(request, _) | Reset::Inbox(request, _))
        | Frame::Error(ErrorFrame { scope: ErrorScope::Request(request), .. })
        | Frame::PresenceUpdate(PresenceUpdate { request: Some(request), .. }) => Some(request),
        _ => None,
    }
}

/// Decodes a frame with its length.
pub(super) fn decode(bytes: &[u8]) -> Option<Frame<'_>> {
    let Ok(Split::Frame { payload, .. }) = split(bytes, bytes.len()) else { return None };
    Frame::decode(&bytes[payload]).ok()?
}

pub(super) fn refusal(request: RequestId, code: Code, detail: &str) -> Frame<'_> {
    let scope = ErrorScope::Request(request);
    Frame::Error(ErrorFrame { scope, code, rule: code.rule(), retry_after_ms: 0, detail })
}

pub(super) fn append(out: &mut Vec<u8>, frame: &Frame<'_>) {
    out.extend_from_slice(&frame.encoded());
}
