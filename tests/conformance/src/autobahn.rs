//! `./x autobahn`: runs the Autobahn TestSuite against our WebSocket codec, through the echo listener of `throng
//! serve`.
//!
//! The suite only runs on CPython 2.7. Its 216 compression cases (groups 12 and 13) are skipped: Throng does not
//! negotiate `permessage-deflate`, because its window would use too much memory per session.

mod verdicts;

use std::env;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::{Context, Result, anyhow, ensure};
use throng_rig::file;
use throng_rig::process::{Process, output_of, run as must_run};
use throng_rig::programs::THRONG;
use throng_rig::python::made_once;
use throng_rig::server::Server;
use throng_rig::tally::Tally;

use verdicts::Verdicts;

const SUITE: &str = "autobahntestsuite==25.10.1";
const PYTHON: &str = "2.7.18";
/// The suite takes about 20 s, and has its own time limit of a few seconds per case.
const RUN_MAX: Duration = Duration::from_secs(300);

/// Directory of the suite's own pages, one per case, for investigating failures.
const REPORT: &str = "target/autobahn";

/// Runs the suite on both back ends, counts the verdicts and saves them in `tests/conformance/results`.
pub fn run(args: &[String]) -> Result<Tally> {
    let wstest = install()?;
    let throng = THRONG.build()?;
    let mut tally = Tally::default();
    for backend in ["epoll", "io_uring"] {
        let verdicts = judge(&wstest, &throng, backend, args)?;
        println!("{backend}: {}", verdicts.summary());
        if args.is_empty() {
            verdicts.keep(Path::new("tests/conformance/results"))?; // cases with different verdicts count as failed
        }
        tally += verdicts.tally(args.is_empty());
    }
    Ok(tally)
}

fn judge(wstest: &Path, throng: &Path, backend: &str, args: &[String]) -> Result<Verdicts> {
    let mut server = Server::start(throng, &["--ws-echo", "127.0.0.1:0", "--backend", backend])?;
    let report = fresh_folder(&format!("{REPORT}/{backend}"))?;
    let cases = if args.is_empty() { vec!["*".to_owned()] } else { args.to_vec() };
    let echo = server.ready.ws_echo.context("throng serve has no echo listener")?;
    let index = examine(wstest, &format!("ws://{echo}"), &cases, &report)?;
    let verdicts = Verdicts::read(&index)?;
    println!("report of every case: {}", report.join("index.html").display());
    ensure!(server.process.is_running(), "throng serve exited during the suite");
    Ok(verdicts)
}

fn fresh_folder(path: &str) -> Result<PathBuf> {
    let _ = fs::remove_dir_all(path); // it may not exist
    file::create_dir(path)
}

/// Creates the Python 2.7 environment if necessary, and returns its `wstest`.
fn install() -> Result<PathBuf> {
    let folder = made_once(&format!("python2-{SUITE}"), |folder| {
        let python = python2()?;
        let bootstrap = folder.join("bootstrap");
        let mut pip = Command::new(&python);
        pip.args(["-m", "pip", "install", "--quiet", "--target"]).arg(&bootstrap).arg("virtualenv<20.22");
        must_run(&mut pip)?;
        let mut virtualenv = Command::new(&python);
        must_run(
            virtualenv
                .env("PYTHONPATH", &bootstrap)
                .args(["-m", "virtualenv", "-q"])
                .arg(folder.join("venv")),
        )?;
        must_run(Command::new(folder.join("venv/bin/pip")).args(["install", "--quiet", SUITE]))
    })?;
    Ok(folder.join("venv/bin/wstest"))
}

/// Finds Python 2.7 in pyenv or in the path, because Debian no longer packages it.
fn python2() -> Result<String> {
    let mut pyenv = Command::new("pyenv");
    let found = output_of(pyenv.env("PYENV_VERSION", PYTHON).args(["which", "python2.7"]));
    let path = found.map(|path| path.trim().to_owned()).unwrap_or_else(|_| "python2.7".to_owned());
    let works = Command::new(&path).arg("--version").stderr(Stdio::null()).stdout(Stdio::null()).status();
    if works.is_ok_and(|status| status.success()) {
        return Ok(path);
    }
    Err(anyhow!(
        "the Autobahn TestSuite needs CPython 2.7, which is not installed; run: pyenv install {PYTHON}"
    ))
}

/// Runs the suite's client against the server at `url`. Returns the index of its report.
fn examine(wstest: &Path, url: &str, cases: &[String], report: &Path) -> Result<PathBuf> {
    let spec = serde_json::json!({
        "outdir": report,
        "servers": [{"agent": verdicts::AGENT, "url": url}],
        "cases": cases,
        "exclude-cases": ["12.*", "13.*"],
        "exclude-agent-cases": {},
    });
    let spec_file = report.join("spec.json");
    file::write(&spec_file, spec.to_string())?;
    let log_path = report.join("wstest.log");
    let mut command = Command::new(wstest);
    command
        .args(["-m", "fuzzingclient", "-s"])
        .arg(&spec_file)
        .env_remove("PYTHONPATH")
        .current_dir(env::temp_dir());
    let failed = || format!("wstest failed; see {}", log_path.display());
    let mut wstest = Process::start_logged(&mut command, file::create(&log_path)?)?;
    let status = wstest.wait_within(RUN_MAX).with_context(failed)?;
    ensure!(status.success(), "{}: {status}", failed());
    Ok(report.join("index.json"))
}
