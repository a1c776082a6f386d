//! Changes of messages: what a send asks for, and what a PAGE tells about messages that were changed.

use bytes::{BufMut, Bytes, BytesMut};

use crate::attributes::{AttributesRef, TARGET};
use crate::cause::Cause;
use crate::emoji::is_emoji;
use crate::event::{Content, EventKind, target_alone};
use crate::ids::{ChannelId, Seq};
use crate::kinds::Carries;
use crate::limits::EMOJI_MAX;
use crate::mls;

/// The action that a send requests. All actions except [`Action::Message`] are about an earlier message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action<'a> {
    /// Add a message.
    Message,
    /// Replace the body of a message.
    Edit {
        /// The message.
        target: Seq,
    },
    /// Erase a message.
    Delete {
        /// The message.
        target: Seq,
    },
    /// Add or remove a reaction.
    React {
        /// The message.
        target: Seq,
        reaction: Reaction<'a>,
    },
    /// React in an encrypted channel, where only clients know how.
    ReactEncrypted {
        /// The message.
        target: Seq,
    },
    /// Pin or unpin a message.
    Pin {
        /// The message.
        target: Seq,
        /// Whether to pin it.
        is_pinned: bool,
    },
}

impl<'a> Action<'a> {
    /// Like [`Self::read`], but refuses plaintext if the channel is encrypted (SPEC W-KEY-3).
    ///
    /// # Errors
    /// Why a server refuses the send.
    pub fn read_in(
        channel: &ChannelId,
        kind: EventKind,
        attributes: AttributesRef<'a>,
        body: &'a [u8],
    ) -> Result<Self, Cause> {
        if !channel.is_encrypted() || matches!(kind, EventKind::DELETE | EventKind::PIN) {
            return Self::read(kind, attributes, body);
        }
        if mls::key_epoch_of(channel, body).is_none() || !mls::are_bare(attributes) {
            return Err(Cause::Plaintext);
        }
        // Apart from its body, a reaction has the form of a deletion.
        match Self::read(if kind == EventKind::REACTION { EventKind::DELETE } else { kind }, attributes, &[])?
        {
            Self::Delete { target } => Ok(Self::ReactEncrypted { target }),
            action => Ok(action),
        }
    }

    /// Reads the content of a send. This is all that can be checked without knowing the channel.
    ///
    /// # Errors
    /// Why a server refuses the send (SPEC W-PUB-9, W-KIND-1, W-ATT-5, W-CHG-1, W-CHG-8).
    pub fn read(kind: EventKind, attributes: AttributesRef<'a>, body: &'a [u8]) -> Result<Self, Cause> {
        if kind == EventKind::MESSAGE && attributes.is_empty() {
            return Ok(Self::Message); // almost every send
        }
        let rules = kind.rules().filter(|rules| rules.carries != Carries::Nothing).ok_or(Cause::Kind)?;
        if attributes.get(TARGET).is_some() == (kind == EventKind::MESSAGE) {
            return Err(Cause::Target);
        }
        if !rules.accepts(attributes) {
            return Err(Cause::Kind);
        }
        attributes.check_values()?;
        match (kind, attributes.target()) {
            (EventKind::MESSAGE, None) => Ok(Self::Message),
            (EventKind::EDIT, Some(target)) => Ok(Self::Edit { target }),
            (EventKind::DELETE, Some(target)) if body.is_empty() => Ok(Self::Delete { target }),
            (EventKind::REACTION, Some(target)) => {
                Ok(Self::React { target, reaction: Reaction::decode(body)? })
            }
            (EventKind::PIN, Some(target)) if matches!(body, [0 | 1]) => {
                Ok(Self::Pin { target, is_pinned: body == [1] })
            }
            _ => Err(Cause::Kind),
        }
    }
}

/// The body of an [`EventKind::REACTION`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reaction<'a> {
    /// Whether the emoji is added, and not removed.
    pub is_added: bool,
    /// One emoji, in any spelling ([`crate::emoji`]).
    pub emoji: &'a str,
}

