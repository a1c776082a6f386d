//! Roles, mutes and bans at apply. Whether a mute or a ban has ended is decided by the time of the entry, never by a
//! replica's clock.

use throng_base::planted::{Bug, is_planted};
use throng_wire::cause::Cause;
use throng_wire::event::{EventKind, Membership, Restriction, Standing};
use throng_wire::frame::{ChannelClass, Measure, Role};
use throng_wire::ids::{MemberNo, ServerTs, UserId};
use throng_wire::peer::Admission;

use super::rights::{Operation, authorize};
use super::{Channel, Disk, MemberRecord};
use crate::entry::Moderate;
use crate::fatal::Fatal;
use crate::limits::CHANNEL_AHEAD_MAX_MS;
use crate::outcome::Outcome;

impl Channel {
    /// The time at which a command of an entry takes effect. It falls only if a wrong clock has been corrected (SPEC W-MOD-2).
    pub(super) fn time(&self, ts: ServerTs) -> ServerTs {
        if self.last_ts.0.saturating_sub(ts.0) > CHANNEL_AHEAD_MAX_MS { ts } else { self.last_ts.max(ts) }
    }

    /// The rights of a member at this time. Both members of a direct channel are equal, so neither has more than
    /// *member*.
    pub(super) fn role_of(&self, record: &MemberRecord, now: ServerTs) -> Role {
        match record.restriction {
            _ if self.class == ChannelClass::Direct => Role::Member,
            Restriction::Muted(until) if until > now && !is_planted(Bug::MuteIgnored) => Role::Reader,
            Restriction::None | Restriction::Muted(_) | Restriction::Banned(_) => record.role,
        }
    }

    /// Applies MODERATE.
    pub(crate) fn moderate(
        &mut self,
        disk: Disk<'_>,
        ts: ServerTs,
        moderate: &Moderate,
        version: u8,
    ) -> Result<Outcome, Fatal> {
        if (moderate.actor, moderate.measure) == (UserId::SERVICE, Measure::Role(Role::Owner)) {
            return self.appoint_owner(disk, ts, &moderate.user);
        }
        let now = self.time(ts);
        let Some(actor) = self.members.find_present(disk, &moderate.actor)? else {
            return Ok(Outcome::Refused(Cause::NotMember));
        };
        if self.class == ChannelClass::Direct {
            return Ok(Outcome::Refused(Cause::Direct));
        }
        let known = self.members.find(disk, &moderate.user)?;
        let role = known.map_or(Role::Reader, |record| record.role);
        let operation = match moderate.measure {
            Measure::Role(to) if moderate.user == moderate.actor => Operation::StepDown(to),
            Measure::Role(to) => Operation::ChangeRole { from: role, to },
            Measure::Mute(_) | Measure::Ban(_) => Operation::Restrict(role),
        };
        if let Err(cause) = authorize(self.role_of(&actor, now), &self.rules(), self.is_held, operation) {
            return Ok(Outcome::Refused(cause));
        }
        // SPEC W-MOD-8: a bot that is an admin must not lift sanctions against its owner, or the owner's other bots.
        let is_own = moderate.user.person() == moderate.actor.person() && moderate.user != moderate.actor;
        if is_own && moderate.actor.is_program() && actor.role < Role::Owner {
            return Ok(Outcome::Refused(Cause::OwnPrograms));
        }
        let Some(record) = known else {
            return Ok(Outcome::Refused(Cause::NeverMember));
        };
        if let Err(cause) = self.impose(disk, ts, &actor, &record, moderate.measure)? {
            return Ok(Outcome::Refused(cause));
        }
        self.extend_measure(disk, ts, &actor, (&record, moderate.measure), version)?;
        self.outcome(disk, record.number)
    }

