//! The settings of `[latency]` for interval logs.

use std::path::{Path, PathBuf};
use std::time::Duration;

use throng_runtime::latency::PUBLISH_EVERY;

use crate::error::Failure;
use crate::settings::keep::milliseconds;

/// Longest interval: each file covers one hour.
const INTERVAL_MAX: Duration = Duration::from_secs(3_600);

/// Where and how often a node writes its histograms.
#[derive(Clone, Debug)]
pub(crate) struct IntervalLogSettings {
    /// Directory of the files.
    pub(crate) dir: PathBuf,
    /// Time that each histogram covers.
    pub(crate) interval: Duration,
    /// Age at which a file is deleted.
    pub(crate) keep: Duration,
}

impl IntervalLogSettings {
    /// Checks the settings and adds the defaults. Returns `None` without a directory.
    ///
    /// # Errors
    /// [`Failure::Config`] for a time that is invalid or out of its range.
    pub(crate) fn resolve(
        dir: Option<&Path>,
        interval: Option<&str>,
        keep: Option<&str>,
    ) -> Result<Option<Self>, Failure> {
        let (interval, keep) = (interval.unwrap_or("10s"), keep.unwrap_or("7d"));
        let time = |text| milliseconds(text).map(Duration::from_millis);
        let refuse = |name, text: &str, rule| Failure::Config(format!("latency.{name} is {text:?}; {rule}"));
        let interval = time(interval)
            .filter(|interval| (PUBLISH_EVERY..=INTERVAL_MAX).contains(interval))
            .ok_or_else(|| refuse("log_interval", interval, "it must be from \"1s\" to \"1h\""))?;
        let keep = time(keep)
            .ok_or_else(|| refuse("log_keep", keep, "expected a time such as \"7d\" or \"12h\""))?;
        Ok(dir.map(|dir| Self { dir: dir.to_owned(), interval, keep }))
    }
}
