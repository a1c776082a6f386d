//! Invited members ([decision 0077](../../../../docs/decisions/0077-chats-need-consent.md)).
//!
//! An invited member may read, but shows no presence and counts towards no limit of size. Accepting always comes with an
//! event, the member's own or ACCEPTED, so inboxes learn of it by a higher head.

use throng_wire::cause::Cause;
use throng_wire::event::{EventKind, Membership};
use throng_wire::frame::{ChannelClass, Role};
use throng_wire::ids::{MemberNo, ServerTs};
use throng_wire::limits::{ENCRYPTED_MEMBERS_MAX, INVITATIONS_MAX};
use throng_wire::peer::{Admission, Decision, Joined};

use super::members::Added;
use super::{Channel, Disk, MemberRecord};
use crate::entry::GroupLimits;
use crate::fatal::Fatal;
use crate::limits::{ADDED_WITHDRAWN_MS, MEMBERS_EVER_MAX, MEMBERS_SELF_JOINED_MIN};
use crate::outcome::Outcome;

/// How a user is admitted whom someone else adds, and who may be a `former` member.
pub(super) fn admission(former: Option<&MemberRecord>, needs_consent: bool) -> Admission {
    // Removing a user who was invited back must not erase that the user had left.
    let had_left = |record: &MemberRecord| {
        record.left.is_some_and(|left| left.is_voluntary) || record.added.admission == Admission::InvitedBack
    };
    match former {
        Some(record) if had_left(record) => Admission::InvitedBack,
        _ if needs_consent => Admission::Invited,
        _ => Admission::Complete,
    }
}

/// Number of ids that a member has added, and that may belong to no one. Without consent, only a message shows that a
/// user exists. Admins are then exempt, because they bring whole teams into their channels.
fn open_invitations(actor: &MemberRecord, is_invited: bool) -> usize {
    match actor.role {
        _ if is_invited => actor.invitees as usize,
        Role::Reader | Role::Member => actor.silent_guests as usize,
        Role::Admin | Role::Owner => 0,
    }
}

impl Channel {
    /// Whether `actor` may add one more user (SPEC W-CON-6).
    pub(super) fn has_room(
        &self,
        limits: &GroupLimits,
        actor: Option<&MemberRecord>,
        has_number: bool,
        admission: Admission,
    ) -> bool {
        let is_invited = admission.is_invited();
        // An invited member who adds someone accepts, and takes a place as well.
        let accepts = actor.is_some_and(MemberRecord::is_invited);
        let places = 1 + usize::from(accepts && !is_invited);
        let reserved =
            if is_invited && self.class == ChannelClass::Open { MEMBERS_SELF_JOINED_MIN } else { 0 };
        self.members.accepted() + places <= limits.members_max(self.class)
            && (self.keys.is_none() || self.members.present() < ENCRYPTED_MEMBERS_MAX)
            && (has_number || self.members.ever() + reserved < MEMBERS_EVER_MAX)
            && actor.is_none_or(|actor| open_invitations(actor, is_invited) < INVITATIONS_MAX)
    }

    /// Whether a present member has accepted, or the channel has room for that.
    pub(super) fn may_accept(&self, limits: &GroupLimits, member: &MemberRecord) -> bool {
        !member.is_invited() || self.members.accepted() < limits.members_max(self.class)
    }

    /// Handles a present member's own JOIN or OPEN, which accepts an invitation.
    pub(super) fn join_again(
        &mut self,
        disk: Disk<'_>,
        ts: ServerTs,
        limits: &GroupLimits,
        member: &MemberRecord,
    ) -> Result<Outcome, Fatal> {
        if !self.may_accept(limits, member) {
            return Ok(Outcome::Refused(Cause::ChannelFull));
        }
        self.accept(disk, ts, member)?;
        self.outcome(disk, member.number)
    }

    /// Applies the decision of a user's shard. A user who accepts a full channel leaves it.
    pub(crate) fn reply(
        &mut self,
        disk: Disk<'_>,
        ts: ServerTs,
        limits: &GroupLimits,
        reply: &Decision,
    ) -> Result<(), Fatal> {
        let member = self.members.find_present(disk, &reply.user)?;
        match member.filter(|member| member.added.mark.seq <= reply.head) {
            Some(member) if reply.is_accepted && self.may_accept(limits, &member) => {
                self.accept(disk, ts, &member)
            }
            Some(member) if self.class != ChannelClass::Direct => {
                self.remove_member(disk, ts, member.number, member.number)
            }
            _ => Ok(()),
        }
    }

    fn accept(&mut self, disk: Disk<'_>, ts: ServerTs, member: &MemberRecord) -> Result<(), Fatal> {
        if member.is_invited() {
            let body = Membership { user: member.user, member: member.number }.encode();
            self.append_own(ts, EventKind::ACCEPTED, member.number, body);
        }
        self.accept_implicitly(disk, ts, member)
    }

    /// Ends the invitation of a member who causes an event with the current command. Does nothing for other members.
    pub(super) fn accept_implicitly(
        &mut self,
        disk: Disk<'_>,
        ts: ServerTs,
        member: &MemberRecord,
    ) -> Result<(), Fatal> {
        if !member.is_invited() {
            return Ok(());
        }
        let added = Added { admission: Admission::Complete, is_accepted: true, ..member.added };
        self.members.change(disk, member.number, |record| record.added = added)?;
        self.newly_accepted = Some(member.number);
        self.find_owner(disk, ts, false) // all others may have left in the meantime
    }

    /// Removes the invited members whom a banned user has added, so that admins need not do it one by one (SPEC W-CON-6).
    /// So go those who were added within the last day and have never sent anything, since their ids may be made up. Those
    /// whom the acting admin may not remove stay.
    pub(super) fn withdraw_invitations(
        &mut self,
        disk: Disk<'_>,
        ts: ServerTs,
        banned: MemberNo,
        actor: &MemberRecord,
    ) -> Result<(), Fatal> {
        let since = ServerTs((self.time(ts).0 + 1).saturating_sub(ADDED_WITHDRAWN_MS));
        for member in self.members.unproven(disk, banned, since)?.iter().filter(|it| it.role < actor.role) {
            self.remove_member(disk, ts, member.number, actor.number)?;
        }
        Ok(())
    }

    /// The member who has accepted since the last call.
    pub(crate) fn take_accepted(&mut self) -> Option<MemberNo> {
        self.newly_accepted.take()
    }

    /// How a present or former member joined, for the member's inbox.
    pub(crate) fn joined_of(&self, disk: Disk<'_>, member: &MemberRecord) -> Result<Joined, Fatal> {
        Ok(Joined {
            class: self.class,
            peer: self.peer_of(disk, &member.user)?,
            mark: member.added.mark,
            by: self.user_of(disk, member.added.by)?,
            admission: self.admission_of(member),
        })
    }

    /// Whose consent is missing, from the point of view of a present or former member.
    pub(crate) fn admission_of(&self, member: &MemberRecord) -> Admission {
        match member.added.admission {
            Admission::Complete
                if self.class == ChannelClass::Direct && self.members.accepted() < self.members.present() =>
            {
                Admission::PeerInvited
            }
            own => own,
        }
    }
}
