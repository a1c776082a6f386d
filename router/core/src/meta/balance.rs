//! Decides which nodes should hold each shard. It runs at apply on every replica, so it is deterministic.
//!
//! Shards move as whole Raft groups, which are split first if there are too few for an even load.
//!
//! It takes four steps and moves no more replicas than each step needs:
//!
//! 1. Remove all replicas from nodes that are not active. Where a shard has too many replicas, remove those on the most
//!    loaded nodes.
//! 2. Where a shard has too few replicas, add the least loaded nodes, if possible in a zone that the shard does not
//!    use.
//! 3. Where two replicas of a shard share a zone, move one to a zone that the shard does not use, if there is one.
//! 4. While one node holds at least two more replicas than another, move one from the fullest to the emptiest. That is
//!    the least number of moves that evens the load out: every node ends with its fair share, rounded down or up.
//!
//! Step 4 never moves two replicas of a shard from different zones into the same one, so with few zones the load may
//! stay uneven. It always terminates, because every move reduces the sum of squares of the loads.

use std::collections::{BTreeMap, BTreeSet};

use throng_wire::ids::NodeId;

use super::{Meta, MetaDone, MetaRefused};
use crate::limits::{GROUPS_PER_NODE_MIN, META_REPLICAS_MAX};

/// The least number of replicas with which a shard survives the loss of a node.
const REPLICAS_DEFAULT: usize = 3;

/// A shard map under construction.
struct Plan<'a> {
    zone_by_node: BTreeMap<NodeId, &'a str>,
    /// By Raft group.
    map: Vec<BTreeSet<NodeId>>,
    /// Invariant: for each usable node, the number of replica sets in `map` that contain it.
    load_by_node: BTreeMap<NodeId, usize>,
}

impl Meta {
    /// Returns the number of replicas for a balance that names none, as [`super::MetaCommand::Balance`] takes it.
    ///
    /// A cluster starts with as many replicas as it has founders. While its shards have never spread beyond that many
    /// nodes, a lower number than three is a limit of its size and no choice, so it rises with the first balance. The
    /// proposer decides this, because nodes of version 0.1 must apply the command in the same way.
    pub fn default_replicas(&self) -> u8 {
        let holders: BTreeSet<&NodeId> = self.map.iter().flatten().collect();
        let is_unchosen =
            self.epoch > 0 && self.replicas < REPLICAS_DEFAULT && holders.len() <= self.replicas;
        if is_unchosen { REPLICAS_DEFAULT as u8 } else { 0 }
    }

    /// Redistributes all shards over the active nodes with `replicas` replicas each (0 keeps the current number).
    pub(super) fn balance(&mut self, replicas: usize) -> Result<MetaDone, MetaRefused> {
        if self.epoch == 0 {
            return Err(MetaRefused::Founding);
        }
        if replicas > META_REPLICAS_MAX {
            return Err(MetaRefused::Replicas);
        }
        if self.usable().next().is_none() {
            return Err(MetaRefused::NotActive);
        }
        if replicas > 0 && replicas != self.replicas {
            self.replicas = replicas;
            self.dirty.head = true;
        }
        let epoch = self.epoch;
        let nodes = self.usable().count();
        let size = self.replicas.min(nodes);
        if nodes > size {
            self.split((GROUPS_PER_NODE_MIN * nodes).div_ceil(size.max(1)) as u32);
        }
        let mut plan = Plan::new(self);
        plan.shrink(size);
        plan.fill(size);
        plan.spread();
        while plan.even_out() {}
        let nodes_of = |shard: u32| plan.map[(shard / self.layout.width) as usize].iter().copied().collect();
        self.replace((0..self.shards()).map(|shard| (shard, nodes_of(shard))).collect());
        Ok(if self.epoch == epoch { MetaDone::Unchanged } else { MetaDone::Changed(self.epoch) })
    }
}

