//! Sends a known number of messages, and compares what Prometheus computes with the node's complete histogram.

use std::fs::{self, File};
use std::process::Command;

use anyhow::{Context, Result, anyhow, ensure};
use hdrhistogram::Histogram;
use throng_rig::file::{self, Folder};
use throng_rig::http;
use throng_rig::process::run;
use throng_rig::stages::Stages;
use throng_rig::tally::Tally;

use super::faults::STALLED;
use super::nodes::Nodes;
use super::server::{Histograms, Prometheus};
use super::{eventually, report};

const MESSAGES: u64 = 101;

/// Quantiles whose rank among [`MESSAGES`] is not a whole number, so that rounding cannot select another message.
const QUANTILES: [f64; 3] = [0.1, 0.5, 0.9];

const NAME: &str = "throng_message_seconds";
const PLACE: &str = "{cluster=\"slow\"}";

/// Checks the histogram of messages on each server, and the text of `/metrics` with `promtool`.
pub(super) fn check(nodes: &Nodes<'_>, servers: &[Prometheus]) -> Result<Tally> {
    let ops = nodes.slow.ops();
    let mut load = nodes.send(&nodes.slow, MESSAGES)?;
    eventually(|| load.try_wait()?.context("the load did not end"))?;
    let mut tally = Tally::default();
    for server in servers {
        let what = format!("count, sum and quantiles agree with /latency.hlog ({:?})", server.histograms);
        tally += report(&what, eventually(|| compare(server, &complete_histogram(&ops)?)));
    }
    for (kind, address) in [("node", &ops), ("gateway", &nodes.gateway.ops())] {
        tally += report(&format!("promtool check metrics, of a {kind}"), lint(address));
    }
    Ok(tally)
}

/// Checks that a node whose router loop hangs still exports its histograms and the figures of its gateway.
pub(super) fn check_stalled(nodes: &Nodes<'_>) -> Tally {
    let lines = [
        "throng_router_up 0",
        // The probes of the other nodes may have sessions here.
        "throng_gateway_sessions ",
        "throng_loop_delay_seconds_count{loop=\"router\"}",
    ];
    let outcome = http::get(&nodes.three.nodes[STALLED].ops, "/metrics").and_then(|page| {
        let missing = lines.iter().find(|line| !page.body.contains(&format!("\n{line}")));
        missing.map_or(Ok(()), |line| Err(anyhow!("{line} is missing")))
    });
    report("a node whose router loop hangs exports its other metrics", outcome)
}

fn complete_histogram(ops: &str) -> Result<Histogram<u64>> {
    let stages = Stages::fetch([ops])?;
    // The generator repeats a message if its ACK is very late, so there may be more.
    let complete = stages.get("message.websocket").filter(|histogram| histogram.len() >= MESSAGES);
    complete.cloned().with_context(|| format!("the node measured fewer than {MESSAGES} messages"))
}

fn compare(server: &Prometheus, exact: &Histogram<u64>) -> Result<()> {
    // A quantile is somewhere in its bucket. `width` is the largest ratio of two neighbouring bounds, plus 1 %.
    let (count, sum, buckets, width) = match server.histograms {
        Histograms::Native => {
            let series = format!("{NAME}{PLACE}");
            (format!("histogram_count({series})"), format!("histogram_sum({series})"), series, 1.10)
        }
        Histograms::Classic => (
            format!("{NAME}_count{PLACE}"),
            format!("{NAME}_sum{PLACE}"),
            format!("{NAME}_bucket{PLACE}"),
            2.53,
        ),
    };
    let expect = |expression: &str, expected: f64, factor: f64| match server.number(expression)? {
        seen if (expected / factor..=expected * factor).contains(&seen) => Ok(()),
        seen => Err(anyhow!("{expression} is {seen}, but should be {expected}")),
    };
    let messages = exact.len() as f64;
    expect(&count, messages, 1.0)?;
    expect(&format!("throng_messages_total{PLACE}"), messages, 1.0)?;
    expect(&sum, exact.mean() * messages / 1e9, 1.001)?;
    QUANTILES.iter().try_for_each(|quantile| {
        let seconds = exact.value_at_quantile(*quantile) as f64 / 1e9;
        expect(&format!("histogram_quantile({quantile}, {buckets})"), seconds, width)
    })
}

fn lint(ops: &str) -> Result<()> {
    let page = http::get(ops, "/metrics")?.body;
    let path = Folder::new()?.keep().join("metrics");
    ensure!(page.contains("# TYPE throng_"), "the page has no metrics: {page}");
    let file = file::at(path, |path| fs::write(path, page).and_then(|()| File::open(path)))?;
    run(Command::new("promtool").args(["check", "metrics"]).stdin(file))
}
