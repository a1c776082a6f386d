//! The requests with which the HTTP service keeps the shards informed about blobs (decision 0090).

use super::layout::{AtMost, layout, simple};
use crate::ids::{BlobId, ChannelId, Slot, Tenant};
use crate::limits::BLOBS_COLLECTED_MAX;

layout! {
    /// Register a blob as pending for the caller, who must be allowed to post. It precedes the first byte in the store.
    #[derive(Copy)]
    pub struct AddBlob {
        channel: ChannelId,
        blob: BlobId,
        /// In bytes, for the caller's budget.
        size: u64,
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

    /// List released blobs of the shard that has this slot. The caller does not matter.
    #[derive(Copy)]
    pub struct ListReleased {
        slot: Slot,
    }

    /// Blobs that no message names, or ever will.
    pub struct Released {
        blobs: Vec<Blob> as AtMost<BLOBS_COLLECTED_MAX>,
        /// Whether [`Collected`] would release further ones.
        has_expired: bool,
    }

    /// Forget released blobs that the store no longer has, and release those that have been pending for too long.
    pub struct Collected {
        slot: Slot,
        blobs: Vec<Blob> as AtMost<BLOBS_COLLECTED_MAX>,
    }

    /// The full name of a blob.
    #[derive(Copy)]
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
