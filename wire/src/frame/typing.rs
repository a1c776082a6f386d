//! TYPING and TYPING_UPDATE.

use super::layout::{AtMost, Bit, layout};
use crate::ids::{ChannelId, MemberNo};
use crate::limits::TYPING_MEMBERS_MAX;

layout! {
    /// TYPING: the user is writing a message. There is no answer.
    #[derive(Copy)]
    pub struct Typing {
        channel: ChannelId,
        /// Whether the user has discarded the message.
        has_stopped: bool as Bit<0x01>,
    }

    /// TYPING_UPDATE: the members who are typing in a channel. It replaces the previous list.
    pub struct TypingUpdate {
        channel: ChannelId,
        /// In rising order, at most [`TYPING_MEMBERS_MAX`].
        members: Vec<MemberNo> as AtMost<TYPING_MEMBERS_MAX>,
    }
}
