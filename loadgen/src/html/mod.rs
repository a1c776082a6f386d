//! The report as one HTML file (`--html`). It has no scripts and loads nothing else.

mod axis;
mod chart;
mod latency;
mod markup;
pub(crate) mod plot;
mod rows;
mod server;

use crate::check::Pushes;
use crate::exit::Exit;
use crate::report::{ObjectiveResult, Report};
use crate::slo::Objective;
use crate::units::{count, millis};

use markup::{escape, figures, row, section, split, table, title};

const HEAD: &str = "<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n\
    <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
    <meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src 'unsafe-inline'\">\n";

const STYLE: &str = include_str!("style.css");

pub(crate) fn render(report: &Report, objectives: &[Objective]) -> String {
    let scenario = escape(report.profile.as_ref().map_or(report.scenario, |workload| &workload.profile.name));
    let outcome = title(report.outcome);
    let started = utc(report.started_unix_ms);
    let targets = escape(&report.targets.join(", "));
    let elapsed_s = report.elapsed_s;
    let sections = [
        summary(report),
        latency::render(report, objectives),
        rows::render(report),
        server::stages(report),
        server::sessions(report),
        checks(report),
        command(report),
    ];
    format!(
        "{HEAD}<title>{outcome}: {scenario}, Throng load test</title>\n<style>\n{STYLE}</style>\n</head>\n<body>\n\
        <header><b class=\"word\">throng</b> <span>Load test <b>{scenario}</b> against {targets}</span> \
        <span class=\"soft\">{started}, {elapsed_s:.0} s</span></header>\n<main>\n{}</main>\n</body>\n</html>\n",
        sections.concat()
    )
}

fn summary(report: &Report) -> String {
    let (class, badge, headline) = match report.exit() {
        Exit::Passed if report.objectives.is_empty() => ("ok", "Passed", "The run found no fault"),
        Exit::Passed => ("ok", "Passed", "All objectives were met"),
        Exit::Objective => ("slow", "Missed", "Not all objectives were met"),
        Exit::Incorrect => ("down", "Incorrect", "A guarantee was violated"),
        Exit::TargetLost => ("down", "Target lost", "The cluster stopped answering"),
        Exit::Saturated => ("unknown", "Void", "The generator fell behind its schedule"),
        Exit::Output => ("unknown", "Incomplete", "Another file could not be written"),
        _ => ("unknown", "Ended early", "This is what was measured until then"),
    };
    let reasons = report
        .reasons
        .iter()
        .map(|reason| format!("<li>{}</li>", escape(reason)))
        .collect::<Vec<_>>()
        .concat();
    let reasons = if reasons.is_empty() { reasons } else { format!("<ul class=\"reasons\">{reasons}</ul>") };
    let result =
        format!("<h1><b class=\"{class}\">{badge}</b> {headline}</h1>{reasons}{}", key_figures(report));
    format!("<section>{}</section>\n", split(&result, &objectives(&report.objectives)))
}

fn key_figures(report: &Report) -> String {
    let mut items = vec![("Sessions".to_owned(), count(report.sessions as u64))];
    for phase in &report.phases {
        let name =
            if report.phases.len() > 1 { format!("Acked, phase {}", phase.name) } else { "Acked".into() };
        items.push((name, format!("{}/s", count(phase.acked_per_s.round() as u64))));
    }
    for kind in latency::kinds(report) {
        items.extend([50.0, 99.0].map(|at| (format!("{}, p{at}", title(kind.series.kind)), kind.at(at))));
    }
    figures(&items)
}

fn objectives(results: &[ObjectiveResult]) -> String {
    if results.is_empty() {
        return String::new();
    }
    let rows = results.iter().map(|result| {
        let word = if result.is_met { "met" } else { "<mark>missed</mark>" };
        row(&escape(&result.text), &[result.seen.clone(), word.into()])
    });
    table(&["Objective", "Measured", "Result"], rows)
}

fn checks(report: &Report) -> String {
    let Some(checks) = &report.checks else { return String::new() };
    let events = count(checks.events_checked);
    let Pushes { after_gap, repeated, late } = report.pushes;
    let answer = match checks.violations() + after_gap + repeated + late {
        0 if report.has_ended_early => {
            format!("No violation in {events} events, but the checks are incomplete")
        }
        0 => format!("No violation in {events} events"),
        violations => format!("{} violations in {events} events", count(violations)),
    };
    let counts = [
        ("lost", checks.lost + checks.undelivered),
        ("duplicated", checks.duplicates + checks.stored_twice + repeated),
        ("reordered", checks.reorders + checks.sender_inversions + late),
        ("gaps", checks.gaps + after_gap),
    ];
    let value = |found| if found == 0 { "0".into() } else { format!("<mark>{}</mark>", count(found)) };
    let items: Vec<_> =
        counts.into_iter().chain(checks.others()).map(|(name, found)| (title(name), value(found))).collect();
    section("Was it correct?", &answer, &figures(&items))
}

fn command(report: &Report) -> String {
    let generator = &report.generator;
    let version = report.version;
    let p99 = millis(generator.lag_p99_ms);
    let max = millis(generator.lag_max_ms);
    let body = format!(
        "<pre>{}</pre><p class=\"soft\">The generator used {:.0} % of a core. Its sends were late by {p99} at p99, and \
        by {max} at most.</p>",
        escape(&report.command),
        generator.cpu * 100.0
    );
    section("How was it run?", &format!("throng-loadgen {version}, run {}", escape(&report.run_id)), &body)
}

/// Formats a time such as `Sun, 06 Nov 1994 08:49:37 UTC`.
fn utc(unix_ms: u64) -> String {
    httpdate::fmt_http_date(std::time::UNIX_EPOCH + std::time::Duration::from_millis(unix_ms))
        .replace("GMT", "UTC")
}