impl<'a> Reaction<'a> {
    /// Encodes the event body.
    pub fn encode(&self) -> Bytes {
        let mut body = BytesMut::with_capacity(1 + self.emoji.len());
        body.put_u8(u8::from(self.is_added));
        body.put_slice(self.emoji.as_bytes());
        body.freeze()
    }

    /// Decodes an event body.
    ///
    /// # Errors
    /// Why a server refuses the send (SPEC W-CHG-1, W-CHG-8).
    pub fn decode(body: &'a [u8]) -> Result<Self, Cause> {
        let (is_added, emoji) = match body {
            [added @ (0 | 1), emoji @ ..] if !emoji.is_empty() => (*added == 1, emoji),
            _ => return Err(Cause::Kind),
        };
        let emoji = core::str::from_utf8(emoji).map_err(|_| Cause::Kind)?;
        if emoji.len() > EMOJI_MAX || !is_emoji(emoji) {
            return Err(Cause::Emoji);
        }
        Ok(Self { is_added, emoji })
    }
}

impl Content {
    /// A reaction to the message `target`.
    pub fn reaction(target: Seq, reaction: Reaction<'_>) -> Self {
        Self { kind: EventKind::REACTION, attributes: target_alone(target), body: reaction.encode() }
    }
}

/// Where the content of an event in a PAGE comes from.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ContentState {
    /// From the event itself.
    #[default]
    Sent,
    /// From an edit. If the page shows events as they were sent, the body is empty: the edit has erased it.
    Edited,
    /// The content is erased: the message was deleted, or the edit replaced by a later one.
    Erased,
}

impl ContentState {
    /// The number on the wire.
    pub(crate) fn number(self) -> u8 {
        match self {
            Self::Sent => 0,
            Self::Edited => 1,
            Self::Erased => 2,
        }
    }

    /// The state with this number.
    pub(crate) fn from_number(number: u8) -> Option<Self> {
        match number {
            0 => Some(Self::Sent),
            1 => Some(Self::Edited),
            2 => Some(Self::Erased),
            _ => None,
        }
    }
}

/// What later events have changed in an event of a PAGE (SPEC W-FETCH-6, W-FETCH-7).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EventChange {
    /// The changed event.
    pub seq: Seq,
    /// Where its content comes from.
    pub state: ContentState,
    /// The newest edit, or the deletion; 0 if the content is as sent, or the page shows events as they were sent.
    pub by: Seq,
    /// How many messages the thread has that begins with this one; 0 if the page shows events as they were sent.
    pub replies: u32,
    /// The reactions, at most [`crate::limits::MESSAGE_EMOJI_MAX`]. Empty if the page shows events as they were sent.
    pub reactions: Vec<ReactionCount>,
}

impl EventChange {
    /// An upper bound for the length in a PAGE, bytes.
    pub fn len_max(&self) -> usize {
        8 + 1
            + 8
            + 8
            + 1
            + self.reactions.iter().map(|reaction| 2 + reaction.emoji.len() + 8 + 1).sum::<usize>()
    }

    /// Whether the changes are about events from `first` to `last`, in rising order (SPEC W-FETCH-8).
    pub(crate) fn are_of(changes: &[Self], first: Seq, last: Seq) -> bool {
        changes.is_sorted_by(|before, after| before.seq < after.seq)
            && changes.iter().all(|change| (first..=last).contains(&change.seq))
    }

    /// Whether the changes are about these events, in the same order.
    pub(crate) fn follow(changes: &[Self], mut events: impl Iterator<Item = Seq>) -> bool {
        changes.iter().all(|change| events.any(|seq| seq == change.seq))
    }
}

