//! Splits the time of a message into the stages of the server, and compares their sum with what the client measured.

use std::fmt::Write;

use hdrhistogram::Histogram;
use serde::Serialize;
use throng_runtime::latency::MESSAGE_STAGES;

use crate::hlog::Totals;
use crate::latency::{Summary, summary};
use crate::units::percent;

/// Where the time of a message goes. Every figure is measured; none is a remainder.
#[derive(Debug, Serialize)]
pub(crate) struct Breakdown {
    /// The stages that at least one message passed.
    pub(crate) stages: Vec<StageTime>,
    /// Sum of `per_message_ms` over the stages.
    pub(crate) stages_ms: f64,
    /// From reading a PUBLISH until writing its ACK, as measured by the gateways.
    pub(crate) message: Option<Summary>,
    /// Round trips of PINGs.
    pub(crate) round_trip: Option<Summary>,
    /// Uncorrected ack latency.
    pub(crate) client: Option<Summary>,
    /// `stages_ms` divided by the client's mean.
    pub(crate) stages_to_client: Option<f64>,
    /// `stages_ms` plus the mean round trip, divided by the client's mean.
    pub(crate) stages_and_round_trip_to_client: Option<f64>,
}

/// One stage, over all nodes and loops.
#[derive(Debug, Serialize)]
pub(crate) struct StageTime {
    pub(crate) name: &'static str,
    /// Mean over all messages, including those that skip the stage.
    pub(crate) per_message_ms: f64,
    /// Covers the messages that passed the stage.
    #[serde(flatten)]
    pub(crate) summary: Summary,
}

/// A line of the table.
pub(crate) struct Row<'a> {
    pub(crate) name: &'static str,
    pub(crate) mean_ms: f64,
    /// Where the row starts in a chart of a message's time.
    pub(crate) start_ms: f64,
    /// `None` for a sum, because percentiles do not add up.
    pub(crate) summary: Option<&'a Summary>,
}

impl Breakdown {
    pub(crate) fn new(nodes: &[Totals], round_trip: Option<Summary>, client: Option<Summary>) -> Self {
        let stages: Vec<_> =
            MESSAGE_STAGES.into_iter().filter_map(|of| stage(nodes, of.info().name)).collect();
        let stages_ms = stages.iter().fold(0.0, |sum, stage| sum + stage.per_message_ms);
        let client = client.filter(|client| client.mean_ms > 0.0);
        let to_client =
            |ms: f64| client.as_ref().filter(|_| !stages.is_empty()).map(|client| ms / client.mean_ms);
        Self {
            stages_to_client: to_client(stages_ms),
            stages_and_round_trip_to_client: round_trip
                .as_ref()
                .and_then(|way| to_client(stages_ms + way.mean_ms)),
            message: sum(nodes, "message").as_ref().map(summary),
            stages,
            stages_ms,
            round_trip,
            client,
        }
    }

    /// The stages, their sum, and the measurements to compare it with.
    pub(crate) fn rows(&self) -> Vec<Row<'_>> {
        let mut rows = Vec::new();
        let mut start_ms = 0.0;
        for StageTime { name, per_message_ms, summary } in &self.stages {
            rows.push(Row { name, mean_ms: *per_message_ms, start_ms, summary: Some(summary) });
            start_ms += per_message_ms;
        }
        rows.push(Row { name: "sum of the stages", mean_ms: self.stages_ms, start_ms: 0.0, summary: None });
        for (name, start_ms, summary) in [
            ("whole message in the server", 0.0, &self.message),
            ("round trip of a PING", self.stages_ms, &self.round_trip),
            ("ack at the client, uncorrected", 0.0, &self.client),
        ] {
            if let Some(summary) = summary {
                rows.push(Row { name, mean_ms: summary.mean_ms, start_ms, summary: Some(summary) });
            }
        }
        rows
    }

    /// Compares the two views in one sentence.
    pub(crate) fn comparison(&self) -> Option<String> {
        let mut text =
            format!("The stages add up to {} of the client's mean", percent(self.stages_to_client?));
        if let Some(ratio) = self.stages_and_round_trip_to_client {
            let _ = write!(text, ", and to {} with the round trip", percent(ratio));
        }
        Some(text + ".")
    }

    /// Formats the table for the terminal.
    pub(crate) fn table(&self) -> String {
        let mut text = format!(
            "{:<33}{:>10}{:>10}{:>10}{:>10}\n",
            "stages of the server", "mean ms", "p50 ms", "p99 ms", "count"
        );
        for Row { name, mean_ms, summary, .. } in self.rows() {
            let _ = write!(text, "  {name:<31}{mean_ms:>10.3}");
            if let Some(Summary { p50_ms, p99_ms, count, .. }) = summary {
                let _ = write!(text, "{p50_ms:>10.3}{p99_ms:>10.3}{count:>10}");
            }
            text.push('\n');
        }
        text + &self.comparison().map(|sentence| format!("  {sentence}\n")).unwrap_or_default()
    }
}

