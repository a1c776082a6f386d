//! The shards of one Raft group: they apply the same entries, and have the same members.

use core::ops::Range;

use throng_storage_core::state::StateRead;
use throng_wire::ids::ShardId;

use super::{Applied, Machines};
use crate::entry::FIRST_VERSION;
use crate::layout::Layout;

impl<S: StateRead> Machines<S> {
    /// The shards that share a Raft group with this one on this node.
    pub(crate) fn group(&self, shard: ShardId) -> Range<u32> {
        self.shard(shard).group.clone()
    }

    /// Records that all shards of a group have applied an entry, also those for which it had no commands.
    pub(crate) fn advance(&mut self, group: ShardId, at: Applied) {
        let version = self.version_to_write(FIRST_VERSION);
        self.group(group).for_each(|shard| self.shards[shard as usize].advance(at, version));
        self.flush.add(0, 0);
    }

    /// Divides a group after the entry that it has just applied. No row moves.
    pub(crate) fn split(&mut self, group: ShardId, layout: Layout) {
        for part in layout.divide(self.group(group)) {
            for shard in &mut self.shards[part.start as usize..part.end as usize] {
                shard.group = part.clone();
                shard.splits.push(shard.applied);
            }
        }
    }
}
