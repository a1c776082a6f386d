//! Accounts as an operator runs them: in a local cluster, on PostgreSQL, and while their database is down.

mod commands;
mod ownership;
mod postgres;
mod servers;
mod trust;

use std::fs;
use std::io::Write;
use std::path::Path;
use std::process::{Command, Stdio};

use serde_json::{Value, json};
use throng_client::mint::Minter;
use throng_rig::http;
use throng_rig::process::Process;
use throng_wire::frame::{Frame, Ping};
use throng_wire::{Code, DeviceId};

use crate::logins::probe::{Heard, Probe};
use crate::rig::{self, Cluster, Node, PATIENCE};

const PASSWORD: &str = "correct horse battery staple";

/// Sends a request, such as `GET /v1/me`, and returns the status and the JSON of the answer.
fn ask(server: &str, request: &str, token: &str, body: &Value) -> (u16, Value) {
    let (method, path) = request.split_once(' ').expect("a method and a path");
    let body = Some(body).filter(|body| !body.is_null());
    let response = http::Client::new(server).ask(method, path, token, body).expect("an answer");
    (response.status, response.json().unwrap_or_default())
}

/// Signs up or logs in, depending on the path.
fn enter(server: &str, path: &str, name: &str, password: &str) -> (u16, Value) {
    ask(server, &format!("POST {path}"), "", &json!({ "name": name, "password": password }))
}

/// Creates an account and returns its login.
fn sign_up(server: &str, name: &str) -> Value {
    let (status, login) = enter(server, "/v1/accounts", name, PASSWORD);
    assert_eq!(status, 201, "{login}");
    login
}

/// Returns the status of a login.
fn log_in(server: &str, name: &str) -> u16 {
    enter(server, "/v1/login", name, PASSWORD).0
}

fn token(login: &Value) -> &str {
    login["access_token"].as_str().expect("a token")
}

pub(crate) fn open_session(node: &Node, token: &str) -> Probe {
    let mut session = Probe::greet(&node.websocket(), token);
    assert_eq!(session.receive(PATIENCE), Some(Heard::Welcome));
    session
}

/// Starts a node with these lines in `[accounts]`. Its log is `scratch/log`. Sessions may be silent for minutes.
fn start(dir: &Path, settings: &str) -> Node {
    let data = dir.join("data");
    let file = dir.join("throng.toml");
    fs::write(&file, format!("[limits]\nheartbeat_ms = 60000\n[accounts]\n{settings}\n")).expect("written");
    let mut command = rig::serve(&data);
    command.args(["--shards", "4", "--config"]).arg(&file);
    Node::spawn(command, &data, &dir.join("scratch"))
}

/// Returns `throng serve` for a gateway of a node from [`start`], with the data directory `gateway`.
fn gateway_of(node: &Node, dir: &Path) -> Command {
    let mut command = rig::serve(&dir.join("gateway"));
    command.args(["--role=gateway", "--join", &node.peer(), "--keys"]).arg(dir.join("data/keys"));
    command
}

/// Waits until the node reports that its database is up, or down.
fn wait_for_database(node: &Node, is_up: bool) {
    let line = format!("\nthrong_database_up {}\n", u8::from(is_up));
    rig::wait(line.trim(), || node.metrics().contains(&line).then_some(()));
}

/// Waits until `throng top` has the database in its headline, and returns the screen.
fn wait_for_headline(node: &Node) -> String {
    rig::wait("the headline names the database", || {
        let screen = rig::throng(&["top", "--once", "--ops", &node.ops()]).stdout;
        screen.contains("The database of accounts is not available").then_some(screen)
    })
}

/// Overwrites the headers of SQLite's files. The shared index comes last, because SQLite then reads the others again.
fn damage_database(data: &Path) {
    for ending in ["", "-wal", "-shm"] {
        let file = fs::File::options().write(true).open(data.join(format!("accounts.sqlite{ending}")));
        file.and_then(|mut file| file.write_all(&[0xff; 100])).expect("written");
    }
}

#[test]
fn the_nodes_of_a_local_cluster_share_their_accounts_and_their_settings() {
    let dir = tempfile::tempdir().expect("a directory");
    let settings = dir.path().join("throng.toml");
    fs::write(&settings, "[accounts]\ndevices_max = 1\n").expect("written");
    let cluster = Cluster::start(dir.path(), &["--shards", "4", "--config", crate::path(&settings)]);
    let servers = [0, 1, 2].map(|node| cluster.client(node));
    // All nodes write at the same time, and each name is taken once.
    let created = std::thread::scope(|scope| {
        let names =
            |server| (0..3).map(|n| enter(server, "/v1/accounts", &format!("user{n}"), PASSWORD).0).collect();
        servers
            .map(|server| scope.spawn(move || names(server)))
            .map(|it| -> Vec<u16> { it.join().expect("no panic") })
    });
    for name in 0..3 {
        let mut statuses = created.each_ref().map(|of_node| of_node[name]);
        statuses.sort_unstable();
        assert_eq!(statuses, [201, 409, 409]);
    }
    let (_, login) = enter(servers[0], "/v1/login", "user0", PASSWORD);
    assert_eq!(ask(servers[1], "GET /v1/me", token(&login), &Value::Null), (200, login["profile"].clone()));

    let mut join = rig::program();
    join.args(["cluster", "join", "--data-dir"]).arg(cluster.dir()).stderr(Stdio::null());
    let _joined = Process::start(&mut join).expect("the program starts");
    let fourth = rig::wait("the new node serves", || {
        let nodes: Value =
            serde_json::from_slice(&fs::read(cluster.dir().join("cluster.json")).ok()?).ok()?;
        let node = &nodes["nodes"][3];
        rig::status(node["ops"].as_str()?).and(node["client"].as_str().map(str::to_owned))
    });
    assert_eq!(log_in(&fourth, "user0"), 200);
    let (status, _) = ask(servers[2], "GET /v1/me", token(&login), &Value::Null);
    assert_eq!(status, 401, "the new node allows one device, too");
    assert_eq!(cluster.terminate(), Some(0));
}

