//! `throng config …`.

use clap::Subcommand;

use super::{ClusterOpsArgs, ServeArgs};

/// The commands for settings.
#[derive(Debug, Subcommand)]
pub(crate) enum ConfigCommand {
    /// Check the file, the environment and the flags of `throng serve` without starting a node.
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
