//! The options that choose a profile and change it.

use std::time::Duration;

use clap::Args;

use crate::options::{duration, rate};

#[derive(Clone, Debug, Args)]
pub(crate) struct Options {
    /// A built-in profile (messenger, office, game or phones) or a file. `throng-loadgen profile NAME` prints one to start
    /// from.
    #[arg(value_name = "NAME|FILE.toml")]
    pub(crate) profile: String,
    /// Number of sessions. Default: `sessions` of the profile.
    #[arg(long, value_name = "N")]
    pub(crate) sessions: Option<usize>,
    /// Messages per second over all sessions. Default: the sessions divided by `think_time` of the profile.
    #[arg(long, value_parser = rate, allow_negative_numbers = true, value_name = "N")]
    pub(crate) rate: Option<f64>,
    /// History reads per message sent. Default: `read_ratio` of the profile.
    #[arg(long, allow_negative_numbers = true, value_name = "X")]
    pub(crate) read_ratio: Option<f64>,
    /// How long to send, including the warm-up.
    #[arg(long, default_value = "20s", value_parser = duration, value_name = "TIME")]
    pub(crate) duration: Duration,
    /// Initial period in which messages are checked but not measured. It takes at most half of --duration.
    #[arg(long, default_value = "2s", value_parser = duration, value_name = "TIME")]
    pub(crate) warmup: Duration,
    /// How long to wait at the end for missing acks, deliveries and pages. If some are still missing, the run has
    /// missed its objective.
    #[arg(long, default_value = "30s", value_parser = duration, value_name = "TIME")]
    pub(crate) drain: Duration,
    /// Seed for the members of the channels, and for the time, sender and size of each message.
    #[arg(long, default_value_t = 1, value_name = "N")]
    pub(crate) seed: u64,
}
