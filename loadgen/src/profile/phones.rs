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
    /// Share of the sessions that end without a CLOSE frame.
    #[serde(default)]
    pub(crate) drop_share: f64,
}

impl Churn {
    /// Share of the time in which a device is away.
    pub(crate) fn away_share(&self) -> f64 {
        self.away_seconds / (self.session_seconds + self.away_seconds)
    }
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

    /// Number of devices of which `sessions` are connected on average.
    pub(crate) fn devices(&self) -> usize {
        let away = self.churn.map_or(0.0, |churn| churn.away_seconds / churn.session_seconds);
        self.sessions + (self.sessions as f64 * away).round() as usize
    }

    /// The transports as values of `--transport`.
    pub(crate) fn transport_option(&self) -> Vec<String> {
        self.transports.iter().map(|(name, weight)| format!("{name}={weight}")).collect()
    }
}
