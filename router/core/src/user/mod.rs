//! The user machine: a user's inbox, with one row per channel.
//!
//! A row records a channel's position, not its content, and how far the user has read. The highest head and the highest
//! read mark win, so repeated and late updates are harmless. A row that moves gets the next `user_seq`, which devices
//! use to sync.

mod blockers;
mod consent;
pub(crate) mod decisions;
mod entry;
mod eviction;
pub(crate) mod followers;
mod load;
mod logouts;
pub(crate) mod mentions;
pub(crate) mod open_notifications;
mod people;
mod push_devices;
mod repair;
mod row;
mod rows;
mod threads;

pub(crate) use blockers::Blockers;
pub(crate) use entry::possible_mark;
pub(crate) use load::Need;
pub(crate) use people::People;
pub(crate) use push_devices::PushDevices;
pub(crate) use repair::StoredRow;
pub(crate) use row::{check_row, photo_in_head_row};
pub(crate) use threads::ThreadNews;

use throng_wire::frame::{FlagChange, Mark, Progress, SyncEntry, WorkingHours};
use throng_wire::ids::{BlobId, ChannelId, Seq, ServerTs, Tenant, UserId, UserSeq};
use throng_wire::link::PeopleList;
use throng_wire::peer::{InboxRow, OwnRun};

use crate::limits::{FOLLOWED_PER_USER_MAX, INBOX_ROWS_MAX, TS_MAX};
use consent::State;
use entry::Entry;
use logouts::Logouts;
use rows::Rows;
use threads::Threads;

/// One user's inbox in one tenant. Methods that read rows require that the caller has loaded them ([`Need`]).
#[derive(Clone, Debug)]
pub(crate) struct User {
    pub(crate) tenant: Tenant,
    pub(crate) id: UserId,
    /// The newest position. Invariant: no row's position is higher, and no two rows share one.
    pub(crate) user_seq: UserSeq,
    rows: Rows,
    pub(crate) logouts: Logouts,
    pub(crate) push: PushDevices,
    pub(crate) blockers: Blockers,
    pub(crate) people: People,
    /// Invariant: the channel of each has a row.
    pub(crate) threads: Threads,
    /// A blob of the user's profile.
    pub(crate) photo: Option<BlobId>,
    /// Number of rows that this inbox has ever added to its list of mentions.
    pub(crate) mentions: u64,
    /// Whether other members do not see what the user reads.
    pub(crate) hides_reads: bool,
    /// No message notifies the user before this time.
    pub(crate) quiet_until: ServerTs,
    /// Nothing notifies the user outside these hours.
    pub(crate) hours: WorkingHours,
    /// Invariant: if so, there are no rows.
    pub(crate) is_erased: bool,
}

impl User {
    /// A user without inbox rows.
    pub(crate) fn empty(tenant: Tenant, id: UserId) -> Self {
        Self {
            tenant,
            id,
            user_seq: UserSeq(0),
            rows: Rows::default(),
            logouts: Logouts::default(),
            push: PushDevices::default(),
            blockers: Blockers::default(),
            people: People::default(),
            threads: Threads::default(),
            photo: None,
            mentions: 0,
            hides_reads: false,
            quiet_until: ServerTs(0),
            hours: WorkingHours::default(),
            is_erased: false,
        }
    }

    /// Moves a row and returns its position; `None` if the row is already up to date. `at` is the time of the entry, if
    /// the shard orders rows by time. A row that is listed as left, and stays so, keeps its position (SPEC W-BLK-3).
    pub(crate) fn update(&mut self, moved: &InboxRow, at: Option<ServerTs>) -> Option<UserSeq> {
        debug_assert_eq!((moved.tenant, moved.user), (self.tenant, self.id));
        match self.rows.get(&moved.channel) {
            Some(row) if row.reported >= moved.head => return None,
            None if self.rows.len() >= INBOX_ROWS_MAX => self.evict(),
            Some(_) | None => {}
        }
        let state = self.state_after(moved);
        let row = self.rows.get_or_insert(moved.channel, || Entry::before(moved));
        let stays_left =
            state.is_refused() && (row.state == state || (row.has_left && state == State::Ignored));
        // A blocked person can still delete messages.
        let keeps_order = moved.messages == row.messages
            && row.state.is_chat()
            && self.people.has(PeopleList::Blocked, &row.peer);
        row.advance(moved);
        row.state = state;
        if state == State::Ignored {
            row.skip_unread();
        }
        Some(if stays_left {
            self.rows.rewrite(moved.channel)
        } else if keeps_order {
            self.renumber(moved.channel)
        } else {
            self.arrived(moved.channel, at)
        })
    }

