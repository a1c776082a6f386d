//! Blobs at apply: uploads, and the messages that begin and cease to name them.

use throng_storage_core::state::StateRead;
use throng_wire::code::Code;
use throng_wire::event::EventKind;
use throng_wire::frame::{Blob, Released};
use throng_wire::ids::{BlobId, ChannelId, ServerTs, ShardId, Tenant};

use super::Machines;
use crate::blobs::Blobs;
use crate::channel::Channel;
use crate::entry::{Publish, Upload};
use crate::fatal::Fatal;
use crate::outcome::Outcome;
use crate::state::keys::Replica;

/// Approximate size of a row with its key, in bytes.
const ROW_BYTES: usize = 80;

/// The blobs that a send affects if it is stored.
pub(super) struct Affected {
    blobs: Vec<Blob>,
    is_deletion: bool,
    /// Whether the sender may name all blobs that the message names.
    pub(super) are_available: bool,
}

impl Affected {
    pub(super) fn by(
        publish: &Publish,
        (channel, blobs): (&Channel, &Blobs),
        state: &impl StateRead,
        replica: Replica,
    ) -> Result<Self, Fatal> {
        let (attributes, is_deletion) = (publish.attributes.as_ref(), publish.kind == EventKind::DELETE);
        let named = named(publish.tenant, publish.channel);
        let affected: Vec<_> = match attributes.target().filter(|_| is_deletion) {
            Some(target) => channel.blobs_of(state, replica, target)?.into_iter().map(named).collect(),
            None => attributes.blobs().map(named).collect(),
        };
        let are_available = is_deletion || affected.iter().all(|blob| blobs.is_pending(*blob, publish.user));
        Ok(Self { blobs: affected, is_deletion, are_available })
    }
}

/// Returns a function that completes the ids of a channel's blobs.
pub(super) fn named(tenant: Tenant, channel: ChannelId) -> impl Fn(BlobId) -> Blob {
    move |id| Blob { tenant, channel, id }
}

impl<S: StateRead> Machines<S> {
    pub(super) fn add_blob(
        &mut self,
        shard: ShardId,
        ts: ServerTs,
        upload: &Upload,
    ) -> Result<Outcome, Fatal> {
        let Upload { blob, user } = *upload;
        let Some(key) = self.find_visible(shard, &blob.channel, blob.tenant)? else {
            return Ok(Outcome::Refused(Code::NOT_FOUND));
        };
        let allowed = self.channels.get(key).expect("it was found").may_upload(ts, &user);
        let added = allowed.and_then(|()| self.change_blobs(shard, 1).add(ts, blob, user));
        Ok(added.map_or_else(Outcome::Refused, |()| Outcome::BlobsChanged))
    }

    pub(super) fn release_blob(&mut self, shard: ShardId, &Upload { blob, user }: &Upload) -> Outcome {
        let blobs = self.change_blobs(shard, 1);
        if blobs.is_pending(blob, user) {
            blobs.release(blob);
        }
        Outcome::BlobsChanged
    }

    pub(super) fn collected(&mut self, shard: ShardId, ts: ServerTs, deleted: &[Blob]) -> Outcome {
        self.change_blobs(shard, deleted.len()).collected(ts, deleted);
        Outcome::BlobsChanged
    }

    /// Returns the next blobs of a shard that can be deleted.
    pub fn read_released(&self, shard: ShardId, now: ServerTs) -> Released {
        self.shard(shard).blobs.released(now)
    }

    /// Follows a send that was stored.
    pub(super) fn settle_blobs(&mut self, shard: ShardId, affected: Affected) {
        let settle = if affected.is_deletion { Blobs::release } else { Blobs::attach };
        for blob in affected.blobs {
            settle(self.change_blobs(shard, 1), blob);
        }
    }

    /// Returns the blobs of a shard, of which about this many rows will change.
    pub(super) fn change_blobs(&mut self, shard: ShardId, rows: usize) -> &mut Blobs {
        self.flush.add(rows, rows * ROW_BYTES);
        &mut self.shards[shard.0 as usize].blobs
    }
}
