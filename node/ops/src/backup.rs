//! `POST /backup`: a node sends one part of a backup, and `throng backup` collects the parts.

use serde::{Deserialize, Serialize};

/// The part that a node is asked for.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Order {
    /// A [`Summary`].
    Summary,
    /// The rows of a shard, as the chunks of a snapshot.
    Shard {
        /// Number of the shard.
        number: u32,
        /// Whether the rows must have everything that the cluster has acknowledged. Only the leader can promise that.
        is_current: bool,
    },
    /// A pack with those of these blobs that the store has. Each is named by its tenant, its channel and its id.
    Blobs(Vec<(u32, String, String)>),
    /// The database of accounts, as `throng_database::transfer` writes it.
    Accounts,
    /// The keys that all processes of the cluster share.
    Keys,
    /// The node writes shards to a bucket itself. It answers with a line of JSON for each, and with empty lines while it works.
    Share(Share),
}

/// The shards that one node writes.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Share {
    /// The URL of the backup.
    pub location: String,
    /// The folder of the backup before it, if it is incremental.
    pub base: Option<String>,
    pub contents: Contents,
    pub shards: Vec<u32>,
}

/// The choices that apply to every shard of a backup.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct Contents {
    /// Number of shards of the cluster.
    pub shards: u32,
    /// As in [`Order::Shard`].
    pub is_current: bool,
    /// Whether the blobs are copied too.
    pub has_files: bool,
}

/// The contents of a backup of the node's cluster.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Summary {
    /// The data format of the node: `throng_storage::FORMAT_VERSION`.
    pub format: u32,
    /// Number of shards, without the metadata group.
    pub shards: u32,
    /// Current history epoch.
    pub epoch: u64,
    /// Whether there is a database of accounts. `None` if the node cannot know, because only gateways have the setting.
    pub has_accounts: Option<bool>,
    /// Whether the node knows a store of blobs.
    pub has_store: bool,
}
