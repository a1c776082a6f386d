//! This node's copy of the metadata machine. Its group has the number after the last shard and, like a shard, has rows,
//! an applied index and members.

use bytes::Bytes;
use throng_storage_core::groups::limits::NO_REPLICA;
use throng_storage_core::state::StateRead;
use throng_wire::ids::ShardId;

use super::{Applied, Machines, Shard};
use crate::entry::FIRST_VERSION;
use crate::fatal::{Fatal, check_version};
use crate::meta::{Meta, MetaDone, MetaRefused, read_entry};
use crate::state::batch::Batch;

/// Estimated bytes that one command changes, counted towards the size of a flush batch.
const COMMAND_BYTES: usize = 256;

pub(super) struct Copy {
    pub(super) shard: Shard,
    pub(super) meta: Meta,
}

impl Copy {
    /// Writes all changes together with the applied index.
    pub(super) fn cut(&mut self, group: ShardId, batch: &mut Batch) {
        if !core::mem::take(&mut self.shard.is_dirty) {
            return;
        }
        self.meta.take_changes(self.shard.replica.0).into_iter().for_each(|change| batch.push(change));
        self.shard.cut_row(group, batch);
    }
}

impl<S: StateRead> Machines<S> {
    /// Loads the copy of the metadata. [`NO_REPLICA`] means a copy
    /// without rows. A loop that does not own the group only reads it, and then follows [`Self::mirror_metadata`].
    ///
    /// # Errors
    /// [`Fatal`] if it cannot be read.
    pub fn load_metadata(&mut self, replica: u32, is_owned: bool) -> Result<(), Fatal> {
        self.switch_metadata(replica)?;
        if !is_owned {
            let shard = Shard::load_metadata(&self.state, ShardId(self.shard_count()), NO_REPLICA)?;
            self.metadata.as_mut().expect("just loaded").shard = shard;
        }
        Ok(())
    }

    /// Takes over the metadata that another loop has applied.
    pub(crate) fn mirror_metadata(&mut self, meta: Meta) {
        self.metadata.as_mut().expect("all loops of a node have the group, or none").meta = meta;
    }

    /// The metadata as applied on this node; `None` if the node has no metadata group.
    pub fn meta(&self) -> Option<&Meta> {
        self.metadata.as_ref().map(|copy| &copy.meta)
    }

    /// Whether this is the number of the metadata group.
    pub(crate) fn is_metadata(&self, shard: ShardId) -> bool {
        self.metadata.is_some() && shard.0 == self.shard_count()
    }

    pub(super) fn switch_metadata(&mut self, replica: u32) -> Result<(), Fatal> {
        let shards = self.shard_count();
        let shard = Shard::load_metadata(&self.state, ShardId(shards), replica)?;
        check_version(shard.version, self.newest_version)?;
        let meta = Meta::load(&self.state, replica, shards)?;
        self.metadata = Some(Copy { shard, meta });
        Ok(())
    }

    /// Applies the next entry of the metadata group and returns one result per command.
    ///
    /// # Errors
    /// [`Fatal`]: the replica must stop.
    pub(crate) fn apply_metadata(
        &mut self,
        at: Applied,
        payload: &Bytes,
    ) -> Result<Vec<Result<MetaDone, MetaRefused>>, Fatal> {
        let copy = self.metadata.as_ref().expect("the caller knows its groups");
        assert_eq!(
            at.index,
            copy.shard.applied.index + 1,
            "entries are applied once, in order and without gaps"
        );
        let (ts, commands) = read_entry(payload)?;
        let version = payload.first().copied().unwrap_or(FIRST_VERSION);
        check_version(version, self.newest_version)?;
        let version = self.version_to_write(version);
        let copy = self.metadata.as_mut().expect("seen above");
        let results = copy.meta.apply_entry(ts, &commands);
        copy.shard.advance(at, version);
        self.flush.add(commands.len(), commands.len() * COMMAND_BYTES);
        Ok(results)
    }
}