    /// Moves the row of a large channel to a newer head; returns its new position if that is news.
    pub(crate) fn move_ahead(&mut self, channel: ChannelId, to: Mark, at: ServerTs) -> Option<UserSeq> {
        let is_news = self.rows.get_mut(&channel).is_some_and(|row| row.move_ahead(to));
        is_news.then(|| self.arrived(channel, Some(at)))
    }

    /// Gives a row with new events the newest position.
    fn arrived(&mut self, channel: ChannelId, at: Option<ServerTs>) -> UserSeq {
        let position = self.renumber(channel);
        let arrived = at.map_or(position, |at| arrival(at, position.0));
        self.rows.get_mut(&channel).expect("it was just moved").arrived = arrived;
        position
    }

    /// Handles READ. Returns the channel's row and whether its mark has risen; `None` if there is no row.
    pub(crate) fn read(&mut self, channel: ChannelId, mark: Mark) -> Option<(SyncEntry, bool)> {
        self.change(channel, |row| row.read(mark))
    }

    /// Handles FLAG. Returns the channel's row and whether it has changed; `None` if there is no row.
    pub(crate) fn flag(&mut self, channel: ChannelId, change: FlagChange) -> Option<(SyncEntry, bool)> {
        self.change(channel, |row| row.flag(change))
    }

    /// Moves a row if `change` returns true.
    fn change(
        &mut self,
        channel: ChannelId,
        change: impl FnOnce(&mut Entry) -> bool,
    ) -> Option<(SyncEntry, bool)> {
        let has_changed = change(self.rows.get_mut(&channel).filter(|row| row.state != State::Hidden)?);
        if has_changed {
            self.renumber(channel);
        }
        Some((self.entry(channel)?, has_changed))
    }

    /// The row of a channel, unless it is hidden.
    pub(crate) fn entry(&self, channel: ChannelId) -> Option<SyncEntry> {
        let row = self.rows.get(&channel).filter(|row| row.state != State::Hidden)?;
        Some(SyncEntry { replies: self.threads.unread(channel), ..row.view(channel) })
    }

    /// Number of unread messages that notify the user now, by the quiet time and the flags of the channel (SPEC §11).
    /// The `silent` messages do not count.
    pub(crate) fn notable(&self, channel: ChannelId, now: ServerTs, silent: &[OwnRun]) -> u64 {
        self.rows
            .get(&channel)
            .filter(|_| now >= self.quiet_until && self.hours.contains(now))
            .map_or(0, |row| {
                row.notable(now, silent).saturating_add(self.notable_replies(channel, row, Seq(0), now))
            })
    }

    /// Whether a notification that was sent is still of use. A quiet time does not end that.
    pub(crate) fn has_notable(&self, channel: ChannelId, now: ServerTs, silent: &[OwnRun]) -> bool {
        let row = self.rows.get(&channel).filter(|row| !row.has_left);
        row.is_some_and(|row| {
            row.notable(now, silent) > 0 || self.notable_replies(channel, row, Seq(0), now) > 0
        })
    }

    /// Replies in followed threads notify like mentions.
    fn notable_replies(&self, channel: ChannelId, row: &Entry, after: Seq, now: ServerTs) -> u64 {
        if row.notifies_of_mentions(now) { self.threads.notable(channel, after) } else { 0 }
    }

    /// Like [`Self::notable`], for the messages after a position.
    pub(crate) fn notable_after(
        &self,
        channel: ChannelId,
        from: Mark,
        now: ServerTs,
        silent: &[OwnRun],
    ) -> u64 {
        self.rows.get(&channel).map_or(0, |row| {
            row.read_through(from)
                .notable(now, silent)
                .saturating_add(self.notable_replies(channel, row, from.seq, now))
        })
    }

    /// The position of a channel through which [`Self::notable`] counts.
    pub(crate) fn position(&self, channel: ChannelId) -> Mark {
        self.rows.get(&channel).map_or(Mark::default(), Entry::position)
    }

    /// Stops counting the mention in a message that was deleted. The caller has just moved the row. Returns whether it was in a thread.
    pub(crate) fn retract_mention(&mut self, channel: ChannelId, message: Seq) -> bool {
        let is_reply = self.threads.retract_mention(channel, message);
        if let Some(row) = self.rows.get_mut(&channel).filter(|_| !is_reply) {
            row.retract_mention(message);
        }
        is_reply
    }

    /// Whether the user wants to be notified of every message of a channel, however large it is.
    pub(crate) fn follows(&self, channel: ChannelId) -> bool {
        self.rows.get(&channel).is_some_and(Entry::follows)
    }

