//! An authority that refuses with a rate limit, and speaks only TLS 1.2.

use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;
use std::sync::Arc;
use std::{fs, thread};

use rustls::pki_types::PrivatePkcs8KeyDer;
use rustls::{ServerConfig, ServerConnection, StreamOwned};

use super::{log_line, start};

const PROBLEM: &str = r#"{"type": "urn:ietf:params:acme:error:rateLimited", "status": 429}"#;

/// Answers one request, and returns its port and its certificate.
fn refuse_once(retry_after: &'static str) -> (u16, String) {
    let identity = rcgen::generate_simple_self_signed(["127.0.0.1".to_owned()]).expect("a certificate");
    let key = PrivatePkcs8KeyDer::from(identity.signing_key.serialize_der());
    let config = ServerConfig::builder_with_provider(Arc::new(throng_runtime::tls::provider()))
        .with_protocol_versions(&[&rustls::version::TLS12])
        .expect("ring has it")
        .with_no_client_auth()
        .with_single_cert(vec![identity.cert.der().clone()], key.into())
        .expect("they match");
    let listener = TcpListener::bind("127.0.0.1:0").expect("bound");
    let port = listener.local_addr().expect("bound").port();
    thread::spawn(move || {
        let (socket, _) = listener.accept().expect("the node connects");
        let mut stream = StreamOwned::new(ServerConnection::new(Arc::new(config)).expect("valid"), socket);
        BufReader::new(&mut stream).lines().map_while(Result::ok).find(String::is_empty).expect("a request");
        let head = format!("Content-Type: application/problem+json\r\nContent-Length: {}", PROBLEM.len());
        write!(
            stream,
            "HTTP/1.1 429 Too Many Requests\r\nRetry-After: {retry_after}\r\n{head}\r\n\r\n{PROBLEM}"
        )
        .and_then(|()| stream.flush())
        .expect("sent");
    });
    (port, identity.cert.pem())
}

#[test]
fn the_next_order_waits_as_long_as_a_rate_limit_asks_but_at_most_two_days() {
    for (retry_after, pause) in
        [("10800", "is in 10800 s"), ("Fri, 01 Jan 2100 00:00:00 GMT", "is in 172800 s")]
    {
        let dir = tempfile::tempdir().expect("a directory");
        let (port, certificate) = refuse_once(retry_after);
        let roots = dir.path().join("roots.pem");
        fs::write(&roots, certificate).expect("written");
        let settings = format!("[acme]\ndirectory = 'https://127.0.0.1:{port}/dir'\nroots = {roots:?}\n");
        let _node = start(dir.path(), "node", &settings, &["--domain", "chat.example", "--shards", "1"]);
        let line = log_line(dir.path(), "node", "no certificate for chat.example");
        assert!(line.ends_with(pause), "{line}");
    }
}
