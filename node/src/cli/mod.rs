//! The command line. The doc comments here are what `--help` prints.

mod address;
mod backup;
pub(crate) mod config;
pub(crate) mod db;
mod help;
pub(crate) mod import;
pub(crate) mod manuals;
pub(crate) mod renew;
mod series;
mod serve;
mod talk;
pub(crate) mod user;
mod volume;
mod wait;

use std::net::SocketAddr;
use std::path::PathBuf;

use clap::builder::NonEmptyStringValueParser;
use clap::error::{ContextKind, ContextValue};
use clap::{Args, FromArgMatches, Parser, Subcommand, ValueEnum};
use throng_ops::moment::Moment;
use throng_wire::DeviceId;

pub(crate) use self::address::ops_address;
pub(crate) use self::backup::*;
pub(crate) use self::serve::*;
pub(crate) use self::talk::*;
use self::user::UserCommand;
pub(crate) use self::volume::*;
pub(crate) use self::wait::{ClusterWaitArgs, WaitArgs};

/// The arguments of `throng`. `--help` begins with the description in Cargo.toml.
#[derive(Debug, Parser)]
#[command(name = "throng", version, about, max_term_width = 100)]
pub(crate) struct Cli {
    /// The command to run.
    #[command(subcommand)]
    pub(crate) command: Command,
}

/// Returns the text of `--version`. clap needs it for the life of the process.
fn version() -> &'static str {
    throng_observability::status::build().to_string().leak()
}

/// Parses the arguments of this process. Exits if they are wrong or ask for help. Also returns `--data-dir` and
/// `--ops-token`, whichever command has them.
pub(crate) fn parse() -> (Command, OperatorArgs) {
    let matches = help::grouped()
        .version(version())
        .try_get_matches()
        .unwrap_or_else(|error| without_credentials(error).exit());
    let mut innermost = &matches;
    while let Some((_, inner)) = innermost.subcommand() {
        innermost = inner;
    }
    let data_dir = innermost.try_get_one("data_dir").ok().flatten().cloned();
    let ops_token = innermost.try_get_one("ops_token").ok().flatten().cloned();
    let cli = Cli::from_arg_matches(&matches).unwrap_or_else(|error| error.exit());
    (cli.command, OperatorArgs { data_dir, ops_token })
}

/// Keeps a refused URL with a password out of the message, which ends up in the logs of timers and jobs.
fn without_credentials(mut error: clap::Error) -> clap::Error {
    for kind in [ContextKind::InvalidValue, ContextKind::InvalidArg, ContextKind::InvalidSubcommand] {
        let value = error.get(kind).map(ToString::to_string).unwrap_or_default();
        if (value.contains("://") && value.contains(['@', '?'])) || value.contains("password=") {
            error.insert(kind, ContextValue::String("(hidden)".into()));
            error.remove(ContextKind::Suggested); // it would repeat the value
        }
    }
    error
}

