//! The heads of large channels at the nodes that lead their members' shards
//! ([decision 0059](../../../../docs/decisions/0059-large-channels-are-followed.md)).
//!
//! ```text
//!   events ─► channel's shard ── 5 updates per second ───► shards with members ─► SYNC, notifications, hints
//!                   ▲                                              │
//!                   └─── question, repeated until answered ────────┘  (unknown, or not heard of for a while)
//! ```
//!
//! Nothing is stored. Updates name the newest head, so a lost one is repaired by the next, or by the next question.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use throng_base::Instant;
use throng_storage_core::state::StateRead;
use throng_wire::frame::{Mark, SyncEntry};
use throng_wire::ids::{ChannelId, NodeId, ShardId, UserSeq};
use throng_wire::limits::PEER_ROWS_MAX;
use throng_wire::peer::{ChannelHead, RouterMessage};

use super::{Exchange, Output};
use crate::context::{Context, Who};
use crate::entry::MoveAhead;
use crate::fatal::Fatal;
use crate::limits::{
    FOLLOWER_ROWS, FOLLOWERS_PACE, HEADS_ASK_PACE, HEADS_FRESH, HEADS_LINGER, HEADS_MAX, HEADS_PACE,
    HEADS_TRIES,
};
use crate::user::arrival;

impl Exchange {
    /// A large channel that this node leads has new events.
    pub(crate) fn handle_moved(&mut self, now: Instant, channel: ChannelId) {
        self.heads.moved(now, channel);
    }

    /// Asks for the head of a channel that a user looks at, unless it is known and fresh.
    pub(crate) fn handle_viewed(&mut self, now: Instant, channel: ChannelId) {
        self.heads.look(now, channel);
    }

    /// A user of this node wants to be notified of every message of a channel.
    pub(crate) fn handle_followed(&mut self, now: Instant) {
        self.heads.review_at.get_or_insert(now + HEADS_FRESH);
    }

    /// The head of a large channel, if it is known.
    pub(crate) fn head(&self, channel: &ChannelId) -> Option<&ChannelHead> {
        self.heads.get(channel)
    }

    /// The row of a large channel with its newest state, and the place of its newest event in the list of chats. `None` if
    /// the row is up to date.
    pub(crate) fn live(&self, entry: &SyncEntry) -> Option<(UserSeq, SyncEntry)> {
        let head = self.head(&entry.channel).filter(|head| head.seq > entry.head)?;
        let place = u64::from(u16::from_be_bytes([entry.channel.0[14], entry.channel.0[15]]));
        Some((arrival(head.ts, place), SyncEntry { head: head.seq, messages: head.messages, ..*entry }))
    }

    /// The command that moves the rows of these users to the head of a channel, if that is known.
    pub(crate) fn move_ahead(&self, channel: &ChannelId, users: &[Who]) -> Option<MoveAhead> {
        self.head(channel).map(|head| move_ahead(head, users))
    }

    /// Handles heads for the users of a shard that this node may lead, or questions about its channels.
    pub(crate) fn handle_heads(
        &mut self,
        cx: &mut Context<'_, impl StateRead>,
        (node, to): (NodeId, ShardId),
        is_question: bool,
        heads: Vec<ChannelHead>,
    ) -> Result<(), Fatal> {
        if to.0 >= cx.shards() {
            return Ok(());
        }
        // An answer names the shard of the channels, which the sender leads.
        if !cx.leaders.serves(to)
            && let Some(leader) = cx.leaders.other(to).filter(|leader| *leader != node)
        {
            self.send(node, RouterMessage::LeaderIs { shard: to, leader });
        }
        match is_question {
            true if cx.leaders.serves(to) => self.answer_heads(cx, node, to, &heads),
            true => Ok(()),
            false => {
                heads.into_iter().for_each(|head| self.learn_head(cx, head));
                self.move_due_followers(cx)
            }
        }
    }

