//! Bans, mutes and slow mode apply to a person together with their bots and incoming webhooks (SPEC W-MOD-8).
//!
//! A sanction is copied to each record of the person when it is imposed, and when one of them joins. A send therefore needs only
//! the record of its sender, except in slow mode.

use throng_wire::cause::Cause;
use throng_wire::event::Restriction;
use throng_wire::frame::{Measure, Role};
use throng_wire::ids::{ServerTs, UserId};
use throng_wire::limits::PROGRAMS_PER_PERSON_MAX;

use super::{Channel, Disk, MemberRecord};
use crate::fatal::Fatal;

/// A person has one id that is not a program. If several records have such an id, the first is the most credible.
fn owner_among(records: &[MemberRecord]) -> Option<&MemberRecord> {
    records.iter().find(|record| !record.user.is_program())
}

/// Whether a measure against a record concerns the `others` of its person. That against a made-up id does not.
fn stands_for_person(record: &MemberRecord, others: &[MemberRecord]) -> bool {
    record.is_proven()
        || !(record.user.is_program() || owner_among(others).is_some_and(MemberRecord::is_proven))
}

/// The role and the restriction of a user who joins, given the `others` of the same person. If the owner has been a member, only
/// the owner's record counts.
pub(super) fn inherited(
    record: &MemberRecord,
    others: &[MemberRecord],
    now: ServerTs,
) -> (Role, Restriction) {
    let owner = owner_among(others).filter(|_| record.user.is_program());
    let is_known_owner = !record.user.is_program() && record.is_proven();
    let programs = others
        .iter()
        .filter(|it| owner.is_none() && !is_known_owner && it.user.is_program() && it.is_proven());
    let restricted = programs.chain(owner).chain([record]).filter(|it| it.is_restricted(now));
    let strictest = restricted.max_by_key(|it| (it.is_banned(now), it.restriction.until()));
    (
        owner.map_or(record.role, |owner| owner.role.min(record.role)),
        strictest.map_or(Restriction::None, |it| it.restriction),
    )
}

/// Checks that `actor` may add a user, given the `others` of the user's person. Made-up ids must neither hide an owner from a
/// sanction, nor take all slots of someone else's programs.
pub(super) fn check_addition(
    actor: Option<&MemberRecord>,
    user: UserId,
    others: &[MemberRecord],
) -> Result<(), Cause> {
    let programs_max = match actor.filter(|actor| actor.role < Role::Admin).map(|actor| actor.user) {
        Some(actor) if actor.person() != user.person() => PROGRAMS_PER_PERSON_MAX / 4,
        Some(actor) if actor.is_program() => return Err(Cause::OwnPrograms),
        _ => PROGRAMS_PER_PERSON_MAX,
    };
    let programs = others.iter().filter(|other| other.user.is_program() && other.is_present()).count();
    if user.is_program() && programs >= programs_max { Err(Cause::Programs) } else { Ok(()) }
}

impl Channel {
    /// Extends a mute or a ban, or its end, to the other records of the person that `actor` may restrict. The programs of a
    /// reader become readers.
    pub(super) fn extend_measure(
        &mut self,
        disk: Disk<'_>,
        ts: ServerTs,
        actor: &MemberRecord,
        (named, measure): (&MemberRecord, Measure),
        version: u8,
    ) -> Result<(), Fatal> {
        if matches!(measure, Measure::Role(role) if role > Role::Reader || named.user.is_program()) {
            return Ok(());
        }
        let mut others = self.members.of_same_person(disk, &named.user)?;
        if !stands_for_person(named, &others) || owner_among(&others).is_some_and(|it| it.role >= actor.role)
        {
            return Ok(());
        }
        if named.user.is_program() && !owner_among(&others).is_some_and(MemberRecord::is_proven) {
            others.extend(self.members.silent_owners(disk, &named.user, version)?);
        }
        for number in others.iter().map(|other| other.number) {
            let other = self.members.given(disk, number)?; // an earlier step may have removed it
            if other.role < actor.role {
                // The only refusal is that of a mute for a user who is banned.
                let _ = self.impose(disk, ts, actor, &other, measure)?;
            }
        }
        Ok(())
    }

    /// Removes the bots of a person whom `actor` has removed. Incoming webhooks stay, because they cannot read.
    pub(super) fn remove_bots(
        &mut self,
        disk: Disk<'_>,
        ts: ServerTs,
        actor: &MemberRecord,
        owner: &MemberRecord,
    ) -> Result<(), Fatal> {
        let others = self.members.of_same_person(disk, &owner.user)?;
        for bot in others.iter().filter(|_| stands_for_person(owner, &others)) {
            if bot.user.belongs_to(owner.user)
                && !bot.user.is_webhook()
                && bot.is_present()
                && bot.role < actor.role
            {
                self.remove_member(disk, ts, bot.number, actor.number)?;
            }
        }
        Ok(())
    }

    /// When the person behind a member last posted in slow mode. The programs of an admin are counted separately.
    /// A time after `now` comes from a wrong clock, and is ignored.
    pub(super) fn last_post(
        &self,
        disk: Disk<'_>,
        member: &MemberRecord,
        now: ServerTs,
    ) -> Result<ServerTs, Fatal> {
        let others = self.members.of_same_person(disk, &member.user)?;
        let is_shared = owner_among(&others).is_none_or(|owner| owner.role < Role::Admin);
        let counted = others.iter().filter(|other| is_shared && other.role < Role::Admin).chain([member]);
        Ok(counted.map(|record| record.posted).filter(|posted| *posted <= now).max().unwrap_or_default())
    }
}
