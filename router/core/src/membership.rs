//! The nodes with which a node keeps links.
//!
//! The registry lists them, but a node's copy of it may be old or missing, and only a link to the leader of the metadata
//! group brings a newer one. So a node without that leader also takes links from nodes that joined after its copy was
//! written. Numbers are never reused, which tells those apart from the nodes that it knows to have left.

use std::collections::BTreeSet;

use throng_base::planted::{Bug, is_planted};
use throng_wire::NodeId;

/// The members of the cluster that one node knows.
#[derive(Clone, Debug)]
pub struct Membership {
    nodes: BTreeSet<NodeId>,
    /// The highest number that the registry has assigned; 0 without a registry.
    last: NodeId,
}

/// Whether a node may have a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Admission {
    Member,
    /// It is not in the registry, and has a higher number than all that are.
    Unknown,
    Departed,
}

impl Membership {
    /// Begins with the nodes that the settings name, and this one.
    pub fn new(nodes: impl IntoIterator<Item = NodeId>) -> Self {
        Self { nodes: nodes.into_iter().collect(), last: NodeId(0) }
    }

    /// Takes over the registry. Nodes that it cannot know yet stay.
    pub fn handle_registry(&mut self, nodes: impl IntoIterator<Item = NodeId>, last: NodeId) {
        self.nodes.retain(|node| *node > last);
        self.nodes.extend(nodes);
        self.last = last;
    }

    /// Handles a node that has proved its number. `is_current` says whether this node has a leader in the metadata group.
    pub fn admit(&mut self, node: NodeId, is_current: bool) -> Admission {
        if !is_current && node > self.last && !is_planted(Bug::NewerNodesRefused) {
            self.nodes.insert(node);
        }
        self.admission(node)
    }

    /// Looks a node up.
    pub fn admission(&self, node: NodeId) -> Admission {
        match self.nodes.contains(&node) {
            true => Admission::Member,
            false if node > self.last => Admission::Unknown,
            false => Admission::Departed,
        }
    }
}
