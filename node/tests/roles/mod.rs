//! Processes with only HTTP, and with only sessions. `push/role.rs` has the push role.

use std::io::{Read, Write};
use std::net::TcpStream;

use serde_json::json;

use crate::channels::Person;
use crate::logins::probe::UPGRADE;
use crate::path;
use crate::rig::{self, Node};

#[test]
fn an_api_process_serves_accounts_messages_and_the_app_but_no_sessions() {
    let dir = tempfile::tempdir().expect("a directory");
    let keys = dir.path().join("keys");
    let file = dir.path().join("accounts.sqlite");
    let common = ["--keys", path(&keys), "--accounts-file", path(&file)];
    let router =
        Node::start(&dir.path().join("router"), &[&common[..], &["--role", "router,storage"]].concat());
    let peer = router.peer();
    let api =
        Node::start(&dir.path().join("api"), &[&common[..], &["--role", "api", "--join", &peer]].concat());
    let [mut alice, mut bob] = ["alice", "bob"].map(|name| Person::log_in(&api, name));
    rig::wait("it reaches the router", || (alice.ask("GET", "/v1/channels", None).0 == 200).then_some(()));
    let channel = alice.open(&bob);
    assert_eq!(alice.ask("POST", &format!("{channel}/messages"), Some(&json!({"text": "hello"}))).0, 201);
    assert!(bob.get(&format!("{channel}/events")).to_string().contains("hello"));
    assert!(rig::get(&api.websocket(), "/").body.contains("<html"));
    assert_eq!(rig::get(&api.websocket(), "/healthz").status, 200);

    let mut stream = TcpStream::connect(api.websocket()).expect("it listens");
    let mut answer = String::new();
    stream.set_read_timeout(Some(rig::PATIENCE)).expect("a socket");
    stream
        .write_all(UPGRADE.as_bytes())
        .and_then(|()| stream.read_to_string(&mut answer))
        .expect("an answer");
    assert!(answer.starts_with("HTTP/1.1 426") && answer.contains("gateway role"), "{answer}");
    assert_eq!(api.ready.quic, None);
    // Gateways report twice a second.
    for _ in 0..8 {
        assert_eq!(alice.get("/v1/discover")["gateways"], json!([]), "it is not a gateway");
        std::thread::sleep(std::time::Duration::from_millis(200));
    }

    router.kill();
    let lost = json!({"text": "lost"});
    assert_eq!(alice.ask_once("POST", &format!("{channel}/messages"), &[], Some(&lost)).0, 503);
    assert_eq!(alice.ask_once("GET", &format!("{channel}/events"), &[], None).0, 503);
    assert_eq!(api.metric("throng_refusals_total{reason=\"unavailable\"}").ok(), Some(1), "only the message");
    assert_eq!(api.metric("throng_messages_refused_total").ok(), Some(1));
    assert_eq!(api.terminate(), Some(0));
}

#[test]
fn a_gateway_without_the_http_service_needs_no_key_that_signs() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(&dir.path().join("node"), &["--shards=2"]);
    let data = dir.path().join("gateway");
    let on_node = |words: &[&str]| rig::throng(&[words, &["--data-dir", path(&node.data)]].concat()).code;
    let export = || assert_eq!(on_node(&["cluster", "public-keys", path(&data.join("keys"))]), Some(0));
    export();
    assert_eq!(on_node(&["cluster", "public-keys", path(&node.keys())]), Some(2));
    let serve = |has_http: &str| {
        let mut command = rig::serve(&data);
        command.args(["--role=gateway", "--join", &node.peer()]).env("THRONG_ACCOUNTS__ENABLED", has_http);
        command
    };
    assert!(rig::run(&mut serve("true")).stderr.contains("token.pk8 does not exist"));
    let with_tickets = rig::run(serve("false").env("THRONG_DISCOVERY__REQUIRE_TICKET", "true"));
    assert!(with_tickets.stderr.contains("require_ticket needs"), "{}", with_tickets.stderr);

    let gateway = Node::spawn(serve("false"), &node.data, dir.path());
    gateway.send("alice", "bob", "with the first key");
    assert_eq!(on_node(&["rotate-key", "--after=0"]), Some(0));
    let is_accepted =
        || rig::run(gateway.command("send", "alice", "bob").arg("with the next")).code == Some(0);
    assert!(!is_accepted(), "it does not know that key");
    export();
    rig::wait("it has loaded the key", || is_accepted().then_some(()));
    assert!(node.history("bob", "alice").contains("with the next"));

    let page = rig::wait("the page has both", || {
        let page: serde_json::Value = throng_rig::http::poll(node.ops(), "/overview")?;
        (page["nodes"][1].is_object() && page["nodes"][1]["silent"].is_null()).then_some(page)
    });
    assert!(!page["diagnosis"].to_string().contains("no database"), "{}", page["diagnosis"]);
    assert_eq!(gateway.operate(&["drain"]).code, Some(0), "it recognises the operator token");
    assert!(["token.pk8", "push.pk8", "ops.token"].iter().all(|name| !data.join("keys").join(name).exists()));
}

