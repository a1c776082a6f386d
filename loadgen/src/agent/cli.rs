//! The command lines of `agent` and `spread`.

use std::net::SocketAddr;
use std::path::PathBuf;
use std::time::Duration;

use clap::{Args, Subcommand};

use crate::capacity::units::count;
use crate::options::{Credentials, Route, duration, rate};
use crate::slo::Objective;

#[derive(Debug, Subcommand)]
pub(crate) enum Command {
    /// Run the jobs that `spread` sends from another machine, one at a time (docs/operate/load-profiles.md).
    Agent(AgentArgs),
    /// Split a profile's sessions and rate among agents, and merge their histograms and checks.
    Spread(Box<SpreadArgs>),
}

/// Options of `agent`.
#[derive(Debug, Args)]
pub(crate) struct AgentArgs {
    /// Address for the coordinator. The connection is authenticated but not encrypted.
    #[arg(long, default_value = "127.0.0.1:4410", value_name = "ADDR", value_parser = crate::identity::address)]
    pub(super) listen: SocketAddr,
    /// File with the secret that the coordinator must know: at least 32 random bytes.
    #[arg(long, value_name = "FILE")]
    pub(super) secret: PathBuf,
    #[command(flatten)]
    pub(super) credentials: Credentials,
}

/// Options of `spread`.
#[derive(Debug, Args)]
pub(crate) struct SpreadArgs {
    /// Address of an agent. Repeat it for each one.
    #[arg(long = "agent", required = true, value_name = "HOST:PORT")]
    pub(super) agents: Vec<String>,
    /// File with the secret of the agents.
    #[arg(long, value_name = "FILE")]
    pub(super) secret: PathBuf,
    /// A built-in profile (messenger, office, game, phones) or a TOML file on this machine.
    #[arg(long, value_name = "NAME|FILE")]
    pub(super) profile: String,
    #[command(flatten)]
    pub(super) route: Route,
    /// Number of sessions over all agents. Default: that of the profile.
    #[arg(long, value_parser = count, value_name = "N")]
    pub(super) sessions: Option<u64>,
    /// Messages per second over all agents. Default: the sessions divided by `think_time` of the profile.
    #[arg(long, value_parser = rate, value_name = "N")]
    pub(super) rate: Option<f64>,
    /// History reads per message. Default: that of the profile.
    #[arg(long, value_name = "X")]
    pub(super) read_ratio: Option<f64>,
    /// How long to send, including the warm-up.
    #[arg(long, default_value = "20s", value_parser = duration, value_name = "TIME")]
    pub(super) duration: Duration,
    /// Initial period in which messages are checked but not measured.
    #[arg(long, default_value = "2s", value_parser = duration, value_name = "TIME")]
    pub(super) warmup: Duration,
    /// Seed of the first agent. Each further agent gets the next number.
    #[arg(long, default_value_t = 1, value_name = "N")]
    pub(super) seed: u32,
    /// Objectives for the merged results, such as 'ack p99 < 50ms, lost = 0'.
    #[arg(long, value_delimiter = ',', value_name = "LIST")]
    pub(super) slo: Vec<Objective>,
    /// Write the merged report and those of the agents to this file as JSON.
    #[arg(long, value_name = "FILE")]
    pub(super) json: Option<PathBuf>,
    /// Write a merged histogram for each second and kind of latency to this file (HdrHistogram interval log).
    #[arg(long, value_name = "FILE")]
    pub(super) hlog: Option<PathBuf>,
    /// Do not show progress.
    #[arg(long)]
    pub(super) quiet: bool,
}
