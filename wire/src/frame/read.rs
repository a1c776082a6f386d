//! READ, READ_UPDATE and SEEN_BY.

use super::layout::{AtMost, Bit, layout};
use super::sync::SyncEntry;
use crate::ids::{ChannelId, MemberNo, Seq};
use crate::limits::READERS_MAX;

layout! {
    /// A position in a channel up to which a user has read.
    #[derive(Copy, Default)]
    pub struct Mark {
        /// The newest event that was read; 0 for none.
        seq: Seq,
        /// Number of messages in the channel through that event.
        messages: u64,
    }

    /// READ: the user has read a channel through `mark`. The frame has no answer, but READ_UPDATE shows the stored mark.
    #[derive(Copy)]
    pub struct Read {
        channel: ChannelId,
        mark: Mark,
        /// Whether the events have only arrived on the device, and the user has not read them yet.
        is_arrival: bool as Bit<0x01>,
    }

    /// READ_UPDATE: a device of the user has read a channel.
    #[derive(Copy)]
    pub struct ReadUpdate {
        entry: SyncEntry,
    }

    /// How far a member has got in a channel.
    #[derive(Copy, Default)]
    pub struct Progress {
        /// The newest event that the member has read; 0 for none.
        read: Seq,
        /// The newest event that has arrived on one of the member's devices; 0 for none.
        received: Seq,
    }

    /// SEEN_BY: members of a channel have received or read further.
    pub struct SeenBy {
        channel: ChannelId,
        marks: Vec<(MemberNo, Progress)> as AtMost<READERS_MAX>,
    }
}

impl Progress {
    /// The higher marks of both.
    #[must_use]
    pub fn max(self, other: Self) -> Self {
        Self { read: self.read.max(other.read), received: self.received.max(other.received) }
    }
}
