//! Events, the elements of a channel's sequence.

use bytes::Bytes;

use crate::attributes::{Attributes, AttributesError};
use crate::ids::{ClientMsgId, DeviceId, MemberNo, Seq, ServerTs, UserId};
use crate::role::Role;

/// The kind of an event. Servers and clients pass on unknown kinds unchanged (SPEC W-EV-2). The default is a message.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct EventKind(pub u8);

impl EventKind {
    /// A message; clients define the format of its body.
    pub const MESSAGE: Self = Self(0);
    /// A member joined; the body is [`Membership`].
    pub const JOINED: Self = Self(1);
    /// A member left or was removed; the body is [`Membership`]. The member can read nothing after this event (C7).
    pub const LEFT: Self = Self(2);
    /// An edit of an earlier message, the target; the body replaces that of the message.
    pub const EDIT: Self = Self(3);
    /// A deletion of an earlier message, the target.
    pub const DELETE: Self = Self(4);
    /// A reaction to an earlier message, the target; the body is [`crate::Reaction`].
    pub const REACTION: Self = Self(5);

    /// Settings of the channel changed; the body lists them in the form of [`crate::Setting::write_all`].
    pub const SETTINGS: Self = Self(6);
    /// The role of a member changed, or a user was muted or banned; the body is [`Standing`].
    pub const ROLE: Self = Self(7);
    /// A message, the target, was pinned or unpinned; the body is one byte, 1 or 0.
    pub const PIN: Self = Self(8);
    /// Someone joined or left a call, or it ended; the body is [`crate::frame::CallUpdate`].
    pub const CALL: Self = Self(9);
    /// An invited member accepted the invitation; the body is [`Membership`].
    pub const ACCEPTED: Self = Self(10);
    /// An owner deleted the channel; the body is empty. No one can read earlier events.
    pub const CLOSED: Self = Self(11);
    /// A commit has begun a key epoch; the body is its number, a varint.
    pub const COMMIT: Self = Self(12);
    /// The sender has enrolled or lost a device, so the channel needs a commit; the body is empty.
    pub const DEVICES: Self = Self(13);
    /// A device asks for the keys of messages that it has missed, or passes such keys on (SPEC W-KEY-17).
    pub const RELAY: Self = Self(14);
}

impl Event {
    /// Whether the event counts as a message of its channel (SPEC W-EV-3). Edits, reactions, membership changes and replies
    /// that are only in their thread have sequence numbers too, but do not count.
    pub fn counts_as_message(&self) -> bool {
        self.kind == EventKind::MESSAGE && !self.attributes.as_ref().is_only_in_thread()
    }

    /// Whether pages of messages leave the event out, because the message that it is about has its effect (SPEC W-HIST-2).
    pub fn is_omitted_from_history(&self) -> bool {
        match self.kind {
            EventKind::EDIT | EventKind::REACTION => true,
            EventKind::MESSAGE => !self.counts_as_message(),
            _ => false,
        }
    }
}

/// The client's identification of a send. Only the sender's own devices receive it, to match the event with the send.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Origin {
    /// The sending device.
    pub device: DeviceId,
    /// The id that the device gave the send.
    pub client_msg_id: ClientMsgId,
}

/// The content of an event, as sent by a client. Create a message from a body alone with `into()`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Content {
    /// The kind of event: a message, or a change of one.
    pub kind: EventKind,
    /// The part that servers may read.
    pub attributes: Attributes,
    /// The rest; opaque for messages.
    pub body: Bytes,
}

impl Content {
    /// A message that causes no push notification. It counts as unread like any other.
    ///
    /// # Errors
    /// [`AttributesError`] if the attributes become too long, or are silent already.
    pub fn silent(content: impl Into<Self>) -> Result<Self, AttributesError> {
        let content = content.into();
        Ok(Self { attributes: content.attributes.with_silent()?, ..content })
    }

    /// An edit that gives the message `target` a new body. The message keeps its attributes.
    pub fn edit(target: Seq, body: impl Into<Bytes>) -> Self {
        Self { kind: EventKind::EDIT, attributes: target_alone(target), body: body.into() }
    }

    /// Like [`Self::edit`], and adds mentions of members to the message (SPEC W-CHG-9).
    ///
    /// # Errors
    /// [`AttributesError`] if there are far too many.
    pub fn edit_with_mentions(
        target: Seq,
        body: impl Into<Bytes>,
        members: &[MemberNo],
    ) -> Result<Self, AttributesError> {
        let edit = Self::edit(target, body);
        Ok(Self { attributes: edit.attributes.with_mentions(members)?, ..edit })
    }

    /// The deletion of the message `target`.
    pub fn deletion(target: Seq) -> Self {
        Self { kind: EventKind::DELETE, attributes: target_alone(target), body: Bytes::new() }
    }

    /// Pins the message `target`, or unpins it.
    pub fn pin(target: Seq, is_pinned: bool) -> Self {
        let body = Bytes::from_static(if is_pinned { &[1] } else { &[0] });
        Self { kind: EventKind::PIN, attributes: target_alone(target), body }
    }

    /// Total length of attributes and body in bytes.
    pub fn len(&self) -> usize {
        self.attributes.as_ref().as_bytes().len() + self.body.len()
    }

    /// Whether both attributes and body are empty.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }
}

