//! Summaries of the reactions in large channels (SPEC W-DIG-2,
//! [decision 0059](../../../../docs/decisions/0059-large-channels-are-followed.md)).
//!
//! ```text
//!   COUNTED, DELIVER ─► open digest ─ 100 ms have passed, it is full, or another event comes ─► DIGEST
//! ```
//!
//! Routers set the pace, by storing reactions in batches.
//!
//! A digest goes to the subscriptions that it is owed to, even if they are silent by then. It never grows beyond the last
//! event that one of them may read (contract C7).

use std::collections::{BTreeMap, BTreeSet};

use throng_base::{Instant, Key};
use throng_wire::emoji::is_same;
use throng_wire::frame::{Digest, OwnReaction, Tally};
use throng_wire::limits::{DIGEST_TALLIES_MAX, INFLIGHT_PER_CHANNEL_MAX};
use throng_wire::{ChannelId, Event, EventKind, Frame, Reaction, Seq, UserId};

use crate::gateway::Gateway;
use crate::gateway::encode::Encoded;
use crate::gateway::fanout::encode;
use crate::hub::{State, Subscription, Summaries};
use crate::limits::{DIGEST_EVENTS_MAX, DIGEST_LINGER, DIGESTS_MAX};

#[derive(Debug, Default)]
pub(crate) struct Digests {
    /// The reaction that a router has announced last, with the number of its emoji.
    pub(crate) counted: Option<(ChannelId, Seq, u32)>,
    /// At most [`DIGESTS_MAX`].
    open: BTreeMap<ChannelId, Open>,
    /// Invariant: exactly one entry for each of these channels.
    due: BTreeSet<(Instant, ChannelId)>,
}

#[derive(Debug)]
struct Open {
    digest: Digest,
    due: Instant,
    /// The reactions themselves, while they are few and have one sender. Otherwise it is empty.
    singles: Vec<Event>,
    /// The reactions of each user in their order, each with the index of its tally.
    own: BTreeMap<UserId, Vec<(usize, OwnReaction)>>,
}

impl Digests {
    pub(crate) fn due(&self) -> Option<Instant> {
        self.due.first().map(|&(at, _)| at)
    }
}

impl Open {
    fn takes(&self, seq: Seq) -> bool {
        let Digest { after, last, tallies, .. } = &self.digest;
        seq == last.next() && last.0 - after.0 < DIGEST_EVENTS_MAX && tallies.len() < DIGEST_TALLIES_MAX
    }

    fn add(&mut self, tally: Tally, (sender, own): (UserId, OwnReaction)) {
        let Digest { last, tallies, .. } = &mut self.digest;
        *last = tally.seq;
        let known =
            tallies.iter().position(|it| it.target == tally.target && is_same(&it.emoji, &tally.emoji));
        self.own.entry(sender).or_default().push((known.unwrap_or(tallies.len()), own));
        match known {
            Some(at) => (tallies[at].seq, tallies[at].count) = (tally.seq, tally.count),
            None => tallies.push(tally),
        }
    }

    fn encode(&self, own: &[(usize, OwnReaction)]) -> Encoded {
        let mut digest = self.digest.clone();
        own.iter().for_each(|&(at, own)| digest.tallies[at].own = own);
        digest.tallies.sort_unstable_by_key(|tally| tally.seq);
        Encoded::of(&Frame::Digest(digest))
    }
}

impl Gateway {
    /// Adds an event to its channel's digest, if a router has counted it and a subscriber wants that.
    /// Otherwise it sends the open digest, which must come before the event.
    pub(crate) fn summarise(&mut self, now: Instant, index: u32, event: &Event, sender: UserId) {
        let channel = self.hub.channel(index).expect("the caller found it");
        let id = channel.id;
        let open = self.digests.open.get(&channel.id);
        let is_reader = |it: &Subscription| it.state == State::Live && it.summaries != Summaries::Unwanted;
        let counted = self.digests.counted.take_if(|(of, seq, _)| (*of, *seq) == (id, event.seq));
        let has_room = open.is_some() || self.digests.open.len() < DIGESTS_MAX;
        let tally = counted.filter(|_| has_room && channel.subscriptions.iter().any(is_reader));
        let tally = tally.and_then(|(.., count)| tally_of(event, count));
        let is_stranded = |it: &Subscription| it.summaries == Summaries::Owed && it.state != State::Live;
        if let Some(open) = open {
            if tally.is_none() && !open.singles.is_empty() && open.own.contains_key(&sender) {
                self.send_singles(now, id, sender);
            } else if tally.is_none()
                || !open.takes(event.seq)
                || channel.subscriptions.iter().any(is_stranded)
            {
                self.send_digest(now, id);
            }
        }
        let Some((tally, own)) = tally else { return };
        let open = self.digests.open.entry(id).or_insert_with(|| {
            let subscriptions = &mut self.hub.channel_mut(index).expect("found above").subscriptions;
            subscriptions.iter_mut().filter(|it| is_reader(it)).for_each(|it| it.summaries = Summaries::Owed);
            let after = Seq(event.seq.0 - 1);
            let due = now + DIGEST_LINGER;
            self.digests.due.insert((due, id));
            let digest = Digest { channel: id, after, last: after, tallies: Vec::new() };
            Open { digest, due, singles: Vec::new(), own: BTreeMap::new() }
        });
        open.add(tally, (sender, own));
        match open.own.len() == 1 && open.own[&sender].len() < INFLIGHT_PER_CHANNEL_MAX {
            true => open.singles.push(event.clone()),
            false => open.singles.clear(),
        }
    }

