//! The HTTP upgrade (RFC 6455 §4.2) at `/v1/ws` with subprotocol `throng.v1.bin` or `throng.v1.json`, health checks, and
//! requests for the HTTP service.

use bytes::{Bytes, BytesMut};
use throng_base::{Instant, Key};
use throng_wire::Code;
use throng_ws::handshake::{Rejection, Request, accept, parse_path, parse_request, reject, report_health};

use crate::gateway::Gateway;
use crate::session::{FLAG_EXPOSED, FLAG_FOR_HTTP, Transport};
use crate::{Denial, GatewayConfig, Output, Phase, is_foreign};

/// Path of the WebSocket endpoint.
pub const PATH: &str = "/v1/ws";

/// Name of the WebSocket subprotocol (SPEC W-WS-1).
pub const SUBPROTOCOL: &str = "throng.v1.bin";

/// Name of the subprotocol of the JSON form (SPEC W-JSON-1).
const SUBPROTOCOL_JSON: &str = "throng.v1.json";

/// Paths that load balancers request to check the port.
const HEALTH_PATHS: [&[u8]; 4] = [b"/health", b"/healthz", b"/livez", b"/readyz"];

/// A refused upgrade: the reason to count and log, and the HTTP response.
struct Refused<'a> {
    denial: Denial,
    rejection: Rejection,
    /// The value that was refused, for the log.
    detail: &'a str,
}

impl Gateway {
    /// Parses the head of the request. Returns the number of bytes used, or `None` while the head is incomplete. A
    /// refused request uses up all input. A request for the HTTP service uses up nothing.
    pub(crate) fn upgrade(&mut self, now: Instant, key: Key, input: &[u8]) -> Option<usize> {
        let is_exposed = self.sessions.get(key).is_some_and(|session| session.has(FLAG_EXPOSED));
        if self.config.has_http && !is_exposed && is_for_http(&self.config, input) {
            self.hand_over(key);
            return None;
        }
        let parsed = match parse_request(input) {
            Ok(None) => return None,
            Ok(Some(_)) if is_exposed => {
                self.handle_denial(now, key, Denial::Plaintext, "");
                return Some(input.len());
            }
            Ok(Some(parsed)) => match self.check_client(now, key, &parsed.request) {
                Ok(()) => self.check_room(&parsed.request).map(|()| parsed),
                Err(refused) => Err(refused),
            },
            Err(rejection) if is_health_check(rejection, input) => {
                self.report_health(now, key, input);
                return Some(input.len());
            }
            // The request may be a login in plaintext.
            Err(_) if is_exposed && self.config.has_http => {
                self.handle_denial(now, key, Denial::Plaintext, "");
                return Some(input.len());
            }
            Err(rejection) => Err(Refused::of(rejection, input)),
        };
        match parsed {
            Ok(parsed) => {
                let deadline = self.clock.deadline(now, self.config.auth_timeout);
                let (subprotocol, transport) = match parsed.request.offers(SUBPROTOCOL) {
                    true => (SUBPROTOCOL, Transport::WebSocket),
                    false => (SUBPROTOCOL_JSON, Transport::Json),
                };
                if let Some(session) = self.sessions.get_mut(key) {
                    session.phase = Phase::Hello;
                    session.transport = transport;
                    // The timer is set for the earlier deadline. When it fires, it is set again.
                    session.deadline = deadline;
                }
                let mut response = BytesMut::with_capacity(192);
                accept(&mut response, &parsed.request.key(), Some(subprotocol));
                self.push(now, key, response.freeze());
                Some(parsed.consumed)
            }
            Err(Refused { denial, rejection, detail }) => {
                self.note_denial(now, denial, self.admission.peer(key.index), detail);
                self.close_http(now, key, self.refer(rejected(rejection, input)));
                Some(input.len())
            }
        }
    }

    fn hand_over(&mut self, key: Key) {
        let peer = self.admission.peer(key.index);
        let (Some(session), Some(peer)) = (self.sessions.get_mut(key), peer) else { return };
        if session.raise(FLAG_FOR_HTTP) {
            self.counters.handed_over += 1;
            self.outputs.push_back(Output::HandOver { session: key, peer });
        }
    }

