//! `./x tls`: tests a server with scanners for weak TLS and with third-party QUIC clients. Its certificate is signed
//! by a private authority.

mod authority;
mod check;
mod sslyze;
mod testssl;

use std::fmt::Write as _;

use anyhow::{Result, ensure};
use throng_rig::file;
use throng_rig::programs::THRONG;
use throng_rig::server::Server;
use throng_rig::tally::Tally;

use crate::peers::Peers;
use authority::Authority;
use check::{Check, tally};
use testssl::Testssl;

const PAGE: &str = "tests/conformance/results/tls.md";

/// Scripts in `tests/peers`, and the part of each that tests the connection itself.
const QUIC_CLIENTS: &[(&str, &str)] = &[("quic_peer.py", "QuicAlone"), ("lsquic_peer.py", "LsquicAlone")];

/// A scanner and its checks.
struct Report {
    scanner: String,
    checks: Vec<Check>,
}

/// Runs the scanners, prints a line for each check and counts them. Complete results are saved in
/// `tests/conformance/results`.
pub fn run() -> Result<Tally> {
    let authority = Authority::make()?;
    let reports = scan(&authority)?;
    let mut sum = Tally::default();
    for report in &reports {
        println!("--- {}", report.scanner);
        report.checks.iter().for_each(|check| println!("{check}"));
        sum += tally(&report.checks);
    }
    // A page about a single scanner would hide that the other one is missing.
    if reports.len() == 2 {
        file::write(PAGE, page(&reports))?;
    }
    let clients = Peers::prepare()?;
    for (script, part) in QUIC_CLIENTS {
        sum += clients.run(script, &[(*part).to_owned()], Some(&*authority.folder))?;
    }
    Ok(sum)
}

fn scan(authority: &Authority) -> Result<Vec<Report>> {
    let files = [authority.file("server.pem"), authority.file("server-key.pem")];
    let mut server = Server::start(&THRONG.build()?, &["--tls-cert", &files[0], "--tls-key", &files[1]])?;
    let address = server.websocket();
    let port = address.rsplit(':').next().unwrap_or_default();
    let mut reports =
        vec![Report { scanner: sslyze::PACKAGE.replace("==", " "), checks: sslyze::scan(port, authority)? }];
    match Testssl::find() {
        Some(testssl) => reports.push(Report {
            scanner: format!("testssl.sh {}", testssl.version),
            checks: testssl.scan(port, authority)?,
        }),
        None => println!(
            "testssl.sh is not installed, so it checks nothing; on Debian: apt-get install testssl.sh"
        ),
    }
    ensure!(server.process.is_running(), "throng serve exited during the scan");
    Ok(reports)
}

/// Formats the results. Only the names of the checks are included, because the findings contain dates and
/// fingerprints.
fn page(reports: &[Report]) -> String {
    let mut text = "# TLS for clients\n\n\
        Written by `./x tls`: scanners against `throng serve` with a certificate of a private authority. Nothing but\n\
        TLS 1.3 may be offered, no attack may work, and no finding may be more severe than INFO. In the same run\n\
        clients by `aioquic` and LSQUIC come over QUIC and check the same certificate.\n\n\
        | Scanner | Checks | Failed | What it judged |\n|---|--:|--:|---|\n"
        .to_owned();
    for Report { scanner, checks } in reports {
        let names: Vec<&str> = checks.iter().map(|check| check.what.as_str()).collect();
        let failed = tally(checks).failed;
        writeln!(text, "| {scanner} | {} | {failed} | {} |", checks.len(), names.join(", "))
            .expect("writing to a String cannot fail");
    }
    text
}
