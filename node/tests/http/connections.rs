//! How many HTTP connections a node holds, and how they become WebSockets.

use std::fs;
use std::io::{Read, Write};
use std::net::TcpStream;
use std::path::Path;
use std::process::Command;

use throng_wire::frame::{Auth, Frame, Hello};

use super::{connect, connect_tls};
use crate::channels::Person;
use crate::logins::probe::UPGRADE;
use crate::rig::{self, Node};

/// Its answer has no body.
const REQUEST: &str = "HEAD /v1/me HTTP/1.1\r\nHost: x\r\n\r\n";

/// Sends a request and returns the status of the next answer, whose head it reads.
fn status(stream: &mut (impl Read + Write), request: impl AsRef<[u8]>) -> String {
    stream.write_all(request.as_ref()).expect("sent");
    let mut head = Vec::new();
    let mut byte = [0];
    while !head.ends_with(b"\r\n\r\n") {
        stream.read_exact(&mut byte).expect("a complete head");
        head.push(byte[0]);
    }
    String::from_utf8_lossy(&head[9..12]).into_owned()
}

/// Sends a request, then the upgrade, and waits for WELCOME.
fn open_session_after_a_request(mut stream: impl Read + Write, token: &str, is_pipelined: bool) {
    let (first, second) = if is_pipelined { (UPGRADE, "") } else { ("", UPGRADE) };
    assert_eq!(status(&mut stream, format!("{REQUEST}{first}")), "401");
    assert_eq!(status(&mut stream, second), "101");
    let hello = Frame::Hello(Hello { version_min: 1, version_max: 1, client: "test" });
    let auth = Frame::Auth(Auth { token: token.as_bytes(), ticket: b"", is_invisible: false });
    let frames = [hello.encoded(), auth.encoded()].concat();
    // A binary message, masked with zeros.
    let head = [&[0x82, 0x80 | 126][..], &(frames.len() as u16).to_be_bytes(), &[0; 4]].concat();
    stream.write_all(&[head, frames].concat()).expect("sent");
    let mut head = [0; 2];
    stream.read_exact(&mut head).expect("a message");
    let mut message = vec![0; head[1].into()];
    stream.read_exact(&mut message).expect("a short one");
    let (length, _) = message.split_at(1 << (message[0] >> 6));
    assert!(matches!(Frame::decode(&message[length.len()..]), Ok(Some(Frame::Welcome(_)))), "{message:?}");
}

fn start(dir: &Path, settings: &str) -> Node {
    let file = dir.join("throng.toml");
    fs::write(&file, settings).expect("written");
    Node::start(&dir.join("data"), &["--config", crate::path(&file)])
}

#[test]
fn a_connection_that_has_carried_requests_becomes_a_websocket() {
    for backend in ["epoll", "auto"] {
        let dir = tempfile::tempdir().expect("a directory");
        let node = Node::start(dir.path(), &["--backend", backend]);
        let token = Person::log_in(&node, "alice").token;
        for is_pipelined in [false, true] {
            open_session_after_a_request(connect(&node), &token, is_pipelined);
            open_session_after_a_request(connect_tls(&node, dir.path()), &token, is_pipelined);
        }
    }
}

#[test]
fn an_upgrade_on_a_connection_that_a_proxy_reuses_has_the_limits_of_its_client() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = start(dir.path(), "[proxies]\nforwarded_for = ['127.0.0.1']\n");
    let upgrade = |fields: &str| {
        let mut stream = connect(&node);
        assert_eq!(status(&mut stream, REQUEST), "401");
        (status(&mut stream, UPGRADE.replace("Host: x", &format!("Host: x\r\n{fields}"))), stream)
    };
    // One address may have 20 sessions without a token.
    let held: Vec<_> = (0..20).map(|_| upgrade("X-Forwarded-For: 192.0.2.1")).collect();
    assert!(held.iter().all(|(status, _)| status == "101"), "{held:?}");
    assert_eq!(upgrade("X-Forwarded-For: 192.0.2.1").0, "429");
    assert_eq!(upgrade("X-Forwarded-For: 192.0.2.2").0, "101");
    assert_eq!(upgrade("Origin: https://chat.example").0, "403");
}

#[test]
fn an_upgrade_on_a_used_connection_needs_no_second_proxy_header() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = start(dir.path(), "[proxies]\nproxy_protocol = ['127.0.0.1']\n");
    for source in [[192, 0, 2, 1], [127, 0, 0, 1]] {
        let header =
            [&b"\r\n\r\n\0\r\nQUIT\n\x21\x11\0\x0c"[..], &source, &[192, 0, 2, 9, 0, 1, 0, 2]].concat();
        let mut stream = connect(&node);
        assert_eq!(status(&mut stream, [&header, REQUEST.as_bytes()].concat()), "401");
        assert_eq!(status(&mut stream, UPGRADE), "101");
    }
}

/// Starts a node whose sessions need descriptors.
fn with_descriptors(dir: &Path, limit: u32) -> Node {
    throng_runtime::raise_nofile_limit();
    let data = dir.join("data");
    let file = dir.join("throng.toml");
    fs::write(&file, "backend = 'epoll'\n[limits]\nhttp_idle_ms = 240000\nhandshake_ms = 60000\n")
        .expect("written");
    let serve = rig::serve(&data);
    let mut command = Command::new("/bin/sh");
    command
        .args(["-c", &format!("ulimit -n {limit}; exec \"$0\" \"$@\"")])
        .arg(serve.get_program())
        .args(serve.get_args());
    command.arg("--config").arg(&file);
    Node::spawn(command, &data, dir)
}

#[test]
fn clients_leave_the_last_descriptors_to_the_node() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = with_descriptors(dir.path(), 800);
    let _held: Vec<_> = (0..800).map(|_| connect(&node)).collect();
    let refused =
        || node.metric(r#"throng_clients_refused_total{reason="no_descriptor"}"#).expect("it still answers");
    rig::wait("the last ones are refused", || (refused() >= 192).then_some(()));
    // 128 are spared in any process, and 64 more for the files of the state. The node may be using a few of them.
    let open = fs::read_dir(format!("/proc/{}/fd", node.pid())).expect("it runs").count();
    assert!(open < 800 - 160, "{open}");
}

#[test]
fn the_limit_on_descriptors_decides_how_many_connections_stay_open() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = with_descriptors(dir.path(), 3_424);
    let hold = |_| {
        let mut stream = connect(&node);
        assert_eq!(status(&mut stream, REQUEST), "401");
        stream
    };
    // Half of the descriptors that are not reserved, and one more.
    let mut held: Vec<TcpStream> = (0..=1_200).map(hold).collect();
    assert_eq!(held[0].read(&mut [0]).ok(), Some(0), "the oldest is closed");
    assert_eq!(status(&mut held[1], REQUEST), "401");
    node.send("alice", "bob", "sessions still have room");
}

#[test]
fn one_connection_carries_a_thousand_requests() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &["--shards=1"]);
    let mut stream = connect(&node);
    (0..1_000).for_each(|_| assert_eq!(status(&mut stream, "HEAD / HTTP/1.1\r\nHost: x\r\n\r\n"), "200"));
}
