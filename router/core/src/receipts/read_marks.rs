//! How far the members of small channels have got, for the others (SPEC §11, SEEN_BY).
//!
//! ```text
//!   READ ─► user's shard ──── batches, every 200 ms ────► channel's shard ── at most every second ──► subscribers
//!              ▲                                                  │
//!              └─── question, repeated until it is answered ──────┴◄─ SUBSCRIBE
//! ```
//!
//! The marks are stored in the users' inboxes only. A channel's shard passes them on, so there is nothing to restore
//! after a change of leader: gateways subscribe again, which leads to new questions.
//!
//! READ itself is a command: `read_mark` in `router/commands.rs` proposes it, and `read` in `user/entry.rs` applies it.

use std::collections::{BTreeMap, BTreeSet};

use throng_base::Instant;
use throng_storage_core::state::StateRead;
use throng_wire::frame::{Member, Progress};
use throng_wire::ids::{ChannelId, MemberNo, NodeId, Seq, ShardId, Tenant, UserId};
use throng_wire::limits::{PEER_ROWS_MAX, READERS_MAX};
use throng_wire::link::ToGateway;
use throng_wire::peer::{ReaderMark, RouterMessage};

use super::{Output, Receipts};
use crate::context::{Context, Who};
use crate::fatal::Fatal;
use crate::limits::{
    READERS_ASKED, READERS_LINGER, READERS_PACE, READERS_POST, READERS_REPEAT, READERS_TRIES,
    READERS_WAITING_MAX,
};

impl Receipts {
    /// A user has received or read further. `shard` is that of the channel.
    pub(crate) fn handle_progress(
        &mut self,
        now: Instant,
        shard: ShardId,
        (tenant, user): Who,
        channel: ChannelId,
        progress: Progress,
    ) {
        if progress != Progress::default() {
            self.read_marks.rose(now, shard, (channel, tenant, user), progress);
        }
    }

    /// Gets the marks of all members for a new subscriber of a channel.
    pub(crate) fn handle_subscribed(
        &mut self,
        cx: &mut Context<'_, impl StateRead>,
        tenant: Tenant,
        channel: ChannelId,
    ) -> Result<(), Fatal> {
        let readers = cx.machines.readers(&channel, cx.wall)?;
        if readers.len() == 1 {
            return Ok(()); // there is no one to show the mark to
        }
        for Member { user, .. } in readers {
            let shard = cx.user_shard(&user);
            self.read_marks.want(cx.now, shard, (channel, tenant, user));
        }
        Ok(())
    }

    /// Handles marks for channels of a shard that this node may lead, or questions about its users.
    pub(crate) fn handle_marks(
        &mut self,
        cx: &mut Context<'_, impl StateRead>,
        (node, to): (NodeId, ShardId),
        is_question: bool,
        marks: Vec<ReaderMark>,
        has_subscribers: impl Fn(&ChannelId) -> bool,
    ) -> Result<(), Fatal> {
        if to.0 >= cx.shards() {
            return Ok(());
        }
        if !cx.leaders.serves(to) {
            if let Some(leader) = cx.leaders.other(to) {
                self.send(node, RouterMessage::LeaderIs { shard: to, leader });
            }
            return Ok(());
        }
        if is_question {
            self.answer(cx, node, to, marks)
        } else {
            self.pass_on(cx, to, &marks, has_subscribers)
        }
    }

    /// Sends the lists, marks and questions that are due.
    pub(super) fn send_marks(&mut self, cx: &mut Context<'_, impl StateRead>) {
        while let Some((channel, marks)) = self.read_marks.next(cx.now) {
            self.outputs
                .push_back(Output::ToSubscribers { channel, message: ToGateway::SeenBy { channel, marks } });
        }
        for Batch { to_shard, is_question, misses, marks } in self.read_marks.take_batches(cx.now, cx.is_busy)
        {
            // A lost question is repeated, and so are marks: the channel's next leader asks for them.
            let Some(node) = cx.node_to_ask(to_shard, misses) else { continue };
            for marks in marks.chunks(PEER_ROWS_MAX) {
                self.send(node, RouterMessage::Readers { to_shard, is_question, marks: marks.into() });
            }
        }
    }

    fn answer(
        &mut self,
        cx: &mut Context<'_, impl StateRead>,
        node: NodeId,
        to: ShardId,
        asked: Vec<ReaderMark>,
    ) -> Result<(), Fatal> {
        let mut answers: BTreeMap<ShardId, Vec<ReaderMark>> = BTreeMap::new();
        for mut mark in asked {
            if cx.user_shard(&mark.user) != to {
                continue;
            }
            mark.progress = cx.machines.read_progress(mark.tenant, &mark.user, &mark.channel)?;
            answers.entry(cx.channel_shard(&mark.channel)).or_default().push(mark);
        }
        for (to_shard, marks) in answers {
            self.send(node, RouterMessage::Readers { to_shard, is_question: false, marks });
        }
        Ok(())
    }