/// The commands of `throng`. Each must be in a group of `help.rs`.
#[derive(Debug, Subcommand)]
pub(crate) enum Command {
    /// Run a node. By default it has all roles and needs no configuration.
    Serve(Box<ServeArgs>),
    /// Run a local cluster, and manage the nodes and shards of any cluster.
    Cluster {
        /// The cluster command to run.
        #[command(subcommand)]
        command: ClusterCommand,
    },
    /// Create, list and disable accounts, reset passwords, and log out users.
    User {
        /// The user command to run.
        #[command(subcommand)]
        command: UserCommand,
    },
    /// Issue a token for a user or a backend, signed with the key in the data directory.
    Token(TokenArgs),
    /// Replace the key that signs tokens. The old one is accepted until its tokens have expired, and no login ends.
    RotateKey(RotateKeyArgs),
    /// Chat with another user or in a group from the terminal.
    Chat(ChatArgs),
    /// Create a group and print its id.
    Group(GroupArgs),
    /// Send one message and print its sequence number.
    Send(SendArgs),
    /// Print messages as they arrive.
    Tail(TailArgs),
    /// Print past messages of a conversation.
    History(HistoryArgs),
    /// Set this device up for end-to-end encryption.
    Keys(KeysArgs),
    /// Search the messages of a user's chats, or rebuild the search index.
    Search(SearchArgs),
    /// Back up a cluster to a directory on this machine: all shards, the accounts and the keys.
    Backup(BackupArgs),
    /// Write a channel or a whole tenant to a directory, as JSON Lines with files. Repeat it after an interruption.
    Export(ExportArgs),
    /// Import people and history from Slack, Mattermost or another Throng. Repeat it after an interruption.
    Import(import::ImportArgs),
    /// Restore a backup to a cluster that waits for it, or to the data directory of a single node.
    Restore(RestoreArgs),
    /// Let retention delete again after a restore. Check the legal holds and the rules first.
    ConfirmRestore(NodesArgs),
    /// Hand the store of files over to this cluster. Its previous owner can then only read it, and `backup --keep` also
    /// deletes old backups of the cluster that this one was restored from. Never do this in a drill.
    AdoptFiles(ClusterOpsArgs),
    /// Repair old history whose volume is missing or damaged in the object store.
    Volume {
        /// The command to run.
        #[command(subcommand)]
        command: VolumeCommand,
    },
    /// Move the accounts of a stopped node from its embedded database to PostgreSQL.
    MoveAccounts(MoveAccountsArgs),
    /// Check that no replica is missing, compare all replicas of every shard, and verify every checksum on disk.
    Verify(VerifyArgs),
    /// Inspect the data directory of a node.
    Db {
        /// The command to run.
        #[command(subcommand)]
        command: db::DbCommand,
    },
    /// Place or lift a legal hold on a channel. On hold, retention deletes nothing, and members cannot edit or delete
    /// messages.
    Hold(HoldArgs),
    /// Trust suspect replicas again when the nodes that could verify them are gone for good.
    ClearSuspects(ClearSuspectsArgs),
    /// Trust the system clock of a node after a jump or a long downtime. Retention then deletes by that time.
    ConfirmClock(NodesArgs),
    /// Show the status of a node. Exits with code 3 if the node is not ready for clients.
    Status(StatusArgs),
    /// Show whether messages are slow, at which stage, on which node and for whom. Refreshes until Ctrl-C.
    Top(TopArgs),
    /// Move all clients of a node to other gateways at a steady rate. The node keeps running.
    Drain(DrainArgs),
    /// Show the limits of this machine: cores, open files and the latency of a disk sync.
    Doctor(DoctorArgs),
    /// Start a temporary node, deliver one message from a WebSocket client to a QUIC client, and exit.
    Demo,
    /// Print the default configuration file, or check, show and reload settings.
    Config {
        /// Without a command, the default file is printed with an explanation of every setting.
        #[command(subcommand)]
        command: Option<config::ConfigCommand>,
    },
    /// Print a table of all metrics that a node exports, as Markdown.
    Metrics,
    /// Convert a photo from standard input. A node runs this for each upload.
    #[command(hide = true)]
    ConvertPhoto {
        /// Write only a small thumbnail, for the preview of a link.
        #[arg(long)]
        small: bool,
    },
    /// Write man pages and shell completions to a directory, for packages.
    #[command(hide = true)]
    Manuals { dir: PathBuf },
}

/// `throng cluster …`.
#[derive(Debug, Subcommand)]
pub(crate) enum ClusterCommand {
    /// Start a cluster of several nodes on this machine and run in the foreground until interrupted.
    Start(ClusterStartArgs),
    /// Add a node to a local cluster and run it in the foreground until interrupted.
    Join(ClusterJoinArgs),
    /// Show the nodes of a cluster and how many shards each one holds.
    Nodes(ClusterOpsArgs),
    /// Wait until the cluster has settled: all replicas and leaders are in place, and background work has caught up.
    Wait(WaitArgs),
    /// Move all shards of a node to other nodes, then remove it from the cluster. The node need not be running.
    Leave(ClusterLeaveArgs),
    /// Cancel the removal of a node. It receives shards again.
    Stay(ClusterStayArgs),
    /// Move one replica of a shard, with the other shards of its Raft group, to another node.
    Move(ClusterMoveArgs),
    /// Spread all shards evenly over the active nodes with as few moves as possible.
    Balance(ClusterBalanceArgs),
    /// Split the Raft groups while they serve, so that more cores and nodes can share them. This cannot be undone.
    Split(ClusterSplitArgs),
    /// Issue new certificates for the links between nodes. A running cluster picks them up within seconds.
    Certs(ClusterCertsArgs),
    /// Send new certificates to all present nodes and gateways. Run it every day, where the key of the authority is.
    Renew(renew::RenewArgs),
    /// Write the keys for a gateway without the HTTP service. They can check tokens, but not sign them.
    PublicKeys(PublicKeysArgs),
}

