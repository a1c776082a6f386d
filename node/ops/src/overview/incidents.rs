//! `GET /incidents`: what has gone wrong in the last month. Fields that end in `unix_ms` are Unix time in milliseconds.

use serde::{Deserialize, Serialize};

use super::{Cause, Level};

/// How long an incident is kept after its end: 31 days.
pub const KEPT_MS: u64 = 31 * 86_400_000;

/// The answer.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct IncidentList {
    /// Id of the cluster, hexadecimal.
    pub cluster: String,
    /// The node that has answered.
    pub served_by: u64,
    /// When it did so.
    pub unix_ms: u64,
    /// The one that began last comes first.
    pub incidents: Vec<Incident>,
}

/// A time in which the headline was not OK, with the fields of its [`crate::overview::Diagnosis`].
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Incident {
    pub began_unix_ms: u64,
    /// The last time at which it is known to have lasted.
    pub ended_unix_ms: u64,
    /// Whether that was a few seconds ago at most.
    pub is_ongoing: bool,
    pub level: Level,
    pub headline: String,
    pub reason: String,
    pub stages: Vec<String>,
    pub node: Option<u64>,
    pub cause: Option<Cause>,
    /// When this diagnosis was made. `messages` covers the 5 minutes before, and `late` and `refused` the part of them in
    /// which the incident lasted.
    pub judged_unix_ms: u64,
    /// The nodes that answered, if they were fewer than half. They may have been the ones that were cut off.
    pub minority: Vec<u64>,
    /// Messages that were acknowledged.
    pub messages: u64,
    /// Those of them that took longer than the objective.
    pub late: u64,
    /// Messages that were refused through the server's fault, and not stored by a retry.
    pub refused: u64,
    /// The longest wait of a sampled message. 0 if the diagnosis does not come from samples.
    pub slowest_ms: u64,
}

impl Incident {
    /// Whether it lasted at any time between these two, inclusive.
    pub fn overlaps(&self, from_unix_ms: u64, to_unix_ms: u64) -> bool {
        self.began_unix_ms <= to_unix_ms && self.ended_unix_ms >= from_unix_ms
    }
}
