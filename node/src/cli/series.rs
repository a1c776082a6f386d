//! The arguments of `throng backup` for a series of backups.

use std::path::PathBuf;
use std::time::Duration;

use clap::Args;

use crate::duration::milliseconds;

#[derive(Clone, Debug, Args)]
pub(crate) struct SeriesArgs {
    /// Add a backup to the series in DIR, an incremental one if possible. Then delete those that are not needed to go
    /// back by this time, such as 30d.
    #[arg(long, value_name = "TIME", value_parser = time)]
    pub(crate) keep: Option<Duration>,
    /// Make a full backup if the last one of the series is this old.
    #[arg(long, value_name = "TIME", value_parser = time, default_value = "7d", requires = "keep")]
    pub(crate) full_every: Duration,
    /// Keep running, and add a backup at this interval, such as 6h.
    #[arg(long, value_name = "TIME", value_parser = time, requires = "keep")]
    pub(crate) every: Option<Duration>,
    /// Write the time of the last successful backup, and whether the last one has failed, to this file, in the text format of Prometheus.
    #[arg(long, value_name = "FILE", requires = "keep")]
    pub(crate) metrics_file: Option<PathBuf>,
}

fn time(text: &str) -> Result<Duration, &'static str> {
    milliseconds(text).map(Duration::from_millis).ok_or("expected a number with s, m, h or d, such as 30d")
}
