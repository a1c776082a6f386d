//! Selects the nodes that a command sends requests to.

use std::net::{IpAddr, SocketAddr};

use throng_runtime::PeerAddress;

use crate::cli::NodesArgs;
use crate::command::cluster;
use crate::command::operator::Operator;
use crate::error::Failure;

/// The operations port of an address that names no port.
const OPS_PORT: u16 = 4402;

/// Resolves a value of `--ops`: an IP address or a host name, with or without a port. IPv4 is preferred, because
/// `localhost` often resolves to `::1` first, while a node listens on `127.0.0.1` by default.
pub(crate) fn ops_address(text: &str) -> Result<SocketAddr, String> {
    if let Ok(ip) = text.parse::<IpAddr>() {
        return Ok(SocketAddr::new(ip, OPS_PORT));
    }
    let address = text.parse::<PeerAddress>().or_else(|_| format!("{text}:{OPS_PORT}").parse());
    let address = address.map_err(|_| "not HOST or HOST:PORT")?;
    let found = address.resolve().map_err(|error| format!("cannot resolve it: {error}"))?;
    found.into_iter().min_by_key(SocketAddr::is_ipv6).ok_or_else(|| "it has no IP address".into())
}

/// Returns the operations addresses from the arguments or from a local cluster, and the operator token for them.
pub(crate) fn nodes(args: &NodesArgs) -> Result<(Vec<SocketAddr>, Operator), Failure> {
    match &args.cluster {
        Some(dir) => Ok((cluster::ops_addresses(dir)?, Operator::of(dir)?)),
        None => {
            let first = args.ops.first().ok_or_else(|| Failure::Config("--ops is empty".into()))?;
            Ok((args.ops.clone(), Operator::find(&args.operator, *first)?))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_operations_address_needs_no_port() {
        let resolved = |text| ops_address(text).map(|address| address.to_string());
        assert_eq!(resolved("localhost").as_deref(), Ok("127.0.0.1:4402"));
        assert_eq!(resolved("::1").as_deref(), Ok("[::1]:4402"));
        assert!(resolved("localhost:port").is_err() && resolved("10.0.0.256").is_err());
    }
}
