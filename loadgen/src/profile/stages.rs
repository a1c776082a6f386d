//! Stages of the rate, such as a morning ramp and a spike.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::Profile;
use crate::pace::Slope;

/// A part of the measured time.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Stage {
    pub(crate) name: String,
    /// Share of the time after the warm-up.
    pub(crate) share: f64,
    /// The rate at its start, as a multiple of the run's rate.
    pub(crate) factor: f64,
    /// The factor at its end, if that differs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) ramp_to: Option<f64>,
}

impl Profile {
    /// The course of the rate: the warm-up at the first factor, and then each stage. Empty without stages.
    pub(crate) fn slopes(&self, warmup: Duration, duration: Duration) -> Vec<Slope> {
        let Some(first) = self.stages.first() else { return Vec::new() };
        let measured_s = duration.saturating_sub(warmup).as_secs_f64();
        // The shares may miss 1 by a rounding error.
        let sum: f64 = self.stages.iter().map(|stage| stage.share).sum();
        let mut slopes = vec![Slope { seconds: warmup.as_secs_f64(), from: first.factor, to: first.factor }];
        slopes.extend(self.stages.iter().map(|stage| Slope {
            seconds: measured_s * stage.share / sum,
            from: stage.factor,
            to: stage.ramp_to.unwrap_or(stage.factor),
        }));
        slopes
    }

    /// The highest factor of any stage, or 1 without stages.
    pub(super) fn factor_max(&self) -> f64 {
        let factors = self.stages.iter().map(|stage| stage.factor.max(stage.ramp_to.unwrap_or(0.0)));
        factors.reduce(f64::max).unwrap_or(1.0)
    }
}
