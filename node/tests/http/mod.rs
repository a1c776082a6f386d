//! Accounts and the chat app on the client port of a real node, next to WebSocket sessions.

mod connections;
mod first_screen;
mod servers;
mod tokens;

use std::fs;
use std::io::{Read, Write};
use std::net::TcpStream;
use std::path::Path;
use std::sync::Arc;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, ServerName};
use rustls::{ClientConfig, ClientConnection, RootCertStore, StreamOwned};
use serde_json::{Value, json};
use throng_rig::http;

use crate::rig::{self, Node, PATIENCE, serve};

/// Sends a request and returns the status and the body.
pub(crate) fn ask(node: &Node, method: &str, path: &str, token: &str, body: Option<&Value>) -> (u16, String) {
    let response = http::Client::new(node.websocket()).ask(method, path, token, body).expect("an answer");
    (response.status, response.body)
}

/// Sends a GET request over a stream, which may use TLS, and returns the head and the body of the answer.
fn get_over(mut stream: impl Read + Write, host: &str, path: &str, token: &str) -> (String, String) {
    let head = format!("GET {path} HTTP/1.1\r\nHost: {host}\r\nConnection: close");
    write!(stream, "{head}\r\nAuthorization: Bearer {token}\r\n\r\n").expect("sent");
    let answer = std::io::read_to_string(stream).expect("text until the end");
    let (head, body) = answer.split_once("\r\n\r\n").expect("a complete head");
    (format!("{head}\r\n"), body.to_owned())
}

fn connect(node: &Node) -> TcpStream {
    let stream = TcpStream::connect(node.websocket()).expect("it listens");
    stream.set_read_timeout(Some(PATIENCE)).expect("a socket");
    stream
}

/// Connects with TLS and trusts the node's development certificate.
fn connect_tls(node: &Node, data: &Path) -> StreamOwned<ClientConnection, TcpStream> {
    let mut roots = RootCertStore::empty();
    let certificate =
        CertificateDer::from_pem_file(data.join("keys/dev-cert.pem")).expect("the node made it");
    roots.add(certificate).expect("a certificate");
    let config = ClientConfig::builder_with_provider(Arc::new(throng_runtime::tls::provider()))
        .with_protocol_versions(&[&rustls::version::TLS13])
        .expect("ring has it")
        .with_root_certificates(roots)
        .with_no_client_auth();
    let name = ServerName::try_from("localhost").expect("a name");
    let session = ClientConnection::new(Arc::new(config), name).expect("a valid configuration");
    StreamOwned::new(session, connect(node))
}

#[test]
fn people_sign_up_and_chat_on_one_port_on_every_back_end() {
    for backend in ["epoll", "auto"] {
        let dir = tempfile::tempdir().expect("a directory");
        let node = Node::start(dir.path(), &["--backend", backend]);
        let new = json!({"name": "alice", "password": "correct horse battery staple"});
        let (status, body) = ask(&node, "POST", "/v1/accounts", "", Some(&new));
        assert_eq!(status, 201, "{body}");
        let login: Value = serde_json::from_str(&body).expect("JSON");
        let token = login["access_token"].as_str().expect("a token");

        // The same port, with TLS. A longer body arrives in several records.
        let (head, body) = get_over(connect_tls(&node, dir.path()), "x", "/v1/me", token);
        assert!(head.starts_with("HTTP/1.1 200 "), "{head}");
        assert_eq!(serde_json::from_str::<Value>(&body).expect("JSON"), login["profile"]);
        let (head, body) = get_over(connect_tls(&node, dir.path()), "x", "/v1/openapi.json", "");
        assert!(head.starts_with("HTTP/1.1 200 "), "{head}");
        assert!(body.contains("/v1/accounts") && body.trim_end().ends_with('}'));

        // The token opens a session.
        let said = rig::run(node.command("send", "alice", "bob").args(["--token", token, "hello"]));
        assert_eq!((said.code, said.stdout.starts_with("stored as #")), (Some(0), true), "{}", said.stderr);

        let (status, _) = ask(&node, "GET", "/v1/me", &format!("{token}x"), None);
        assert_eq!(status, 401);
        let (status, page) = ask(&node, "GET", "/", "", None);
        assert!(status == 200 && page.contains("<html"), "{page}");
        assert_eq!(ask(&node, "GET", "/healthz", "", None), (200, "ok\n".to_owned()));
        // A load balancer may check on a connection from its pool.
        let mut pooled = http::Client::new(node.websocket());
        for path in ["/", "/healthz", "/", "/readyz"] {
            assert_eq!(pooled.ask("GET", path, "", None).expect("an answer").status, 200, "{path}");
        }
        assert_eq!(node.terminate(), Some(0));
    }
}

#[test]
fn answers_over_tls_tell_browsers_to_keep_using_it() {
    fn has_hsts(stream: impl Read + Write, host: &str) -> bool {
        get_over(stream, host, "/v1/me", "").0.contains("\r\nstrict-transport-security: max-age=31536000\r\n")
    }
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    assert!(has_hsts(connect_tls(&node, dir.path()), "chat.example"));
    assert!(!has_hsts(connect_tls(&node, dir.path()), "localhost:4400"));
    assert!(!has_hsts(connect(&node), "chat.example"));
}

