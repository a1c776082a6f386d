//! The LAGGED frames that a session gets as soon as its queue has room (contract C4).
//!
//! A LAGGED for all channels makes the client read its inbox, so it can only replace what came from the inbox. A dropped
//! delivery keeps its own LAGGED: the inbox learns of the event later, and sends no hint to a session that is subscribed.

use throng_base::planted::{Bug, is_planted};
use throng_wire::{ChannelId, Seq};

use crate::limits::OWED_HINTS_MAX;

#[derive(Debug, Default)]
pub(crate) struct Owed {
    /// The newest event of each channel that the session has to learn of, sorted by channel.
    heads: Vec<(ChannelId, Seq)>,
    /// Whether the session has to read its inbox.
    has_inbox: bool,
}

/// One LAGGED that is owed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Debt {
    Head(ChannelId, Seq),
    Inbox,
}

impl Owed {
    /// Records events of a subscribed channel that the session was not sent.
    pub(crate) fn add_head(&mut self, channel: ChannelId, head: Seq) {
        if is_planted(Bug::HeadsLeftToInbox) && (self.has_inbox || self.heads.len() >= OWED_HINTS_MAX) {
            return self.add_inbox();
        }
        match self.position(&channel) {
            Ok(at) => self.heads[at].1 = head.max(self.heads[at].1),
            Err(at) => self.heads.insert(at, (channel, head)),
        }
    }

    /// Records a head that the inbox has.
    pub(crate) fn add_hint(&mut self, channel: ChannelId, head: Seq) {
        match self.heads.len() < OWED_HINTS_MAX || self.has_head(&channel) {
            true => self.add_head(channel, head),
            false => self.add_inbox(),
        }
    }

    /// Records another change of the inbox.
    pub(crate) fn add_inbox(&mut self) {
        if is_planted(Bug::HeadsLeftToInbox) {
            self.heads.clear();
        }
        self.has_inbox = true;
    }

    /// Returns whether deliveries of this channel have to wait for a LAGGED.
    pub(crate) fn has_head(&self, channel: &ChannelId) -> bool {
        self.position(channel).is_ok()
    }

    fn position(&self, channel: &ChannelId) -> Result<usize, usize> {
        self.heads.binary_search_by(|(other, _)| other.cmp(channel))
    }

    /// Returns the number of channels that get a separate LAGGED.
    pub(crate) fn channels(&self) -> usize {
        self.heads.len()
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.heads.is_empty() && !self.has_inbox
    }

    /// Takes the next debt. The inbox comes first, so that channels that keep moving cannot delay it.
    pub(crate) fn pop(&mut self) -> Option<Debt> {
        if core::mem::take(&mut self.has_inbox) {
            return Some(Debt::Inbox);
        }
        self.heads.pop().map(|(channel, head)| Debt::Head(channel, head))
    }
}
