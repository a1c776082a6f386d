//! `./x tls`: tests a server with scanners for weak TLS and with third-party QUIC clients. Its certificate is signed
//! by a private authority.

mod authority;
mod sslyze;
mod testssl;
mod verdict;

use std::fmt::Write as _;
use std::fs;

use crate::Result;
use crate::peers::Peers;
use crate::programs::THRONG;
use crate::server::Server;
use crate::tally::Tally;
use authority::Authority;
use testssl::Testssl;
use verdict::{Verdict, tally};

const PAGE: &str = "tests/conformance/results/tls.md";

/// Scripts in `tests/peers`, and the part of each that tests the connection itself.
const QUIC_CLIENTS: &[(&str, &str)] = &[("quic_peer.py", "QuicAlone"), ("lsquic_peer.py", "LsquicAlone")];

/// A scanner and its verdicts.
struct Report {
    scanner: String,
    verdicts: Vec<Verdict>,
}

/// Runs the scanners, prints a line for each verdict and counts them. Complete results are saved in
/// `tests/conformance/results`.
pub(crate) fn run() -> Result<Tally> {
    let authority = Authority::make()?;
    let reports = scan(&authority)?;
    let mut sum = Tally::default();
    for report in &reports {
        println!("--- {}", report.scanner);
        report.verdicts.iter().for_each(|verdict| println!("{verdict}"));
        sum += tally(&report.verdicts);
    }
    // A page about a single scanner would hide that the other one is missing.
    if reports.len() == 2 {
        fs::write(PAGE, page(&reports)).map_err(|error| format!("{PAGE}: {error}"))?;
    }
    let clients = Peers::prepare()?;
    for (script, part) in QUIC_CLIENTS {
        sum += clients.run(script, &[(*part).to_owned()], Some(&authority.folder))?;
    }
    Ok(sum)
}

fn scan(authority: &Authority) -> Result<Vec<Report>> {
    let files = [authority.file("server.pem"), authority.file("server-key.pem")];
    let mut server = Server::start(&THRONG.build()?, &["--tls-cert", &files[0], "--tls-key", &files[1]])?;
    let address = server.address("websocket")?;
    let port = address.rsplit(':').next().unwrap_or_default();
    let mut reports = vec![Report {
        scanner: sslyze::PACKAGE.replace("==", " "),
        verdicts: sslyze::scan(port, authority)?,
    }];
    match Testssl::find() {
        Some(testssl) => reports.push(Report {
            scanner: format!("testssl.sh {}", testssl.version),
            verdicts: testssl.scan(port, authority)?,
        }),
        None => println!(
            "testssl.sh is not installed, so it checks nothing; on Debian: apt-get install testssl.sh"
        ),
    }
    if !server.is_alive() {
        return Err("throng serve exited during the scan".into());
    }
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
    for Report { scanner, verdicts } in reports {
        let names: Vec<&str> = verdicts.iter().map(|verdict| verdict.what.as_str()).collect();
        let failed = tally(verdicts).failed;
        writeln!(text, "| {scanner} | {} | {failed} | {} |", verdicts.len(), names.join(", "))
            .expect("writing to a String cannot fail");
    }
    text
}
