//! Reverse proxies and load balancers that connect on behalf of clients.
//!
//! ```text
//!   client ─► HTTP proxy ─────► X-Forwarded-For: …, client ────────────────┐
//!   client ─► TCP balancer ───► PROXY header: client ─┬────────────────────┴─► limits by the client's address
//!   client ─► balancer ─► HTTP proxy (its address is in the PROXY header) ─┘
//! ```
//!
//! Both are trusted only from addresses that the operator has listed. Any other peer counts as the client itself,
//! whatever headers it sends.

mod header;
mod local;

use std::net::{IpAddr, Ipv6Addr, SocketAddr};

use throng_base::Network;

pub use header::{ProxyHeader, ProxyHeaderError, parse_proxy_header};
pub use local::is_foreign;

/// Addresses that are trusted to name the client.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Proxies {
    /// HTTP proxies that append the address of their client to `X-Forwarded-For`.
    pub forwarded_for: Vec<Network>,
    /// Load balancers that start every connection with a PROXY protocol header, version 2.
    pub proxy_protocol: Vec<Network>,
}

impl Proxies {
    pub(crate) fn forwards(&self, peer: IpAddr) -> bool {
        self.forwarded_for.iter().any(|network| network.contains(peer))
    }

    pub(crate) fn announces(&self, peer: IpAddr) -> bool {
        self.proxy_protocol.iter().any(|network| network.contains(peer))
    }

    /// Returns the number of networks in both lists.
    pub fn count(&self) -> usize {
        self.forwarded_for.len() + self.proxy_protocol.len()
    }

    /// Returns the client of a request from `peer`. If that is a trusted proxy, the client is the last address in
    /// `X-Forwarded-For` that is not one. Entries before it may be forged by the client. If there is no such address, the
    /// earliest trusted hop counts as the client.
    pub fn client<'a>(&self, peer: IpAddr, forwarded_for: impl Iterator<Item = &'a str>) -> IpAddr {
        if !self.forwards(peer) {
            return peer;
        }
        let mut client = None;
        for entry in forwarded_for {
            match address_of(entry) {
                Some(address) if self.forwards(address) => client = client.or(Some(address)),
                address => client = address,
            }
        }
        client.unwrap_or(peer)
    }
}

/// Parses an entry of `X-Forwarded-For`. Some proxies add the port.
fn address_of(entry: &str) -> Option<IpAddr> {
    let in_brackets = |text: &str| text.strip_prefix('[')?.strip_suffix(']')?.parse::<Ipv6Addr>().ok();
    let with_port = |text: &str| text.parse::<SocketAddr>().ok().map(|address| address.ip());
    entry.parse().ok().or_else(|| with_port(entry)).or_else(|| in_brackets(entry).map(IpAddr::V6))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_address_that_is_not_a_trusted_proxy_is_the_client() {
        let network = |text: &str| text.parse::<Network>().expect("a network");
        let proxies = Proxies { forwarded_for: vec![network("10.0.0.0/8")], proxy_protocol: Vec::new() };
        let client = |header: &str| {
            let entries = header.split(',').map(str::trim).filter(|entry| !entry.is_empty());
            proxies.client(IpAddr::from([10, 0, 0, 1]), entries).to_string()
        };
        for (header, expected) in [
            ("192.0.2.1", "192.0.2.1"),
            ("198.51.100.9, 192.0.2.1", "192.0.2.1"), // the first entry is forged by the client
            ("198.51.100.9, 10.9.9.9, 192.0.2.1, 10.0.0.2", "192.0.2.1"),
            ("10.0.0.3, 10.0.0.2", "10.0.0.3"),
            ("192.0.2.1:50123", "192.0.2.1"),
            ("[2001:db8::1]:443, 10.0.0.2", "2001:db8::1"),
            ("[2001:db8::1]", "2001:db8::1"),
            ("192.0.2.1, unknown", "10.0.0.1"), // entries before an unknown hop are not trusted
            ("192.0.2.1, unknown, 10.0.0.2", "10.0.0.2"),
            ("", "10.0.0.1"),
        ] {
            assert_eq!(client(header), expected, "{header:?}");
        }
    }
}
