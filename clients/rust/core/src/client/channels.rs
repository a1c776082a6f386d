//! The channels of a client, each with an outbox and sometimes a feed, and the queues of channels that have work.

use std::cmp::Reverse;
use std::collections::{BinaryHeap, VecDeque};

use throng_base::Instant;
use throng_wire::ChannelId;

use crate::feed::{Feed, Standing};
use crate::lazy::Lazy;
use crate::limits::CHANNELS_MAX;
use crate::outbox::Outbox;

/// A channel with unanswered sends, a subscription, or both.
#[derive(Debug, Default)]
pub(super) struct Channel {
    outbox: Outbox,
    pub(super) feed: Option<Box<Feed>>,
    /// Whether the channel is in the queue of channels with sends.
    sends_marked: bool,
    /// Whether the channel is in the queue of channels whose feed has something to request.
    feed_marked: bool,
    /// The channel's only valid entry in `timers`.
    armed: Option<Instant>,
}

/// All channels. Most clients have a single channel, so this is a sorted array and not a tree.
#[derive(Debug, Default)]
pub(super) struct Channels {
    /// Invariant: sorted by id.
    by_id: Vec<(ChannelId, Channel)>,
    /// Allocated along with the first channel.
    work: Lazy<Work>,
}

/// The channels that have something to do, now or later.
#[derive(Debug, Default)]
struct Work {
    sends: VecDeque<ChannelId>,
    feeds: VecDeque<ChannelId>,
    /// Entries that differ from the channel's `armed` are stale.
    timers: BinaryHeap<Reverse<(Instant, ChannelId)>>,
    /// Invariant: the sum of `in_flight` over all outboxes.
    in_flight: usize,
}

impl Channel {
    pub(super) fn outbox(&self) -> &Outbox {
        &self.outbox
    }
}

impl Channels {
    pub(super) fn has_room(&self, id: ChannelId) -> bool {
        self.by_id.len() < CHANNELS_MAX || self.position(id).is_ok()
    }

    pub(super) fn entry(&mut self, id: ChannelId) -> &mut Channel {
        let at = match self.position(id) {
            Ok(at) => at,
            Err(at) => {
                assert!(self.by_id.len() < CHANNELS_MAX, "the caller checked has_room()");
                self.by_id.insert(at, (id, Channel::default()));
                at
            }
        };
        &mut self.by_id[at].1
    }

    pub(super) fn get(&mut self, id: ChannelId) -> Option<&mut Channel> {
        let at = self.position(id).ok()?;
        Some(&mut self.by_id[at].1)
    }

    /// Calls `act` with the channel's outbox. Returns `None` if there is no such channel.
    pub(super) fn with_outbox<R>(&mut self, id: ChannelId, act: impl FnOnce(&mut Outbox) -> R) -> Option<R> {
        let outbox = &mut self.get(id)?.outbox;
        let before = outbox.in_flight();
        let result = act(outbox);
        let after = outbox.in_flight();
        let work = self.work.make();
        work.in_flight = work.in_flight + after - before;
        Some(result)
    }

    /// Number of sends in all channels that were transmitted and not yet answered.
    pub(super) fn in_flight(&self) -> usize {
        self.work.get().map_or(0, |work| work.in_flight)
    }

    pub(super) fn feeds(&mut self) -> impl Iterator<Item = &mut Feed> {
        self.by_id.iter_mut().filter_map(|(_, channel)| channel.feed.as_deref_mut())
    }

    pub(super) fn feed(&mut self, id: ChannelId) -> Option<&mut Feed> {
        self.get(id)?.feed.as_deref_mut()
    }

