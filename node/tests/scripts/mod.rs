//! `throng` in scripts: pipes that close early, and servers that do not answer.

use std::fs;
use std::io::{BufRead, BufReader, PipeWriter, pipe};
use std::net::TcpListener;
use std::process::{Command, Stdio};

use throng_rig::process::{Process, output_of};
use throng_rig::server::Server;

use crate::path;
use crate::rig::{LOOPBACK, Node, PATIENCE, command, program, serve, wait};

/// Returns a pipe whose reader is closed, as with `| head -1`.
fn closed_pipe() -> PipeWriter {
    let (reader, writer) = pipe().expect("a pipe");
    drop(reader);
    writer
}

/// Runs a command whose output is not read. Returns its exit code and standard error.
fn unread(command: &mut Command) -> (Option<i32>, String) {
    let said = command.stdin(Stdio::null()).stdout(closed_pipe()).output().expect("it starts");
    (said.status.code(), String::from_utf8(said.stderr).expect("text"))
}

#[test]
fn a_command_ends_quietly_when_its_output_is_not_read() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    node.send("alice", "bob", "hello");
    // The exit code is the same as after SIGPIPE.
    let quietly = (Some(141), String::new());
    assert_eq!(unread(&mut node.command("history", "bob", "alice")), quietly);
    assert_eq!(unread(node.command("send", "bob", "alice").arg("hi")), quietly);
    assert!(node.history("alice", "bob").contains("bob: hi"), "it was stored");
    let verify = ["verify", "--ops", &node.ops(), "--data-dir", path(dir.path())];
    for words in [&["config"][..], &["status", "--ops", &node.ops()], &verify] {
        assert_eq!(unread(program().args(words)), quietly, "{words:?}");
    }
    let (_, stderr) = unread(program().arg("--help"));
    assert_eq!(stderr, "");
}

#[test]
fn a_node_serves_when_neither_its_output_nor_its_log_is_read() {
    let dir = tempfile::tempdir().expect("a directory");
    let data = dir.path().join("data");
    let ready = dir.path().join("ready.json");
    let mut command = serve(&data);
    command.env("THRONG_LOG", "debug").arg("--ready-file").arg(&ready);
    command.stdin(Stdio::null()).stdout(closed_pipe()).stderr(closed_pipe());
    let mut node = Process::start(&mut command).expect("it starts");
    wait("the node is ready", || {
        assert_eq!(node.try_wait().expect("our child"), None, "it ended");
        fs::read_to_string(&ready).ok()
    });
}

#[test]
fn a_command_reports_that_it_is_waiting_for_its_server() {
    let dir = tempfile::tempdir().expect("a directory");
    drop(Node::start(dir.path(), &[])); // makes the keys
    let silent = TcpListener::bind(LOOPBACK).expect("a port");
    let server = silent.local_addr().expect("bound").to_string();
    let mut send = command("send", "alice", "bob", &server, dir.path());
    let mut send =
        Process::start(send.arg("hello").stdin(Stdio::null()).stderr(Stdio::piped())).expect("it starts");
    let mut line = String::new();
    BufReader::new(send.stderr.take().expect("piped")).read_line(&mut line).expect("text");
    assert_eq!(line, format!("throng: not connected to {server} yet; still trying\n"));
}

/// The thread has a low priority, so this happens on a busy machine. It is then the one that closes RocksDB.
#[test]
fn a_node_exits_with_zero_if_its_search_index_ends_late() {
    let dir = tempfile::tempdir().expect("a directory");
    let [data, library] = ["data", "late_thread.so"].map(|name| dir.path().join(name));
    let source = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/scripts/late_thread.c");
    output_of(Command::new("cc").args(["-shared", "-fPIC", source, "-o", path(&library)])).expect("compiled");
    let mut command = serve(&data);
    command.arg("--shards=1").env("LD_PRELOAD", library);
    let mut node = Server::spawn_logged(&mut command, &data, dir.path()).expect("it starts");
    assert_eq!(node.process.terminate(PATIENCE).expect("it ends").code(), Some(0));
}