    /// Sends heads and questions that are due.
    pub(super) fn send_due_heads(&mut self, cx: &mut Context<'_, impl StateRead>) -> Result<(), Fatal> {
        if self.heads.review_at.take_if(|at| *at <= cx.now).is_some() {
            cx.served().into_iter().for_each(|shard| self.ask_for_followed(cx, shard));
        }
        self.move_due_followers(cx)?;
        let due = self.heads.take_due(cx.now, cx.is_busy);
        let mut updates: BTreeMap<ShardId, Vec<ChannelHead>> = BTreeMap::new();
        for channel in due.moved {
            if cx.leaders.serves(cx.channel_shard(&channel))
                && let Some((head, dests)) = cx.machines.read_head(&channel)?
            {
                dests.into_iter().for_each(|dest| updates.entry(dest).or_default().push(head.clone()));
            }
        }
        for (to_shard, heads) in updates {
            self.send_heads(cx, to_shard, false, 0, &heads);
        }
        let mut questions: BTreeMap<ShardId, (u32, Vec<ChannelHead>)> = BTreeMap::new();
        for (channel, tries) in due.wanted {
            let shard = cx.channel_shard(&channel);
            let (misses, heads) = questions.entry(shard).or_default();
            *misses = tries.max(*misses);
            heads.push(ChannelHead { channel, ..ChannelHead::default() });
        }
        for (to_shard, (misses, heads)) in questions {
            self.send_heads(cx, to_shard, true, misses, &heads);
        }
        Ok(())
    }

    fn send_heads(
        &mut self,
        cx: &mut Context<'_, impl StateRead>,
        to_shard: ShardId,
        is_question: bool,
        misses: u32,
        heads: &[ChannelHead],
    ) {
        let Some(node) = cx.node_to_ask(to_shard, misses) else { return };
        for heads in heads.chunks(PEER_ROWS_MAX) {
            self.send(node, RouterMessage::Heads { to_shard, is_question, heads: heads.into() });
        }
    }

    fn answer_heads(
        &mut self,
        cx: &mut Context<'_, impl StateRead>,
        node: NodeId,
        to: ShardId,
        asked: &[ChannelHead],
    ) -> Result<(), Fatal> {
        let mut heads = Vec::new();
        for ChannelHead { channel, .. } in asked {
            if cx.channel_shard(channel) == to {
                heads.extend(cx.machines.read_head(channel)?.map(|(head, _)| head));
            }
        }
        self.send(node, RouterMessage::Heads { to_shard: to, is_question: false, heads });
        Ok(())
    }

    fn learn_head(&mut self, cx: &Context<'_, impl StateRead>, head: ChannelHead) {
        let channel = head.channel;
        if self.heads.learn(cx.now, head) {
            self.outputs.push_back(Output::HeadRose(channel));
        }
        let has_followers = |shard| {
            cx.leaders.serves(shard) && cx.machines.shard(shard).followers.of(channel).next().is_some()
        };
        if self.heads.followed.len() < HEADS_MAX && (0..cx.shards()).map(ShardId).any(has_followers) {
            self.heads.followed.insert(channel);
            self.heads.following.plan(cx.now);
        }
    }

    fn move_due_followers(&mut self, cx: &mut Context<'_, impl StateRead>) -> Result<(), Fatal> {
        if !self.heads.following.fire(cx.now, FOLLOWERS_PACE, false) {
            return Ok(());
        }
        for channel in core::mem::take(&mut self.heads.followed) {
            let Some(head) = self.head(&channel).cloned() else { continue };
            cx.served().into_iter().try_for_each(|shard| self.move_followers(cx, shard, &head))?;
        }
        Ok(())
    }

    /// Moves the rows of users who want to be notified of every message.
    fn move_followers(
        &mut self,
        cx: &mut Context<'_, impl StateRead>,
        shard: ShardId,
        head: &ChannelHead,
    ) -> Result<(), Fatal> {
        let followers: Vec<_> = cx.machines.shard(shard).followers.of(head.channel).collect();
        let mut behind = Vec::new();
        for (tenant, user) in followers {
            let entry = cx.machines.read_entry(tenant, &user, head.channel)?;
            if entry.is_some_and(|entry| entry.is_large && entry.head < head.seq) {
                behind.push((tenant, user));
            }
        }
        for users in behind.chunks(FOLLOWER_ROWS) {
            self.outputs.push_back(Output::MoveAhead { shard, ahead: move_ahead(head, users) });
        }
        Ok(())
    }

    /// Asks for the heads of the channels that users of a shard follow, unless they are fresh. An update may have been
    /// lost, or sent to the previous leader.
    pub(super) fn ask_for_followed(&mut self, cx: &Context<'_, impl StateRead>, shard: ShardId) {
        for channel in cx.machines.shard(shard).followers.channels() {
            self.heads.look(cx.now, channel);
            self.handle_followed(cx.now);
        }
    }
}

fn move_ahead(head: &ChannelHead, users: &[Who]) -> MoveAhead {
    let &ChannelHead { channel, seq, messages, ts, ref silent } = head;
    MoveAhead { channel, head: Mark { seq, messages }, ts, users: users.to_vec(), silent: silent.clone() }
}

