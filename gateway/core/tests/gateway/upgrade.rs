//! The HTTP upgrade (SPEC W-WS-1, RFC 6455 §4.2).

use std::time::Duration;

use throng_gateway_core::limits::DENIAL_REPORT_EVERY;
use throng_gateway_core::{Denial, GatewayConfig, Origins, Phase, Transport};

use crate::harness::{SHARDS, UPGRADE, World};

fn status_of(world: &mut World, request: &str) -> String {
    let key = world.connect(Transport::WebSocket);
    world.bytes(key, request.as_bytes());
    let http = world.clients[&key].http.clone().expect("an answer");
    let status = http.split("\r\n").next().expect("a line").trim_start_matches("HTTP/1.1 ").to_owned();
    let is_closing = world.gateway.phase(key) == Some(Phase::Closing);
    assert_eq!(is_closing, !status.starts_with("101"), "{status}");
    status
}

#[test]
fn the_upgrade_selects_the_subprotocol() {
    let mut world = World::new();
    let key = world.connect(Transport::WebSocket);
    // The request arrives byte by byte, as on a slow network.
    for byte in UPGRADE.bytes() {
        world.bytes(key, &[byte]);
    }
    let http = world.clients[&key].http.clone().expect("an answer");
    assert!(http.starts_with("HTTP/1.1 101 "), "{http}");
    assert!(http.contains("Sec-WebSocket-Protocol: throng.v1.bin\r\n"), "{http}");
    assert!(http.contains("Sec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=\r\n"), "RFC 6455 §1.3: {http}");
    assert_eq!(world.gateway.phase(key), Some(Phase::Hello));
}

#[test]
fn invalid_upgrades_get_the_right_status() {
    let world = &mut World::new();
    assert_eq!(status_of(world, &UPGRADE.replace("/v1/ws", "/v2/ws")), "404 Not Found");
    assert_eq!(status_of(world, &UPGRADE.replace("throng.v1.bin", "chat")), "400 Bad Request");
    assert_eq!(status_of(world, &UPGRADE.replace("Sec-WebSocket-Protocol", "X")), "400 Bad Request");
    assert_eq!(status_of(world, &UPGRADE.replace("dGhlIHNhbXBsZSBub25jZQ==", "short")), "400 Bad Request");
    assert_eq!(status_of(world, &UPGRADE.replace("13", "8")), "426 Upgrade Required");
    assert_eq!(status_of(world, "GET /chat HTTP/1.1\r\nHost: x\r\n\r\n"), "404 Not Found");
    assert_eq!(status_of(world, "GET /v1/ws?a=b HTTP/1.1\r\nHost: x\r\n\r\n"), "426 Upgrade Required");
    assert_eq!(status_of(world, &UPGRADE.replace("GET", "POST")), "405 Method Not Allowed");
    assert_eq!(status_of(world, "\x16\x03\x01"), "400 Bad Request");
    assert_eq!(status_of(world, UPGRADE), "101 Switching Protocols");
    assert_eq!(world.gateway.counters().denials.0.iter().sum::<u64>(), 9);
}

#[test]
fn a_refusal_is_explained_counted_and_logged_at_intervals() {
    let origins = Origins::Listed(Vec::new());
    let mut world = World::with(GatewayConfig { shards: SHARDS, origins, ..GatewayConfig::default() });
    let request = UPGRADE.replace("Host:", "Origin: https://chat.example\r\nHost:");
    for _ in 0..3 {
        let key = world.connect(Transport::WebSocket);
        world.bytes(key, request.as_bytes());
        let http = world.clients[&key].http.clone().expect("an answer");
        assert!(http.contains("\r\nContent-Type: text/plain\r\n"), "{http}");
    }
    assert_eq!(world.gateway.counters().denials.0[Denial::Origin as usize], 3);
    assert_eq!(world.denied, [(Denial::Origin, 0)]);
    world.pass(DENIAL_REPORT_EVERY);
    status_of(&mut world, &request);
    assert_eq!(world.denied, [(Denial::Origin, 0), (Denial::Origin, 2)]);
}

#[test]
fn health_checks_of_load_balancers_are_answered_and_not_counted_as_refusals() {
    let mut world = World::new();
    for request in [
        "GET /healthz HTTP/1.1\r\nHost: x\r\n\r\n",
        "GET /health?from=balancer HTTP/1.1\r\nHost: x\r\n\r\n",
        "HEAD / HTTP/1.1\r\nHost: x\r\n\r\n",
        "OPTIONS / HTTP/1.0\r\n\r\n",
    ] {
        assert_eq!(status_of(&mut world, request), "200 OK", "{request}");
    }
    assert_eq!((world.gateway.counters().denials.0.iter().sum::<u64>(), world.denied.len()), (0, 0));
}

#[test]
fn without_required_tls_only_health_checks_are_answered() {
    let mut world = World::new();
    for (request, status) in [("GET /healthz HTTP/1.0\r\n\r\n", "200 OK"), (UPGRADE, "400 Bad Request")] {
        let key = world.connect(Transport::WebSocket);
        world.gateway.handle_exposed(key);
        world.bytes(key, request.as_bytes());
        let http = world.clients[&key].http.clone().expect("an answer");
        assert!(http.starts_with(&format!("HTTP/1.1 {status}\r\n")), "{http}");
    }
    assert_eq!(world.denied, [(Denial::Plaintext, 0)]);
}

fn with_http() -> World {
    let config = GatewayConfig { shards: SHARDS, has_http: true, ..GatewayConfig::default() };
    World::with(config)
}

