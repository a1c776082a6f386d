//! The search index of a node.

use serde::{Deserialize, Serialize};

/// The search part of `/status` and of the metrics. Counters begin at the start of the process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SearchView {
    /// Time since the index last had everything that the state store had.
    pub lag_ms: u64,
    pub messages: u64,
    /// Size of the files.
    pub bytes: u64,
    /// How often the index had to be opened again.
    pub failures: u64,
    /// Requests by their outcome. A search makes one for each shard with channels of its user.
    pub complete: u64,
    pub incomplete: u64,
    pub refused: u64,
}
