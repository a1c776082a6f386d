//! The requests with which the HTTP service exports and erases a person, and applies rules of retention (decision 0115).

use super::layout::{AtMost, layout};
use crate::ids::{ChannelId, MemberNo, Seq, ServerTs, UserId};
use crate::limits::{CHATS_MAX, ERASED_MESSAGES_MAX};

layout! {
    /// List all channels in the caller's inbox, with requests and those that the caller has left.
    pub struct Memberships;
}

layout! {
    /// Remove the caller's inbox, contacts and blocks. The inbox stays empty from then on.
    pub struct EraseInbox;
}

layout! {
    /// The answer to [`Memberships`].
    pub struct MemberOf {
        channels: Vec<ChannelId> as AtMost<CHATS_MAX>,
        /// False if the inbox is so full that it may have evicted some.
        is_complete: bool,
    }

    /// Ask where in a channel the caller has sent something, as a present or a former member.
    #[derive(Copy)]
    pub struct FindSent {
        channel: ChannelId,
    }

    /// The answer to [`FindSent`]. All sends are in `first..=last`, which may be empty.
    #[derive(Copy)]
    pub struct SentRange {
        member: MemberNo,
        first: Seq,
        last: Seq,
        /// The other user of a direct channel; otherwise nil.
        peer: UserId,
    }

    /// Delete messages of the caller, who may have left. Other events are skipped. A legal hold refuses it with FORBIDDEN.
    pub struct EraseMessages {
        channel: ChannelId,
        messages: Vec<Seq> as AtMost<ERASED_MESSAGES_MAX>,
    }

    /// Leave a group and withdraw the caller's open invitations, or end a direct chat. A group that never had another
    /// member is deleted.
    #[derive(Copy)]
    pub struct Depart {
        channel: ChannelId,
    }

    /// Ask which events are at least as old as a time. Only [the service](UserId::SERVICE) may ask.
    #[derive(Copy)]
    pub struct FindExpired {
        channel: ChannelId,
        cutoff: ServerTs,
    }

    /// The answer to [`FindExpired`].
    #[derive(Copy)]
    pub struct Expired {
        /// The next step for [`RaiseFloor`]; `None` if no event is that old, or the channel is held.
        floor: Option<Seq>,
    }

    /// Delete the events below a floor. Only the service may ask.
    #[derive(Copy)]
    pub struct RaiseFloor {
        channel: ChannelId,
        floor: Seq,
    }
}