    fn pass_on(
        &mut self,
        cx: &mut Context<'_, impl StateRead>,
        shard: ShardId,
        marks: &[ReaderMark],
        has_subscribers: impl Fn(&ChannelId) -> bool,
    ) -> Result<(), Fatal> {
        for mark @ &ReaderMark { tenant, user, channel, progress } in marks {
            if cx.channel_shard(&channel) != shard {
                continue;
            }
            let of_user = cx.user_shard(&user);
            self.read_marks.answered(of_user, (channel, tenant, user));
            self.audiences.marked(cx.machines.keyed, mark);
            if progress.received == Seq(0)
                || !has_subscribers(&channel)
                || !cx.machines.shows_marks(&channel)?
            {
                continue;
            }
            let view = cx.machines.read_channel(&channel, tenant, &user)?;
            if let Some(view) = view.filter(|view| view.is_present) {
                self.read_marks.marked(cx.now, channel, (user, view.member), progress);
            }
        }
        Ok(())
    }
}

/// A member of a channel.
type Reader = (ChannelId, Tenant, UserId);

type Marks = Vec<(UserId, (MemberNo, Progress))>;

/// Marks for the leader of a shard; or questions, whose marks are 0.
#[derive(Debug, PartialEq, Eq)]
struct Batch {
    to_shard: ShardId,
    is_question: bool,
    /// How often the oldest question was asked in vain.
    misses: u32,
    marks: Vec<ReaderMark>,
}

/// Marks on their way from readers to subscribers. All of it may be lost.
#[derive(Debug, Default)]
pub(super) struct ReadMarks {
    /// Marks that have risen, by the channel's shard.
    risen: BTreeMap<(ShardId, Reader), Progress>,
    /// Members whose marks a channel's subscribers need, by the member's shard: when to ask next, and how often this
    /// node has asked.
    wanted: BTreeMap<(ShardId, Reader), (Instant, u32)>,
    /// When to send the next batches; `None` if nothing waits.
    send_at: Option<Instant>,
    /// Marks that a channel's subscribers do not have yet. An empty list only keeps the pace.
    lists: BTreeMap<ChannelId, BTreeMap<(MemberNo, UserId), Progress>>,
    /// When each list may be sent. Invariant: exactly one entry per list.
    due: BTreeSet<(Instant, ChannelId)>,
}

impl ReadMarks {
    /// A member has received or read further. `shard` is that of the channel.
    fn rose(&mut self, now: Instant, shard: ShardId, reader: Reader, progress: Progress) {
        if self.risen.len() < READERS_WAITING_MAX {
            let mark = self.risen.entry((shard, reader)).or_default();
            *mark = progress.max(*mark);
            self.send_at.get_or_insert(now + READERS_POST);
        }
    }

    /// The subscribers of a channel need the mark of a member. `shard` is that of the member.
    fn want(&mut self, now: Instant, shard: ShardId, reader: Reader) {
        if self.wanted.len() < READERS_WAITING_MAX {
            self.wanted.insert((shard, reader), (now, 0));
            let send_at = now + READERS_POST;
            self.send_at = Some(self.send_at.map_or(send_at, |at| at.min(send_at)));
        }
    }

    /// A question about a member was answered.
    fn answered(&mut self, shard: ShardId, reader: Reader) {
        self.wanted.remove(&(shard, reader));
    }

    /// Takes the batches that are due. On a busy node, they wait.
    fn take_batches(&mut self, now: Instant, is_busy: bool) -> Vec<Batch> {
        if self.send_at.is_none_or(|at| at > now) {
            return Vec::new();
        }
        if is_busy {
            self.send_at = Some(now + READERS_POST);
            return Vec::new();
        }
        let mut batches: BTreeMap<(ShardId, bool), (u32, Vec<ReaderMark>)> = BTreeMap::new();
        let mark = |(channel, tenant, user), progress| ReaderMark { tenant, user, channel, progress };
        for ((shard, reader), progress) in core::mem::take(&mut self.risen) {
            batches.entry((shard, false)).or_default().1.push(mark(reader, progress));
        }
        let due = self.wanted.iter_mut().filter(|(_, (at, _))| *at <= now);
        for (&(shard, reader), (ask_at, tries)) in due.take(READERS_ASKED) {
            let (misses, marks) = batches.entry((shard, true)).or_default();
            *misses = (*misses).max(*tries);
            marks.push(mark(reader, Progress::default()));
            *ask_at = now + READERS_REPEAT * 2u32.pow(*tries);
            *tries += 1;
        }
        self.wanted.retain(|_, (_, tries)| *tries < READERS_TRIES);
        let next = self.wanted.values().map(|(ask_at, _)| *ask_at).min();
        self.send_at = next.map(|at| at.max(now + READERS_POST));
        let batch =
            |((to_shard, is_question), (misses, marks))| Batch { to_shard, is_question, misses, marks };
        batches.into_iter().map(batch).collect()
    }

