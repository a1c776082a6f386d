//! Present and former members of a channel.

use core::cmp::Reverse;

use bytes::BufMut;
use throng_wire::event::Restriction;
use throng_wire::frame::{Mark, Member, MemberList, Role};
use throng_wire::ids::{MemberNo, Seq, ServerTs, UserId};
use throng_wire::peer::Admission;

use crate::codec::{Corrupt, Reader, put_var};
use crate::hash::{Keyed, Table};

/// Up to this many members, scanning the records is faster than a table.
const SCAN_MAX: usize = 8;

/// Where a former member's view of the channel ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Left {
    /// The LEFT event: the last event this member may read (contract C7).
    pub(crate) seq: Seq,
    /// Number of messages in the channel up to that event.
    pub(crate) messages: u64,
    /// Whether the user left, and was not removed.
    pub(crate) is_voluntary: bool,
}

/// How a member's latest membership began.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Added {
    /// The member who added this one; the own number for a user who joined alone.
    pub(crate) by: MemberNo,
    /// The JOINED event.
    pub(crate) mark: Mark,
    /// The time of that event.
    pub(crate) at: ServerTs,
    /// Whether the member is invited. It stays as it is when the member leaves. Never [`Admission::PeerInvited`].
    pub(crate) admission: Admission,
    /// Whether the member was invited and has accepted.
    pub(crate) is_accepted: bool,
}

/// One user's membership record. It is kept after the user leaves, and a user who rejoins gets the same number back. A
/// member number therefore identifies one user throughout the channel's history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct MemberRecord {
    pub(crate) user: UserId,
    pub(crate) role: Role,
    /// `None` while the user is a member.
    pub(crate) left: Option<Left>,
    /// Number of devices for which the channel keeps dedup records.
    pub(crate) devices: u16,
    /// Dedup records last used at or before this event were evicted; 0 if none were.
    pub(crate) evicted: Seq,
    /// A mute, or the ban of a former member. It may have ended.
    pub(crate) restriction: Restriction,
    /// Time of the member's last message in slow mode; 0 before the first.
    pub(crate) posted: ServerTs,
    /// The member's JOINED event if the channel hid its history at that time; otherwise 0.
    pub(crate) floor: Seq,
    pub(crate) added: Added,
}

impl MemberRecord {
    /// A user who has just joined.
    pub(crate) fn new(user: UserId, role: Role) -> Self {
        let (restriction, posted) = (Restriction::None, ServerTs(0));
        let (floor, added) = (Seq(0), Added::default());
        Self { user, role, left: None, devices: 0, evicted: Seq(0), restriction, posted, floor, added }
    }

    /// Whether the user is a member.
    pub(crate) fn is_present(&self) -> bool {
        self.left.is_none()
    }

    /// Whether the user is a member who has not accepted yet.
    pub(crate) fn is_invited(&self) -> bool {
        self.is_present() && self.added.admission.is_invited()
    }

    /// Whether the member has ever sent anything, which shows that the id belongs to someone.
    pub(crate) fn has_sent(&self) -> bool {
        self.devices > 0
    }

    /// Whether the member is muted or banned at this time.
    pub(crate) fn is_restricted(&self, now: ServerTs) -> bool {
        self.restriction.until() > now
    }

    /// Until when the member cannot write.
    pub(crate) fn silent_until(&self) -> ServerTs {
        if self.role == Role::Reader { ServerTs::MAX } else { self.restriction.until() }
    }

    /// The member as others see it at this time.
    pub(crate) fn as_member(&self, member: MemberNo, now: ServerTs) -> Member {
        let until = Some(self.restriction.until()).filter(|until| *until > now);
        Member { member, user: self.user, role: self.role, until: until.unwrap_or_default() }
    }

    /// Appends the row.
    pub(crate) fn encode(&self, out: &mut impl BufMut) {
        out.put_slice(&self.user.0);
        out.put_u8(self.role.number());
        out.put_u16(self.devices);
        put_var(out, self.left.map_or(0, |left| left.seq.0));
        put_var(out, self.left.map_or(0, |left| left.messages));
        put_var(out, self.evicted.0);
        out.put_u8(self.restriction.number());
        put_var(out, self.restriction.until().0);
        put_var(out, self.posted.0);
        out.put_u8(u8::from(self.left.is_some_and(|left| left.is_voluntary)));
        put_var(out, u64::from(self.added.by.0));
        put_var(out, self.added.mark.seq.0);
        put_var(out, self.added.mark.messages);
        put_var(out, self.added.at.0);
        out.put_u8(self.added.admission.number());
        out.put_u8(self.added.is_accepted.into());
        put_var(out, self.floor.0);
    }

