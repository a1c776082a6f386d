//! The value of `--ops`.

use std::net::{IpAddr, SocketAddr};

use anyhow::{Context, anyhow};
use throng_runtime::PeerAddress;

/// The operations port of an address that names no port.
const OPS_PORT: u16 = 4402;

/// Resolves a value of `--ops`: an IP address or a host name, with or without a port. IPv4 is preferred, because
/// `localhost` often resolves to `::1` first, while a node listens on `127.0.0.1` by default.
pub(crate) fn ops_address(text: &str) -> anyhow::Result<SocketAddr> {
    if let Ok(ip) = text.parse::<IpAddr>() {
        return Ok(SocketAddr::new(ip, OPS_PORT));
    }
    let address = text.parse::<PeerAddress>().or_else(|_| format!("{text}:{OPS_PORT}").parse());
    let address = address.ok().context("not HOST or HOST:PORT")?;
    let found = address.resolve().map_err(|error| anyhow!("cannot resolve it: {error}"))?;
    found.into_iter().min_by_key(SocketAddr::is_ipv6).context("it has no IP address")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_operations_address_needs_no_port() {
        let resolved = |text| ops_address(text).ok().map(|address| address.to_string());
        assert_eq!(resolved("localhost").as_deref(), Some("127.0.0.1:4402"));
        assert_eq!(resolved("::1").as_deref(), Some("[::1]:4402"));
        assert!(resolved("localhost:port").is_none() && resolved("10.0.0.256").is_none());
    }
}