    /// The subscribers of a channel have to learn a mark.
    fn marked(
        &mut self,
        now: Instant,
        channel: ChannelId,
        (user, member): (UserId, MemberNo),
        progress: Progress,
    ) {
        if !self.lists.contains_key(&channel) {
            if self.lists.len() >= READERS_WAITING_MAX {
                return;
            }
            // The marks of all members arrive at about the same time, from several shards.
            self.due.insert((now + READERS_LINGER, channel));
        }
        let mark = self.lists.entry(channel).or_default().entry((member, user)).or_default();
        *mark = progress.max(*mark);
    }

    /// The next list to send.
    fn next(&mut self, now: Instant) -> Option<(ChannelId, Marks)> {
        while let Some(&(at, channel)) = self.due.first().filter(|(at, _)| *at <= now) {
            self.due.remove(&(at, channel));
            let marks = self.lists.remove(&channel).unwrap_or_default();
            if !marks.is_empty() {
                self.lists.insert(channel, BTreeMap::new());
                self.due.insert((now + READERS_PACE, channel));
                let marks = marks.into_iter().map(|((member, user), progress)| (user, (member, progress)));
                return Some((channel, marks.take(READERS_MAX).collect()));
            }
        }
        None
    }

    pub(super) fn poll_timeout(&self) -> Option<Instant> {
        self.send_at.into_iter().chain(self.due.first().map(|&(at, _)| at)).min()
    }

    /// Drops the channels for which `is_gone` returns true.
    pub(super) fn forget(&mut self, is_gone: impl Fn(&ChannelId) -> bool) {
        self.lists.retain(|channel, _| !is_gone(channel));
        self.due.retain(|(_, channel)| !is_gone(channel));
        self.wanted.retain(|(_, (channel, ..)), _| !is_gone(channel));
    }
}

#[cfg(test)]
mod tests {

    use super::*;

    const CHANNEL: ChannelId = ChannelId([1; 16]);
    const READER: Reader = (CHANNEL, Tenant(0), UserId([2; 16]));

    fn read(seq: u64) -> Progress {
        Progress { read: Seq(seq), received: Seq(seq) }
    }

    fn at(ms: u64) -> Instant {
        Instant::from_millis(ms)
    }

    #[test]
    fn subscribers_get_the_newest_marks_once_a_second() {
        // SPEC W-SEEN-1
        let mut readers = ReadMarks::default();
        let mut sent = Vec::new();
        for ms in (10_000..13_000).step_by(100) {
            readers.marked(at(ms), CHANNEL, (READER.2, MemberNo(1)), read(ms));
            sent.extend(readers.next(at(ms)).map(|(_, marks)| (ms, marks)));
        }
        let marks: Vec<_> =
            [10_100, 11_100, 12_100].map(|ms| (ms, vec![(READER.2, (MemberNo(1), read(ms)))])).into();
        assert_eq!(sent, marks);
        assert!(readers.next(at(14_000)).is_some() && readers.next(at(15_000)).is_none());
        assert_eq!((readers.lists.len(), readers.poll_timeout()), (0, None), "nothing is kept");
    }

    #[test]
    fn a_question_is_repeated_until_it_is_answered_but_not_forever() {
        let ask = |answer_at: u64| {
            let mut readers = ReadMarks::default();
            let mut asked = Vec::new();
            readers.want(at(0), ShardId(3), READER);
            while let Some(next) = readers.poll_timeout() {
                if next >= at(answer_at) {
                    readers.answered(ShardId(3), READER);
                }
                let batches = readers.take_batches(next, false);
                asked.extend(batches.iter().map(|batch| (next.as_millis(), batch.is_question)));
            }
            asked
        };
        assert_eq!(ask(1_500), [(200, true), (1_200, true)]);
        assert_eq!(ask(1 << 30).len(), READERS_TRIES as usize);
    }

    #[test]
    fn a_batch_has_the_highest_mark_of_each_reader_and_waits_while_the_node_is_busy() {
        let mut readers = ReadMarks::default();
        [3, 5, 4].into_iter().for_each(|seq| readers.rose(at(0), ShardId(1), READER, read(seq)));
        assert_eq!(readers.take_batches(at(100), false), []);
        assert_eq!(readers.take_batches(at(200), true), []);
        let (channel, tenant, user) = READER;
        let marks = vec![ReaderMark { tenant, user, channel, progress: read(5) }];
        let batch = Batch { to_shard: ShardId(1), is_question: false, misses: 0, marks };
        assert_eq!(readers.take_batches(at(400), false), [batch]);
        assert_eq!(readers.poll_timeout(), None);
    }
}