    /// Reads a row.
    pub(crate) fn decode(bytes: &[u8]) -> Result<Self, Corrupt> {
        let mut reader = Reader::new(bytes);
        let user = UserId(reader.array("member.user")?);
        let role = Role::from_number(reader.u8("member.role")?).ok_or(Corrupt("member.role"))?;
        let devices = reader.u16("member.devices")?;
        let (seq, messages) = (Seq(reader.var("member.left")?), reader.var("member.messages")?);
        let evicted = Seq(reader.var("member.evicted")?);
        let kind = reader.u8("member.restriction")?;
        let restriction = Restriction::from_number(kind, ServerTs(reader.var("member.until")?));
        if restriction.number() != kind {
            return Err(Corrupt("member.restriction"));
        }
        let posted = ServerTs(reader.var("member.posted")?);
        let is_voluntary = reader.bool("member.voluntary")?;
        let added = Added {
            by: MemberNo(u32::try_from(reader.var("member.by")?).map_err(|_| Corrupt("member.by"))?),
            mark: Mark { seq: Seq(reader.var("member.joined")?), messages: reader.var("member.joined")? },
            at: ServerTs(reader.var("member.joined")?),
            admission: Admission::from_number(reader.u8("member.admission")?)
                .ok_or(Corrupt("member.admission"))?,
            is_accepted: reader.bool("member.accepted")?,
        };
        let floor = Seq(reader.var("member.floor")?);
        reader.end("member")?;
        // No event has number 0, so it encodes "has not left".
        let left = (seq != Seq(0)).then_some(Left { seq, messages, is_voluntary });
        Ok(Self { user, role, left, devices, evicted, restriction, posted, floor, added })
    }
}

/// All members, present and former.
#[derive(Clone, Debug)]
pub(crate) struct Members {
    /// Records by member number, starting at 1. Invariant: users are distinct.
    records: Vec<MemberRecord>,
    /// Filled above [`SCAN_MAX`] members.
    number_by_user: Table<UserId, MemberNo>,
    /// Invariant: the number of records without `left`.
    present: usize,
    /// Invariant: the number of present members who are invited.
    invited: usize,
    /// Invariant: no record has a higher floor. It is 0 in channels that never hid their history.
    highest_floor: Seq,
}

impl Members {
    pub(crate) fn new(keyed: Keyed) -> Self {
        let number_by_user = Table::with_hasher(keyed);
        Self { records: Vec::new(), number_by_user, present: 0, invited: 0, highest_floor: Seq(0) }
    }

    /// Number of present members.
    pub(crate) fn present(&self) -> usize {
        self.present
    }

    /// Number of present members who are not invited. Only they count towards limits of size.
    pub(crate) fn accepted(&self) -> usize {
        self.present - self.invited
    }

    /// The present members whom a member has added.
    pub(crate) fn added_by(&self, number: MemberNo) -> impl Iterator<Item = (MemberNo, &MemberRecord)> {
        self.iter_present().filter(move |(_, record)| record.added.by == number)
    }

    /// Records how a present member was added, or that the member has accepted.
    pub(crate) fn set_added(&mut self, number: MemberNo, added: Added) {
        let record = &mut self.records[number.0 as usize - 1];
        self.invited -= usize::from(record.is_invited());
        record.added = added;
        self.invited += usize::from(record.is_invited());
    }

    /// Number of present and former members.
    pub(crate) fn ever(&self) -> usize {
        self.records.len()
    }

    /// The number of a present or former member.
    pub(crate) fn number_of(&self, user: &UserId) -> Option<MemberNo> {
        if self.records.len() > SCAN_MAX {
            return self.number_by_user.get(user).copied();
        }
        let at = self.records.iter().position(|record| record.user == *user)?;
        Some(MemberNo(at as u32 + 1))
    }

    /// The record of a member number, if the channel assigned it.
    pub(crate) fn record(&self, number: MemberNo) -> Option<&MemberRecord> {
        self.records.get((number.0 as usize).checked_sub(1)?)
    }

    /// The record of a member number that this channel assigned.
    pub(crate) fn given(&self, number: MemberNo) -> &MemberRecord {
        self.record(number).expect("the number was given by this channel")
    }