    /// Whether the user may ask for every message of another channel.
    pub(crate) fn may_follow(&self) -> bool {
        self.rows.all().filter(|(_, row)| row.wants_every()).count() < FOLLOWED_PER_USER_MAX
    }

    /// The newest head of a channel for which this inbox knows the own messages and mentions.
    pub(crate) fn reported(&self, channel: ChannelId) -> Seq {
        self.rows.get(&channel).map_or(Seq(0), |row| row.reported)
    }

    /// The newest event of a channel that a device has reported as received or read.
    pub(crate) fn acknowledged(&self, channel: ChannelId) -> Seq {
        self.rows.get(&channel).map_or(Seq(0), Entry::acknowledged)
    }

    /// The rows of large channels, without requests.
    pub(crate) fn large(&self) -> impl Iterator<Item = SyncEntry> {
        self.rows
            .index
            .large
            .iter()
            .filter(|channel| self.is_chat(**channel))
            .filter_map(|channel| self.entry(*channel))
    }

    /// How far the user has got in a channel, for the other members.
    pub(crate) fn progress(&self, channel: &ChannelId) -> Progress {
        self.rows.get(channel).map_or(Progress::default(), |row| row.progress(self.hides_reads))
    }

    /// Events have arrived on a device. Returns whether others have to learn it. The row keeps its position, because
    /// the user's other devices do not need this.
    pub(crate) fn receive(&mut self, channel: ChannelId, seq: Seq) -> bool {
        let has_risen = self.rows.get_mut(&channel).is_some_and(|row| row.receive(seq));
        if has_risen {
            self.rows.rewrite(channel);
        }
        has_risen
    }

    /// Gives a changed row the newest position.
    fn renumber(&mut self, channel: ChannelId) -> UserSeq {
        self.user_seq = UserSeq(self.user_seq.0 + 1);
        self.rows.renumber(channel, self.user_seq);
        self.user_seq
    }

    /// Returns at most `limit` rows that moved after `after`, in the order they moved, and whether more follow.
    pub(crate) fn moved_after(&self, after: UserSeq, limit: usize) -> (bool, Vec<SyncEntry>) {
        let mut moved = self.rows.after(after).filter_map(|channel| self.entry(channel));
        let entries = moved.by_ref().take(limit).collect();
        (moved.next().is_some(), entries)
    }

    /// The channels of all rows.
    pub(crate) fn channels(&self) -> impl Iterator<Item = ChannelId> {
        self.rows.all().map(|(channel, _)| *channel)
    }

    /// Removes all rows and lists, and returns the channels. Revocations stay until their tokens have expired.
    pub(crate) fn erase(&mut self) -> Vec<ChannelId> {
        let channels: Vec<_> = self.channels().collect();
        channels.iter().for_each(|channel| self.forget(*channel));
        (self.people, self.blockers) = Default::default();
        (self.people.is_dirty, self.blockers.is_dirty) = (true, true);
        self.is_erased = true;
        self.hides_reads = false;
        self.quiet_until = ServerTs(0);
        self.hours = WorkingHours::default();
        channels
    }

    /// The channels of the chats that the user has not left.
    pub(crate) fn chats(&self) -> impl Iterator<Item = ChannelId> {
        let chats =
            self.rows.all().filter(|(channel, row)| row.state.is_chat() && !row.view(**channel).has_left);
        chats.map(|(channel, _)| *channel)
    }

    /// Returns at most `limit` chats by their newest event, newest first, of those whose event arrived before `before`; in
    /// front of them, the arrival of the last one and whether more follow. Read marks change a row's position, but not
    /// this order. `live` returns the newest state of a large channel, with the arrival of its newest event. The order is
    /// not stored: finding the newest of 20,000 rows takes less than a millisecond.
    pub(crate) fn newest_before(
        &self,
        before: UserSeq,
        limit: usize,
        live: impl Fn(&SyncEntry) -> Option<(UserSeq, SyncEntry)>,
    ) -> (UserSeq, bool, Vec<SyncEntry>) {
        let arrived = |(channel, row): (&ChannelId, &Entry)| {
            let large = row.is_large.then(|| live(&row.view(*channel))).flatten();
            (large.map_or(row.arrived, |(arrived, _)| arrived), *channel)
        };
        let chats = self.rows.all().filter(|(_, row)| row.state.is_chat() || row.state == State::Ignored);
        let mut arrivals: Vec<_> = chats.map(arrived).filter(|(arrived, _)| *arrived < before).collect();
        let more = arrivals.len() > limit;
        if more {
            arrivals.select_nth_unstable_by(limit, |one, other| other.cmp(one));
            arrivals.truncate(limit);
        }
        arrivals.sort_unstable_by(|one, other| other.cmp(one));
        let last = arrivals.last().map_or(UserSeq(0), |(arrived, _)| *arrived);
        let shown = |channel| {
            let entry = self.entry(channel)?;
            let large = Some(&entry).filter(|entry| entry.is_large).and_then(&live);
            Some(large.map_or(entry, |(_, entry)| entry))
        };
        (last, more, arrivals.iter().filter_map(|(_, channel)| shown(*channel)).collect())
    }