impl<T: Into<Bytes>> From<T> for Content {
    fn from(body: T) -> Self {
        Self { body: body.into(), ..Self::default() }
    }
}

pub(crate) fn target_alone(target: Seq) -> Attributes {
    Attributes::NONE.with_target(target).expect("a number is short")
}

/// One event of a channel.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    /// Position in the channel.
    pub seq: Seq,
    pub kind: EventKind,
    /// Member number of the sender or, for membership changes, of the acting member.
    pub sender: MemberNo,
    /// Time stamp of the shard.
    pub ts: ServerTs,
    /// The client's identification of the send. Present only in storage and on the sender's own devices.
    pub origin: Option<Origin>,
    /// The part of the content that servers may read.
    pub attributes: Attributes,
    /// The content; opaque for messages.
    pub body: Bytes,
}

impl Event {
    /// Total length of attributes and body in bytes.
    pub fn content_len(&self) -> usize {
        self.attributes.as_ref().as_bytes().len() + self.body.len()
    }
}

/// Body of [`EventKind::JOINED`], [`EventKind::LEFT`] and [`EventKind::ACCEPTED`]: user id (16 bytes), member number
/// (u32, big-endian).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Membership {
    /// The user who joined or left.
    pub user: UserId,
    pub member: MemberNo,
}

impl Membership {
    /// Size of the body in bytes.
    pub const LEN: usize = 20;

    /// Encodes the event body.
    pub fn encode(&self) -> Bytes {
        let mut body = [0u8; Self::LEN];
        body[..16].copy_from_slice(&self.user.0);
        body[16..].copy_from_slice(&self.member.0.to_be_bytes());
        Bytes::copy_from_slice(&body)
    }

    /// Decodes an event body; `None` if it is not exactly 20 bytes long.
    pub fn decode(body: &[u8]) -> Option<Self> {
        let body: &[u8; Self::LEN] = body.try_into().ok()?;
        let (user, member) = body.split_at(16);
        Some(Self {
            user: UserId(user.try_into().ok()?),
            member: MemberNo(u32::from_be_bytes(member.try_into().ok()?)),
        })
    }
}

/// A restriction of a member: a mute or a ban.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Restriction {
    /// Nothing.
    #[default]
    None,
    /// The member has only the rights of a reader until this time.
    Muted(ServerTs),
    /// The user cannot join or be added until this time.
    Banned(ServerTs),
}

impl Restriction {
    /// The number on the wire.
    pub fn number(self) -> u8 {
        match self {
            Self::None => 0,
            Self::Muted(_) => 1,
            Self::Banned(_) => 2,
        }
    }

    /// The restriction with this number. Those of later versions count as none.
    pub fn from_number(number: u8, until: ServerTs) -> Self {
        match number {
            1 => Self::Muted(until),
            2 => Self::Banned(until),
            _ => Self::None,
        }
    }

    /// The time at which it ends; 0 for none.
    pub fn until(self) -> ServerTs {
        match self {
            Self::None => ServerTs(0),
            Self::Muted(until) | Self::Banned(until) => until,
        }
    }
}

/// Body of [`EventKind::ROLE`]: a membership, then role (u8), restriction (u8) and its end (u48).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Standing {
    pub member: Membership,
    /// The member's role from now on.
    pub role: Role,
    /// The mute or ban of the member from now on.
    pub restriction: Restriction,
}

impl Standing {
    /// Size of the body in bytes.
    pub const LEN: usize = Membership::LEN + 8;

    /// Encodes the event body.
    pub fn encode(&self) -> Bytes {
        let mut body = [0u8; Self::LEN];
        body[..Membership::LEN].copy_from_slice(&self.member.encode());
        body[20] = self.role.number();
        body[21] = self.restriction.number();
        body[22..].copy_from_slice(&self.restriction.until().0.min(ServerTs::MAX.0).to_be_bytes()[2..]);
        Bytes::copy_from_slice(&body)
    }

    /// Decodes an event body; `None` if it is shorter than 28 bytes. Later versions may add fields.
    pub fn decode(body: &[u8]) -> Option<Self> {
        let (member, &[role, restriction, ref until @ ..]) = body.get(..Self::LEN)?.split_at(Membership::LEN)
        else {
            return None;
        };
        let until = until.iter().fold(0, |value, &byte| value << 8 | u64::from(byte));
        Some(Self {
            member: Membership::decode(member)?,
            role: Role::from_number(role).unwrap_or(Role::Reader), // SPEC W-MEM-2
            restriction: Restriction::from_number(restriction, ServerTs(until)),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn standings_round_trip_and_unknown_values_grant_nothing() {
        // SPEC W-MEM-2, W-MOD-5
        let member = Membership { user: UserId([7; 16]), member: MemberNo(3) };
        for restriction in
            [Restriction::None, Restriction::Muted(ServerTs(9)), Restriction::Banned(ServerTs::MAX)]
        {
            let standing = Standing { member, role: Role::Admin, restriction };
            assert_eq!(Standing::decode(&standing.encode()), Some(standing));
        }
        let mut body =
            Standing { member, role: Role::Owner, restriction: Restriction::None }.encode().to_vec();
        assert_eq!(Standing::decode(&body[1..]), None);
        body[20] = 99;
        assert_eq!(Standing::decode(&body).map(|standing| standing.role), Some(Role::Reader));
    }
}
