//! A real Prometheus with the rules of `deploy/alerts.yml`. It stops when the value is dropped.

use std::process::Command;

use anyhow::{Context, Result, anyhow};
use serde_json::{Value, json};
use throng_rig::file::{self, Folder};
use throng_rig::http;
use throng_rig::process::Process;

use super::{eventually, files};

/// Interval and time limit of scrapes. A node whose router loop hangs answers after 2 s.
const INTERVAL: &str = "3s";

/// The kind of histograms that a server scrapes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Histograms {
    Native,
    Classic,
}

/// An operations address, and the value of its label `cluster`.
pub(super) type Target = (String, &'static str);

/// A running server.
pub(super) struct Prometheus {
    pub(super) histograms: Histograms,
    /// A fixed port is safe, because this run has a separate network namespace.
    address: &'static str,
    targets: usize,
    _process: Process,
}

impl Prometheus {
    /// Starts a server. Its files are removed with the temporary directory of the namespaces.
    pub(super) fn start(histograms: Histograms, targets: &[Target]) -> Result<Self> {
        let folder = Folder::new()?.keep();
        let rules = files::shortened(&files::read("alerts.yml")?);
        for (name, text) in [("alerts.yml", rules), ("prometheus.yml", configuration(targets).to_string())] {
            file::write(folder.join(name), text)?;
        }
        let (address, features): (_, &[&str]) = match histograms {
            Histograms::Native => ("127.0.0.1:9090", &["--enable-feature=native-histograms"]),
            Histograms::Classic => ("127.0.0.1:9091", &[]),
        };
        let mut command = Command::new("prometheus");
        command.current_dir(&folder).args(["--config.file=prometheus.yml", "--storage.tsdb.path=data"]);
        command.args(["--log.level=warn", "--web.listen-address", address]).args(features);
        Ok(Self {
            histograms,
            address,
            targets: targets.len(),
            _process: Process::start_quiet(&mut command)?,
        })
    }

    /// Waits until every target has been scraped successfully this many times.
    pub(super) fn wait_for_scrapes(&self, count: u32) -> Result<()> {
        eventually(|| match self.query(&format!("sum_over_time(up[1h]) >= {count}"))?.len() {
            scraped if scraped == self.targets => Ok(()),
            scraped => Err(anyhow!("Prometheus scrapes only {scraped} of {} targets", self.targets)),
        })
    }

    /// Evaluates an expression and returns its series.
    pub(super) fn query(&self, expression: &str) -> Result<Vec<Value>> {
        let escaped: String = expression.bytes().map(|byte| format!("%{byte:02X}")).collect();
        let body = http::get(self.address, &format!("/api/v1/query?query={escaped}"))?.body;
        let answer: Value = serde_json::from_str(&body).unwrap_or_default();
        answer["data"]["result"].as_array().cloned().with_context(|| format!("{expression}: {body}"))
    }

    /// Evaluates an expression that has a single series.
    pub(super) fn number(&self, expression: &str) -> Result<f64> {
        let series = self.query(expression)?;
        let number = match &series[..] {
            [only] => only["value"][1].as_str().and_then(|text| text.parse().ok()),
            _ => None,
        };
        number.with_context(|| format!("{expression} is not a number: {series:?}"))
    }
}

/// Returns the configuration. JSON is valid YAML.
fn configuration(targets: &[Target]) -> Value {
    let groups: Vec<_> = targets
        .iter()
        .map(|(address, cluster)| json!({ "targets": [address], "labels": { "cluster": cluster } }))
        .collect();
    json!({
        "global": { "scrape_interval": INTERVAL, "scrape_timeout": INTERVAL, "evaluation_interval": "1s" },
        "rule_files": ["alerts.yml"],
        "scrape_configs": [{ "job_name": "throng", "static_configs": groups }],
    })
}
