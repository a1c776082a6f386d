//! The description of a local cluster, by which commands find its nodes.

use std::collections::BTreeSet;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};
use throng_ops::client;
use throng_wire::NodeId;

use crate::error::Failure;
use crate::keys::peer_certificates;

/// File in the data directory that describes the cluster.
pub(crate) const CLUSTER_FILE: &str = "cluster.json";

/// Description of a local cluster. It is stored in `cluster.json`, so a restart uses the same nodes and ports.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct LocalCluster {
    /// Cluster id, hexadecimal.
    pub(crate) cluster_id: String,
    /// Number of shards, if not the default.
    pub(crate) shards: Option<u32>,
    /// Whether all founding nodes have been ready at least once. After that, a node without data is not started: it has
    /// left the cluster, or it has lost entries that it acknowledged.
    pub(crate) is_founded: bool,
    /// The file with the settings of the last start. A node that joins needs them too, above all the database.
    pub(crate) config: Option<PathBuf>,
    /// All nodes that were ever created here. The metadata of the cluster lists the current members ([`ClusterView`]).
    pub(crate) nodes: Vec<LocalNode>,
}

/// One node of a local cluster.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct LocalNode {
    /// Number of the node.
    pub(crate) id: u64,
    /// Address for clients.
    pub(crate) client: SocketAddr,
    /// Address for other nodes.
    pub(crate) peer: SocketAddr,
    /// Address for operations.
    pub(crate) ops: SocketAddr,
    /// Whether it joined the running cluster. Founding nodes did not.
    pub(crate) joined: bool,
    /// Failure domain. Empty if unknown.
    pub(crate) zone: String,
}

impl LocalCluster {
    pub(crate) fn id(&self) -> Result<[u8; 16], Failure> {
        crate::settings::config::cluster_id(&self.cluster_id)
    }

    /// Returns the founding nodes.
    pub(crate) fn founders(&self) -> impl Iterator<Item = &LocalNode> {
        self.nodes.iter().filter(|node| !node.joined)
    }

    pub(crate) fn node_ids(&self) -> Vec<NodeId> {
        self.nodes.iter().map(|node| NodeId(node.id)).collect()
    }

    /// Issues missing certificates for peer links and renews those that expire within the next ten days.
    pub(crate) fn refresh_certificates(&self, dir: &Path) -> Result<(), Failure> {
        peer_certificates::refresh(&dir.join("keys"), self.id()?, &self.node_ids())
    }
}

/// Reads the description, if the file exists.
pub(crate) fn load(path: &Path) -> Result<Option<LocalCluster>, Failure> {
    if !path.exists() {
        return Ok(None);
    }
    let unreadable =
        |e: &dyn std::fmt::Display| Failure::runtime(format!("cannot use {}", path.display()), e);
    let text = throng_runtime::text::read(path).map_err(|e| unreadable(&e))?;
    serde_json::from_str(&text).map(Some).map_err(|e| unreadable(&e))
}

/// Returns the id of the local cluster in a directory, if there is one.
pub(crate) fn id_of(dir: &Path) -> Option<String> {
    load(&dir.join(CLUSTER_FILE)).ok().flatten().map(|cluster| cluster.cluster_id)
}

/// Returns the operations addresses of all members of a local cluster.
///
/// # Errors
/// [`Failure`] if the directory has no cluster or no node answers.
pub(crate) fn ops_addresses(dir: &Path) -> Result<Vec<SocketAddr>, Failure> {
    let path = dir.join(CLUSTER_FILE);
    let cluster =
        load(&path)?.ok_or_else(|| Failure::Config(format!("{} does not exist", path.display())))?;
    let gone = gone(&cluster.nodes)?;
    Ok(cluster.nodes.iter().filter(|node| !gone.contains(&node.id)).map(|node| node.ops).collect())
}

/// Returns the nodes that have left according to at least one node. Leaving is final, and some nodes may not know yet.
///
/// # Errors
/// [`Failure::Runtime`] if no node answers.
pub(crate) fn gone(nodes: &[LocalNode]) -> Result<BTreeSet<u64>, Failure> {
    let (views, failures): (Vec<_>, Vec<_>) =
        nodes.iter().map(|node| client::cluster(node.ops)).partition(Result::is_ok);
    match failures.into_iter().next() {
        Some(Err(failure)) if views.is_empty() => Err(failure.into()),
        _ => Ok(views.into_iter().flatten().flat_map(|view| view.gone().collect::<Vec<_>>()).collect()),
    }
}