/// Arguments of `throng cluster public-keys`.
#[derive(Debug, Args)]
pub(crate) struct PublicKeysArgs {
    /// The keys directory of the gateway.
    #[arg(value_name = "DIR")]
    pub(crate) to: PathBuf,
    /// Data directory of a node or cluster, with its keys in `keys`.
    #[arg(long, value_name = "DIR", default_value = "throng-data")]
    pub(crate) data_dir: PathBuf,
}

/// Arguments of `throng cluster join`.
#[derive(Debug, Args)]
pub(crate) struct ClusterJoinArgs {
    /// Directory of a running local cluster, as created by `throng cluster start`.
    #[arg(long, value_name = "DIR", default_value = "throng-cluster")]
    pub(crate) data_dir: PathBuf,
    /// First of three consecutive ports: for clients, for other nodes and for operations. 0 = any free ports.
    #[arg(long, default_value_t = 0)]
    pub(crate) port: u16,
    /// Failure domain of the node, such as a rack or a zone.
    #[arg(long, value_name = "NAME")]
    pub(crate) zone: Option<String>,
    /// Restart this node, which joined earlier, instead of adding a new one.
    #[arg(long, value_name = "N")]
    pub(crate) node: Option<u64>,
}

/// Arguments of commands that any node of a cluster can answer.
#[derive(Clone, Debug, Args)]
pub(crate) struct ClusterOpsArgs {
    /// Operations address of any running node of the cluster.
    #[arg(long, value_name = "ADDR", default_value = "127.0.0.1:4402", value_parser = ops_address)]
    pub(crate) ops: SocketAddr,
    /// The operator token, for changes.
    #[command(flatten)]
    pub(crate) operator: OperatorArgs,
}

/// The token that a node requires for changes.
#[derive(Clone, Debug, Args)]
pub(crate) struct OperatorArgs {
    /// Data directory with the operator token in `keys/ops.token`. Defaults to `throng-data` or `throng-cluster`,
    /// whichever belongs to the cluster of the node. Addresses other than loopback also need `keys/peer-ca.pem`.
    #[arg(long, value_name = "DIR")]
    pub(crate) data_dir: Option<PathBuf>,
    /// The operator token itself, if its file is on another machine.
    #[arg(long, value_name = "TOKEN", env = "THRONG_OPS_TOKEN", hide_env_values = true)]
    pub(crate) ops_token: Option<String>,
}

/// The credentials of a command that only reads. [`parse`] returns them.
#[derive(Clone, Debug, Args)]
struct ReaderArgs {
    /// Directory with `keys/peer-ca.pem` and `keys/ops-read.token`, which addresses other than loopback need.
    #[arg(id = "data_dir", long = "data-dir", value_name = "DIR")]
    _data_dir: Option<PathBuf>,
}

/// Arguments of `throng cluster leave`.
#[derive(Clone, Debug, Args)]
pub(crate) struct ClusterLeaveArgs {
    /// Numbers of the nodes. Name all that are lost, so that none of them receives the shards of another.
    #[arg(required = true, value_name = "NODE")]
    pub(crate) nodes: Vec<u64>,
    /// The node to send the request to, which must stay.
    #[command(flatten)]
    pub(crate) ops: ClusterOpsArgs,
    /// The time limit.
    #[command(flatten)]
    pub(crate) wait: ClusterWaitArgs,
    /// Do not ask for confirmation if shards will be left with fewer than three replicas.
    #[arg(long)]
    pub(crate) yes: bool,
}

