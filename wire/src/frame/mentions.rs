//! MENTIONS and MENTIONS_PAGE.

use super::layout::{AtMost, Bit, Limit, layout};
use crate::ids::{ChannelId, Seq};
use crate::limits::MENTIONS_PAGE_MAX;

layout! {
    /// MENTIONS: lists messages that mention the user, newest first.
    #[derive(Copy)]
    pub struct Mentions {
        /// Return mentions with lower numbers; 0 to begin with the newest.
        before: u64,
        /// Maximum number of mentions, 1 to 200.
        limit: u16 as Limit<MENTIONS_PAGE_MAX>,
    }

    /// MENTIONS_PAGE: a part of the list, newest first.
    pub struct MentionsPage {
        /// Whether there are older ones; request them with the last number.
        more: bool as Bit<0x01>,
        mentions: Vec<Mention> as AtMost<MENTIONS_PAGE_MAX>,
    }

    /// A message that mentions a user.
    #[derive(Copy)]
    pub struct Mention {
        /// Position in the user's list, from 1. Newer mentions have higher numbers.
        number: u64,
        channel: ChannelId,
        seq: Seq,
    }
}