    /// Takes the open digest of a channel, and the sessions that it is owed to.
    fn take_digest(&mut self, id: ChannelId) -> Option<(Open, Vec<Key>)> {
        let open = self.digests.open.remove(&id)?;
        self.digests.due.remove(&(open.due, id));
        let channel = self.hub.channel_mut(self.hub.find(&id)?)?;
        let mut keys = Vec::new();
        for subscription in channel.subscriptions.iter_mut().filter(|it| it.summaries == Summaries::Owed) {
            subscription.summaries = Summaries::Wanted;
            keys.extend(self.sessions.key_at(subscription.session));
        }
        Some((open, keys))
    }

    pub(crate) fn send_digest(&mut self, now: Instant, id: ChannelId) {
        let Some((open, keys)) = self.take_digest(id) else { return };
        let plain = open.encode(&[]);
        for key in keys {
            let own = self.sessions.get(key).and_then(|session| open.own.get(&session.user));
            let own = own.map(|own| open.encode(own));
            self.deliver_to(now, key, id, open.digest.last, own.as_ref().unwrap_or(&plain));
        }
    }

    /// Delivers the reactions that have left their batch to stay ahead of their sender's next event.
    fn send_singles(&mut self, now: Instant, id: ChannelId, sender: UserId) {
        let Some((Open { singles, digest, .. }, keys)) = self.take_digest(id) else { return };
        let plain = encode(id, &singles, |_| None);
        let own = encode(id, &singles, |event| event.origin);
        for key in keys {
            let is_own = self.sessions.get(key).is_some_and(|session| session.user == sender);
            self.deliver_to(now, key, id, digest.last, if is_own { &own } else { &plain });
        }
    }

    pub(crate) fn send_due_digests(&mut self, now: Instant) {
        while let Some(&(_, id)) = self.digests.due.first().filter(|(at, _)| *at <= now) {
            self.send_digest(now, id);
        }
    }

    /// Sends the open digest to one session, if it is owed. The session gets the rest of these reactions one by one.
    pub(crate) fn send_owed_digest(&mut self, now: Instant, key: Key, id: ChannelId) {
        if !self.digests.open.contains_key(&id) {
            return;
        }
        let Some(owed) = self.subscription(key, &id).filter(|it| it.summaries == Summaries::Owed) else {
            return;
        };
        owed.summaries = Summaries::Wanted;
        let (Some(open), Some(session)) = (self.digests.open.get(&id), self.sessions.get(key)) else {
            return;
        };
        let frame = open.encode(open.own.get(&session.user).map_or(&[], Vec::as_slice));
        self.deliver_to(now, key, id, open.digest.last, &frame);
    }

    /// Records whether a SUBSCRIBE accepts digests. Answers may come in any order, so this does not wait for one.
    pub(crate) fn want_digests(&mut self, now: Instant, key: Key, id: ChannelId, is_wanted: bool) {
        self.send_owed_digest(now, key, id);
        if let Some(subscription) = self.subscription(key, &id) {
            subscription.summaries = if is_wanted { Summaries::Wanted } else { Summaries::Unwanted };
        }
    }

    fn subscription(&mut self, key: Key, id: &ChannelId) -> Option<&mut Subscription> {
        let index = self.sessions.get(key).and(self.hub.find(id))?;
        let place = self.hub.place(index, &self.sessions, key.index)?;
        self.hub.channel_mut(index)?.subscriptions.get_mut(place)
    }
}

fn tally_of(event: &Event, count: u32) -> Option<(Tally, OwnReaction)> {
    let target = event.attributes.as_ref().target().filter(|_| event.kind == EventKind::REACTION)?;
    let Reaction { is_added, emoji } = Reaction::decode(&event.body).ok()?;
    let tally = Tally { seq: event.seq, target, emoji: emoji.into(), count, own: OwnReaction::None };
    Some((tally, if is_added { OwnReaction::Added } else { OwnReaction::Removed }))
}
