//! The command line of `run`.

use std::net::SocketAddr;
use std::path::PathBuf;
use std::time::Duration;

use anyhow::Context;
use clap::{ArgGroup, Args, Command, Subcommand};

use crate::options::{Credentials, Route, duration, rate};
use crate::profile;
use crate::slo::Objective;

#[derive(Debug, Subcommand)]
pub(crate) enum Scenario {
    /// Send the traffic of a kind of application: direct chats, groups and history reads at random times. Check every
    /// sequence at every member and against the history. SIGUSR1 ends the sending early.
    Profile {
        #[command(flatten)]
        args: ProfileArgs,
        /// Divide sessions, rate and ramp among this many threads, each in a separate process with its own users.
        #[arg(long, default_value_t = 1, value_parser = clap::value_parser!(u8).range(1..), value_name = "N")]
        threads: u8,
    },
    /// Give users direct chats with history, for a profile with a `[past]`. Its name is the --run-id.
    Fill(FillArgs),
    /// Subscribe the users of a fill (--run-id) to push notifications. The nodes need the setting push.webhook.
    Push(PushArgs),
    /// Hold idle sessions and measure the server's memory and CPU time per session.
    Idle(IdleArgs),
    /// Exchange messages between pairs of users, and check every sequence at both ends and against the history.
    /// SIGUSR1 ends the sending early; everything sent until then is still checked.
    Messenger(MessengerArgs),
    /// Measure how many messages per second the cluster commits, or the ack latency at a fixed rate.
    Publish(PublishArgs),
    /// Read the histories of an earlier messenger run (--run-id) and print a digest of all of them.
    Readback(ReadbackArgs),
    /// Disconnect all sessions at once and measure how long they take to reconnect and catch up.
    Storm(StormArgs),
    /// Send the same traffic over each --transport in turn (default: poll,long-poll,sse,ws,quic), and compare the
    /// server's CPU time, the bytes and the latency per delivered message.
    Transports(TransportsArgs),
    /// Cause a fault during traffic, such as the death of a gateway, and measure how long its sessions take to resume
    /// and catch up.
    Failover(FailoverArgs),
    #[command(flatten)]
    Gateway(GatewayScenario),
}

// The scenarios behind `./x bench`. clap has only one heading for subcommands, so these are hidden there, and
// `gateway_help` lists them.
#[derive(Debug, Subcommand)]
pub(crate) enum GatewayScenario {
    /// Send to one channel with many subscribers. Measure deliveries per second and per CPU second of the server.
    #[command(hide = true)]
    Fanout(FanoutArgs),
    /// Stop reading on a tenth of the sessions. Measure the latency of the others and the server's memory, and check
    /// that all sessions catch up.
    #[command(hide = true)]
    Slow(SlowArgs),
    /// Open thousands of slow and incomplete handshakes, and measure how long normal clients take to connect
    /// meanwhile.
    #[command(hide = true)]
    Handshakes(HandshakesArgs),
    /// Connect many more clients than the gateway has room for, and check that established sessions are not affected.
    #[command(hide = true)]
    Crowd(CrowdArgs),
    /// Drain a gateway, and measure how fast its sessions move to another one and whether clients notice.
    #[command(hide = true)]
    Drain(DrainArgs),
    /// Change the port of all QUIC clients during traffic, and check that no session is interrupted.
    #[command(hide = true)]
    Rebind(RebindArgs),
    /// Run `fanout` against a plain WebSocket server that broadcasts every message, for comparison.
    #[command(hide = true)]
    Plain(PlainArgs),
    /// Run `publish` against NATS JetStream, for comparison (feature `nats`).
    #[cfg(feature = "nats")]
    #[command(hide = true)]
    Nats(NatsArgs),
}

