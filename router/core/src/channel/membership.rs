//! Applies CREATE, JOIN and LEAVE. Every membership change is an event of the channel.
//!
//! | class | who can add | who can remove |
//! |---|---|---|
//! | Direct | fixed at creation | no one |
//! | Group | members add any user | users leave; admins and owners remove members below them |
//! | Open | users join; members add any user | as in a group |
//!
//! The rules of a channel may restrict who adds users. Banned users cannot join or be added.

use throng_wire::cause::Cause;
use throng_wire::event::{EventKind, Membership, Restriction};
use throng_wire::frame::{ChannelClass, Mark, Role};
use throng_wire::ids::{ChannelId, MemberNo, ServerTs, UserId};
use throng_wire::limits::{CHANNEL_WEBHOOKS_MAX, CREATE_MEMBERS_MAX, PROGRAMS_PER_PERSON_MAX};
use throng_wire::peer::Admission;

use super::consent::admission;
use super::members::{Added, Left};
use super::person::{check_addition, inherited};
use super::rights::{Operation, authorize};
use super::{Channel, Disk, MemberRecord};
use crate::entry::GroupLimits;
use crate::entry::{Change, Create, class_byte};
use crate::fatal::Fatal;
use crate::hash::Keyed;
use crate::limits::SILENT_REJOIN_MS;
use crate::outcome::Outcome;
use crate::sha256::Sha256;

impl Channel {
    /// Creates a channel, or refuses with the reason. `creator` is the user of the request, or the service.
    pub(crate) fn create(
        disk: Disk<'_>,
        (create, creator): (&Create, UserId),
        ts: ServerTs,
        limits: &GroupLimits,
        keyed: Keyed,
        shards: u32,
    ) -> Result<Result<(Self, Outcome), Cause>, Fatal> {
        if takes_kept_id(create.class, &create.channel) {
            return Ok(Err(Cause::KeptId));
        }
        if create.members.len() > CREATE_MEMBERS_MAX {
            return Ok(Err(Cause::FirstMembers));
        }
        if create.class == ChannelClass::Open && create.channel.is_encrypted() {
            return Ok(Err(Cause::OpenEncrypted)); // SPEC W-KEY-1
        }
        let members = first_members(create);
        if create.class == ChannelClass::Direct && !is_direct_pair(create, &members) {
            return Ok(Err(Cause::IdTaken));
        }
        if (!create.needs_consent && members.len() > limits.members_max(create.class))
            || members.iter().filter(|user| user.is_program()).count() > PROGRAMS_PER_PERSON_MAX
        {
            return Ok(Err(Cause::ChannelFull));
        }
        let content = content_of(create.class, &members);
        let Create { channel: id, tenant, class, .. } = *create;
        let mut channel = Self::empty(id, tenant, class, creator, content, keyed, shards);
        for (user, at) in members.iter().zip(0..) {
            let owner = at == 0 || create.class == ChannelClass::Direct;
            let role = if owner { Role::Owner } else { Role::Member };
            let admission =
                if create.needs_consent && at > 0 { Admission::Invited } else { Admission::Complete };
            let record = MemberRecord::new(channel.members.next_number(), *user, role);
            channel.add_member(disk, ts, record, (MemberNo(1), admission))?;
        }
        let outcome = channel.outcome(disk, MemberNo(1))?;
        Ok(Ok((channel, outcome)))
    }

    /// Handles CREATE for a channel that exists: an identical request gets the original answer, any other is a
    /// conflict. An identical request from a creator who has left is also a conflict, because it would not make them a
    /// member again (SPEC W-CH-1). An invited user who opens the direct channel accepts it.
    pub(crate) fn create_again(
        &mut self,
        disk: Disk<'_>,
        ts: ServerTs,
        limits: &GroupLimits,
        create: &Create,
    ) -> Result<Outcome, Fatal> {
        if takes_kept_id(create.class, &create.channel) {
            return Ok(Outcome::Refused(Cause::KeptId)); // as for a missing channel, so that strangers learn nothing
        }
        let members = first_members(create);
        let same = match create.class {
            // Either user may create it; the id identifies the pair.
            ChannelClass::Direct => self.class == create.class && is_direct_pair(create, &members),
            _ => {
                self.content == content_of(create.class, &members)
                    && self.user_of(disk, MemberNo(1))? == create.user
            }
        };
        // Another tenant learns only that the id is taken (SPEC W-TEN-1).
        let same = same && self.tenant == create.tenant;
        match self.members.find_present(disk, &create.user)?.filter(|_| same) {
            None => Ok(Outcome::Refused(Cause::IdTaken)),
            Some(member) if self.class == ChannelClass::Direct => self.join_again(disk, ts, limits, &member),
            Some(member) => self.outcome(disk, member.number),
        }
    }

