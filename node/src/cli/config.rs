//! `throng config …`.

use clap::Subcommand;

use super::{ClusterOpsArgs, ServeArgs};

/// The commands for settings.
#[derive(Debug, Subcommand)]
pub(crate) enum ConfigCommand {
    /// Check the settings of `throng serve`, and whether this program can open the data directory.
    Check(Box<ServeArgs>),
    /// Print the settings that `throng serve` would use, and where each comes from. Secrets are hidden.
    Show(Box<ServeArgs>),
    /// Print the settings of a running process. Secrets are hidden.
    Running(ClusterOpsArgs),
    /// Make a running process read its limits and its log level again, as SIGHUP does.
    Reload(ClusterOpsArgs),
    /// List the environment variables of all settings.
    Env,
}
