//! Tests of each rule of the opening handshake (RFC 6455 §4), and of both sides together.

use throng_ws::handshake::{
    Key, Rejection, RequestOptions, ResponseError, accept, parse_request, parse_response, reject, request,
};

const EXAMPLE: &str = "GET /chat HTTP/1.1\r\nHost: server.example.com\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n\
    Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nOrigin: http://example.com\r\n\
    Sec-WebSocket-Protocol: chat, superchat\r\nSec-WebSocket-Version: 13\r\n\r\n";

/// Returns the example with one line replaced, or removed if `replacement` is empty. If no line starts like this, the
/// replacement is added.
fn with(line_start: &str, replacement: &str) -> String {
    let mut lines = vec![];
    let mut replaced = false;
    for line in EXAMPLE.trim_end().split("\r\n") {
        if line.starts_with(line_start) {
            replaced = true;
            lines.extend((!replacement.is_empty()).then_some(replacement));
        } else {
            lines.push(line);
        }
    }
    if !replaced {
        lines.push(replacement);
    }
    lines.join("\r\n") + "\r\n\r\n"
}

fn rejection(text: &str) -> Option<Rejection> {
    parse_request(text.as_bytes()).err()
}

fn status(text: &str) -> Option<u16> {
    rejection(text).map(Rejection::status)
}

#[test]
fn the_example_of_section_1_2() {
    let input = [EXAMPLE.as_bytes(), b"\x81\x85"].concat();
    let parsed = parse_request(&input).expect("legal").expect("whole");
    let request = parsed.request;
    assert_eq!(parsed.consumed, EXAMPLE.len());
    assert_eq!((request.path(), request.host()), ("/chat", "server.example.com"));
    assert_eq!(request.origin(), Some("http://example.com"));
    assert_eq!(request.protocols().collect::<Vec<_>>(), ["chat", "superchat"]);
    assert!(request.offers("chat") && !request.offers("Chat"));
    let mut out = vec![];
    accept(&mut out, &request.key(), Some("chat"));
    let answer = "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n\
        Sec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=\r\nSec-WebSocket-Protocol: chat\r\n\r\n";
    assert_eq!(String::from_utf8(out).as_deref(), Ok(answer));
}

#[test]
fn a_request_is_complete_at_its_empty_line_and_not_before() {
    for cut in 0..EXAMPLE.len() {
        assert!(matches!(parse_request(&EXAMPLE.as_bytes()[..cut]), Ok(None)), "{cut}");
    }
}

#[test]
fn tolerated_variants() {
    for text in [
        with("Connection", "connection: keep-alive, UPGRADE"),
        with("Upgrade", "Upgrade: h2c, WebSocket"),
        with("Origin", ""),
        with("Sec-WebSocket-Protocol", ""),
        with(
            "Sec-WebSocket-Extensions",
            "Sec-WebSocket-Extensions: permessage-deflate; client_max_window_bits",
        ),
        with("Content-Length", "Content-Length: 0"),
        with("GET", "GET /v1/ws?token=x HTTP/1.1"),
        with("GET", "GET http://chat.example/v1/ws HTTP/1.1"),
        with("X", &format!("Cookie: session={}", "x".repeat(31 * 1024))),
        with("X", &"X: y\r\n".repeat(100)[..100 * 6 - 2]),
    ] {
        assert_eq!(rejection(&text), None, "{text}");
    }
}

#[test]
fn a_cookie_with_a_letter_of_latin_1_is_legal() {
    let [before, after] = ["GET /chat HTTP/1.1\r\nCookie: name=J", &EXAMPLE["GET /chat HTTP/1.1".len()..]];
    let request = [before.as_bytes(), b"\xf6rg", after.as_bytes()].concat();
    assert!(parse_request(&request).is_ok_and(|parsed| parsed.is_some()));
}

#[test]
fn the_addresses_that_proxies_add_keep_their_order() {
    let text = with("X", "X-Forwarded-For: 192.0.2.1, 2001:db8::1\r\nx-forwarded-for: 10.0.0.1");
    let parsed = parse_request(text.as_bytes()).expect("legal").expect("complete");
    let addresses: Vec<_> = parsed.request.forwarded_for().collect();
    assert_eq!(addresses, ["192.0.2.1", "2001:db8::1", "10.0.0.1"]);
}

