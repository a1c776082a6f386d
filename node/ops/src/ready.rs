//! The addresses that a node reports once it accepts traffic.

use std::fs;
use std::net::SocketAddr;
use std::path::Path;
use std::time::{Duration, Instant};

use serde::{Deserialize, Serialize};

use crate::Error;

/// The bound addresses, as shown in `--ready-file` and `/status`.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Ready {
    /// Process id.
    pub pid: u32,
    pub node: u64,
    /// Address for WebSocket and HTTP clients (TCP). With the api role, it serves only HTTP.
    pub websocket: Option<SocketAddr>,
    /// Address for QUIC clients (UDP).
    pub quic: Option<SocketAddr>,
    /// Address for other nodes.
    pub peer: Option<SocketAddr>,
    /// Address for operations.
    pub ops: SocketAddr,
    /// Address of the WebSocket echo listener.
    pub ws_echo: Option<SocketAddr>,
}

impl Ready {
    /// Writes the file atomically, so that a waiting process never reads half of it.
    pub fn write(&self, path: &Path) -> Result<(), Error> {
        let text = serde_json::to_string_pretty(self).expect("plain fields always serialize");
        let temporary = path.with_extension("tmp");
        let written = fs::write(&temporary, text + "\n").and_then(|()| fs::rename(&temporary, path));
        written.map_err(|error| Error::ReadyUnwritable(path.into(), error))
    }

    /// Waits until the file exists and reads it. Gives up after `timeout`, or when `alive` returns false.
    pub fn wait(path: &Path, timeout: Duration, mut alive: impl FnMut() -> bool) -> Result<Self, Error> {
        let deadline = Instant::now() + timeout;
        loop {
            if let Ok(text) = fs::read_to_string(path) {
                return serde_json::from_str(&text)
                    .map_err(|error| Error::ReadyMalformed(path.into(), error));
            }
            if !alive() {
                return Err(Error::Exited);
            }
            if Instant::now() >= deadline {
                return Err(Error::ReadyMissing(path.into(), timeout));
            }
            std::thread::sleep(Duration::from_millis(10));
        }
    }
}
