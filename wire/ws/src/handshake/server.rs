//! The server's side of the handshake (RFC 6455 §4.2).

use bytes::BufMut;

use super::Key;
use super::head::{Head, HeadError};

/// A parsed upgrade request.
#[derive(Debug)]
pub struct Parsed<'a> {
    /// Length of the head in bytes. Frames follow it.
    pub consumed: usize,
    pub request: Request<'a>,
}

/// A well-formed request to upgrade to WebSocket, version 13.
#[derive(Clone, Copy, Debug)]
pub struct Request<'a> {
    head: Head<'a>,
    path: &'a str,
    key: Key,
}

impl<'a> Request<'a> {
    /// Returns the path, without the query.
    pub fn path(&self) -> &'a str {
        self.path.split_once('?').map_or(self.path, |(path, _)| path)
    }

    /// Returns the Host header. It is never empty, because a request without it is refused.
    pub fn host(&self) -> &'a str {
        self.head.value("host").ok().flatten().unwrap_or_default()
    }

    /// Returns the Origin header. Browsers always send it, other clients rarely do (§10.2).
    pub fn origin(&self) -> Option<&'a str> {
        self.head.value("origin").ok().flatten()
    }

    /// Returns the addresses in `X-Forwarded-For`. Each proxy appends one, so the last comes from the nearest proxy.
    /// Clients may forge the first ones.
    pub fn forwarded_for(&self) -> impl Iterator<Item = &'a str> + use<'a> {
        self.head.elements("x-forwarded-for")
    }

    /// Returns the key that the response has to answer.
    pub fn key(&self) -> Key {
        self.key
    }

    /// Returns the subprotocols that the client offers, in its order of preference.
    pub fn protocols(&self) -> impl Iterator<Item = &'a str> + use<'a> {
        self.head.elements("sec-websocket-protocol")
    }

    /// Returns whether the client offers this subprotocol. Names are case-sensitive.
    pub fn offers(&self, protocol: &str) -> bool {
        self.protocols().any(|offer| offer == protocol)
    }
}

