//! The Raft part of `/status` and `/metrics`.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

/// The Raft part of `/status`. All fields except the first and the last count from the start of the process.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct StoreView {
    /// Shards whose replica here may have lost acknowledged entries. Such a replica does not count towards majorities
    /// until a leader has cleared it. The number after the last shard is the metadata group.
    pub suspects: Vec<u32>,
    /// How often a replica here became suspect.
    pub suspected: u64,
    /// How often a leader cleared a suspect replica here.
    pub cleared: u64,
    /// Elections started by this node.
    pub elections: u64,
    /// Leadership transfers started by this node.
    pub transfers: u64,
    /// Leaderships given up because this node could not reach a majority.
    pub let_go: u64,
    /// Raft snapshots sent.
    pub snapshots_sent: u64,
    /// Raft snapshots installed here.
    pub snapshots_taken: u64,
    /// How often old entries were removed from the log of a group.
    pub truncations: u64,
    /// Group commits submitted to the log.
    pub group_commits: u64,
    /// Reads of entries that were no longer in memory.
    pub log_reads: u64,
    /// Dropped messages from other nodes, by reason.
    pub dropped: BTreeMap<String, u64>,
    /// Size of the log entries in memory, bytes.
    pub tail_bytes: u64,
}
