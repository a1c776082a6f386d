//! Streams of events and notices.

use throng_client_core::ClientEvent;
use throng_wire::{ChannelId, Code, Epoch, Event, Seq};
use tokio::sync::{broadcast, mpsc};

use crate::client::driver::Signal;

/// An item of a [`Subscription`].
#[derive(Clone, Debug, PartialEq)]
pub enum SubscriptionEvent {
    /// The next event of the channel.
    Event {
        /// The event itself.
        event: Event,
        /// Number of messages in the channel up to and including this event. Pass it to [`crate::Client::mark_read`].
        messages: u64,
        /// Whether a later event had erased the body before this client fetched it. The new body of an edited message
        /// follows with its newest edit.
        state: throng_wire::ContentState,
    },
    /// The next events are reactions in a large channel, and this takes their place. It needs [`crate::Config::digests`].
    /// A store treats these events as a gap, and begins its cache of the channel again.
    Digest(throng_wire::frame::Digest),
    /// Events before `floor` are no longer available. The next event is number `floor` of the history `epoch`
    /// (contract C5).
    Reset {
        /// Epoch of the events that follow.
        epoch: Epoch,
        /// Number of the next event.
        floor: Seq,
        /// Number of the newest event.
        head: Seq,
    },
    /// The subscription has ended permanently, for the reason in the text.
    Ended(Code, String),
}

/// Yields every event of a channel exactly once and in order, across reconnects. Dropping it unsubscribes.
#[derive(Debug)]
pub struct Subscription {
    pub(crate) channel: ChannelId,
    /// Distinguishes this subscription from earlier ones to the same channel.
    pub(crate) generation: u64,
    /// Holds at most `capacity` events, because the machine never delivers more than it was granted.
    pub(crate) events: mpsc::UnboundedReceiver<SubscriptionEvent>,
    pub(crate) signals: mpsc::UnboundedSender<Signal>,
    pub(crate) capacity: u32,
    /// Events taken since room was last granted.
    pub(crate) taken: u32,
}

impl Subscription {
    /// The channel that this subscription is for.
    pub fn channel(&self) -> ChannelId {
        self.channel
    }

    /// Returns the next event. Returns `None` if the subscription has ended, a newer one to the same channel has
    /// replaced it, or the client is closed.
    pub async fn next(&mut self) -> Option<SubscriptionEvent> {
        let event = self.events.recv().await?;
        if let SubscriptionEvent::Event { .. } | SubscriptionEvent::Digest(_) = event {
            self.taken += 1;
            // Grant room in halves of the buffer. A steady reader then sends two signals per buffer, not one per
            // event.
            if self.taken * 2 >= self.capacity {
                let channel = self.channel;
                let generation = self.generation;
                let events = self.taken;
                let _ = self.signals.send(Signal::Room { channel, generation, events });
                self.taken = 0;
            }
        }
        Some(event)
    }
}

impl Drop for Subscription {
    fn drop(&mut self) {
        let _ = self.signals.send(Signal::Dropped { channel: self.channel, generation: self.generation });
    }
}

/// Notices about the client as a whole: connects and disconnects, the inbox, and channels with new events.
#[derive(Debug)]
pub struct Notices {
    pub(crate) events: broadcast::Receiver<ClientEvent>,
}

impl Notices {
    /// Returns the next notice, or `None` if the client is closed. If the reader is too slow, the oldest notices are
    /// dropped, and `Err` contains their number.
    pub async fn next(&mut self) -> Option<Result<ClientEvent, u64>> {
        match self.events.recv().await {
            Ok(event) => Some(Ok(event)),
            Err(broadcast::error::RecvError::Lagged(missed)) => Some(Err(missed)),
            Err(broadcast::error::RecvError::Closed) => None,
        }
    }
}
