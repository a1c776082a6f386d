//! The channels of this loop and the sessions subscribed to each.
//!
//! ```text
//!   SUBSCRIBE            Subscribed
//!  ──────────► Idle ───────────────────► Live ◄──────────┐
//!               ▲                         │ new leader,  │ Subscribed
//!               │ refused, reset,         ▼ broken link  │
//!               │ left, UNSUBSCRIBE     Silent ──────► Asked
//!               │                         │ ▲ renewal    │ │ try later
//!               └─────────────────────────┘ └────────────┘ │
//!               └──────────────────────────────────────────┘
//! ```
//!
//! Only `Live` subscriptions receive events. Authorisation comes only from the shard's ordered stream (contract C7):
//! when the stream of a channel breaks, its subscriptions are silent until each user is authorised again. A
//! subscription is removed when it is `Idle` and has no answer pending. A pending answer always overrides an earlier
//! event.

use std::collections::HashMap;
use std::hash::{BuildHasher, DefaultHasher, Hasher};

use throng_base::{Key, Slab};
use throng_wire::{ChannelId, Seq};

use crate::limits::CHANNELS_MAX;
use crate::session::{Session, SubscriptionRef};

/// State of a subscription; see the diagram above.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum State {
    Idle,
    Live,
    Silent,
    Asked,
}

/// Whether a subscription gets digests in place of reactions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Summaries {
    Unwanted,
    Wanted,
    /// The channel's open digest has events that the session was not sent.
    Owed,
}

/// One subscription in a channel's list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Subscription {
    /// Slab index of the session. Invariant: that session exists and refers back to this entry.
    pub(crate) session: u32,
    pub(crate) state: State,
    /// Subscribe requests in flight: the client's (at most 64) and renewals (at most 128).
    pub(crate) asking: u8,
    /// How many of their answers an UNSUBSCRIBE has cancelled. Invariant: ≤ `asking`.
    pub(crate) void: u8,
    pub(crate) summaries: Summaries,
}

/// One channel with local subscribers.
#[derive(Debug)]
pub(crate) struct Channel {
    pub(crate) id: ChannelId,
    /// Newest event that was delivered or named in a Subscribed answer.
    pub(crate) head: Seq,
    /// All `Silent` and `Asked` subscriptions have received the events up to this one.
    pub(crate) silent_since: Seq,
    pub(crate) subscriptions: Vec<Subscription>,
    /// Generation of the shard for which `Live` is valid.
    pub(crate) generation: u32,
    /// Subscribe requests in flight. While there are any, the gateway must not unsubscribe.
    pub(crate) asking: u32,
    /// Whether a shard has ever confirmed a subscription.
    pub(crate) is_fed: bool,
    /// Number of `Silent` subscriptions.
    pub(crate) silent: u32,
    /// Number of `Asked` subscriptions.
    pub(crate) asked: u32,
}

const _: () = assert!(size_of::<Subscription>() == 8);
const _: () = assert!(size_of::<Channel>() <= 80);

/// All channels with local subscribers.
#[derive(Debug)]
pub(crate) struct Hub {
    index_by_id: HashMap<ChannelId, u32, Keyed>,
    channels: Slab<Channel>,
    /// Invariant: the total number of entries in the lists of all channels.
    subscriptions: usize,
}

/// Hashes channel ids with the loop's seed. Clients choose the ids of groups and could otherwise pick colliding ones.
#[derive(Clone, Copy, Debug)]
struct Keyed(u64);

impl BuildHasher for Keyed {
    type Hasher = DefaultHasher;

    fn build_hasher(&self) -> DefaultHasher {
        let mut hasher = DefaultHasher::new();
        hasher.write_u64(self.0);
        hasher
    }
}

impl Hub {
    pub(crate) fn new(seed: u64) -> Self {
        Self {
            index_by_id: HashMap::with_hasher(Keyed(seed)),
            channels: Slab::new(CHANNELS_MAX),
            subscriptions: 0,
        }
    }

    pub(crate) fn find(&self, id: &ChannelId) -> Option<u32> {
        self.index_by_id.get(id).copied()
    }

    /// Returns the channel's index and adds the channel if necessary; `None` at the limit.
    pub(crate) fn find_or_add(&mut self, id: ChannelId, generation: u32) -> Option<u32> {
        if let Some(index) = self.find(&id) {
            return Some(index);
        }
        let channel = Channel {
            id,
            head: Seq(0),
            silent_since: Seq(0),
            subscriptions: Vec::new(),
            generation,
            asking: 0,
            is_fed: false,
            silent: 0,
            asked: 0,
        };
        let key = self.channels.insert(channel).ok()?;
        self.index_by_id.insert(id, key.index);
        Some(key.index)
    }

    pub(crate) fn channel(&self, index: u32) -> Option<&Channel> {
        self.channels.get(self.channels.key_at(index)?)
    }

    pub(crate) fn channel_mut(&mut self, index: u32) -> Option<&mut Channel> {
        let key = self.channels.key_at(index)?;
        self.channels.get_mut(key)
    }

    /// Removes a channel that has no subscriptions and no requests in flight. Returns its id if a shard sends its
    /// events.
    pub(crate) fn remove_if_unused(&mut self, index: u32) -> Option<ChannelId> {
        let key = self.channels.key_at(index)?;
        let channel = self.channels.get(key)?;
        if !channel.subscriptions.is_empty() || channel.asking > 0 {
            return None;
        }
        let channel = self.channels.remove(key).expect("found above");
        self.index_by_id.remove(&channel.id);
        channel.is_fed.then_some(channel.id)
    }

