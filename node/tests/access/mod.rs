//! Access control at the operations port of a real node.

use std::io::{Read, Write};
use std::net::TcpStream;

use crate::rig::{self, Node, throng};
use crate::{assert_refused, path};

fn answer(node: &Node, headers: &[&str]) -> String {
    let mut answer = String::new();
    let mut stream = rig::post_raw(&node.ops(), "/drain", headers, r#"{"endpoints":[]}"#);
    stream.read_to_string(&mut answer).expect("text");
    answer
}

fn is_draining(node: &Node) -> bool {
    rig::status(&node.ops()).and_then(|status| status["is_draining"].as_bool()).expect("it answers")
}

#[test]
fn draining_requires_the_nodes_token_and_web_pages_are_always_refused() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(&dir.path().join("throng-data"), &[]);
    let right = node.authorization();
    for (headers, status, word) in [
        (&[][..], "401", "keys/ops.token"),
        (&["Authorization: Bearer 0123456789abcdef0123456789abcdef"], "401", "keys/ops.token"),
        (&["Origin: https://evil.example", &right], "403", "web pages"),
        (&["Host: evil.example", &right], "421", "Host header"),
    ] {
        let answer = answer(&node, headers);
        assert!(answer.starts_with(&format!("HTTP/1.1 {status} ")) && answer.contains(word), "{answer}");
    }
    assert!(!is_draining(&node), "nothing was changed");
    let refused = &rig::status(&node.ops()).expect("status needs no token")["refused_requests"];
    assert_eq!((&refused["token"], &refused["origin"], &refused["host"]), (&2.into(), &1.into(), &1.into()));

    let wrong = ["verify", "--ops", &node.ops(), "--ops-token", "0123456789abcdef0123456789abcdef"];
    assert_refused(&throng(&wrong), 2, &["does not accept this operator token"]);

    let elsewhere = tempfile::tempdir().expect("a directory");
    let said = throng(&["drain", "--ops", &node.ops(), "--data-dir", path(elsewhere.path())]);
    assert_refused(&said, 1, &["ops.token does not exist", "--data-dir"]);
    // A command finds the token in the default data directory, and never sends it to another cluster.
    let drain =
        |node: &Node| rig::run(rig::program().args(["drain", "--ops", &node.ops()]).current_dir(dir.path()));
    let stranger = Node::start(&dir.path().join("other-data"), &[]);
    assert_refused(&drain(&stranger), 1, &["belongs to cluster", "--data-dir"]);
    assert_eq!(rig::status(&stranger.ops()).expect("it answers")["refused_requests"]["token"], 0);
    let said = drain(&node);
    assert_eq!(said.code, Some(0), "{}", said.stderr);
    assert!(is_draining(&node));
}

#[test]
fn commands_find_the_operations_port_by_a_host_name() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &["--shards=2"]);
    let ops = node.ops().replace("127.0.0.1", "localhost");
    for command in [&["status"][..], &["user", "list", "--data-dir", path(dir.path())]] {
        let said = throng(&[command, &["--ops", &ops]].concat());
        assert_eq!(said.code, Some(0), "{}", said.stderr);
    }
}

#[test]
fn unfinished_requests_use_few_descriptors_and_keep_no_one_out() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &["--shards=1"]);
    let descriptors = || std::fs::read_dir(format!("/proc/{}/fd", node.pid())).expect("it runs").count();
    let before = descriptors();
    let begin = |_| {
        let mut stream = TcpStream::connect(node.ops()).expect("it listens");
        stream.write_all(b"G").expect("sent");
        stream
    };
    let _open: Vec<_> = (0..700).map(begin).collect();
    assert_eq!(rig::get(&node.ops(), "/status").status, 200);
    assert!(descriptors() < before + 500);
}
