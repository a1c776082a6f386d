//! Delivery of events and hints to sessions.

use throng_base::{Instant, Key};
use throng_wire::event::{EventKind, Membership};
use throng_wire::frame::{Deliver, ReadUpdate, SyncEntry};
use throng_wire::link::ToRouter;
use throng_wire::{ChannelId, Event, Frame, NodeId, Origin, Seq, UserId, UserSeq};

use crate::Output;
use crate::gateway::Gateway;
use crate::gateway::encode::Encoded;
use crate::hub::{State, Subscription, Summaries};

impl Gateway {
    /// Delivers consecutive events of one sender in a channel; only the last may be a LEFT or a reaction. They are encoded once for
    /// all subscribers, and once more for the sender's own sessions.
    pub(crate) fn deliver(
        &mut self,
        now: Instant,
        node: NodeId,
        id: ChannelId,
        events: &[Event],
        sender: UserId,
    ) {
        self.counters.events += events.len() as u64;
        let Some(index) = self.live_channel(node, &id) else {
            self.counters.events_stale += events.len() as u64;
            if self.hub.find(&id).is_none() {
                // There are no local subscribers and no answer is pending, so an earlier UNSUBSCRIBE must have been
                // lost.
                let message = ToRouter::Unsubscribe { channel: id };
                self.outputs.push_back(Output::ToRouter { node, message });
            }
            return;
        };
        let channel = self.hub.channel_mut(index).expect("found above");
        let stale = events.partition_point(|event| event.seq <= channel.head);
        self.counters.events_stale += stale as u64;
        let [first, ..] = &events[stale..] else { return };
        let [.., last] = events else { return };
        self.counters.events_after_gap += u64::from(first.seq != channel.head.next());
        channel.head = last.seq;
        self.summarise(now, index, first, sender);
        // The list is taken out to satisfy the borrow checker; `fan_out` does not access it.
        let subscriptions =
            core::mem::take(&mut self.hub.channel_mut(index).expect("found above").subscriptions);
        self.fan_out(now, &subscriptions, id, &events[stale..], sender);
        self.hub.channel_mut(index).expect("found above").subscriptions = subscriptions;
        self.pages.extend(id, &events[stale..], sender);
        if last.kind == EventKind::LEFT {
            self.drop_left(now, index, last);
        }
    }

    fn fan_out(
        &mut self,
        now: Instant,
        list: &[Subscription],
        id: ChannelId,
        events: &[Event],
        sender: UserId,
    ) {
        let Some(head) = events.last().map(|event| event.seq) else { return };
        let has_origin = events.iter().any(|event| event.origin.is_some());
        let mut plain: Option<Encoded> = None;
        let mut own: Option<Encoded> = None;
        for subscription in
            list.iter().filter(|it| it.state == State::Live && it.summaries != Summaries::Owed)
        {
            let Some(key) = self.sessions.key_at(subscription.session) else { continue };
            let user = self.sessions.get(key).map(|session| session.user);
            let frame = if user == Some(sender) && has_origin {
                own.get_or_insert_with(|| encode(id, events, |event| event.origin))
            } else {
                plain.get_or_insert_with(|| encode(id, events, |_| None))
            };
            self.deliver_to(now, key, id, head, frame);
        }
    }

    /// Contract C7: a user who left at event n receives n, the LEFT itself, and nothing after it.
    fn drop_left(&mut self, now: Instant, index: u32, event: &Event) {
        let Some(left) = Membership::decode(&event.body) else {
            // The event does not tell us who left, so every subscription has to be authorised again.
            return self.silence(now, index);
        };
        let channel = self.hub.channel(index).expect("the caller found it");
        let of_user = |subscription: &&Subscription| {
            let session = self.sessions.key_at(subscription.session).and_then(|key| self.sessions.get(key));
            subscription.state == State::Live && session.is_some_and(|session| session.user == left.user)
        };
        let sessions: Vec<u32> = channel.subscriptions.iter().filter(of_user).map(|s| s.session).collect();
        for session in sessions {
            let place = self.hub.place(index, &self.sessions, session).expect("it is on the list");
            self.hub.channel_mut(index).expect("the caller found it").set_state(place, State::Idle);
            // A pending answer was sent after this event and decides whether the subscription stays.
            self.hub.leave_if_idle(index, &mut self.sessions, session);
            self.counters.left += 1;
        }
        self.drop_unused(index);
    }

