//! Access control for the operations port.
//!
//! | Request | Without TLS, from this machine | Without TLS, from others | With TLS |
//! |---|---|---|---|
//! | GET `/livez`, `/readyz` | anyone | anyone | anyone |
//! | other GET and HEAD | anyone; either token through a proxy | no one | either token |
//! | POST [`RENEWAL_PATH`] | either token | no one | either token |
//! | all others | the operator token | no one | the operator token |
//!
//! A web page can make a browser send requests to this port, even on loopback. We recognize such requests by their
//! `Origin` header. If the page's own host name resolves to this machine (DNS rebinding), the `Host` header reveals it.

use std::collections::BTreeMap;
use std::net::{IpAddr, SocketAddr};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use axum::extract::{ConnectInfo, Extension, Request, State};
use axum::http::{HeaderMap, Method, StatusCode, header};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use ring::hmac;
use throng_ops::tls::{self, Credentials, RENEWAL_PATH};
use throng_runtime::tls::operations::{self, Trust};
use throng_tokens::keyring::Half;
use throng_tokens::operator::{load_or_make_token, reading_token};

use super::listener::{Caller, Transport};
use crate::error::Failure;
use crate::keys::{public, reader};
use crate::random::random_id;
use crate::settings::config::Config;

/// Minimum time between two log lines about refused requests.
const LOG_EVERY: Duration = Duration::from_secs(10);

/// Why a request is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Refusal {
    Origin,
    Host,
    Token,
    ReadingToken,
    Plain,
}

impl Refusal {
    const ALL: [Self; 5] = [Self::Origin, Self::Host, Self::Token, Self::ReadingToken, Self::Plain];

    /// Returns the label for the metric.
    fn name(self) -> &'static str {
        match self {
            Self::Origin => "origin",
            Self::Host => "host",
            Self::Token => "token",
            Self::ReadingToken => "reading_token",
            Self::Plain => "without_tls",
        }
    }

    fn answer(self) -> (StatusCode, &'static str) {
        match self {
            Self::Origin => (StatusCode::FORBIDDEN, "web pages may not use the operations port\n"),
            Self::Host => (
                StatusCode::MISDIRECTED_REQUEST,
                "the Host header is neither an IP address nor localhost; use the IP address of the node, or list the name in ops_hosts\n",
            ),
            Self::Plain => (
                StatusCode::FORBIDDEN,
                "from other machines, only /livez and /readyz work without TLS; use https, for which the node needs peer_cert\n",
            ),
            Self::ReadingToken => (
                StatusCode::UNAUTHORIZED,
                "this request needs the token in keys/ops-read.token, after `Authorization: Bearer` or as a password\n",
            ),
            Self::Token => (
                StatusCode::UNAUTHORIZED,
                "this request needs `Authorization: Bearer` with the token in keys/ops.token of the node's data directory\n",
            ),
        }
    }
}

/// Checks requests and counts the refused ones.
pub(crate) struct Access {
    /// MAC of the reading token with `key`, so that the time of a comparison does not depend on the token sent. `None` if the
    /// node has no token and refuses every change.
    expected: Option<hmac::Tag>,
    key: hmac::Key,
    /// Accepted host names, in addition to IP addresses and `localhost`.
    hosts: Vec<String>,
    refused: [AtomicU64; Refusal::ALL.len()],
    logged: Mutex<Option<Instant>>,
}

