//! Messages that the server could not store, and that their senders will send again. With them, the figures count a
//! message once, and its latency begins with its first attempt.

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};

use throng_base::Instant;
use throng_wire::{ChannelId, ClientMsgId, Code, DeviceId, UserId};

use crate::limits::{RETRIES_KEPT_FOR, RETRIES_MAX, RETRIES_SWEEP_EVERY};

/// Refusals that use the error budget. The others are the client's fault.
pub const SERVER_FAULTS: [Code; 4] = [Code::UNAVAILABLE, Code::BUSY, Code::OVERLOADED, Code::INTERNAL];

/// What all attempts to send one message have in common.
#[derive(Clone, Copy, Debug, Hash)]
pub(crate) struct MessageId {
    pub(crate) user: UserId,
    pub(crate) device: DeviceId,
    pub(crate) channel: ChannelId,
    pub(crate) client_msg_id: ClientMsgId,
}

impl MessageId {
    /// A collision makes one message count as a retry of another, which affects only the figures.
    fn digest(self) -> u64 {
        let mut hasher = DefaultHasher::new();
        self.hash(&mut hasher);
        hasher.finish()
    }
}

#[derive(Debug, Default)]
pub(crate) struct Retries {
    /// When the first attempt of each message arrived.
    first_attempts: BTreeMap<u64, Instant>,
    sweep_due: Instant,
}

impl Retries {
    /// Notes a refused attempt that arrived at `since`, and returns whether it is the first one of its message. If the
    /// table is full, every attempt of a further message is a first one.
    pub(crate) fn note_refusal(&mut self, message: MessageId, since: Instant) -> bool {
        self.sweep(since);
        let digest = message.digest();
        let is_first = !self.first_attempts.contains_key(&digest);
        if is_first && self.first_attempts.len() < RETRIES_MAX {
            self.first_attempts.insert(digest, since);
        }
        is_first
    }

    /// Forgets a message whose last attempt arrived at `since`, and returns when its first one did, if that was refused.
    pub(crate) fn take(&mut self, message: MessageId, since: Instant) -> Option<Instant> {
        if self.first_attempts.is_empty() {
            return None;
        }
        self.sweep(since);
        self.first_attempts.remove(&message.digest())
    }

    fn sweep(&mut self, now: Instant) {
        if now >= self.sweep_due {
            self.first_attempts.retain(|_, first| now.since(*first) < RETRIES_KEPT_FOR);
            self.sweep_due = now + RETRIES_SWEEP_EVERY;
        }
    }
}
