//! Counts the replicas that could vote now. The operations page, the alerts, `throng verify` and `throng cluster wait` all
//! use this count.
//!
//! ```text
//!   /status of each node ─► the voters of each group, as its newest replica has them ─► a fault, or none, for each voter
//! ```
//!
//! A replica counts only if its own node reports it in working order. The shard map and the leader's opinion can only
//! take a replica out of the count.

mod fault;
mod group;
mod replica;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

pub use self::fault::Fault;
use self::group::Group;
use crate::shards::clause;
use crate::status::RouterView;

/// The state of all replicas at one moment. The default knows no shards.
#[derive(Clone, Debug, Default)]
pub struct Census {
    shards: Vec<Group>,
    /// It has no voters if only nodes of version 0.1 answer, because they do not report them.
    metadata: Group,
}

/// The replicas on one node that cannot vote for the same reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Missing {
    pub node: u64,
    pub fault: Fault,
    /// The number after the last shard is the metadata group.
    pub shards: BTreeSet<u32>,
    shard_count: u32,
}

impl Census {
    /// Judges every replica. `routers` has the nodes that have just answered, and `map` the nodes that should hold each
    /// shard; it is empty if it is not known.
    pub fn new(routers: &BTreeMap<u64, &RouterView>, map: &[Vec<u64>]) -> Self {
        let count = routers.values().map(|router| router.shards).max().unwrap_or(0);
        let group = |shard: usize| Group::new(shard, routers, map.get(shard).map_or(&[], Vec::as_slice));
        Self { shards: (0..count).map(group).collect(), metadata: group(count) }
    }

    /// Returns the number of shards, which is 0 if no node with the router role has answered.
    pub fn shards(&self) -> usize {
        self.shards.len()
    }

    /// Returns the replicas that should vote and cannot, the most serious faults first.
    pub fn missing(&self) -> Vec<Missing> {
        let mut found: BTreeMap<(Fault, u64), BTreeSet<u32>> = BTreeMap::new();
        for (group, shard) in self.shards.iter().chain([&self.metadata]).zip(0..) {
            for (node, fault) in group.missing() {
                found.entry((fault, node)).or_default().insert(shard);
            }
        }
        let shard_count = self.shards.len() as u32;
        found
            .into_iter()
            .map(|((fault, node), shards)| Missing { node, fault, shards, shard_count })
            .collect()
    }

    /// Returns the voters of a shard with their faults. The number after the last shard is the metadata group.
    pub fn voters(&self, shard: usize) -> &BTreeMap<u64, Option<Fault>> {
        &self.shards.get(shard).unwrap_or(&self.metadata).voters
    }

    /// Whether every shard could elect a leader and commit, if only the nodes that are left kept running.
    pub fn shards_survive(&self, is_left: impl Fn(u64) -> bool) -> bool {
        !self.shards.is_empty() && self.shards.iter().all(|group| group.survives(&is_left))
    }

    /// The same for the metadata group. Without it, no node can join, leave or be replaced.
    pub fn metadata_survives(&self, is_left: impl Fn(u64) -> bool) -> bool {
        self.metadata.voters.is_empty() || self.metadata.survives(is_left)
    }

    /// Returns the number of shards that have a single replica, by the node that holds them.
    pub fn single_copies(&self) -> BTreeMap<u64, usize> {
        let mut counts: BTreeMap<u64, usize> = BTreeMap::new();
        for node in self.shards.iter().filter(|group| group.voters.len() == 1).flat_map(|it| it.voters.keys())
        {
            *counts.entry(*node).or_default() += 1;
        }
        counts
    }
}

/// A clause for the operator: `node 2 has a full disk (shards 0-15)`.
impl fmt::Display for Missing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&clause(&self.fault.clause(self.node), &self.shards, self.shard_count))
    }
}