impl Access {
    /// Returns the access rules of a node, and lets it read the ports of the others. If its token cannot be read or created,
    /// the node refuses all requests that need one.
    ///
    /// # Errors
    /// [`Failure::Runtime`] if the system returns no random bytes.
    pub(crate) fn load(config: &Config) -> Result<Self, Failure> {
        let token = match public::half(config) {
            Half::Private => load_or_make_token(&config.keys).map(|token| reading_token(token.as_bytes())),
            Half::Public => reader::token(&config.keys),
        };
        match &token {
            Ok(token) => drop(reader::store_token(&config.keys, token)), // the directory may be read-only
            Err(failure) => {
                tracing::warn!(%failure, "no operator token: the operations port refuses every change")
            }
        }
        let token = token.ok();
        if let Some((files, token)) = config.peer_tls.clone().zip(token.clone()) {
            tls::provide(move || {
                Ok(Credentials {
                    tls: operations::client(&files.authorities, Trust::AnyMember)?,
                    token: token.clone(),
                })
            });
        }
        if config.peer_tls.is_none() && !config.ops_listen.ip().is_loopback() {
            tracing::warn!(
                "without peer_cert, the operations port has no TLS, so other machines get only /livez and /readyz"
            );
        }
        Self::new(config.ops_hosts.clone(), token.as_deref())
    }

    /// Takes the accepted host names and the reading token.
    fn new(hosts: Vec<String>, token: Option<&str>) -> Result<Self, Failure> {
        let key = hmac::Key::new(hmac::HMAC_SHA256, &[random_id()?, random_id()?].concat());
        Ok(Self {
            expected: token.map(|token| hmac::sign(&key, token.as_bytes())),
            key,
            hosts,
            refused: Default::default(),
            logged: Mutex::new(None),
        })
    }

    /// Returns the number of refused requests since the start of the process, by reason.
    pub(crate) fn refused(&self) -> BTreeMap<String, u64> {
        let count = |why: &Refusal| self.refused[*why as usize].load(Ordering::Relaxed);
        Refusal::ALL.iter().map(|why| (why.name().to_owned(), count(why))).collect()
    }

    fn check(
        &self,
        transport: Transport,
        method: &Method,
        path: &str,
        headers: &HeaderMap,
    ) -> Result<(), Refusal> {
        let is_read = matches!(*method, Method::GET | Method::HEAD);
        // The operations page only reads. Browsers send its origin when they load its modules.
        if headers.contains_key(header::ORIGIN) && !(is_read && is_same_origin(headers)) {
            return Err(Refusal::Origin);
        }
        // Load balancers may send the public name as Host. HAProxy checks with OPTIONS by default.
        if (is_read || method == Method::OPTIONS) && is_health_check(path) {
            return Ok(());
        }
        // Browsers always send Host, but omit Origin when a page fetches from its own host.
        let is_ours = |host: &header::HeaderValue| host.to_str().is_ok_and(|host| self.is_ours(host));
        if !headers.get_all(header::HOST).iter().all(is_ours) {
            return Err(Refusal::Host);
        }
        let token = sent_token(headers).unwrap_or_default();
        match transport {
            Transport::Plain => Err(Refusal::Plain),
            Transport::Local if is_read && !throng_api::is_forwarded(headers) => Ok(()),
            _ if self.is_operator_token(&token) => Ok(()),
            _ if is_read || path == RENEWAL_PATH => {
                self.is_reading_token(&token).then_some(()).ok_or(Refusal::ReadingToken)
            }
            _ => Err(Refusal::Token),
        }
    }

    /// Whether a `Host`, with or without a port, is an IP address, `localhost` or one of the configured names.
    fn is_ours(&self, host: &str) -> bool {
        let name = match host.rsplit_once(':') {
            Some((name, port)) if port.bytes().all(|byte| byte.is_ascii_digit()) => name,
            _ => host,
        };
        let bare = name.strip_prefix('[').and_then(|name| name.strip_suffix(']')).unwrap_or(name);
        let is_known = |known: &str| bare.eq_ignore_ascii_case(known);
        is_known("localhost")
            || bare.parse::<IpAddr>().is_ok()
            || self.hosts.iter().any(|host| is_known(host))
    }

    fn is_operator_token(&self, token: &[u8]) -> bool {
        self.is_reading_token(reading_token(token).as_bytes())
    }

    fn is_reading_token(&self, token: &[u8]) -> bool {
        self.expected.is_some_and(|expected| hmac::verify(&self.key, token, expected.as_ref()).is_ok())
    }

