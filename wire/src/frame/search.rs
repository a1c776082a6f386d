//! The requests with which the HTTP service searches messages (decision 0110).

use super::layout::{AtMost, Limit, Text, layout, simple};
use crate::ids::{ChannelId, MessageId, ServerTs, Slot, UserId};
use crate::limits::{CHATS_MAX, QUERY_BYTES_MAX, SEARCH_CHANNELS_MAX, SEARCH_HITS_MAX};

layout! {
    /// List the caller's chats, without requests and without those that it has left.
    pub struct Chats;
}

layout! {
    /// The answer to [`Chats`].
    pub struct ChatList {
        channels: Vec<ChannelId> as AtMost<CHATS_MAX>,
    }

    /// Search the index of the shard that has this slot.
    pub struct Search {
        slot: Slot,
        /// As it was typed. The other fields take the place of the operators with names and dates.
        query: String as Text<QUERY_BYTES_MAX>,
        sender: Option<UserId>,
        /// Only messages from this time on.
        since: ServerTs,
        /// Only messages with lower ids.
        before: MessageId,
        limit: u16 as Limit<{ SEARCH_HITS_MAX + 1 }>,
        /// Those of which the caller is not a member are skipped.
        channels: Vec<ChannelId> as AtMost<SEARCH_CHANNELS_MAX>,
    }

    /// The answer to [`Search`]. It may miss the changes of the last seconds, so each message must be fetched and checked.
    #[derive(Default)]
    pub struct Hits {
        /// Newest first. One more than a page shows that there is another.
        messages: Vec<MessageId> as AtMost<{ SEARCH_HITS_MAX + 1 }>,
        /// False if the index is behind, or the time was up.
        is_complete: bool,
    }
}

simple! {
    MessageId: 6 + 1 + 16, |id, out| (id.ts, (id.seq, id.channel)).write(out), |fields| {
        Ok(MessageId { ts: fields.ts()?, seq: fields.seq()?, channel: fields.channel()? })
    };
}