/// The section of `run --help` that lists these scenarios.
pub(crate) fn gateway_help() -> String {
    let mut lines = vec!["Scenarios of Throng's own benchmarks:".to_owned()];
    for scenario in GatewayScenario::augment_subcommands(Command::new("run")).get_subcommands() {
        let about = scenario.get_about().map(ToString::to_string).unwrap_or_default();
        lines.push(format!("  {:<10}  {about}", scenario.get_name()));
    }
    lines.join("\n")
}

/// Options of all scenarios.
#[derive(Clone, Debug, Args)]
pub(crate) struct Common {
    #[command(flatten)]
    pub(crate) route: Route,
    #[command(flatten)]
    pub(crate) credentials: Credentials,
    /// Name of this run, which becomes part of its user names. `messenger` refuses a name that was already used on
    /// the cluster. Default: a random name.
    #[arg(long, value_name = "NAME")]
    pub(crate) run_id: Option<String>,
    /// Write the report to this file as JSON (fields: docs/operate/load-reports.md).
    #[arg(long, value_name = "FILE")]
    pub(crate) json: Option<PathBuf>,
    /// Write a histogram for each second and kind of latency to this file (HdrHistogram interval log).
    #[arg(long, value_name = "FILE")]
    pub(crate) hlog: Option<PathBuf>,
    /// Write the percentile distribution of the ack latency to this file, for HdrHistogram's plotters.
    #[arg(long, value_name = "FILE")]
    pub(crate) hgrm: Option<PathBuf>,
    /// Write the report to this file as a self-contained web page.
    #[arg(long, value_name = "FILE")]
    pub(crate) html: Option<PathBuf>,
    /// Objectives, such as 'ack p99 < 50ms, lost = 0'. Latencies: ack, deliver, read or connect, with a percentile,
    /// max or mean, in us, ms or s. Counters: lost, duplicated, reordered, gaps, refused, disconnects. Acks per second:
    /// rate. The exit code is 3 if one is missed or was not measured.
    #[arg(long, value_delimiter = ',', value_name = "LIST")]
    pub(crate) slo: Vec<Objective>,
    /// Operations port of a node, to report its stages and memory per session. Repeat it for each node.
    #[arg(long, value_name = "HOST:PORT")]
    pub(crate) ops: Vec<String>,
    /// Time between two requests of a session with --transport poll.
    #[arg(long, default_value = "1s", value_parser = duration, value_name = "TIME")]
    pub(crate) poll_interval: Duration,
    /// Never sleep, and use a whole core. A sleeping generator can wake up milliseconds late, especially in a virtual
    /// machine. Use this only if the generator does not share its core with a server.
    #[arg(long)]
    pub(crate) busy_poll: bool,
    /// Do not show progress.
    #[arg(long)]
    pub(crate) quiet: bool,
}

/// Options of `run profile`.
#[derive(Clone, Debug, Args)]
pub(crate) struct ProfileArgs {
    #[command(flatten)]
    pub(crate) common: Common,
    #[command(flatten)]
    pub(crate) options: profile::Options,
}

impl ProfileArgs {
    /// The options for the sender: every message is sent once, and the profile chooses its size.
    pub(crate) fn load(&self) -> Load {
        let profile::Options { rate, duration, warmup, drain, .. } = self.options;
        Load {
            rate,
            duration,
            messages: None,
            body: 0,
            dup: 1,
            dup_min: 1,
            acks: None,
            warmup,
            drain,
            max_p99_ms: None,
        }
    }
}

/// Options of `run fill`.
#[derive(Clone, Debug, Args)]
pub(crate) struct FillArgs {
    #[command(flatten)]
    pub(crate) common: Common,
    /// Number of users.
    #[arg(long, value_name = "N")]
    pub(crate) users: usize,
    /// Number of direct chats of each user, an even number.
    #[arg(long, default_value_t = 100, value_name = "N")]
    pub(crate) chats: usize,
    /// Number of messages in each chat, 1 to 16.
    #[arg(long, default_value_t = 4, value_parser = clap::value_parser!(u16).range(1..=16), value_name = "N")]
    pub(crate) messages: u16,
    /// A text file. Each message is a random line of it.
    #[arg(long, value_name = "FILE")]
    pub(crate) text: PathBuf,
}

