//! Applies CREATE, JOIN and LEAVE. Every membership change is an event of the channel.
//!
//! | class | who can add | who can remove |
//! |---|---|---|
//! | Direct | fixed at creation | no one |
//! | Group | members add any user | users leave; admins and owners remove members below them |
//! | Open | users join; members add any user | as in a group |
//!
//! The rules of a channel may restrict who adds users. Banned users cannot join or be added.

use sha2::{Digest, Sha256};
use throng_wire::code::Code;
use throng_wire::event::{EventKind, Membership};
use throng_wire::frame::{ChannelClass, Mark, Role};
use throng_wire::ids::{ChannelId, MemberNo, Seq, ServerTs, UserId};
use throng_wire::limits::CREATE_MEMBERS_MAX;
use throng_wire::peer::Admission;

use super::members::{Added, Left};
use super::rights::{Operation, authorize};
use super::{Channel, MemberRecord};
use crate::entry::GroupLimits;
use crate::entry::{Change, Create, class_byte};
use crate::hash::Keyed;
use crate::limits::SILENT_REJOIN_MS;
use crate::outcome::Outcome;

impl Channel {
    /// Creates a channel, or refuses with the reason.
    pub(crate) fn create(
        create: &Create,
        ts: ServerTs,
        limits: &GroupLimits,
        keyed: Keyed,
        shards: u32,
    ) -> Result<(Self, Outcome), Code> {
        if create.members.len() > CREATE_MEMBERS_MAX || takes_kept_id(create.class, &create.channel) {
            return Err(Code::LIMIT);
        }
        let members = first_members(create);
        if create.class == ChannelClass::Direct && !is_direct_pair(create, &members) {
            return Err(Code::CONFLICT);
        }
        if !create.needs_consent && members.len() > limits.members_max(create.class) {
            return Err(Code::LIMIT);
        }
        let content = content_of(create.class, &members);
        let Create { channel: id, tenant, user, class, .. } = *create;
        let mut channel = Self::empty(id, tenant, class, user, content, keyed, shards);
        for (user, at) in members.iter().zip(0..) {
            let owner = at == 0 || create.class == ChannelClass::Direct;
            let role = if owner { Role::Owner } else { Role::Member };
            let admission =
                if create.needs_consent && at > 0 { Admission::Invited } else { Admission::Complete };
            channel.add_member(ts, MemberRecord::new(*user, role), (MemberNo(1), admission));
        }
        let outcome = channel.outcome(MemberNo(1));
        Ok((channel, outcome))
    }

    /// Handles CREATE for a channel that exists: an identical request gets the original answer, any other is a
    /// conflict. An identical request from a creator who has left is also a conflict, because it would not make them a
    /// member again (SPEC W-CH-1). An invited user who opens the direct channel accepts it.
    pub(crate) fn create_again(&mut self, ts: ServerTs, limits: &GroupLimits, create: &Create) -> Outcome {
        if takes_kept_id(create.class, &create.channel) {
            return Outcome::Refused(Code::LIMIT); // as for a missing channel, so that strangers learn nothing
        }
        let members = first_members(create);
        let same = match create.class {
            // Either user may create it; the id identifies the pair.
            ChannelClass::Direct => self.class == create.class && is_direct_pair(create, &members),
            _ => self.creator == create.user && self.content == content_of(create.class, &members),
        };
        // Another tenant learns only that the id is taken (SPEC W-TEN-1).
        let same = same && self.tenant == create.tenant;
        let number = self.present_number(&create.user).filter(|_| same);
        match number {
            None => Outcome::Refused(Code::CONFLICT),
            Some(number) if self.class == ChannelClass::Direct => self.join_again(ts, limits, number),
            Some(number) => self.outcome(number),
        }
    }

    /// Applies JOIN. With `needs_consent`, another user is only invited.
    pub(crate) fn join(
        &mut self,
        ts: ServerTs,
        limits: &GroupLimits,
        change: &Change,
        needs_consent: bool,
    ) -> Outcome {
        let joins_open = self.class == ChannelClass::Open && change.actor == change.user;
        match joins_open || self.present_number(&change.actor).is_some() {
            true => self.admit(ts, limits, change, needs_consent),
            false => Outcome::Refused(Code::NOT_FOUND),
        }
    }

    /// Adds a user at the request of a member, or at the user's own if the caller has allowed that.
    pub(super) fn admit(
        &mut self,
        ts: ServerTs,
        limits: &GroupLimits,
        change: &Change,
        needs_consent: bool,
    ) -> Outcome {
        let (now, joins_self) = (self.time(ts), change.actor == change.user);
        let actor = self.present_number(&change.actor);
        let number = self.members.number_of(&change.user);
        if let Some(number) = number.filter(|&number| self.members.given(number).is_present()) {
            // A repeated request is harmless.
            return if joins_self { self.join_again(ts, limits, number) } else { self.outcome(number) };
        }
        if self.class == ChannelClass::Direct {
            return Outcome::Refused(Code::UNSUPPORTED);
        }
        if number.is_some_and(|number| self.is_banned(number, now)) {
            // The user learns no more than any other user who is not a member.
            return Outcome::Refused(if joins_self { Code::NOT_FOUND } else { Code::FORBIDDEN });
        }
        if joins_self && number.is_some_and(|number| self.returns_too_soon(number, now)) {
            return Outcome::Refused(Code::LIMIT);
        }
        let operation = if number.is_some() { Operation::AddAgain } else { Operation::Add };
        if let Some(actor) = actor
            && let Err(code) = authorize(self.role_of(actor, now), &self.rules(), self.is_held, operation)
        {
            return Outcome::Refused(code);
        }
        let admission = if joins_self { Admission::Complete } else { self.admission(number, needs_consent) };
        if !self.has_room(limits, actor, number, admission) {
            return Outcome::Refused(Code::LIMIT);
        }
        if let Some(actor) = actor {
            self.accept_implicitly(ts, actor);
        }
        let number = match number {
            Some(number) => self.readmit_member(ts, number, (actor.unwrap_or(number), admission)),
            None => {
                let own = MemberNo(self.members.ever() as u32 + 1);
                self.add_member(
                    ts,
                    MemberRecord::new(change.user, Role::Member),
                    (actor.unwrap_or(own), admission),
                )
            }
        };
        self.outcome(number)
    }

