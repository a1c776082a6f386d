//! `GET /status`: the status of a node.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use throng_router::RouterStatus;
use throng_router_core::{Budgets, Pressure};
use throng_runtime::tls::PeerTls;
use throng_runtime::unix_millis;

use crate::admin::ready::Ready;
use crate::admin::scrub::ScrubView;
use crate::admin::store_view::StoreView;

/// Takes the place of a close code if a connection ended without a close.
pub(crate) const LOST: &str = "connection_lost";

/// The answer to `GET /status`.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Status {
    /// The process and its addresses.
    pub(crate) ready: Ready,
    /// Id of the cluster, hexadecimal.
    pub(crate) cluster: String,
    /// Resident memory of the process, bytes.
    pub(crate) resident_bytes: u64,
    /// Number of client sessions.
    pub(crate) gateway_sessions: u64,
    /// Memory used by client sessions, bytes by component. `kernel` is an estimate based on the number of TCP sockets.
    pub(crate) connection_bytes: BTreeMap<String, u64>,
    /// Clients refused since the start of the process, by reason.
    pub(crate) denials: BTreeMap<String, u64>,
    /// Sessions that have ended since the start of the process, by the label of their close code or [`LOST`].
    #[serde(default)]
    pub(crate) closes: BTreeMap<String, u64>,
    /// Messages acknowledged since the start of the process.
    #[serde(default)]
    pub(crate) acked_sends: u64,
    /// Messages refused since the start of the process, by the label of their error code.
    #[serde(default)]
    pub(crate) send_refusals: BTreeMap<String, u64>,
    /// Failure domain of the node. Empty if unknown.
    #[serde(default)]
    pub(crate) zone: String,
    /// The use of processor, memory, disk and links.
    #[serde(default)]
    pub(crate) resources: Resources,
    /// Whether the node is moving its clients to other gateways.
    pub(crate) is_draining: bool,
    /// Whether it does so because it reaches no other node.
    #[serde(default)]
    pub(crate) is_cut_off: bool,
    /// A leader that the gateway cannot reach, although other nodes follow it.
    #[serde(default)]
    pub(crate) missed_leader: Option<u64>,
    /// Default destinations of a drain.
    #[serde(default)]
    pub(crate) drain_endpoints: Vec<String>,
    /// Highest number of replicas among the shards with a replica here.
    pub(crate) voters: usize,
    /// The certificate for peer links. Without one, the links are unencrypted.
    pub(crate) peer_certificate: Option<CertificateView>,
    /// Requests refused by the operations port, by reason.
    #[serde(default)]
    pub(crate) refused_requests: BTreeMap<String, u64>,
    /// Unknown messages received from newer nodes and gateways since the start of the process.
    #[serde(default)]
    pub(crate) unknown_messages: u64,
    /// The roles router and storage, if this process has them.
    pub(crate) router: Option<RouterView>,
    /// Push notifications, if this process sends them.
    #[serde(default)]
    pub(crate) push: Option<PushView>,
    /// Traces, if this process sends them.
    #[serde(default)]
    pub(crate) traces: Option<TracesView>,
    /// Results of scrubs.
    pub(crate) scrub: Option<ScrubView>,
    /// Size of the log on disk.
    pub(crate) log: Option<LogView>,
    /// How the state store's cache serves reads of history. `None` without the storage role or without recording.
    #[serde(default)]
    pub(crate) block_cache: Option<BlockCacheView>,
    /// The database of accounts, if this process uses one.
    #[serde(default)]
    pub(crate) database: Option<DatabaseView>,
    /// Id of the database of accounts that this process has used.
    #[serde(default)]
    pub(crate) database_id: Option<String>,
}

/// The database of accounts in `/status`.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct DatabaseView {
    /// Why this process cannot use it; `None` if it can.
    pub(crate) outage: Option<String>,
    /// Statements and connection attempts that have failed since the start of the process.
    pub(crate) errors: u64,
}

/// The block cache in `/status`. The counters cover FETCH and LIST since the start of the process.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(crate) struct BlockCacheView {
    /// Blocks found in the cache.
    pub(crate) hits: u64,
    /// Blocks read from a file.
    pub(crate) misses: u64,
    /// Size of the blocks that were read from a file.
    pub(crate) read_bytes: u64,
    /// Size of all blocks that are in the cache now.
    pub(crate) bytes: u64,
}