/// Options of `run push`.
#[derive(Clone, Debug, Args)]
pub(crate) struct PushArgs {
    #[command(flatten)]
    pub(crate) common: Common,
    /// Number of users.
    #[arg(long, value_name = "N")]
    pub(crate) users: usize,
    /// End their subscriptions instead.
    #[arg(long)]
    pub(crate) unsubscribe: bool,
}

/// Options of `run idle`.
#[derive(Clone, Debug, Args)]
#[command(group = ArgGroup::new("gateway").args(["gateway_pid", "gateway_status"]).multiple(true))]
pub(crate) struct IdleArgs {
    #[command(flatten)]
    pub(crate) common: Common,
    /// Number of sessions to hold.
    #[arg(long, default_value_t = 10_000, value_name = "N")]
    pub(crate) sessions: usize,
    /// How long to hold all sessions before measuring.
    #[arg(long, default_value = "15s", value_parser = duration, value_name = "TIME")]
    pub(crate) hold: Duration,
    /// Process id of the gateway, which holds the sessions.
    #[arg(long, value_name = "PID")]
    pub(crate) gateway_pid: Option<u32>,
    /// Process id of the router, which holds the registry of sessions.
    #[arg(long, value_name = "PID")]
    pub(crate) router_pid: Option<u32>,
    /// Status page of the gateway, if it runs on another machine: http://host:4402/status
    #[arg(long, value_name = "URL")]
    pub(crate) gateway_status: Option<String>,
    /// Status page of the router, to read the size of the session registry
    #[arg(long, value_name = "URL")]
    pub(crate) router_status: Option<String>,
    /// Objective: maximum number of bytes per session at the gateway.
    #[arg(long, requires = "gateway", value_name = "BYTES")]
    pub(crate) max_gateway_bytes: Option<f64>,
    /// Objective: maximum number of bytes per session in the router's registry.
    #[arg(long, requires = "router_status", value_name = "BYTES")]
    pub(crate) max_router_bytes: Option<f64>,
    /// Do not request the inbox after connecting.
    #[arg(long)]
    pub(crate) no_sync: bool,
}

/// Options for the messages to send.
#[derive(Clone, Debug, Args)]
pub(crate) struct Load {
    /// Messages per second over all sessions (open model).
    #[arg(long, value_parser = rate, allow_negative_numbers = true, value_name = "N")]
    pub(crate) rate: Option<f64>,
    /// How long to send.
    #[arg(long, default_value = "20s", value_parser = duration, value_name = "TIME")]
    pub(crate) duration: Duration,
    /// Stop after this many messages, even if --duration has not elapsed.
    #[arg(long, value_name = "N")]
    pub(crate) messages: Option<u64>,
    /// Size of a message body in bytes.
    #[arg(long, default_value_t = 128, value_name = "BYTES")]
    pub(crate) body: usize,
    /// Send every message up to this many times under the same id.
    #[arg(long, default_value_t = 1, value_name = "N")]
    pub(crate) dup: u32,
    /// Send every message at least this many times. `--dup` sets the maximum.
    #[arg(long, default_value_t = 1, value_name = "N")]
    pub(crate) dup_min: u32,
    /// Write a line for the first ack of each message: hash slot of the channel, intended send time, and time of the
    /// ack, both in milliseconds since 1970. May be a named pipe.
    #[arg(long, value_name = "FILE")]
    pub(crate) acks: Option<PathBuf>,
    /// Initial period in which messages are checked but not measured.
    #[arg(long, default_value = "2s", value_parser = duration, value_name = "TIME")]
    pub(crate) warmup: Duration,
    /// How long to wait at the end for missing acks and deliveries.
    #[arg(long, default_value = "60s", value_parser = duration, value_name = "TIME")]
    pub(crate) drain: Duration,
    /// Objective: maximum p99 of the corrected ack latency, in milliseconds.
    #[arg(long, value_name = "MS")]
    pub(crate) max_p99_ms: Option<f64>,
}