    /// Returns one more than the highest index in use.
    pub(crate) fn index_end(&self) -> u32 {
        self.channels.index_end()
    }

    pub(crate) fn len(&self) -> usize {
        self.channels.len()
    }

    /// Returns the bytes held by channels and by both sides of all subscriptions.
    pub(crate) fn allocated_bytes(&self) -> usize {
        let entry = size_of::<(ChannelId, u32)>() + 1; // plus a control byte of the hash table
        self.channels.allocated_bytes()
            + self.index_by_id.capacity() * entry
            + self.subscriptions * (size_of::<Subscription>() + size_of::<SubscriptionRef>())
    }

    /// Adds an `Idle` subscription unless the session already has one.
    pub(crate) fn join(&mut self, index: u32, sessions: &mut Slab<Session>, key: Key) {
        let (Some(channel), Some(session)) = (self.channel_mut(index), sessions.get_mut(key)) else { return };
        if session.subscription_to(index).is_some() {
            return;
        }
        let place = channel.subscriptions.len() as u32;
        channel.subscriptions.push(Subscription {
            session: key.index,
            state: State::Idle,
            asking: 0,
            void: 0,
            summaries: Summaries::Unwanted,
        });
        session.subscriptions.push(SubscriptionRef { channel: index, place });
        self.subscriptions += 1;
    }

    /// Removes a session's subscription to a channel.
    pub(crate) fn leave(&mut self, index: u32, sessions: &mut Slab<Session>, session: u32) {
        let Some(subscription) = take_ref(sessions, session, index) else { return };
        self.subscriptions -= 1;
        let channel = self.channel_mut(index).expect("a session refers to channels in the hub");
        let place = subscription.place as usize;
        assert_eq!(channel.subscriptions[place].session, session, "both sides of a subscription agree");
        channel.set_state(place, State::Idle); // updates the counts
        channel.subscriptions.swap_remove(place);
        if let Some(moved) = channel.subscriptions.get(place) {
            let moved = session_at(sessions, moved.session).expect("subscriptions end before their session");
            let back = moved.subscription_to(index).expect("both sides of a subscription agree");
            moved.subscriptions[back].place = place as u32;
        }
    }

    /// Removes a session's subscription if it receives no events and no answer is pending.
    pub(crate) fn leave_if_idle(&mut self, index: u32, sessions: &mut Slab<Session>, session: u32) {
        let Some(place) = self.place(index, sessions, session) else { return };
        let subscription = self.channel(index).expect("it has the place").subscriptions[place];
        if subscription.state == State::Idle && subscription.asking == 0 {
            self.leave(index, sessions, session);
        }
    }

    /// Returns the position of a session in a channel's list.
    pub(crate) fn place(&self, index: u32, sessions: &Slab<Session>, session: u32) -> Option<usize> {
        let session = sessions.get(sessions.key_at(session)?)?;
        let reference = session.subscriptions[session.subscription_to(index)?];
        Some(reference.place as usize)
    }
}

impl Channel {
    /// Changes a subscription's state and updates the counts.
    pub(crate) fn set_state(&mut self, place: usize, state: State) {
        let before = core::mem::replace(&mut self.subscriptions[place].state, state);
        if state == State::Idle && self.subscriptions[place].summaries == Summaries::Owed {
            self.subscriptions[place].summaries = Summaries::Wanted;
        }
        for (counted, change) in [(before, u32::MAX), (state, 1)] {
            match counted {
                State::Silent => self.silent = self.silent.wrapping_add(change),
                State::Asked => self.asked = self.asked.wrapping_add(change),
                State::Idle | State::Live => {}
            }
        }
    }

    /// Marks a subscription for renewal. Its session has the events up to `known`.
    pub(crate) fn silence_one(&mut self, place: usize, known: Seq) {
        let nobody_waits = self.silent == 0 && self.asked == 0;
        self.silent_since = if nobody_waits { known } else { self.silent_since.min(known) };
        self.set_state(place, State::Silent);
    }

    /// Handles a broken stream: no subscription receives events until it is authorised again.
    pub(crate) fn silence(&mut self) {
        let head = self.head;
        for place in 0..self.subscriptions.len() {
            if self.subscriptions[place].state == State::Live {
                self.silence_one(place, head);
            }
        }
    }

    /// Silences the channel if the generation of its shard has changed.
    pub(crate) fn set_generation(&mut self, generation: u32) {
        if self.generation != generation {
            self.silence();
            self.generation = generation;
        }
    }
}

/// Returns the session at a slab index.
pub(crate) fn session_at(sessions: &mut Slab<Session>, index: u32) -> Option<&mut Session> {
    let key = sessions.key_at(index)?;
    sessions.get_mut(key)
}

fn take_ref(sessions: &mut Slab<Session>, session: u32, channel: u32) -> Option<SubscriptionRef> {
    let session = session_at(sessions, session)?;
    let place = session.subscription_to(channel)?;
    let taken = session.subscriptions.swap_remove(place);
    if session.subscriptions.is_empty() {
        session.subscriptions = Vec::new(); // free the memory of an idle session
    }
    Some(taken)
}
