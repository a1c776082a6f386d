//! The feed: which channels of a shard have changed, in a resumable way (decision 0092).

use super::layout::{AtMost, Bit, layout, simple};
use crate::error::DecodeError;
use crate::ids::{ChannelId, Epoch, Seq, Slot, Tenant};
use crate::limits::FEED_ROWS_MAX;

layout! {
    /// Read the feed of the shard that has this slot. The answer may lack the changes of the last four seconds.
    #[derive(Copy)]
    pub struct ReadFeed {
        slot: Slot,
        consumer: Consumer,
        /// Rows with none of these are skipped.
        kinds: ChangeKinds,
        /// `None` for the cursor that the consumer has stored.
        after: Option<FeedCursor>,
        /// Someone waits for the changes. For the next minute, they reach the feed within a second, which costs more writes.
        is_awaited: bool as Bit<0x01>,
    }

    /// Changed channels. A consumer gets each change at least once.
    pub struct FeedPage {
        changes: Vec<ChannelChange> as AtMost<FEED_ROWS_MAX>,
        /// Where the next page begins, if there is one. It may be within the open bucket, so it must not be kept.
        next: Option<FeedCursor>,
        /// The cursor to keep once these changes are handled; `None` if the old one will do.
        resume: Option<FeedCursor>,
        /// The bucket that still takes rows.
        open: u64,
    }

    /// The changes of a channel within one bucket.
    #[derive(Copy)]
    pub struct ChannelChange {
        tenant: Tenant,
        channel: ChannelId,
        /// The first new event; 0 without [`ChangeKinds::EVENTS`].
        first: Seq,
        kinds: ChangeKinds,
    }

    /// A position in the feed of a shard.
    #[derive(Copy, Default)]
    pub struct FeedCursor {
        epoch: Epoch,
        bucket: u64,
        /// Whether the consumer is going through all channels, because rows that it has not seen are gone. It continues
        /// with `bucket` afterwards.
        is_scan: bool,
        /// The last channel that was handled, in the order of slots and ids.
        after: Option<ChannelId>,
    }

    /// Store the cursor of a consumer in the shard that has this slot.
    #[derive(Copy)]
    pub struct Consumed {
        slot: Slot,
        consumer: Consumer,
        cursor: FeedCursor,
    }
}

impl FeedPage {
    /// Whether rows can still appear in front of `next`. If so, the `resume` of the pages that follow must not be kept: the
    /// bucket may close in between.
    pub fn ends_in_open_bucket(&self) -> bool {
        self.next.is_some_and(|next| !next.is_scan && next.after.is_some() && next.bucket >= self.open)
    }
}

/// The consumers whose cursors are replicated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Consumer {
    /// Deletes released blobs.
    Collector,
    /// Keeps the directory of open groups.
    Directory,
    /// Queues channels for outgoing webhooks.
    Webhooks,
}

impl Consumer {
    /// All of them, in the order of their numbers.
    pub const ALL: [Self; 3] = [Self::Collector, Self::Directory, Self::Webhooks];
}

/// A set of kinds of changes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ChangeKinds(pub u8);

impl ChangeKinds {
    /// New events. These include edits and deletions, which name the message that they erase.
    pub const EVENTS: Self = Self(1);
    /// Retention has raised the floor.
    pub const FLOOR: Self = Self(2);
    /// The settings have changed, or the members of a listed channel.
    pub const SUMMARY: Self = Self(4);
    /// Blobs were released.
    pub const BLOBS: Self = Self(8);
    /// Any change.
    pub const ALL: Self = Self(15);

    /// The kinds of both sets.
    #[must_use]
    pub fn with(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    /// Whether the sets have a kind in common.
    pub fn meets(self, other: Self) -> bool {
        self.0 & other.0 != 0
    }
}

simple! {
    ChangeKinds: 1, |kinds, out| out.byte(kinds.0), |fields| fields.byte().map(ChangeKinds);
    Consumer: 1, |consumer, out| out.byte(*consumer as u8), |fields| {
        Consumer::ALL.get(usize::from(fields.byte()?)).copied().ok_or(DecodeError::BadValue("consumer"))
    };
}
