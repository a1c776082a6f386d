//! `/cluster`: reads and changes the nodes of a cluster and the placement of shards.

use std::net::SocketAddr;
use std::time::Duration;

use serde::{Deserialize, Serialize};

/// Time limit for the router loop and the metadata group to process a command.
pub const COMMAND_TIMEOUT: Duration = Duration::from_secs(5);

/// How long to retry while a group has no leader.
pub const UNAVAILABLE_MAX: Duration = Duration::from_secs(15);

/// Pause between two polls.
pub const POLL_EVERY: Duration = Duration::from_millis(250);

/// A change of the cluster: the body of `POST /cluster`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Change {
    /// The node receives no more shards. The next balance moves its shards to other nodes.
    Leave {
        /// Number of the node.
        node: u64,
    },
    /// Cancels the removal of a node.
    Stay {
        /// Number of the node.
        node: u64,
    },
    /// Removes the node from the members. This is final.
    Gone {
        /// Number of the node.
        node: u64,
    },
    /// Moves one replica of a shard's Raft group.
    Move {
        /// Number of the shard.
        shard: u32,
        /// Node that has the replica now.
        from: u64,
        /// Node that should have the replica.
        to: u64,
    },
    /// Spreads all shards over the active nodes.
    Balance {
        /// New number of replicas per shard. 0 = unchanged, or three if the cluster has had too few nodes for that.
        replicas: u8,
    },
    /// Halves all Raft groups until there are enough, or one for each shard.
    Split {
        /// Least number of groups.
        groups: u32,
    },
}

/// The metadata as a node has applied it.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ClusterView {
    /// Increases with every change of the shard map. 0 = the cluster is not founded yet.
    pub epoch: u64,
    /// When the cluster was founded, Unix milliseconds. It changes only if all nodes have lost their data.
    pub founded_ms: Option<u64>,
    /// Version of the replicated state machines in use, which every node supports.
    pub version: u8,
    /// All known nodes, including those that have left recently.
    pub nodes: Vec<NodeView>,
    /// For each shard, the nodes that should have a replica.
    pub map: Vec<Vec<u64>>,
    /// The first shard of each Raft group that should exist.
    pub groups: Vec<u32>,
}

/// A node in the metadata.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct NodeView {
    /// Number of the node.
    pub node: u64,
    /// `joining`, `active`, `leaving` or `gone`.
    pub state: String,
    /// Address for other nodes.
    pub peer: SocketAddr,
    /// Address for clients.
    pub client: Option<SocketAddr>,
    /// Address for operations.
    pub ops: Option<SocketAddr>,
    /// Failure domain. Empty if unknown.
    pub zone: String,
    /// Newest version of the replicated state machines that the node supports.
    pub speaks: u8,
}

impl NodeView {
    /// Returns where to connect to the operations port. A node that listens on all its addresses has registered none.
    pub fn ops_address(&self) -> Option<SocketAddr> {
        self.ops.map(|ops| if ops.ip().is_unspecified() { (self.peer.ip(), ops.port()).into() } else { ops })
    }
}

impl ClusterView {
    /// Returns the nodes that have left the cluster.
    pub fn gone(&self) -> impl Iterator<Item = u64> {
        self.nodes.iter().filter(|row| row.state == "gone").map(|row| row.node)
    }

    /// Returns the minimum number of replicas that the map assigns to a shard.
    pub fn replicas(&self) -> usize {
        self.map.iter().map(Vec::len).min().unwrap_or(0)
    }

    /// Returns the minimum number of replicas per shard now, and after these nodes have left.
    pub fn replicas_without(&self, nodes: &[u64]) -> (usize, usize) {
        let wanted = self.replicas();
        let others =
            self.nodes.iter().filter(|row| row.state == "active" && !nodes.contains(&row.node)).count();
        (wanted, wanted.min(others))
    }

    /// The number of shards that a node should hold.
    pub fn shards_of(&self, node: u64) -> usize {
        self.map.iter().filter(|nodes| nodes.contains(&node)).count()
    }
}