/// The reason why a request does not get status 101. Variants with a sentence include it in the response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rejection {
    /// 400: the request is not HTTP, or a field that the handshake needs is missing, repeated or wrong.
    BadRequest(&'static str),
    /// 403: the origin is not allowed (the caller's decision).
    Forbidden(&'static str),
    /// 404: there is no such path (the caller's decision).
    NotFound(&'static str),
    /// 405: the method is not GET.
    MethodNotAllowed,
    /// 426: well-formed HTTP that does not request WebSocket, or requests a version other than 13 (§4.2.2).
    UpgradeRequired,
    /// 429: the client connects too often (the caller's decision).
    TooManyRequests(&'static str),
    /// 431: the head has too many bytes or fields.
    HeadTooLarge,
    /// 503: there is no room for another session (the caller's decision).
    Unavailable(&'static str),
    /// 505: the request is not HTTP/1.1.
    HttpVersion,
}

impl From<HeadError> for Rejection {
    fn from(error: HeadError) -> Self {
        match error {
            HeadError::TooLarge => Self::HeadTooLarge,
            HeadError::Malformed => Self::BadRequest("This is not a well-formed HTTP/1.1 request."),
            HeadError::Repeated => {
                Self::BadRequest("A header that must occur once is repeated, or is not text.")
            }
        }
    }
}

impl Rejection {
    /// Returns the HTTP status.
    pub fn status(self) -> u16 {
        match self {
            Self::BadRequest(_) => 400,
            Self::Forbidden(_) => 403,
            Self::NotFound(_) => 404,
            Self::MethodNotAllowed => 405,
            Self::UpgradeRequired => 426,
            Self::TooManyRequests(_) => 429,
            Self::HeadTooLarge => 431,
            Self::Unavailable(_) => 503,
            Self::HttpVersion => 505,
        }
    }

    /// Returns one sentence for the client's developer.
    pub fn sentence(self) -> &'static str {
        match self {
            Self::BadRequest(sentence)
            | Self::Forbidden(sentence)
            | Self::NotFound(sentence)
            | Self::TooManyRequests(sentence)
            | Self::Unavailable(sentence) => sentence,
            Self::MethodNotAllowed => "A WebSocket handshake must use GET.",
            Self::UpgradeRequired => {
                "WebSocket version 13 is served here: send Upgrade: websocket, Connection: Upgrade and \
                 Sec-WebSocket-Version: 13. A reverse proxy must forward them."
            }
            Self::HeadTooLarge => "The request has more than 32 KiB or 128 lines of headers.",
            Self::HttpVersion => "WebSocket needs HTTP/1.1. In nginx: proxy_http_version 1.1;",
        }
    }

    fn phrase(self) -> &'static str {
        match self {
            Self::BadRequest(_) => "Bad Request",
            Self::Forbidden(_) => "Forbidden",
            Self::NotFound(_) => "Not Found",
            Self::MethodNotAllowed => "Method Not Allowed",
            Self::UpgradeRequired => "Upgrade Required",
            Self::TooManyRequests(_) => "Too Many Requests",
            Self::HeadTooLarge => "Request Header Fields Too Large",
            Self::Unavailable(_) => "Service Unavailable",
            Self::HttpVersion => "HTTP Version Not Supported",
        }
    }

    /// Returns the header fields that the status requires (RFC 9110 §15.5.6, §15.5.22; RFC 6455 §4.4).
    fn fields(self) -> &'static str {
        match self {
            Self::MethodNotAllowed => "Allow: GET\r\n",
            Self::UpgradeRequired => "Upgrade: websocket\r\nSec-WebSocket-Version: 13\r\n",
            _ => "",
        }
    }
}

/// Parses a request; returns `None` if it is incomplete. In that case, parse again with the same bytes followed by
/// more. At most [`crate::limits::HEAD_MAX`] bytes have to be kept.
///
/// # Errors
/// The request is not a WebSocket upgrade according to RFC 6455 §4.2.1: answer with [`reject`] and close the
/// connection. Offered extensions are ignored, as §9.1 allows.
pub fn parse_request(input: &[u8]) -> Result<Option<Parsed<'_>>, Rejection> {
    let Some(head) = Head::parse(input)? else { return Ok(None) };
    let path = parse_start(head.start)?;
    if head.value("host")?.is_none_or(str::is_empty) {
        return Err(Rejection::BadRequest("The Host header is missing."));
    }
    if has_body(&head)? {
        return Err(Rejection::BadRequest("A WebSocket handshake must not have a body."));
    }
    if !head.has_element("upgrade", "websocket") || !head.has_element("connection", "upgrade") {
        return Err(Rejection::UpgradeRequired);
    }
    match head.value("sec-websocket-version")? {
        None => return Err(Rejection::BadRequest("Sec-WebSocket-Version is missing.")),
        Some("13") => {}
        Some(_) => return Err(Rejection::UpgradeRequired),
    }
    let key = head.value("sec-websocket-key")?.and_then(Key::parse).ok_or(NO_KEY)?;
    head.value("origin")?; // refuse repeated origins, which are a sign of an attack
    Ok(Some(Parsed { consumed: head.len, request: Request { head, path, key } }))
}

/// Returns the path of a well-formed request with any method, without the query; `None` if the head is incomplete. For a
/// port that also serves plain HTTP.
///
/// # Errors
/// The request is not HTTP/1.0 or HTTP/1.1.
pub fn parse_path(input: &[u8]) -> Result<Option<&str>, Rejection> {
    let Some(head) = Head::parse(input)? else { return Ok(None) };
    let mut words = head.start.split(' ');
    let (Some(_), Some(target), Some("HTTP/1.0" | "HTTP/1.1"), None) =
        (words.next(), words.next(), words.next(), words.next())
    else {
        return Err(NO_START);
    };
    let target = path_of(target).ok_or(NO_START)?;
    Ok(Some(target.split_once('?').map_or(target, |(path, _)| path)))
}