/// How many members have reacted to a message with one emoji.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReactionCount {
    /// The emoji in the spelling of its first use, 1 to [`EMOJI_MAX`] bytes.
    pub emoji: Box<str>,
    /// Number of members, at least 1.
    pub count: u32,
    /// Whether the reader is one of them.
    pub is_own: bool,
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::attributes::{Attributes, MENTIONS, REPLY_TO, THREAD};

    fn read(kind: EventKind, ids: &[u16], body: &[u8]) -> Result<Seq, Cause> {
        let attributes = Attributes::new(ids.iter().map(|&id| (id, &[7][..]))).expect("short");
        Ok(match Action::read(kind, attributes.as_ref(), body)? {
            Action::Message => Seq(0),
            Action::Edit { target } | Action::Delete { target } | Action::ReactEncrypted { target } => target,
            Action::React { target, .. } | Action::Pin { target, .. } => target,
        })
    }

    #[test]
    fn the_kind_decides_which_attributes_and_body_a_send_has() {
        // SPEC W-CHG-1, W-PUB-9
        let like = Reaction { is_added: true, emoji: "👍" }.encode();
        assert_eq!(read(EventKind::MESSAGE, &[REPLY_TO, 64], b"x"), Ok(Seq(0)));
        assert_eq!(read(EventKind::EDIT, &[TARGET], b"x"), Ok(Seq(7)));
        assert_eq!(read(EventKind::DELETE, &[TARGET], b""), Ok(Seq(7)));
        assert_eq!(read(EventKind::REACTION, &[TARGET], &like), Ok(Seq(7)));
        assert_eq!(read(EventKind::MESSAGE, &[THREAD, REPLY_TO], b"x"), Ok(Seq(0)));
        assert_eq!(read(EventKind::PIN, &[TARGET], &[1]), Ok(Seq(7)));
        let refused: [(_, &[u16], &[u8]); 8] = [
            (EventKind::PIN, &[TARGET], &[]),
            (EventKind::PIN, &[TARGET], &[2]),
            (EventKind::EDIT, &[TARGET, THREAD], b"x"),
            (EventKind::EDIT, &[TARGET, REPLY_TO], b"x"),
            (EventKind::DELETE, &[TARGET], b"x"),
            (EventKind::REACTION, &[TARGET], b"\x02x"),
            (EventKind::JOINED, &[TARGET], b""),
            (EventKind(6), &[TARGET], b""),
        ];
        for (kind, ids, body) in refused {
            assert_eq!(read(kind, ids, body), Err(Cause::Kind), "{kind:?} {ids:?}");
        }
        let wrong_targets: [(_, &[u16], &[u8]); 6] = [
            (EventKind::MESSAGE, &[TARGET], b"x"),
            (EventKind::EDIT, &[], b"x"),
            (EventKind::EDIT, &[REPLY_TO], b"x"),
            (EventKind::DELETE, &[], b""),
            (EventKind::REACTION, &[], &like),
            (EventKind::PIN, &[], &[1]),
        ];
        for (kind, ids, body) in wrong_targets {
            assert_eq!(read(kind, ids, body), Err(Cause::Target), "{kind:?} {ids:?}");
        }
    }

    #[test]
    fn a_change_carries_no_attribute_but_its_target() {
        // SPEC W-KIND-1
        let like = Reaction { is_added: true, emoji: "👍" }.encode();
        let changes: [(_, &[u8]); 4] = [
            (EventKind::EDIT, b"x"),
            (EventKind::DELETE, b""),
            (EventKind::REACTION, &like),
            (EventKind::PIN, &[1]),
        ];
        for (kind, body) in changes {
            for id in [0, THREAD, REPLY_TO, MENTIONS, 5, 63, 64, u16::MAX] {
                if (kind, id) == (EventKind::EDIT, MENTIONS) {
                    continue; // SPEC W-CHG-9
                }
                assert_eq!(read(kind, &[TARGET, id], body), Err(Cause::Kind), "{kind:?} {id}");
            }
        }
    }

    #[test]
    fn a_reaction_is_one_emoji() {
        // SPEC W-CHG-8
        let reaction = Reaction { is_added: false, emoji: "👍" };
        assert_eq!(Reaction::decode(&reaction.encode()), Ok(reaction));
        assert_eq!(Reaction::decode(b"\x01visit evil.example"), Err(Cause::Emoji));
        for wrong in [&[][..], &[1], &[1, 0xff]] {
            assert_eq!(Reaction::decode(wrong), Err(Cause::Kind));
        }
    }
}
