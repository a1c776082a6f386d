//! The metadata machine: which nodes belong to the cluster, which of them should hold each shard, and which version all
//! nodes may use. It is replicated like the channel and user machines, in a separate Raft group with a copy on every
//! node.
//!
//! ```text
//!   MetaCommand ──► Meta::apply ──► MetaDone (epoch) or MetaRefused, the same on every replica
//!                      │
//!        registry: node number → addresses, zone, certificate, state, versions       (registry)
//!        map: shard → nodes that should hold it, epoch rising with every change      (map, balance)
//!        version: commands up to this one may be proposed                            (gates)
//!
//!   joining ──► active ──► leaving ──► gone          a number is assigned once and never reused
//!      └──────────────────────┴────────► (only without shards)
//! ```
//!
//! The map describes the desired state. The leader of each shard brings its Raft group there, one membership change at
//! a time ([`placement`]).
//!
//! This module uses no clocks, opens no connections and does not know Raft.

mod answer;
mod balance;
mod command;
pub mod placement;
mod registry;
mod row;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use throng_wire::ServerTs;
use throng_wire::ids::{NodeId, ShardId};

pub use answer::{MetaError, read_answer, write_answer};
pub use command::{MetaCommand, Registration, read_entry, write_entry};
pub use registry::{JoinId, NodeRow, NodeState};

pub use crate::entry::Versions;

use crate::layout::Layout;
use crate::limits::{META_NODES_MAX, META_REPLICAS_MAX};

/// The first version of the channel and user machines, which every program supports.
const MACHINE_VERSION_FIRST: u8 = 1;

/// The result of a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MetaDone {
    /// The node has this number, assigned now or earlier.
    Registered(NodeId),
    /// The map or the registry changed; this is the epoch of the map.
    Changed(u64),
    /// The requested state was already in place.
    Unchanged,
}

/// Why a command was refused without changing anything.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MetaRefused {
    /// The cluster is not founded yet, or is already founded.
    Founding,
    /// No node has this number.
    UnknownNode,
    /// The number was assigned before, or is invalid.
    NumberTaken,
    /// The shard does not exist.
    UnknownShard,
    /// The node is not active, so it may not take shards.
    NotActive,
    /// The source node does not hold the shard, or the target node already does.
    NotThere,
    /// A node cannot change from its current state to the requested one.
    Transition,
    /// The node still holds shards; move them first (leaving, then balance).
    HoldsShards,
    /// The last active node cannot leave.
    LastNode,
    /// A shard must have between one and [`META_REPLICAS_MAX`] replicas, each on a different node.
    Replicas,
    /// A node does not support the version.
    Version,
    /// The cluster has [`META_NODES_MAX`] nodes, or all numbers are used up.
    Full,
}

/// The metadata, identical on every replica.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Meta {
    /// The highest number that was assigned or skipped. Invariant: no number up to this one is assigned again.
    last_node: NodeId,
    /// Invariant: at most [`META_NODES_MAX`] nodes that are not gone. Departed nodes are kept for a while so that they
    /// can still be queried.
    nodes: BTreeMap<NodeId, NodeRow>,
    /// By shard: the nodes that should hold it, sorted. Invariant once founded: at least one, each active or leaving.
    map: Vec<Vec<NodeId>>,
    /// The Raft groups that should exist. Invariant: the shards of each have the same nodes in the map.
    layout: Layout,
    /// Rises with every change of the map; 0 before the cluster is founded.
    epoch: u64,
    /// See [`Meta::founded`].
    founded: ServerTs,
    /// Number of replicas that a shard should have, limited by the number of nodes.
    replicas: usize,
    /// The newest machine version whose commands may be proposed.
    version: u8,
    dirty: Dirty,
}

/// What changed since the last batch was cut.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Dirty {
    head: bool,
    nodes: BTreeSet<NodeId>,
    shards: BTreeSet<u32>,
}

impl Meta {
    /// A cluster with `shards` shards and no nodes.
    pub fn empty(shards: u32) -> Self {
        Self {
            last_node: NodeId(0),
            nodes: BTreeMap::new(),
            map: vec![Vec::new(); shards as usize],
            layout: Layout::founding(shards),
            epoch: 0,
            founded: ServerTs(0),
            replicas: 0,
            version: MACHINE_VERSION_FIRST,
            dirty: Dirty::default(),
        }
    }

