//! The arguments of `throng serve`.

use std::net::SocketAddr;
use std::num::NonZeroU64;
use std::path::{Path, PathBuf};

use clap::{Args, ValueEnum};
use serde::Deserialize;

/// The roles of a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum Role {
    /// Holds client sessions, and does all that api does.
    Gateway,
    /// Serves HTTP and the chat app, but neither WebSocket nor QUIC.
    Api,
    /// Numbers messages, tracks members and fans messages out. Runs together with storage.
    Router,
    /// Holds the Raft log and the state. Runs together with router.
    Storage,
    /// Sends push notifications, also for routers without this role.
    Push,
}

/// The form of log lines.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, ValueEnum)]
#[serde(rename_all = "lowercase")]
pub(crate) enum LogFormat {
    /// Lines for people.
    #[default]
    Text,
    /// One JSON object per line.
    Json,
}

/// Arguments of `throng serve`.
#[derive(Clone, Debug, Args)]
pub(crate) struct ServeArgs {
    /// Configuration file (TOML). Variables (`throng config env`) and flags override it.
    #[arg(long, value_name = "FILE")]
    pub(crate) config: Option<PathBuf>,
    /// Directory for all data of the node.
    #[arg(long, value_name = "DIR")]
    pub(crate) data_dir: Option<PathBuf>,
    /// Address for clients: HTTP and WebSocket on TCP, and QUIC on UDP with the same port number.
    #[arg(long, value_name = "ADDR", value_parser = crate::address::resolve)]
    pub(crate) listen: Option<SocketAddr>,
    /// Address for other nodes and gateways. Outside loopback it requires `--peer-cert`, `--peer-key` and `--peer-ca`.
    #[arg(long, value_name = "ADDR", value_parser = crate::address::resolve)]
    pub(crate) peer_listen: Option<SocketAddr>,
    /// Address for health checks, status, metrics and administration. Changes require the token in `keys/ops.token`.
    #[arg(long, value_name = "ADDR", value_parser = crate::address::resolve)]
    pub(crate) ops_listen: Option<SocketAddr>,
    /// Roles of this process; all of them by default.
    #[arg(long, value_enum, value_delimiter = ',', value_name = "ROLE,…")]
    pub(crate) role: Option<Vec<Role>>,
    /// Peer addresses (IP address or host name, with port) of the running cluster to join. With `--role gateway`, list
    /// all routers. Host names are resolved on every connection attempt.
    #[arg(long, value_delimiter = ',', value_name = "ADDR,…")]
    pub(crate) join: Option<Vec<String>>,
    /// Failure domain, such as a rack or a zone. Replicas of a shard are spread across zones.
    #[arg(long, value_name = "NAME")]
    pub(crate) zone: Option<String>,
    /// Region of this process. Clients get the gateways of the nearest region first.
    #[arg(long, value_name = "NAME")]
    pub(crate) region: Option<String>,
    /// Where clients reach this gateway: `https://HOST[:PORT][/PREFIX]`, and optionally `quic://HOST[:PORT]`.
    #[arg(long, value_delimiter = ',', value_name = "URL,…")]
    pub(crate) public_url: Option<Vec<String>>,
    /// Number of this node. A node that joins a cluster is assigned one, and a process without a router derives one.
    #[arg(long, value_name = "N")]
    pub(crate) node_id: Option<u64>,
    /// The founding nodes of a new cluster with their peer addresses, for example
    /// `1=10.0.0.1:4401,2=node-2.example:4401`.
    #[arg(long, value_delimiter = ',', value_name = "N=ADDR,…")]
    pub(crate) peers: Option<Vec<String>>,
    /// Cluster id (32 hexadecimal digits). A new single node generates one.
    #[arg(long, value_name = "HEX")]
    pub(crate) cluster_id: Option<String>,
    /// Number of shards. It cannot change once the data directory exists.
    #[arg(long, value_name = "N")]
    pub(crate) shards: Option<u32>,
    /// Directory for the token key and the development certificate. Defaults to `keys` in the data directory.
    #[arg(long, value_name = "DIR")]
    pub(crate) keys: Option<PathBuf>,
    /// SQLite file with the accounts, which the nodes on this machine share. It is not used if `accounts.database` is a
    /// PostgreSQL URL.
    #[arg(long, value_name = "FILE")]
    pub(crate) accounts_file: Option<PathBuf>,
    /// Use the database of accounts from now on, even if it is empty, belongs to another cluster, or is not the one that
    /// this node had before. Give this flag for one start only.
    #[arg(long)]
    pub(crate) adopt_database: bool,
    /// If the data directory is empty, serve no one until `throng restore --ops` has filled it.
    #[arg(long)]
    pub(crate) await_restore: bool,
    /// Public name of this server. It gets a certificate from Let's Encrypt, whose terms you thereby accept, and listens
    /// on port 443 with strict limits.
    #[arg(long, value_delimiter = ',', value_name = "NAME,…")]
    pub(crate) domain: Option<Vec<String>>,
    /// TLS certificate chain (PEM) for wss and QUIC. Without one, the node creates a development certificate.
    #[arg(long, value_name = "FILE", requires = "tls_key")]
    pub(crate) tls_cert: Option<PathBuf>,
    /// Private key of `--tls-cert` (PEM).
    #[arg(long, value_name = "FILE", requires = "tls_cert")]
    pub(crate) tls_key: Option<PathBuf>,
    /// Certificate (PEM) for mutual TLS with other nodes, issued to `node-N.CLUSTER.throng`, or to
    /// `gateway.CLUSTER.throng` for a process with only the gateway role. The file is checked for changes every few
    /// seconds.
    #[arg(long, value_name = "FILE", requires_all = ["peer_key", "peer_ca"])]
    pub(crate) peer_cert: Option<PathBuf>,
    /// Private key of `--peer-cert` (PEM).
    #[arg(long, value_name = "FILE", requires_all = ["peer_cert", "peer_ca"])]
    pub(crate) peer_key: Option<PathBuf>,
    /// Certificates (PEM) of the private authorities that sign peer certificates.
    #[arg(long, value_name = "FILE", requires_all = ["peer_cert", "peer_key"])]
    pub(crate) peer_ca: Option<PathBuf>,
    /// File to which the node writes its addresses as JSON once it accepts traffic.
    #[arg(long, value_name = "FILE")]
    pub(crate) ready_file: Option<PathBuf>,
    /// Additional address that echoes WebSocket messages, for conformance tests.
    #[arg(long, value_name = "ADDR", value_parser = crate::address::resolve)]
    pub(crate) ws_echo: Option<SocketAddr>,
    /// Number of gateway event loops for WebSocket. Defaults to one for every three cores, or one per core without a router.
    #[arg(long, value_name = "N")]
    pub(crate) loops: Option<usize>,
    /// Number of gateway event loops for QUIC. Defaults to `--loops`.
    #[arg(long, value_name = "N")]
    pub(crate) quic_loops: Option<usize>,
    /// Number of router loops, 1 to 16. Defaults to one for every three cores, or for every two without a gateway.
    /// With `--loops`, it defaults to that number, or to 1 if that is 2.
    #[arg(long, value_name = "N", overrides_with = "router_loops")]
    pub(crate) router_loops: Option<usize>,
    /// Number of nodes that share this machine. It divides the cores and the default size of the caches.
    #[arg(long, value_name = "N")]
    pub(crate) local_nodes: Option<NonZeroU64>,
    /// I/O back end for WebSocket sessions: `auto`, `epoll` or `io_uring`.
    #[arg(long, value_name = "NAME")]
    pub(crate) backend: Option<String>,
    /// Whether to probe the client ports of other nodes with messages, for the operations page. Default: true.
    #[arg(long, value_name = "BOOL", env = "THRONG_PROBES")]
    pub(crate) probes: Option<bool>,
    /// Form of the log on standard error.
    #[arg(long, value_enum, value_name = "FORMAT", env = "THRONG_LOG_FORMAT")]
    pub(crate) log_format: Option<LogFormat>,
    /// Write the log in small segments, for tests that start many nodes.
    #[arg(long, hide = true, env = "THRONG_SMALL_SEGMENTS")]
    pub(crate) small_segments: bool,
    /// Stop when the parent process exits, for use under a supervisor.
    #[arg(long)]
    pub(crate) exit_with_parent: bool,
}

impl ServeArgs {
    /// Whether a node with this data directory would wait for a restore.
    pub(crate) fn awaits_restore(&self, data_dir: &Path) -> bool {
        self.await_restore && !data_dir.join("FORMAT").exists()
    }
}