    fn refuse(&self, why: Refusal, request: &Request) -> Response {
        self.refused[why as usize].fetch_add(1, Ordering::Relaxed);
        let mut logged = self.logged.lock().unwrap_or_else(PoisonError::into_inner);
        if logged.is_none_or(|at| at.elapsed() >= LOG_EVERY) {
            *logged = Some(Instant::now());
            let from = request.extensions().get::<ConnectInfo<SocketAddr>>().map(|info| info.0);
            let method = request.method();
            let path = request.uri().path();
            tracing::warn!(why = why.name(), ?from, %method, path, "operations port: request refused");
        }
        let (status, text) = why.answer();
        let challenge =
            (why == Refusal::ReadingToken).then_some([(header::WWW_AUTHENTICATE, "Basic realm=\"Throng\"")]);
        (status, challenge, text).into_response()
    }
}

fn is_health_check(path: &str) -> bool {
    matches!(path, "/livez" | "/readyz")
}

/// Returns a bearer token (RFC 6750 §2.1), or the password that a browser has asked its user for (RFC 7617).
fn sent_token(headers: &HeaderMap) -> Option<Vec<u8>> {
    let (scheme, value) = headers.get(header::AUTHORIZATION)?.to_str().ok()?.split_once(' ')?;
    match scheme.to_ascii_lowercase().as_str() {
        "bearer" => Some(value.into()),
        "basic" => STANDARD.decode(value).ok()?.splitn(2, |byte| *byte == b':').nth(1).map(Vec::from),
        _ => None,
    }
}

/// Whether a request comes from a page of the host to which it is sent. A proxy may have removed TLS.
fn is_same_origin(headers: &HeaderMap) -> bool {
    let Some(host) = headers.get(header::HOST) else { return false };
    headers.get_all(header::ORIGIN).iter().map(header::HeaderValue::as_bytes).all(|origin| {
        origin.strip_prefix(b"http://").or_else(|| origin.strip_prefix(b"https://")) == Some(host.as_bytes())
    })
}

/// Middleware that accepts or refuses a request before its body is read.
pub(super) async fn control(
    State(access): State<Arc<Access>>,
    Extension(caller): Extension<Caller>,
    request: Request,
    next: Next,
) -> Response {
    match access.check(caller.transport, request.method(), request.uri().path(), request.headers()) {
        Ok(()) => {
            if !is_health_check(request.uri().path()) {
                caller.set_authenticated();
            }
            next.run(request).await
        }
        Err(why) => access.refuse(why, &request),
    }
}

#[cfg(test)]
mod tests {
    use axum::http::{HeaderName, HeaderValue};

    use super::*;

    const TOKEN: &str = "0123456789abcdef0123456789abcdef";

    fn access(token: Option<&str>) -> Access {
        Access::new(
            vec!["node-1.internal".to_owned()],
            token.map(|it| reading_token(it.as_bytes())).as_deref(),
        )
        .expect("randomness")
    }

    fn check(method: Method, headers: &[(HeaderName, &str)]) -> Result<(), Refusal> {
        let value = |text: &str| HeaderValue::from_str(text).expect("printable");
        let headers = headers.iter().map(|(name, text)| (name.clone(), value(text))).collect();
        access(Some(TOKEN)).check(Transport::Local, &method, "/cluster", &headers)
    }

