//! Roles, mutes and bans at apply. Whether a mute or a ban has ended is decided by the time of the entry, never by a
//! replica's clock.

use throng_base::planted::{Bug, is_planted};
use throng_wire::code::Code;
use throng_wire::event::{EventKind, Membership, Restriction, Standing};
use throng_wire::frame::{ChannelClass, Measure, Role};
use throng_wire::ids::{MemberNo, ServerTs};

use super::Channel;
use super::rights::{Operation, authorize};
use crate::entry::Moderate;
use crate::outcome::Outcome;

impl Channel {
    /// The time at which a command of an entry takes effect. It never falls within a channel.
    pub(super) fn time(&self, ts: ServerTs) -> ServerTs {
        self.last_ts.max(ts)
    }

    /// The rights of a member at this time. Both members of a direct channel are equal, so neither has more than
    /// *member*.
    pub(super) fn role_of(&self, number: MemberNo, now: ServerTs) -> Role {
        let record = self.members.given(number);
        match record.restriction {
            _ if self.class == ChannelClass::Direct => Role::Member,
            Restriction::Muted(until) if until > now && !is_planted(Bug::MuteIgnored) => Role::Reader,
            Restriction::None | Restriction::Muted(_) | Restriction::Banned(_) => record.role,
        }
    }

    /// Whether a user may not be a member at this time.
    pub(super) fn is_banned(&self, number: MemberNo, now: ServerTs) -> bool {
        matches!(self.members.given(number).restriction, Restriction::Banned(until) if until > now)
    }

    /// Applies MODERATE.
    pub(crate) fn moderate(&mut self, ts: ServerTs, moderate: &Moderate) -> Outcome {
        let now = self.time(ts);
        let Some(actor) = self.present_number(&moderate.actor) else {
            return Outcome::Refused(Code::NOT_FOUND);
        };
        if self.class == ChannelClass::Direct {
            return Outcome::Refused(Code::UNSUPPORTED);
        }
        let number = self.members.number_of(&moderate.user);
        let role = number.map_or(Role::Reader, |number| self.members.given(number).role);
        let operation = match moderate.measure {
            Measure::Role(to) if number == Some(actor) => Operation::StepDown(to),
            Measure::Role(to) => Operation::ChangeRole { from: role, to },
            Measure::Mute(_) | Measure::Ban(_) => Operation::Restrict(role),
        };
        if let Err(code) = authorize(self.role_of(actor, now), &self.rules(), self.is_held, operation) {
            return Outcome::Refused(code);
        }
        let Some(number) = number else {
            return Outcome::Refused(Code::NOT_FOUND);
        };
        match self.carry_out_measure(ts, (actor, number), moderate.measure) {
            Ok(()) => self.outcome(number),
            Err(code) => Outcome::Refused(code),
        }
    }

    /// Carries out a measure that is allowed. One that changes nothing adds no event.
    fn carry_out_measure(
        &mut self,
        ts: ServerTs,
        (actor, number): (MemberNo, MemberNo),
        measure: Measure,
    ) -> Result<(), Code> {
        let (now, record) = (self.time(ts), *self.members.given(number));
        let (mut role, mut restriction) = (record.role, record.restriction);
        match measure {
            // SPEC W-MOD-2: leaving does not protect from a mute, but a mute must not replace a ban.
            Measure::Mute(_) if self.is_banned(number, now) => return Err(Code::NOT_FOUND),
            Measure::Role(to) if to > Role::Member && !record.is_present() => return Err(Code::NOT_FOUND),
            // SPEC W-MOD-4: a channel always has an owner.
            Measure::Role(to) if to < role && self.members.is_last_owner(number) => {
                return Err(Code::FORBIDDEN);
            }
            // SPEC W-MOD-6: no one could lift the mute of an owner.
            Measure::Role(Role::Owner) if record.is_restricted(now) => return Err(Code::FORBIDDEN),
            // SPEC W-CH-9: no one becomes the owner of a request.
            Measure::Role(Role::Owner) if record.is_invited() => return Err(Code::FORBIDDEN),
            Measure::Role(to) => role = to,
            Measure::Mute(until) if until > now => restriction = Restriction::Muted(until),
            Measure::Mute(_) => restriction = Restriction::None,
            Measure::Ban(until) if until > now => restriction = Restriction::Banned(until),
            Measure::Ban(_) if matches!(restriction, Restriction::Banned(_)) => {
                restriction = Restriction::None
            }
            Measure::Ban(_) => {}
        }
        if (role, restriction) != (record.role, record.restriction) {
            self.members.set_standing(number, role, restriction);
            self.standing_changed(ts, number, actor);
        }
        if record.is_present() && matches!(restriction, Restriction::Banned(_)) {
            self.remove_member(ts, number, actor);
        }
        if matches!((measure, restriction), (Measure::Ban(_), Restriction::Banned(_))) {
            self.withdraw_invitations(ts, number, actor);
        }
        Ok(())
    }

    /// Appends the event that reports role and restriction of a member.
    pub(super) fn standing_changed(&mut self, ts: ServerTs, number: MemberNo, actor: MemberNo) {
        let record = *self.members.given(number);
        let member = Membership { user: record.user, member: number };
        let standing = Standing { member, role: record.role, restriction: record.restriction };
        self.member_changed(number);
        self.append_own(ts, EventKind::ROLE, actor, standing.encode());
    }
}