    /// Applies JOIN. With `needs_consent`, another user is only invited.
    pub(crate) fn join(
        &mut self,
        disk: Disk<'_>,
        ts: ServerTs,
        limits: &GroupLimits,
        change: &Change,
        needs_consent: bool,
    ) -> Result<Outcome, Fatal> {
        let joins_open = self.class == ChannelClass::Open && change.actor == change.user;
        match joins_open || self.members.find_present(disk, &change.actor)?.is_some() {
            true => self.admit(disk, ts, limits, change, needs_consent),
            false => Ok(Outcome::Refused(Cause::NotMember)),
        }
    }

    /// Adds a user at the request of a member, or at the user's own if the caller has allowed that.
    pub(super) fn admit(
        &mut self,
        disk: Disk<'_>,
        ts: ServerTs,
        limits: &GroupLimits,
        change: &Change,
        needs_consent: bool,
    ) -> Result<Outcome, Fatal> {
        let now = self.time(ts);
        let joins_self = change.actor == change.user;
        let known = self.members.find(disk, &change.user)?;
        if let Some(member) = known.filter(MemberRecord::is_present) {
            // A repeated request is harmless.
            return if joins_self {
                self.join_again(disk, ts, limits, &member)
            } else {
                self.outcome(disk, member.number)
            };
        }
        if self.class == ChannelClass::Direct {
            return Ok(Outcome::Refused(Cause::Direct));
        }
        let others = self.members.of_same_person(disk, &change.user)?;
        let record =
            known.unwrap_or(MemberRecord::new(self.members.next_number(), change.user, Role::Member));
        let (role, restriction) = inherited(&record, &others, now);
        if matches!(restriction, Restriction::Banned(_))
            || known.is_some_and(|former| former.user.is_webhook())
        {
            // The user learns no more than any other user who is not a member.
            return Ok(Outcome::Refused(if joins_self { Cause::NotMember } else { Cause::Banned }));
        }
        if joins_self && known.is_some_and(|former| returns_too_soon(&former, now)) {
            return Ok(Outcome::Refused(Cause::ReturnsTooSoon));
        }
        let actor = if joins_self { None } else { self.members.find_present(disk, &change.actor)? };
        let operation = if known.is_some() { Operation::AddAgain } else { Operation::Add };
        let rules = self.rules_for_adding(&record);
        if let Some(actor) = &actor
            && let Err(cause) = authorize(self.role_of(actor, now), &rules, self.is_held, operation)
        {
            return Ok(Outcome::Refused(cause));
        }
        let admission =
            if joins_self { Admission::Complete } else { admission(known.as_ref(), needs_consent) };
        if let Err(cause) = check_addition(actor.as_ref(), change.user, &others) {
            return Ok(Outcome::Refused(cause));
        }
        if !self.has_room(limits, actor.as_ref(), known.is_some(), admission) {
            return Ok(Outcome::Refused(Cause::ChannelFull));
        }
        if let Some(actor) = &actor {
            self.accept_implicitly(disk, ts, actor)?;
            if !actor.is_proven() && (actor.user.is_program() || actor.user.person() == change.user.person())
            {
                // Sanctions must find this member, however many ids it adds.
                self.members.change(disk, actor.number, |record| record.added.is_accepted = true)?;
            }
        }
        self.add_member(disk, ts, record, (actor.unwrap_or(record).number, admission))?;
        if role < record.role || restriction.until() > record.restriction.until() {
            self.set_standing(disk, ts, (record.number, record.number), (role, restriction))?;
        }
        self.find_owner(disk, ts, false)?;
        self.outcome(disk, record.number)
    }

    /// Applies LEAVE.
    pub(crate) fn leave(&mut self, disk: Disk<'_>, ts: ServerTs, change: &Change) -> Result<Outcome, Fatal> {
        let leaves_self = change.actor == change.user;
        let known = self.members.find(disk, &change.user)?;
        if let Some(former) = known.filter(|record| leaves_self && !record.is_present()) {
            return self.outcome(disk, former.number); // a repeated request is harmless
        }
        let Some(actor) = self.members.find_present(disk, &change.actor)? else {
            return Ok(Outcome::Refused(Cause::NotMember));
        };
        if self.class == ChannelClass::Direct {
            return Ok(Outcome::Refused(Cause::Direct));
        }
        let role = known.map_or(Role::Reader, |record| record.role);
        let own = self.role_of(&actor, self.time(ts));
        let operation = Operation::Restrict(role);
        if !leaves_self && let Err(cause) = authorize(own, &self.rules(), self.is_held, operation) {
            return Ok(Outcome::Refused(cause));
        }
        let Some(member) = known else {
            return Ok(Outcome::Refused(Cause::NeverMember));
        };
        if member.is_present() {
            self.remove_member(disk, ts, member.number, actor.number)?;
        }
        if !leaves_self {
            self.remove_bots(disk, ts, &actor, &member)?;
        }
        self.outcome(disk, member.number)
    }