/// Loops publish at different moments, so their histograms cover periods that differ by up to a second. The time in a
/// stage is therefore divided by the number of messages that the same kind of loop has counted.
fn stage(nodes: &[Totals], name: &'static str) -> Option<StageTime> {
    let summary = summary(&sum(nodes, name)?);
    let is_in_router = of_quantity(nodes, name).any(|(event_loop, _)| event_loop == "router");
    let messages = sum(nodes, if is_in_router { "propose" } else { "message" })?.len();
    Some(StageTime {
        name,
        per_message_ms: summary.mean_ms * summary.count as f64 / messages as f64,
        summary,
    })
}

/// Adds a quantity over all nodes and loops. Returns `None` if it has no values.
fn sum(nodes: &[Totals], quantity: &str) -> Option<Histogram<u64>> {
    let mut totals = Totals::default();
    of_quantity(nodes, quantity).try_for_each(|(_, histogram)| totals.add(quantity, histogram)).ok()?;
    totals.by_tag.remove(quantity)
}

/// Returns the histograms with the tag `QUANTITY.LOOP` that have values, each with its loop.
fn of_quantity<'a>(
    nodes: &'a [Totals],
    quantity: &'a str,
) -> impl Iterator<Item = (&'a str, &'a Histogram<u64>)> {
    let all = nodes.iter().flat_map(|node| &node.by_tag).filter(|(_, histogram)| !histogram.is_empty());
    all.filter_map(move |(tag, histogram)| Some((tag.strip_prefix(quantity)?.strip_prefix('.')?, histogram)))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn node(tags: &[(&str, u64, u64)]) -> Totals {
        let mut totals = Totals::default();
        for &(tag, count, micros) in tags {
            let mut histogram = Histogram::new(3).expect("valid");
            histogram.record_n(micros * 1000, count).expect("it grows");
            totals.add(tag, &histogram).expect("added");
        }
        totals
    }

    fn mean(mean_ms: f64) -> Option<Summary> {
        Some(Summary { count: 1, mean_ms, ..Summary::default() })
    }

    #[test]
    fn a_stage_counts_by_its_share_of_the_messages_even_if_loops_publish_at_different_moments() {
        let nodes = [
            node(&[("message.websocket", 60, 1), ("link.websocket", 25, 2000), ("log_sync.log", 9, 5000)]),
            node(&[("message.quic", 40, 1), ("propose.router", 120, 100), ("quorum.router", 120, 1000)]),
        ];
        let breakdown = Breakdown::new(&nodes, mean(0.2), mean(2.0));
        let stages: Vec<_> = breakdown
            .stages
            .iter()
            .map(|stage| format!("{} {:.2}", stage.name, stage.per_message_ms))
            .collect();
        assert_eq!(stages, ["link 0.50", "propose 0.10", "quorum 1.00"]);
        let expected = "The stages add up to 80.0 % of the client's mean, and to 90.0 % with the round trip.";
        assert_eq!(breakdown.comparison().as_deref(), Some(expected));
    }

    #[test]
    fn there_is_no_ratio_without_stages() {
        assert_eq!(Breakdown::new(&[node(&[])], mean(0.2), mean(2.0)).comparison(), None);
    }
}