/// Options of `run messenger`.
#[derive(Clone, Debug, Args)]
pub(crate) struct MessengerArgs {
    #[command(flatten)]
    pub(crate) common: Common,
    #[command(flatten)]
    pub(crate) load: Load,
    /// Number of pairs of users. Each pair has one channel and two sessions.
    #[arg(long, value_name = "N")]
    pub(crate) pairs: Option<usize>,
    /// Number of sessions, two for each pair. An alternative to --pairs.
    #[arg(long, conflicts_with = "pairs", value_name = "N")]
    pub(crate) sessions: Option<usize>,
}

/// Options of `run readback`.
#[derive(Clone, Debug, Args)]
pub(crate) struct ReadbackArgs {
    #[command(flatten)]
    pub(crate) common: Common,
    /// Number of pairs in the earlier run.
    #[arg(long, value_name = "N")]
    pub(crate) pairs: usize,
    /// Read from the replica at the target, even if it is behind, instead of asking the leader.
    #[arg(long)]
    pub(crate) stale: bool,
    /// Fail if some histories have not been read after this long.
    #[arg(long, default_value = "30s", value_parser = duration, value_name = "TIME")]
    pub(crate) within: Duration,
}

/// Options of `run publish`.
#[derive(Clone, Debug, Args)]
pub(crate) struct PublishArgs {
    #[command(flatten)]
    pub(crate) common: Common,
    #[command(flatten)]
    pub(crate) load: Load,
    /// Number of channels to write to.
    #[arg(long, default_value_t = 256, value_name = "N")]
    pub(crate) channels: usize,
    /// Number of sessions that share the channels. A gateway accepts at least 64 open requests per session
    /// (SPEC W-LIM-3), which is enough for four channels with full windows. Beyond that, sends are refused and retried
    /// later.
    #[arg(long, default_value_t = 64, value_name = "N")]
    pub(crate) sessions: usize,
    /// Without a rate: number of unacknowledged messages per channel (closed model), 1 to 16.
    #[arg(long, default_value_t = 16, value_parser = clap::value_parser!(u16).range(1..=16), value_name = "N")]
    pub(crate) window: u16,
    /// First find the maximum commit rate (closed model), then measure latency at half that rate (open model).
    #[arg(long, conflicts_with = "rate")]
    pub(crate) find_max: bool,
    /// Finally, also measure latency at this low rate (open model), while the cluster is almost idle.
    #[arg(long, value_parser = rate, allow_negative_numbers = true, value_name = "N")]
    pub(crate) unloaded: Option<f64>,
}

/// Options for fan-out in waves. The next wave starts when every subscriber has received the last one.
#[derive(Clone, Debug, Args)]
pub(crate) struct WavesArgs {
    /// Number of sessions that receive every message.
    #[arg(long, default_value_t = 2000, value_name = "N")]
    pub(crate) subscribers: usize,
    /// Number of messages to publish at once.
    #[arg(long, default_value_t = 1, value_parser = burst, value_name = "1..16")]
    pub(crate) burst: usize,
    /// Size of a message body in bytes.
    #[arg(long, default_value_t = 128, value_name = "BYTES")]
    pub(crate) body: usize,
    /// Initial period in which messages are checked but not measured.
    #[arg(long, default_value = "2s", value_parser = duration, value_name = "TIME")]
    pub(crate) warmup: Duration,
    /// How long to measure.
    #[arg(long, default_value = "10s", value_parser = duration, value_name = "TIME")]
    pub(crate) duration: Duration,
    /// Process id of the server, to measure its CPU time. May be repeated.
    #[arg(long, value_name = "PID")]
    pub(crate) server_pid: Vec<u32>,
}

/// Options of `run fanout`.
#[derive(Clone, Debug, Args)]
pub(crate) struct FanoutArgs {
    #[command(flatten)]
    pub(crate) common: Common,
    #[command(flatten)]
    pub(crate) waves: WavesArgs,
}

