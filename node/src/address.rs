//! The addresses on which a node listens. Host names are resolved when the settings are read.

use std::net::{SocketAddr, ToSocketAddrs};

use anyhow::{Context, anyhow};
use serde::{Deserialize, Deserializer, de};

/// Resolves `IP:PORT` or `NAME:PORT`. IPv4 is preferred, because `localhost` often resolves to `::1` first, while nodes
/// and commands use `127.0.0.1` by default.
pub(crate) fn resolve(text: &str) -> anyhow::Result<SocketAddr> {
    if let Ok(address) = text.parse() {
        return Ok(address);
    }
    // The resolver would take a mistyped IP address such as `10.0.1` for another one. Unlike a peer, a listener may have port 0.
    let is_name = |host: &str| format!("{host}:1").parse::<throng_runtime::PeerAddress>().is_ok();
    let parts = text.rsplit_once(':').filter(|(host, port)| is_name(host) && port.parse::<u16>().is_ok());
    let (host, _) = parts.context("invalid socket address: not IP:PORT or NAME:PORT")?;
    let found = text.to_socket_addrs().map_err(|error| anyhow!("cannot resolve {host}: {error}"))?;
    found.min_by_key(SocketAddr::is_ipv6).with_context(|| format!("{host} has no IP address"))
}

/// Does the same for a setting.
pub(crate) fn setting<'de, D: Deserializer<'de>>(value: D) -> Result<Option<SocketAddr>, D::Error> {
    resolve(&String::deserialize(value)?).map(Some).map_err(de::Error::custom)
}
