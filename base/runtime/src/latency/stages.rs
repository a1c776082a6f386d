//! The measured quantities. `docs/operate/latency.md` has the same table; a test compares them.

/// A measured quantity.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Stage {
    Decode,
    Link,
    RouterQueue,
    Propose,
    LocalSync,
    Quorum,
    Apply,
    FanOut,
    GatewayQueue,
    SocketWrite,
    Message,
    Delivery,
    LoopDelay,
    LogSync,
    LogBatch,
    ReadMemory,
    ReadCache,
    ReadDisk,
    Http,
    Login,
    Search,
    Sql,
    ObjectStore,
    Push,
}

impl Stage {
    /// Returns its name and meaning.
    pub fn info(self) -> &'static StageInfo {
        &STAGES[self as usize]
    }
}

/// The stages of a message, in their order. A message is counted at most once in each, and they add up to
/// [`Stage::Message`].
pub const MESSAGE_STAGES: [Stage; 10] = [
    Stage::Decode,
    Stage::Link,
    Stage::RouterQueue,
    Stage::Propose,
    Stage::LocalSync,
    Stage::Quorum,
    Stage::Apply,
    Stage::FanOut,
    Stage::GatewayQueue,
    Stage::SocketWrite,
];

/// The thread that measured.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ThreadKind {
    /// A gateway loop for WebSocket.
    WebSocket,
    /// A gateway loop for QUIC.
    Quic,
    /// The router loop.
    Router,
    /// The log thread.
    Log,
    /// Any thread of the services next to the loops, such as HTTP and push.
    Service,
}

impl ThreadKind {
    /// The name in metrics.
    pub fn name(self) -> &'static str {
        match self {
            Self::WebSocket => "websocket",
            Self::Quic => "quic",
            Self::Router => "router",
            Self::Log => "log",
            Self::Service => "service",
        }
    }
}

/// The unit of a quantity.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// Time. Histograms contain nanoseconds, metrics seconds.
    Time,
    /// Number of log entries.
    Entries,
}

/// Name and meaning of a quantity.
#[derive(Clone, Copy, Debug)]
pub struct StageInfo {
    /// The quantity.
    pub stage: Stage,
    /// The name in metrics.
    pub name: &'static str,
    pub unit: Unit,
    /// What it measures.
    pub meaning: &'static str,
}

const fn time(stage: Stage, name: &'static str, meaning: &'static str) -> StageInfo {
    StageInfo { stage, name, unit: Unit::Time, meaning }
}

/// All quantities: first the stages of a message in their order, then the ones that explain them.
pub const STAGES: [StageInfo; 24] = [
    time(
        Stage::Decode,
        "decode",
        "From the arrival of a client's message, including its wait in the socket, until it is passed to a router.",
    ),
    time(
        Stage::Link,
        "link",
        "To the router of another node and back: the gateway's wait minus the time that the router reports.",
    ),
    time(
        Stage::RouterQueue,
        "router_queue",
        "From a gateway loop passing on a message until the router loop of the same node takes it, without a wait for its round.",
    ),
    time(
        Stage::Propose,
        "propose",
        "From the arrival of a message until it is proposed in a log entry. It may wait for its round, and for an earlier entry of the same shard.",
    ),
    time(
        Stage::LocalSync,
        "local_sync",
        "From the proposal until this node has synced the entry. A leader applies nothing before that.",
    ),
    time(Stage::Quorum, "quorum", "From there until a majority has synced the entry."),
    time(Stage::Apply, "apply", "From the start of the loop's turn until all committed entries are applied."),
    time(Stage::FanOut, "fan_out", "From there until the answer is passed to its gateway loop or link."),
    time(
        Stage::GatewayQueue,
        "gateway_queue",
        "From the router passing on the answer until a gateway loop of the same node takes it.",
    ),
    time(
        Stage::SocketWrite,
        "socket_write",
        "From taking the answer until the ACK is written to the socket.",
    ),
    time(
        Stage::Message,
        "message",
        "From the arrival of a client's message, or of its first attempt, until its ACK is written to the socket.",
    ),
    time(
        Stage::Delivery,
        "delivery",
        "From taking an event until it is written to the sockets of its subscribers.",
    ),
    time(
        Stage::LoopDelay,
        "loop_delay",
        "How late a loop handles a timer because it was busy or had no processor.",
    ),
    time(Stage::LogSync, "log_sync", "Writing and syncing one group commit."),
    StageInfo {
        stage: Stage::LogBatch,
        name: "log_batch",
        unit: Unit::Entries,
        meaning: "Log entries in one group commit, of all shards.",
    },
    time(Stage::ReadMemory, "read_memory", "Reading a page of history that was in memory."),
    time(
        Stage::ReadCache,
        "read_cache",
        "Reading a page of history from the block cache of the state store.",
    ),
    time(
        Stage::ReadDisk,
        "read_disk",
        "Reading a page of history for which the state store had to read a file.",
    ),
    time(
        Stage::Http,
        "http",
        "Answering an HTTP request, until the head of the response. Refusals, uploads and waiting polls are left out.",
    ),
    time(Stage::Login, "login", "Answering a login with a password, including the wait for its hash."),
    time(Stage::Search, "search", "Answering a search for messages, from all shards."),
    time(
        Stage::Sql,
        "sql",
        "One statement to the database of accounts, including the wait for a connection.",
    ),
    time(
        Stage::ObjectStore,
        "object_store",
        "One request to the store of files that carries none of a file's bytes.",
    ),
    time(Stage::Push, "push", "One request to a push service."),
];