    /// Applies the commands of a log entry with this time.
    pub(crate) fn apply_entry(
        &mut self,
        ts: ServerTs,
        commands: &[MetaCommand],
    ) -> Vec<Result<MetaDone, MetaRefused>> {
        let was_founded = self.epoch > 0;
        let results = commands.iter().map(|command| self.apply(command)).collect();
        if !was_founded && self.epoch > 0 {
            self.founded = ts;
        }
        results
    }

    /// When the cluster was founded. Nodes that all start with empty disks found it again, with the same id but another
    /// time. It is 0 if a restore has written the metadata.
    pub fn founded(&self) -> Option<ServerTs> {
        (self.epoch > 0).then_some(self.founded)
    }

    /// Applies a command.
    ///
    /// # Errors
    /// [`MetaRefused`]; nothing changed.
    pub fn apply(&mut self, command: &MetaCommand) -> Result<MetaDone, MetaRefused> {
        let done = match command {
            MetaCommand::Found(nodes) => self.found(nodes),
            MetaCommand::Register { number, node } => self.register(*number, node),
            MetaCommand::SetState { node, state } => self.set_state(*node, *state),
            MetaCommand::Move { shard, from, to } => self.move_replica(*shard, *from, *to),
            MetaCommand::SetReplicas { shard, nodes } => self.set_replicas(*shard, nodes),
            MetaCommand::Balance { replicas } => self.balance((*replicas).into()),
            MetaCommand::Split { .. } if self.epoch == 0 => Err(MetaRefused::Founding),
            MetaCommand::Split { groups } => Ok(self.split(*groups)),
            MetaCommand::OpenVersion(version) => self.open_version(*version),
        };
        debug_assert_eq!(self.check(), Ok(()));
        done
    }

    /// All known nodes. Departed nodes stay in the list for a while.
    pub fn nodes(&self) -> impl Iterator<Item = &NodeRow> {
        self.nodes.values()
    }

    /// The highest number ever assigned to a node; 0 before the cluster is founded.
    pub fn last_node(&self) -> NodeId {
        self.last_node
    }

    /// Number of shards in the cluster.
    pub fn shards(&self) -> u32 {
        self.map.len() as u32
    }

    /// The Raft groups that should exist. The leader of a wider one splits it.
    pub fn layout(&self) -> Layout {
        self.layout
    }

    /// The row of a node.
    pub fn node(&self, node: NodeId) -> Option<&NodeRow> {
        self.nodes.get(&node)
    }

    /// The nodes that should hold a shard, sorted; empty before the cluster is founded and for shards that do not
    /// exist.
    pub fn replicas(&self, shard: ShardId) -> &[NodeId] {
        self.map.get(shard.0 as usize).map_or(&[], Vec::as_slice)
    }

    /// Rises with every change of the map; 0 before the cluster is founded.
    pub fn epoch(&self) -> u64 {
        self.epoch
    }

    /// The newest machine version whose commands may be proposed.
    pub fn version(&self) -> u8 {
        self.version
    }

    /// Whether commands of a version may be proposed: every node supports it, and nodes that do not cannot join.
    pub fn is_open(&self, version: u8) -> bool {
        version <= self.version
    }

    /// The newest version that every node supports, which [`MetaCommand::OpenVersion`] may open. `None` without nodes.
    pub fn version_spoken_by_all(&self) -> Option<u8> {
        self.members().map(|node| node.speaks.newest).min()
    }

    /// The desired voters and learners of the metadata group. The voters are an odd number of active nodes, at most
    /// five, lowest numbers first; all other members are learners.
    pub fn own_replicas(&self) -> (Vec<NodeId>, Vec<NodeId>) {
        const VOTERS_MAX: usize = 5;
        let active: Vec<NodeId> = self.usable().collect();
        let count = active.len().min(VOTERS_MAX);
        let voters = active[..count - usize::from(count > 0 && count.is_multiple_of(2))].to_vec();
        let learners = self.members().map(|node| node.id).filter(|id| !voters.contains(id)).collect();
        (voters, learners)
    }

    /// Nodes that are not gone.
    pub fn members(&self) -> impl Iterator<Item = &NodeRow> {
        self.nodes.values().filter(|node| node.state != NodeState::Gone)
    }

    /// Nodes that may hold shards.
    fn usable(&self) -> impl Iterator<Item = NodeId> {
        self.nodes.values().filter(|node| node.state == NodeState::Active).map(|node| node.id)
    }

    fn holds_shards(&self, node: NodeId) -> bool {
        self.map.iter().any(|replicas| replicas.contains(&node))
    }

