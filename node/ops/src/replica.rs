//! `POST /verify`: the answer about one replica of a shard.

use serde::{Deserialize, Serialize};

/// A node's report about its replica of a shard.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReplicaView {
    /// Whether the node has a replica.
    pub is_there: bool,
    /// Whether the node is too busy to check the replica now.
    pub is_busy: bool,
    /// Newest applied entry, in the checked state or, if nothing was checked, now.
    pub applied: u64,
    /// Hash over all rows, hexadecimal. `None` if nothing was checked, because the replica was not at the requested
    /// entry.
    pub hash: Option<String>,
    /// Number of channels checked.
    pub channels: u64,
    /// Number of events checked.
    pub events: u64,
    /// The first inconsistencies and read errors.
    pub findings: Vec<String>,
    /// Total number of inconsistencies and read errors.
    pub bad: u64,
}
