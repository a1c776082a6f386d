//! The client's side of the handshake (RFC 6455 §4.1).

use bytes::BufMut;

use super::Key;
use super::head::Head;

/// The contents of an upgrade request.
#[derive(Clone, Copy, Debug)]
pub struct RequestOptions<'a> {
    /// Host, with the port unless it is the scheme's default.
    pub host: &'a str,
    /// Path and query, starting with a slash.
    pub path: &'a str,
    /// Subprotocols, in order of preference.
    pub protocols: &'a [&'a str],
    /// The origin, for clients that act on behalf of a browser.
    pub origin: Option<&'a str>,
}

/// A response that accepts the upgrade.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Response<'a> {
    /// Length of the head in bytes. Frames follow it.
    pub consumed: usize,
    /// The subprotocol that the server selected.
    pub protocol: Option<&'a str>,
}

/// The reason why the upgrade failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ResponseError {
    /// The response is not HTTP/1.1, or is too large.
    #[error("the answer is not HTTP/1.1")]
    Malformed,
    /// The status is not 101.
    #[error("the server answered with HTTP status {0}")]
    Status(u16),
    /// Upgrade, Connection or Sec-WebSocket-Accept is missing or wrong.
    #[error("the answer does not accept the WebSocket handshake")]
    NotWebSocket,
    /// The server selected an extension or a subprotocol that was not offered.
    #[error("the server chose something that was not offered")]
    NotOffered,
}

/// Appends the request. The strings in `options` must come from the configuration, not from peers.
///
/// # Panics
/// If one of them contains a control character, which could inject another header field.
pub fn request(out: &mut impl BufMut, key: &Key, options: &RequestOptions<'_>) {
    let texts = [options.host, options.path, options.origin.unwrap_or_default()];
    assert!(texts.iter().chain(options.protocols).all(|text| !text.contains(|c: char| c.is_ascii_control())));
    assert!(options.path.starts_with('/') && !options.path.contains(' '), "a request line has two spaces");
    for part in ["GET ", options.path, " HTTP/1.1\r\nHost: ", options.host] {
        out.put_slice(part.as_bytes());
    }
    out.put_slice(
        b"\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: ",
    );
    out.put_slice(key.as_str().as_bytes());
    for (i, protocol) in options.protocols.iter().enumerate() {
        out.put_slice(if i == 0 { b"\r\nSec-WebSocket-Protocol: " } else { b", " });
        out.put_slice(protocol.as_bytes());
    }
    if let Some(origin) = options.origin {
        out.put_slice(b"\r\nOrigin: ");
        out.put_slice(origin.as_bytes());
    }
    out.put_slice(b"\r\n\r\n");
}

/// Parses the response to a request with this key and these subprotocols; returns `None` if it is incomplete.
///
/// # Errors
/// The connection cannot become a WebSocket and has to be closed.
pub fn parse_response<'a>(
    input: &'a [u8],
    key: &Key,
    protocols: &[&str],
) -> Result<Option<Response<'a>>, ResponseError> {
    let Some(head) = Head::parse(input).map_err(|_| ResponseError::Malformed)? else { return Ok(None) };
    match parse_status(head.start).ok_or(ResponseError::Malformed)? {
        101 => {}
        status => return Err(ResponseError::Status(status)),
    }
    let accepts =
        head.value("sec-websocket-accept").is_ok_and(|value| value.map(str::as_bytes) == Some(&key.accept()));
    if !accepts || !head.has_element("upgrade", "websocket") || !head.has_element("connection", "upgrade") {
        return Err(ResponseError::NotWebSocket);
    }
    let protocol = head.value("sec-websocket-protocol").map_err(|_| ResponseError::NotOffered)?;
    let offered = protocol.is_none_or(|protocol| protocols.contains(&protocol));
    if !offered || head.values("sec-websocket-extensions").next().is_some() {
        return Err(ResponseError::NotOffered);
    }
    Ok(Some(Response { consumed: head.len, protocol }))
}

/// Parses a line such as `HTTP/1.1 101 Switching Protocols`. The phrase may be missing.
fn parse_status(line: &str) -> Option<u16> {
    let rest = line.strip_prefix("HTTP/1.1 ")?;
    let digits = rest.split(' ').next()?;
    let is_status = digits.len() == 3 && digits.bytes().all(|digit| digit.is_ascii_digit());
    if is_status { digits.parse().ok() } else { None }
}