    /// Adds a new user or a former member. Leaving has ended the rights of admins and owners, but a reader remains a
    /// reader, and a mute continues.
    pub(super) fn add_member(
        &mut self,
        disk: Disk<'_>,
        ts: ServerTs,
        mut record: MemberRecord,
        (by, admission): (MemberNo, Admission),
    ) -> Result<(), Fatal> {
        let MemberRecord { user, number: member, .. } = record;
        let seq = self.append_own(ts, EventKind::JOINED, by, Membership { user, member }.encode());
        let mark = Mark { seq, messages: self.messages };
        let at = self.time(ts);
        let floor = self.floor_after_joining(&record, seq);
        let join = |record: &mut MemberRecord| {
            let is_accepted = user.is_program() && record.is_proven(); // its owner could otherwise hide it from sanctions
            record.added = Added { by, mark, at, admission, is_accepted };
            record.left = None;
            record.floor = floor;
            if matches!(record.restriction, Restriction::Banned(_)) {
                record.restriction = Restriction::None; // it has ended
            }
        };
        if record.is_present() {
            join(&mut record);
            self.members.add(disk, record)?;
        } else {
            self.members.change(disk, member, join)?;
        }
        self.require_commit(member, false);
        Ok(())
    }

    pub(super) fn remove_member(
        &mut self,
        disk: Disk<'_>,
        ts: ServerTs,
        member: MemberNo,
        actor: MemberNo,
    ) -> Result<(), Fatal> {
        let MemberRecord { user, role, left, .. } = self.members.given(disk, member)?;
        assert_eq!(left, None, "only a present member leaves");
        let seq = self.append_own(ts, EventKind::LEFT, actor, Membership { user, member }.encode());
        let left = Some(Left { seq, messages: self.messages, is_voluntary: member == actor });
        self.members
            .change(disk, member, |record| (record.left, record.role) = (left, role.min(Role::Member)))?;
        self.require_commit(member, true);
        self.find_owner(disk, ts, role == Role::Owner)
    }

    /// Gives a channel without an owner a new one (SPEC W-CH-9), unless a backend has created it. Anyone can join an open
    /// channel, so a user who comes after its owner has left inherits it only if no one else is there.
    pub(super) fn find_owner(
        &mut self,
        disk: Disk<'_>,
        ts: ServerTs,
        has_owner_left: bool,
    ) -> Result<(), Fatal> {
        if self.members.owners() == 0
            && !self.is_closed()
            && self.creator != UserId::SERVICE
            && !self.is_importing()
            && (has_owner_left || self.class != ChannelClass::Open || self.has_one_person(disk)?)
            && let Some(heir) = self.members.heir(disk, self.time(ts))?
        {
            self.set_standing(disk, ts, (heir, heir), (Role::Owner, Restriction::None))?;
        }
        Ok(())
    }

    /// Whether all members who have accepted, except one, are incoming webhooks.
    fn has_one_person(&self, disk: Disk<'_>) -> Result<bool, Fatal> {
        if !(2..=1 + CHANNEL_WEBHOOKS_MAX).contains(&self.members.accepted()) {
            return Ok(self.members.accepted() == 1);
        }
        let first = self.members.present_after(disk, MemberNo(0), 1 + CHANNEL_WEBHOOKS_MAX)?;
        let webhooks = self
            .members
            .all_given(disk, &first)?
            .iter()
            .filter(|it| it.user.is_webhook() && !it.is_invited())
            .count();
        Ok(self.members.accepted() == 1 + webhooks)
    }

    pub(super) fn outcome(&self, disk: Disk<'_>, member: MemberNo) -> Result<Outcome, Fatal> {
        Ok(Outcome::Channel { class: self.class, head: self.visible(disk, member)?.head, member })
    }
}

/// Whether a user who may not write would otherwise fill the channel with joins and leaves (SPEC W-MOD-7).
fn returns_too_soon(record: &MemberRecord, now: ServerTs) -> bool {
    let has_joined_alone = record.added.by == record.number;
    record.silent_until() > now && has_joined_alone && now.0.abs_diff(record.added.at.0) < SILENT_REJOIN_MS
}

/// The creator, then the listed members without duplicates.
fn first_members(create: &Create) -> Vec<UserId> {
    let mut members = vec![create.user];
    for user in &create.members {
        if !members.contains(user) {
            members.push(*user);
        }
    }
    members
}

/// Whether a CREATE uses an id that is reserved for direct channels (SPEC W-CH-6), or creates a direct channel under an
/// id without the reserved bit, which cannot be the id of a pair.
pub(crate) fn takes_kept_id(class: ChannelClass, channel: &ChannelId) -> bool {
    class != ChannelClass::Direct && channel.is_direct()
}

fn is_direct_pair(create: &Create, members: &[UserId]) -> bool {
    match *members {
        [one @ other] | [one, other] => {
            ChannelId::of_pair(create.tenant, one, other).contains(&create.channel)
        }
        _ => false,
    }
}

/// A fingerprint of a CREATE request. It does not depend on the order of the member list.
fn content_of(class: ChannelClass, members: &[UserId]) -> u64 {
    let mut sorted = members.to_vec();
    sorted.sort_unstable();
    let mut sha = Sha256::new();
    sha.update(&[class_byte(class)]);
    sorted.iter().for_each(|user| sha.update(&user.0));
    u64::from_be_bytes(sha.finish())
}
