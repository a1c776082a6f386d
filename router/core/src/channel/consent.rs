//! Invited members ([decision 0077](../../../../docs/decisions/0077-chats-need-consent.md)).
//!
//! An invited member may read, but shows no presence and counts towards no limit of size. Accepting always comes with an
//! event, the member's own or ACCEPTED, so inboxes learn of it by a higher head.

use throng_wire::code::Code;
use throng_wire::event::{EventKind, Membership};
use throng_wire::frame::{ChannelClass, Role};
use throng_wire::ids::{MemberNo, ServerTs};
use throng_wire::limits::INVITATIONS_MAX;
use throng_wire::peer::{Admission, Decision, Joined};

use super::Channel;
use super::members::{Added, MemberRecord};
use crate::entry::GroupLimits;
use crate::limits::{
    ADDED_WITHDRAWN_MS, INBOX_FANOUT_MEMBERS_MAX, MEMBERS_EVER_MAX, MEMBERS_SELF_JOINED_MIN,
};
use crate::outcome::Outcome;

impl Channel {
    /// How a user is admitted whom someone else adds. `number` is that of a former member.
    pub(super) fn admission(&self, number: Option<MemberNo>, needs_consent: bool) -> Admission {
        // Removing a user who was invited back must not erase that the user had left.
        let had_left = |record: &MemberRecord| {
            record.left.is_some_and(|left| left.is_voluntary)
                || record.added.admission == Admission::InvitedBack
        };
        match number.map(|number| self.members.given(number)) {
            Some(record) if had_left(record) => Admission::InvitedBack,
            _ if needs_consent => Admission::Invited,
            _ => Admission::Complete,
        }
    }

    /// Whether `actor` may add one more user, who has the `number` of a former member or none (SPEC W-CON-6).
    pub(super) fn has_room(
        &self,
        limits: &GroupLimits,
        actor: Option<MemberNo>,
        number: Option<MemberNo>,
        admission: Admission,
    ) -> bool {
        let is_invited = admission.is_invited();
        // An invited member who adds someone accepts, and takes a place as well.
        let accepts = actor.is_some_and(|actor| self.members.given(actor).is_invited());
        let places = 1 + usize::from(accepts && !is_invited);
        let reserved =
            if is_invited && self.class == ChannelClass::Open { MEMBERS_SELF_JOINED_MIN } else { 0 };
        self.members.accepted() + places <= limits.members_max(self.class)
            && (number.is_some() || self.members.ever() + reserved < MEMBERS_EVER_MAX)
            && actor.is_none_or(|actor| self.open_invitations(actor, is_invited) < INVITATIONS_MAX)
    }

    /// Number of ids that a member has added, and that may belong to no one. Without consent, only a message shows that a
    /// user exists. Admins are then exempt, because they bring whole teams into their channels.
    fn open_invitations(&self, actor: MemberNo, is_invited: bool) -> usize {
        let added = self.members.added_by(actor);
        match self.members.given(actor).role {
            _ if is_invited => added.filter(|(_, record)| record.is_invited()).count(),
            Role::Reader | Role::Member => added.filter(|(_, record)| !record.has_sent()).count(),
            Role::Admin | Role::Owner => 0,
        }
    }

    /// Whether a present member has accepted, or the channel has room for that.
    pub(super) fn may_accept(&self, limits: &GroupLimits, number: MemberNo) -> bool {
        !self.members.given(number).is_invited() || self.members.accepted() < limits.members_max(self.class)
    }

    /// Handles a present member's own JOIN or OPEN, which accepts an invitation.
    pub(super) fn join_again(&mut self, ts: ServerTs, limits: &GroupLimits, number: MemberNo) -> Outcome {
        if !self.may_accept(limits, number) {
            return Outcome::Refused(Code::LIMIT);
        }
        self.accept(ts, number);
        self.outcome(number)
    }

    /// Applies the decision of a user's shard. A user who accepts a full channel leaves it.
    pub(crate) fn reply(&mut self, ts: ServerTs, limits: &GroupLimits, reply: &Decision) {
        let number = self.present_number(&reply.user);
        let Some(number) = number.filter(|number| self.members.given(*number).added.mark.seq <= reply.head)
        else {
            return;
        };
        if reply.is_accepted && self.may_accept(limits, number) {
            self.accept(ts, number);
        } else if self.class != ChannelClass::Direct {
            self.remove_member(ts, number, number);
        }
    }

    fn accept(&mut self, ts: ServerTs, member: MemberNo) {
        if self.members.given(member).is_invited() {
            let body = Membership { user: self.user_of(member), member }.encode();
            self.append_own(ts, EventKind::ACCEPTED, member, body);
            self.accept_implicitly(ts, member);
        }
    }

    /// Ends the invitation of a member who causes an event with the current command. Does nothing for other members.
    pub(super) fn accept_implicitly(&mut self, ts: ServerTs, number: MemberNo) {
        let record = self.members.given(number);
        if !record.is_invited() {
            return;
        }
        self.members
            .set_added(number, Added { admission: Admission::Complete, is_accepted: true, ..record.added });
        self.member_changed(number);
        self.newly_accepted = Some(number);
        self.find_owner(ts, false); // all others may have left in the meantime
    }

    /// Removes the invited members whom a banned user has added, so that admins need not do it one by one (SPEC W-CON-6).
    /// So go those who were added within the last day and have never sent anything, since their ids may be made up. Those
    /// whom the acting admin may not remove stay.
    pub(super) fn withdraw_invitations(&mut self, ts: ServerTs, banned: MemberNo, actor: MemberNo) {
        let (role, now) = (self.members.given(actor).role, self.time(ts));
        let is_unproven = |record: &MemberRecord| {
            let is_recent = now.0 < record.added.at.0.saturating_add(ADDED_WITHDRAWN_MS);
            is_recent && !record.has_sent() && !record.added.is_accepted
        };
        let is_withdrawn =
            |record: &MemberRecord| (record.is_invited() || is_unproven(record)) && record.role < role;
        let invited = self.members.added_by(banned).filter(|(_, record)| is_withdrawn(record));
        for number in invited.map(|(number, _)| number).collect::<Vec<_>>() {
            self.remove_member(ts, number, actor);
        }
    }

    /// The member who has accepted since the last call.
    pub(crate) fn take_accepted(&mut self) -> Option<MemberNo> {
        self.newly_accepted.take()
    }

    /// Whether events for all members move the inbox row of this one. Invited members do not make a channel large, so
    /// their rows are left out when there are too many.
    pub(crate) fn reaches(&self, record: &MemberRecord) -> bool {
        record.is_present() && (!record.is_invited() || self.members.present() <= INBOX_FANOUT_MEMBERS_MAX)
    }

    /// How a present or former member joined, for the member's inbox.
    pub(crate) fn joined_of(&self, number: MemberNo) -> Joined {
        let MemberRecord { user, added, .. } = *self.members.given(number);
        let admission = self.admission_of(number);
        Joined {
            class: self.class,
            peer: self.peer_of(&user),
            mark: added.mark,
            by: self.user_of(added.by),
            admission,
        }
    }

    /// Whose consent is missing, from the point of view of a present or former member.
    pub(crate) fn admission_of(&self, number: MemberNo) -> Admission {
        match self.members.given(number).added.admission {
            Admission::Complete
                if self.class == ChannelClass::Direct && self.members.accepted() < self.members.present() =>
            {
                Admission::PeerInvited
            }
            own => own,
        }
    }
}
