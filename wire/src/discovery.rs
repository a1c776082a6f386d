//! What gateways report about themselves, so that clients and operators can find them (docs/operate/discovery.md).

use core::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};

use crate::error::DecodeError;
use crate::frame::fields::{Reader, Writer};
use crate::frame::layout::{Form, layout, simple};
use crate::ids::{GatewayId, NodeId};
use crate::limits::{PLACE_NAME_MAX, PUBLIC_URL_MAX, TEXT_MAX};

/// Whether a gateway accepts clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GatewayState {
    Open,
    /// It is at its high-water mark, or low on memory.
    Full,
    /// It cannot reach the leaders of some shards.
    Unready,
    Draining,
    /// The process ends on purpose.
    Stopping,
}

impl GatewayState {
    /// All states, in the order of their numbers.
    pub const ALL: [Self; 5] = [Self::Open, Self::Full, Self::Unready, Self::Draining, Self::Stopping];

    /// Returns the word for status and metrics.
    pub fn label(self) -> &'static str {
        ["open", "full", "unready", "draining", "stopping"][self as usize]
    }
}

/// The outcome of the newest probes of a gateway.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Probed {
    No,
    Answered,
    Lost,
}

layout! {
    /// The state of one gateway process.
    pub struct GatewayReport {
        /// The loop that reports for the process.
        id: GatewayId,
        /// The number under which operators see the process.
        node: NodeId,
        state: GatewayState,
        region: String as Text,
        zone: String as Text,
        /// Where clients reach the TCP port: an `http` or `https` [`PublicUrl`], or empty.
        url: String as Text,
        /// Where clients reach the UDP port: a `quic` [`PublicUrl`], or empty.
        quic_url: String as Text,
        /// SHA-256 of the certificates that it has made for WebTransport, in hexadecimal digits with spaces in between.
        /// Empty if it has the operator's certificate.
        certificate_hashes: String as Text,
        /// The address on which it listens for clients. A push process has none, and repeats `ops`.
        listen: SocketAddr,
        /// The address of its operations port.
        ops: SocketAddr,
        /// Its own address on its links. It is a loopback address if all links stay on one machine.
        machine: IpAddr,
        /// Whether the operator has listed proxies in front of it.
        has_proxies: bool,
        /// Whether it serves HTTP.
        has_http: bool,
        /// Authenticated sessions.
        sessions: u64,
        /// The high-water mark: the number of sessions at which it is full. 0 for an api or push process.
        mark: u64,
        /// The finding of the node that sends the list. Whatever the gateway says here is ignored.
        probed: Probed,
    }
}

impl GatewayReport {
    /// Checks the texts, which end up in the headers of responses and on the terminals of operators.
    ///
    /// # Errors
    /// One sentence for the operator.
    pub fn check(&self) -> Result<(), &'static str> {
        let is_url = |text: &str, schemes: &[&str]| {
            text.is_empty() || PublicUrl::parse(text).is_some_and(|url| schemes.contains(&url.scheme))
        };
        if !is_place_name(&self.region) || !is_place_name(&self.zone) {
            return Err("a gateway reports an invalid region or zone");
        }
        if !self.certificate_hashes.bytes().all(|byte| byte == b' ' || byte.is_ascii_hexdigit()) {
            return Err("a gateway reports an invalid hash of a certificate");
        }
        match is_url(&self.url, &["http", "https"]) && is_url(&self.quic_url, &["quic"]) {
            true => Ok(()),
            false => Err("a gateway reports an invalid public URL"),
        }
    }
}

/// Returns whether a text may name a region or a zone.
pub fn is_place_name(text: &str) -> bool {
    text.len() <= PLACE_NAME_MAX && !text.contains(char::is_control)
}

/// Returns whether the `Host` of a request is the address on which the gateway listens, so that no proxy or balancer with
/// another address is in between.
pub fn is_own_host(listen: SocketAddr, host: &str) -> bool {
    let is_localhost = |port: &str| is_localhost(listen.ip()) && port.parse() == Ok(listen.port());
    !listen.ip().is_unspecified()
        && (host.parse() == Ok(listen) || host.strip_prefix("localhost:").is_some_and(is_localhost))
}

/// Returns whether the name `localhost` leads to this address.
pub fn is_localhost(address: IpAddr) -> bool {
    address == Ipv4Addr::LOCALHOST || address == Ipv6Addr::LOCALHOST
}

