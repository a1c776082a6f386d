//! The feed at apply, and for readers on the router loop.

use throng_storage_core::state::StateRead;
use throng_wire::frame::{ChangeKinds, ChannelChange, FeedPage, ReadFeed};
use throng_wire::ids::{ChannelId, Epoch, Seq, ServerTs, ShardId, Tenant};

use super::Machines;
use crate::entry::Consumed;
use crate::fatal::Fatal;
use crate::feed::{self, Source};
use crate::outcome::Outcome;

impl<S: StateRead> Machines<S> {
    pub(crate) fn source(&self, shard: ShardId) -> Source {
        Source { shard, shards: self.shard_count(), replica: self.shard(shard).replica.0 }
    }

    /// Whether the shard's feed may have rows.
    pub(crate) fn has_feed(&self, shard: ShardId) -> bool {
        self.shard(shard).feed.has_begun()
    }

    pub(super) fn note_change(
        &mut self,
        shard: ShardId,
        (tenant, channel): (Tenant, ChannelId),
        first: Seq,
        kinds: ChangeKinds,
    ) {
        let change = ChannelChange { tenant, channel, first, kinds };
        self.shards[shard.0 as usize].feed.note(change, self.flush.events());
    }

    pub(super) fn consumed(&mut self, shard: ShardId, &Consumed { consumer, cursor }: &Consumed) -> Outcome {
        self.shards[shard.0 as usize].feed.consumed(consumer, cursor, self.flush.events());
        Outcome::Stored
    }

    /// Reads a page of a shard's feed from the state store.
    ///
    /// # Errors
    /// [`Fatal`] if the state store cannot be read.
    pub fn read_feed(&self, (epoch, now): (Epoch, ServerTs), request: &ReadFeed) -> Result<FeedPage, Fatal> {
        let shard = ShardId::of_slot(request.slot, self.shard_count());
        // Blobs expire with the next entry, and an idle shard has none.
        let needs_entry = self.shard(shard).blobs.expired(now).is_some();
        feed::read(&self.state, self.source(shard), (epoch, now), request, needs_entry)
    }
}
