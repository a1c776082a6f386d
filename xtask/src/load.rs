//! Runs the load generator briefly against a real node, and checks every sequence for loss, duplicates and gaps.

use std::path::Path;
use std::process::Command;
use std::time::Duration;

use anyhow::Result;
use throng_rig::generator::is_correct;
use throng_rig::process::{counted, read_plain_line, run_within};
use throng_rig::programs::{LOADGEN, THRONG};
use throng_rig::python;
use throng_rig::server::Server;
use throng_rig::tally::Tally;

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
    let loadgen = LOADGEN.build()?;
    let throng = THRONG.build()?;
    let server = Server::start(&throng, &[])?;
    let mut tally = Tally::default();
    for words in [MANY, LONG] {
        let mut command = Command::new(&loadgen);
        command.args(["run", "messenger", "--quiet", "--warmup", "0s", "--transport", "ws,quic"]).args(words);
        command.args(["--target", &format!("ws://{}", server.websocket())]);
        command.args(["--target", &format!("quic://{}", server.quic())]);
        command.arg("--key").arg(server.keys().join("token.pk8"));
        command.arg("--ca").arg(server.keys().join("dev-cert.pem"));
        tally += Tally::one(is_correct(run_within(&mut command, LONGEST)?));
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