    #[test]
    fn on_loopback_reading_needs_no_token_and_changing_does() {
        let host = (header::HOST, "10.0.0.1:4402");
        fn with(text: &str) -> (HeaderName, &str) {
            (header::AUTHORIZATION, text)
        }
        let right = format!("Bearer {TOKEN}");
        assert_eq!(check(Method::GET, std::slice::from_ref(&host)), Ok(()));
        assert_eq!(check(Method::POST, &[host.clone(), with(&right)]), Ok(()));
        let longer = format!("{right}0");
        for wrong in ["", "Bearer ", "Basic dGhyb25nOg==", &right[..right.len() - 1], &longer, TOKEN] {
            let said = check(Method::POST, &[host.clone(), with(wrong)]);
            assert_eq!(said, Err(Refusal::Token), "{wrong:?}");
        }
        for method in [Method::POST, Method::PUT, Method::DELETE, Method::OPTIONS] {
            assert_eq!(check(method, std::slice::from_ref(&host)), Err(Refusal::Token));
        }
        let closed = access(None);
        let headers = HeaderMap::from_iter([(header::AUTHORIZATION, HeaderValue::from_static("Bearer "))]);
        assert_eq!(closed.check(Transport::Local, &Method::POST, "/cluster", &headers), Err(Refusal::Token));
    }

    #[test]
    fn beyond_loopback_all_but_health_checks_need_tls_and_a_token() {
        let reading = reading_token(TOKEN.as_bytes());
        let password = format!("Basic {}", STANDARD.encode(format!("anyone:{reading}")));
        let operator = format!("Bearer {TOKEN}");
        for (transport, method, path, sent, expected) in [
            (Transport::Plain, Method::GET, "/readyz", "", Ok(())),
            (Transport::Plain, Method::GET, "/status", &operator, Err(Refusal::Plain)),
            (Transport::Plain, Method::POST, "/readyz", &operator, Err(Refusal::Plain)),
            (Transport::Tls, Method::GET, "/status", "", Err(Refusal::ReadingToken)),
            (Transport::Tls, Method::GET, "/status", &password, Ok(())),
            (Transport::Tls, Method::POST, "/drain", &password, Err(Refusal::Token)),
            (Transport::Tls, Method::POST, "/drain", &operator, Ok(())),
        ] {
            let headers = HeaderMap::from_iter([(header::AUTHORIZATION, sent.parse().expect("printable"))]);
            assert_eq!(
                access(Some(TOKEN)).check(transport, &method, path, &headers),
                expected,
                "{method} {path}"
            );
        }
    }

    #[test]
    fn foreign_web_pages_neither_read_nor_change() {
        let host = (header::HOST, "127.0.0.1:4402");
        let token = format!("Bearer {TOKEN}");
        for method in [Method::GET, Method::POST] {
            for origin in ["https://evil.example", "http://127.0.0.1:4400", "null"] {
                let headers = [host.clone(), (header::ORIGIN, origin), (header::AUTHORIZATION, &*token)];
                assert_eq!(check(method.clone(), &headers), Err(Refusal::Origin), "{origin}");
            }
            let headers = [(header::HOST, "evil.example:4402"), (header::AUTHORIZATION, &*token)];
            assert_eq!(check(method, &headers), Err(Refusal::Host));
        }
    }

    #[test]
    fn the_operations_page_may_only_read_and_only_under_a_known_name() {
        let token = format!("Bearer {TOKEN}");
        let from_page = |method, host: &str| {
            let origin = format!("http://{host}");
            check(method, &[(header::HOST, host), (header::ORIGIN, &origin), (header::AUTHORIZATION, &token)])
        };
        assert_eq!(from_page(Method::GET, "127.0.0.1:4402"), Ok(()));
        assert_eq!(from_page(Method::POST, "127.0.0.1:4402"), Err(Refusal::Origin));
        assert_eq!(from_page(Method::GET, "evil.example:4402"), Err(Refusal::Host));
    }

    #[test]
    fn addresses_and_configured_names_are_distinguished_from_other_names() {
        let is_ours = |host: &str| access(None).is_ours(host);
        for host in ["127.0.0.1", "127.0.0.1:4402", "[::1]:4402", "[::1]", "localhost", "LOCALHOST:1"] {
            assert!(is_ours(host), "{host}");
        }
        assert!(is_ours("node-1.internal:4402"), "Prometheus may know the machine by its name");
        for host in ["", "evil.example", "127.0.0.1.evil.example:80", "localhost.evil.example", "1", ":4402"]
        {
            assert!(!is_ours(host), "{host}");
        }
    }
}