const NO_KEY: Rejection = Rejection::BadRequest("Sec-WebSocket-Key is missing or is not 16 bytes in base64.");

const NO_START: Rejection = Rejection::BadRequest("The request line is not METHOD TARGET HTTP/1.1.");

/// Parses method, target and version, and returns the path.
fn parse_start(line: &str) -> Result<&str, Rejection> {
    let mut words = line.split(' ');
    let (Some(method), Some(target), Some(version), None) =
        (words.next(), words.next(), words.next(), words.next())
    else {
        return Err(NO_START);
    };
    match version {
        "HTTP/1.1" => {}
        other if other.starts_with("HTTP/") => return Err(Rejection::HttpVersion),
        _ => return Err(NO_START),
    }
    if method != "GET" {
        return Err(Rejection::MethodNotAllowed);
    }
    path_of(target).ok_or(NO_START)
}

/// Returns the path of a target in origin form or, as some proxies send it, in absolute form (RFC 9112 §3.2.2).
fn path_of(target: &str) -> Option<&str> {
    if target.starts_with('/') {
        return Some(target);
    }
    let (scheme, rest) = target.split_once("://")?;
    let is_http = ["http", "https", "ws", "wss"].iter().any(|known| scheme.eq_ignore_ascii_case(known));
    is_http.then(|| rest.find('/').map_or("/", |path| &rest[path..]))
}

/// Returns whether the request has a body. It would be parsed as frames, which allows request smuggling.
fn has_body(head: &Head<'_>) -> Result<bool, HeadError> {
    let announced = head.value("content-length")?.is_some_and(|length| length != "0");
    Ok(announced || head.values("transfer-encoding").next().is_some())
}

/// Appends the response with status 101. `protocol` must be one that the client offers.
pub fn accept(out: &mut impl BufMut, key: &Key, protocol: Option<&str>) {
    out.put_slice(b"HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n");
    out.put_slice(b"Sec-WebSocket-Accept: ");
    out.put_slice(&key.accept());
    if let Some(protocol) = protocol {
        out.put_slice(b"\r\nSec-WebSocket-Protocol: ");
        out.put_slice(protocol.as_bytes());
    }
    out.put_slice(b"\r\n\r\n");
}

/// Appends a response with another status and the rejection's sentence as its body. The connection has to be closed
/// after it.
pub fn reject(out: &mut impl BufMut, rejection: Rejection) {
    respond(out, rejection.status(), rejection.phrase(), rejection.fields(), rejection.sentence());
}

/// Appends the response to a health check: 200, or 503 with the reason why no clients are accepted.
pub fn report_health(out: &mut impl BufMut, trouble: Option<&str>) {
    match trouble {
        None => respond(out, 200, "OK", "", "ok"),
        Some(sentence) => respond(out, 503, "Service Unavailable", "", sentence),
    }
}

fn respond(out: &mut impl BufMut, status: u16, phrase: &str, fields: &str, sentence: &str) {
    let status = decimal(status.into());
    let length = decimal(sentence.len() + 1);
    let parts = ["HTTP/1.1 ", text(&status), " ", phrase, "\r\n", fields];
    let rest = [
        "Connection: close\r\nContent-Type: text/plain\r\nContent-Length: ",
        text(&length).trim_start_matches('0'),
        "\r\n\r\n",
    ];
    for part in parts.into_iter().chain(rest).chain([sentence, "\n"]) {
        out.put_slice(part.as_bytes());
    }
}

/// Formats a status or the length of a sentence with three digits.
fn decimal(number: usize) -> [u8; 3] {
    assert!(number < 1_000, "sentences are short");
    [100, 10, 1].map(|unit| b'0' + (number / unit % 10) as u8)
}

fn text(digits: &[u8; 3]) -> &str {
    core::str::from_utf8(digits).expect("digits are ASCII")
}