    /// Approximate memory used by the object.
    pub(crate) fn bytes(&self) -> usize {
        size_of::<Self>()
            + self.rows.bytes()
            + self.logouts.bytes()
            + self.push.bytes()
            + self.blockers.bytes()
            + self.people.bytes()
            + self.threads.bytes()
    }
}

/// Bits of an arrival that distinguish events of the same millisecond.
const ARRIVAL_BITS: u32 = 14;

/// The place of an event in the order of a list of chats: its time, then the lowest bits of `number`.
pub(crate) fn arrival(at: ServerTs, number: u64) -> UserSeq {
    UserSeq(at.0.min(TS_MAX) << ARRIVAL_BITS | number & ((1 << ARRIVAL_BITS) - 1))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn moved(channel: u8, head: u64) -> InboxRow {
        let tenant = Tenant(0);
        let user = UserId::NIL;
        let channel = ChannelId([channel; 16]);
        let joined = None;
        let has_left = false;
        let is_large = false;
        let own = Vec::new();
        let mentions = Vec::new();
        let (head, messages) = (Seq(head), head / 2);
        InboxRow {
            tenant,
            user,
            channel,
            head,
            messages,
            joined,
            has_left,
            is_large,
            own,
            mentions,
            shared: None,
        }
    }

    #[test]
    fn the_highest_head_wins_and_only_moved_rows_take_a_number() {
        let mut user = User::empty(Tenant(0), UserId::NIL);
        assert_eq!(user.update(&moved(1, 4), None), Some(UserSeq(1)));
        assert_eq!(user.update(&moved(2, 1), None), Some(UserSeq(2)));
        assert_eq!(user.update(&moved(1, 4), None), None, "repeated");
        assert_eq!(user.update(&moved(1, 3), None), None, "late");
        assert_eq!(user.update(&moved(1, 6), None), Some(UserSeq(3)));
        let (more, entries) = user.moved_after(UserSeq(0), 10);
        assert!(!more);
        let seen: Vec<_> =
            entries.iter().map(|e| (e.channel.0[0], e.head.0, e.messages, e.user_seq.0)).collect();
        assert_eq!(seen, [(2, 1, 0, 2), (1, 6, 3, 3)]);
        assert_eq!(user.moved_after(UserSeq(2), 10).1.len(), 1);
        assert_eq!(user.moved_after(UserSeq(u64::MAX), 10), (false, vec![]));
        assert!(user.moved_after(UserSeq(0), 1).0);
    }

    #[test]
    fn a_chat_list_is_ordered_by_events_and_not_by_read_marks() {
        let mut user = User::empty(Tenant(0), UserId::NIL);
        for channel in [1, 2, 3] {
            user.update(&moved(channel, 4), None);
        }
        user.read(ChannelId([1; 16]), Mark { seq: Seq(4), messages: 2 }).expect("it has a row");
        let listed = |user: &User, before, limit| {
            let (last, more, entries) = user.newest_before(UserSeq(before), limit, |_| None);
            (last.0, more, entries.iter().map(|entry| entry.channel.0[0]).collect::<Vec<_>>())
        };
        assert_eq!(listed(&user, u64::MAX, 2), (2, true, vec![3, 2]));
        assert_eq!(listed(&user, 2, 2), (1, false, vec![1]));
        assert_eq!(listed(&user, 1, 2), (0, false, vec![]));
        user.update(&moved(1, 5), None);
        assert_eq!(listed(&user, u64::MAX, 9), (2, false, vec![1, 3, 2]));
    }

    #[test]
    fn a_full_inbox_drops_the_least_recently_moved_rows() {
        let mut user = User::empty(Tenant(0), UserId::NIL);
        for n in 0..=INBOX_ROWS_MAX as u64 {
            let channel = ChannelId(u128::from(n).to_be_bytes());
            user.update(&InboxRow { channel, ..moved(0, 1) }, None);
        }
        let evicted = crate::limits::INBOX_EVICTED_ROWS;
        assert_eq!(user.rows.len(), INBOX_ROWS_MAX - evicted + 1);
        assert_eq!(user.moved_after(UserSeq(0), 1).1[0].user_seq, UserSeq(evicted as u64 + 1));
    }
}