/// The use of processor, memory, disk and network in `/status`.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Resources {
    /// Processors that this process may use.
    pub(crate) cores: u64,
    /// Processors of the machine.
    pub(crate) machine_cores: u64,
    /// CPU time of this process since its start.
    pub(crate) cpu_seconds: f64,
    /// Time in which its loops and the log thread could have run but had no processor, summed over these threads.
    pub(crate) cpu_wait_seconds: f64,
    /// CPU time of all processes since the start of the machine.
    pub(crate) machine_cpu_seconds: f64,
    /// The memory limit of the node or its cgroup, if there is one.
    pub(crate) memory_limit_bytes: Option<u64>,
    /// Memory of the machine.
    pub(crate) machine_memory_bytes: u64,
    /// Free space on the file system of the data directory. `None` without the storage role.
    pub(crate) disk_free_bytes: Option<u64>,
    /// Size of that file system.
    pub(crate) disk_size_bytes: Option<u64>,
    /// Size of the files of the state store. It grows at flushes, not with every message.
    pub(crate) state_bytes: Option<u64>,
    /// Bytes sent and received on links to other processes since the start.
    pub(crate) peer_bytes: u64,
}

/// The push part of `/status`. All numbers but the first are since the start of the process.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(crate) struct PushView {
    /// Notifications in the queues of the shards led by this node, including those of users who are online.
    pub(crate) queued: u64,
    /// Notifications that a push service or the webhook accepted.
    pub(crate) sent: u64,
    /// Attempts that failed and are repeated.
    pub(crate) failed: u64,
    /// Notifications that were refused, too old, or did not fit a queue.
    pub(crate) dropped: u64,
    /// Subscriptions that their push service did not know any more.
    pub(crate) gone: u64,
}

/// The traces part of `/status`, since the start of the process.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(crate) struct TracesView {
    /// Traces that the collector accepted.
    pub(crate) sent: u64,
    /// Traces that did not fit the queue, or whose request failed in whole or in part.
    pub(crate) dropped: u64,
}

/// The log part of `/status`.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(crate) struct LogView {
    /// Size of all segments, bytes.
    pub(crate) bytes: u64,
    /// Bytes over budget, kept because entries are still needed.
    pub(crate) over_budget_bytes: u64,
}

/// The peer certificate part of `/status`.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct CertificateView {
    /// Name in the certificate.
    pub(crate) name: String,
    /// Seconds until the certificate expires.
    pub(crate) seconds_left: u64,
    /// Whether less than a fifth of its lifetime is left.
    pub(crate) is_ending: bool,
}

impl CertificateView {
    pub(crate) fn of(tls: &PeerTls) -> Self {
        let (life, now) = (tls.life(), unix_millis() / 1000);
        Self { name: tls.name().to_string(), seconds_left: life.left(now), is_ending: life.is_ending(now) }
    }
}

/// The router part of `/status`.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct RouterView {
    /// Number of shards of the cluster.
    pub(crate) shards: usize,
    /// Number of shards led by this node.
    pub(crate) serving: usize,
    /// Number of shards with a replica here but no known leader.
    pub(crate) leaderless: usize,
    /// Those of them that are not just changing their leader.
    #[serde(default)]
    pub(crate) unavailable: usize,
    /// Number of shards with a replica here.
    pub(crate) replicas: usize,
    /// For each shard with a replica here, the nodes that have a replica.
    pub(crate) shard_members: Vec<Vec<u64>>,
    /// For each shard with a replica here, the nodes whose replica can vote.
    pub(crate) shard_voters: Vec<Vec<u64>>,
    /// Leader of the metadata group. 0 = unknown.
    pub(crate) metadata_leader: u64,
    /// Newest entry of the metadata group applied here.
    pub(crate) metadata_applied: u64,
    /// For each shard: leader (0 = unknown), term, and newest entry applied here.
    pub(crate) shard_leader_term_applied: Vec<(u64, u64, u64)>,
    /// For each shard: entries that its slowest replica has not confirmed. 0 unless this node is the leader.
    #[serde(default)]
    pub(crate) shard_lag: Vec<u64>,
    /// Nodes with an established link.
    pub(crate) links_up: Vec<u64>,
    /// Number of connected gateway loops.
    pub(crate) gateways: usize,
    /// Connections refused by the peer port since the start of the process.
    pub(crate) peers_refused: u64,
    /// Number of sessions registered here.
    pub(crate) registered_sessions: usize,
    /// Memory used by the registry of sessions, bytes.
    pub(crate) registry_bytes: usize,
    /// Number of entries applied here, over all shards.
    pub(crate) applied_entries: u64,
    /// Retention commands proposed here since the start of the process.
    pub(crate) retentions: u64,
    /// Changes of presence sent to gateways since the start of the process. A user who reconnects in time causes none.
    pub(crate) presence_changes: u64,
    /// Requests that the budgets of users have refused, by budget.
    #[serde(default)]
    pub(crate) budget_refusals: BTreeMap<String, u64>,
    /// Events stored in channels whose shard this node leads, since the start.
    pub(crate) events: u64,
    /// Rows that they and changes of users have written in inboxes, since the start.
    pub(crate) inbox_rows: u64,
    /// Why clients that send receive BUSY: `disk` (nearly full) or `state` (the state store cannot keep up).
    pub(crate) busy: Vec<String>,
    /// The Raft groups on this node.
    pub(crate) store: StoreView,
}