#[test]
fn a_database_that_fails_shows_in_the_metrics_the_status_and_the_headline() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = start(dir.path(), "");
    sign_up(&node.websocket(), "alice");
    wait_for_database(&node, true);
    damage_database(&dir.path().join("data"));
    wait_for_database(&node, false);
    let screen = wait_for_headline(&node);
    assert!(screen.contains("not a database") && screen.contains("Database of accounts down"), "{screen}");
    assert!(rig::throng(&["status", "--ops", &node.ops()]).stdout.contains("DATABASE  down"));
    for number in 0..20 {
        assert_eq!(log_in(&node.websocket(), &format!("user{number}")), 503);
    }
    let log = fs::read_to_string(dir.path().join("scratch/log")).expect("the node wrote it");
    assert!((1..10).contains(&log.matches("ERROR").count()), "{log}");
}

/// SPEC W-AUTH-8.
#[test]
fn sessions_of_accounts_outlast_their_tokens_while_the_database_is_down_and_logouts_hold() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = start(dir.path(), "");
    let data = dir.path().join("data");
    let server = node.websocket();
    let gone = sign_up(&server, "bob");
    assert_eq!(ask(&server, "POST /v1/logout", token(&gone), &Value::Null).0, 204);
    let present = sign_up(&server, "dave");
    damage_database(&data);
    wait_for_database(&node, false);
    let list = |login| ask(&server, "GET /v1/channels", token(login), &Value::Null).0;
    assert_eq!([&present, &gone].map(list), [200, 401], "requests for channels need no database");
    assert_eq!(Probe::greet(&server, token(&gone)).await_close(), Some(Code::TOKEN_INVALID));

    // With the tolerance of 30 s, these tokens end in 15 s and in 17 s.
    let minter = Minter::from_file(&data.join("keys/token.pk8")).expect("the node created it");
    let issued_s = throng_runtime::unix_millis() / 1_000 - 100;
    let mut of_account =
        open_session(&node, &minter.mint_for_account("alice", DeviceId(1), issued_s, 85, false));
    let mut of_backend = open_session(&node, &minter.mint("carol", DeviceId(1), issued_s, 87));
    assert_eq!(of_backend.await_close(), Some(Code::TOKEN_EXPIRED));
    assert_eq!(of_account.receive(PATIENCE), Some(Heard::Expiring));
    of_account.send(&Frame::Ping(Ping { wants_answer: true, nonce: 1 }));
    assert_eq!(of_account.receive(PATIENCE), Some(Heard::Other));

    // The command fails, because it cannot end the login. The shard revokes the token all the same.
    assert_eq!(node.operate(&["user", "logout", "sub:alice"]).code, Some(1));
    assert_eq!(of_account.await_close(), Some(Code::TOKEN_INVALID));
}

#[test]
fn no_one_signs_up_with_a_name_that_looks_official() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = start(dir.path(), "");
    let server = node.websocket();
    for name in ["adminteam", "admin_1", "the-admin", "throngsupport"] {
        let (status, problem) = enter(&server, "/v1/accounts", name, PASSWORD);
        assert!(status >= 400 && problem["detail"].to_string().contains("reserved"), "{name}: {problem}");
    }
    for name in ["badminton", "rootbeer"] {
        sign_up(&server, name);
    }
}

#[test]
fn a_gateway_without_a_database_names_the_missing_setting_in_its_answers_and_once_in_its_log() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = start(dir.path(), "");
    let scratch = dir.path().join("gateway-scratch");
    let gateway = Node::spawn(gateway_of(&node, dir.path()), dir.path(), &scratch);
    for _ in 0..5 {
        let (status, problem) = enter(&gateway.websocket(), "/v1/login", "alice", PASSWORD);
        assert!(status == 503 && problem["detail"].to_string().contains("accounts.database"), "{problem}");
    }
    let log = fs::read_to_string(scratch.join("log")).expect("the gateway wrote it");
    assert_eq!(log.matches("lacks the setting accounts.database").count(), 1, "{log}");
}
