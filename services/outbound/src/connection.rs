//! Connections to other servers. Users choose some addresses, so every address is checked after the name is resolved and
//! right before the connection: a name that changes its address later gains nothing.

use std::io;
use std::net::SocketAddr;
use std::sync::{Arc, OnceLock};
use std::time::{Duration, Instant};

use bytes::Bytes;
use http_body_util::Full;
use hyper::client::conn::http1::{self, SendRequest};
use hyper::header::HOST;
use hyper::{Request, Uri};
use hyper_util::rt::TokioIo;
use rustls::pki_types::ServerName;
use rustls::{ClientConfig, RootCertStore};
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::TcpStream;
use tokio::time::timeout;
use tokio_rustls::TlsConnector;

use crate::address::is_public;
use crate::proxy;

/// How long an unused connection is kept. Push services close theirs after a minute or more.
const IDLE_MAX: Duration = Duration::from_secs(30);

/// Time limit for resolving a name. It leaves time for the proxy if no name server answers.
const RESOLVE_TIME_MAX: Duration = Duration::from_secs(6);

/// Why a target cannot be reached.
#[derive(Debug)]
pub enum Unreachable {
    /// The target is not allowed, and never will be.
    Forbidden(&'static str),
    /// The network or the host failed.
    Failed(io::Error),
}

impl From<Unreachable> for io::Error {
    fn from(reason: Unreachable) -> Self {
        match reason {
            Unreachable::Forbidden(reason) => Self::new(io::ErrorKind::InvalidInput, reason),
            Unreachable::Failed(error) => error,
        }
    }
}

/// A connection with or without TLS and a proxy.
pub trait Stream: AsyncRead + AsyncWrite + Unpin + Send + 'static {}

impl<S: AsyncRead + AsyncWrite + Unpin + Send + 'static> Stream for S {}

/// Where a request goes.
#[derive(Clone, Debug)]
pub struct Target {
    pub uri: Uri,
    is_tls: bool,
    host: String,
    port: u16,
}

impl Target {
    /// Reads a URL. Without `allow_plain`, it must be `https:`.
    pub fn new(url: &str, allow_plain: bool) -> Result<Self, Unreachable> {
        let uri: Uri = url.parse().map_err(|_| Unreachable::Forbidden("the endpoint is not a URL"))?;
        let is_tls = match uri.scheme_str() {
            Some("https") => true,
            Some("http") if allow_plain => false,
            _ => return Err(Unreachable::Forbidden("the endpoint is not an https URL")),
        };
        let authority = uri.authority().filter(|authority| !authority.as_str().contains('@'));
        let host = authority.ok_or(Unreachable::Forbidden("the endpoint has no plain host name"))?.host();
        let host = host.trim_start_matches('[').trim_end_matches(']').to_owned();
        let port = uri.port_u16().unwrap_or(if is_tls { 443 } else { 80 });
        Ok(Self { uri, is_tls, host, port })
    }

    /// Whether the host is `localhost` or a private address.
    pub(crate) fn is_private(&self) -> bool {
        self.host.eq_ignore_ascii_case("localhost")
            || self.host.parse().is_ok_and(|address| !is_public(address))
    }

    /// Scheme, host and port, as in the audience of a VAPID token (RFC 8292 §2).
    pub fn origin(&self) -> String {
        let scheme = if self.is_tls { "https" } else { "http" };
        format!("{scheme}://{}", self.uri.authority().map_or("", |authority| authority.as_str()))
    }
}

/// Starts a POST request to a target.
pub fn post(target: &Target) -> hyper::http::request::Builder {
    let path = target.uri.path_and_query().map_or("/", |path| path.as_str());
    let host = target.uri.authority().map_or("", |authority| authority.as_str());
    Request::post(path).header(HOST, host)
}

/// An open connection that has no request.
#[derive(Debug)]
pub struct Idle {
    pub requests: SendRequest<Full<Bytes>>,
    pub since: Instant,
}

impl Idle {
    /// Whether it can probably take another request.
    pub fn is_usable(&self) -> bool {
        self.requests.is_ready() && self.since.elapsed() < IDLE_MAX
    }
}

/// Returns a TLS configuration that trusts the certificates of the system. They are read once. Many providers and
/// load balancers still end at TLS 1.2, of which rustls has only the suites with forward secrecy and AEAD.
///
/// # Errors
/// The crypto provider does not support these versions, which is impossible with ring.
pub fn tls_config() -> io::Result<Arc<ClientConfig>> {
    static CONFIG: OnceLock<Arc<ClientConfig>> = OnceLock::new();
    if let Some(known) = CONFIG.get() {
        return Ok(Arc::clone(known));
    }
    let mut roots = RootCertStore::empty();
    let found = rustls_native_certs::load_native_certs();
    roots.add_parsable_certificates(found.certs);
    if roots.is_empty() {
        tracing::warn!(errors = ?found.errors, "no trusted certificates on this system, so https requests will fail");
    }
    #[expect(
        deprecated,
        reason = "ring lacks post-quantum key exchange, but is the only provider of the workspace"
    )]
    let provider = Arc::new(rustls::crypto::ring::default_provider());
    let config = ClientConfig::builder_with_provider(provider)
        .with_protocol_versions(&[&rustls::version::TLS13, &rustls::version::TLS12])
        .map_err(io::Error::other)?;
    Ok(Arc::clone(
        CONFIG.get_or_init(|| Arc::new(config.with_root_certificates(roots).with_no_client_auth())),
    ))
}