    /// Counts one more device of a member.
    pub(crate) fn add_device(&mut self, number: MemberNo) {
        self.records[number.0 as usize - 1].devices += 1;
    }

    /// Records that some of a member's devices were evicted: `left` remain, and the others were last used at or before
    /// `evicted`.
    pub(crate) fn evicted(&mut self, number: MemberNo, left: u16, evicted: Seq) {
        let record = &mut self.records[number.0 as usize - 1];
        (record.devices, record.evicted) = (left, evicted);
    }

    /// Assigns the next number to a new user.
    pub(crate) fn add(&mut self, record: MemberRecord) -> MemberNo {
        debug_assert_eq!(self.number_of(&record.user), None, "a user has one number");
        self.present += usize::from(record.is_present());
        self.invited += usize::from(record.is_invited());
        self.highest_floor = self.highest_floor.max(record.floor);
        self.records.push(record);
        let number = MemberNo(self.records.len() as u32);
        if self.records.len() == SCAN_MAX + 1 {
            let all = self.records.iter().zip(1..).map(|(record, number)| (record.user, MemberNo(number)));
            self.number_by_user.extend(all);
        } else if self.records.len() > SCAN_MAX {
            self.number_by_user.insert(record.user, number);
        }
        number
    }

    /// Changes role and restriction of a present or former member.
    pub(crate) fn set_standing(&mut self, number: MemberNo, role: Role, restriction: Restriction) {
        let record = &mut self.records[number.0 as usize - 1];
        (record.role, record.restriction) = (role, restriction);
    }

    /// Records the time of a message in slow mode.
    pub(crate) fn posted(&mut self, number: MemberNo, ts: ServerTs) {
        self.records[number.0 as usize - 1].posted = ts;
    }

    /// Sets the oldest event that a member may read; 0 for all.
    pub(crate) fn set_floor(&mut self, number: MemberNo, floor: Seq) {
        self.records[number.0 as usize - 1].floor = floor;
        self.highest_floor = self.highest_floor.max(floor);
    }

    /// Whether a present member may not read this event.
    pub(crate) fn is_hidden_from_any(&self, seq: Seq) -> bool {
        seq < self.highest_floor && self.iter_present().any(|(_, record)| seq < record.floor)
    }

    /// Whether a member is the only owner.
    pub(crate) fn is_last_owner(&self, number: MemberNo) -> bool {
        let mut owners = self.iter_present().filter(|(_, record)| record.role == Role::Owner);
        owners.next().is_some_and(|(owner, _)| owner == number) && owners.next().is_none()
    }

    /// Marks a former member as present again. Leaving has ended the rights of admins and owners, but a reader remains
    /// a reader, and a mute continues.
    pub(crate) fn rejoin(&mut self, number: MemberNo) {
        let record = &mut self.records[number.0 as usize - 1];
        assert!(!record.is_present(), "only a former member comes back");
        record.left = None;
        if matches!(record.restriction, Restriction::Banned(_)) {
            record.restriction = Restriction::None; // it has ended
        }
        self.present += 1;
        self.invited += usize::from(record.is_invited());
    }

    /// Marks a present member as former.
    pub(crate) fn leave(&mut self, number: MemberNo, left: Left) {
        let record = &mut self.records[number.0 as usize - 1];
        assert!(record.is_present(), "only a present member leaves");
        self.invited -= usize::from(record.is_invited());
        record.left = Some(left);
        record.role = record.role.min(Role::Member);
        self.present -= 1;
    }

    /// If there is no owner, promotes the member with the highest role, among several one who has sent something, and
    /// then the one with the lowest number, so that a group has someone who can remove members. Readers and muted
    /// members are passed over. Returns the new owner.
    pub(crate) fn succeed_owner(&mut self, now: ServerTs) -> Option<MemberNo> {
        if self.records.iter().any(|record| record.is_present() && record.role == Role::Owner) {
            return None;
        }
        let is_trusted = |record: &MemberRecord| record.role > Role::Reader && !record.is_restricted(now);
        let candidates = self.iter_present().filter(|(_, record)| !record.is_invited() && is_trusted(record));
        let (heir, _) =
            candidates.max_by_key(|(number, record)| (record.role, record.has_sent(), Reverse(*number)))?;
        self.set_standing(heir, Role::Owner, Restriction::None);
        Some(heir)
    }