    fn open_version(&mut self, version: u8) -> Result<MetaDone, MetaRefused> {
        if version <= self.version {
            return Ok(MetaDone::Unchanged);
        }
        if self.epoch == 0 || !self.members().all(|node| node.speaks.includes(version)) {
            return Err(MetaRefused::Version);
        }
        self.version = version;
        self.dirty.head = true;
        Ok(MetaDone::Changed(self.epoch))
    }

    fn split(&mut self, groups: u32) -> MetaDone {
        let layout = self.layout.split(groups);
        if layout == self.layout {
            return MetaDone::Unchanged;
        }
        self.layout = layout;
        self.epoch += 1;
        self.dirty.head = true;
        MetaDone::Changed(self.epoch)
    }

    fn move_replica(&mut self, shard: ShardId, from: NodeId, to: NodeId) -> Result<MetaDone, MetaRefused> {
        let replicas = self.map.get(shard.0 as usize).ok_or(MetaRefused::UnknownShard)?;
        match (replicas.contains(&from), replicas.contains(&to)) {
            (true, false) => {}
            (false, true) => return Ok(MetaDone::Unchanged),
            _ => return Err(MetaRefused::NotThere),
        }
        let nodes: Vec<NodeId> = replicas.iter().map(|node| if *node == from { to } else { *node }).collect();
        self.set_replicas(shard, &nodes)
    }

    fn set_replicas(&mut self, shard: ShardId, nodes: &[NodeId]) -> Result<MetaDone, MetaRefused> {
        let before = self.map.get(shard.0 as usize).ok_or(MetaRefused::UnknownShard)?;
        let wanted: BTreeSet<NodeId> = nodes.iter().copied().collect();
        if wanted.is_empty() || wanted.len() != nodes.len() || wanted.len() > META_REPLICAS_MAX {
            return Err(MetaRefused::Replicas);
        }
        for node in &wanted {
            let row = self.nodes.get(node).ok_or(MetaRefused::UnknownNode)?;
            if row.state != NodeState::Active && !before.contains(node) {
                return Err(MetaRefused::NotActive);
            }
        }
        Ok(self.replace(
            self.layout.group_of(shard).map(|shard| (shard, wanted.iter().copied().collect())).collect(),
        ))
    }

    /// Replaces replica sets and raises the epoch by one for all of them.
    fn replace(&mut self, changes: Vec<(u32, Vec<NodeId>)>) -> MetaDone {
        let mut is_changed = false;
        for (shard, nodes) in changes {
            let place = &mut self.map[shard as usize];
            if *place != nodes {
                *place = nodes;
                self.dirty.shards.insert(shard);
                is_changed = true;
            }
        }
        if !is_changed {
            return MetaDone::Unchanged;
        }
        self.epoch += 1;
        self.dirty.head = true;
        MetaDone::Changed(self.epoch)
    }

    /// Checks all invariants: after every command in tests, and after loading rows.
    fn check(&self) -> Result<(), &'static str> {
        if self.nodes.keys().next_back().is_some_and(|newest| *newest > self.last_node) {
            return Err("a node's number is above the last one assigned");
        }
        if self.members().count() > META_NODES_MAX {
            return Err("too many nodes");
        }
        for replicas in &self.map {
            let is_sorted = replicas.windows(2).all(|pair| pair[0] < pair[1]);
            let are_members = replicas.iter().all(|node| {
                let state = self.nodes.get(node).map(|row| row.state);
                matches!(state, Some(NodeState::Active | NodeState::Leaving))
            });
            if !is_sorted || !are_members || replicas.is_empty() != (self.epoch == 0) {
                return Err("the replicas of a shard are invalid");
            }
        }
        Ok(())
    }
}

impl core::fmt::Display for MetaRefused {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        f.write_str(match self {
            Self::Founding => "the cluster has not been founded yet, or was founded before",
            Self::UnknownNode => "there is no such node",
            Self::NumberTaken => "that number was assigned to a node before",
            Self::UnknownShard => "there is no such shard",
            Self::NotActive => "the node is not active, so it cannot receive shards",
            Self::NotThere => "the first node does not hold the shard, or the second already does",
            Self::Transition => "the node cannot change from its current state to that one",
            Self::HoldsShards => {
                "the node still holds shards; mark it as leaving, balance, and wait until they have moved"
            }
            Self::LastNode => "the last active node cannot leave",
            Self::Replicas => "a shard must have one to seven replicas, each on a different node",
            Self::Version => "a node does not support the machine version that this needs; upgrade it",
            Self::Full => "the cluster already has the maximum number of nodes",
        })
    }
}

impl std::error::Error for MetaRefused {}
