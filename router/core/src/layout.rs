//! Which shards share a Raft group ([decision 0103](../../../docs/decisions/0103-raft-groups-split.md)).
//!
//! ```text
//!   shards     0 … 15                      16 … 31                     …
//!   width 16   group 0                     group 16
//!   width 4    0      4      8      12     16     20     24     28
//! ```
//!
//! A group carries a range of shards and has the number of the first one. Widths are powers of two, so a split never
//! moves a boundary. Only the last group can be shorter.

use core::ops::Range;

use throng_wire::ids::ShardId;

use crate::limits::{FOUNDING_GROUPS, UNGROUPED_SHARDS_MAX};

/// The shards of a cluster, divided into groups of equal width.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Layout {
    pub(crate) shards: u32,
    pub(crate) width: u32,
}

impl Layout {
    /// The groups with which a cluster of this many shards is formatted or restored.
    pub fn founding(shards: u32) -> Self {
        let width = if shards > UNGROUPED_SHARDS_MAX { shards.div_ceil(FOUNDING_GROUPS) } else { 1 };
        Self { shards, width: width.next_power_of_two() }
    }

    /// The number of groups.
    pub fn count(self) -> u32 {
        self.shards.div_ceil(self.width)
    }

    /// The shards of each group.
    pub fn groups(self) -> impl Iterator<Item = Range<u32>> {
        self.divide(0..self.shards)
    }

    /// The shards that share a group with this one. The metadata group has the number after the last shard.
    pub fn group_of(self, shard: ShardId) -> Range<u32> {
        let first = shard.0 - shard.0 % self.width;
        if shard.0 < self.shards { first..self.shards.min(first + self.width) } else { shard.0..shard.0 + 1 }
    }

    /// The groups into which a wider one is split.
    pub(crate) fn divide(self, shards: Range<u32>) -> impl Iterator<Item = Range<u32>> {
        let end = shards.end;
        shards.step_by(self.width as usize).map(move |first| first..end.min(first + self.width))
    }

    /// Halves all groups until there are at least `groups`, or one for each shard.
    pub(crate) fn split(mut self, groups: u32) -> Self {
        while self.width > 1 && self.count() < groups {
            self.width /= 2;
        }
        self
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn groups_cover_all_shards_and_splits_keep_their_boundaries() {
        for (shards, count) in [(1, 1), (16, 16), (17, 3), (64, 4), (100, 4), (65_535, 4)] {
            let founding = Layout::founding(shards);
            assert_eq!(founding.count(), count);
            for groups in [1, 5, 64, u32::MAX] {
                let split = founding.split(groups);
                assert!(split.count() >= groups.min(shards) && split.groups().flatten().eq(0..shards));
                assert!(founding.groups().flat_map(|group| split.divide(group)).eq(split.groups()));
                assert!(split.groups().all(|group| split.group_of(ShardId(group.end - 1)) == group));
            }
        }
    }
}
