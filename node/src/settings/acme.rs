//! `domain` and `[acme]`: the public names of a server, and the authority for their certificates.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, UdpSocket};
use std::path::PathBuf;
use std::sync::Arc;

use serde::Deserialize;
use throng_acme::Authority;
use throng_acme::limits::DOMAINS_MAX;
use throng_gateway::tls::Domain;

use crate::error::Failure;

/// `[acme]` as written.
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct AcmeSection {
    directory: Option<String>,
    contact: Option<String>,
    roots: Option<PathBuf>,
}

/// `domain` as written.
#[derive(Debug, Deserialize)]
#[serde(untagged, expecting = "a name or a list of names is needed")]
pub(crate) enum Names {
    /// Separated by commas, as in the flag.
    Text(String),
    List(Vec<String>),
}

/// How a public server gets its certificates.
#[derive(Clone, Debug)]
pub(crate) struct AcmeSettings {
    /// At least one.
    pub(crate) domains: Vec<Arc<Domain>>,
    pub(crate) authority: Authority,
}

impl AcmeSettings {
    /// Returns the URL of the chat app. The authority validates port 443, so that is the public one.
    pub(crate) fn url(&self) -> String {
        format!("https://{}", self.domains[0].name())
    }
}

impl AcmeSection {
    /// Returns `None` without a name.
    ///
    /// # Errors
    /// [`Failure::Config`] with the wrong setting.
    pub(crate) fn resolve(
        &self,
        flag: Option<&[String]>,
        setting: Option<&Names>,
    ) -> Result<Option<AcmeSettings>, Failure> {
        let names = match (flag, setting) {
            (Some(names), _) => names.to_vec(),
            (None, Some(Names::List(names))) => names.clone(),
            (None, Some(Names::Text(text))) => text.split(',').map(str::to_owned).collect(),
            (None, None) => Vec::new(),
        };
        let mut domains = Vec::<Arc<Domain>>::new();
        for name in names.iter().map(|name| name.trim().to_ascii_lowercase()) {
            if !is_host_name(&name) {
                return Err(Failure::Config(format!(
                    "domain: {name:?} is not a host name in ASCII, such as chat.example.org"
                )));
            }
            if domains.len() == DOMAINS_MAX || domains.iter().any(|other| other.name() == name) {
                return Err(Failure::Config(format!(
                    "domain may list {DOMAINS_MAX} names, each of them once"
                )));
            }
            domains.push(Arc::new(Domain::new(name)));
        }
        let authority =
            Authority::new(self.directory.as_deref(), self.contact.as_deref(), self.roots.as_deref());
        let authority = authority.map_err(|error| Failure::Config(format!("acme.{error}")))?;
        Ok((!domains.is_empty()).then_some(AcmeSettings { domains, authority }))
    }
}

fn is_host_name(name: &str) -> bool {
    let is_label = |label: &str| {
        (1..=63).contains(&label.len())
            && label.trim_matches('-') == label
            && label.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-')
    };
    name.len() <= 253 && name.split('.').all(is_label) && name.parse::<IpAddr>().is_err()
}

/// Returns port 443 of all addresses. That includes IPv6 if one socket can serve both versions.
pub(super) fn public_address() -> SocketAddr {
    let socket = UdpSocket::bind((Ipv6Addr::UNSPECIFIED, 0));
    match socket.is_ok_and(|socket| rustix::net::sockopt::ipv6_v6only(socket) == Ok(false)) {
        true => (Ipv6Addr::UNSPECIFIED, 443).into(),
        false => (Ipv4Addr::UNSPECIFIED, 443).into(),
    }
}