#[test]
fn operators_set_how_long_a_connection_may_be_idle() {
    let dir = tempfile::tempdir().expect("a directory");
    let start = |name: &str, idle_ms: u32| {
        let data = dir.path().join(name);
        let settings = dir.path().join(format!("{name}.toml"));
        fs::write(&settings, format!("[limits]\nhttp_idle_ms = {idle_ms}\n")).expect("written");
        let mut command = serve(&data);
        command.arg("--config").arg(&settings);
        Node::spawn(command, &data, &dir.path().join(format!("{name} log")))
    };
    let request = |stream: &mut TcpStream| {
        write!(stream, "GET /v1/openapi.json HTTP/1.1\r\nHost: x\r\n\r\n").expect("sent");
    };
    let [patient, hasty] = [start("patient", 240_000), start("hasty", 200)];
    let [mut kept, mut closed] = [&patient, &hasty].map(connect);
    request(&mut kept);
    request(&mut closed);
    let mut answer = String::new();
    closed.read_to_string(&mut answer).expect("the node closes the connection");
    assert!(answer.starts_with("HTTP/1.1 200") && answer.matches("HTTP/1.1").count() == 1, "{answer}");
    // By now the other connection has been idle as well.
    write!(kept, "GET / HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n").expect("sent");
    let mut answers = String::new();
    kept.read_to_string(&mut answers).expect("two answers");
    assert_eq!(answers.matches("HTTP/1.1 200").count(), 2, "{answers}");
}

/// Nothing that a stranger sends can look like a line of the log.
#[test]
fn requests_cannot_add_lines_to_the_log() {
    let dir = tempfile::tempdir().expect("a directory");
    let data = dir.path().join("data");
    let scratch = dir.path().join("scratch");
    let node = Node::spawn(serve(&data), &data, &scratch);
    let forged = "x\n2026-01-01T00:00:00Z ERROR forged\u{1b}[31m";
    let claims =
        json!({"alg": "EdDSA", "kid": forged, "iss": forged, "sub": forged, "aud": forged, "exp": 1});
    let part = URL_SAFE_NO_PAD.encode(claims.to_string());
    let token = format!("{part}.{part}.{part}");
    assert_eq!(ask(&node, "GET", "/v1/me", &token, None).0, 401);
    let said = rig::run(node.command("send", "alice", "bob").args(["--token", &token, "hello"]));
    assert_ne!(said.code, Some(0));
    let names = json!({"name": forged, "password": forged, "device_name": forged});
    assert_eq!(ask(&node, "POST", "/v1/login", "", Some(&names)).0, 401);
    assert_eq!(ask(&node, "GET", "/v1/users?name=%0aERROR%20forged", &token, None).0, 401);
    assert_eq!(node.terminate(), Some(0));
    let log = fs::read_to_string(scratch.join("log")).expect("the node wrote it");
    assert!(log.lines().all(|line| !line.starts_with("2026-01-01") && !line.contains('\u{1b}')), "{log}");
}

/// SPEC W-TEN-1. The user of the other tenant has the same id, because issuer and subject are the same.
#[test]
fn profiles_are_visible_only_in_their_own_tenant() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    let new = json!({"name": "alice", "password": "correct horse battery staple"});
    let (_, body) = ask(&node, "POST", "/v1/accounts", "", Some(&new));
    let login: Value = serde_json::from_str(&body).expect("JSON");
    let own = login["access_token"].as_str().expect("a token");
    let claims = URL_SAFE_NO_PAD.decode(own.split('.').nth(1).expect("three parts")).expect("base64");
    let claims: Value = serde_json::from_slice(&claims).expect("JSON");
    let text = |name: &str| claims[name].as_str().expect("a text").to_owned();
    let foreign = rig::throng(&[
        "token",
        "--user",
        &text("sub"),
        "--device",
        &text("dev"),
        "--tenant",
        "7",
        "--data-dir",
        dir.path().to_str().expect("a plain name"),
    ]);
    let ids = format!("/v1/users?ids={}", login["profile"]["id"].as_str().expect("an id"));
    for path in ["/v1/me", "/v1/users?name=alice", &ids, "/v1/me/devices"] {
        assert_eq!(ask(&node, "GET", path, own, None).0, 200, "{path}");
        let (status, body) = ask(&node, "GET", path, foreign.stdout.trim(), None);
        assert!(status == 403 && !body.contains("alice"), "{path}: {status} {body}");
    }
    // The token itself is valid: the user of the other tenant has no channels yet.
    let (status, body) = ask(&node, "GET", "/v1/channels", foreign.stdout.trim(), None);
    assert!(status == 200 && body.contains("\"channels\":[]"), "{status} {body}");
}

#[test]
fn a_node_of_a_cluster_asks_for_a_shared_database_and_the_service_can_be_turned_off() {
    let dir = tempfile::tempdir().expect("a directory");
    let data = dir.path().join("data");
    let scratch = dir.path().join("s");
    let settings = dir.path().join("c.toml");
    let login = json!({"name": "alice", "password": "correct horse battery staple"});

    let own = rig::own_address();
    let mut command = rig::serve_with(&dir.path().join("one"), &[("--peer-listen", &own)]);
    command.args(["--peers", &format!("1={own},2={}", rig::own_address())]);
    command.args(["--cluster-id", "00112233445566778899aabbccddeeff"]);
    let node = Node::spawn(command, &dir.path().join("one"), &scratch);
    let (status, body) = ask(&node, "POST", "/v1/login", "", Some(&login));
    assert!(status == 503 && body.contains("accounts.database"), "{status} {body}");
    drop(node);

    fs::write(&settings, "[accounts]\nenabled = false\n").expect("written");
    let mut command = serve(&data);
    command.arg("--config").arg(&settings);
    let node = Node::spawn(command, &data, &scratch);
    assert_eq!(ask(&node, "GET", "/v1/me", "", None).0, 404, "as from a gateway alone");
    assert!(!data.join("accounts.sqlite").exists());
}