#[test]
fn probes_find_failing_uploads_and_searches_without_any_user() {
    let dir = tempfile::tempdir().expect("a directory");
    let router = Node::start(&dir.path().join("router"), &["--role=router,storage", "--shards=2"]);
    let data = dir.path().join("api");
    // The store can be read, but the object of the probe cannot be written.
    let obstacle = dir.path().join("media/PROBES");
    std::fs::create_dir(dir.path().join("media")).expect("created");
    std::fs::write(&obstacle, "not a folder").expect("written");
    let mut command = rig::serve(&data);
    command.args(["--role=api", "--probes=true", "--join", &router.peer(), "--keys", path(&router.keys())]);
    command.env("THRONG_MEDIA__STORE", dir.path().join("media"));
    let api = Node::spawn(command, &data, dir.path());
    rig::wait("the index is asked", || {
        throng_rig::http::status(router.ops())?.search.filter(|it| it.complete > 0)
    });
    router.kill();
    for component in ["files", "search"] {
        rig::wait(component, || rig::status(&api.ops())?["health"][component].as_str().map(drop));
    }
    std::fs::remove_file(obstacle).expect("removed");
    api.await_healthy("files");
}

#[test]
fn the_headline_names_processes_with_different_stores_of_files() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(&dir.path().join("node"), &["--shards=1", "--probes=true"]);
    let data = dir.path().join("gateway");
    let mut command = rig::serve(&data);
    command.args(["--role=gateway", "--probes=true", "--join", &node.peer(), "--keys", path(&node.keys())]);
    command
        .arg("--accounts-file")
        .arg(node.data.join("accounts.sqlite"))
        .env("THRONG_MEDIA__STORE", data.join("media"));
    let _gateway = Node::spawn(command, &data, dir.path());
    node.await_headline("do not share a store of files");
    rig::wait("an alert can fire", || {
        node.metric("throng_cluster_degraded").ok().filter(|value| *value == 1)
    });
}

#[test]
fn a_backup_passes_over_a_gateway_among_its_addresses() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(&dir.path().join("node"), &["--shards=1"]);
    let gateway = Node::start(
        &dir.path().join("gateway"),
        &["--role=gateway", "--join", &node.peer(), "--keys", path(&node.keys())],
    );
    let ops = format!("--ops={},{}", gateway.ops(), node.ops());
    let backup = dir.path().join("backup");
    let said =
        rig::throng(&["backup", path(&backup), "--without-token-key", &ops, "--data-dir", path(&node.data)]);
    assert_eq!(said.code, Some(0), "{}", said.stderr);
}

#[test]
fn the_headline_names_a_gateway_without_the_key_for_push() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(&dir.path().join("node"), &["--shards=1"]);
    std::fs::remove_file(node.keys().join("push.pk8")).expect("removed");
    let _gateway = Node::start(
        &dir.path().join("gateway"),
        &["--role=gateway", "--join", &node.peer(), "--keys", path(&node.keys())],
    );
    node.await_headline("do not share a key for push");
}
