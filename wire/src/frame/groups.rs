//! The requests behind invitation links, the directory of open groups, and the deletion of groups.

use super::layout::layout;
use crate::attributes::Attributes;
use crate::ids::{ChannelId, Seq, UserId};

layout! {
    /// The content of an invitation link. The HTTP service has checked its signature and its expiry.
    #[derive(Copy)]
    pub struct Invitation {
        inviter: UserId,
        /// The newest event when the link was made.
        head: Seq,
    }

    /// Describe a group for someone who is not a member. Only [the service](UserId::SERVICE) may ask.
    #[derive(Copy)]
    pub struct Summarize {
        channel: ChannelId,
        /// If there is one, the request is refused unless it is valid.
        invitation: Option<Invitation>,
    }

    /// The answer to [`Summarize`].
    pub struct Summary {
        head: Seq,
        /// Number of members who have accepted.
        members: u64,
        settings: Attributes,
    }

    /// Join a channel by an invitation link.
    #[derive(Copy)]
    pub struct Redeem {
        channel: ChannelId,
        invitation: Invitation,
    }

    /// Delete a group with all its content (SPEC W-CH-10).
    #[derive(Copy)]
    pub struct CloseChannel {
        channel: ChannelId,
    }
}
