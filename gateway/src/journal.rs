//! Records about single messages and clients, which a loop collects for the operations page and for traces.

use std::sync::{Mutex, PoisonError, TryLockError};
use std::time::Duration;

use throng_gateway_core::{Backlog, Closed};
use throng_runtime::latency::MESSAGE_STAGES;
use throng_wire::{ChannelId, Code, NodeId, Seq, UserId};

use crate::limits::JOURNAL_MAX;

/// The stages of one message. Unlike percentiles, they add up.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Sample {
    /// When the message arrived, Unix time in microseconds.
    pub unix_us: u64,
    /// The sender.
    pub user: UserId,
    /// The channel to which it was sent.
    pub channel: ChannelId,
    /// Its number, if this attempt has stored it.
    pub seq: Option<Seq>,
    /// The node that answered, or should have: the leader of the channel's shard.
    pub leader: NodeId,
    /// Time in each stage, in the order of [`MESSAGE_STAGES`]. Time that the leader has not reported counts as `link`,
    /// or as `router_queue` if the leader is the gateway's own node.
    pub stages: [Duration; MESSAGE_STAGES.len()],
    /// Why it failed; `None` if it was acknowledged.
    pub refusal: Option<Code>,
    /// Whether another node has sent it to test this one.
    pub is_probe: bool,
    /// Number of messages that this sample represents: at least 1, but 0 in [`Notes::followed`].
    pub weight: f64,
}

impl Sample {
    /// Returns the time from the arrival of the message until its answer was written.
    pub fn total(&self) -> Duration {
        self.stages.iter().sum()
    }
}

/// The records of a loop.
#[derive(Clone, Debug, Default)]
pub struct Notes {
    /// Messages. Those over the objective are sampled more often than the others.
    pub samples: Vec<Sample>,
    /// Messages that traces follow to their recipients. They may be among the samples too.
    pub followed: Vec<Sample>,
    /// Sessions that have ended.
    pub closed: Vec<Closed>,
    /// Sessions that read slowly.
    pub backlogs: Vec<Backlog>,
}

/// Passes [`Notes`] from a loop to one reader. The loop adds to it once a second.
#[derive(Debug, Default)]
pub struct Journal(Mutex<Notes>);

impl Journal {
    /// Returns everything since the last call.
    pub fn take(&self) -> Notes {
        std::mem::take(&mut self.0.lock().unwrap_or_else(PoisonError::into_inner))
    }

    /// Adds the notes that `collect` returns, up to [`JOURNAL_MAX`] of each kind. If the reader has the lock, it is not
    /// called, because a loop never waits.
    pub(crate) fn add(&self, collect: impl FnOnce() -> Notes) {
        let mut notes = match self.0.try_lock() {
            Ok(notes) => notes,
            Err(TryLockError::Poisoned(poisoned)) => poisoned.into_inner(),
            Err(TryLockError::WouldBlock) => return,
        };
        let Notes { samples, followed, closed, backlogs } = collect();
        append(&mut notes.samples, samples);
        append(&mut notes.followed, followed);
        append(&mut notes.closed, closed);
        append(&mut notes.backlogs, backlogs);
    }
}

fn append<T>(all: &mut Vec<T>, more: Vec<T>) {
    let room = JOURNAL_MAX - all.len();
    all.extend(more.into_iter().take(room));
}