    /// Handles events that the router dropped on the way. A LEFT may be among them, so every subscription has to be
    /// authorised again (contract C7). The answers then tell each session the head it is missing.
    pub(crate) fn stream_lagged(&mut self, now: Instant, node: NodeId, id: ChannelId, head: Seq) {
        let Some(index) = self.live_channel(node, &id) else { return };
        let channel = self.hub.channel(index).expect("found above");
        if head > channel.head {
            self.silence(now, index);
        }
    }

    /// Announces an event that subscribers have to fetch. No removal was lost, so their subscriptions stay.
    pub(crate) fn withheld(&mut self, now: Instant, node: NodeId, id: ChannelId, seq: Seq) {
        let Some(index) = self.live_channel(node, &id) else { return };
        self.send_digest(now, id);
        let channel = self.hub.channel_mut(index).expect("found above");
        if seq <= channel.head {
            return;
        }
        channel.head = seq;
        let live = channel.subscriptions.iter().filter(|subscription| subscription.state == State::Live);
        let keys: Vec<Key> =
            live.filter_map(|subscription| self.sessions.key_at(subscription.session)).collect();
        keys.into_iter().for_each(|key| self.lag(now, key, id, seq));
    }

    fn silence(&mut self, now: Instant, index: u32) {
        self.hub.channel_mut(index).expect("the caller found it").silence();
        self.renewal.start(now);
        self.renew_some(now);
    }

    /// Returns the channel if `node` leads its shard.
    pub(crate) fn live_channel(&mut self, node: NodeId, id: &ChannelId) -> Option<u32> {
        let index = self.hub.find(id)?;
        let shard = self.routes.shard(id.slot());
        let generation = self.routes.generation(shard);
        self.hub.channel_mut(index)?.set_generation(generation);
        (self.routes.leader(shard) == Some(node)).then_some(index)
    }

    /// Handles a change in the inbox of the session's user.
    pub(crate) fn hint(&mut self, now: Instant, key: Key, channel: ChannelId, head: Seq, user_seq: UserSeq) {
        let Some(session) = self.sessions.get_mut(key).filter(|session| session.is_open()) else { return };
        session.registration.learn(user_seq);
        // The polls that share a session need not all follow this channel.
        if self.has_passed(key, &channel, head) && !self.attached.contains_key(&key) {
            self.counters.hints_passed += 1;
            if user_seq == UserSeq(0) {
                // This hint stands for all large channels, and there is no next one before a sync (SPEC W-SYNC-5).
                self.lag_all(now, key);
            }
            return;
        }
        self.send_owed_digest(now, key, channel); // it has older events (SPEC W-DIG-2)
        self.owe(now, key, |owed| owed.add_hint(channel, head));
    }

    /// Tells the session that its user has read a channel, on this or another device.
    pub(crate) fn read_update(&mut self, now: Instant, key: Key, entry: &SyncEntry) {
        let Some(session) = self.sessions.get_mut(key).filter(|session| session.is_open()) else { return };
        session.registration.learn(entry.user_seq);
        if session.footprint() > self.config.queue_bytes / 2 {
            // The mark has moved the channel, so SYNC lists it.
            return session.queue.get_or_insert_default().owed.add_inbox();
        }
        self.push_unreserved(now, key, &Frame::ReadUpdate(ReadUpdate { entry: *entry }));
    }

    /// Returns whether the session was sent a delivery at least as new, or is owed a LAGGED for it.
    fn has_passed(&mut self, key: Key, id: &ChannelId, head: Seq) -> bool {
        let Some(index) = self.hub.find(id) else { return false };
        let generation = self.routes.generation(self.routes.shard(id.slot()));
        let Some(channel) = self.hub.channel_mut(index) else { return false };
        channel.set_generation(generation);
        let has_all = channel.head >= head;
        let Some(place) = self.hub.place(index, &self.sessions, key.index) else { return false };
        let channel = self.hub.channel(index).expect("found above");
        has_all && channel.subscriptions[place].state == State::Live
    }
}

pub(crate) fn encode(channel: ChannelId, events: &[Event], origin: fn(&Event) -> Option<Origin>) -> Encoded {
    let frame = |event| Frame::Deliver(deliver(channel, event, origin(event)));
    match events {
        [event] => Encoded::of(&frame(event)), // the usual case, without allocating a list
        _ => Encoded::all(&events.iter().map(frame).collect::<Vec<_>>()),
    }
}

fn deliver(channel: ChannelId, event: &Event, origin: Option<Origin>) -> Deliver<'_> {
    let Event { seq, kind, sender, ts, .. } = *event;
    let attributes = event.attributes.as_ref();
    Deliver { channel, seq, kind, sender, ts, origin, attributes, body: &event.body }
}
