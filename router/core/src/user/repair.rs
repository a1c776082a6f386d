//! Corrections of an inbox row after a restore. Only they may lower a head or a mark.

use throng_wire::frame::{ChannelClass, Mark};
use throng_wire::ids::{ChannelId, Seq};
use throng_wire::peer::{InboxRow, OwnRun, ThreadReply};

use super::User;
use super::consent::State;
use super::entry::Entry;
use crate::codec::Corrupt;
use crate::limits::{INBOX_EVICTED_ROWS, INBOX_ROWS_MAX};
use crate::runs::{Runs, above_only};

/// An inbox row that was read without the rest of its inbox.
pub(crate) struct StoredRow(Entry);

impl StoredRow {
    pub(crate) fn decode(row: &[u8]) -> Result<Self, Corrupt> {
        Entry::decode(row).map(Self)
    }

    /// The newest head that the channel's shard has reported.
    pub(crate) fn reported(&self) -> Seq {
        self.0.reported
    }

    /// The read mark.
    pub(crate) fn read(&self) -> Seq {
        self.0.read.seq
    }

    /// The own messages and the mentions below an event.
    pub(crate) fn runs_below(&self, seq: Seq) -> (Runs, Runs) {
        (self.0.own.below(seq), self.0.mentions.below(seq))
    }

    /// Whether the row equals a recount. The row of a large channel may be behind the head, as it always may.
    pub(crate) fn agrees_with(&self, recount: &InboxRow) -> bool {
        let mut corrected = self.0.clone();
        corrected.correct(recount);
        let has_joined = recount.joined.is_some_and(|joined| joined.mark.seq > self.0.reported);
        let is_behind = has_joined || (self.0.reported < recount.head && !recount.is_large);
        !is_behind && corrected == self.0 && (recount.has_left || self.agrees_on_consent(recount))
    }

    /// Whether the inbox has not learned of a reply that names its owner.
    pub(crate) fn lacks_reply(&self, recount: &InboxRow, replies: &[ThreadReply]) -> bool {
        let is_new = |one: &&ThreadReply| self.0.reported < one.reply.seq && one.reply.seq <= recount.head;
        replies.iter().filter(is_new).any(|one| one.cause_to_follow(&recount.user).is_some())
    }

    /// Whether the channel and the row have the same answer to the user's invitation.
    fn agrees_on_consent(&self, recount: &InboxRow) -> bool {
        let is_invited = recount.joined.is_some_and(|joined| joined.admission.is_invited());
        match self.0.state {
            State::Accepted | State::Awaited => !is_invited,
            State::Request => is_invited,
            State::Dismissed | State::Hidden => self.0.class == ChannelClass::Direct, // it cannot be left
            State::Ignored => false,
        }
    }
}

impl Entry {
    /// Forgets everything after the head of a recount, and takes its own messages and mentions.
    fn correct(&mut self, recount: &InboxRow) {
        let head = Mark { seq: recount.head, messages: recount.messages };
        if self.head > head.seq {
            (self.head, self.messages) = (head.seq, head.messages);
        }
        if self.read.seq > head.seq {
            self.read = head;
        }
        let read = self.read.seq;
        self.reported = self.reported.min(head.seq);
        self.received = Some(self.received.min(head.seq)).filter(|seq| *seq > read).unwrap_or_default();
        self.has_left = recount.has_left;
        self.is_large = recount.is_large;
        self.own = above(&recount.own, read);
        self.mentions = above(&recount.mentions, read);
    }
}

fn above(runs: &[OwnRun], seq: Seq) -> Runs {
    let mut above = Runs::default();
    runs.iter().filter_map(|run| above_only(run, seq)).for_each(|run| above.add(run));
    above
}

impl User {
    /// Whether the inbox has so many rows that it may have evicted some.
    pub(crate) fn is_full(&self) -> bool {
        self.rows.len() > INBOX_ROWS_MAX - INBOX_EVICTED_ROWS
    }

    /// Makes a row agree with a recount. The row must not be behind it.
    pub(crate) fn correct(&mut self, recount: &InboxRow) {
        let Some(row) = self.rows.get_mut(&recount.channel) else { return };
        row.correct(recount);
        self.renumber(recount.channel);
    }

    /// Removes the row of a channel.
    pub(crate) fn forget(&mut self, channel: ChannelId) {
        self.rows.remove(channel);
        self.push.take_shown(channel);
        self.threads.forget(channel);
    }
}
