//! The heads of large channels at the nodes that lead their members' shards.
//!
//! ```text
//!   events ─► channel's shard ── one update per second ──► shards with members ─► SYNC, notifications, hints
//!                   ▲                                              │
//!                   └─── question, repeated until answered ────────┘  (unknown, or not heard of for a while)
//! ```
//!
//! Nothing is stored. Updates name the newest head, so a lost one is repaired by the next, or by the next question.

use std::collections::{BTreeMap, BTreeSet};

use throng_base::Instant;
use throng_wire::frame::SyncEntry;
use throng_wire::ids::{ChannelId, UserSeq};
use throng_wire::peer::ChannelHead;

use crate::limits::{HEADS_FRESH, HEADS_LINGER, HEADS_MAX, HEADS_PACE, HEADS_TRIES};
use crate::user::arrival;

/// Channels that moved, and channels to ask for, each with the number of questions before.
#[derive(Debug, Default, PartialEq, Eq)]
pub(in crate::router) struct Due {
    pub(in crate::router) moved: BTreeSet<ChannelId>,
    pub(in crate::router) wanted: Vec<(ChannelId, u32)>,
}

/// Heads of large channels. All of it may be lost.
#[derive(Debug, Default)]
pub(in crate::router) struct Heads {
    /// Heads that others have reported, and when that last happened.
    known: BTreeMap<ChannelId, (Instant, ChannelHead)>,
    /// Channels of this node with news for other shards.
    moved: BTreeSet<ChannelId>,
    /// Channels to ask for, and how often this node has asked.
    wanted: BTreeMap<ChannelId, u32>,
    /// When to send the next updates and questions; `None` if there are none.
    post_at: Option<Instant>,
    /// Updates may not be sent before.
    rests_until: Instant,
    /// When to check that the heads of followed channels are fresh; `None` if there are none.
    review_at: Option<Instant>,
}

impl Heads {
    /// A large channel that this node leads has new events.
    pub(super) fn moved(&mut self, now: Instant, channel: ChannelId) {
        if self.moved.len() < HEADS_MAX && self.moved.insert(channel) {
            self.post_soon(now);
        }
    }

    /// Asks for the head of a channel.
    pub(in crate::router) fn want(&mut self, now: Instant, channel: ChannelId) {
        if self.wanted.len() < HEADS_MAX {
            self.wanted.entry(channel).or_default();
            self.post_soon(now);
        }
    }

    /// Asks for the head of a channel that someone looks at, unless it is known and fresh.
    pub(in crate::router) fn look(&mut self, now: Instant, channel: ChannelId) {
        if self.known.get(&channel).is_none_or(|(heard, _)| *heard + HEADS_FRESH <= now) {
            self.want(now, channel);
        }
    }

    /// Users of this node want to be notified of every message of some channels.
    pub(in crate::router) fn review_later(&mut self, now: Instant) {
        self.review_at.get_or_insert(now + HEADS_FRESH);
    }

    /// Whether it is time to look at all followed channels.
    pub(in crate::router) fn takes_review(&mut self, now: Instant) -> bool {
        self.review_at.take_if(|at| *at <= now).is_some()
    }

    fn post_soon(&mut self, now: Instant) {
        let at = self.rests_until.max(now + HEADS_LINGER);
        self.post_at = Some(self.post_at.map_or(at, |planned| planned.min(at)));
    }

    /// Takes what is due. On a busy node, it waits.
    pub(in crate::router) fn take_due(&mut self, now: Instant, is_busy: bool) -> Due {
        if self.post_at.is_none_or(|at| at > now) {
            return Due::default();
        }
        self.rests_until = now + HEADS_PACE;
        self.post_at = Some(self.rests_until);
        if is_busy {
            return Due::default();
        }
        self.wanted.retain(|_, tries| *tries < HEADS_TRIES);
        let wanted = self.wanted.iter().map(|(channel, tries)| (*channel, *tries)).collect();
        self.wanted.values_mut().for_each(|tries| *tries += 1);
        self.post_at = self.post_at.filter(|_| !self.wanted.is_empty());
        Due { moved: core::mem::take(&mut self.moved), wanted }
    }