/// Arguments of `throng cluster stay`.
#[derive(Clone, Debug, Args)]
pub(crate) struct ClusterStayArgs {
    /// Number of the node.
    pub(crate) node: u64,
    /// The node to send the request to.
    #[command(flatten)]
    pub(crate) ops: ClusterOpsArgs,
    /// The time limit.
    #[command(flatten)]
    pub(crate) wait: ClusterWaitArgs,
}

/// Arguments of `throng cluster move`.
#[derive(Clone, Debug, Args)]
pub(crate) struct ClusterMoveArgs {
    /// Number of the shard.
    pub(crate) shard: u32,
    /// Node that holds the replica now.
    pub(crate) from: u64,
    /// Node that the replica moves to.
    pub(crate) to: u64,
    /// The node to send the request to.
    #[command(flatten)]
    pub(crate) ops: ClusterOpsArgs,
    /// The time limit.
    #[command(flatten)]
    pub(crate) wait: ClusterWaitArgs,
}

/// Arguments of `throng cluster balance`.
#[derive(Clone, Debug, Args)]
pub(crate) struct ClusterBalanceArgs {
    /// New number of replicas per shard, limited by the number of nodes. By default it is unchanged, or three if the
    /// cluster grows from one or two nodes.
    #[arg(long, value_parser = clap::value_parser!(u8).range(1..=7))]
    pub(crate) replicas: Option<u8>,
    /// The node to send the request to.
    #[command(flatten)]
    pub(crate) ops: ClusterOpsArgs,
    /// The time limit.
    #[command(flatten)]
    pub(crate) wait: ClusterWaitArgs,
}

/// Arguments of `throng cluster split`.
#[derive(Clone, Debug, Args)]
pub(crate) struct ClusterSplitArgs {
    /// All groups are halved until there are at least this many. At most the number of shards.
    pub(crate) groups: u32,
    /// The node to send the request to.
    #[command(flatten)]
    pub(crate) ops: ClusterOpsArgs,
    /// The time limit.
    #[command(flatten)]
    pub(crate) wait: ClusterWaitArgs,
}

/// Arguments of `throng cluster certs`.
#[derive(Debug, Args)]
pub(crate) struct ClusterCertsArgs {
    /// Directory of the cluster. Certificates are written to `keys` in it, and the first run also creates the
    /// authority.
    #[arg(long, value_name = "DIR", default_value = "throng-cluster")]
    pub(crate) data_dir: PathBuf,
    /// Days until the certificates expire, 1 to 30.
    #[arg(long, default_value_t = 30, value_parser = clap::value_parser!(u64).range(1..=30))]
    pub(crate) days: u64,
    /// Cluster id (32 hexadecimal digits), for a cluster that `throng cluster start` did not create.
    #[arg(long, value_name = "HEX", requires = "nodes")]
    pub(crate) cluster_id: Option<String>,
    /// Number of nodes, numbered from 1, for a cluster that `throng cluster start` did not create.
    #[arg(long, value_name = "N", requires = "cluster_id", value_parser = clap::value_parser!(u64).range(1..=1024))]
    pub(crate) nodes: Option<u64>,
    /// Also create the keys that nodes share, and copy all files but the authority's key to this directory, for example
    /// for a Kubernetes Secret.
    #[arg(long, value_name = "DIR")]
    pub(crate) export: Option<PathBuf>,
}

/// Arguments of `throng cluster start`.
#[derive(Debug, Args)]
pub(crate) struct ClusterStartArgs {
    /// Number of nodes: 1, 3 or 5.
    #[arg(long, default_value_t = 3)]
    pub(crate) nodes: u64,
    /// Directory for the cluster: one subdirectory per node, and one for the keys.
    #[arg(long, value_name = "DIR", default_value = "throng-cluster")]
    pub(crate) data_dir: PathBuf,
    /// Client port of node 1. The port of each further node is 10 higher. 0 = any free ports.
    #[arg(long, default_value_t = 4400)]
    pub(crate) port: u16,
    /// Number of shards of a new cluster.
    #[arg(long)]
    pub(crate) shards: Option<u32>,
    /// Restart nodes that exit.
    #[arg(long)]
    pub(crate) restart: bool,
    /// Settings for all nodes, in the format that `throng config` prints. Addresses and directories
    /// are set by this command. Nodes that join later read the same file.
    #[arg(long, value_name = "FILE")]
    pub(crate) config: Option<PathBuf>,
}

