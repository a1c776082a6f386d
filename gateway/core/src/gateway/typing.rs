//! Typing (SPEC §17): from a member to the channel's shard, and from there to subscribers; and who has read what.
//!
//! Neither frame has an answer, so both may be dropped, and are dropped first: at a quarter of the load at which events
//! are dropped and requests refused.

use throng_base::{Instant, Key};
use throng_wire::frame::{Progress, SeenBy, Signaled, Typing};
use throng_wire::link::ToRouter;
use throng_wire::{ChannelId, Frame, MemberNo, NodeId, Seq, UserId};

use crate::Output;
use crate::gateway::Gateway;
use crate::gateway::encode::Encoded;
use crate::hub::State;
use crate::limits::PENDING_PER_LOOP;
use crate::session::Session;
use crate::session_queue::Lane;

impl Gateway {
    /// Handles TYPING. Only subscribed sessions may send it (SPEC W-TYP-1).
    pub(crate) fn typing(&mut self, key: Key, typing: Typing) {
        let Typing { channel, has_stopped } = typing;
        let place = self.hub.find(&channel).and_then(|index| {
            let place = self.hub.place(index, &self.sessions, key.index)?;
            self.hub.channel(index)?.subscriptions.get(place)
        });
        let is_live = place.is_some_and(|subscription| subscription.state == State::Live);
        let node = self.routes.leader(self.routes.shard(channel.slot()));
        let (Some(node), Some(session)) = (node, self.sessions.get(key)) else { return };
        if is_live && self.pending.len() <= PENDING_PER_LOOP / 4 {
            let tenant = self.tenant(key);
            let user = session.user;
            let message = ToRouter::Typing { tenant, user, channel, has_stopped };
            self.outputs.push_back(Output::ToRouter { node, message });
        }
    }

    /// Reports how far members have got. Those who hide what they read do not see it of others (SPEC W-SEEN-5).
    pub(crate) fn seen_by(
        &mut self,
        now: Instant,
        node: NodeId,
        channel: ChannelId,
        mut marks: Vec<(UserId, (MemberNo, Progress))>,
    ) {
        let frame = |marks| Frame::SeenBy(SeenBy { channel, marks });
        self.hint_subscribers(now, (node, &channel), &marks, frame, |session| {
            !session.registration.hides_reads()
        });
        marks.iter_mut().for_each(|(_, (_, progress))| progress.read = Seq(0));
        self.hint_subscribers(now, (node, &channel), &marks, frame, |session| {
            session.registration.hides_reads()
        });
    }

    /// Notes whether a session's user hides what the user reads.
    pub(crate) fn reads_hidden(&mut self, key: Key, is_hidden: bool) {
        if let Some(session) = self.sessions.get_mut(key) {
            session.registration.hide_reads(is_hidden);
        }
    }

    /// Sends a frame that may be lost to some subscribers of a channel: who is typing, or how far members have got. No
    /// session gets the items of those who have blocked its user (SPEC W-BLK-4).
    pub(crate) fn hint_subscribers<T: Copy>(
        &mut self,
        now: Instant,
        (node, channel): (NodeId, &ChannelId),
        items: &[(UserId, T)],
        frame_of: impl Fn(Vec<T>) -> Frame<'static>,
        is_for: impl Fn(&Session) -> bool,
    ) {
        let Some(index) = self.live_channel(node, channel) else { return };
        let frame = frame_of(items.iter().map(|(_, item)| *item).collect());
        let is_typing = matches!(frame, Frame::TypingUpdate(_));
        let frame = Encoded::of(&frame);
        let send = |gateway: &mut Self, key, frame: &Encoded| {
            if !(is_typing && gateway.send_datagram(key, frame)) {
                gateway.hint_to(now, key, frame);
            }
        };
        let list = &mut self.hub.channel_mut(index).expect("found above").subscriptions;
        // The list is taken out to satisfy the borrow checker; `hint_to` does not access it.
        let subscriptions = core::mem::take(list);
        for subscription in subscriptions.iter().filter(|subscription| subscription.state == State::Live) {
            let key = self.sessions.key_at(subscription.session);
            let Some(key) = key.filter(|key| self.sessions.get(*key).is_some_and(&is_for)) else { continue };
            if !self.blockers.has_any(key) || items.is_empty() {
                send(self, key, &frame);
                continue;
            }
            let shown = items.iter().filter(|(user, _)| !self.blockers.hides(key, user));
            let shown: Vec<T> = shown.map(|(_, item)| *item).collect();
            if !shown.is_empty() {
                send(self, key, &Encoded::of(&frame_of(shown)));
            }
        }
        self.hub.channel_mut(index).expect("found above").subscriptions = subscriptions;
    }

    /// Queues a signal. It may take twice the room of the others, and still leaves room for events (SPEC W-SIG-4).
    pub(crate) fn signal(&mut self, now: Instant, key: Key, signal: Signaled) {
        if self.push_below(now, key, &Encoded::of(&Frame::Signaled(signal)), 2) {
            self.counters.signals += 1;
        } else if self.sessions.get(key).is_some_and(Session::is_open) {
            self.counters.signals_dropped += 1;
        }
    }

    /// Queues a frame that may be lost. Returns false if the session or the loop has too much to send already.
    pub(crate) fn hint_to(&mut self, now: Instant, key: Key, frame: &Encoded) -> bool {
        self.push_below(now, key, frame, 4)
    }

    /// Queues a frame unless the session or the loop has used more than one of so many `parts` of its room.
    fn push_below(&mut self, now: Instant, key: Key, frame: &Encoded, parts: usize) -> bool {
        let Some(session) = self.sessions.get(key).filter(|session| session.is_open()) else { return false };
        if session.footprint() > self.config.queue_bytes / parts
            || self.queued > self.config.queued_total / parts
        {
            return false;
        }
        let bytes = frame.on(session.transport);
        self.push_on(now, key, Lane::Delivery, bytes);
        true
    }
}
