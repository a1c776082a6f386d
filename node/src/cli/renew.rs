//! The arguments of `throng cluster renew`.

use std::path::PathBuf;
use std::time::Duration;

use clap::Args;

use crate::duration::milliseconds;

#[derive(Debug, Args)]
pub(crate) struct RenewArgs {
    /// Operations addresses of some nodes. The first one that answers names the members.
    #[arg(long, value_name = "ADDR,…", value_delimiter = ',', default_value = "127.0.0.1:4402")]
    pub(crate) ops: Vec<String>,
    /// Directory of the authority, as for `throng cluster certs`, with a copy of the nodes' `keys/ops-read.token`.
    #[arg(long, value_name = "DIR", default_value = "throng-cluster")]
    pub(crate) data_dir: PathBuf,
    /// Time until the certificates expire, from 1m to 30d.
    #[arg(long, value_name = "TIME", default_value = "30d", value_parser = life)]
    pub(crate) valid: Duration,
    /// Do not send the certificates, but write them to a file for `kubectl patch secret --type=merge --patch-file`.
    #[arg(long, value_name = "FILE")]
    pub(crate) secret_patch: Option<PathBuf>,
}

fn life(text: &str) -> Result<Duration, &'static str> {
    let ms = milliseconds(text).filter(|ms| (60_000..=30 * 86_400_000).contains(ms));
    ms.map(Duration::from_millis).ok_or("expected a time from 1m to 30d")
}
