//! Other servers for comparing fan-out in the same run. They are small scripts in `benches/peers` that use runtimes
//! and packages with exact versions. npm downloads these once into the cache.

use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context, Result};
use throng_rig::npm;
use throng_rig::process::Process;

const WS: &str = "ws@8.23.4";

/// A runtime and the script that it runs.
pub(super) struct Peer {
    runtime: PathBuf,
    script: PathBuf,
    modules: PathBuf,
}

/// Prepares Bun, and `ws` on Node.js.
pub(super) fn prepare() -> Result<[Peer; 2]> {
    let modules = npm::modules(WS)?;
    let peer = |runtime: PathBuf, script: &str| Peer {
        runtime,
        script: Path::new("benches/peers").join(script),
        modules: modules.clone(),
    };
    Ok([peer(npm::bun()?, "bun.js"), peer("node".into(), "ws.js")])
}

/// A running server that is stopped when the value is dropped.
pub(super) struct Running {
    process: Process,
    /// The address that it listens on.
    pub(super) target: String,
}

impl Peer {
    pub(super) fn start(&self) -> Result<Running> {
        let mut command = Command::new(&self.runtime);
        command.arg(&self.script).env("NODE_PATH", &self.modules).stdin(Stdio::null()).stdout(Stdio::piped());
        let mut process = Process::start(&mut command)?;
        let stdout = process.stdout.take().expect("stdout was asked to be a pipe");
        let mut port = String::new();
        BufReader::new(stdout).read_line(&mut port)?;
        let port: u16 =
            port.trim().parse().ok().with_context(|| format!("{} printed no port", self.script.display()))?;
        Ok(Running { process, target: format!("127.0.0.1:{port}") })
    }
}

impl Running {
    pub(super) fn pid(&self) -> String {
        self.process.id().to_string()
    }
}
