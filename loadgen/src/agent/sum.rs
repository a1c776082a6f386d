//! Adds the reports of all agents up to one, and judges the objectives on the merged histograms.

use std::path::PathBuf;
use std::time::Duration;

use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};
use throng_runtime::{out, outln};

use super::intervals::Intervals;
use super::remote::Remote;
use crate::exit::Exit;
use crate::fleet::Placed;
use crate::hlog::Stream;
use crate::latency::{Histograms, Summary, empty_histogram, summary};
use crate::report::{self, Connections, Generator, Pair, Phase, Report};
use crate::slo::Objective;
use crate::timeline::Timeline;
use crate::{merge, output, slo};

/// All agents must measure at the same time for this share of the run. Otherwise, the cluster had less than the
/// requested load for too long.
const OVERLAP_MIN: f64 = 0.9;

/// The outputs that were requested on the command line.
pub(super) struct Outputs<'a> {
    pub(super) slo: &'a [Objective],
    pub(super) json: &'a Option<PathBuf>,
    pub(super) hlog: &'a Option<PathBuf>,
    pub(super) is_quiet: bool,
}

#[derive(Serialize)]
struct Json<'a> {
    #[serde(flatten)]
    report: &'a Report,
    agents: &'a [Remote],
    overlap: Option<f64>,
}

/// Completes the report, writes the files and prints the results.
pub(super) fn conclude(
    outputs: &Outputs<'_>,
    mut report: Report,
    rate: f64,
    agents: &[Remote],
    intervals: Intervals,
) -> Exit {
    let reports = Reports(agents.iter().filter_map(|agent| agent.report.as_ref()).collect());
    // Stages change the mean rate, which only the agents calculate.
    let targets = Vec::from_iter(reports.numbers("/phases/0/target_per_s"));
    let rate = if targets.len() == agents.len() { targets.iter().sum() } else { rate };
    report.phases.push(reports.phase(rate, &intervals.timeline));
    report.latency = intervals.timeline;
    reports.fill(&mut report);
    agents.iter().for_each(|agent| note_outcome(agent, &mut report));
    let overlap = overlap(agents);
    note_overlap(overlap, &mut report);
    slo::judge(outputs.slo, &mut report);
    report.note(output::write("--hlog", outputs.hlog, |_| intervals.hlog.map_or(Ok(()), Stream::finish)));
    let json = output::json(&Json { report: &report, agents, overlap });
    report.note(output::write("--json", outputs.json, |path| std::fs::write(path, json)));
    print_results(&report, agents);
    report.exit()
}

fn note_outcome(agent: &Remote, report: &mut Report) {
    if let Some(error) = &agent.error {
        report.outcome(if agent.measured.is_some() { Exit::AgentLost } else { Exit::Preflight }, error);
    }
    let Some((exit, reasons)) = agent.report.as_ref().map(report::outcome_of) else { return };
    let unused = agent.report.iter().filter_map(|own| own["unused_targets"].as_array()).flatten();
    report
        .unused_targets
        .extend(unused.filter_map(Value::as_str).map(|why| format!("{}: {why}", agent.name)));
    if exit != Exit::Passed {
        report.outcome(exit, format!("{}: {}", agent.name, reasons.join("; ")));
    }
}

/// The rates of the agents only add up while all of them send.
fn note_overlap(overlap: Option<f64>, report: &mut Report) {
    if let Some(share) = overlap.filter(|share| *share < OVERLAP_MIN) {
        let why =
            format!("all agents measured together for only {:.0} % of the time", (share * 100.0).floor());
        report.outcome(Exit::Saturated, format!("{why}, so the speed is void; use a longer --duration"));
    }
}

/// The time in which all agents measured, as a share of the time in which any of them did.
fn overlap(agents: &[Remote]) -> Option<f64> {
    let periods: Vec<(Duration, Duration)> =
        agents.iter().map(|agent| agent.measured).collect::<Option<_>>()?;
    let starts = periods.iter().map(|period| period.0);
    let ends = periods.iter().map(|period| period.1);
    let all = ends.clone().min()?.saturating_sub(starts.clone().max()?);
    let any = ends.max()?.saturating_sub(starts.min()?);
    (!any.is_zero()).then(|| all.div_duration_f64(any))
}

fn print_results(report: &Report, agents: &[Remote]) {
    for Remote { name, report, .. } in agents {
        let Some(own) = report else {
            outln!(
                "{name}: no report; the histograms contain its intervals, but the counts and checks do not"
            );
            continue;
        };
        let count = |pointer| own.pointer(pointer).and_then(Value::as_u64).unwrap_or(0);
        let sessions = count("/sessions");
        let sent = count("/phases/0/sent");
        let acked = count("/phases/0/acked");
        outln!("{name}: {sessions} sessions, {sent} sent, {acked} acked");
    }
    for sentence in &report.unused_targets {
        outln!("{sentence}");
    }
    let summaries =
        report.latency.all().iter().map(|series| (series.kind.to_owned(), summary(&series.total)));
    if !report.latency.all().is_empty() {
        out!("corrected latency of all agents\n{}", merge::table(&summaries.collect()));
    }
    if let Some(checks) = &report.checks {
        outln!("checks: {}", checks.line());
    }
    if !report.objectives.is_empty() {
        out!("{}", slo::table(&report.objectives));
    }
    crate::scenario::print_outcome(report);
}

