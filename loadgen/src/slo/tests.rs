use std::time::Duration;

use super::*;
use crate::check::{Checks, Pushes};
use crate::latency::Latency;
use crate::report::{Pair, Phase};

/// A phase with 99 acks after 1 ms, and one after `slowest_ms`.
fn phase(model: &'static str, acked_per_s: f64, slowest_ms: u64) -> Phase {
    let mut ack = Latency::new();
    for ms in [1; 99].into_iter().chain([slowest_ms]) {
        ack.record(Duration::from_millis(ms), Duration::ZERO);
    }
    Phase {
        name: "rate",
        model,
        target_per_s: None,
        measured_s: 1.0,
        sent: 100,
        acked: 100,
        refused: 0,
        acked_per_s,
        ack: Pair::of(&ack),
        deliver: None,
        read: None,
        delivered: 0,
        reads: 0,
        read_events: 0,
    }
}

fn report(phases: Vec<Phase>) -> Report {
    let checks = Some(Checks { events_checked: 100, ..Checks::default() });
    Report { phases, checks, ..Report::new("publish", "x") }
}

fn seen(report: &Report, text: &str) -> (String, bool) {
    let result = text.parse::<Objective>().expect(text).result(report);
    (result.seen, result.is_met)
}

#[test]
fn objectives_compare_the_corrected_latency_with_the_limit() {
    let report = report(vec![phase("open", 100.0, 80)]);
    assert_eq!(seen(&report, "ack p99 < 2ms"), ("1.00 ms".into(), true));
    assert_eq!(seen(&report, "ack p99.9 < 2ms"), ("80.0 ms".into(), false));
    assert_eq!(seen(&report, "ack mean < 1500us"), ("1.79 ms".into(), false));
    for (text, is_met) in
        [("< 100", false), ("<= 100", true), ("= 100", true), (">= 100", true), ("> 100", false)]
    {
        assert_eq!(seen(&report, &format!("rate {text}")).1, is_met, "{text}");
    }
}

#[test]
fn the_worst_open_phase_decides() {
    let report = report(vec![phase("closed", 1.0, 900), phase("open", 500.0, 30), phase("open", 50.0, 5)]);
    assert_eq!(seen(&report, "ack max < 50ms"), ("30.0 ms".into(), true));
    assert_eq!(seen(&report, "rate > 100"), ("50.0/s".into(), false));
}

#[test]
fn an_objective_without_measurements_fails() {
    let mut report = report(vec![phase("open", 100.0, 1)]);
    for text in ["read p50 < 1s", "deliver max < 1s", "reordered = 0"] {
        assert_eq!(seen(&report, text), ("not measured".into(), false), "{text}");
    }
    assert_eq!(seen(&report, "lost = 0"), ("0".into(), true));
    report.outcome(Exit::Interrupted, "before all histories were read");
    assert_eq!(seen(&report, "lost = 0"), ("not measured".into(), false));
}

#[test]
fn a_missed_objective_changes_the_outcome() {
    let mut report = report(vec![Phase { refused: 2, ..phase("open", 100.0, 1) }]);
    judge(&["lost = 0", "refused = 0"].map(|text| text.parse().expect(text)), &mut report);
    assert_eq!(
        (report.exit(), &report.reasons[..]),
        (Exit::Objective, &["missed refused = 0: 2".to_owned()][..])
    );
}

#[test]
fn faults_that_the_client_repaired_count() {
    let report = Report { pushes: Pushes { after_gap: 1, repeated: 2, late: 3 }, ..report(Vec::new()) };
    for (text, count) in [("gaps = 0", "1"), ("duplicated = 0", "2"), ("reordered = 0", "3")] {
        assert_eq!(seen(&report, text), (count.into(), false), "{text}");
    }
    assert!(crate::html::render(&report, &[]).contains("6 violations in 100 events"));
}

#[test]
fn refusals_are_not_measured_if_nothing_was_sent() {
    let report = report(vec![Phase { sent: 0, ..phase("open", 0.0, 1) }]);
    assert_eq!(seen(&report, "refused = 0"), ("not measured".into(), false));
}
