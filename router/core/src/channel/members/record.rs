//! The record of a present or former member.

use bytes::BufMut;
use throng_wire::event::Restriction;
use throng_wire::frame::{Mark, Member, Role};
use throng_wire::ids::{MemberNo, Seq, ServerTs, UserId};
use throng_wire::peer::Admission;

use super::read_count;
use crate::codec::{Corrupt, Reader, put_var};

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
    /// Whether the member was invited and has accepted, or has shown in another way that it is a real program or owner.
    pub(crate) is_accepted: bool,
}

/// One user's membership record. It is kept after the user leaves, and a user who rejoins gets the same number back. A
/// member number therefore identifies one user throughout the channel's history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct MemberRecord {
    pub(crate) number: MemberNo,
    pub(crate) user: UserId,
    pub(crate) role: Role,
    /// `None` while the user is a member.
    pub(crate) left: Option<Left>,
    /// Number of devices for which the channel keeps dedup records.
    pub(crate) devices: u16,
    /// The member has sent nothing before this event. It has no meaning while `devices` is 0.
    pub(crate) first_sent: Seq,
    /// Dedup records last used at or before this event were evicted; 0 if none were.
    pub(crate) evicted: Seq,
    /// A mute, or the ban of a former member. It may have ended.
    pub(crate) restriction: Restriction,
    /// Time of the member's last message in slow mode; 0 before the first.
    pub(crate) posted: ServerTs,
    /// The member's JOINED event if the channel hid its history at that time; otherwise 0.
    pub(crate) floor: Seq,
    pub(crate) added: Added,
    /// Present members whom this one has added, and who are invited.
    pub(crate) invitees: u32,
    /// Present members whom this one has added, and who have never sent anything.
    pub(crate) silent_guests: u32,
}

impl MemberRecord {
    /// A user who is about to join.
    pub(crate) fn new(number: MemberNo, user: UserId, role: Role) -> Self {
        Self {
            number,
            user,
            role,
            left: None,
            devices: 0,
            first_sent: Seq(0),
            evicted: Seq(0),
            restriction: Restriction::None,
            posted: ServerTs(0),
            floor: Seq(0),
            added: Added::default(),
            invitees: 0,
            silent_guests: 0,
        }
    }

    /// The member who has added this one, and whether this one counts among its `invitees` and its `silent_guests`.
    pub(super) fn charge(&self) -> Option<(MemberNo, bool, bool)> {
        let counts = self.is_present() && self.added.by != self.number;
        counts.then(|| (self.added.by, self.is_invited(), !self.has_sent()))
    }

    /// Whether the user may not be a member at this time.
    pub(crate) fn is_banned(&self, now: ServerTs) -> bool {
        matches!(self.restriction, Restriction::Banned(until) if until > now)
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
        self.devices > 0 || self.first_sent != Seq(0)
    }

    /// Whether the id is known to belong to someone. Any member who may add people can add made-up ids.
    pub(crate) fn is_proven(&self) -> bool {
        self.has_sent() || self.added.is_accepted || self.added.by == self.number || self.role >= Role::Admin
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
    pub(crate) fn as_member(&self, now: ServerTs) -> Member {
        let until = Some(self.restriction.until()).filter(|until| *until > now);
        Member { member: self.number, user: self.user, role: self.role, until: until.unwrap_or_default() }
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
        put_var(out, self.first_sent.0);
        [self.number.0, self.invitees, self.silent_guests].into_iter().for_each(|n| put_var(out, n.into()));
    }

    /// Reads a row.
    pub(crate) fn decode(bytes: &[u8]) -> Result<Self, Corrupt> {
        let mut reader = Reader::new(bytes);
        let record = Self::read(&mut reader)?;
        reader.end("member").map(|()| record)
    }

    pub(super) fn read(reader: &mut Reader<'_>) -> Result<Self, Corrupt> {
        let user = UserId(reader.array("member.user")?);
        let role = Role::from_number(reader.u8("member.role")?).ok_or(Corrupt("member.role"))?;
        let devices = reader.u16("member.devices")?;
        let seq = Seq(reader.var("member.left")?);
        let messages = reader.var("member.messages")?;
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
        let first_sent = Seq(reader.var("member.sent")?);
        let number = MemberNo(read_count(reader)?);
        let invitees = read_count(reader)?;
        let silent_guests = read_count(reader)?;
        // No event has number 0, so it encodes "has not left".
        let left = (seq != Seq(0)).then_some(Left { seq, messages, is_voluntary });
        Ok(Self {
            number,
            user,
            role,
            left,
            devices,
            first_sent,
            evicted,
            restriction,
            posted,
            floor,
            added,
            invitees,
            silent_guests,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rows_round_trip() {
        let mut record = MemberRecord::new(MemberNo(70_000), UserId([7; 16]), Role::Owner);
        record.invitees = 200;
        record.silent_guests = 900;
        for (left, floor) in
            [(None, 0), (Some(Left { seq: Seq(300), messages: 12, is_voluntary: true }), 200)]
        {
            record.left = left;
            record.floor = Seq(floor);
            record.devices = 3;
            record.first_sent = Seq(9);
            record.evicted = Seq(77);
            record.restriction = Restriction::Banned(ServerTs(900));
            record.posted = ServerTs(5);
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
