//! Follows a few messages beyond their ACK, for traces (decision 0080).
//!
//! The choice depends only on the channel and the number, so all processes choose the same messages.

use std::num::NonZeroU64;
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, SystemTime};

use throng_base::Rng;
use throng_wire::{ChannelId, Seq};

use crate::limits::HOPS_MAX;

/// A part of a message's way to a recipient.
#[derive(Clone, Copy, Debug)]
pub struct Hop {
    /// The name of its span.
    pub name: &'static str,
    /// The channel and the number of the message.
    pub message: (ChannelId, Seq),
    /// When it ended, by the clock of this machine.
    pub ended: SystemTime,
    /// How long it took.
    pub took: Duration,
    /// Why it failed, if it did.
    pub error: Option<&'static str>,
}

/// Chooses the messages, and passes their hops from any thread to one reader.
#[derive(Debug)]
pub struct Followed {
    one_in: NonZeroU64,
    sender: SyncSender<Hop>,
    /// Only the reader takes this lock.
    hops: Mutex<Receiver<Hop>>,
}

impl Followed {
    /// Follows one in so many messages.
    pub fn new(one_in: NonZeroU64) -> Self {
        let (sender, hops) = sync_channel(HOPS_MAX);
        Self { one_in, sender, hops: Mutex::new(hops) }
    }

    /// Returns whether a message is followed.
    pub fn contains(&self, message: (ChannelId, Seq)) -> bool {
        numbers_of(0, message).next_u64() % self.one_in == 0
    }

    /// Notes a hop. It is dropped if [`HOPS_MAX`] are waiting.
    pub fn note(&self, hop: Hop) {
        let _ = self.sender.try_send(hop);
    }

    /// Returns the hops since the last call.
    pub fn take(&self) -> Vec<Hop> {
        self.hops.lock().unwrap_or_else(PoisonError::into_inner).try_iter().take(HOPS_MAX).collect()
    }
}

/// Returns evenly distributed numbers that are the same in every process.
pub fn numbers_of(salt: u64, (channel, seq): (ChannelId, Seq)) -> Rng {
    let channel = u128::from_be_bytes(channel.0);
    let words = [(channel >> 64) as u64, channel as u64, seq.0];
    Rng::new(words.into_iter().fold(salt, |hash, word| Rng::new(hash ^ word).next_u64()))
}
