//! The report of a run. docs/operate/load-reports.md has an overview of the JSON fields. Fields may be added but not removed.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::check::{Checks, Pushes};
use crate::exit::{Exit, Failure};
use crate::figures::Figures;
use crate::fleet::{Placed, Traffic};
use crate::latency::{Histograms, Latency, Summary};
use crate::limits::LOSS_REASONS_MAX;
use crate::profile::Workload;
use crate::rows::{StageRow, TransportRow};
use crate::server::Server;
use crate::timeline::Timeline;

/// Increased when a field changes its meaning.
const SCHEMA: u32 = 2;

/// The whole report.
#[derive(Debug, Serialize)]
pub(crate) struct Report {
    pub(crate) schema: u32,
    pub(crate) version: &'static str,
    pub(crate) scenario: &'static str,
    pub(crate) run_id: String,
    pub(crate) outcome: &'static str,
    pub(crate) exit_code: u8,
    /// Why the outcome is not "passed".
    pub(crate) reasons: Vec<String>,
    pub(crate) targets: Vec<String>,
    /// A sentence for each target that had no session when all sessions were connected.
    pub(crate) unused_targets: Vec<String>,
    /// The transports that the sessions took in turn. A name is repeated according to its weight.
    pub(crate) transports: Vec<&'static str>,
    pub(crate) started_unix_ms: u64,
    pub(crate) elapsed_s: f64,
    pub(crate) sessions: usize,
    pub(crate) channels: usize,
    pub(crate) body_bytes: usize,
    /// The values in effect in `run profile`.
    pub(crate) profile: Option<Workload>,
    /// Bytes on the generator's sockets from the first message of `run profile` until the last answer.
    pub(crate) traffic: Option<Traffic>,
    /// The effects of the `[activity]` of `run profile`.
    pub(crate) activity: Option<Echoes>,
    /// The effects of the `[churn]` of `run profile`.
    pub(crate) churn: Option<Absences>,
    pub(crate) phases: Vec<Phase>,
    pub(crate) by_transport: Vec<TransportRow>,
    pub(crate) by_stage: Vec<StageRow>,
    pub(crate) checks: Option<Checks>,
    pub(crate) pushes: Pushes,
    /// Additional measurements of the scenario.
    pub(crate) figures: Option<Figures>,
    pub(crate) memory: Vec<Memory>,
    pub(crate) connections: Connections,
    /// Set if discovery has placed the sessions.
    pub(crate) discovery: Option<Placed>,
    pub(crate) generator: Generator,
    /// The command line, quoted for a shell.
    pub(crate) command: String,
    /// Corrected latency of the whole run, by kind.
    pub(crate) latency: Timeline,
    pub(crate) objectives: Vec<ObjectiveResult>,
    pub(crate) server: Option<Server>,
    /// Whether the run stopped before its checks were complete.
    pub(crate) has_ended_early: bool,
}

/// Numbers of updates that sessions received because of read marks, typing, presence and expiring tokens.
#[derive(Clone, Copy, Debug, Default, Serialize)]
pub(crate) struct Echoes {
    pub(crate) receipts: u64,
    pub(crate) typing: u64,
    pub(crate) presence: u64,
    pub(crate) renewals: u64,
}

/// What happened to the devices that came and went.
#[derive(Clone, Debug, Default, Serialize)]
pub(crate) struct Absences {
    /// Sessions that ended with a CLOSE frame, and without one.
    pub(crate) closed: u64,
    pub(crate) dropped: u64,
    /// The fewest sessions that were connected at one time.
    pub(crate) connected_min: usize,
    /// Deliveries that devices had missed while they were away. They are not part of the delivery latency.
    pub(crate) caught_up: u64,
    /// Time from the end of an absence until the session was established, and until each missed message had arrived.
    pub(crate) reconnect: Summary,
    pub(crate) catch_up: Summary,
}

impl Absences {
    /// The lines of the summary.
    pub(crate) fn lines(&self) -> Vec<String> {
        let Self { closed, dropped, caught_up, .. } = self;
        let mut lines = vec![format!(
            "churn: {closed} sessions closed, {dropped} dropped, {caught_up} deliveries caught up"
        )];
        for (name, latency) in [("reconnect", &self.reconnect), ("catch-up", &self.catch_up)] {
            let Summary { count, p50_ms, p99_ms, .. } = latency;
            if *count > 0 {
                lines.push(format!("{name}: p50 {p50_ms:.1} ms, p99 {p99_ms:.1} ms ({count} measured)"));
            }
        }
        lines
    }
}

