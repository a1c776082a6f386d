//! Handling of Subscribe requests, from clients and for renewals. The states are described in `hub.rs`.

use throng_base::{Instant, Key};
use throng_wire::frame::{Op, Subscribe};
use throng_wire::link::ToRouter;
use throng_wire::{ChannelId, Seq};

use crate::Output;
use crate::gateway::Gateway;
use crate::gateway::pending::{Pending, Purpose};
use crate::hub::State;

/// The outcome of a Subscribe request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SubscribeOutcome {
    /// The user may read, and every event after this one will be delivered.
    From(Seq),
    /// The cursor is no longer valid. The client was sent RESET and has to subscribe again.
    Reset,
    /// The user may not read the channel.
    Refused,
    /// The shard cannot answer now.
    Later,
}

impl Gateway {
    /// Counts a Subscribe request in flight.
    pub(crate) fn subscription_asked(&mut self, key: Key, id: &ChannelId) {
        let Some(index) = self.hub.find(id) else { return };
        let place = self.hub.place(index, &self.sessions, key.index);
        let channel = self.hub.channel_mut(index).expect("found by its id");
        channel.asking += 1;
        if let Some(place) = place {
            let subscription = &mut channel.subscriptions[place];
            subscription.asking = subscription.asking.checked_add(1).expect("128 renewals and 64 requests");
        }
    }

    /// Applies the outcome of a Subscribe request to the hub. Call it exactly once per request.
    pub(crate) fn subscription_answered(
        &mut self,
        now: Instant,
        pending: &Pending,
        outcome: SubscribeOutcome,
    ) {
        let Op::Subscribe(Subscribe { channel: id, .. }) = pending.op else { return };
        let generation = self.routes.generation(self.routes.shard(id.slot()));
        let Some(index) = self.hub.find(&id) else { return };
        let session = pending.session;
        let is_there = self.sessions.get(session).is_some();
        let place = self.hub.place(index, &self.sessions, session.index).filter(|_| is_there);
        let channel = self.hub.channel_mut(index).expect("found by its id");
        channel.asking -= 1;
        channel.is_fed |= matches!(outcome, SubscribeOutcome::From(_));
        channel.set_generation(generation);
        if let Some(place) = place {
            let subscription = &mut channel.subscriptions[place];
            subscription.asking -= 1;
            match subscription.void.checked_sub(1) {
                Some(left) => subscription.void = left,
                None => self.apply(now, index, place, pending, outcome),
            }
            self.hub.leave_if_idle(index, &mut self.sessions, session.index);
        }
        self.drop_unused(index);
    }

    fn apply(
        &mut self,
        now: Instant,
        index: u32,
        place: usize,
        pending: &Pending,
        outcome: SubscribeOutcome,
    ) {
        let channel = self.hub.channel_mut(index).expect("the caller found it");
        let shard = self.routes.shard(channel.id.slot());
        let is_current = pending.generation == self.routes.generation(shard)
            && self.routes.leader(shard) == Some(pending.node);
        match (outcome, channel.subscriptions[place].state) {
            (SubscribeOutcome::From(head), _) if is_current => {
                self.go_live(now, index, place, pending.session, head)
            }
            (SubscribeOutcome::From(head), _) => {
                // The stream that this answer belongs to has ended in the meantime.
                channel.silence_one(place, head);
                self.renewal.start(now);
            }
            (SubscribeOutcome::Reset, _) => channel.set_state(place, State::Idle),
            (SubscribeOutcome::Refused, before) => {
                let id = channel.id;
                let beyond = channel.silent_since.next();
                channel.set_state(place, State::Idle);
                if pending.purpose == Purpose::Renew && before == State::Asked {
                    // The LEFT event comes after what the session has received. The LAGGED makes the client fetch,
                    // and the page then shows that the user has left.
                    self.lag(now, pending.session, id, beyond);
                }
            }
            (SubscribeOutcome::Later, State::Asked) if pending.purpose == Purpose::Renew => {
                channel.set_state(place, State::Silent);
                self.renewal.retry(now);
            }
            // The client was sent an ERROR and has to ask again.
            (SubscribeOutcome::Later, _) => {}
        }
    }

    fn go_live(&mut self, now: Instant, index: u32, place: usize, key: Key, head: Seq) {
        let channel = self.hub.channel_mut(index).expect("the caller found it");
        let id = channel.id;
        let missed = match channel.subscriptions[place].state {
            State::Silent | State::Asked => head > channel.silent_since,
            State::Idle | State::Live => false,
        };
        // The stream is ordered, so every live subscription should already have the events up to `head`. If a router
        // ever answers ahead of its stream, send the others a LAGGED.
        let behind: Vec<u32> = if head > channel.head {
            let others = channel.subscriptions.iter().enumerate();
            others.filter(|(at, s)| s.state == State::Live && *at != place).map(|(_, s)| s.session).collect()
        } else {
            Vec::new()
        };
        channel.set_state(place, State::Live);
        channel.head = channel.head.max(head);
        if missed {
            self.lag(now, key, id, head);
        }
        for session in behind {
            if let Some(other) = self.sessions.key_at(session) {
                self.lag(now, other, id, head);
            }
        }
    }

    /// Returns whether an UNSUBSCRIBE of this channel would have any effect.
    pub(crate) fn is_subscribed(&self, key: Key, channel: &ChannelId) -> bool {
        let Some(index) = self.hub.find(channel) else { return false };
        let place = self.hub.place(index, &self.sessions, key.index);
        place.and_then(|place| self.hub.channel(index)?.subscriptions.get(place)).is_some_and(
            |subscription| subscription.state != State::Idle || subscription.void < subscription.asking,
        )
    }

    /// Handles UNSUBSCRIBE. Answers still in flight no longer have any effect.
    pub(crate) fn unsubscribe(&mut self, key: Key, index: u32) {
        let Some(place) = self.hub.place(index, &self.sessions, key.index) else { return };
        let channel = self.hub.channel_mut(index).expect("it has the place");
        channel.set_state(place, State::Idle);
        let subscription = &mut channel.subscriptions[place];
        subscription.void = subscription.asking;
        self.hub.leave_if_idle(index, &mut self.sessions, key.index);
        self.drop_unused(index);
    }

    /// Unsubscribes from the shard's events once the channel has no local subscribers left.
    pub(crate) fn drop_unused(&mut self, index: u32) {
        let Some(channel) = self.hub.remove_if_unused(index) else { return };
        if let Some(node) = self.routes.leader(self.routes.shard(channel.slot())) {
            self.outputs.push_back(Output::ToRouter { node, message: ToRouter::Unsubscribe { channel } });
        }
    }
}
