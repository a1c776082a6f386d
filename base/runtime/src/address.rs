//! Addresses of other processes: IP addresses and host names.

use std::fmt;
use std::io;
use std::net::{SocketAddr, ToSocketAddrs};
use std::os::fd::{AsFd, BorrowedFd};
use std::str::FromStr;
use std::sync::{Arc, OnceLock};
use std::thread;

use crate::Waker;
use crate::limits::{HOST_NAME_MAX, NAME_ADDRESSES_MAX};

/// The address of another process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PeerAddress {
    /// An IP address and a port.
    Ip(SocketAddr),
    /// A host name and a port. The name is resolved again at every dial.
    Name(String, u16),
}

/// The text is not `IP:PORT` or `NAME:PORT`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("not IP:PORT or NAME:PORT")]
pub struct NotAnAddress;

impl PeerAddress {
    /// Returns whether packets to this address stay on this machine. `localhost` always resolves to loopback
    /// (RFC 6761 §6.3).
    pub fn is_loopback(&self) -> bool {
        match self {
            Self::Ip(address) => address.ip().is_loopback(),
            Self::Name(host, _) => host.eq_ignore_ascii_case("localhost"),
        }
    }

    /// Resolves the address now, to at most [`NAME_ADDRESSES_MAX`] results. Blocks until the system's resolver has
    /// answered.
    ///
    /// # Errors
    /// The name cannot be resolved.
    pub fn resolve(&self) -> io::Result<Vec<SocketAddr>> {
        match self {
            Self::Ip(address) => Ok(vec![*address]),
            Self::Name(host, port) => {
                Ok((host.as_str(), *port).to_socket_addrs()?.take(NAME_ADDRESSES_MAX).collect())
            }
        }
    }
}

impl From<SocketAddr> for PeerAddress {
    fn from(address: SocketAddr) -> Self {
        Self::Ip(address)
    }
}

impl FromStr for PeerAddress {
    type Err = NotAnAddress;

    fn from_str(text: &str) -> Result<Self, NotAnAddress> {
        if let Ok(address) = text.parse() {
            return Ok(Self::Ip(address));
        }
        let (host, port) = text.rsplit_once(':').ok_or(NotAnAddress)?;
        let port = port.parse().ok().filter(|port| *port > 0).ok_or(NotAnAddress)?;
        let is_label = |label: &str| {
            let plain = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_');
            (1..=63).contains(&label.len()) && label.bytes().all(plain)
        };
        let labels = host.strip_suffix('.').unwrap_or(host);
        // A name that ends in a number is a mistyped IP address.
        let is_number =
            labels.rsplit('.').next().is_some_and(|last| last.bytes().all(|b| b.is_ascii_digit()));
        if host.len() > HOST_NAME_MAX || is_number || !labels.split('.').all(is_label) {
            return Err(NotAnAddress);
        }
        Ok(Self::Name(host.to_owned(), port))
    }
}

impl fmt::Display for PeerAddress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Ip(address) => address.fmt(f),
            Self::Name(host, port) => write!(f, "{host}:{port}"),
        }
    }
}

/// A lookup of host names in progress. The system's resolver blocks, so it runs on its own thread. The descriptor
/// becomes readable once there is an answer.
#[derive(Debug)]
pub(crate) struct Lookup {
    done: Waker,
    answer: Arc<OnceLock<Vec<SocketAddr>>>,
}

impl Lookup {
    /// # Errors
    /// There are no descriptors or threads left.
    pub(crate) fn start(addresses: Vec<PeerAddress>) -> io::Result<Self> {
        let lookup = Self { done: Waker::new()?, answer: Arc::default() };
        let done = lookup.done.clone();
        let answer = Arc::clone(&lookup.answer);
        thread::Builder::new().name("lookup".into()).spawn(move || {
            let resolve = |address: &PeerAddress| {
                address.resolve().unwrap_or_else(|error| {
                    tracing::info!(%address, %error, "a host name was not resolved");
                    Vec::new()
                })
            };
            answer.get_or_init(|| addresses.iter().flat_map(resolve).collect());
            done.wake();
        })?;
        Ok(lookup)
    }

    pub(crate) fn answer(&self) -> Option<&Vec<SocketAddr>> {
        self.answer.get()
    }
}

impl AsFd for Lookup {
    fn as_fd(&self) -> BorrowedFd<'_> {
        self.done.as_fd()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_are_ip_addresses_or_host_names_with_a_port() {
        for text in ["127.0.0.1:4401", "[::1]:4401", "localhost:1", "throng-0.throng:4401", "a_b.example.:9"]
        {
            let address: PeerAddress = text.parse().expect(text);
            assert_eq!(address.to_string(), text);
            assert_eq!(
                matches!(address, PeerAddress::Ip(_)),
                text.contains("1]:") || text.contains(".1:"),
                "{text}"
            );
        }
        let long = format!("{}:1", "a.".repeat(200));
        for text in
            ["", ":1", "a", "a:", "a:0", "a:65536", "a..b:1", "a b:1", "127.0.0.256:1", "::1", "1:1", &long]
        {
            assert_eq!(text.parse::<PeerAddress>(), Err(NotAnAddress), "{text}");
        }
    }
}
