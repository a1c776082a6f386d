//! One row of an inbox: where a channel is, how far the user has read it, and what a list of channels shows.

use bytes::BufMut;
use throng_base::planted::{Bug, is_planted};
use throng_wire::frame::{
    ChannelClass, Consent, FlagChange, InboxFlags, Mark, NotifyLevel, Progress, SyncEntry, UnreadReplies,
};
use throng_wire::ids::{ChannelId, Seq, ServerTs, UserId, UserSeq};
use throng_wire::peer::{InboxRow, OwnRun};

use super::consent::State;
use crate::codec::{Corrupt, Reader, put_var};
use crate::entry::{class_byte, class_of};
use crate::limits::MARK_AHEAD_MAX;
use crate::runs::{Runs, above_only, count_within};

/// Flag of a stored row: the user has left the channel.
const LEFT: u8 = 0x01;

/// Flag of a stored row: the channel is large.
const LARGE: u8 = 0x20;

/// Flag of a stored row: `reported` is below the head.
const AHEAD: u8 = 0x40;

/// Flag next to the state of a stored row: the user who added the owner follows. Without it, that is the peer.
const ADDER: u8 = 0x80;

/// Flag next to the state of a stored row: the user has followed a thread of the channel.
const THREADS: u8 = 0x40;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Entry {
    pub(super) class: ChannelClass,
    /// The other user of a direct channel; nil for other classes.
    pub(super) peer: UserId,
    pub(super) state: State,
    /// The user who added the owner. Nil if the inbox had evicted the row.
    pub(super) added_by: UserId,
    pub(super) has_left: bool,
    /// Whether the channel moves this row only for events that concern the user.
    pub(super) is_large: bool,
    pub(super) head: Seq,
    pub(super) messages: u64,
    /// The newest head that the channel's shard has reported for this user, with the own messages and mentions up to
    /// there. In a large channel, `head` can be above it.
    pub(super) reported: Seq,
    /// Invariant: never falls.
    pub(super) read: Mark,
    /// The newest event that has arrived on a device of the user, if it is above the read mark; otherwise 0.
    pub(super) received: Seq,
    /// The user's messages above the read mark.
    pub(super) own: Runs,
    /// Messages above the read mark that mention the user.
    pub(super) mentions: Runs,
    flags: InboxFlags,
    pub(super) user_seq: UserSeq,
    /// Position that the row got with its newest event. Read marks and flags move the row, but do not change this.
    pub(super) arrived: UserSeq,
    /// Whether the user has ever followed a thread of the channel.
    pub(super) has_threads: bool,
    /// Whether the row changed since the last flush batch was cut.
    pub(super) is_dirty: bool,
}

/// The mark that READ sets in a channel with this head (SPEC W-READ-3).
pub(crate) fn possible_mark(head: Seq, seq: Seq) -> Seq {
    if seq.0 <= head.0.saturating_add(MARK_AHEAD_MAX) { seq } else { head }
}

impl Entry {
    /// An entry that `row` is about to move for the first time.
    pub(super) fn before(row: &InboxRow) -> Self {
        let mut head = Seq(0);
        let mut messages = 0;
        if row.joined.is_none() {
            // The inbox was full and had evicted the row, with its mark. Count one message as unread, not all.
            head = Seq(row.head.0.saturating_sub(1));
            messages = row.messages.saturating_sub(1);
        }
        Self {
            class: ChannelClass::Open, // the class that promises least (SPEC W-CH-8)
            peer: UserId::NIL,
            state: State::Accepted,
            added_by: UserId::NIL,
            has_left: false,
            is_large: false,
            head,
            messages,
            reported: head,
            read: Mark { seq: head, messages },
            received: Seq(0),
            own: Runs::default(),
            mentions: Runs::default(),
            flags: InboxFlags::default(),
            user_seq: UserSeq(0),
            arrived: UserSeq(0),
            has_threads: false,
            is_dirty: false,
        }
    }

    /// Moves the entry to a newer head.
    pub(super) fn advance(&mut self, row: &InboxRow) {
        // An update repeats what is not confirmed yet.
        let known = self.reported;
        if let Some(joined) = row.joined {
            self.class = joined.class;
            self.peer = joined.peer;
            self.has_left = false;
            self.added_by = joined.by;
            self.raise(joined.mark);
        }
        let known = known.max(self.read.seq);
        row.own.iter().filter_map(|run| above_only(run, known)).for_each(|run| self.own.add(run));
        row.mentions.iter().filter_map(|run| above_only(run, known)).for_each(|run| self.mentions.add(run));
        self.has_left |= row.has_left;
        self.is_large = row.is_large;
        self.reported = row.head;
        self.head = self.head.max(row.head);
        self.messages = self.messages.max(row.messages);
    }

