//! The threads that a user follows ([decision 0091](../../../../docs/decisions/0091-threads-have-their-own-rows.md)).
//!
//! Replies are numbered within their thread, so the unread ones are a difference, as in a channel.

use core::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use throng_base::planted::{Bug, is_planted};
use throng_storage_core::state::{StateRead, Table};
use throng_wire::frame::{FollowedThread, Mark, SyncEntry, UnreadReplies};
use throng_wire::ids::{ChannelId, Seq, UserId};
use throng_wire::limits::THREADS_MAX;
use throng_wire::peer::{InboxRow, ThreadReply};

use super::User;
use crate::codec::{Corrupt, Reader};
use crate::entry::{Field, layouts};
use crate::fatal::Fatal;
use crate::runs::{Runs, certain};
use crate::state::batch::Batch;
use crate::state::keys::{self, Key};
use crate::state::scan_all;

/// A channel, and the message with which the thread begins.
type ThreadId = (ChannelId, Seq);

/// Marks have a reply and its number.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Thread {
    head: Mark,
    /// Invariant: never falls. It may be above `head`, which is recorded slightly later.
    read: Mark,
    /// The numbers of the replies above the mark that are not unread: the user's own, and those of blocked people.
    skipped: Runs,
    /// The replies above the mark that mention the user.
    mentions: Runs,
    /// Number of the newest reply that is worth a notification.
    notable: u64,
    /// The person who made the user follow; the user itself once it has replied.
    by: UserId,
    /// The position of the inbox with the newest reply.
    arrived: u64,
}

layouts! { Thread { head, read, skipped, mentions, notable, by, arrived } }

impl Thread {
    fn unread(&self) -> u64 {
        self.head.messages.saturating_sub(self.read.messages).saturating_sub(self.skipped.count())
    }
}

/// At most [`THREADS_MAX`] threads.
#[derive(Clone, Debug, Default)]
pub(crate) struct Threads {
    rows: BTreeMap<ThreadId, Thread>,
    /// Rows to write, or to remove if they no longer exist.
    dirty: BTreeSet<ThreadId>,
    /// Whether there are rows, and none was loaded. Invariant: then no loaded row of the inbox has threads.
    is_on_disk: bool,
}

/// What an inbox update has done to a user's threads.
#[derive(Debug, Default)]
pub(crate) struct ThreadNews {
    pub(crate) has_changed: bool,
    /// New replies that mention the user.
    pub(crate) mentions: Vec<Seq>,
}

impl User {
    /// Applies the replies of an update that has just moved the channel's row from `known` (SPEC W-THR-4, W-THR-5).
    pub(crate) fn follow_threads(
        &mut self,
        row: &InboxRow,
        known: Seq,
        replies: &[ThreadReply],
    ) -> ThreadNews {
        let mut news = ThreadNews::default();
        if row.has_left || !self.is_chat(row.channel) {
            return news;
        }
        let known = row.joined.map_or(known, |joined| known.max(joined.mark.seq));
        for one in replies.iter().filter(|one| known < one.reply.seq && one.reply.seq <= row.head) {
            let id = (row.channel, one.first);
            let Mark { seq, messages: number } = one.reply;
            if !self.threads.rows.contains_key(&id) {
                // Otherwise a blocked person who replies first would keep an author from following.
                let is_author = one.author == self.id && number == 1;
                let cause = one.cause_to_follow(&self.id).filter(|by| is_author || !self.has_blocked(by));
                let Some(by) = cause else { continue };
                self.threads.begin(id, one.reply, by);
                self.rows.get_mut(&row.channel).expect("it has just moved").has_threads = true;
            }
            let is_own = one.sender == self.id && !is_planted(Bug::OwnRepliesUnread);
            let is_skipped = is_own || self.has_blocked(&one.sender);
            let is_mention =
                !is_skipped && !one.is_in_chat && (one.mentions_all || one.mentioned.contains(&self.id));
            let thread = self.threads.rows.get_mut(&id).expect("it is followed");
            thread.head = one.reply;
            thread.arrived = self.user_seq.0;
            if one.sender == self.id {
                thread.by = self.id;
            }
            if number > thread.read.messages && is_skipped {
                thread.skipped.add_message(Seq(number));
            } else if number > thread.read.messages && is_mention {
                thread.mentions.add_message(seq);
            }
            if !is_skipped && !one.is_silent {
                thread.notable = number;
            }
            self.threads.dirty.insert(id);
            news.has_changed = true;
            news.mentions.extend(is_mention.then_some(seq));
        }
        news
    }

