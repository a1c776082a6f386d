//! The operator's webhook, which reaches providers other than Web Push.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::path::Path;
use std::sync::mpsc;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use ring::hmac;
use serde_json::{Value, json};

use super::{SETTINGS, send, start_with};
use crate::channels::Person;
use crate::rig::{Node, PATIENCE, serve, wait};

const SECRET: &str = "a secret of enough bytes";

/// A request: the headers in lower case, and the body.
type Received = (Vec<String>, String);

/// Answers requests with these statuses, one connection each, and passes them on.
fn listen(statuses: &'static [u16]) -> (String, mpsc::Receiver<Received>) {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).expect("a port");
    let url = format!("http://{}/push", listener.local_addr().expect("bound"));
    let (requests, received) = mpsc::channel();
    std::thread::spawn(move || {
        for status in statuses {
            let (stream, _) = listener.accept().expect("a connection");
            let request = answer(stream, *status);
            if requests.send(request).is_err() {
                return; // the test has ended
            }
        }
    });
    (url, received)
}

fn read_head(stream: &mut impl BufRead) -> Vec<String> {
    stream.lines().map(|line| line.expect("a line")).take_while(|line| !line.is_empty()).collect()
}

fn answer(stream: TcpStream, status: u16) -> Received {
    let mut stream = BufReader::new(stream);
    let head = read_head(&mut stream);
    let length = field(&head, "content-length").parse().expect("a number");
    let mut body = vec![0; length];
    stream.read_exact(&mut body).expect("the whole body");
    let answer = format!("HTTP/1.1 {status} x\r\nContent-Length: 0\r\nConnection: close\r\n\r\n");
    stream.get_mut().write_all(answer.as_bytes()).expect("sent");
    (head, String::from_utf8(body).expect("text"))
}

fn field<'a>(head: &'a [String], name: &str) -> &'a str {
    let fields = head.iter().filter_map(|line| line.split_once(": "));
    let value = fields.into_iter().find(|(known, _)| known.eq_ignore_ascii_case(name));
    value.unwrap_or_else(|| panic!("no {name} in {head:?}")).1
}

/// Verifies a request as Standard Webhooks describes it.
fn is_signed(head: &[String], body: &str, key: &[u8]) -> bool {
    let signed = format!("{}.{}.{body}", field(head, "webhook-id"), field(head, "webhook-timestamp"));
    let tag = hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, key), signed.as_bytes());
    let expected = format!("v1,{}", STANDARD.encode(tag));
    field(head, "webhook-signature").split(' ').any(|signature| signature == expected)
}

fn start_with_webhook(dir: &Path, url: &str, secret: &str) -> Node {
    let webhook = format!("[push]\nwebhook = \"{url}\"\nwebhook_secret = \"{secret}\"\n");
    start_with(dir, &SETTINGS.replace("[push]\n", &webhook))
}

#[test]
fn the_headline_names_a_webhook_that_refuses_every_notification() {
    let (url, _received) = listen(&[401; 3]);
    let dir = tempfile::tempdir().expect("a directory");
    let node = start_with_webhook(dir.path(), &url, SECRET);
    let [mut alice, others @ ..] = ["alice", "bob", "carol", "dave"].map(|name| Person::log_in(&node, name));
    for mut other in others {
        assert_eq!(other.ask("PUT", "/v1/devices/self/push", Some(&json!({"token": other.id}))).0, 204);
        let channel = alice.open(&other);
        send(&mut alice, &channel, "hello");
    }
    node.await_headline("Push notifications fail");
}

