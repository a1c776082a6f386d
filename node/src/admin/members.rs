//! `/cluster`: reads and changes the nodes of a cluster and the placement of shards.

use std::net::SocketAddr;
use std::time::{Duration, Instant};

use serde::{Deserialize, Serialize};
use throng_router::{RouterHandle, RouterInput};
use throng_router_core::meta::{Meta, MetaCommand, MetaDone, MetaError, NodeState};
use throng_wire::{NodeId, ShardId};

use crate::admin::ask::{fetch, get};
use crate::admin::status::Status;
use crate::error::Failure;

/// Time limit for the router loop and the metadata group to process a command.
pub(crate) const COMMAND_TIMEOUT: Duration = Duration::from_secs(5);

/// How long to retry while a group has no leader.
pub(crate) const UNAVAILABLE_MAX: Duration = Duration::from_secs(15);

/// Pause between two polls.
pub(crate) const LOOK_EVERY: Duration = Duration::from_millis(250);

/// A change of the cluster: the body of `POST /cluster`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub(crate) enum Change {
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
    /// Moves one replica.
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
        /// New number of replicas per shard. 0 = unchanged.
        replicas: u8,
    },
}

impl Change {
    fn command(&self) -> MetaCommand {
        let state = |node, state| MetaCommand::SetState { node: NodeId(node), state };
        match *self {
            Self::Leave { node } => state(node, NodeState::Leaving),
            Self::Stay { node } => state(node, NodeState::Active),
            Self::Gone { node } => state(node, NodeState::Gone),
            Self::Move { shard, from, to } => {
                MetaCommand::Move { shard: ShardId(shard), from: NodeId(from), to: NodeId(to) }
            }
            Self::Balance { replicas } => MetaCommand::Balance { replicas },
        }
    }

    /// Sends the change to the metadata group and waits for the result.
    ///
    /// # Errors
    /// The reason why nothing changed.
    pub(crate) fn carry_out(&self, router: &RouterHandle) -> Result<String, String> {
        let deadline = Instant::now() + UNAVAILABLE_MAX;
        loop {
            let (reply, answer) = crossbeam_channel::bounded(1);
            router.send(RouterInput::Meta(Box::new(self.command()), reply));
            match answer.recv_timeout(COMMAND_TIMEOUT).map_err(|_| "the router loop does not answer")? {
                Ok(MetaDone::Changed(epoch)) => {
                    await_epoch(router, epoch);
                    return Ok(format!("changed, epoch {epoch} of the map\n"));
                }
                Ok(MetaDone::Unchanged | MetaDone::Registered(_)) => return Ok("nothing to change\n".into()),
                Err(MetaError::Unavailable) if Instant::now() < deadline => std::thread::sleep(LOOK_EVERY),
                Err(error) => return Err(error.to_string()),
            }
        }
    }
}

/// Waits until this node has applied the change too, because the next request may read it here.
fn await_epoch(router: &RouterHandle, epoch: u64) {
    let deadline = Instant::now() + COMMAND_TIMEOUT;
    while ClusterView::ask(router).is_some_and(|view| view.epoch < epoch) && Instant::now() < deadline {
        std::thread::sleep(Duration::from_millis(5));
    }
}

/// The metadata as a node has applied it.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct ClusterView {
    /// Increases with every change of the shard map. 0 = the cluster is not founded yet.
    pub(crate) epoch: u64,
    /// Version of the replicated state machines in use, which every node supports.
    pub(crate) version: u8,
    /// All known nodes, including those that have left recently.
    pub(crate) nodes: Vec<NodeView>,
    /// For each shard, the nodes that should have a replica.
    pub(crate) map: Vec<Vec<u64>>,
}

/// A node in the metadata.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct NodeView {
    /// Number of the node.
    pub(crate) node: u64,
    /// `joining`, `active`, `leaving` or `gone`.
    pub(crate) state: String,
    /// Address for other nodes.
    pub(crate) peer: SocketAddr,
    /// Address for clients.
    pub(crate) client: Option<SocketAddr>,
    /// Address for operations.
    pub(crate) ops: Option<SocketAddr>,
    /// Failure domain. Empty if unknown.
    pub(crate) zone: String,
    /// Newest version of the replicated state machines that the node supports.
    pub(crate) speaks: u8,
}

