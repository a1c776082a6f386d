//! DIGEST: what takes the place of the reactions in a large channel.

use super::fields::{Reader, Writer};
use super::layout::{AtMost, Form, layout, simple};
use crate::error::DecodeError;
use crate::ids::{ChannelId, Seq};
use crate::limits::{DIGEST_TALLIES_MAX, EMOJI_MAX};

layout! {
    /// DIGEST: the events above `after` through `last` are reactions, and leave these numbers.
    pub struct Digest {
        channel: ChannelId,
        after: Seq,
        last: Seq,
        tallies: Vec<Tally> as AtMost<DIGEST_TALLIES_MAX>,
    }

    /// The number of members who have added one emoji to a message.
    pub struct Tally {
        /// The newest event that has changed the number.
        seq: Seq,
        target: Seq,
        emoji: Box<str> as Emoji,
        count: u32,
        own: OwnReaction,
    }
}

/// The last reaction of the subscriber's user among those that a [`Tally`] stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OwnReaction {
    None,
    Added,
    Removed,
}

struct Emoji;

impl Form<Box<str>> for Emoji {
    fn write(emoji: &Box<str>, out: &mut impl Writer) {
        out.text(emoji);
    }

    fn read(_flags: u8, fields: &mut Reader<'_>, name: &'static str) -> Result<Box<str>, DecodeError> {
        let emoji = fields.text(EMOJI_MAX, name)?;
        if emoji.is_empty() { Err(DecodeError::BadValue(name)) } else { Ok(emoji.into()) }
    }
}

simple! {
    OwnReaction: 1, |own, out| out.byte(*own as u8), |fields| {
        let all = [OwnReaction::None, OwnReaction::Added, OwnReaction::Removed];
        all.get(usize::from(fields.byte()?)).copied().ok_or(DecodeError::BadValue("own"))
    };
}