impl<'a> Plan<'a> {
    fn new(meta: &'a Meta) -> Self {
        let usable: BTreeSet<NodeId> = meta.usable().collect();
        let zone_by_node =
            meta.nodes.values().map(|row| (row.id, row.zone.as_str())).filter(|(id, _)| usable.contains(id));
        let map: Vec<BTreeSet<NodeId>> = meta
            .map
            .iter()
            .step_by(meta.layout.width as usize)
            .map(|nodes| nodes.iter().copied().filter(|node| usable.contains(node)).collect())
            .collect();
        let mut load_by_node: BTreeMap<NodeId, usize> = usable.iter().map(|node| (*node, 0)).collect();
        for node in map.iter().flatten() {
            *load_by_node.get_mut(node).expect("only usable nodes are left") += 1;
        }
        Self { zone_by_node: zone_by_node.collect(), map, load_by_node }
    }

    fn add(&mut self, shard: usize, node: NodeId) {
        assert!(self.map[shard].insert(node), "a node holds a shard once");
        *self.load_by_node.get_mut(&node).expect("usable") += 1;
    }

    fn remove(&mut self, shard: usize, node: NodeId) {
        assert!(self.map[shard].remove(&node), "it holds the shard");
        *self.load_by_node.get_mut(&node).expect("usable") -= 1;
    }

    /// Whether `node` shares a zone with another replica of the shard, ignoring `but`. Nodes without a zone share none.
    fn shares_zone(&self, shard: usize, node: NodeId, but: Option<NodeId>) -> bool {
        let zone = self.zone_by_node[&node];
        let others = self.map[shard].iter().filter(|other| **other != node && Some(**other) != but);
        !zone.is_empty() && others.into_iter().any(|other| self.zone_by_node[other] == zone)
    }

    fn shrink(&mut self, size: usize) {
        for shard in 0..self.map.len() {
            while self.map[shard].len() > size {
                let rank =
                    |node: &NodeId| (self.shares_zone(shard, *node, None), self.load_by_node[node], *node);
                let node = *self.map[shard].iter().max_by_key(|node| rank(node)).expect("it is not empty");
                self.remove(shard, node);
            }
        }
    }

    fn fill(&mut self, size: usize) {
        for shard in 0..self.map.len() {
            while self.map[shard].len() < size {
                let free = self.load_by_node.keys().filter(|node| !self.map[shard].contains(node));
                let rank =
                    |node: &NodeId| (self.shares_zone(shard, *node, None), self.load_by_node[node], *node);
                let node =
                    *free.min_by_key(|node| rank(node)).expect("there are enough nodes for the replicas");
                self.add(shard, node);
            }
        }
    }

    /// Zones may have been set or changed after the replicas were placed.
    fn spread(&mut self) {
        for shard in 0..self.map.len() {
            while let Some((from, to)) = self.move_to_new_zone(shard) {
                self.remove(shard, from);
                self.add(shard, to);
            }
        }
    }

    /// Returns a move after which the shard is in one more zone.
    fn move_to_new_zone(&self, shard: usize) -> Option<(NodeId, NodeId)> {
        let held = &self.map[shard];
        let load = |node: &NodeId| (self.load_by_node[node], *node);
        let crowded = held.iter().copied().filter(|node| self.shares_zone(shard, *node, None));
        let free = self.load_by_node.keys().copied().filter(|node| !held.contains(node));
        let elsewhere = free.filter(|node| !self.shares_zone(shard, *node, None));
        Some((crowded.max_by_key(load)?, elsewhere.min_by_key(load)?))
    }

    /// Moves one replica from a fuller node to an emptier one; returns `false` if no move helps.
    fn even_out(&mut self) -> bool {
        let mut nodes: Vec<NodeId> = self.load_by_node.keys().copied().collect();
        nodes.sort_by_key(|node| (self.load_by_node[node], *node));
        // The first pair is the emptiest and the fullest node. Other pairs are only tried when zones forbid that move.
        for &to in &nodes {
            for &from in nodes.iter().rev() {
                if self.load_by_node[&from] < self.load_by_node[&to] + 2 {
                    break;
                }
                if let Some(shard) = (0..self.map.len()).find(|shard| self.is_good_move(*shard, from, to)) {
                    self.remove(shard, from);
                    self.add(shard, to);
                    return true;
                }
            }
        }
        false
    }

    fn is_good_move(&self, shard: usize, from: NodeId, to: NodeId) -> bool {
        let held = &self.map[shard];
        held.contains(&from)
            && !held.contains(&to)
            && (!self.shares_zone(shard, to, Some(from)) || self.shares_zone(shard, from, None))
    }
}