#[test]
fn requests_for_the_http_service_leave_with_all_their_bytes() {
    let mut world = with_http();
    let head = "POST /v1/login HTTP/1.1\r\nHost: x\r\nContent-Length: 12\r\n\r\n";
    let body = "{\"name\":\"a\"}";
    let key = world.connect(Transport::WebSocket);
    for byte in head.bytes() {
        world.bytes(key, &[byte]);
    }
    let key = world.connect(Transport::WebSocket);
    // Under TLS, one read may return several records before the driver carries out the outputs.
    for record in [head, &body[..5], &body[5..]] {
        world.gateway.handle_bytes(world.now, key, &mut record.as_bytes().to_vec());
    }
    world.pump();
    let received: Vec<_> = world.handed_over.iter().map(|(_, bytes)| bytes.as_slice()).collect();
    assert_eq!(received, [head.as_bytes(), [head, body].concat().as_bytes()]);
    assert_eq!(world.gateway.counters().handed_over, 2);
    assert_eq!((world.gateway.session_count(), world.gateway.partial_bytes()), (0, 0));
}

#[test]
fn with_an_http_service_the_gateway_keeps_the_websocket_and_health_checks() {
    let world = &mut with_http();
    assert_eq!(status_of(world, UPGRADE), "101 Switching Protocols");
    assert_eq!(status_of(world, "GET /v1/ws HTTP/1.1\r\nHost: x\r\n\r\n"), "426 Upgrade Required");
    assert_eq!(status_of(world, "GET /healthz HTTP/1.1\r\nHost: x\r\n\r\n"), "200 OK");
    assert_eq!(status_of(world, "GET /x HTTP/2\r\nHost: x\r\n\r\n"), "505 HTTP Version Not Supported");
    assert!(world.handed_over.is_empty());
    for request in ["GET / HTTP/1.0\r\n\r\n", &UPGRADE.replace("/v1/ws", "/v2/ws")] {
        let key = world.connect(Transport::WebSocket);
        world.bytes(key, request.as_bytes());
        assert_eq!(world.handed_over.pop().map(|(_, bytes)| bytes), Some(request.as_bytes().to_vec()));
    }
}

#[test]
fn a_login_without_tls_where_it_is_needed_is_refused() {
    let mut world = with_http();
    let key = world.connect(Transport::WebSocket);
    world.gateway.handle_exposed(key);
    world.bytes(key, b"POST /v1/login HTTP/1.1\r\nHost: x\r\n\r\n");
    assert_eq!((world.denied.len(), world.handed_over.len()), (1, 0));
    assert_eq!(world.denied[0].0, Denial::Plaintext);
}

#[test]
fn pages_of_the_http_service_may_connect() {
    let origins = Origins::Listed(Vec::new());
    for (has_http, host, status) in [
        (true, "localhost", "101 Switching Protocols"),
        (true, "localhost.evil", "403 Forbidden"),
        (false, "localhost", "403 Forbidden"),
    ] {
        let origins = origins.clone();
        let mut world =
            World::with(GatewayConfig { shards: SHARDS, has_http, origins, ..GatewayConfig::default() });
        let page = format!("Origin: https://{host}\r\nHost:");
        assert_eq!(status_of(&mut world, &UPGRADE.replace("Host:", &page)), status);
    }
}

#[test]
fn the_memory_of_a_long_head_is_freed_after_the_upgrade() {
    let mut world = World::new();
    let key = world.connect(Transport::WebSocket);
    let cookies = format!("Cookie: name=J\u{f6}rg; sso={}\r\nHost:", "x".repeat(20_000));
    let request = UPGRADE.replace("Host:", &cookies);
    for piece in request.as_bytes().chunks(1_000) {
        world.bytes(key, piece);
    }
    assert!(world.clients[&key].http.as_ref().is_some_and(|http| http.starts_with("HTTP/1.1 101 ")));
    assert_eq!(world.gateway.partial_bytes(), 0);
}

#[test]
fn pages_of_other_origins_are_refused_and_clients_without_one_are_not() {
    let origins = Origins::Listed(vec!["https://chat.example.com".to_owned()]);
    let mut world = World::with(GatewayConfig { shards: SHARDS, origins, ..GatewayConfig::default() });
    let with_origin = |origin: &str| UPGRADE.replace("Host:", &format!("Origin: {origin}\r\nHost:"));
    let allowed = |world: &mut World, origin: &str| status_of(world, &with_origin(origin)).starts_with("101");
    assert!(allowed(&mut world, "https://chat.example.com"));
    for origin in [
        "null",
        "https://chat.example.com:443",
        "http://chat.example.com",
        "https://CHAT.example.com",
        "https://chat.example.com.evil.org",
        "https://evilchat.example.com",
        "https://chat.example.com/",
        "https://xn--chat-example.com",
    ] {
        assert!(!allowed(&mut world, origin), "{origin}");
    }
    assert!(status_of(&mut world, UPGRADE).starts_with("101"));
}

#[test]
fn a_head_that_never_ends_has_a_deadline_and_a_limit() {
    let mut world = World::new();
    let slow = world.connect(Transport::WebSocket);
    for _ in 0..16 {
        world.bytes(slow, b"GET"); // a slowloris attack
        world.pass(Duration::from_secs(1));
    }
    assert!(world.clients[&slow].http.as_ref().is_some_and(|http| http.starts_with("HTTP/1.1 408 ")));
    world.pass(Duration::from_secs(3));
    assert_eq!(world.aborted, [slow]);
    let long = format!("GET /v1/ws HTTP/1.1\r\nHost: x\r\nA: {}", "b".repeat(33_000));
    assert_eq!(status_of(&mut world, &long), "431 Request Header Fields Too Large");
}
