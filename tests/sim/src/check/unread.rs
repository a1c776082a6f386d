//! Read marks and unread counts (SPEC §11): what the inbox shows must agree with a recount of the channel's log.

use core::ops::RangeInclusive;
use std::collections::{BTreeMap, BTreeSet};

use super::Model;

/// A channel in a client's inbox.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shown {
    /// Position in the inbox. It rises with every change.
    pub position: u64,
    /// The newest event.
    pub head: u64,
    /// The read mark.
    pub read: u64,
    /// Number of unread messages.
    pub unread: u64,
    /// Number of unread messages that mention the client.
    pub mentions: u64,
    /// Number of unread replies in the threads that the client follows.
    pub replies: u64,
    /// Whether the channel is large.
    pub is_large: bool,
}

/// Inboxes as clients see them. All maps are by (client, channel).
#[derive(Debug, Default)]
pub(super) struct Inboxes {
    /// Everything that was shown, by position and head. Events of large channels do not change the position.
    pub(super) shown: BTreeMap<(usize, usize), BTreeMap<(u64, u64), Shown>>,
    /// The highest mark that the client has set.
    marked: BTreeMap<(usize, usize), u64>,
}

impl Model {
    /// Records that a client has marked a channel as read up to an event.
    pub fn marked(&mut self, client: usize, channel: usize, seq: u64) {
        let marked = self.unread.marked.entry((client, channel)).or_default();
        *marked = (*marked).max(seq);
    }

    /// Handles what a client's inbox shows about a channel.
    pub fn shown(&mut self, client: usize, channel: usize, shown: Shown) {
        self.inbox(client, channel, shown.head);
        let all = self.unread.shown.entry((client, channel)).or_default();
        let mut same = all.range((shown.position, 0)..=(shown.position, u64::MAX)).map(|(_, same)| *same);
        let known = same.find(|same| !shown.is_large || same.head == shown.head);
        let before = all.range(..(shown.position, 0)).next_back().map_or(0, |(_, before)| before.read);
        all.insert((shown.position, shown.head), shown);
        if known.is_some_and(|known| known != shown) || shown.read < before {
            self.broken(format!(
                "client {client} channel {channel}: {shown:?} after mark #{before} and {known:?}"
            ));
        }
    }

    /// The highest mark that a client has set.
    pub(super) fn highest_mark(&self, client: usize, channel: usize) -> u64 {
        self.unread.marked.get(&(client, channel)).copied().unwrap_or(0)
    }

    /// Returns a mark that the inbox does not show, as text.
    pub(super) fn lost_mark(&self, client: usize, channel: usize) -> Option<String> {
        let marked = self.highest_mark(client, channel);
        let newest = self.unread.shown.get(&(client, channel)).and_then(|all| all.last_key_value());
        let read = newest.map_or(0, |(_, newest)| newest.read);
        (read < marked)
            .then(|| format!("client {client} has read channel {channel} to #{marked}, shown is #{read}"))
    }

    /// Finds unread counts that differ from a recount.
    pub(super) fn miscounted(&self) -> Vec<String> {
        let mut problems = Vec::new();
        for (&(client, channel), all) in &self.unread.shown {
            for shown in all.values() {
                let due = self.recount(client, channel, shown);
                if due.as_ref().is_some_and(|due| !due.contains(&shown.unread)) {
                    problems.push(format!(
                        "unread: client {client} channel {channel}: {shown:?}, due are {due:?}"
                    ));
                }
                if let Some(due) =
                    self.recount_replies(client, channel, shown).filter(|due| !due.contains(&shown.replies))
                {
                    problems.push(format!(
                        "replies: client {client} channel {channel}: {shown:?}, due are {due:?}"
                    ));
                }
            }
        }
        problems
    }

    /// Counts the replies of others in threads that the client has begun, or has replied to before (SPEC W-THR-4, W-THR-5).
    /// No client marks a thread. The model cannot tell a mention of the client from one of everyone, so either may count.
    fn recount_replies(&self, client: usize, channel: usize, shown: &Shown) -> Option<RangeInclusive<u64>> {
        let log = self.logs.get(&channel)?;
        let is_own = |body| self.sends.get(body).is_some_and(|sent| sent.client == client);
        let mut replied = BTreeSet::new();
        let mut least = 0;
        let mut most = 0;
        for seq in 1..=shown.head {
            let body = log.get(&seq)?;
            let Some(first) = self.thread_of(body) else { continue };
            let start = log.get(&first)?;
            if is_own(body) {
                replied.insert(first);
            } else if is_own(start) || replied.contains(&first) {
                least += 1;
                most += 1;
            } else if self.references.mentioned.get(start).is_some_and(|clients| clients.contains(&client)) {
                most += 1;
            }
        }
        Some(if shown.is_large { 0..=most } else { least..=most })
    }

    /// Counts the messages of others above the mark. The inbox learns of own messages slightly later than of the head of a
    /// large channel, so they may count there. `None` if no client has seen all of these events.
    fn recount(&self, client: usize, channel: usize, shown: &Shown) -> Option<RangeInclusive<u64>> {
        let log = self.logs.get(&channel)?;
        let mut others = 0;
        let mut own = 0;
        for seq in shown.read + 1..=shown.head {
            let body = log.get(&seq)?;
            let Some(sent) = self.sends.get(body).filter(|_| !self.is_change(body)) else { continue };
            *if sent.client == client { &mut own } else { &mut others } += 1;
        }
        Some(others..=others + if shown.is_large { own } else { 0 })
    }
}