#[test]
fn a_webhook_reaches_other_providers() {
    let (url, received) = listen(&[404, 406, 204]);
    let dir = tempfile::tempdir().expect("a directory");
    let node = start_with_webhook(dir.path(), &url, SECRET);
    let [mut alice, mut bob] = ["alice", "bob"].map(|name| Person::log_in(&node, name));
    let token = json!({"token": "apns:740f4707"});
    assert_eq!(bob.ask("PUT", "/v1/devices/self/push", Some(&token)).0, 204);
    let channel = alice.open(&bob);
    let seq = send(&mut alice, &channel, "hello");
    // The first attempts fail: a proxy has no webhook behind it, then the provider asks to wait. All have the same id.
    let [first, second, third] = [(); 3].map(|()| received.recv_timeout(PATIENCE).expect("a request"));
    let id = |request: &Received| field(&request.0, "webhook-id").to_owned();
    assert_eq!([id(&first), id(&second)], [id(&third), id(&third)]);
    let (head, body) = third;
    assert!(is_signed(&head, &body, SECRET.as_bytes()));
    let body: Value = serde_json::from_str(&body).expect("JSON");
    assert_eq!((&body["token"], &body["seq"]), (&json!("apns:740f4707"), &json!(seq)));
}

#[test]
fn a_secret_in_the_form_of_standard_webhooks_verifies_decoded_and_as_text() {
    let (url, received) = listen(&[204]);
    let dir = tempfile::tempdir().expect("a directory");
    let key = [0xfb; 32];
    let secret = format!("whsec_{}", STANDARD.encode(key));
    let node = start_with_webhook(dir.path(), &url, &secret);
    let [mut alice, mut bob] = ["alice", "bob"].map(|name| Person::log_in(&node, name));
    assert_eq!(bob.ask("PUT", "/v1/devices/self/push", Some(&json!({"token": "phone"}))).0, 204);
    let channel = alice.open(&bob);
    send(&mut alice, &channel, "hello");
    let (head, body) = received.recv_timeout(PATIENCE).expect("a request");
    assert!(is_signed(&head, &body, &key));
    assert!(is_signed(&head, &body, secret.as_bytes()));
}

#[test]
fn requests_go_through_the_proxy_and_failures_are_logged() {
    let proxy = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).expect("a port");
    let via = format!("http://ann:secret@{}", proxy.local_addr().expect("bound"));
    let (requests, received) = mpsc::channel();
    std::thread::spawn(move || {
        let mut stream = BufReader::new(proxy.accept().expect("a connection").0);
        let head = read_head(&mut stream);
        stream.get_mut().write_all(b"HTTP/1.1 200 OK\r\n\r\n").expect("sent");
        let mut record_type = [0];
        stream.read_exact(&mut record_type).expect("bytes in the tunnel");
        requests.send((head, record_type))
    });
    let dir = tempfile::tempdir().expect("a directory");
    let file = dir.path().join("throng.toml");
    let data = dir.path().join("data");
    let webhook = format!("[push]\nwebhook = \"https://127.0.0.9:1/push\"\nwebhook_secret = \"{SECRET}\"\n");
    std::fs::write(&file, SETTINGS.replace("[push]\n", &webhook)).expect("written");
    let mut command = serve(&data);
    command.arg("--config").arg(&file).env("HTTPS_PROXY", via).env("NO_PROXY", "");
    let node = Node::spawn(command, &data, &dir.path().join("scratch"));
    let [mut alice, mut bob] = ["alice", "bob"].map(|name| Person::log_in(&node, name));
    assert_eq!(bob.ask("PUT", "/v1/devices/self/push", Some(&json!({"token": "phone"}))).0, 204);
    let channel = alice.open(&bob);
    send(&mut alice, &channel, "hello");
    let (head, record_type) = received.recv_timeout(PATIENCE).expect("a request");
    assert_eq!(head[0], "CONNECT 127.0.0.9:1 HTTP/1.1");
    assert_eq!(field(&head, "proxy-authorization"), format!("Basic {}", STANDARD.encode("ann:secret")));
    assert_eq!(record_type, [22], "a TLS handshake");
    let line = "cannot send a push notification to the webhook";
    wait("the failure is logged", || {
        std::fs::read_to_string(dir.path().join("scratch/log")).ok()?.find(line)
    });
}

#[test]
fn requests_for_push_are_no_failures_if_it_is_turned_off() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = start_with(dir.path(), "[push]\nenabled = false\n");
    (0..10).for_each(|_| assert_eq!(crate::rig::get(&node.websocket(), "/v1/push").status, 503));
    assert_eq!(node.metric(r#"throng_component_healthy{component="http"}"#).ok(), Some(1));
}
