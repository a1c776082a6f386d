//! The parts of a profile that describe mobile devices: their transports, and sessions that come and go.

use serde::{Deserialize, Serialize};

use super::Profile;

/// Sessions end and begin again. Both times are exponentially distributed.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Churn {
    /// Mean life of a session.
    pub(crate) session_seconds: f64,
    /// Mean time until the device connects again.
    pub(crate) away_seconds: f64,
}

impl Profile {
    /// The transports by name, with shares that add up to 1. Empty if the targets decide.
    pub(crate) fn transport_shares(&self) -> Vec<(&str, f64)> {
        let sum: f64 = self.transports.values().copied().map(f64::from).sum();
        self.transports.iter().map(|(name, weight)| (name.as_str(), f64::from(*weight) / sum)).collect()
    }

    /// New connections per second for each connected session. 0 without `[churn]`.
    pub(crate) fn connects_per_session_second(&self) -> f64 {
        self.churn.map_or(0.0, |churn| 1.0 / churn.session_seconds)
    }
}
