//! SUBSCRIBE, SUBSCRIBED and UNSUBSCRIBE.

use super::layout::{Bit, layout};
use crate::ids::{ChannelId, Epoch, MemberNo, Seq};

layout! {
    /// SUBSCRIBE: push this channel's events to this session. Between nodes, it subscribes the gateway.
    #[derive(Copy)]
    pub struct Subscribe {
        channel: ChannelId,
        /// The client's cursor.
        after: Seq,
        /// History epoch of the cursor.
        epoch: Epoch,
        /// Whether DIGEST may take the place of reactions, and whether the client wants AUDIENCE.
        wants_digests: bool as Bit<0x01>,
    }

    /// SUBSCRIBED: every event above `head` follows as DELIVER, or is announced by LAGGED. The client fetches events
    /// between its cursor and `head`. `head` is read at the same point in the shard's order at which the subscription
    /// begins.
    #[derive(Copy)]
    pub struct Subscribed {
        channel: ChannelId,
        head: Seq,
        /// Number of messages in the channel up to `head`.
        messages: u64,
        /// The subscriber's member number.
        member: MemberNo,
    }

    /// UNSUBSCRIBE: stop pushing; no answer.
    #[derive(Copy)]
    pub struct Unsubscribe {
        channel: ChannelId,
    }
}