    /// Removes a channel that holds nothing. A channel that is still in a queue is kept until it leaves the queue, so
    /// that no queue ever holds a channel twice.
    pub(super) fn tidy(&mut self, id: ChannelId) {
        let Ok(at) = self.position(id) else { return };
        let channel = &self.by_id[at].1;
        let is_marked = channel.sends_marked || channel.feed_marked;
        if channel.feed.is_none() && channel.outbox.is_empty() && !is_marked {
            self.by_id.remove(at);
        }
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = (&ChannelId, &Channel)> {
        self.by_id.iter().map(|(id, channel)| (id, channel))
    }

    /// Queues the channel, because it may have sends to transmit.
    pub(super) fn mark_sends(&mut self, id: ChannelId) {
        let Some(channel) = self.get(id) else { return };
        if !core::mem::replace(&mut channel.sends_marked, true) {
            self.work.make().sends.push_back(id);
        }
    }

    /// Queues the channel, because its feed may have something to request.
    pub(super) fn mark_feed(&mut self, id: ChannelId) {
        let Some(channel) = self.get(id) else { return };
        if !core::mem::replace(&mut channel.feed_marked, true) {
            self.work.make().feeds.push_back(id);
        }
    }

    /// Takes the next channel off the queue of channels with sends.
    pub(super) fn pop_sends(&mut self) -> Option<ChannelId> {
        let id = self.work.get_mut()?.sends.pop_front()?;
        self.get(id).expect("a marked channel is kept").sends_marked = false;
        Some(id)
    }

    /// Takes the next channel off the queue of channels whose feed has something to request.
    pub(super) fn pop_feed(&mut self) -> Option<ChannelId> {
        let id = self.work.get_mut()?.feeds.pop_front()?;
        self.get(id).expect("a marked channel is kept").feed_marked = false;
        Some(id)
    }

    /// Whether every feed is subscribed on the current connection.
    pub(super) fn all_feeds_stand(&self) -> bool {
        let mut feeds = self.by_id.iter().filter_map(|(_, channel)| channel.feed.as_deref());
        self.work.get().is_none_or(|work| work.feeds.is_empty())
            && feeds.all(|feed| feed.standing == Standing::Stands)
    }

    /// Resets all channels after a lost connection, so that everything is requested and sent again.
    pub(super) fn connection_lost(&mut self) {
        self.work.take();
        self.by_id.retain(|(_, channel)| channel.feed.is_some() || !channel.outbox.is_empty());
        for (id, channel) in &mut self.by_id {
            channel.armed = None;
            channel.outbox.connection_lost();
            channel.sends_marked = !channel.outbox.is_empty();
            if channel.sends_marked {
                self.work.make().sends.push_back(*id);
            }
            channel.feed_marked = channel.feed.is_some();
            if let Some(feed) = &mut channel.feed {
                feed.connection_lost();
                self.work.make().feeds.push_back(*id);
            }
        }
    }

    /// Sets the channel's timer to `deadline`, unless it is already due earlier.
    pub(super) fn arm(&mut self, id: ChannelId, deadline: Option<Instant>) {
        let (Some(deadline), Some(channel)) = (deadline, self.get(id)) else { return };
        if channel.armed.is_none_or(|armed| deadline < armed) {
            channel.armed = Some(deadline);
            self.work.make().timers.push(Reverse((deadline, id)));
        }
    }

    /// Returns the next channel whose timer is due.
    pub(super) fn expire(&mut self, now: Instant) -> Option<ChannelId> {
        loop {
            let timers = &mut self.work.get_mut()?.timers;
            let &Reverse((at, id)) = timers.peek().filter(|Reverse((at, _))| *at <= now)?;
            timers.pop();
            if let Some(channel) = self.get(id)
                && channel.armed == Some(at)
            {
                channel.armed = None;
                return Some(id);
            }
        }
    }

    pub(super) fn next_timer(&self) -> Option<Instant> {
        self.work.get()?.timers.peek().map(|Reverse((at, _))| *at)
    }

    fn position(&self, id: ChannelId) -> Result<usize, usize> {
        self.by_id.binary_search_by_key(&id, |(id, _)| *id)
    }
}
