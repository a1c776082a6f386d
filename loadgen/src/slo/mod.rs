//! Objectives (`--slo`), and whether a run met them.

mod parse;

use std::fmt::Write;

use hdrhistogram::Histogram;

use crate::exit::Exit;
use crate::latency::ms;
use crate::report::{ObjectiveResult, Report};
use crate::units;

/// A comparison of a measurement with a limit.
#[derive(Clone, Debug)]
pub(crate) struct Objective {
    text: String,
    quantity: Quantity,
    operator: Operator,
    /// In milliseconds for a latency, and per second for a rate.
    limit: f64,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Quantity {
    /// Corrected latency of one kind, such as `ack`.
    Latency(&'static str, Statistic),
    Counter(Counter),
    /// Acknowledged messages per second.
    Rate,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Statistic {
    Mean,
    Percentile(f64),
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Counter {
    Lost,
    Duplicated,
    Reordered,
    Gaps,
    Refused,
    Disconnects,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Operator {
    Below,
    AtMost,
    Equal,
    AtLeast,
    Above,
}

/// Adds the result of each objective to the report, and updates its outcome.
pub(crate) fn judge(objectives: &[Objective], report: &mut Report) {
    for objective in objectives {
        let result = objective.result(report);
        if !result.is_met {
            report.outcome(Exit::Objective, format!("missed {}: {}", result.text, result.seen));
        }
        report.objectives.push(result);
    }
}

/// Formats the results for the terminal.
pub(crate) fn table(results: &[ObjectiveResult]) -> String {
    let width = results.iter().map(|result| result.text.chars().count()).max().unwrap_or(0);
    let mut text = String::from("objectives\n");
    for ObjectiveResult { text: objective, seen, is_met, .. } in results {
        let _ =
            writeln!(text, "  {}  {objective:<width$}  {seen:>12}", if *is_met { "pass" } else { "FAIL" });
    }
    text
}

impl Objective {
    /// Whether it can be judged only after the histories were read.
    pub(crate) fn needs_histories(&self) -> bool {
        use Counter::{Duplicated, Gaps, Lost, Reordered};
        matches!(self.quantity, Quantity::Counter(Lost | Duplicated | Reordered | Gaps))
    }

    /// The percentile and its limit in milliseconds, if the objective is about a percentile of `kind`.
    pub(crate) fn percentile_of(&self, kind: &str) -> Option<(f64, f64)> {
        match self.quantity {
            Quantity::Latency(own, Statistic::Percentile(at)) if own == kind => Some((at, self.limit)),
            _ => None,
        }
    }

    /// With several phases, the objective must hold in each, and the result shows the worst.
    fn result(&self, report: &Report) -> ObjectiveResult {
        let mut values = self.quantity.values(report);
        values.sort_by(f64::total_cmp);
        if !matches!(self.operator, Operator::Above | Operator::AtLeast) {
            values.reverse();
        }
        let missed = values.iter().find(|value| !self.holds(**value));
        let value = missed.or(values.first()).copied();
        let seen = match (value, self.quantity) {
            (None, _) => "not measured".into(),
            (Some(value), Quantity::Latency(..)) => units::millis(value),
            (Some(value), Quantity::Rate) => format!("{value:.1}/s"),
            (Some(value), Quantity::Counter(_)) => units::count(value as u64),
        };
        ObjectiveResult { text: self.text.clone(), seen, value, is_met: value.is_some() && missed.is_none() }
    }

    fn holds(&self, value: f64) -> bool {
        match self.operator {
            Operator::Below => value < self.limit,
            Operator::AtMost => value <= self.limit,
            Operator::Equal => value == self.limit,
            Operator::AtLeast => value >= self.limit,
            Operator::Above => value > self.limit,
        }
    }
}

impl Quantity {
    /// One value for each phase that counts, or none if a measurement is missing.
    fn values(self, report: &Report) -> Vec<f64> {
        // A closed model saturates the server on purpose, so it only counts if the run has nothing else.
        let has_open = report.phases.iter().any(|phase| phase.model == "open");
        let phases = report.phases.iter().filter(|phase| !has_open || phase.model == "open");
        let values: Option<Vec<f64>> = match self {
            Self::Latency(kind, statistic) if report.phases.is_empty() => {
                report.latency.series(kind).and_then(|series| statistic.of(&series.total)).map(|ms| vec![ms])
            }
            Self::Latency(kind, statistic) => {
                phases.map(|phase| statistic.of(&phase.pair(kind)?.histograms.corrected)).collect()
            }
            Self::Rate => phases.map(|phase| (phase.measured_s > 0.0).then_some(phase.acked_per_s)).collect(),
            Self::Counter(counter) => counter.of(report).map(|count| vec![count as f64]),
        };
        values.unwrap_or_default()
    }
}

impl Statistic {
    fn of(self, histogram: &Histogram<u64>) -> Option<f64> {
        (!histogram.is_empty()).then(|| match self {
            Self::Mean => histogram.mean() / 1e6,
            Self::Percentile(percentile) => ms(histogram.value_at_percentile(percentile)),
        })
    }
}

impl Counter {
    /// Returns `None` if the run could not have found such a fault.
    fn of(self, report: &Report) -> Option<u64> {
        let checks = report.checks.as_ref();
        let pushes = report.pushes;
        let found = |count: u64, has_checked: bool| (count > 0 || has_checked).then_some(count);
        let is_complete = !report.has_ended_early && checks.is_some_and(|checks| checks.events_checked > 0);
        let has_deliveries =
            report.phases.is_empty() || report.phases.iter().any(|phase| phase.deliver.is_some());
        match self {
            Self::Lost => found(checks?.lost + checks?.undelivered, is_complete),
            Self::Duplicated => {
                found(checks?.duplicates + checks?.stored_twice + pushes.repeated, is_complete)
            }
            Self::Reordered => found(
                checks?.reorders + checks?.sender_inversions + pushes.late,
                is_complete && has_deliveries,
            ),
            Self::Gaps => found(checks?.gaps + pushes.after_gap, is_complete && has_deliveries),
            Self::Refused => found(
                report.phases.iter().map(|phase| phase.refused).sum(),
                report.phases.iter().any(|phase| phase.sent > 0),
            ),
            Self::Disconnects => found(report.connections.lost, report.connections.established > 0),
        }
    }
}

#[cfg(test)]
mod tests;