    /// Whether a user who may not write would otherwise fill the channel with joins and leaves (SPEC W-MOD-7).
    fn returns_too_soon(&self, number: MemberNo, now: ServerTs) -> bool {
        let record = self.members.given(number);
        let has_joined_alone = record.added.by == number;
        record.silent_until() > now
            && has_joined_alone
            && now.0 < record.added.at.0.saturating_add(SILENT_REJOIN_MS)
    }

    /// Applies LEAVE.
    pub(crate) fn leave(&mut self, ts: ServerTs, change: &Change) -> Outcome {
        let leaves_self = change.actor == change.user;
        let number = self.members.number_of(&change.user);
        let is_gone = number.is_some_and(|number| !self.members.given(number).is_present());
        if let Some(number) = number.filter(|_| leaves_self && is_gone) {
            return self.outcome(number); // a repeated request is harmless
        }
        let Some(actor) = self.present_number(&change.actor) else {
            return Outcome::Refused(Code::NOT_FOUND);
        };
        if self.class == ChannelClass::Direct {
            return Outcome::Refused(Code::UNSUPPORTED);
        }
        let role = number.map_or(Role::Reader, |number| self.members.given(number).role);
        let (own, operation) = (self.role_of(actor, self.time(ts)), Operation::Restrict(role));
        if !leaves_self && let Err(code) = authorize(own, &self.rules(), self.is_held, operation) {
            return Outcome::Refused(code);
        }
        let Some(number) = number else {
            return Outcome::Refused(Code::NOT_FOUND);
        };
        if !is_gone {
            self.remove_member(ts, number, actor);
        }
        self.outcome(number)
    }

    fn add_member(&mut self, ts: ServerTs, record: MemberRecord, how: (MemberNo, Admission)) -> MemberNo {
        let number = self.members.add(record);
        self.joined(ts, number, how);
        number
    }

    fn readmit_member(&mut self, ts: ServerTs, number: MemberNo, how: (MemberNo, Admission)) -> MemberNo {
        self.members.rejoin(number);
        self.joined(ts, number, how);
        number
    }

    fn joined(&mut self, ts: ServerTs, member: MemberNo, (actor, admission): (MemberNo, Admission)) {
        let user = self.user_of(member);
        self.add_dest(&user);
        self.member_changed(member);
        let seq = self.append_own(ts, EventKind::JOINED, actor, Membership { user, member }.encode());
        let mark = Mark { seq, messages: self.messages };
        self.members
            .set_added(member, Added { by: actor, mark, at: self.time(ts), admission, is_accepted: false });
        self.members.set_floor(member, if self.rules().hides_history { seq } else { Seq(0) });
        self.find_owner(ts, false);
    }

    pub(super) fn remove_member(&mut self, ts: ServerTs, member: MemberNo, actor: MemberNo) {
        let MemberRecord { user, role, .. } = *self.members.given(member);
        let seq = self.append_own(ts, EventKind::LEFT, actor, Membership { user, member }.encode());
        self.members.leave(member, Left { seq, messages: self.messages, is_voluntary: member == actor });
        self.remove_dest(&user);
        self.member_changed(member);
        self.find_owner(ts, role == Role::Owner);
    }

    /// Gives a channel without an owner a new one (SPEC W-CH-9). Anyone can join an open channel, so a user who comes after
    /// its owner has left inherits it only if no one else is there.
    pub(super) fn find_owner(&mut self, ts: ServerTs, has_owner_left: bool) {
        let is_possible = has_owner_left || self.class != ChannelClass::Open || self.members.accepted() == 1;
        if is_possible
            && !self.is_closed()
            && let Some(heir) = self.members.succeed_owner(self.time(ts))
        {
            self.standing_changed(ts, heir, heir);
        }
    }

    /// The number of a user who is a member.
    pub(crate) fn present_number(&self, user: &UserId) -> Option<MemberNo> {
        self.members.number_of(user).filter(|&number| self.members.given(number).is_present())
    }

    /// Marks a member's row as changed.
    pub(super) fn member_changed(&mut self, number: MemberNo) {
        if self.dirty_members.last() != Some(&number) {
            self.dirty_members.push(number);
        }
    }

    pub(super) fn outcome(&self, member: MemberNo) -> Outcome {
        Outcome::Channel { class: self.class, head: self.visible_head(member), member }
    }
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
    let id = match *members {
        [own] => ChannelId::direct_in(create.tenant, own, own),
        [one, other] => ChannelId::direct_in(create.tenant, one, other),
        _ => return false,
    };
    create.channel == id
}

/// A fingerprint of a CREATE request. It does not depend on the order of the member list.
fn content_of(class: ChannelClass, members: &[UserId]) -> u64 {
    let mut sorted = members.to_vec();
    sorted.sort_unstable();
    let mut sha = Sha256::new().chain_update([class_byte(class)]);
    sorted.iter().for_each(|user| sha.update(user.0));
    u64::from_be_bytes(sha.finalize()[..8].try_into().expect("32 bytes hold 8"))
}
