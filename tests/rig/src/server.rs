//! A real `throng serve` for a check. It uses free ports and a separate data directory, and stops when the value is
//! dropped.

use std::env;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::thread;
use std::time::{Duration, Instant};

use serde_json::Value;

use crate::Result;

/// Time limit for a start. On a busy machine, formatting the store and the first elections take a while.
const READY_MAX: Duration = Duration::from_secs(60);

/// A running node.
pub(crate) struct Server {
    child: Child,
    folder: PathBuf,
    /// The contents of its ready file.
    ready: Value,
}

impl Server {
    /// Starts `throng serve` with `args` and isolated settings, and waits until it accepts traffic.
    pub(crate) fn start(throng: &Path, args: &[&str]) -> Result<Server> {
        Self::start_at("127.0.0.1:0", throng, args)
    }

    /// Like [`Server::start`], with another address for clients.
    pub(crate) fn start_at(listen: &str, throng: &Path, args: &[&str]) -> Result<Server> {
        Self::start_in(temporary_folder()?, listen, Command::new(throng), args)
    }

    /// Like [`Server::start_at`], with the data directory `data` in `folder`, and a command for `throng` to complete. The
    /// folder is removed in the end.
    pub(crate) fn start_in(
        folder: PathBuf,
        listen: &str,
        mut command: Command,
        args: &[&str],
    ) -> Result<Server> {
        let ready_file = folder.join("ready.json");
        let any = "127.0.0.1:0";
        command.args(["serve", "--listen", listen, "--peer-listen", any, "--ops-listen", any]);
        command.arg("--data-dir").arg(folder.join("data")).arg("--ready-file").arg(&ready_file).args(args);
        // Problems are reported on its standard error.
        let child = command
            .stdout(Stdio::null())
            .spawn()
            .map_err(|error| format!("cannot start {}: {error}", command.get_program().display()))?;
        let mut server = Server { child, folder, ready: Value::Null };
        server.ready = server.wait_for(&ready_file)?;
        Ok(server)
    }

    /// The address of a listener, by its name in the ready file.
    pub(crate) fn address(&self, name: &str) -> Result<String> {
        let address = self.ready[name].as_str();
        address.map(str::to_owned).ok_or_else(|| format!("throng serve bound no '{name}': {}", self.ready))
    }

    /// The process id, as an argument for other programs.
    pub(crate) fn pid(&self) -> Result<String> {
        let pid = self.ready["pid"].as_u64();
        pid.map(|pid| pid.to_string()).ok_or_else(|| format!("throng serve reported no pid: {}", self.ready))
    }

    /// Path of the data directory.
    pub(crate) fn data_dir(&self) -> PathBuf {
        self.folder.join("data")
    }

    /// Path of the directory with the token key and the development certificate.
    pub(crate) fn keys(&self) -> PathBuf {
        self.data_dir().join("keys")
    }

    /// Whether the process is still running.
    pub(crate) fn is_alive(&mut self) -> bool {
        matches!(self.child.try_wait(), Ok(None))
    }

    fn wait_for(&mut self, ready_file: &Path) -> Result<Value> {
        let deadline = Instant::now() + READY_MAX;
        while Instant::now() < deadline {
            if let Ok(text) = fs::read_to_string(ready_file) {
                return serde_json::from_str(&text).map_err(|error| format!("ready file: {error}"));
            }
            if !self.is_alive() {
                return Err("throng serve exited before it was ready; see its last lines".into());
            }
            thread::sleep(Duration::from_millis(20));
        }
        Err(format!("throng serve was not ready within {READY_MAX:?}"))
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        // Both only fail if the process has already exited.
        let _ = self.child.kill();
        let _ = self.child.wait();
        let _ = fs::remove_dir_all(&self.folder);
    }
}

/// Creates a directory for this process. The process id and a counter make its name unique.
pub(crate) fn temporary_folder() -> Result<PathBuf> {
    static COUNTER: std::sync::atomic::AtomicU32 = std::sync::atomic::AtomicU32::new(0);
    let number = COUNTER.fetch_add(1, std::sync::atomic::Ordering::Relaxed);
    let folder = env::temp_dir().join(format!("throng-xtask-{}-{number}", std::process::id()));
    fs::create_dir_all(&folder).map_err(|error| format!("{}: {error}", folder.display()))?;
    Ok(folder)
}
