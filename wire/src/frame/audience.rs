//! AUDIENCE: what takes the place of presence and receipts in a channel with many members.

use super::layout::{AtMost, layout};
use crate::ids::{ChannelId, Seq};
use crate::limits::AUDIENCE_READS_MAX;

layout! {
    /// AUDIENCE: how many members have a channel open, and how far they have read. Both are estimates.
    pub struct Audience {
        channel: ChannelId,
        members: u32,
        online: u32,
        /// In falling `seq` and rising `count`.
        reads: Vec<ReadCount> as AtMost<AUDIENCE_READS_MAX>,
    }

    /// The number of members who have read an event.
    #[derive(Copy)]
    pub struct ReadCount {
        seq: Seq,
        count: u32,
    }
}