/// A URL that an operator has set. It has only characters that are safe in a header and in a content security policy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PublicUrl<'a> {
    /// `http`, `https` or `quic`.
    pub scheme: &'a str,
    /// A name in lower case, or an address. An IPv6 address has brackets.
    pub host: &'a str,
    pub port: u16,
    /// Empty, or a prefix without a slash at its end.
    pub path: &'a str,
}

impl<'a> PublicUrl<'a> {
    /// Parses `SCHEME://HOST[:PORT][/PREFIX]`.
    pub fn parse(text: &'a str) -> Option<Self> {
        let (scheme, rest) = text.split_once("://").filter(|_| text.len() <= PUBLIC_URL_MAX)?;
        let (authority, path) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
        let path = path.trim_end_matches('/');
        let usual_port = match scheme {
            "http" => 80,
            "https" => 443,
            "quic" if path.is_empty() => 4400,
            _ => return None,
        };
        let (host, port) = match authority.rsplit_once(':').filter(|_| !authority.ends_with(']')) {
            Some((host, port)) => (host, port.parse().ok().filter(|port| *port > 0)?),
            None => (authority, usual_port),
        };
        let is_name = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || b".-".contains(&byte);
        let is_host = match host.strip_prefix('[').and_then(|host| host.strip_suffix(']')) {
            Some(address) => address.parse::<Ipv6Addr>().is_ok_and(|address| !address.is_unspecified()),
            None => !host.is_empty() && host != "0.0.0.0" && host.bytes().all(is_name),
        };
        let is_path = path.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"/._~-".contains(&byte));
        (is_host && is_path).then_some(Self { scheme, host, port, path })
    }

    /// Returns the origin as browsers send it (RFC 6454 §6.2).
    pub fn origin(&self) -> String {
        match (self.scheme, self.port) {
            ("http", 80) | ("https", 443) => format!("{}://{}", self.scheme, self.host),
            _ => format!("{}://{}:{}", self.scheme, self.host, self.port),
        }
    }
}

impl core::fmt::Display for PublicUrl<'_> {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        write!(f, "{}://{}:{}{}", self.scheme, self.host, self.port, self.path)
    }
}

struct Text;

impl Form<String> for Text {
    fn write(text: &String, out: &mut impl Writer) {
        out.text(text);
    }

    fn read(_flags: u8, fields: &mut Reader<'_>, name: &'static str) -> Result<String, DecodeError> {
        fields.text(TEXT_MAX, name).map(str::to_owned)
    }
}

simple! {
    GatewayId: 8, |id, out| out.u64(id.0), |fields| fields.u64().map(GatewayId);
    Box<GatewayReport>: 1, |report, out| GatewayReport::write(report, out), |fields| {
        GatewayReport::read(0, fields).map(Box::new)
    };

    // A gateway in a state of a later version gets no clients.
    GatewayState: 1, |state, out| out.byte(*state as u8), |fields| {
        Ok(GatewayState::ALL.get(usize::from(fields.byte()?)).copied().unwrap_or(GatewayState::Unready))
    };

    Probed: 1, |probed, out| out.byte(*probed as u8), |fields| {
        Ok([Probed::No, Probed::Answered, Probed::Lost].get(usize::from(fields.byte()?)).copied().unwrap_or(Probed::No))
    };

    IpAddr: 1, |address, out| out.text(&address.to_string()), |fields| {
        fields.text(TEXT_MAX, "address")?.parse().map_err(|_| DecodeError::BadValue("address"))
    };
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn public_urls_get_a_port_and_contain_nothing_that_could_break_a_header() {
        for (text, url, origin) in [
            ("https://a.example", "https://a.example:443", "https://a.example"),
            ("http://10.0.0.1:8080/chat/", "http://10.0.0.1:8080/chat", "http://10.0.0.1:8080"),
            ("quic://[::1]", "quic://[::1]:4400", "quic://[::1]:4400"),
        ] {
            let parsed = PublicUrl::parse(text).expect(text);
            assert_eq!((parsed.to_string().as_str(), parsed.origin().as_str()), (url, origin));
        }
        let hosts =
            ["", "a:0", "a:b", "a; script-src *", "a/\r\nX: y", "*", "u@a", "0.0.0.0", "[::]", "a/?b"];
        for text in hosts.map(|host| format!("https://{host}")) {
            assert_eq!(PublicUrl::parse(&text), None, "{text}");
        }
        assert!(["a.example", "ws://a", "quic://a/b"].iter().all(|text| PublicUrl::parse(text).is_none()));
    }
}
