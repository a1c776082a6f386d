//! Runs the load generator briefly against a real node, and checks every sequence for loss, duplicates and gaps.

use std::path::Path;
use std::process::{Command, ExitStatus};
use std::time::Duration;

use crate::Result;
use crate::process::{cannot_start, counted, read_plain_line, wait_within};
use crate::programs::{LOADGEN, THRONG};
use crate::python;
use crate::server::Server;
use crate::tally::Tally;

/// Enough messages to use every layer many times, but too few for a benchmark.
const MANY: [&str; 8] = ["--pairs", "100", "--messages", "10000", "--rate", "2000", "--dup", "2"];

/// Each message fills a connection's window, so that later ones have to wait for the other side.
const LONG: [&str; 8] = ["--pairs", "10", "--messages", "500", "--rate", "100", "--body", "65536"];

/// Time limit. Both runs take a few seconds.
const LONGEST: Duration = Duration::from_secs(180);

/// An implementation of HdrHistogram that shares no code with the one in Throng.
const HDRHISTOGRAM: &str = "hdrhistogram==0.10.8";

/// Lets pairs of users write to each other over WebSocket and QUIC. Passes if the generator finds no errors.
pub(crate) fn run() -> Result<Tally> {
    let (loadgen, throng) = (LOADGEN.build()?, THRONG.build()?);
    let server = Server::start(&throng, &[])?;
    let mut tally = Tally::default();
    for words in [MANY, LONG] {
        let mut command = Command::new(&loadgen);
        command.args(["run", "messenger", "--quiet", "--warmup", "0s", "--transport", "ws,quic"]).args(words);
        command.args(["--target", &format!("ws://{}", server.address("websocket")?)]);
        command.args(["--target", &format!("quic://{}", server.address("quic")?)]);
        command.arg("--key").arg(server.keys().join("token.pk8"));
        command.arg("--ca").arg(server.keys().join("dev-cert.pem"));
        let child = command.spawn().map_err(|error| cannot_start(&command, &error))?;
        tally += Tally::one(is_correct(wait_within(child, LONGEST)?));
    }
    drop(server);
    tally += reports(&loadgen, &throng)?;
    Ok(tally)
}

/// Checks the generator's reports, also of runs that end early, and reads its logs with another implementation.
fn reports(loadgen: &Path, throng: &Path) -> Result<Tally> {
    let mut command = Command::new(python::environment(&[HDRHISTOGRAM])?);
    command.arg("tests/peers/load_reports.py").env("PYTHONDONTWRITEBYTECODE", "1");
    counted(command.env("THRONG_BIN", throng).env("LOADGEN_BIN", loadgen), read_plain_line)
}

/// Whether a run of the load generator found no errors.
///
/// Exit code 6 means that the generator fell behind its schedule, because the machine was busy. That voids its
/// measurements of speed, which only matter for benchmarks, but not its checks.
pub(crate) fn is_correct(status: ExitStatus) -> bool {
    matches!(status.code(), Some(0 | 6))
}
