//! A node behind a reverse proxy: limits per client address, and the answers to refused clients.

use std::fs;
use std::io::{Read, Write};
use std::net::TcpStream;

use throng_rig::http::Client;

use crate::rig::{Node, serve, wait};

/// Sends an upgrade request for a client, as a proxy does, and reads the start of the answer.
fn upgrade(node: &Node, client: &str, fields: &str) -> (TcpStream, String) {
    let mut stream = TcpStream::connect(node.websocket()).expect("it listens");
    write!(
        stream,
        "GET /v1/ws HTTP/1.1\r\nHost: chat\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n\
         Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\
         Sec-WebSocket-Protocol: throng.v1.bin\r\nX-Forwarded-For: {client}\r\n{fields}\r\n"
    )
    .expect("sent");
    let mut answer = vec![0; 1024];
    let bytes = stream.read(&mut answer).expect("an answer");
    (stream, String::from_utf8_lossy(&answer[..bytes]).into_owned())
}

#[test]
fn behind_a_proxy_limits_apply_to_each_client_and_refusals_are_explained() {
    let dir = tempfile::tempdir().expect("a directory");
    let settings = dir.path().join("c.toml");
    let data = dir.path().join("data");
    let scratch = dir.path().join("scratch");
    fs::write(&settings, "[proxies]\nforwarded_for = [\"127.0.0.1\"]\n").expect("written");
    let mut command = serve(&data);
    command.arg("--config").arg(&settings);
    let node = Node::spawn(command, &data, &scratch);

    // One address may have 20 sessions without a token. The first header value is forged by the client.
    let held: Vec<_> = (0..20).map(|n| upgrade(&node, &format!("198.51.100.{n}, 192.0.2.1"), "")).collect();
    assert!(held.iter().all(|(_, answer)| answer.starts_with("HTTP/1.1 101 ")), "{held:?}");
    let (_, answer) = upgrade(&node, "198.51.100.99, 192.0.2.1", "");
    assert!(answer.starts_with("HTTP/1.1 429 ") && answer.contains("from this address"), "{answer}");
    assert!(upgrade(&node, "192.0.2.2", "").1.starts_with("HTTP/1.1 101 "), "another client");

    let (_, answer) = upgrade(&node, "192.0.2.3", "Origin: https://chat.example\r\n");
    assert!(answer.starts_with("HTTP/1.1 403 ") && answer.contains("limits.origins"), "{answer}");
    let log = fs::read_to_string(scratch.join("log")).expect("a log");
    let line = log.lines().find(|line| line.contains("limits.origins")).expect("a line for the operator");
    assert!(line.contains("https://chat.example") && line.contains("192.0.2.3"), "{line}");
    for reason in ["address_crowded", "origin"] {
        let counted = format!("throng_clients_refused_total{{reason=\"{reason}\"}} 1\n");
        wait("the refusal is counted", || node.metrics().contains(&counted).then_some(()));
    }
}

#[test]
fn a_node_on_loopback_refuses_what_comes_from_elsewhere_unless_it_is_strict() {
    let dir = tempfile::tempdir().expect("a directory");
    let get = |address: String, path: &str, token: &str, header: (&str, &str)| {
        Client::new(address).send("GET", path, token, &[header], "").expect("an answer")
    };
    let forwarding =
        [("X-Forwarded-For", "192.0.2.1"), ("Forwarded", "for=192.0.2.1"), ("X-Real-IP", "192.0.2.1")];
    let foreign = [&forwarding[..], &[("Host", "chat.example")]].concat();
    let node = Node::start(dir.path(), &["--shards=1"]);
    for header in &foreign {
        let answer = get(node.websocket(), "/", "", *header);
        assert!(answer.status == 403 && answer.body.contains("[proxies]"), "{header:?}: {}", answer.body);
        assert_eq!(get(node.websocket(), "/readyz", "", *header).status, 200);
    }
    assert_eq!(get(node.websocket(), "/", "", ("Host", "localhost:1")).status, 200);
    let (_, answer) = upgrade(&node, "192.0.2.1", "");
    assert!(answer.starts_with("HTTP/1.1 403 ") && answer.contains("[proxies]"), "{answer}");
    for header in forwarding {
        let statuses = ["", &node.token()].map(|token| get(node.ops(), "/status", token, header).status);
        assert_eq!(statuses, [401, 200], "{header:?}");
    }
    node.kill();

    let mut command = serve(dir.path());
    command.env("THRONG_LIMITS__PROFILE", "strict");
    let scratch = tempfile::tempdir().expect("a directory");
    let node = Node::spawn(command, dir.path(), scratch.path());
    for header in foreign {
        assert_eq!(get(node.websocket(), "/", "", header).status, 200, "{header:?}");
    }
}