/// Arguments of `throng token`.
#[derive(Debug, Args)]
pub(crate) struct TokenArgs {
    /// User name: the subject of the token.
    #[arg(long, required_unless_present = "service")]
    pub(crate) user: Option<String>,
    /// Issue a service token with this name instead. It reads all channels of the tenant, and acts for all of its users.
    #[arg(long, value_name = "NAME", conflicts_with_all = ["user", "device"], value_parser = NonEmptyStringValueParser::new())]
    pub(crate) service: Option<String>,
    /// Device id (16 hexadecimal digits). Random by default.
    #[arg(long)]
    pub(crate) device: Option<DeviceId>,
    /// The tenant. Users of different tenants cannot reach each other. A service needs one, and a user is in 0 by default,
    /// like the accounts.
    #[arg(long, value_name = "N")]
    pub(crate) tenant: Option<u32>,
    /// Seconds until the token expires: by default a day, and ten years for a service. A negative value issues an
    /// expired token, for testing clients.
    #[arg(long, allow_negative_numbers = true)]
    pub(crate) ttl: Option<i64>,
    /// Data directory of the node or cluster.
    #[arg(long, value_name = "DIR", default_value = "throng-data")]
    pub(crate) data_dir: PathBuf,
}

/// Arguments of `throng export`.
#[derive(Debug, Args)]
pub(crate) struct ExportArgs {
    /// A new or empty directory, or that of an interrupted export.
    pub(crate) dir: PathBuf,
    /// Id of the only channel to export.
    #[arg(long, value_name = "ID")]
    pub(crate) channel: Option<throng_wire::ChannelId>,
    /// The tenant. Accounts are in tenant 0.
    #[arg(long, value_name = "N", default_value_t = 0, conflicts_with = "token")]
    pub(crate) tenant: u32,
    /// Count the export as complete although the store has lost up to this many files for good.
    #[arg(long, value_name = "N", default_value_t = 0)]
    pub(crate) accept_lost_files: u64,
    /// A service token. By default, one is issued with the key in the data directory.
    #[arg(long, env = "THRONG_SERVICE_TOKEN", hide_env_values = true)]
    pub(crate) token: Option<String>,
    /// Host and port of a gateway, which is reached with TLS unless it is on loopback, or an http(s) URL.
    #[arg(long, value_name = "HOST:PORT", default_value = "127.0.0.1:4400")]
    pub(crate) server: String,
    /// Data directory of the node or cluster, with its token key and development certificate.
    #[arg(long, value_name = "DIR", default_value = "throng-data")]
    pub(crate) data_dir: PathBuf,
}

/// Arguments of `throng rotate-key`.
#[derive(Debug, Args)]
pub(crate) struct RotateKeyArgs {
    /// Time until the key begins to sign, for example 10m, 2h or 0. By then, copy it to all other nodes.
    #[arg(long, value_name = "TIME", default_value = "10m")]
    pub(crate) after: String,
    /// Data directory of the node or cluster.
    #[arg(long, value_name = "DIR", default_value = "throng-data")]
    pub(crate) data_dir: PathBuf,
}