    /// Moves the entry of a large channel to a head of which the channel's shard has not reported the own messages and
    /// mentions yet. Returns whether that is news.
    pub(super) fn move_ahead(&mut self, to: Mark) -> bool {
        let is_news = self.is_large && self.state.is_chat() && !self.has_left && self.head < to.seq;
        if is_news {
            self.head = to.seq;
            self.messages = self.messages.max(to.messages);
        }
        is_news
    }

    /// Handles READ; returns whether the mark has risen.
    pub(super) fn read(&mut self, mark: Mark) -> bool {
        let seq = possible_mark(self.head, mark.seq);
        if seq <= self.read.seq {
            return false;
        }
        self.raise(Mark { seq, messages: self.nearest_possible(seq, mark.messages) });
        self.flags.is_marked_unread = false; // SPEC W-FLAG-3
        true
    }

    /// Moves the read mark to the head.
    pub(super) fn skip_unread(&mut self) {
        self.raise(Mark { seq: self.head, messages: self.messages });
    }

    /// Events have arrived on a device; returns whether others have to learn it.
    pub(super) fn receive(&mut self, seq: Seq) -> bool {
        let seq = possible_mark(self.head, seq);
        let has_risen = seq > self.acknowledged();
        if has_risen {
            self.received = seq;
        }
        has_risen
    }

    /// Changes a flag; returns whether it had another value.
    pub(super) fn flag(&mut self, change: FlagChange) -> bool {
        self.flags.apply(change)
    }

    /// The number closest to `messages` that the channel can have through `seq` (SPEC W-READ-3): between there and the
    /// head, each event may be a message or not.
    fn nearest_possible(&self, seq: Seq, messages: u64) -> u64 {
        let (least, most) = match seq.0.checked_sub(self.head.0) {
            Some(above) => (self.messages, self.messages.saturating_add(above)),
            None => (self.messages.saturating_sub(self.head.0 - seq.0), self.messages),
        };
        messages.clamp(least, most)
    }

    fn raise(&mut self, mark: Mark) {
        if mark.seq > self.read.seq || is_planted(Bug::MarkGoesBack) {
            self.read = mark;
            self.received = Some(self.received).filter(|received| *received > mark.seq).unwrap_or_default();
            self.own.forget_through(mark.seq);
            self.mentions.forget_through(mark.seq);
        }
    }

    /// Number of unread messages: all above the read mark, without the user's own and the `silent` ones.
    fn unread(&self, silent: &[OwnRun]) -> u64 {
        let above = self.messages.saturating_sub(self.read.messages);
        let silent_above = count_within(silent, Seq(self.read.seq.0.saturating_add(1)), self.head);
        above.saturating_sub(silent_above).saturating_sub(self.own.count_without(silent))
    }

    /// Whether the user wants to be notified of every message, however large the channel is.
    pub(super) fn follows(&self) -> bool {
        !self.has_left && self.wants_every()
    }

    /// Whether the user follows the channel, or would after returning to it.
    pub(super) fn wants_every(&self) -> bool {
        self.flags.notify == NotifyLevel::Every
    }

    /// Number of unread messages that notify the user now, without the `silent` ones.
    pub(super) fn notable(&self, now: ServerTs, silent: &[OwnRun]) -> u64 {
        if !self.state.is_chat() {
            return 0; // SPEC W-CON-3
        }
        let mentions = self.mentions.count_without(silent);
        if self.is_large && !self.follows() {
            return if self.flags.notifies(true, now) { mentions } else { 0 };
        }
        let counts = [(true, mentions), (false, self.unread(silent).saturating_sub(mentions))];
        counts
            .into_iter()
            .filter(|(is_mention, _)| self.flags.notifies(*is_mention, now))
            .map(|(_, count)| count)
            .sum()
    }

    /// Whether a mention would notify the user now.
    pub(super) fn notifies_of_mentions(&self, now: ServerTs) -> bool {
        self.state.is_chat() && self.flags.notifies(true, now)
    }

    /// The position through which [`Self::notable`] counts. Mentions are known only through `reported`.
    pub(super) fn position(&self) -> Mark {
        Mark { seq: if self.follows() { self.head } else { self.reported }, messages: self.messages }
    }

    /// The entry as it would be with this read mark.
    pub(super) fn read_through(&self, mark: Mark) -> Self {
        let mut entry = self.clone();
        entry.raise(mark);
        entry
    }

