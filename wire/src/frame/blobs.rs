//! The requests with which the HTTP service keeps the shards informed about blobs (decision 0090).

use super::layout::{AtMost, layout, simple};
use crate::ids::{BlobId, ChannelId, Slot, Tenant};
use crate::limits::BLOBS_COLLECTED_MAX;

layout! {
    /// Register a blob as pending for the caller, who must be allowed to post, unless the channel is the caller's
    /// [profile](crate::UserId::profile). It precedes the first byte in the store.
    #[derive(Copy)]
    pub struct AddBlob {
        channel: ChannelId,
        blob: BlobId,
    }

    /// Check that a blob is pending for the caller. Otherwise the answer is NOT_FOUND.
    #[derive(Copy)]
    pub struct CheckBlob {
        channel: ChannelId,
        blob: BlobId,
    }

    /// Release a blob if it is pending for the caller.
    #[derive(Copy)]
    pub struct ReleaseBlob {
        channel: ChannelId,
        blob: BlobId,
    }

    /// Make a pending blob of the caller's profile its photo, and release the previous one.
    #[derive(Copy)]
    pub struct SetPhoto {
        blob: Option<BlobId>,
    }

    /// List released blobs of a channel or a profile, in the order of their ids.
    #[derive(Copy)]
    pub struct ListReleased {
        channel: ChannelId,
        after: BlobId,
        /// The open bucket of the page that has named the channel. A replica whose rows are older answers UNAVAILABLE.
        bucket: u64,
    }

    /// Blobs that nothing names, or ever will.
    pub struct Released {
        blobs: Vec<Blob> as AtMost<BLOBS_COLLECTED_MAX>,
    }

    /// Forget released blobs that the store no longer has.
    pub struct Collected {
        channel: ChannelId,
        blobs: Vec<BlobId> as AtMost<BLOBS_COLLECTED_MAX>,
        /// Whether others are left, for which the feed must name the channel again.
        has_more: bool,
    }

    /// Ask how much the caller and its tenant store in the shard that has this slot.
    #[derive(Copy)]
    pub struct Usage {
        slot: Slot,
    }

    /// The sizes of pending blobs and of those in messages, in kilobytes.
    #[derive(Copy, Default)]
    pub struct Used {
        user_kb: u64,
        tenant_kb: u64,
    }

    /// The full name of a blob.
    #[derive(Copy, PartialOrd, Ord)]
    pub struct Blob {
        tenant: Tenant,
        channel: ChannelId,
        id: BlobId,
    }
}

simple! {
    BlobId: 16, |id, out| out.raw(&id.0), |fields| fields.array().map(BlobId);
    Slot: 1, |slot, out| out.varint(slot.0.into()), |fields| fields.u16("slot").map(Slot);
}
