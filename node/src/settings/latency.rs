//! The latency objective, and what a node records about latency.

use std::path::PathBuf;
use std::time::Duration;

use serde::Deserialize;

use crate::error::Failure;
use crate::settings::interval_log::IntervalLogSettings;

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

/// The resolved section.
#[derive(Clone, Debug)]
pub(crate) struct LatencySettings {
    /// Whether the loops record histograms and samples.
    pub(crate) is_recorded: bool,
    /// Whether this node probes the client ports of others.
    pub(crate) has_probes: bool,
    /// The time within which messages should be acknowledged, from reading them to writing the ACK.
    pub(crate) objective: Duration,
    /// The share of messages that should meet it, above 0 and below 1.
    pub(crate) objective_share: f64,
    /// Where histograms are written at intervals, if anywhere.
    pub(crate) log: Option<IntervalLogSettings>,
}

impl LatencySection {
    /// Checks the ranges and adds the defaults.
    ///
    /// # Errors
    /// [`Failure::Config`] for a number out of its range.
    pub(crate) fn resolve(&self) -> Result<LatencySettings, Failure> {
        let (ms, percent) = (self.objective_ms.unwrap_or(50), self.objective_percent.unwrap_or(99.9));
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
        let (interval, keep) = (self.log_interval.as_deref(), self.log_keep.as_deref());
        Ok(LatencySettings {
            is_recorded: self.record.unwrap_or(true),
            has_probes: self.probes.unwrap_or(true),
            objective: Duration::from_millis(ms.into()),
            objective_share: percent / 100.0,
            log: IntervalLogSettings::resolve(self.log_dir.as_deref(), interval, keep)?,
        })
    }
}