    /// Stops counting the mention in a message that was deleted.
    pub(super) fn retract_mention(&mut self, message: Seq) {
        self.mentions.remove(message);
    }

    /// The newest event that a device has reported as received or read.
    pub(super) fn acknowledged(&self) -> Seq {
        self.read.seq.max(self.received)
    }

    /// How far the user has got, for the other members (SPEC W-SEEN-2, W-SEEN-5, W-AUD-3).
    pub(super) fn progress(&self, hides_reads: bool) -> Progress {
        if (self.class == ChannelClass::Open && !self.is_large) || self.has_left || !self.state.is_chat() {
            return Progress::default();
        }
        let read = if hides_reads { Seq(0) } else { self.read.seq };
        Progress { read, received: self.acknowledged() }
    }

    /// The entry as clients see it, without its threads.
    pub(super) fn view(&self, channel: ChannelId) -> SyncEntry {
        SyncEntry {
            channel,
            has_left: self.has_left || self.state.is_refused(),
            consent: self.state.consent().unwrap_or(Consent::Request),
            is_large: self.is_large,
            class: self.class,
            peer: self.peer,
            head: self.head,
            messages: self.messages,
            read: self.read,
            own: self.own.count(),
            mentions: self.mentions.count(),
            replies: UnreadReplies::default(),
            flags: self.flags,
            user_seq: self.user_seq,
        }
    }

    pub(super) fn encode(&self, out: &mut impl BufMut) {
        put_var(out, self.head.0);
        put_var(out, self.messages);
        put_var(out, self.user_seq.0);
        put_var(out, self.arrived.0);
        let large = if self.is_large { LARGE } else { 0 };
        let ahead = if self.reported == self.head { 0 } else { AHEAD };
        out.put_u8(self.flags.bits() | large | ahead | if self.has_left { LEFT } else { 0 });
        if ahead != 0 {
            put_var(out, self.reported.0);
        }
        out.put_u8(class_byte(self.class));
        if self.class == ChannelClass::Direct {
            out.put_slice(&self.peer.0);
        }
        let names_adder = self.added_by != self.peer;
        let threads = if self.has_threads { THREADS } else { 0 };
        out.put_u8(self.state as u8 | threads | if names_adder { ADDER } else { 0 });
        if names_adder {
            out.put_slice(&self.added_by.0);
        }
        put_var(out, self.read.seq.0);
        put_var(out, self.read.messages);
        self.own.encode(out);
        self.mentions.encode(out);
        put_var(out, self.flags.muted_until.0);
        put_var(out, self.received.0);
    }

    pub(super) fn decode(row: &[u8]) -> Result<Self, Corrupt> {
        let mut reader = Reader::new(row);
        let head = Seq(reader.var("inbox.head")?);
        let messages = reader.var("inbox.messages")?;
        let user_seq = UserSeq(reader.var("inbox.seq")?);
        let arrived = UserSeq(reader.var("inbox.arrived")?);
        let bits = reader.u8("inbox.flags")?;
        if bits & !(LEFT | LARGE | AHEAD | InboxFlags::BITS) != 0 {
            return Err(Corrupt("inbox.flags"));
        }
        let reported = if bits & AHEAD == 0 { head } else { Seq(reader.var("inbox.reported")?) };
        let class = class_of(reader.u8("inbox.class")?).ok_or(Corrupt("inbox.class"))?;
        let peer = match class {
            ChannelClass::Direct => UserId(reader.array("inbox.peer")?),
            ChannelClass::Group | ChannelClass::Open => UserId::NIL,
        };
        let consent = reader.u8("inbox.state")?;
        let state = State::from_number(consent & !(ADDER | THREADS)).ok_or(Corrupt("inbox.state"))?;
        let added_by = if consent & ADDER == 0 { peer } else { UserId(reader.array("inbox.adder")?) };
        let read = Mark { seq: Seq(reader.var("inbox.read")?), messages: reader.var("inbox.read_messages")? };
        let own = Runs::decode(&mut reader)?;
        let mentions = Runs::decode(&mut reader)?;
        let flags = InboxFlags::from_bits(bits, ServerTs(reader.var("inbox.muted")?));
        let received = Seq(reader.var("inbox.received")?);
        reader.end("inbox")?;
        let has_left = bits & LEFT != 0;
        let is_large = bits & LARGE != 0;
        let is_dirty = false;
        Ok(Self {
            class,
            peer,
            state,
            added_by,
            has_left,
            is_large,
            head,
            messages,
            reported,
            read,
            received,
            own,
            mentions,
            flags,
            user_seq,
            arrived,
            has_threads: consent & THREADS != 0,
            is_dirty,
        })
    }
}