    /// Makes a member owner for the service. It has no member number, so the event names the new owner as the actor.
    fn appoint_owner(&mut self, disk: Disk<'_>, ts: ServerTs, user: &UserId) -> Result<Outcome, Fatal> {
        if self.class == ChannelClass::Direct {
            return Ok(Outcome::Refused(Cause::Direct));
        }
        let Some(mut record) = self.members.find(disk, user)? else {
            return Ok(Outcome::Refused(Cause::NeverMember));
        };
        // No member is left for whom the backend could add one.
        if self.members.present() == 0 && !record.is_restricted(self.time(ts)) {
            let number = record.number;
            self.add_member(disk, ts, record, (number, Admission::Complete))?;
            record = self.members.given(disk, number)?;
        }
        match self.impose(disk, ts, &record, &record, Measure::Role(Role::Owner))? {
            Ok(()) => self.outcome(disk, record.number),
            Err(cause) => Ok(Outcome::Refused(cause)),
        }
    }

    /// Applies a measure that `actor` may take to one record.
    pub(super) fn impose(
        &mut self,
        disk: Disk<'_>,
        ts: ServerTs,
        actor: &MemberRecord,
        record: &MemberRecord,
        measure: Measure,
    ) -> Result<Result<(), Cause>, Fatal> {
        let standing = match self.standing_after(self.time(ts), record, measure) {
            Ok(standing) => standing,
            Err(cause) => return Ok(Err(cause)),
        };
        // A measure that changes nothing adds no event.
        if standing != (record.role, record.restriction) {
            self.set_standing(disk, ts, (actor.number, record.number), standing)?;
        }
        let is_banned = matches!(standing.1, Restriction::Banned(_));
        if is_banned && record.is_present() {
            self.remove_member(disk, ts, record.number, actor.number)?;
        }
        if is_banned && matches!(measure, Measure::Ban(_)) {
            self.withdraw_invitations(disk, ts, record.number, actor)?;
        }
        Ok(Ok(()))
    }

    /// Role and restriction of a user after a measure that is allowed.
    fn standing_after(
        &self,
        now: ServerTs,
        record: &MemberRecord,
        measure: Measure,
    ) -> Result<(Role, Restriction), Cause> {
        let is_last_owner = record.role == Role::Owner && self.members.owners() == 1;
        let mut role = record.role;
        let mut restriction = record.restriction;
        match measure {
            // SPEC W-MOD-2: leaving does not protect from a mute, but a mute must not replace a ban.
            Measure::Mute(_) if record.is_banned(now) => return Err(Cause::MuteOfBanned),
            Measure::Role(to) if to > Role::Member && !record.is_present() => return Err(Cause::NotPresent),
            // SPEC W-MOD-4: a channel always has an owner.
            Measure::Role(to) if to < role && is_last_owner => {
                return Err(Cause::LastOwner);
            }
            // SPEC W-MOD-6: no one could lift the mute of an owner.
            Measure::Role(Role::Owner) if record.is_restricted(now) => return Err(Cause::CannotOwn),
            // SPEC W-CH-9: no one becomes the owner of a request.
            Measure::Role(Role::Owner) if record.is_invited() => return Err(Cause::CannotOwn),
            Measure::Role(to) => role = to,
            Measure::Mute(until) if until > now => restriction = Restriction::Muted(until),
            Measure::Mute(_) => restriction = Restriction::None,
            Measure::Ban(until) if until > now => restriction = Restriction::Banned(until),
            Measure::Ban(_) if matches!(restriction, Restriction::Banned(_)) => {
                restriction = Restriction::None
            }
            Measure::Ban(_) => {}
        }
        Ok((role, restriction))
    }

    /// Changes role and restriction of a present or former member, and appends the event that reports them.
    pub(super) fn set_standing(
        &mut self,
        disk: Disk<'_>,
        ts: ServerTs,
        (actor, number): (MemberNo, MemberNo),
        (role, restriction): (Role, Restriction),
    ) -> Result<(), Fatal> {
        self.members
            .change(disk, number, |record| (record.role, record.restriction) = (role, restriction))?;
        let member = Membership { user: self.user_of(disk, number)?, member: number };
        self.append_own(ts, EventKind::ROLE, actor, Standing { member, role, restriction }.encode());
        Ok(())
    }
}