    /// Present members, ordered by number.
    pub(crate) fn iter_present(&self) -> impl Iterator<Item = (MemberNo, &MemberRecord)> {
        self.after(MemberNo(0)).filter(|(_, record)| record.is_present())
    }

    /// At most `limit` users of a list with a number above `after`, and whether more follow. It omits former members who
    /// left before `floor`, unless it lists bans.
    pub(crate) fn page(
        &self,
        (after, list): (MemberNo, MemberList),
        limit: usize,
        floor: Seq,
        now: ServerTs,
    ) -> (bool, Vec<Member>) {
        let is_listed = |record: &MemberRecord| match list {
            MemberList::Present => record.is_present(),
            MemberList::Banned => matches!(record.restriction, Restriction::Banned(until) if until > now),
            MemberList::All => record.left.is_none_or(|left| left.seq >= floor),
        };
        let mut listed = self.after(after).filter(|(_, record)| is_listed(record));
        let members =
            listed.by_ref().take(limit).map(|(number, record)| record.as_member(number, now)).collect();
        (listed.next().is_some(), members)
    }

    fn after(&self, after: MemberNo) -> impl Iterator<Item = (MemberNo, &MemberRecord)> {
        let from = (after.0 as usize).min(self.records.len());
        self.records[from..].iter().zip(from as u32 + 1..).map(|(record, number)| (MemberNo(number), record))
    }

    /// Approximate memory used by the members.
    pub(crate) fn bytes(&self) -> usize {
        self.records.capacity() * size_of::<MemberRecord>() + self.number_by_user.capacity() * 24
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn user(n: u8) -> UserId {
        UserId([n; 16])
    }

    #[test]
    fn numbers_are_found_below_and_above_the_table_threshold_and_survive_leaving() {
        let mut members = Members::new(Keyed::new(1));
        for n in 1..=20u8 {
            assert_eq!(members.add(MemberRecord::new(user(n), Role::Member)), MemberNo(u32::from(n)));
            for known in 1..=n {
                assert_eq!(members.number_of(&user(known)), Some(MemberNo(u32::from(known))));
            }
            assert_eq!(members.number_of(&user(n + 1)), None);
        }
        members.leave(MemberNo(3), Left { seq: Seq(9), messages: 0, is_voluntary: true });
        assert_eq!((members.present(), members.number_of(&user(3))), (19, Some(MemberNo(3))));
        let (more, page) = members.page((MemberNo(1), MemberList::Present), 2, Seq(1), ServerTs(0));
        assert!(more);
        assert_eq!(page.iter().map(|m| m.member.0).collect::<Vec<_>>(), [2, 4]);
        assert_eq!(
            members.page((MemberNo(u32::MAX), MemberList::Present), 2, Seq(1), ServerTs(0)),
            (false, vec![])
        );
        members.rejoin(MemberNo(3));
        assert!(members.given(MemberNo(3)).is_present());
    }

    #[test]
    fn the_last_owner_is_succeeded() {
        let mut members = Members::new(Keyed::new(1));
        let owner = members.add(MemberRecord::new(user(1), Role::Owner));
        let next = members.add(MemberRecord::new(user(2), Role::Member));
        assert_eq!(members.succeed_owner(ServerTs(0)), None);
        members.leave(owner, Left { seq: Seq(3), messages: 0, is_voluntary: true });
        assert_eq!(members.succeed_owner(ServerTs(0)), Some(next));
        members.leave(next, Left { seq: Seq(4), messages: 0, is_voluntary: true });
        assert_eq!(members.succeed_owner(ServerTs(0)), None);
    }

    #[test]
    fn rows_round_trip() {
        let mut record = MemberRecord::new(user(7), Role::Owner);
        for (left, floor) in
            [(None, 0), (Some(Left { seq: Seq(300), messages: 12, is_voluntary: true }), 200)]
        {
            (record.left, record.floor) = (left, Seq(floor));
            (record.devices, record.evicted) = (3, Seq(77));
            (record.restriction, record.posted) = (Restriction::Banned(ServerTs(900)), ServerTs(5));
            let mark = Mark { seq: Seq(200), messages: 7 };
            record.added = Added {
                by: MemberNo(3),
                mark,
                at: ServerTs(4),
                admission: Admission::InvitedBack,
                is_accepted: true,
            };
            let mut row = Vec::new();
            record.encode(&mut row);
            assert_eq!(MemberRecord::decode(&row), Ok(record));
            assert!(MemberRecord::decode(&row[..row.len() - 1]).is_err());
        }
    }
}
