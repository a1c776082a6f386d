//! `GET /settled`: whether the cluster has settled (docs/operate/operations.md).

use std::time::Duration;

use serde::{Deserialize, Serialize};

/// How long a request waits unless it has the parameter `wait`.
pub const WAIT_DEFAULT: Duration = Duration::from_secs(10);

/// The longest time that one request waits. Proxies end requests that are silent for longer.
pub const WAIT_MAX: Duration = Duration::from_secs(60);

/// How many reasons a summary names.
const SUMMARY_REASONS: usize = 3;

/// The answer to `GET /settled`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Settled {
    pub is_settled: bool,
    /// The work that the cluster is waiting for, as clauses for people. Programs must not depend on their words.
    pub pending: Vec<String>,
    /// The members that did not answer. The cluster does not settle until they return or are removed.
    pub silent: Vec<u64>,
}

impl Settled {
    /// Returns the first reasons on one line.
    pub fn summary(&self) -> String {
        let (named, others) = self.pending.split_at(self.pending.len().min(SUMMARY_REASONS));
        match others.len() {
            0 => named.join("; "),
            count => format!("{}; and {count} more", named.join("; ")),
        }
    }
}

/// The answer to `GET /settled/node`, with which a node asks the other members for their parts.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct NodeSettled {
    /// Id of the cluster, hexadecimal.
    pub cluster: String,
    pub node: u64,
    /// Empty if this node has settled.
    pub pending: Vec<String>,
}