/// Options of `run storm`.
#[derive(Clone, Debug, Args)]
pub(crate) struct StormArgs {
    #[command(flatten)]
    pub(crate) common: Common,
    /// Number of sessions to disconnect at once, rounded up to full rooms.
    #[arg(long, default_value_t = 10_000, value_name = "N")]
    pub(crate) sessions: usize,
    /// Number of sessions that share a channel.
    #[arg(long, default_value_t = 100, value_parser = room, value_name = "N")]
    pub(crate) room: usize,
    /// Shell command that breaks the connections, for example by restarting the gateway. By default, the load
    /// generator closes them.
    #[arg(long, value_name = "COMMAND")]
    pub(crate) trigger: Option<String>,
    /// Objective: all sessions reconnect and catch up within this time.
    #[arg(long, default_value = "60s", value_parser = duration, value_name = "TIME")]
    pub(crate) within: Duration,
    /// Number of users, at most 200, whom one more user watches during the storm. The report says how often they seemed
    /// to come or go.
    #[arg(long, default_value_t = 0, value_parser = clap::value_parser!(u16).range(..=200), value_name = "N")]
    pub(crate) watched: u16,
    /// Process id of a server, to measure its CPU time from the cut until 20 s later. May be repeated.
    #[arg(long, value_name = "PID")]
    pub(crate) server_pid: Vec<u32>,
    /// How long a client waits for a session before it tries again.
    #[arg(long, default_value = "30s", value_parser = duration, value_name = "TIME")]
    pub(crate) patience: Duration,
    /// Process id of the gateway, to measure its memory.
    #[arg(long, value_name = "PID")]
    pub(crate) gateway_pid: Option<u32>,
}

/// Options for steady traffic in rooms, on a fixed schedule.
#[derive(Clone, Debug, Args)]
pub(crate) struct RoomsArgs {
    /// Number of sessions, rounded up to full rooms.
    #[arg(long, default_value_t = 1000, value_name = "N")]
    pub(crate) sessions: usize,
    /// Number of sessions that share a channel.
    #[arg(long, default_value_t = 100, value_parser = room, value_name = "N")]
    pub(crate) room: usize,
    /// Messages per second over all rooms.
    #[arg(long, default_value_t = 200.0, value_parser = rate, allow_negative_numbers = true, value_name = "N")]
    pub(crate) rate: f64,
    /// Size of a message body in bytes.
    #[arg(long, default_value_t = 128, value_name = "BYTES")]
    pub(crate) body: usize,
}

/// Options of `run slow`.
#[derive(Clone, Debug, Args)]
pub(crate) struct SlowArgs {
    #[command(flatten)]
    pub(crate) common: Common,
    #[command(flatten)]
    pub(crate) rooms: RoomsArgs,
    /// How long to measure while all sessions read, and again while a tenth does not. Keep this below 15 s: after
    /// that, clients that receive nothing drop their connection.
    #[arg(long, default_value = "8s", value_parser = duration, value_name = "TIME")]
    pub(crate) duration: Duration,
    /// Objective: all sessions catch up within this time after the slow ones resume reading.
    #[arg(long, default_value = "30s", value_parser = duration, value_name = "TIME")]
    pub(crate) within: Duration,
    /// Process id of the gateway, to measure its memory.
    #[arg(long, value_name = "PID")]
    pub(crate) gateway_pid: Option<u32>,
    /// Status page of the gateway, to read how much is queued for the slow sessions: http://host:4402/status
    #[arg(long, value_name = "URL")]
    pub(crate) gateway_status: Option<String>,
}