#[test]
fn rejected_requests() {
    for (text, expected) in [
        (with("GET", "POST /chat HTTP/1.1"), 405),
        (with("GET", "GET /chat HTTP/1.0"), 505),
        (with("GET", "GET /chat HTTP/2"), 505),
        (with("GET", "GET /chat"), 400),
        (with("GET", "GET  /chat HTTP/1.1"), 400),
        (with("GET", "GET ftp://a/chat HTTP/1.1"), 400),
        (with("Host", ""), 400),
        (with("Host", "Host: "), 400),
        (with("Host", "Host: a\r\nHost: b"), 400),
        (with("Upgrade", ""), 426),
        (with("Upgrade", "Upgrade: h2c"), 426),
        (with("Connection", "Connection: keep-alive"), 426),
        (with("Sec-WebSocket-Version", "Sec-WebSocket-Version: 8"), 426),
        (with("Sec-WebSocket-Version", ""), 400),
        (with("Sec-WebSocket-Key", ""), 400),
        (with("Sec-WebSocket-Key", "Sec-WebSocket-Key: c2hvcnQ="), 400),
        (with("X", "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ=="), 400),
        (with("X", "Origin: http://two.example"), 400),
        (with("X", "Content-Length: 5"), 400),
        (with("X", "Transfer-Encoding: chunked"), 400),
        (with("X", &format!("X: {}", "x".repeat(32 * 1024))), 431),
        (with("X", &"X: y\r\n".repeat(125)[..125 * 6 - 2]), 431),
    ] {
        assert_eq!(status(&text), Some(expected), "{text}");
    }
}

#[test]
fn rejections_are_http_with_a_sentence() {
    let mut out = vec![];
    reject(&mut out, Rejection::UpgradeRequired);
    let sentence = Rejection::UpgradeRequired.sentence();
    let answer = format!(
        "HTTP/1.1 426 Upgrade Required\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\nConnection: close\r\n\
         Content-Type: text/plain\r\nContent-Length: {}\r\n\r\n{sentence}\n",
        sentence.len() + 1
    );
    assert_eq!(String::from_utf8(out), Ok(answer));
}

#[test]
fn client_and_server_agree() {
    let key = Key::from_nonce([9; 16]);
    let protocols = ["throng.v1.bin", "other"];
    let mut bytes = vec![];
    let options =
        RequestOptions { host: "localhost:4400", path: "/v1/ws", protocols: &protocols, origin: None };
    request(&mut bytes, &key, &options);
    let parsed = parse_request(&bytes).expect("legal").expect("whole");
    assert_eq!((parsed.consumed, parsed.request.path()), (bytes.len(), "/v1/ws"));
    assert!(parsed.request.offers("throng.v1.bin"));
    let mut answer = vec![];
    accept(&mut answer, &parsed.request.key(), Some("throng.v1.bin"));
    let whole = answer.len();
    for cut in 0..whole {
        assert_eq!(parse_response(&answer[..cut], &key, &protocols), Ok(None));
    }
    answer.extend_from_slice(b"\x82\x00");
    let response = parse_response(&answer, &key, &protocols).expect("legal").expect("whole");
    assert_eq!((response.consumed, response.protocol), (whole, Some("throng.v1.bin")));
}

#[test]
fn answers_a_client_refuses() {
    use ResponseError::*;
    let key = Key::from_nonce([9; 16]);
    let mut good = vec![];
    accept(&mut good, &key, Some("a"));
    let good = String::from_utf8(good).expect("ASCII");
    let result = |text: &str| parse_response(text.as_bytes(), &key, &["a"]).map(|_| ());
    assert_eq!(result(&good), Ok(()));
    assert_eq!(result(&good.replace("101", "503")), Err(Status(503)));
    assert_eq!(result(&good.replace("HTTP/1.1", "HTTP/1.0")), Err(Malformed));
    assert_eq!(result(&good.replace("Accept: ", "Accept: x")), Err(NotWebSocket));
    assert_eq!(result(&good.replace("websocket", "h2c")), Err(NotWebSocket));
    assert_eq!(result(&good.replace("Connection: Upgrade\r\n", "")), Err(NotWebSocket));
    assert_eq!(result(&good.replace("Protocol: a", "Protocol: b")), Err(NotOffered));
    let extended = good.replace("\r\n\r\n", "\r\nSec-WebSocket-Extensions: permessage-deflate\r\n\r\n");
    assert_eq!(result(&extended), Err(NotOffered));
}