    /// Raises the mark of a thread or, without one, stops following it. Returns the channel's row if anything has changed.
    pub(crate) fn mark_thread(&mut self, id: ThreadId, mark: Option<Mark>) -> Option<SyncEntry> {
        let thread = self.threads.rows.get_mut(&id).filter(|_| self.rows.get(&id.0).is_some())?;
        match mark {
            Some(Mark { seq, .. }) if seq <= thread.read.seq => return None,
            Some(Mark { seq, messages }) => {
                // The channel no longer knows the numbers of replies that retention has deleted.
                let known = if seq >= thread.head.seq { thread.head } else { thread.read };
                thread.read = Mark { seq, messages: messages.max(known.messages).max(thread.read.messages) };
                thread.skipped.forget_through(Seq(thread.read.messages));
                thread.mentions.forget_through(seq);
            }
            None => drop(self.threads.rows.remove(&id)),
        }
        self.threads.dirty.insert(id);
        self.renumber(id.0);
        self.entry(id.0)
    }
}

impl Threads {
    /// Begins to follow a thread, in which all replies before this one count as read.
    fn begin(&mut self, id: ThreadId, reply: Mark, by: UserId) {
        assert!(!self.is_on_disk, "the caller has loaded them");
        if self.rows.len() >= THREADS_MAX {
            self.evict();
        }
        let read = Mark { seq: Seq(reply.seq.0 - 1), messages: reply.messages.saturating_sub(1) };
        let (skipped, mentions) = Default::default();
        self.rows.insert(id, Thread { head: reply, read, skipped, mentions, notable: 0, by, arrived: 0 });
    }

    /// Drops a thread of the person who has caused the most: the oldest that is read, or else the oldest.
    fn evict(&mut self) {
        let mut counts: BTreeMap<_, usize> = BTreeMap::new();
        self.rows.values().for_each(|thread| *counts.entry(thread.by.person()).or_default() += 1);
        let rank =
            |thread: &Thread| (Reverse(counts[&thread.by.person()]), thread.unread() > 0, thread.arrived);
        let Some((&id, _)) = self.rows.iter().min_by_key(|(_, thread)| rank(thread)) else { return };
        self.rows.remove(&id);
        self.dirty.insert(id);
    }

    fn of(&self, channel: ChannelId) -> impl Iterator<Item = (&ThreadId, &Thread)> + Clone {
        self.rows.range((channel, Seq(0))..=(channel, Seq(u64::MAX)))
    }

    pub(super) fn unread(&self, channel: ChannelId) -> UnreadReplies {
        let sum = |count: fn(&Thread) -> u64| {
            self.of(channel).map(|(_, thread)| count(thread)).fold(0, u64::saturating_add)
        };
        UnreadReplies::new(sum(Thread::unread), sum(|thread| thread.mentions.count()))
    }

    /// A number that rises with each reply that is worth a notification, and is 0 once those after an event are read.
    pub(super) fn notable(&self, channel: ChannelId, after: Seq) -> u64 {
        let newer = self.of(channel).filter(|(_, thread)| thread.head.seq > after);
        newer
            .map(|(_, thread)| thread.notable.saturating_sub(thread.read.messages))
            .fold(0, u64::saturating_add)
    }