/// Options of `run crowd`.
#[derive(Clone, Debug, Args)]
pub(crate) struct CrowdArgs {
    #[command(flatten)]
    pub(crate) common: Common,
    #[command(flatten)]
    pub(crate) rooms: RoomsArgs,
    /// Number of additional clients outside the rooms. They connect at the rate of --ramp and retry as usual.
    #[arg(long, default_value_t = 10_000, value_name = "N")]
    pub(crate) crowd: usize,
    /// How long to measure without the crowd, and then with it. The second part is extended until the whole crowd has
    /// arrived.
    #[arg(long, default_value = "30s", value_parser = duration, value_name = "TIME")]
    pub(crate) duration: Duration,
}

/// Options of `run drain`.
#[derive(Clone, Debug, Args)]
pub(crate) struct DrainArgs {
    #[command(flatten)]
    pub(crate) common: Common,
    #[command(flatten)]
    pub(crate) rooms: RoomsArgs,
    /// Shell command that drains the gateway. It starts as soon as there is traffic.
    #[arg(long, value_name = "COMMAND")]
    pub(crate) trigger: String,
    /// Objective: all sessions move within this time.
    #[arg(long, default_value = "120s", value_parser = duration, value_name = "TIME")]
    pub(crate) within: Duration,
    /// Objective: maximum number of sessions that move within one second.
    #[arg(long, value_name = "N")]
    pub(crate) max_rate: Option<u64>,
}

/// Options of `run rebind`.
#[derive(Clone, Debug, Args)]
pub(crate) struct RebindArgs {
    #[command(flatten)]
    pub(crate) common: Common,
    #[command(flatten)]
    pub(crate) rooms: RoomsArgs,
    /// Time between two port changes.
    #[arg(long, default_value = "3s", value_parser = duration, value_name = "TIME")]
    pub(crate) every: Duration,
    /// Number of port changes per session.
    #[arg(long, default_value_t = 3, value_name = "N")]
    pub(crate) moves: u32,
}

/// Options of `run transports`.
#[derive(Clone, Debug, Args)]
pub(crate) struct TransportsArgs {
    #[command(flatten)]
    pub(crate) common: Common,
    #[command(flatten)]
    pub(crate) rooms: RoomsArgs,
    /// How long to measure each transport.
    #[arg(long, default_value = "20s", value_parser = duration, value_name = "TIME")]
    pub(crate) duration: Duration,
    /// Process id of a server, to measure its CPU time. May be repeated.
    #[arg(long, value_name = "PID")]
    pub(crate) server_pid: Vec<u32>,
    /// Network interface of this machine whose packets to count, such as eth0 or lo. It should carry no other traffic.
    #[arg(long, value_name = "NAME")]
    pub(crate) interface: Option<String>,
}

/// Options of `run failover`.
#[derive(Clone, Debug, Args)]
pub(crate) struct FailoverArgs {
    #[command(flatten)]
    pub(crate) common: Common,
    #[command(flatten)]
    pub(crate) rooms: RoomsArgs,
    /// Shell command that causes the fault. Times count from its start.
    #[arg(long, value_name = "COMMAND")]
    pub(crate) trigger: String,
    /// How long to send before the trigger. Clients need a minute to forget that the set-up has made the gateways slow.
    #[arg(long, default_value = "65s", value_parser = duration, value_name = "TIME")]
    pub(crate) warmup: Duration,
    /// Drop all connections when the trigger has ended, and count times from then.
    #[arg(long)]
    pub(crate) cut: bool,
    /// How long to go on sending after the start of the trigger.
    #[arg(long, default_value = "20s", value_parser = duration, value_name = "TIME")]
    pub(crate) duration: Duration,
}

