//! Read marks that the server has not confirmed yet.
//!
//! READ has no answer. A mark is therefore repeated until the channel's inbox entry shows it (SPEC W-READ-4).

use core::time::Duration;
use std::collections::BTreeMap;

use throng_base::Instant;
use throng_wire::ChannelId;
use throng_wire::frame::{Mark, SyncEntry};

use crate::lazy::Lazy;
use crate::limits::MARKS_MAX;

/// Minimum time between two READs for a channel, unless the connection was lost in between.
const PACE: Duration = Duration::from_secs(1);

/// Time until an unconfirmed mark is repeated. It doubles with each attempt.
const REPEAT: Duration = Duration::from_secs(5);

/// A mark is dropped after this many attempts on one connection: the channel is not in the user's inbox.
const TRIES_MAX: u32 = 6;

#[derive(Clone, Copy, Debug)]
struct Pending {
    mark: Mark,
    /// When to send the mark, for the first time or again.
    due: Instant,
    /// When the last READ for the channel was sent.
    sent: Option<Instant>,
    tries: u32,
}

/// At most one mark per channel: the highest.
#[derive(Debug, Default)]
pub(crate) struct Marks {
    by_channel: Lazy<BTreeMap<ChannelId, Pending>>,
}

impl Marks {
    /// Adds a mark, to be sent as soon as possible. Returns false if there are too many.
    pub(crate) fn add(&mut self, now: Instant, channel: ChannelId, mark: Mark) -> bool {
        let by_channel = self.by_channel.make();
        let known = by_channel.get(&channel).copied();
        if known.is_none() && by_channel.len() >= MARKS_MAX {
            return false;
        }
        if known.is_none_or(|known| known.mark.seq < mark.seq) {
            let sent = known.and_then(|known| known.sent);
            let due = sent.map_or(now, |sent| now.max(sent + PACE));
            by_channel.insert(channel, Pending { mark, due, sent, tries: 0 });
        }
        true
    }

    /// Returns the next mark to send.
    pub(crate) fn transmit(&mut self, now: Instant) -> Option<(ChannelId, Mark)> {
        let by_channel = self.by_channel.get_mut()?;
        by_channel.retain(|_, pending| pending.tries < TRIES_MAX || pending.due > now);
        let (&channel, pending) = by_channel.iter_mut().find(|(_, pending)| pending.due <= now)?;
        pending.due = now + REPEAT * 2u32.pow(pending.tries);
        pending.sent = Some(now);
        pending.tries += 1;
        Some((channel, pending.mark))
    }

    /// Makes the marks due that only wait for their pace.
    pub(crate) fn hurry(&mut self, now: Instant) {
        let all = self.by_channel.get_mut().into_iter().flat_map(BTreeMap::values_mut);
        all.filter(|pending| pending.tries == 0).for_each(|pending| pending.due = now);
    }

    /// Handles an inbox entry, which may confirm a mark.
    pub(crate) fn confirm(&mut self, entry: &SyncEntry) {
        let Some(by_channel) = self.by_channel.get_mut() else { return };
        if by_channel.get(&entry.channel).is_some_and(|pending| pending.mark.seq <= entry.read.seq) {
            by_channel.remove(&entry.channel);
        }
    }

    /// Schedules all marks for the next connection.
    pub(crate) fn connection_lost(&mut self, now: Instant) {
        for pending in self.by_channel.get_mut().into_iter().flat_map(BTreeMap::values_mut) {
            pending.due = now;
            pending.sent = None;
            pending.tries = 0;
        }
    }

    /// When to call [`Marks::transmit`] next.
    pub(crate) fn deadline(&self) -> Option<Instant> {
        self.by_channel.get()?.values().map(|pending| pending.due).min()
    }

    /// The unconfirmed marks.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (ChannelId, Mark)> + '_ {
        self.by_channel.get().into_iter().flatten().map(|(&channel, pending)| (channel, pending.mark))
    }
}
