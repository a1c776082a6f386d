//! Runs testssl.sh. No finding may have a severity above INFO.

use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::Value;
use throng_rig::file;
use throng_rig::process::{output_of, run_within};

use super::authority::Authority;
use super::check::Check;

/// The name of the program on Debian, and its original name.
const NAMES: &[&str] = &["testssl", "testssl.sh"];
/// Time limit. A scan takes about 35 s on two cores.
const RUN_MAX: Duration = Duration::from_secs(300);
/// Protocols, cipher categories, forward secrecy, the server's preferences and defaults, and vulnerabilities.
const SECTIONS: &[&str] = &["-p", "-s", "-f", "-P", "-S", "-U"];

/// Required findings, and how their texts must start.
const PROTOCOLS: &[(&str, &str)] = &[
    ("SSLv2", "not offered"),
    ("SSLv3", "not offered"),
    ("TLS1", "not offered"),
    ("TLS1_1", "not offered"),
    ("TLS1_2", "not offered"),
    ("TLS1_3", "offered"),
];

/// An installed testssl.sh.
pub(super) struct Testssl {
    name: &'static str,
    pub(super) version: String,
}

impl Testssl {
    pub(super) fn find() -> Option<Testssl> {
        NAMES.iter().find_map(|name| {
            let banner = output_of(Command::new(name).args(["-v"]).stdin(Stdio::null())).ok()?;
            Some(Testssl { name, version: version(&banner)? })
        })
    }

    /// Scans `localhost:PORT` without contacting any other server.
    pub(super) fn scan(&self, port: &str, authority: &Authority) -> Result<Vec<Check>> {
        let report = authority.file("testssl.json");
        let mut command = Command::new(self.name);
        command.args(["--warnings", "batch", "--nodns", "none", "--ip", "127.0.0.1", "--jsonfile", &report]);
        command.args(["--add-ca", &authority.certificate()]).args(SECTIONS).arg(format!("localhost:{port}"));
        // The exit code is the number of problems. The report contains the details.
        run_within(command.stdin(Stdio::null()).stdout(Stdio::null()), RUN_MAX)?;
        checks(&file::json(&report)?)
    }
}

/// Finds the version: the word after the program's name, which lacks the `.sh` on Debian.
fn version(banner: &str) -> Option<String> {
    let mut words = banner.split_whitespace().skip_while(|word| !NAMES.contains(word));
    words.nth(1).map(str::to_owned)
}

/// Creates a check for every protocol and for every other finding except INFO.
fn checks(findings: &Value) -> Result<Vec<Check>> {
    let findings = findings.as_array().context("testssl's report is not a list")?;
    let word = |finding: &Value, name: &str| finding[name].as_str().unwrap_or_default().to_owned();
    ensure!(findings.iter().any(|finding| finding["id"] == "scanTime"), "testssl did not finish");
    let mut checks = Vec::new();
    for (id, begin) in PROTOCOLS {
        let finding = findings.iter().find(|finding| finding["id"] == *id);
        let found = finding.map_or_else(|| "no finding".to_owned(), |finding| word(finding, "finding"));
        checks.push(Check::new(id, found.clone(), found.starts_with(begin)));
    }
    for finding in findings {
        let id = word(finding, "id");
        let severity = word(finding, "severity");
        if severity != "INFO" && !PROTOCOLS.iter().any(|(protocol, _)| *protocol == id) {
            let found = format!("{severity}, {}", word(finding, "finding"));
            checks.push(Check::new(&id, found, severity == "OK"));
        }
    }
    Ok(checks)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn report(more: &[[&str; 3]]) -> Value {
        let protocols = PROTOCOLS.iter().map(|(id, found)| [*id, "INFO", *found]);
        let findings = protocols.chain(more.iter().copied()).chain([["scanTime", "INFO", "34"]]);
        findings
            .map(|[id, severity, found]| json!({"id": id, "severity": severity, "finding": found}))
            .collect()
    }

    fn bad(report: &Value) -> Vec<String> {
        let checks = checks(report).expect("a whole report");
        checks.into_iter().filter(|check| !check.is_good).map(|check| check.what).collect()
    }

    #[test]
    fn nothing_may_be_above_info() {
        assert_eq!(
            bad(&report(&[["RC4", "OK", "not vulnerable"], ["cert", "INFO", "…"]])),
            Vec::<String>::new()
        );
        let findings = [["BEAST", "LOW", "…"], ["scanProblem", "WARN", "…"], ["heartbleed", "CRITICAL", "…"]];
        assert_eq!(bad(&report(&findings)), ["BEAST", "scanProblem", "heartbleed"]);
    }

    #[test]
    fn every_protocol_must_have_been_tested() {
        let mut report = report(&[]);
        report[4]["finding"] = json!("offered"); // testssl reports TLS 1.2 only as INFO
        report[5]["id"] = json!("TLS1_4");
        assert_eq!(bad(&report), ["TLS1_2", "TLS1_3"]);
    }

    #[test]
    fn a_truncated_report_is_an_error() {
        assert!(checks(&json!([{"id": "SSLv2", "severity": "OK", "finding": "not offered"}])).is_err());
    }

    #[test]
    fn the_version_is_in_the_banner() {
        assert_eq!(version("####\n    testssl       3.0.8 from https\n").as_deref(), Some("3.0.8"));
        assert_eq!(version("no such program"), None);
    }
}
