//! One run at one rate: its verdict, and its row in the table.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::costs::Costs;
use super::knee::{Purpose, TrialResult};
use super::units::number;
use crate::exit::Exit;
use crate::report;

/// Share of the sends due in the measured time that must be acknowledged in that time.
const CARRIED_MIN: f64 = 0.95;

/// Number of acks that may always be missing. In a very short trial, the sends in flight at its end exceed that share.
const IN_FLIGHT_MAX: f64 = 100.0;

/// A summary of a run's report. Latencies are corrected.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Trial {
    purpose: Purpose,
    rate: u64,
    pub(super) verdict: TrialResult,
    pub(super) acked_per_second: f64,
    ack_p50_ms: Option<f64>,
    ack_p99_ms: Option<f64>,
    deliver_p99_ms: Option<f64>,
    read_p99_ms: Option<f64>,
    /// How late the generator was with its sends.
    lag_p99_ms: Option<f64>,
    /// On all nodes together.
    pub(super) cpu_seconds_per_message: Option<f64>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    reasons: Vec<String>,
    /// The measurement for each objective. Only a run at the claimed rate keeps them.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) objectives: BTreeMap<String, String>,
}

impl Trial {
    pub(super) fn of(purpose: Purpose, rate: u64, json: &Value) -> Self {
        let (exit, mut reasons) = report::outcome_of(json);
        let shortfall = shortfall(&json["phases"][0]);
        let verdict = match exit {
            Exit::Passed if shortfall.is_none() => TrialResult::Met,
            Exit::Saturated => TrialResult::Void,
            _ => TrialResult::Missed,
        };
        reasons.extend(shortfall);
        let figure =
            |pointer: &str| json.pointer(pointer)?.as_f64().map(|value| (value * 100.0).round() / 100.0);
        let objectives =
            json["objectives"].as_array().into_iter().flatten().filter(|_| purpose == Purpose::Claim);
        let seen = |objective: &Value| {
            Some((objective["text"].as_str()?.into(), objective["seen"].as_str()?.into()))
        };
        Self {
            purpose,
            rate,
            verdict,
            acked_per_second: figure("/phases/0/acked_per_s").unwrap_or(0.0).round(),
            ack_p50_ms: figure("/phases/0/ack/corrected/p50_ms"),
            ack_p99_ms: figure("/phases/0/ack/corrected/p99_ms"),
            deliver_p99_ms: figure("/phases/0/deliver/corrected/p99_ms"),
            read_p99_ms: figure("/phases/0/read/corrected/p99_ms"),
            lag_p99_ms: figure("/generator/lag_p99_ms"),
            cpu_seconds_per_message: Costs::of(json, 0.0).map(|costs| costs.cpu_seconds_per_message),
            reasons,
            objectives: objectives.filter_map(seen).collect(),
        }
    }

    /// Whether it ran at a fixed rate, which the cluster carried within the objectives.
    pub(super) fn is_steady(&self) -> bool {
        self.purpose != Purpose::Sustain && self.verdict == TrialResult::Met
    }

    pub(super) fn row(&self) -> String {
        let rate = Some(self.rate as f64);
        let acked = Some(self.acked_per_second);
        let figures = [
            rate,
            acked,
            self.ack_p50_ms,
            self.ack_p99_ms,
            self.deliver_p99_ms,
            self.read_p99_ms,
            self.lag_p99_ms,
        ];
        let result = match self.verdict {
            TrialResult::Met if self.purpose == Purpose::Sustain => "carried".into(),
            TrialResult::Met => "met".into(),
            TrialResult::Missed => self.reasons.join("; "),
            TrialResult::Void => "void: the generator was saturated".into(),
        };
        let purpose = format!("{:?}", self.purpose).to_lowercase();
        line(&purpose, figures.map(|figure| figure.map_or_else(|| "-".into(), number)), &result)
    }
}

/// Says how much of the rate the cluster carried, if that was too little. The comparison is with the sends that were
/// due, and not with the mean rate, so the random gaps of the schedule do not matter.
fn shortfall(phase: &Value) -> Option<String> {
    let due = phase["ack"]["corrected"]["count"].as_f64()?;
    if due < 1.0 {
        return Some("no message was sent in the measured time".into());
    }
    let acked = phase["acked_per_s"].as_f64()? * phase["measured_s"].as_f64()?;
    (acked < due * CARRIED_MIN && due - acked > IN_FLIGHT_MAX)
        .then(|| format!("the cluster carried only {:.0} % of the rate", (100.0 * acked / due).floor()))
}

/// The two lines above the rows.
pub(super) fn head() -> String {
    let names = line("", ["rate", "acked", "ack", "ack", "deliver", "read", "lag"].map(Into::into), "");
    let units = ["per s", "per s", "p50 ms", "p99 ms", "p99 ms", "p99 ms", "p99 ms"].map(Into::into);
    format!("{}\n{}", names.trim_end(), line("trial", units, "result"))
}

fn line(first: &str, cells: [String; 7], last: &str) -> String {
    format!("{first:<7}{}  {last}", cells.map(|cell| format!("{cell:>9}")).concat())
}

/// The transports that a run used.
pub(super) fn transports(report: &Value) -> Vec<String> {
    Vec::deserialize(&report["transports"]).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_saturated_generator_voids_the_trial() {
        let verdict = |code: u8| Trial::of(Purpose::Bracket, 10, &json!({ "exit_code": code })).verdict;
        assert_eq!([0, 3, 6].map(verdict), [TrialResult::Met, TrialResult::Missed, TrialResult::Void]);
    }

    #[test]
    fn a_cluster_that_falls_behind_misses_even_loose_objectives() {
        let verdict = |due: u64, acked_per_s: u64| {
            let ack = json!({ "corrected": { "count": due } });
            let phase = json!({ "measured_s": 10, "acked_per_s": acked_per_s, "ack": ack });
            Trial::of(Purpose::Claim, 1000, &json!({ "exit_code": 0, "phases": [phase] })).verdict
        };
        assert_eq!(
            [400, 940, 960].map(|acked| verdict(10_000, acked)),
            [TrialResult::Missed, TrialResult::Missed, TrialResult::Met]
        );
        assert_eq!(verdict(50, 3), TrialResult::Met, "too few sends to tell");
        assert_eq!(verdict(0, 0), TrialResult::Missed, "nothing was measured");
    }
}
