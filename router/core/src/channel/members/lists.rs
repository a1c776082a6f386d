//! Questions about many members. Each reads a limited part of a list.

use throng_wire::frame::{Member, MemberList};
use throng_wire::ids::{MemberNo, Seq, ServerTs, ShardId, UserId};

use super::index::{ACCEPTED, BANNED, Entry, FLOORS, FORMER, HEIRS, PRESENT, UNPROVEN};
use super::{Disk, MemberRecord, Members};
use crate::fatal::Fatal;
use crate::limits::{HEIRS_MAX, INBOX_FANOUT_MEMBERS_MAX, MEMBER_BLOCK, OUTBOX_PAGE_MEMBERS, WITHDRAWN_MAX};

impl Members {
    fn numbers(&self, disk: Disk<'_>, range: (Entry, Entry), limit: usize) -> Result<Vec<MemberNo>, Fatal> {
        Ok(self.index.scan(disk, &self.channel, range, limit)?.iter().map(|entry| entry.member).collect())
    }

    /// At most `limit` present members above a number, in order.
    pub(crate) fn present_after(
        &self,
        disk: Disk<'_>,
        after: MemberNo,
        limit: usize,
    ) -> Result<Vec<MemberNo>, Fatal> {
        if !self.is_indexed {
            return Ok((after.0.saturating_add(1)..=self.ever).take(limit).map(MemberNo).collect());
        }
        self.numbers(disk, (Entry::at(PRESENT, 0, 0).after(after), Entry::end_of(PRESENT)), limit)
    }

    /// Whether the present members are few enough to be listed in memory.
    pub(crate) fn has_roster(&self) -> bool {
        self.present() <= INBOX_FANOUT_MEMBERS_MAX
    }

    /// Passes the present members of a channel that [has a roster](Self::has_roster) to `read`, in order.
    pub(crate) fn with_roster<T>(
        &self,
        disk: Disk<'_>,
        read: impl FnOnce(&[(MemberNo, UserId)]) -> T,
    ) -> Result<T, Fatal> {
        assert!(self.has_roster(), "the caller asked");
        if let Some(roster) = &self.cache.borrow().roster {
            return Ok(read(roster));
        }
        let numbers = match self.present == self.ever {
            true => (1..=self.ever).map(MemberNo).collect(),
            false => self.present_after(disk, MemberNo(0), self.present())?,
        };
        let roster =
            self.all_given(disk, &numbers)?.iter().map(|record| (record.number, record.user)).collect();
        Ok(read(self.cache.borrow_mut().roster.insert(roster)))
    }

    /// One page of the members whose inbox rows are moved by events for all, in one shard or in all, and where the next page
    /// begins. It has at most [`OUTBOX_PAGE_MEMBERS`], in the order of their numbers. Invited members do not make a channel
    /// large, so they are left out when there are too many.
    pub(crate) fn reached(
        &self,
        disk: Disk<'_>,
        dest: Option<ShardId>,
        from: Option<Entry>,
    ) -> Result<(Vec<MemberNo>, Option<Entry>), Fatal> {
        if self.has_roster() {
            let is_there =
                |(_, user): &&(MemberNo, UserId)| dest.is_none_or(|dest| self.dest_of(user) == dest);
            return self
                .with_roster(disk, |all| (all.iter().filter(is_there).map(|it| it.0).collect(), None));
        }
        let start = |shard| match shard < self.shards {
            true => Entry::at(ACCEPTED, ShardId(shard).first_slot(self.shards).0.into(), 0),
            false => Entry::end_of(ACCEPTED),
        };
        let (first, end) = dest.map_or((0, self.shards), |dest| (dest.0, dest.0 + 1));
        let range = (from.unwrap_or_else(|| start(first)), start(end));
        let mut entries = self.index.scan(disk, &self.channel, range, OUTBOX_PAGE_MEMBERS + 1)?;
        let next = if entries.len() > OUTBOX_PAGE_MEMBERS { entries.pop() } else { None };
        let mut numbers: Vec<_> = entries.iter().map(|entry| entry.member).collect();
        numbers.sort_unstable();
        Ok((numbers, next))
    }