/// How a command connects to a cluster.
#[derive(Clone, Debug, Args)]
#[group(args = ["user"])] // tells `Option<ConnectArgs>` whether it was given
pub(crate) struct ConnectArgs {
    /// User to act as. The token is issued with the key in the data directory unless `--token` is given.
    #[arg(long = "as", value_name = "NAME", value_parser = NonEmptyStringValueParser::new())]
    pub(crate) user: String,
    /// Device id (16 hexadecimal digits). Defaults to one from the data directory that no other command is using.
    #[arg(long)]
    pub(crate) device: Option<DeviceId>,
    /// Token to sign in with.
    #[arg(long, env = "THRONG_TOKEN", hide_env_values = true)]
    pub(crate) token: Option<String>,
    /// Host and port of a gateway, or a URL, which overrides `--transport`. With http(s), discovery finds a gateway.
    #[arg(long, value_name = "HOST:PORT", default_value = "127.0.0.1:4400")]
    pub(crate) server: String,
    /// Transport protocol. Defaults to ws for loopback, and to wss for all other hosts.
    #[arg(long, value_enum)]
    pub(crate) transport: Option<Transport>,
    /// Data directory of the node or cluster, with its token key and development certificate.
    #[arg(long, value_name = "DIR", default_value = "throng-data")]
    pub(crate) data_dir: PathBuf,
    /// Where names are looked up.
    #[command(flatten)]
    pub(crate) accounts: AccountsArgs,
}

/// Where a command looks up the names of users.
#[derive(Clone, Debug, Args)]
pub(crate) struct AccountsArgs {
    /// PostgreSQL database with the accounts. Defaults to the embedded database in the data directory. A name without
    /// an account is the subject of a token, and so is `sub:NAME`.
    #[arg(long, value_name = "URL", env = "THRONG_ACCOUNTS", hide_env_values = true)]
    pub(crate) accounts: Option<String>,
}

/// Transport protocols.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum Transport {
    /// WebSocket without TLS, for loopback.
    Ws,
    /// WebSocket over TLS.
    Wss,
    /// QUIC.
    Quic,
}

/// Arguments of `throng status`.
#[derive(Clone, Debug, Args)]
pub(crate) struct StatusArgs {
    /// Operations address of the node.
    #[arg(long, value_name = "ADDR", default_value = "127.0.0.1:4402", value_parser = ops_address)]
    pub(crate) ops: SocketAddr,
    #[command(flatten)]
    _reader: ReaderArgs,
    /// Print what a bug report needs, as JSON: the state of all nodes, with their addresses, but no secrets, messages or users.
    #[arg(long, conflicts_with = "json")]
    pub(crate) bundle: bool,
    /// Print the status as JSON.
    #[arg(long)]
    pub(crate) json: bool,
}

/// Arguments of `throng top`.
#[derive(Clone, Debug, Args)]
pub(crate) struct TopArgs {
    /// Operations address of any node. It asks the others.
    #[arg(long, value_name = "ADDR", default_value = "127.0.0.1:4402", value_parser = ops_address)]
    pub(crate) ops: SocketAddr,
    #[command(flatten)]
    _reader: ReaderArgs,
    /// Print everything once and exit. This is the default if the output is not a terminal.
    #[arg(long)]
    pub(crate) once: bool,
    /// Show the incident of a past time and exit: 14:05, "2026-03-01 14:05 UTC" or "10m ago", up to a month back.
    #[arg(long, value_name = "TIME", allow_hyphen_values = true)]
    pub(crate) at: Option<Moment>,
    /// Print the data of the operations page, or that of --at, as JSON and exit.
    #[arg(long)]
    pub(crate) json: bool,
}

/// Arguments of `throng drain`.
#[derive(Clone, Debug, Args)]
pub(crate) struct DrainArgs {
    /// Cancel a drain. The node accepts clients again and keeps those that are still connected.
    #[arg(long, conflicts_with_all = ["rate", "to", "after"])]
    pub(crate) undo: bool,
    /// Maximum number of sessions to move per second. Defaults to the configuration of the node.
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..))]
    pub(crate) rate: Option<u32>,
    /// Gateways to move the clients to: host names (`b.example`, default port 4400) or URLs
    /// (`wss://b.example:443/v1/ws`, `quic://b.example`). Each client receives the URLs for its transport. By default,
    /// clients get the gateways that discovery lists, or else reconnect to the address they used before.
    #[arg(long, value_name = "HOST|URL,…", value_delimiter = ',')]
    pub(crate) to: Vec<String>,
    /// Drain all gateways of this zone, if the others have room for their sessions. `--rate` applies to each.
    #[arg(long, value_name = "NAME", conflicts_with = "to")]
    pub(crate) zone: Option<String>,
    /// The region of that zone, if several have one with its name.
    #[arg(long, value_name = "NAME", requires = "zone")]
    pub(crate) region: Option<String>,
    /// Seconds that each client has to disconnect before the node closes its session.
    #[arg(long, value_name = "SECONDS", value_parser = clap::value_parser!(u64).range(0..=600))]
    pub(crate) after: Option<u64>,
    /// Operations address of the node.
    #[arg(long, value_name = "ADDR", default_value = "127.0.0.1:4402", value_parser = ops_address)]
    pub(crate) ops: SocketAddr,
    /// The operator token.
    #[command(flatten)]
    pub(crate) operator: OperatorArgs,
}