/// A period of load.
#[derive(Debug, Serialize)]
pub(crate) struct Phase {
    pub(crate) name: &'static str,
    /// "open" (fixed schedule) or "closed" (fixed number in flight).
    pub(crate) model: &'static str,
    /// Requested messages per second, or `None` in a closed model.
    pub(crate) target_per_s: Option<f64>,
    /// Length of the measured part without warm-up, in seconds.
    pub(crate) measured_s: f64,
    pub(crate) sent: u64,
    pub(crate) acked: u64,
    /// Sends that the server refused permanently.
    pub(crate) refused: u64,
    /// Acks per second in the measured part.
    pub(crate) acked_per_s: f64,
    pub(crate) ack: Pair,
    pub(crate) deliver: Option<Pair>,
    /// Latency of history reads.
    pub(crate) read: Option<Pair>,
    /// Messages that sessions received in the whole phase, including their own.
    pub(crate) delivered: u64,
    /// History reads that were answered in the whole phase.
    pub(crate) reads: u64,
    /// Events in the answers to these reads.
    pub(crate) read_events: u64,
}

impl Phase {
    /// The latency of a kind, by its tag in the interval log.
    pub(crate) fn pair(&self, kind: &str) -> Option<&Pair> {
        match kind {
            "ack" => Some(&self.ack),
            "deliver" => self.deliver.as_ref(),
            "read" => self.read.as_ref(),
            _ => None,
        }
    }
}

/// Latency from the intended and from the actual send time.
#[derive(Debug, Serialize)]
pub(crate) struct Pair {
    pub(crate) corrected: Summary,
    pub(crate) uncorrected: Summary,
    #[serde(skip)]
    pub(crate) histograms: Histograms,
}

impl Pair {
    pub(crate) fn of(latency: &Latency) -> Self {
        Self {
            corrected: latency.corrected(),
            uncorrected: latency.uncorrected(),
            histograms: latency.histograms(),
        }
    }
}

/// The result of one objective.
#[derive(Debug, Serialize)]
pub(crate) struct ObjectiveResult {
    pub(crate) text: String,
    /// The measurement with its unit, or "not measured".
    pub(crate) seen: String,
    /// The measurement in milliseconds, per second, or as a count.
    pub(crate) value: Option<f64>,
    pub(crate) is_met: bool,
}

/// Memory that sessions take in a process.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct Memory {
    pub(crate) process: &'static str,
    pub(crate) before_bytes: u64,
    pub(crate) after_bytes: u64,
    pub(crate) sessions: usize,
    pub(crate) bytes_per_session: f64,
}

/// Statistics about connections.
#[derive(Clone, Debug, Default, Serialize)]
pub(crate) struct Connections {
    /// Number of established sessions, including reconnects.
    pub(crate) established: u64,
    /// How many of these sessions were with a quick build of the server.
    pub(crate) to_quick_builds: u64,
    /// Number of sessions and attempts that ended unexpectedly.
    pub(crate) lost: u64,
    /// The same by reason. Only the first few reasons are listed.
    pub(crate) lost_by_reason: BTreeMap<String, u64>,
    /// Time from the first connect to the last session, in seconds.
    pub(crate) connect_s: f64,
}

impl Connections {
    pub(crate) fn add_lost(&mut self, reason: String, count: u64) {
        self.lost += count;
        let is_listed =
            self.lost_by_reason.len() < LOSS_REASONS_MAX || self.lost_by_reason.contains_key(&reason);
        *self.lost_by_reason.entry(if is_listed { reason } else { "other".into() }).or_default() += count;
    }
}

/// Says which of the server and the generator are quick builds, if any.
pub(crate) fn quick_builds(is_server_quick: bool) -> Option<&'static str> {
    match (is_server_quick, throng_runtime::build::IS_QUICK) {
        (true, true) => Some("the server and the generator are quick builds"),
        (true, false) => Some("the server is a quick build"),
        (false, true) => Some("the generator is a quick build"),
        (false, false) => None,
    }
}

/// Warns, once per process, if the server or the generator is a quick build.
pub(crate) fn warn_of_quick_builds(is_server_quick: bool) {
    static WARNING: std::sync::Once = std::sync::Once::new();
    let Some(subject) = quick_builds(is_server_quick) else { return };
    WARNING.call_once(|| {
        throng_runtime::outln!("warning: {subject}, so do not plan with these figures; build with --release");
    });
}

