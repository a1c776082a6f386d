//! Runs sslyze, which tries all cipher suites of all protocol versions, and known attacks.

use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::Result;
use serde_json::{Value, json};
use throng_rig::process::run_within;
use throng_rig::{file, python};

use super::authority::Authority;
use super::check::Check;

pub(super) const PACKAGE: &str = "sslyze==7.1.0";
/// Time limit. A scan takes about a second.
const RUN_MAX: Duration = Duration::from_secs(60);

/// sslyze without its scan of Encrypted Client Hello, which `--tls_config` adds and which queries a name server.
const MAIN: &str = "\
from sslyze.__main__ import main
from sslyze.tls_config_checker import tls_config_checker as checker
checker.SCAN_COMMANDS_NEEDED_BY_TLS_CONFIG_CHECKER.remove(checker.ScanCommand.ENCRYPTED_CLIENT_HELLO)
main()";

/// sslyze's names of the scans. With `--` in front and without the dots, they are its options.
const SCANS: &[&str] = &[
    "--sslv2",
    "--sslv3",
    "--tlsv1",
    "--tlsv1_1",
    "--tlsv1_2",
    "--tlsv1_3",
    "--certinfo",
    "--compression",
    "--early_data",
    "--ems",
    "--fallback",
    "--heartbleed",
    "--openssl_ccs",
    "--reneg",
    "--robot",
];

const PROTOCOLS: &[&str] = &["ssl_2_0", "ssl_3_0", "tls_1_0", "tls_1_1", "tls_1_2", "tls_1_3"];

/// Scans `localhost:PORT`.
pub(super) fn scan(port: &str, authority: &Authority) -> Result<Vec<Check>> {
    let python = python::environment(&[PACKAGE])?;
    let report = authority.file("sslyze.json");
    let mut command = Command::new(python);
    command.args(["-W", "ignore", "-c", MAIN, "--quiet", "--json_out", &report]).args(SCANS);
    command.args(["--tls_config", "modern", "--certinfo_ca_file", &authority.certificate()]);
    command.arg(format!("localhost:{port}")).stdin(Stdio::null()).stdout(Stdio::null());
    // The exit code only shows whether the configuration is "modern".
    let is_modern = run_within(&mut command, RUN_MAX)?.success();
    let mut checks = checks(&file::json::<Value>(&report)?["server_scan_results"][0]["scan_result"]);
    checks.push(Check::new(
        "Mozilla's configuration \"modern\"",
        if is_modern { "met" } else { "not met" },
        is_modern,
    ));
    Ok(checks)
}

/// Extracts the checks. A scan that failed has no result, which counts as a failed check.
fn checks(scans: &Value) -> Vec<Check> {
    let mut checks: Vec<Check> = PROTOCOLS.iter().map(|name| protocol(name, scans)).collect();
    for (scan, field, expected) in [
        ("tls_1_3_early_data", "supports_early_data", json!(false)),
        ("tls_compression", "supports_compression", json!(false)),
        ("tls_extended_master_secret", "supports_ems_extension", json!(true)),
        ("tls_fallback_scsv", "supports_fallback_scsv", json!(true)),
        ("heartbleed", "is_vulnerable_to_heartbleed", json!(false)),
        ("openssl_ccs_injection", "is_vulnerable_to_ccs_injection", json!(false)),
        ("session_renegotiation", "supports_secure_renegotiation", json!(true)),
        ("session_renegotiation", "is_vulnerable_to_client_renegotiation_dos", json!(false)),
        ("robot", "robot_result", json!("NOT_VULNERABLE_RSA_NOT_SUPPORTED")),
    ] {
        let found = &scans[scan]["result"][field];
        checks.push(Check::new(field, found.to_string(), *found == expected));
    }
    checks.push(certificate(&scans["certificate_info"]["result"]["certificate_deployments"][0]));
    checks
}

/// Checks that TLS 1.3 is supported, and no other version.
fn protocol(name: &str, scans: &Value) -> Check {
    let result = &scans[format!("{name}_cipher_suites")]["result"];
    let suites = result["accepted_cipher_suites"].as_array().into_iter().flatten();
    let names: Vec<_> = suites.filter_map(|suite| suite["cipher_suite"]["name"].as_str()).collect();
    let found = if names.is_empty() { "not offered".to_owned() } else { names.join(", ") };
    Check::new(name, found, result["is_tls_version_supported"] == json!(name == "tls_1_3"))
}

/// Checks that the chain leads to our authority. None of the certificate stores in sslyze contain it.
fn certificate(deployment: &Value) -> Check {
    let stores = deployment["path_validation_results"].as_array().into_iter().flatten();
    let trusted = stores.filter(|store| store["was_validation_successful"] == json!(true));
    let by: Vec<_> = trusted.filter_map(|store| store["trust_store"]["name"].as_str()).collect();
    Check::new("certificate trusted by", by.join(", "), by == ["Supplied CA file"])
}

#[cfg(test)]
mod tests {
    use super::*;

    fn version(is_supported: bool) -> Value {
        let suites = if is_supported { json!([{"cipher_suite": {"name": "TLS_X"}}]) } else { json!([]) };
        json!({"result": {"is_tls_version_supported": is_supported, "accepted_cipher_suites": suites}})
    }

    #[test]
    fn an_old_version_is_a_failure_and_so_is_a_missing_new_one() {
        let scans = json!({"tls_1_2_cipher_suites": version(true), "tls_1_3_cipher_suites": version(true)});
        assert_eq!(protocol("tls_1_2", &scans), Check::new("tls_1_2", "TLS_X", false));
        assert_eq!(protocol("tls_1_3", &scans), Check::new("tls_1_3", "TLS_X", true));
        let scans = json!({"tls_1_2_cipher_suites": version(false), "tls_1_3_cipher_suites": version(false)});
        assert_eq!(protocol("tls_1_2", &scans), Check::new("tls_1_2", "not offered", true));
        assert_eq!(protocol("tls_1_3", &scans), Check::new("tls_1_3", "not offered", false));
    }

    #[test]
    fn a_scan_without_results_is_a_failure() {
        assert!(checks(&Value::Null).iter().all(|check| !check.is_good));
    }
}