/// Channels that moved, and channels to ask for, each with the number of questions before.
#[derive(Debug, Default, PartialEq, Eq)]
struct Due {
    moved: BTreeSet<ChannelId>,
    wanted: Vec<(ChannelId, u32)>,
}

/// A timer that rests after it has fired.
#[derive(Debug, Default)]
struct Timer {
    due: Option<Instant>,
    rests_until: Instant,
}

impl Timer {
    /// Sets it to this time or the end of its rest, unless it is set.
    fn plan(&mut self, at: Instant) {
        self.due.get_or_insert(at.max(self.rests_until));
    }

    /// Returns whether it fires. On a busy node, it is postponed instead.
    fn fire(&mut self, now: Instant, rest: Duration, is_busy: bool) -> bool {
        if self.due.is_none_or(|at| at > now) {
            return false;
        }
        self.rests_until = now + rest;
        self.due = is_busy.then_some(self.rests_until);
        !is_busy
    }
}

/// Heads of large channels. All of it may be lost.
#[derive(Debug, Default)]
pub(super) struct Heads {
    /// Heads that others have reported, and when that last happened.
    known: BTreeMap<ChannelId, (Instant, ChannelHead)>,
    /// Channels of this node with news for other shards.
    moved: BTreeSet<ChannelId>,
    /// Channels to ask for, and how often this node has asked.
    wanted: BTreeMap<ChannelId, u32>,
    /// Channels with followers whose heads were reported since the rows last moved.
    followed: BTreeSet<ChannelId>,
    /// The timers for `moved`, `wanted` and `followed`.
    updating: Timer,
    asking: Timer,
    following: Timer,
    /// When to check that the heads of followed channels are fresh; `None` if there are none.
    review_at: Option<Instant>,
}

impl Heads {
    fn moved(&mut self, now: Instant, channel: ChannelId) {
        if self.moved.len() < HEADS_MAX && self.moved.insert(channel) {
            self.updating.plan(now + HEADS_LINGER);
        }
    }

    /// Asks for the head of a channel.
    fn want(&mut self, now: Instant, channel: ChannelId) {
        if self.wanted.len() < HEADS_MAX {
            self.wanted.entry(channel).or_default();
            self.asking.plan(now + HEADS_LINGER);
        }
    }

    fn look(&mut self, now: Instant, channel: ChannelId) {
        if self.known.get(&channel).is_none_or(|(heard, _)| *heard + HEADS_FRESH <= now) {
            self.want(now, channel);
        }
    }

    /// Takes what is due. On a busy node, it waits.
    fn take_due(&mut self, now: Instant, is_busy: bool) -> Due {
        let mut due = Due::default();
        if self.updating.fire(now, HEADS_PACE, is_busy) {
            due.moved = core::mem::take(&mut self.moved);
        }
        if self.asking.fire(now, HEADS_ASK_PACE, is_busy) {
            self.wanted.retain(|_, tries| *tries < HEADS_TRIES);
            due.wanted = self.wanted.iter().map(|(channel, tries)| (*channel, *tries)).collect();
            self.wanted.values_mut().for_each(|tries| *tries += 1);
            if !self.wanted.is_empty() {
                self.asking.plan(now);
            }
        }
        due
    }

    /// Handles a reported head; returns whether it is higher than the known one.
    fn learn(&mut self, now: Instant, head: ChannelHead) -> bool {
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
    fn get(&self, channel: &ChannelId) -> Option<&ChannelHead> {
        self.known.get(channel).map(|(_, head)| head)
    }

    pub(super) fn poll_timeout(&self) -> Option<Instant> {
        [self.updating.due, self.asking.due, self.following.due, self.review_at].into_iter().flatten().min()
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
    fn a_busy_channel_is_reported_five_times_a_second() {
        let mut heads = Heads::default();
        let mut reported = Vec::new();
        for ms in (0..1_000).step_by(10) {
            heads.moved(at(ms), CHANNEL);
            if !heads.take_due(at(ms), false).moved.is_empty() {
                reported.push(ms);
            }
        }
        assert_eq!(reported, [100, 300, 500, 700, 900]);
    }

    #[test]
    fn a_question_is_repeated_until_it_is_answered_but_not_forever() {
        let ask = |answer_at: u64| {
            let mut heads = Heads::default();
            let mut asked = Vec::new();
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
