//! The request with which the HTTP service lists who has reacted to a message.

use super::layout::{AtMost, layout, simple};
use crate::ids::{ChannelId, MemberNo, Seq, UserId};
use crate::limits::{EMOJI_MAX, MEMBER_EMOJI_MAX, REACTORS_MAX};

layout! {
    /// List those who have reacted to a message, in the order of their numbers.
    #[derive(Copy)]
    pub struct Reactors {
        channel: ChannelId,
        message: Seq,
        after: MemberNo,
    }

    /// The answer to [`Reactors`].
    pub struct ReactorsPage {
        reactors: Vec<Reactor> as AtMost<REACTORS_MAX>,
        /// Whether more may follow.
        more: bool,
    }

    /// A present or former member with its reactions.
    pub struct Reactor {
        member: MemberNo,
        user: UserId,
        emoji: Vec<Box<str>> as AtMost<MEMBER_EMOJI_MAX>,
    }
}

simple! {
    Box<str>: 1, |emoji, out| out.text(emoji), |fields| fields.text(EMOJI_MAX, "emoji").map(Into::into);
}