/// The nodes that a command sends requests to.
#[derive(Clone, Debug, Args)]
pub(crate) struct NodesArgs {
    /// Operations addresses of the nodes.
    #[arg(long, value_name = "ADDR,…", value_delimiter = ',', default_value = "127.0.0.1:4402", value_parser = ops_address)]
    pub(crate) ops: Vec<SocketAddr>,
    /// Use all nodes of the local cluster in this directory, which `throng cluster start` created.
    #[arg(long, value_name = "DIR", conflicts_with_all = ["ops", "data_dir"])]
    pub(crate) cluster: Option<PathBuf>,
    /// The operator token.
    #[command(flatten)]
    pub(crate) operator: OperatorArgs,
}

/// Arguments of `throng verify`.
#[derive(Clone, Debug, Args)]
pub(crate) struct VerifyArgs {
    /// The nodes.
    #[command(flatten)]
    pub(crate) nodes: NodesArgs,
    /// Compare replicas only. Do not verify the checksums on disk.
    #[arg(long)]
    pub(crate) no_scrub: bool,
    /// Also read every volume of old history from the object store, and verify its checksum.
    #[arg(long, conflicts_with = "no_scrub")]
    pub(crate) history: bool,
    /// Megabytes per second that each node reads to verify checksums.
    #[arg(long, value_name = "MB", default_value_t = 200, value_parser = clap::value_parser!(u64).range(1..=100_000))]
    pub(crate) scrub_rate: u64,
    /// Seconds to wait for each node to verify its checksums.
    #[arg(long, value_name = "SECONDS", default_value_t = 86_400)]
    pub(crate) timeout: u64,
}

/// Arguments of `throng hold`.
#[derive(Clone, Debug, Args)]
pub(crate) struct HoldArgs {
    /// Id of the channel (32 hexadecimal digits), or two user names separated by a comma for their conversation.
    pub(crate) channel: String,
    /// Whether the channel is on hold.
    #[arg(value_enum)]
    pub(crate) state: Switch,
    /// Where names are looked up.
    #[command(flatten)]
    pub(crate) accounts: AccountsArgs,
    /// The nodes to try. One of them must lead the shard of the channel.
    #[command(flatten)]
    pub(crate) nodes: NodesArgs,
}

/// Arguments of `throng clear-suspects`.
#[derive(Clone, Debug, Args)]
pub(crate) struct ClearSuspectsArgs {
    /// Operations address of the node that holds the suspect replicas.
    #[arg(long, value_name = "ADDR", default_value = "127.0.0.1:4402", value_parser = ops_address)]
    pub(crate) ops: SocketAddr,
    /// The operator token.
    #[command(flatten)]
    pub(crate) operator: OperatorArgs,
    /// Confirm. Messages that the replicas have lost cannot be recovered afterwards.
    #[arg(long)]
    pub(crate) yes: bool,
}

/// The new state of a hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum Switch {
    /// Place the hold.
    On,
    /// Lift the hold.
    Off,
}

/// Arguments of `throng doctor`.
#[derive(Clone, Debug, Args)]
pub(crate) struct DoctorArgs {
    /// Directory on the disk to measure.
    #[arg(long, value_name = "DIR", default_value = ".")]
    pub(crate) dir: PathBuf,
}
