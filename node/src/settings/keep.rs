//! The settings `[retention]` and `[scrub]`.

use std::time::Duration;

use serde::Deserialize;
use throng_router_core::machines::{Retention, RetentionRule};

use crate::duration::milliseconds;
use crate::error::Failure;

/// `[retention]` as written.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct RetentionSection {
    direct_age: Option<String>,
    direct_events: u64,
    group_age: Option<String>,
    group_events: u64,
    open_age: Option<String>,
    open_events: u64,
    purge_within: Option<String>,
}

impl RetentionSection {
    /// Returns the retention rules by class of channel.
    ///
    /// # Errors
    /// [`Failure::Config`] with the age that cannot be parsed.
    pub(crate) fn resolve(&self) -> Result<Retention, Failure> {
        Ok(Retention {
            direct: rule("retention.direct_age", self.direct_age.as_deref(), self.direct_events)?,
            group: rule("retention.group_age", self.group_age.as_deref(), self.group_events)?,
            open: rule("retention.open_age", self.open_age.as_deref(), self.open_events)?,
        })
    }

    /// Returns the age at which files are rewritten or removed. It is half of `purge_within`, which leaves the other
    /// half for the work.
    ///
    /// # Errors
    /// [`Failure::Config`] if the setting is out of range.
    pub(crate) fn purge_every(&self) -> Result<Duration, Failure> {
        let text = self.purge_within.as_deref().unwrap_or("7d");
        let within = milliseconds(text).filter(|ms| (2_000..=3_650 * 86_400_000).contains(ms));
        within.map(|ms| Duration::from_millis(ms / 2)).ok_or_else(|| {
            Failure::Config(format!("retention.purge_within {text:?} must be between \"2s\" and \"3650d\""))
        })
    }
}

fn rule(setting: &str, age: Option<&str>, events: u64) -> Result<RetentionRule, Failure> {
    let max_age_ms = match age.unwrap_or("0") {
        "0" => None,
        text => Some(milliseconds(text).ok_or_else(|| {
            Failure::Config(format!(
                "{setting} {text:?} is not an age; use for example \"30d\", \"12h\" or \"0\""
            ))
        })?),
    };
    Ok(RetentionRule { max_age_ms, max_events: (events > 0).then_some(events) })
}

/// `[scrub]` as written.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct ScrubSection {
    every_hours: Option<u64>,
    mb_per_second: Option<u64>,
}

/// When and how fast the checksums on disk are verified.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ScrubPlan {
    /// Time from the end of one full scrub to the start of the next. `None` disables scheduled scrubs.
    pub(crate) every: Option<Duration>,
    /// Read rate of a scrub, bytes per second.
    pub(crate) bytes_per_second: u64,
}

impl ScrubSection {
    /// Applies the defaults and checks the ranges.
    ///
    /// # Errors
    /// [`Failure::Config`] with the setting that is out of range.
    pub(crate) fn resolve(&self) -> Result<ScrubPlan, Failure> {
        let hours = self.every_hours.unwrap_or(168);
        let megabytes = self.mb_per_second.unwrap_or(20);
        if hours > 24 * 366 {
            return Err(Failure::Config("scrub.every_hours must be between 0 (never) and 8784".into()));
        }
        if !(1..=10_000).contains(&megabytes) {
            return Err(Failure::Config("scrub.mb_per_second must be between 1 and 10000".into()));
        }
        let every = (hours > 0).then(|| Duration::from_secs(hours * 3_600));
        Ok(ScrubPlan { every, bytes_per_second: megabytes * 1_000_000 })
    }
}