    /// Stops counting the mention in a reply that was deleted, and returns whether there was one.
    pub(super) fn retract_mention(&mut self, channel: ChannelId, reply: Seq) -> bool {
        let has_it =
            |thread: &Thread| thread.mentions.runs().iter().any(|run| certain(run).contains(&reply.0));
        let Some((&id, _)) = self.of(channel).find(|(_, thread)| has_it(thread)) else { return false };
        self.rows.entry(id).and_modify(|thread| thread.mentions.remove(reply));
        self.dirty.insert(id);
        true
    }

    /// Stops following the threads of a channel.
    pub(crate) fn forget(&mut self, channel: ChannelId) {
        for id in self.of(channel).map(|(id, _)| *id).collect::<Vec<_>>() {
            self.rows.remove(&id);
            self.dirty.insert(id);
        }
    }

    /// After a restore, forgets what follows the `head` of the channel, whose `newest` reply is given. Returns whether there
    /// was any.
    pub(crate) fn cut_back(&mut self, id: ThreadId, head: Seq, newest: Option<Mark>) -> bool {
        let Some(thread) = self.rows.get_mut(&id).filter(|it| it.head.seq.max(it.read.seq) > head) else {
            return false;
        };
        match newest {
            Some(newest) => {
                [thread.head, thread.read] =
                    [thread.head, thread.read].map(|it| if it.seq > head { newest } else { it });
                thread.skipped = thread.skipped.below(Seq(newest.messages + 1));
                thread.mentions = thread.mentions.below(head.next());
                thread.notable = thread.notable.min(newest.messages);
            }
            None => drop(self.rows.remove(&id)),
        }
        self.dirty.insert(id);
        true
    }

    /// All threads, the newest reply first.
    pub(crate) fn list(&self) -> Vec<FollowedThread> {
        let mut rows: Vec<_> = self.rows.iter().collect();
        rows.sort_by_key(|(_, thread)| Reverse((thread.arrived, thread.head.seq)));
        let view = |(&(channel, first), thread): (&ThreadId, &Thread)| {
            let unread = thread.unread();
            let mentions = thread.mentions.count();
            FollowedThread { channel, first, head: thread.head, read: thread.read.seq, unread, mentions }
        };
        rows.into_iter().map(view).collect()
    }

    pub(super) fn is_empty(&self) -> bool {
        self.rows.is_empty() && !self.is_on_disk
    }

    /// Approximate memory used by the rows.
    pub(super) fn bytes(&self) -> usize {
        self.rows.len() * 200
    }

    /// Threads that are not loaded yet.
    pub(super) fn stored(has_any: bool) -> Self {
        Self { is_on_disk: has_any, ..Self::default() }
    }

    /// Reads the rows that begin with a key, unless they are in memory. Returns how many it has read.
    pub(super) fn load(&mut self, state: &impl StateRead, begin: impl Fn() -> Key) -> Result<usize, Fatal> {
        if !self.is_on_disk {
            return Ok(0);
        }
        scan_all(state, &begin(), |key, row| {
            self.rows.insert(keys::thread_of(key)?, Field::from_row(row, "thread")?);
            Ok(())
        })?;
        self.is_on_disk = false;
        Ok(self.rows.len())
    }

    /// Adds everything that changed since the last batch to this batch.
    pub(super) fn cut(&mut self, begin: impl Fn() -> Key, batch: &mut Batch) {
        while let Some(id @ (channel, first)) = self.dirty.pop_first() {
            let key = begin().with(&channel.0).with(&first.0.to_be_bytes());
            match self.rows.get(&id) {
                Some(thread) => batch.put(Table::Objects, &key, |out| thread.put(out)),
                None => batch.delete(Table::Objects, &key),
            }
        }
    }
}

pub(super) fn check_row(row: &[u8]) -> Result<(), Corrupt> {
    Thread::from_row(row, "thread").map(drop)
}
