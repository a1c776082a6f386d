//! How many notifications of a channel an app has got since its last removal.

use std::collections::BTreeMap;

use throng_base::Instant;

use crate::limits::{FIRST_NOTIFICATIONS, TIME_TO_LIVE, UNREAD_MAX};

/// The counts start again when there are too many, and when providers have dropped the messages that were counted. That
/// only makes some follow-ups count as first notifications.
#[derive(Debug)]
pub(crate) struct Unread<T> {
    counts: BTreeMap<T, u8>,
    since: Instant,
}

impl<T: Ord> Unread<T> {
    pub(crate) fn new(now: Instant) -> Self {
        Self { counts: BTreeMap::new(), since: now }
    }

    /// Counts a message that the provider has accepted.
    pub(crate) fn record(&mut self, now: Instant, delivery: T, is_removal: bool) {
        if self.counts.len() >= UNREAD_MAX || now.since(self.since) > TIME_TO_LIVE {
            *self = Self::new(now);
        }
        if is_removal {
            self.counts.remove(&delivery);
        } else {
            let count = self.counts.entry(delivery).or_default();
            *count = count.saturating_add(1);
        }
    }

    /// Whether the next message is a follow-up. A removal is one only after another, which it must be able to replace.
    pub(crate) fn is_follow_up(&self, delivery: &T, is_removal: bool) -> bool {
        self.counts.get(delivery).is_some_and(|count| *count >= FIRST_NOTIFICATIONS + u8::from(is_removal))
    }
}
