//! The latency objective, and what a node records about latency.

use std::path::PathBuf;
use std::time::Duration;

use serde::Deserialize;
use throng_observability::settings::{IntervalLogSettings, LatencySettings};
use throng_runtime::latency::PUBLISH_EVERY;

use crate::duration::milliseconds;
use crate::error::Failure;

/// Longest interval of an interval log: each file covers one hour.
const INTERVAL_MAX: Duration = Duration::from_secs(3_600);

/// The section as written.
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct LatencySection {
    record: Option<bool>,
    probes: Option<bool>,
    objective_ms: Option<u32>,
    objective_percent: Option<f64>,
    log_dir: Option<PathBuf>,
    log_interval: Option<String>,
    log_keep: Option<String>,
}

impl LatencySection {
    /// Checks the ranges and adds the defaults.
    ///
    /// # Errors
    /// [`Failure::Config`] for a number out of its range.
    pub(crate) fn resolve(&self, probes: Option<bool>) -> Result<LatencySettings, Failure> {
        let ms = self.objective_ms.unwrap_or(50);
        let percent = self.objective_percent.unwrap_or(99.9);
        if !(1..=10_000).contains(&ms) {
            return Err(Failure::Config(format!("latency.objective_ms is {ms}; it must be from 1 to 10000")));
        }
        if !(50.0..100.0).contains(&percent) {
            return Err(Failure::Config(format!(
                "latency.objective_percent is {percent}; it must be at least 50 and less than 100"
            )));
        }
        if self.log_dir.is_some() && self.record == Some(false) {
            return Err(Failure::Config("latency.log_dir needs latency.record = true".into()));
        }
        Ok(LatencySettings {
            is_recorded: self.record.unwrap_or(true),
            has_probes: probes.or(self.probes).unwrap_or(true),
            objective: Duration::from_millis(ms.into()),
            objective_share: percent / 100.0,
            log: self.interval_log()?,
        })
    }

    /// Returns `None` without a directory.
    fn interval_log(&self) -> Result<Option<IntervalLogSettings>, Failure> {
        let interval = self.log_interval.as_deref().unwrap_or("10s");
        let keep = self.log_keep.as_deref().unwrap_or("7d");
        let time = |text| milliseconds(text).map(Duration::from_millis);
        let refuse = |name, text: &str, rule| Failure::Config(format!("latency.{name} is {text:?}; {rule}"));
        let interval = time(interval)
            .filter(|interval| (PUBLISH_EVERY..=INTERVAL_MAX).contains(interval))
            .ok_or_else(|| refuse("log_interval", interval, "it must be from \"1s\" to \"1h\""))?;
        let keep = time(keep)
            .ok_or_else(|| refuse("log_keep", keep, "expected a time such as \"7d\" or \"12h\""))?;
        Ok(self.log_dir.clone().map(|dir| IntervalLogSettings { dir, interval, keep }))
    }
}
