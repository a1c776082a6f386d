//! `./x peers`: tests a real `throng serve` with clients that use third-party libraries.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::Result;
use throng_rig::process::{counted, read_plain_line};
use throng_rig::programs::THRONG;
use throng_rig::tally::Tally;
use throng_rig::{file, npm, python};

/// Exact versions, so that failures are caused by our changes.
const PACKAGES: &[&str] = &["websockets==17.4", "aioquic==1.12.0"];
const FOLDER: &str = "tests/peers";

/// The environment of the scripts.
pub(crate) struct Peers {
    python: PathBuf,
    bun: PathBuf,
    throng: PathBuf,
}

/// Runs every `*_peer.py`.
pub fn run(args: &[String]) -> Result<Tally> {
    let peers = Peers::prepare()?;
    let mut sum = Tally::default();
    for script in scripts(Path::new(FOLDER))? {
        sum += peers.run(&script, args, None)?;
    }
    Ok(sum.or_failed(true))
}

/// The long version of a test in `./x peers`: 10,000 sends over a slow connection that breaks.
pub fn slow_line() -> Result<Tally> {
    let args = ["--sends", "10000"].map(str::to_owned);
    Ok(Peers::prepare()?.run("slow_line_peer.py", &args, None)?.or_failed(true))
}

/// A page that is hidden in Chromium for ten minutes, with Chromium's normal throttling of timers.
pub fn hidden_page() -> Result<Tally> {
    Ok(Peers::prepare()?.run("hidden_page.py", &[], None)?.or_failed(true))
}

impl Peers {
    pub(crate) fn prepare() -> Result<Peers> {
        Ok(Peers { python: python::environment(PACKAGES)?, bun: npm::bun()?, throng: THRONG.build()? })
    }

    /// Runs a script, which starts its own server and prints a closing line. The server uses a development
    /// certificate, or `server.pem` from a directory, signed by `authority.pem`.
    pub(crate) fn run(&self, script: &str, args: &[String], certificates: Option<&Path>) -> Result<Tally> {
        println!("--- {script}");
        let mut command = Command::new(&self.python);
        command.arg(Path::new(FOLDER).join(script)).args(args).env("PYTHONDONTWRITEBYTECODE", "1");
        command.env("THRONG_BIN", &self.throng).env("BUN_BIN", &self.bun);
        if let Some(folder) = certificates {
            command.env("THRONG_CERTIFICATES", folder);
        }
        let tally = counted(&mut command, read_plain_line)?;
        println!("--- {script}: {} ok, {} bad", tally.passed, tally.failed);
        Ok(tally)
    }
}

/// Names of the scripts.
fn scripts(folder: &Path) -> Result<Vec<String>> {
    let names =
        file::entries(folder)?.into_iter().filter_map(|path| Some(path.file_name()?.to_str()?.to_owned()));
    Ok(names.filter(|name| name.ends_with("_peer.py")).collect())
}