/// Whether the generator itself kept to its schedule.
#[derive(Clone, Debug, Default, Serialize)]
pub(crate) struct Generator {
    /// Error of the schedule: time from the intended send time until the send was written to its socket.
    pub(crate) lag_p99_ms: f64,
    pub(crate) lag_max_ms: f64,
    /// Share of one core that the generator's loop used.
    pub(crate) cpu: f64,
    pub(crate) saturated: bool,
    /// Growth of the generator's anonymous resident memory until all sessions were connected, per session.
    pub(crate) bytes_per_session: Option<f64>,
}

impl Generator {
    /// The summary line, such as `5 % of a core, 900 bytes per session`.
    pub(crate) fn line(&self) -> String {
        let mut line = format!("{:.0} % of a core", self.cpu * 100.0);
        if let Some(bytes) = self.bytes_per_session {
            line += &format!(", {bytes:.0} bytes per session");
        }
        if self.lag_max_ms > 0.0 {
            line += &format!(", schedule error p99 {:.3} ms, max {:.3} ms", self.lag_p99_ms, self.lag_max_ms);
        }
        line
    }
}

impl Report {
    pub(crate) fn new(scenario: &'static str, run_id: &str) -> Self {
        Self {
            schema: SCHEMA,
            version: env!("CARGO_PKG_VERSION"),
            scenario,
            run_id: run_id.into(),
            outcome: Exit::Passed.as_str(),
            exit_code: 0,
            reasons: Vec::new(),
            targets: Vec::new(),
            unused_targets: Vec::new(),
            transports: Vec::new(),
            started_unix_ms: throng_runtime::unix_millis(),
            elapsed_s: 0.0,
            sessions: 0,
            channels: 0,
            body_bytes: 0,
            profile: None,
            traffic: None,
            activity: None,
            churn: None,
            phases: Vec::new(),
            by_transport: Vec::new(),
            by_stage: Vec::new(),
            checks: None,
            pushes: Pushes::default(),
            figures: None,
            memory: Vec::new(),
            connections: Connections::default(),
            discovery: None,
            generator: Generator::default(),
            command: command_line(),
            latency: Timeline::default(),
            objectives: Vec::new(),
            server: None,
            has_ended_early: false,
        }
    }

    /// Sets the outcome unless a more serious one is already set.
    pub(crate) fn outcome(&mut self, exit: Exit, reason: impl Into<String>) {
        let worse = self.exit().worse(exit);
        self.exit_code = worse.code();
        self.outcome = worse.as_str();
        self.has_ended_early |=
            matches!(exit, Exit::Interrupted | Exit::AgentLost | Exit::TargetLost | Exit::Preflight);
        self.reasons.push(reason.into());
    }

    /// Adds a failure to the outcome.
    pub(crate) fn note(&mut self, result: Result<(), Failure>) {
        if let Err(failure) = result {
            self.outcome(failure.exit, failure.text);
        }
    }

    pub(crate) fn exit(&self) -> Exit {
        Exit::from_code(self.exit_code).unwrap_or(Exit::Passed)
    }
}

/// Reads the outcome and its reasons from the JSON report of another process.
pub(crate) fn outcome_of(report: &Value) -> (Exit, Vec<String>) {
    let exit = u8::deserialize(&report["exit_code"]).ok().and_then(Exit::from_code);
    (exit.unwrap_or(Exit::Preflight), Vec::deserialize(&report["reasons"]).unwrap_or_default())
}

fn command_line() -> String {
    let words = std::env::args_os().skip(1).map(|word| {
        let word = word.to_string_lossy();
        let is_plain =
            !word.is_empty() && word.chars().all(|c| c.is_ascii_alphanumeric() || "-_./:,=".contains(c));
        if is_plain { format!(" {word}") } else { format!(" '{}'", word.replace('\'', r"'\''")) }
    });
    ["throng-loadgen".to_owned()].into_iter().chain(words).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_worst_outcome_wins_and_all_reasons_are_reported() {
        let mut report = Report::new("idle", "x");
        assert_eq!(report.exit(), Exit::Passed);
        report.outcome(Exit::Objective, "slow");
        report.outcome(Exit::Incorrect, "lost");
        report.outcome(Exit::Saturated, "busy");
        assert_eq!((report.exit(), report.outcome, report.reasons.len()), (Exit::Incorrect, "incorrect", 3));
    }
}