    /// Handles a reported head; returns whether it is higher than the known one.
    pub(in crate::router) fn learn(&mut self, now: Instant, head: ChannelHead) -> bool {
        self.wanted.remove(&head.channel);
        if let Some((heard, known)) = self.known.get_mut(&head.channel) {
            *heard = now;
            let has_risen = known.seq < head.seq;
            if has_risen {
                *known = head;
            }
            return has_risen;
        }
        if self.known.len() >= HEADS_MAX {
            self.known.pop_first();
        }
        self.known.insert(head.channel, (now, head));
        true
    }

    /// The head of a channel, if it is known.
    pub(in crate::router) fn get(&self, channel: &ChannelId) -> Option<&ChannelHead> {
        self.known.get(channel).map(|(_, head)| head)
    }

    /// The row of a large channel with its newest state, and the place of its newest event in the list of chats. `None` if
    /// the row is up to date.
    pub(in crate::router) fn live(&self, entry: &SyncEntry) -> Option<(UserSeq, SyncEntry)> {
        let head = self.get(&entry.channel).filter(|head| head.seq > entry.head)?;
        let place = u64::from(u16::from_be_bytes([entry.channel.0[14], entry.channel.0[15]]));
        Some((arrival(head.ts, place), SyncEntry { head: head.seq, messages: head.messages, ..*entry }))
    }

    pub(super) fn poll_timeout(&self) -> Option<Instant> {
        self.post_at.into_iter().chain(self.review_at).min()
    }
}

#[cfg(test)]
mod tests {
    use throng_wire::ids::{Seq, ServerTs};

    use super::*;

    const CHANNEL: ChannelId = ChannelId([1; 16]);

    fn at(ms: u64) -> Instant {
        Instant::from_millis(ms)
    }

    fn head(seq: u64) -> ChannelHead {
        ChannelHead { channel: CHANNEL, seq: Seq(seq), messages: seq, ts: ServerTs(seq), silent: Vec::new() }
    }

    #[test]
    fn a_busy_channel_is_reported_once_a_second() {
        let mut heads = Heads::default();
        let mut reported = Vec::new();
        for ms in (0..3_000).step_by(10) {
            heads.moved(at(ms), CHANNEL);
            if !heads.take_due(at(ms), false).moved.is_empty() {
                reported.push(ms);
            }
        }
        assert_eq!(reported, [100, 1_100, 2_100]);
    }

    #[test]
    fn a_question_is_repeated_until_it_is_answered_but_not_forever() {
        let ask = |answer_at: u64| {
            let (mut heads, mut asked) = (Heads::default(), Vec::new());
            heads.look(at(0), CHANNEL);
            while let Some(next) = heads.poll_timeout() {
                if next >= at(answer_at) {
                    assert!(heads.learn(next, head(3)));
                }
                let due = heads.take_due(next, false);
                asked.extend(due.wanted.iter().map(|_| next.as_millis()));
            }
            asked
        };
        assert_eq!(ask(1_500), [100, 1_100]);
        assert_eq!(ask(1 << 40).len(), HEADS_TRIES as usize);
    }

    #[test]
    fn the_highest_head_counts_and_is_asked_for_again_after_a_while() {
        let mut heads = Heads::default();
        assert!(heads.learn(at(0), head(3)) && heads.learn(at(0), head(5)));
        assert!(!heads.learn(at(0), head(4)), "a late one");
        assert_eq!(heads.get(&CHANNEL), Some(&head(5)));
        heads.look(at(1_000), CHANNEL);
        assert_eq!(heads.poll_timeout(), None, "it is fresh");
        heads.look(at(0) + HEADS_FRESH, CHANNEL);
        assert!(heads.poll_timeout().is_some());
    }
}