/// Connects to a target. Without `allow_private`, its address must be public.
pub async fn connect(
    target: &Target,
    tls: &Arc<ClientConfig>,
    allow_private: bool,
) -> Result<SendRequest<Full<Bytes>>, Unreachable> {
    let opened = http1::handshake(TokioIo::new(dial(target, tls, allow_private).await?)).await;
    let (requests, connection) = opened.map_err(|error| Unreachable::Failed(io::Error::other(error)))?;
    tokio::spawn(async move {
        let _ = connection.await; // the request reports the error
    });
    Ok(requests)
}

/// Does the same as [`connect`], but leaves the version of HTTP to the caller.
pub async fn dial(
    target: &Target,
    tls: &Arc<ClientConfig>,
    allow_private: bool,
) -> Result<Box<dyn Stream>, Unreachable> {
    if let Some(proxy) = proxy::of(&target.uri).filter(|_| target.is_tls) {
        // Behind a proxy, names of the outside often do not resolve. The proxy then decides which addresses are allowed.
        if !allow_private && let Err(forbidden @ Unreachable::Forbidden(_)) = resolve(target, false).await {
            return Err(forbidden);
        }
        let authority = format!("{}:{}", target.uri.host().unwrap_or_default(), target.port);
        let stream = proxy::tunnel(&proxy, &authority).await.map_err(Unreachable::Failed)?;
        return open_tls(stream, target, tls).await;
    }
    let stream =
        TcpStream::connect(&*resolve(target, allow_private).await?).await.map_err(Unreachable::Failed)?;
    stream.set_nodelay(true).map_err(Unreachable::Failed)?; // requests over HTTP/2 must not wait for each other
    if target.is_tls { open_tls(stream, target, tls).await } else { Ok(Box::new(stream)) }
}

async fn resolve(target: &Target, allow_private: bool) -> Result<Vec<SocketAddr>, Unreachable> {
    let lookup = timeout(RESOLVE_TIME_MAX, tokio::net::lookup_host((&*target.host, target.port))).await;
    // Users choose these names, and must not learn which ones exist in the server's network.
    const UNKNOWN: &str = "the endpoint cannot be resolved, or leads to a private address";
    let failed = |error| Unreachable::Failed(if allow_private { error } else { io::Error::other(UNKNOWN) });
    let found = lookup.unwrap_or_else(|late| Err(late.into())).map_err(failed)?;
    let addresses: Vec<SocketAddr> = found.filter(|to| allow_private || is_public(to.ip())).collect();
    match addresses.is_empty() {
        true => Err(Unreachable::Forbidden(UNKNOWN)),
        false => Ok(addresses),
    }
}

async fn open_tls(
    stream: impl Stream,
    target: &Target,
    tls: &Arc<ClientConfig>,
) -> Result<Box<dyn Stream>, Unreachable> {
    let name = ServerName::try_from(target.host.clone())
        .map_err(|_| Unreachable::Forbidden("the endpoint has no valid host name"))?;
    let stream = TlsConnector::from(Arc::clone(tls)).connect(name, stream).await;
    Ok(Box::new(stream.map_err(Unreachable::Failed)?))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn refusal(url: &str) -> Option<&'static str> {
        match Target::new(url, false) {
            Err(Unreachable::Forbidden(reason)) => Some(reason),
            _ => None,
        }
    }

    #[test]
    fn only_https_urls_with_a_plain_host_are_accepted() {
        for bad in
            ["http://push.example/1", "ftp://a/b", "/path", "", "https://user@push.example/", "https://"]
        {
            assert!(refusal(bad).is_some(), "{bad}");
        }
        let target = Target::new("https://push.example:8443/send/abc?d=1", false).expect("allowed");
        assert_eq!((target.origin().as_str(), target.port), ("https://push.example:8443", 8443));
        assert_eq!(
            Target::new("https://[2606:4700::1111]/x", false).expect("allowed").host,
            "2606:4700::1111"
        );
    }

    #[tokio::test]
    async fn private_addresses_are_refused_after_the_name_is_resolved() {
        let tls = tls_config().expect("ring supports TLS 1.3");
        for url in
            ["https://localhost/", "https://127.0.0.1:1/", "https://[::1]/", "https://169.254.169.254/"]
        {
            let target = Target::new(url, false).expect("a URL");
            let result = connect(&target, &tls, false).await;
            assert!(matches!(result, Err(Unreachable::Forbidden(_))), "{url}: {result:?}");
        }
    }
}