    /// Takes everything that was received on a connection for the HTTP service ([`Output::HandOver`]). Returns `None` if
    /// the connection has been closed in the meantime.
    pub fn take_request(&mut self, session: Key) -> Option<Vec<u8>> {
        let session = self.sessions.get_mut(session).filter(|session| session.phase == Phase::Upgrade)?;
        let received = core::mem::take(&mut session.tail.as_mut()?.raw);
        self.strangers_partial -= received.len();
        Some(received)
    }

    /// Marks a session whose bytes arrive without TLS although TLS is required. It only gets answers to health checks.
    pub fn handle_exposed(&mut self, session: Key) {
        if let Some(session) = self.sessions.get_mut(session) {
            session.raise(FLAG_EXPOSED);
        }
    }

    /// Takes the client's address from the headers of a proxy and checks the limits for it.
    fn check_client<'a>(&mut self, now: Instant, key: Key, request: &Request<'_>) -> Result<(), Refused<'a>> {
        let Some(proxy) = self.admission.unnamed(key.index) else { return Ok(()) };
        let client = self.config.proxies.client(proxy, request.forwarded_for());
        self.identify(now, key, client).map_err(|denial| {
            let is_own_fault = matches!(denial, Denial::AddressRate | Denial::AddressCrowded);
            let rejection = if is_own_fault { Rejection::TooManyRequests } else { Rejection::Unavailable };
            Refused { denial, rejection: rejection(denial.sentence()), detail: "" }
        })
    }

    /// Checks the request, and then whether this gateway begins sessions at present.
    fn check_room<'a>(&mut self, request: &Request<'a>) -> Result<(), Refused<'a>> {
        check(&self.config, request, |origin| self.is_gateway_origin(origin))?;
        self.note_host(request.host(), request.forwarded_for().next().is_some());
        self.obstacle().map_or(Ok(()), |denial| {
            Err(Refused { denial, rejection: Rejection::Unavailable(denial.sentence()), detail: "" })
        })
    }

    fn report_health(&mut self, now: Instant, key: Key, input: &[u8]) {
        let trouble = (!self.is_accepting(now)).then(|| self.obstacle().unwrap_or(Denial::NoRoom).sentence());
        let mut response = BytesMut::with_capacity(256);
        report_health(&mut response, trouble);
        self.close_http(now, key, without_body(response, input));
    }
}

/// Checks whether a well-formed upgrade request may become a session.
fn check<'a>(
    config: &GatewayConfig,
    request: &Request<'a>,
    is_of_gateway: impl Fn(&str) -> bool,
) -> Result<(), Refused<'a>> {
    let origin = request.origin();
    let (denial, rejection, detail): (_, fn(&'static str) -> Rejection, _) = if request.path() != PATH {
        (Denial::Path, Rejection::NotFound, request.path())
    } else if config.is_local && is_foreign(request.host(), request.forwarded_for().next().is_some()) {
        (Denial::Foreign, Rejection::Forbidden, request.host())
    } else if !is_allowed(config, origin, request.host(), is_of_gateway) {
        (Denial::Origin, Rejection::Forbidden, origin.unwrap_or_default())
    } else if !request.offers(SUBPROTOCOL) && !request.offers(SUBPROTOCOL_JSON) {
        (Denial::Subprotocol, Rejection::BadRequest, "")
    } else {
        return Ok(());
    };
    Err(Refused { denial, rejection: rejection(denial.sentence()), detail })
}

/// Returns whether a request for `host` may come from this origin: a listed one, the HTTP service on this port, or another
/// gateway. Pages of other origins must not use a browser's session (RFC 6455 §10.2).
pub(crate) fn is_allowed(
    config: &GatewayConfig,
    origin: Option<&str>,
    host: &str,
    is_of_gateway: impl Fn(&str) -> bool,
) -> bool {
    let page = origin.and_then(|origin| Some(origin.split_once("://")?.1));
    config.origins.allow(origin.map(str::as_bytes))
        || (config.has_http && page.is_some_and(|page| page.eq_ignore_ascii_case(host)))
        || origin.is_some_and(is_of_gateway)
}

