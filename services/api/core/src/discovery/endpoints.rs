//! The URLs at which a client reaches a gateway. A wrong one is worse than none, because every client has the URL that it
//! was given.

use std::collections::BTreeSet;

use throng_wire::discovery::{GatewayReport, PublicUrl, is_localhost};

use super::Registry;
use crate::limits::CONNECT_SOURCES_BYTES_MAX;

/// Which addresses a client is known to reach.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reach {
    /// Only those that the operator has set.
    Public,
    /// Also the address on which this process listens. If that is on loopback, the client runs on this machine, and
    /// reaches the other gateways there too.
    Direct {
        has_tls: bool,
        /// Whether the client calls this machine `localhost`.
        uses_name: bool,
    },
}

impl Reach {
    /// Returns whether the client has an address for a gateway. `own` is the gateway of this process.
    pub(super) fn includes(self, own: Option<&GatewayReport>, gateway: &GatewayReport) -> bool {
        let is_local = |it: &GatewayReport| it.listen.ip().is_loopback() && it.machine.is_loopback();
        let is_evident = |own: &GatewayReport| {
            !own.has_proxies
                && !gateway.has_proxies
                && (own.id == gateway.id || (is_local(own) && is_local(gateway)))
        };
        !gateway.url.is_empty() || (self != Self::Public && own.is_some_and(is_evident))
    }

    /// Returns the endpoints of a gateway that [`Registry::choose`] has returned for this reach, best transport first.
    pub fn endpoints(self, gateway: &GatewayReport) -> Vec<String> {
        let (quic, base) = match (PublicUrl::parse(&gateway.url), self) {
            (Some(url), _) => {
                (PublicUrl::parse(&gateway.quic_url).map(|url| url.to_string()), url.to_string())
            }
            (None, Self::Direct { has_tls, uses_name }) => {
                let address = match uses_name && is_localhost(gateway.listen.ip()) {
                    true => format!("localhost:{}", gateway.listen.port()),
                    false => gateway.listen.to_string(),
                };
                let scheme = if has_tls { "https" } else { "http" };
                (Some(format!("quic://{address}")), format!("{scheme}://{address}"))
            }
            (None, Self::Public) => return Vec::new(),
        };
        let websocket = format!("{}/v1/ws", base.replacen("http", "ws", 1));
        quic.into_iter().chain([websocket]).chain(gateway.has_http.then_some(base)).collect()
    }
}

impl Registry {
    /// Returns the origins at which discovery lists gateways, sorted. Their pages may use each other's ports.
    pub fn origins(&self) -> Vec<String> {
        let mut origins = BTreeSet::new();
        for gateway in self.all().map(|known| &known.report) {
            if let Some(url) = PublicUrl::parse(&gateway.url) {
                origins.insert(url.origin());
                continue;
            }
            for (has_tls, uses_name) in [(false, false), (false, true), (true, false), (true, true)] {
                let reach = Reach::Direct { has_tls, uses_name };
                if reach.includes(self.own(), gateway) && Some(gateway.id) != self.own {
                    let endpoints = reach.endpoints(gateway);
                    let base = endpoints
                        .iter()
                        .find(|url| url.starts_with("ws"))
                        .map(|url| url.replacen("ws", "http", 1));
                    origins.extend(base.as_deref().and_then(PublicUrl::parse).map(|url| url.origin()));
                }
            }
        }
        origins.into_iter().collect()
    }

    /// Returns these origins and those of the public URLs for WebTransport, sorted. Without a public URL, WebTransport has
    /// the host and port of a gateway's origin, and a policy that names an origin allows it with TLS too.
    pub fn with_webtransport(&self, origins: &[String]) -> Vec<String> {
        let urls = self.all().filter_map(|known| PublicUrl::parse(&known.report.quic_url));
        let all =
            urls.map(|url| PublicUrl { scheme: "https", ..url }.origin()).chain(origins.iter().cloned());
        // A page at `localhost` reaches its own gateway by the address.
        let own =
            self.own().filter(|own| own.url.is_empty() && !own.has_proxies && is_localhost(own.listen.ip()));
        all.chain(own.map(|own| format!("https://{}", own.listen)))
            .collect::<BTreeSet<_>>()
            .into_iter()
            .collect()
    }

    /// Returns the sources that a page needs in `connect-src` to use these origins, each after a space. If they do not fit
    /// into a header, it may use any host with TLS.
    pub fn connect_sources(origins: &[String]) -> String {
        // A policy cannot name an IPv6 address.
        let named = origins.iter().filter(|origin| !origin.contains('['));
        let sources: String =
            named.map(|origin| format!(" {origin} {}", origin.replacen("http", "ws", 1))).collect();
        if sources.len() <= CONNECT_SOURCES_BYTES_MAX { sources } else { " https: wss:".into() }
    }
}
