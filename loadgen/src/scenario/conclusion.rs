//! The end of a run: objectives, files and the summary.

use std::fs;

use hdrhistogram::Histogram;
use throng_runtime::{out, outln};

use super::cli::Common;
use super::driver::Driver;
use crate::exit::{Exit, Failure};
use crate::hlog::Stream;
use crate::latency::summary;
use crate::report::Report;
use crate::server::Server;
use crate::units::{count, millis};
use crate::{hgrm, html, output, slo};

/// Completes the report, writes the files and prints the outcome.
pub(super) fn conclude(mut driver: Driver, mut report: Report, common: &Common) -> Result<Exit, Failure> {
    driver.fill(&mut report);
    super::note_violations(&mut report);
    let has_sent = report.phases.is_empty() || report.phases.iter().any(|phase| phase.sent > 0);
    if !has_sent && !report.has_ended_early {
        report.outcome(Exit::Objective, "no message was sent, so nothing was measured");
    }
    slo::judge(&common.slo, &mut report);
    write_files(&mut driver, &mut report, common);
    if report.phases.is_empty() && report.figures.is_none() {
        print_latency(&report);
    }
    if let Some(placed) = &report.discovery {
        out!("{}", placed.table());
    }
    outln!("generator: {}", report.generator.line());
    if let Some(server) = &report.server {
        print_server(server);
    }
    if !report.objectives.is_empty() {
        out!("{}", slo::table(&report.objectives));
    }
    super::print_outcome(&report);
    Ok(report.exit())
}

/// Writes every file, even if another one fails. JSON comes last, so that it lists the failures of the others.
fn write_files(driver: &mut Driver, report: &mut Report, common: &Common) {
    let hlog = driver.observer.hlog.take();
    let result = output::write("--hlog", &common.hlog, |_| hlog.map_or(Ok(()), Stream::finish));
    report.note(result);
    let result = output::write("--hgrm", &common.hgrm, |path| fs::write(path, distribution(report)));
    report.note(result);
    let result =
        output::write("--html", &common.html, |path| fs::write(path, html::render(report, &common.slo)));
    report.note(result);
    let result = output::write("--json", &common.json, |path| fs::write(path, output::json(&*report)));
    report.note(result);
}

/// The ack latency of the last phase, or the only latency of a scenario without phases.
fn distribution(report: &Report) -> String {
    let ack = report.phases.last().map(|phase| &phase.ack.histograms.corrected);
    let histogram: Option<&Histogram<u64>> = ack.or_else(|| Some(&report.latency.all().first()?.total));
    histogram.map_or_else(|| "# no latency was measured\n".into(), hgrm::render)
}

/// Prints what a scenario had measured when it ended without its own figures.
fn print_latency(report: &Report) {
    for series in report.latency.all() {
        let total = summary(&series.total);
        let [p50, p99, max] = [total.p50_ms, total.p99_ms, total.max_ms].map(millis);
        outln!("{} latency so far: p50 {p50}, p99 {p99}, max {max} ({} measured)", series.kind, total.count);
    }
}

fn print_server(server: &Server) {
    if !server.breakdown.stages.is_empty() {
        out!("{}", server.breakdown.table());
    }
    for node in &server.nodes {
        if let Some(cost) = node.session_cost() {
            outln!(
                "node {}: {} sessions, {} bytes each",
                node.address,
                count(cost.sessions),
                count(cost.bytes())
            );
        }
        if let Some(error) = &node.error {
            outln!("{error}; the stages may lack this node");
        }
    }
}
