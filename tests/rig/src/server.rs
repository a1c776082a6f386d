//! A real `throng serve` on free ports. It is killed when the value is dropped.

use std::fs;
use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::atomic::{AtomicU32, Ordering};

use anyhow::{Context, Result, anyhow};
use throng_ops::ready::Ready;

use crate::file::{self, Folder};
use crate::http;
use crate::process::Process;
use crate::wait::PATIENCE;

/// Address with any free port.
pub const LOOPBACK: &str = "127.0.0.1:0";

/// A running node.
pub struct Server {
    pub process: Process,
    /// The contents of its ready file.
    pub ready: Ready,
    /// Its data directory.
    pub data: PathBuf,
    _temporary: Option<Folder>,
}

impl Server {
    /// Starts `throng serve` with `args` and a temporary data directory, and waits until it accepts traffic.
    pub fn start(throng: &Path, args: &[&str]) -> Result<Self> {
        Self::start_in(Folder::new()?, LOOPBACK, Command::new(throng), args)
    }

    /// Like [`Server::start`], with the data directory `data` in `folder`, an address for clients, and a command for
    /// `throng` to complete.
    pub fn start_in(folder: Folder, listen: &str, throng: Command, args: &[&str]) -> Result<Self> {
        let data = folder.join("data");
        let server = Self::spawn(serve(throng, &data, &[("--listen", listen)]).args(args), &data, &folder)?;
        Ok(Self { _temporary: Some(folder), ..server })
    }

    /// Like [`Server::spawn`], but the node's log goes to the file `log` in `scratch`, and is part of the error.
    pub fn spawn_logged(command: &mut Command, data: &Path, scratch: &Path) -> Result<Self> {
        let log = file::create_dir(scratch)?.join("log");
        Self::spawn(command.stderr(file::create(&log)?), data, scratch)
            .map_err(|error| anyhow!("{error:#}\n{}", file::read(&log).unwrap_or_default()))
    }

    /// Starts a complete `throng serve` with its ready file in `scratch`, and waits until it accepts traffic.
    fn spawn(command: &mut Command, data: &Path, scratch: &Path) -> Result<Self> {
        let ready_file = scratch.join("ready.json");
        let _ = fs::remove_file(&ready_file); // an earlier node may have left it
        let mut process = Process::start_quiet(command.arg("--ready-file").arg(&ready_file))?;
        let ready = Ready::wait(&ready_file, PATIENCE, || process.is_running())?;
        Ok(Self { process, ready, data: data.to_owned(), _temporary: None })
    }

    /// The address for WebSocket clients and HTTP. Panics if the node has no gateway.
    pub fn websocket(&self) -> String {
        bound(self.ready.websocket)
    }

    /// The address for QUIC clients. Panics if the node has none.
    pub fn quic(&self) -> String {
        bound(self.ready.quic)
    }

    /// The address for other nodes. Panics if the node has no router.
    pub fn peer(&self) -> String {
        bound(self.ready.peer)
    }

    /// The address of the operations port.
    pub fn ops(&self) -> String {
        self.ready.ops.to_string()
    }

    /// The process id.
    pub fn pid(&self) -> u32 {
        self.process.id()
    }

    /// Returns a command of the operator for this node.
    pub fn command(&self, throng: &Path, words: &[&str]) -> Command {
        let mut command = Command::new(throng);
        command.args(words).args(["--ops", &self.ops(), "--data-dir"]).arg(&self.data);
        command
    }

    /// Path of the directory with the token key and the development certificate.
    pub fn keys(&self) -> PathBuf {
        self.data.join("keys")
    }

    /// Reads one series of `/metrics`.
    pub fn metric(&self, series: &str) -> Result<u64> {
        let page = http::get(self.ready.ops, "/metrics")?.body;
        let value = page.lines().find_map(|line| line.strip_prefix(series)?.strip_prefix(' ')?.parse().ok());
        value.with_context(|| format!("a node does not export {series}"))
    }
}

#[track_caller]
fn bound(address: Option<SocketAddr>) -> String {
    address.expect("the node has this listener").to_string()
}

/// Completes a command for `throng` to `throng serve` with the given addresses, and any free ports for the others.
pub fn serve(mut throng: Command, data: &Path, addresses: &[(&str, &str)]) -> Command {
    throng.args(["serve", "--data-dir"]).arg(data);
    for flag in ["--listen", "--peer-listen", "--ops-listen"] {
        let given = addresses.iter().find(|(name, _)| *name == flag);
        throng.args([flag, given.map_or(LOOPBACK, |(_, address)| address)]);
    }
    throng
}

/// Binds a listener on a loopback address that no other test or process uses, so that its port stays free after the
/// drop. On 127.0.0.1, another process or an outgoing connection could take the port.
pub fn own_listener() -> TcpListener {
    static COUNT: AtomicU32 = AtomicU32::new(0);
    let [_, a, b, c] = (std::process::id() * 64 + COUNT.fetch_add(1, Ordering::Relaxed)).to_be_bytes();
    TcpListener::bind((Ipv4Addr::new(127, 1 + a % 128, b, c), 0)).expect("a port")
}

/// Returns an address that a node can use now and after a restart.
pub fn own_address() -> String {
    own_listener().local_addr().expect("bound").to_string()
}