/// Returns whether this is a complete request for anything but the WebSocket and health checks.
fn is_for_http(config: &GatewayConfig, input: &[u8]) -> bool {
    parse_path(input).is_ok_and(|path| path.is_some_and(|path| !is_gateway_path(path, config.has_websocket)))
}

/// Whether a gateway loop answers requests for this path. The HTTP service answers all others.
pub fn is_gateway_path(path: &str, has_websocket: bool) -> bool {
    (has_websocket && path == PATH) || HEALTH_PATHS.contains(&path.as_bytes())
}

impl<'a> Refused<'a> {
    /// Classifies a request that is not a WebSocket upgrade.
    fn of(rejection: Rejection, input: &'a [u8]) -> Self {
        let denial = match rejection {
            Rejection::UpgradeRequired if path_of(input) != PATH.as_bytes() => {
                let denial = Denial::Path;
                let rejection = Rejection::NotFound(Denial::Path.sentence());
                return Self {
                    denial,
                    rejection,
                    detail: str::from_utf8(path_of(input)).unwrap_or_default(),
                };
            }
            Rejection::UpgradeRequired | Rejection::MethodNotAllowed => Denial::NotWebSocket,
            Rejection::HeadTooLarge => Denial::HeadTooLarge,
            Rejection::HttpVersion => Denial::HttpVersion,
            Rejection::BadRequest(_)
            | Rejection::Forbidden(_)
            | Rejection::NotFound(_)
            | Rejection::TooManyRequests(_)
            | Rejection::Unavailable(_) => Denial::Http,
        };
        Self { denial, rejection, detail: rejection.sentence() }
    }
}

/// Returns whether this is a load balancer's health check. Not all of them use HTTP/1.1.
fn is_health_check(rejection: Rejection, input: &[u8]) -> bool {
    let is_request = matches!(
        rejection,
        Rejection::UpgradeRequired | Rejection::MethodNotAllowed | Rejection::HttpVersion
    );
    let is_read = [&b"GET "[..], b"HEAD ", b"OPTIONS "].iter().any(|method| input.starts_with(method));
    let path = path_of(input);
    // `/` is the default of most load balancers.
    is_request && is_read && (path == b"/" || HEALTH_PATHS.contains(&path))
}

/// Returns the target of a request line, without the query.
fn path_of(input: &[u8]) -> &[u8] {
    let target = input.split(|&byte| byte == b' ').nth(1).unwrap_or_default();
    target.split(|&byte| byte == b'?').next().unwrap_or_default()
}

/// Returns the HTTP response for a connection that is closed before the upgrade.
pub(crate) fn refusal_of(code: Code, reason: &'static str) -> Bytes {
    if code == Code::HANDSHAKE_TIMEOUT {
        let response = b"HTTP/1.1 408 Request Timeout\r\nConnection: close\r\nContent-Length: 0\r\n\r\n";
        return Bytes::from_static(response);
    }
    let rejection = match code {
        Code::GOING_AWAY => Rejection::Unavailable("The server is shutting down; connect to another one."),
        Code::OVERLOADED => Rejection::Unavailable(Denial::NoRoom.sentence()),
        _ if reason.is_empty() => Rejection::BadRequest(Denial::Http.sentence()),
        _ => Rejection::BadRequest(reason),
    };
    rejected(rejection, b"")
}

fn rejected(rejection: Rejection, request: &[u8]) -> Bytes {
    let mut response = BytesMut::with_capacity(384);
    reject(&mut response, rejection);
    without_body(response, request)
}

/// Removes the body from a response to HEAD (RFC 9110 §9.3.2).
fn without_body(mut response: BytesMut, request: &[u8]) -> Bytes {
    let end = response.windows(4).position(|four| four == b"\r\n\r\n");
    if let Some(end) = end.filter(|_| request.starts_with(b"HEAD ")) {
        response.truncate(end + 4);
    }
    response.freeze()
}