impl NodeView {
    /// Returns where to connect to the operations port. A node that listens on all its addresses has registered none.
    pub(crate) fn ops_address(&self) -> Option<SocketAddr> {
        self.ops.map(|ops| if ops.ip().is_unspecified() { (self.peer.ip(), ops.port()).into() } else { ops })
    }
}

impl ClusterView {
    /// Queries the router loop. Returns `None` if it does not answer or has no metadata.
    pub(crate) fn ask(router: &RouterHandle) -> Option<Self> {
        let (reply, answer) = crossbeam_channel::bounded(1);
        router.try_send(RouterInput::Metadata(reply)).ok()?;
        answer.recv_timeout(COMMAND_TIMEOUT).ok().flatten().map(|meta| Self::of(&meta))
    }

    fn of(meta: &Meta) -> Self {
        let node = |row: &throng_router_core::meta::NodeRow| NodeView {
            node: row.id.0,
            state: match row.state {
                NodeState::Joining => "joining",
                NodeState::Active => "active",
                NodeState::Leaving => "leaving",
                NodeState::Gone => "gone",
            }
            .into(),
            peer: row.peer,
            client: row.client,
            ops: row.ops,
            zone: row.zone.clone(),
            speaks: row.speaks.newest,
        };
        let replicas = |shard| meta.replicas(ShardId(shard)).iter().map(|node| node.0).collect();
        Self {
            epoch: meta.epoch(),
            version: meta.version(),
            nodes: meta.nodes().map(node).collect(),
            map: (0..meta.shards()).map(replicas).collect(),
        }
    }

    /// Fetches the metadata from the node at an operations address.
    ///
    /// # Errors
    /// [`Failure::Runtime`] if the node does not answer.
    pub(crate) fn fetch(ops: SocketAddr) -> Result<Self, Failure> {
        let body = get(ops, "/cluster")?;
        serde_json::from_str(&body)
            .map_err(|e| Failure::runtime(format!("{ops} did not return valid cluster metadata"), e))
    }

    /// Returns the nodes that have left the cluster.
    pub(crate) fn gone(&self) -> impl Iterator<Item = u64> {
        self.nodes.iter().filter(|row| row.state == "gone").map(|row| row.node)
    }

    /// Returns the minimum number of replicas per shard now, and after `node` has left.
    pub(crate) fn replicas_without(&self, node: u64) -> (usize, usize) {
        let wanted = self.map.iter().map(Vec::len).min().unwrap_or(0);
        let others = self.nodes.iter().filter(|row| row.state == "active" && row.node != node).count();
        (wanted, wanted.min(others))
    }

    pub(crate) fn shards_of(&self, node: u64) -> usize {
        self.map.iter().filter(|nodes| nodes.contains(&node)).count()
    }
}

impl NodeView {
    /// Fetches the status from the node's operations port.
    ///
    /// # Errors
    /// A clause with the reason, to be used in a longer message.
    pub(crate) fn status(&self) -> Result<Status, String> {
        let node = self.node;
        let ops = self.ops.ok_or_else(|| format!("node {node} has no operations port"))?;
        match fetch(ops) {
            Ok(status) if status.ready.node == node => Ok(status),
            // This happens if `ops_listen` is on loopback: then all nodes have registered the same address.
            Ok(status) => Err(format!("node {} answers at {ops} instead of node {node}", status.ready.node)),
            Err(_) => Err(format!("node {node} does not answer at {ops}")),
        }
    }

    /// Checks that this node has applied the removal of another one.
    ///
    /// # Errors
    /// A clause that says that it has not, or why this is unknown.
    pub(crate) fn has_removed(&self, removed: u64) -> Result<(), String> {
        self.status()?;
        let ops = self.ops.expect("its status came from there");
        let view = ClusterView::fetch(ops).map_err(|error| error.to_string())?;
        match view.nodes.iter().any(|row| row.node == removed && row.state != "gone") {
            true => Err(format!("node {} has not applied it", self.node)),
            false => Ok(()),
        }
    }
}
