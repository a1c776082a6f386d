//! Evaluates every query of the Grafana dashboard.

use std::collections::BTreeSet;
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, anyhow, ensure};
use serde_json::Value;
use throng_rig::process::output_of;
use throng_rig::tally::Tally;

use super::server::Prometheus;
use super::{eventually, files, report};

/// What Grafana would substitute. The queries cover all clusters and the whole run.
const VARIABLES: [(&str, &str); 4] =
    [("=\"$cluster\"", "=~\".+\""), ("$instance", ".+"), ("$stage", "quorum"), ("$__rate_interval", "1h")];

/// Checks that queries and rules name only metrics that exist, and that the queries return data.
pub(super) fn check(throng: &Path, servers: &[Prometheus]) -> Result<Tally> {
    let queries = queries()?;
    let table = output_of(Command::new(throng).arg("metrics"))?;
    let all = format!("{}\n{}", queries.join("\n"), files::read("alerts.yml")?);
    let mut tally = report("dashboard and rules name only existing metrics", names_exist(&all, &table));
    for server in servers {
        let outcome = eventually(|| queries.iter().try_for_each(|query| returns_data(server, query)));
        let what =
            format!("{} queries of the dashboard return data ({:?})", queries.len(), server.histograms);
        tally += report(&what, outcome);
    }
    Ok(tally)
}

fn queries() -> Result<Vec<String>> {
    let text = VARIABLES.iter().fold(files::read("grafana-dashboard.json")?, |text, (name, value)| {
        text.replace(&name.replace('"', "\\\""), &value.replace('"', "\\\""))
    });
    let dashboard: Value = serde_json::from_str(&text).context("the dashboard")?;
    let panels = dashboard["panels"].as_array().into_iter().flatten();
    let targets = panels.filter_map(|panel| panel["targets"].as_array()).flatten();
    let queries: Vec<_> =
        targets.map(|target| target["expr"].as_str().unwrap_or_default().to_owned()).collect();
    if queries.is_empty() { Err(anyhow!("the dashboard has no queries")) } else { Ok(queries) }
}

/// Returns the names of Throng's metrics and recording rules in a text.
fn names(text: &str) -> BTreeSet<&str> {
    let words = text.split(|letter: char| !letter.is_ascii_alphanumeric() && !"_:".contains(letter));
    words.filter(|word| word.contains("throng_")).collect()
}

/// `table` is the output of `throng metrics`.
fn names_exist(text: &str, table: &str) -> Result<()> {
    let recorded = files::rules("record")?;
    let is_series_of_histogram = |name: &str| {
        let base = ["_bucket", "_sum", "_count"].iter().find_map(|suffix| name.strip_suffix(suffix));
        base.is_some_and(|base| table.contains(&format!("| `{base}` | histogram |")))
    };
    let exists = |name: &str| {
        super::backups::METRICS.contains(&name)
            || recorded.contains(name)
            || table.contains(&format!("| `{name}` |"))
            || is_series_of_histogram(name)
    };
    names(text)
        .into_iter()
        .find(|name| !exists(name))
        .map_or(Ok(()), |name| Err(anyhow!("{name} is unknown")))
}

/// A query may be empty only if it names nothing but histograms that have no value yet.
fn returns_data(server: &Prometheus, query: &str) -> Result<()> {
    if !server.query(query)?.is_empty() {
        return Ok(());
    }
    let names = Vec::from_iter(names(query)).join("|");
    let has_no_values =
        names.contains("_bucket") && server.query(&format!("{{__name__=~\"{names}\"}}"))?.is_empty();
    ensure!(has_no_values, "no data for {query}");
    Ok(())
}