impl From<RouterStatus> for RouterView {
    fn from(status: RouterStatus) -> Self {
        let here = || status.shards.iter().filter(|shard| !shard.members.is_empty());
        let suspects = status.shards.iter().chain(&status.metadata).filter(|shard| shard.is_suspect);
        Self {
            shards: status.shards.len(),
            serving: status.shards.iter().filter(|shard| shard.serving).count(),
            leaderless: here().filter(|shard| shard.leader.is_none()).count(),
            unavailable: here().filter(|shard| !shard.is_available).count(),
            replicas: here().count(),
            shard_members: status
                .shards
                .iter()
                .map(|shard| shard.members.iter().map(|node| node.0).collect())
                .collect(),
            shard_voters: status
                .shards
                .iter()
                .map(|shard| shard.voters.iter().map(|node| node.0).collect())
                .collect(),
            metadata_leader: status
                .metadata
                .as_ref()
                .and_then(|metadata| metadata.leader)
                .map_or(0, |node| node.0),
            metadata_applied: status.metadata.as_ref().map_or(0, |metadata| metadata.applied),
            shard_leader_term_applied: status
                .shards
                .iter()
                .map(|shard| (shard.leader.map_or(0, |node| node.0), shard.term, shard.applied))
                .collect(),
            shard_lag: status.shards.iter().map(|shard| shard.lag).collect(),
            links_up: status.links_up.iter().map(|node| node.0).collect(),
            gateways: status.gateways,
            peers_refused: status.peers_refused,
            registered_sessions: status.sessions,
            registry_bytes: status.registry_bytes,
            retentions: status.retentions,
            presence_changes: status.presence_changes,
            budget_refusals: Budgets::NAMES
                .map(str::to_owned)
                .into_iter()
                .zip(status.budget_refusals)
                .collect(),
            events: status.events,
            inbox_rows: status.inbox_rows,
            busy: status.pressures.iter().map(|pressure| reason(*pressure).to_owned()).collect(),
            applied_entries: status.shards.iter().map(|shard| shard.applied).sum(),
            store: StoreView::of(&status.store, suspects.map(|shard| shard.shard.0).collect()),
        }
    }
}

fn reason(pressure: Pressure) -> &'static str {
    match pressure {
        Pressure::Disk => "disk",
        Pressure::State => "state",
    }
}

impl Status {
    /// Whether the node accepts clients and can serve all their requests.
    pub(crate) fn is_ready(&self) -> bool {
        !self.is_draining && self.obstacle().is_none()
    }

    /// Returns why requests for some shards fail. A change of leader does not count, or load balancers would remove
    /// every node whenever one of them restarts.
    pub(crate) fn obstacle(&self) -> Option<String> {
        match (self.missed_leader, &self.router) {
            (Some(node), _) => Some(format!("cannot reach node {node}, which leads some shards")),
            (None, Some(router)) if router.unavailable > 0 => Some("some shards have no leader".into()),
            (None, _) => None,
        }
    }
}