/// Options of `run handshakes`.
#[derive(Clone, Debug, Args)]
pub(crate) struct HandshakesArgs {
    #[command(flatten)]
    pub(crate) common: Common,
    /// Number of connections that never complete their handshake.
    #[arg(long, default_value_t = 10_000, value_name = "N")]
    pub(crate) slow: usize,
    /// Number of normal sessions that connect per second.
    #[arg(long, default_value_t = 100.0, value_parser = rate, allow_negative_numbers = true, value_name = "N")]
    pub(crate) rate: f64,
    /// Shell command that puts additional stress on the server, such as slowhttptest, while the slow connections are
    /// open.
    #[arg(long, value_name = "COMMAND")]
    pub(crate) trigger: Option<String>,
    /// How long to wait after starting --trigger before measuring the normal clients again.
    #[arg(long, default_value = "5s", value_parser = duration, value_name = "TIME")]
    pub(crate) gather: Duration,
    /// How long to measure without slow connections, and then with them.
    #[arg(long, default_value = "15s", value_parser = duration, value_name = "TIME")]
    pub(crate) duration: Duration,
}

/// Options of `run plain`.
#[derive(Clone, Debug, Args)]
pub(crate) struct PlainArgs {
    /// Server: host:port. It must broadcast messages from /publish to all other connections.
    #[arg(long = "target", required = true, value_name = "ADDR", value_parser = crate::identity::address)]
    pub(crate) target: SocketAddr,
    #[command(flatten)]
    pub(crate) waves: WavesArgs,
    /// Write the report to this file as JSON (fields: docs/operate/load-reports.md).
    #[arg(long, value_name = "FILE")]
    pub(crate) json: Option<PathBuf>,
}

/// Options of `run nats`.
#[cfg(feature = "nats")]
#[derive(Clone, Debug, Args)]
pub(crate) struct NatsArgs {
    /// Server: nats://host:port. May be repeated to spread the connections.
    #[arg(long = "target", required = true, value_name = "URL")]
    pub(crate) targets: Vec<String>,
    #[command(flatten)]
    pub(crate) load: Load,
    /// Number of streams, each with three replicas on disk. Each stream is a Raft group.
    #[arg(long, default_value_t = 1, value_name = "N")]
    pub(crate) streams: usize,
    /// Number of subjects to write to, spread over the streams.
    #[arg(long, default_value_t = 256, value_name = "N")]
    pub(crate) subjects: usize,
    /// Number of connections, spread over the servers.
    #[arg(long, default_value_t = 3, value_name = "N")]
    pub(crate) connections: usize,
    /// Send direct messages at random times: each connection writes to its own subject, with a message id, and
    /// the stream passes each stored message on to one other connection.
    #[arg(long, requires = "rate", conflicts_with = "subjects")]
    pub(crate) direct: bool,
    /// Process id of a server, to measure its CPU time while the generator sends. May be repeated.
    #[arg(long, value_name = "PID")]
    pub(crate) server_pid: Vec<u32>,
    /// Maximum number of unacknowledged messages over all subjects.
    #[arg(long, default_value_t = 4096, value_name = "N")]
    pub(crate) window: usize,
    /// First find the maximum commit rate (closed model), then measure latency at half that rate (open model).
    #[arg(long, conflicts_with = "rate")]
    pub(crate) find_max: bool,
    /// Finally, also measure latency at this low rate (open model), while the cluster is almost idle.
    #[arg(long, value_parser = rate, allow_negative_numbers = true, value_name = "N")]
    pub(crate) unloaded: Option<f64>,
    /// Write the report to this file as JSON (fields: docs/operate/load-reports.md).
    #[arg(long, value_name = "FILE")]
    pub(crate) json: Option<PathBuf>,
}

/// Parses the size of a room: at least a writer and a listener.
fn room(text: &str) -> anyhow::Result<usize> {
    let room: Option<usize> = text.parse().ok();
    room.filter(|room| *room >= 2).with_context(|| format!("expected a number of at least 2, not {text}"))
}

/// Parses the size of a burst: at most as many messages as a session may have unacknowledged in one channel.
fn burst(text: &str) -> anyhow::Result<usize> {
    let most = throng_wire::limits::INFLIGHT_PER_CHANNEL_MAX;
    let burst: Option<usize> = text.parse().ok();
    burst
        .filter(|burst| (1..=most).contains(burst))
        .with_context(|| format!("expected a number from 1 to {most}, not {text}"))
}