/// The reports that have arrived.
struct Reports<'a>(Vec<&'a Value>);

impl Reports<'_> {
    fn numbers(&self, pointer: &str) -> impl Iterator<Item = f64> {
        self.0.iter().filter_map(move |report| report.pointer(pointer)?.as_f64())
    }

    fn sum(&self, pointer: &str) -> u64 {
        self.numbers(pointer).sum::<f64>() as u64
    }

    fn max(&self, pointer: &str) -> f64 {
        self.numbers(pointer).fold(0.0, f64::max)
    }

    /// Adds up an object that consists of counters.
    fn counters<T: DeserializeOwned>(&self, name: &str) -> Option<T> {
        let keys = self.0.iter().find_map(|report| report[name].as_object())?.keys();
        let sums: Map<_, _> =
            keys.map(|key| (key.clone(), self.sum(&format!("/{name}/{key}")).into())).collect();
        serde_json::from_value(sums.into()).ok()
    }

    /// Interval logs only contain corrected latency, so the uncorrected figures are empty.
    fn phase(&self, rate: f64, timeline: &Timeline) -> Phase {
        let pair = |corrected| Pair {
            corrected: summary(&corrected),
            uncorrected: Summary::default(),
            histograms: Histograms { corrected, uncorrected: empty_histogram() },
        };
        let merged = |kind| timeline.series(kind).map(|series| pair(series.total.clone()));
        Phase {
            name: "rate",
            model: "open",
            target_per_s: Some(rate),
            measured_s: self.max("/phases/0/measured_s"),
            sent: self.sum("/phases/0/sent"),
            acked: self.sum("/phases/0/acked"),
            refused: self.sum("/phases/0/refused"),
            acked_per_s: self.numbers("/phases/0/acked_per_s").sum(),
            ack: merged("ack").unwrap_or_else(|| pair(empty_histogram())),
            deliver: merged("deliver"),
            read: merged("read"),
            delivered: self.sum("/phases/0/delivered"),
            reads: self.sum("/phases/0/reads"),
            read_events: self.sum("/phases/0/read_events"),
        }
    }

    fn fill(&self, report: &mut Report) {
        report.channels = self.sum("/channels") as usize;
        report.body_bytes = self.max("/body_bytes") as usize;
        report.checks = self.counters("checks");
        report.traffic = self.counters("traffic");
        report.has_ended_early |= self.0.iter().any(|report| report["has_ended_early"] == true);
        report.pushes = self.counters("pushes").unwrap_or_default();
        report.connections = Connections {
            established: self.sum("/connections/established"),
            to_quick_builds: self.sum("/connections/to_quick_builds"),
            connect_s: self.max("/connections/connect_s"),
            ..Connections::default()
        };
        let losses = self.0.iter().filter_map(|report| report["connections"]["lost_by_reason"].as_object());
        for (reason, count) in losses.flatten() {
            report.connections.add_lost(reason.clone(), count.as_u64().unwrap_or(0));
        }
        let placed =
            self.0.iter().filter_map(|report| serde_json::from_value(report["discovery"].clone()).ok());
        report.discovery = placed.reduce(Placed::merge);
        report.generator = Generator {
            lag_p99_ms: self.max("/generator/lag_p99_ms"),
            lag_max_ms: self.max("/generator/lag_max_ms"),
            cpu: self.max("/generator/cpu"),
            saturated: self.0.iter().any(|report| report["generator"]["saturated"] == true),
            bytes_per_session: None,
        };
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::Checks;

    #[test]
    fn losses_are_not_measured_if_one_agent_read_no_histories() {
        let agent = |has_ended_early| {
            let checks = Some(Checks { events_checked: 5, ..Checks::default() });
            serde_json::json!(Report { checks, has_ended_early, ..Report::new("profile", "x") })
        };
        for (has_ended_early, seen) in [(false, "0"), (true, "not measured")] {
            let mut report = Report::new("spread", "x");
            Reports(vec![&agent(false), &agent(has_ended_early)]).fill(&mut report);
            slo::judge(&["lost = 0".parse().expect("valid")], &mut report);
            assert_eq!(report.objectives[0].seen, seen);
        }
    }

    #[test]
    fn a_low_overlap_voids_the_speed() {
        for (overlap, exit) in [(0.95, Exit::Passed), (0.5, Exit::Saturated)] {
            let mut report = Report::new("spread", "x");
            note_overlap(Some(overlap), &mut report);
            assert_eq!(report.exit(), exit);
        }
    }
}