    /// The member with the highest role, among several one who has sent something, and then the one with the lowest
    /// number. Readers and muted members are passed over (SPEC W-CH-9).
    pub(crate) fn heir(&self, disk: Disk<'_>, now: ServerTs) -> Result<Option<MemberNo>, Fatal> {
        for number in self.numbers(disk, (Entry::at(HEIRS, 0, 0), Entry::end_of(HEIRS)), HEIRS_MAX)? {
            let record = self.given(disk, number)?;
            if record.is_restricted(now) || record.user.is_webhook() {
                continue;
            }
            // A bot that became the owner could lift the sanction against its person.
            let is_restricted_owner = |it: &MemberRecord| !it.user.is_program() && it.is_restricted(now);
            if !record.user.is_program()
                || !self.of_same_person(disk, &record.user)?.iter().any(is_restricted_owner)
            {
                return Ok(Some(number));
            }
        }
        Ok(None)
    }

    /// At most [`WITHDRAWN_MAX`] members whom one has invited, or has added from a time on without a sign of life from them.
    pub(crate) fn unproven(
        &self,
        disk: Disk<'_>,
        by: MemberNo,
        since: ServerTs,
    ) -> Result<Vec<MemberRecord>, Fatal> {
        let range = (Entry::at(UNPROVEN, by.0, since.0), Entry::at(UNPROVEN, by.0 + 1, 0));
        let mut numbers = self.numbers(disk, range, WITHDRAWN_MAX)?;
        numbers.sort_unstable();
        self.all_given(disk, &numbers)
    }

    /// Whether this event is, or was, below the floor of a member.
    pub(crate) fn may_hide(&self, seq: Seq) -> bool {
        seq < self.highest_floor
    }

    /// At most `limit` present members who may not read this event.
    pub(crate) fn hidden_from(&self, disk: Disk<'_>, seq: Seq, limit: usize) -> Result<Vec<MemberNo>, Fatal> {
        if !self.may_hide(seq) {
            return Ok(Vec::new());
        }
        self.numbers(disk, (Entry::at(FLOORS, 0, seq.0 + 1), Entry::end_of(FLOORS)), limit)
    }

    /// At most `limit` users of a list with a number above `after`, and whether more follow. It omits former members who
    /// left before `floor`, unless it lists bans.
    pub(crate) fn page(
        &self,
        disk: Disk<'_>,
        (after, list): (MemberNo, MemberList),
        limit: usize,
        (floor, now): (Seq, ServerTs),
    ) -> Result<(bool, Vec<Member>), Fatal> {
        let wanted = limit.saturating_add(1);
        let (mut numbers, others) = match list {
            MemberList::Present => (self.present_after(disk, after, wanted)?, None),
            MemberList::Banned => (Vec::new(), Some((BANNED, now.0 + 1))),
            MemberList::All => (self.present_after(disk, after, wanted)?, Some((FORMER, floor.0))),
        };
        if let Some((list, least)) = others.filter(|_| self.present < self.ever) {
            for block in after.0 / MEMBER_BLOCK..=self.ever / MEMBER_BLOCK {
                if numbers.get(limit).is_some_and(|last| last.0 / MEMBER_BLOCK < block) {
                    break;
                }
                let range = (Entry::at(list, block, least), Entry::at(list, block + 1, 0));
                numbers.extend(
                    self.numbers(disk, range, MEMBER_BLOCK as usize)?.iter().filter(|it| **it > after),
                );
                numbers.sort_unstable();
            }
        }
        let records = self.all_given(disk, &numbers[..numbers.len().min(limit)])?;
        Ok((numbers.len() > limit, records.iter().map(|record| record.as_member(now)).collect()))
    }
}
