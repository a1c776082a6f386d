//! `throng db …`.

use std::path::PathBuf;

use clap::Subcommand;

/// The commands for data directories.
#[derive(Debug, Subcommand)]
pub(crate) enum DbCommand {
    /// Show which node a data directory belongs to, what takes its space, and how far each shard is stored. The node may
    /// be running or stopped.
    Inspect {
        /// Data directory of a node with the storage role.
        #[arg(long, value_name = "DIR", default_value = "throng-data", env = "THRONG_DATA_DIR")]
        data_dir: PathBuf,
    },
}
