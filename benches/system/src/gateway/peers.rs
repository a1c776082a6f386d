//! Other servers for comparing fan-out in the same run. They are small scripts in `benches/peers` that use runtimes
//! and packages with exact versions. npm downloads these once into the cache.

use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

use crate::process::cannot_start;
use crate::{Result, npm};

const WS: &str = "ws@8.23.0";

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
    child: Child,
    /// The address that it listens on.
    pub(super) target: String,
}

impl Peer {
    pub(super) fn start(&self) -> Result<Running> {
        let mut command = Command::new(&self.runtime);
        command.arg(&self.script).env("NODE_PATH", &self.modules).stdin(Stdio::null()).stdout(Stdio::piped());
        let mut child = command.spawn().map_err(|error| cannot_start(&command, &error))?;
        let stdout = child.stdout.take().expect("stdout was asked to be a pipe");
        let mut running = Running { child, target: String::new() };
        let mut port = String::new();
        BufReader::new(stdout).read_line(&mut port).map_err(|error| error.to_string())?;
        let port: u16 =
            port.trim().parse().map_err(|_| format!("{} printed no port", self.script.display()))?;
        running.target = format!("127.0.0.1:{port}");
        Ok(running)
    }
}

impl Running {
    pub(super) fn pid(&self) -> String {
        self.child.id().to_string()
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        // Both only fail if the process has already exited.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
