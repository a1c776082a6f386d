//! Arguments of the commands that wait for a cluster.

use std::net::SocketAddr;

use clap::Args;

use super::ReaderArgs;
use super::address::ops_address;

/// Arguments of `throng cluster wait`.
#[derive(Debug, Args)]
pub(crate) struct WaitArgs {
    /// Operations address of any node with the router role. It need not be running yet.
    #[arg(long, value_name = "ADDR", default_value = "127.0.0.1:4402", value_parser = ops_address)]
    pub(crate) ops: SocketAddr,
    #[command(flatten)]
    _reader: ReaderArgs,
    /// Seconds after which the command fails with exit code 3, and names what is still pending.
    #[arg(long, default_value_t = 600)]
    pub(crate) timeout: u64,
}

/// How long a command waits for a change to complete.
#[derive(Clone, Debug, Args)]
pub(crate) struct ClusterWaitArgs {
    /// Seconds to wait until all shards have moved, and then again until the cluster has settled. Moves that take longer
    /// continue in the background.
    #[arg(long, default_value_t = 600)]
    pub(crate) timeout: u64,
    /// End as soon as all shards have moved, without waiting until the cluster has settled. A cluster does not settle
    /// while a member is down, so use this to remove the first of two lost nodes.
    #[arg(long)]
    pub(crate) no_settle: bool,
}
