//! Nodes whose system clock is wrong.

mod backups;

use std::fs;
use std::path::Path;
use std::time::Duration;

use serde_json::{Value, json};
use throng_rig::clock::FakeClock;
use throng_rig::http::Client;
use throng_runtime::unix_millis;

use crate::channels::Person;
use crate::rig::{Node, cluster_of_three_with, serve, settled, status, throng, wait};
use crate::{assert_refused, path};

const HOUR: i64 = 3_600;
const DAY: i64 = 24 * HOUR;

const ERRORS: [(i64, &str); 4] = [
    (2 * HOUR, "2 hours ahead"),
    (-2 * HOUR, "2 hours behind"),
    (400 * DAY, "400 days ahead"),
    (-400 * DAY, "400 days behind"),
];

const RETENTION: &str = "[retention]\ndirect_age = \"1h\"\ngroup_events = 1\nopen_events = 1\n";

fn start(dir: &Path, clock: &FakeClock) -> Node {
    let [data, settings] = ["data", "throng.toml"].map(|name| dir.join(name));
    fs::write(&settings, RETENTION).expect("written");
    let mut command = clock.install(serve(&data));
    command.args(["--shards=1", "--config"]).arg(settings);
    Node::spawn(command, &data, dir)
}

/// Kills a node, and lets its next start look like the first after a boot.
fn reboot(node: Node) {
    let file = node.data.join("CLOCK");
    node.kill();
    let text = fs::read_to_string(&file).expect("the node has stored its time");
    fs::write(file, text.replace(r#""boot":""#, r#""boot":"before "#)).expect("written");
}

/// Lets Alice write to Bob. Returns her with the path of their chat.
fn write_keepsake(node: &Node) -> (Person, String) {
    let [mut alice, bob] = ["alice", "bob"].map(|name| Person::log_in(node, name));
    let chat = alice.open(&bob);
    alice.write(&chat, "keepsake");
    (alice, chat)
}

fn has(person: &mut Person, chat: &str, word: &str) -> bool {
    person.ask("GET", &format!("{chat}/events"), None).1.to_string().contains(word)
}

/// Waits until retention has checked all channels, which it shows by cutting a new group to its length.
fn await_retention(person: &mut Person) {
    let group = person.open_group();
    person.write(&group, "surplus");
    person.write(&group, "newest");
    wait("retention has run", || (!has(person, &group, "surplus")).then_some(()));
}

#[track_caller]
fn assert_is_now(unix_ms: &Value) {
    let error_ms = unix_ms.as_u64().expect("a time").abs_diff(unix_millis());
    assert!(error_ms < HOUR as u64 * 1_000, "the time is wrong by {error_ms} ms");
}

#[test]
fn a_clock_that_jumps_is_named_and_ends_nothing_also_across_a_restart() {
    let dir = tempfile::tempdir().expect("a directory");
    let clock = FakeClock::new().expect("compiled");
    let mut node = start(dir.path(), &clock);
    let (mut alice, chat) = write_keepsake(&node);
    for (error, words) in ERRORS {
        clock.set_error(error).expect("set");
        for restarts in [false, true] {
            if restarts {
                node.kill();
                node = start(dir.path(), &clock);
                alice = Person::connect(&node.websocket(), &alice.token);
            }
            node.await_headline(words);
            await_retention(&mut alice);
            assert!(has(&mut alice, &chat, "keepsake"), "{words}");
            assert_is_now(&alice.must("POST", &format!("{chat}/messages"), json!({"text": words}))["ts"]);
        }
    }
    clock.set_error(0).expect("set");
    node.await_healthy("clock");
}

#[test]
fn a_long_downtime_deletes_nothing_until_the_operator_confirms_it() {
    let dir = tempfile::tempdir().expect("a directory");
    let clock = FakeClock::new().expect("compiled");
    let mut node = start(dir.path(), &clock);
    let (mut alice, chat) = write_keepsake(&node);
    let login =
        alice.must("POST", "/v1/login", json!({"name": "alice", "password": "correct horse battery staple"}));
    let unsent =
        Client::new(node.websocket()).send("POST", &format!("{chat}/files"), &alice.token, &[], "a draft");
    let unsent: Value = unsent.and_then(|answer| answer.json()).expect("stored");
    clock.set_error(400 * DAY).expect("set");
    // The second boot must not take the time of the first for a confirmed one.
    for _ in 0..2 {
        reboot(node);
        node = start(dir.path(), &clock);
        node.await_headline("was off for 400 days");
    }
    let mut alice = Person::connect(&node.websocket(), "");
    let tokens = alice.must("POST", "/v1/token", json!({"refresh_token": login["refresh_token"]}));
    alice.token = tokens["access_token"].as_str().expect("the login continues").to_owned();
    alice.get("/v1/me");
    let mut alice = Person::log_in(&node, "alice");
    alice.write(&chat, "newest");
    await_retention(&mut alice);
    assert!(has(&mut alice, &chat, "keepsake"));
    alice.must("POST", &format!("{chat}/messages"), json!({"files": [unsent]}));
    let said = node.operate(&["confirm-clock"]);
    assert_eq!(said.code, Some(0), "{}", said.stderr);
    wait("retention counts the downtime", || (!has(&mut alice, &chat, "keepsake")).then_some(()));
}

#[test]
fn a_node_whose_clock_jumps_or_is_wrong_at_the_boot_keeps_the_time_of_the_others() {
    let dir = tempfile::tempdir().expect("a directory");
    let clock = FakeClock::new().expect("compiled");
    let start =
        cluster_of_three_with(dir.path(), "", |node, it| if node == 2 { clock.install(it) } else { it });
    let [first, second, mut third] = settled([0, 1, 2].map(&start));
    for (error, words) in ERRORS {
        clock.set_error(error).expect("set");
        first.await_headline(&format!("Node 3: the system clock is {words}"));
        assert_is_now(&wait("it answers", || status(&third.ops()))["clock"]["trusted_ms"]);
    }
    for (error, words) in ERRORS {
        reboot(third);
        clock.set_error(error).expect("set");
        third = start(2);
        first.await_headline(&format!("Node 3: the system clock is {words}"));
        for node in [&first, &second, &third] {
            assert_is_now(&wait("it answers", || status(&node.ops()))["clock"]["trusted_ms"]);
        }
    }
    for ops in [third.ops(), format!("{},{}", third.ops(), first.ops())] {
        let said = throng(&["confirm-clock", "--ops", &ops, "--data-dir", path(dir.path())]);
        assert_refused(&said, 1, &["a majority of its 3 nodes"]);
    }
    clock.set_error(0).expect("set");
    third.await_healthy("clock");
}

#[test]
fn nodes_that_all_boot_with_a_clock_that_is_behind_accept_its_correction() {
    let dir = tempfile::tempdir().expect("a directory");
    let clock = FakeClock::new().expect("compiled");
    let start = cluster_of_three_with(dir.path(), "", |_, command| clock.install(command));
    clock.set_error(-2 * HOUR).expect("set");
    settled([0, 1, 2].map(&start)).into_iter().for_each(reboot);
    clock.set_error(-400 * DAY).expect("set");
    let nodes = settled([0, 1, 2].map(&start));
    std::thread::sleep(Duration::from_secs(2)); // they compare their times every second
    clock.set_error(0).expect("set");
    nodes.iter().for_each(|node| node.await_healthy("clock"));
}

#[test]
fn a_damaged_stored_time_is_ignored() {
    let dir = tempfile::tempdir().expect("a directory");
    let clock = FakeClock::new().expect("compiled");
    start(dir.path(), &clock).kill();
    let file = dir.path().join("data/CLOCK");
    let text = fs::read_to_string(&file).expect("the node has stored its time");
    fs::write(file, text.replace(r#""booted_ms":"#, r#""booted_ms":1"#)).expect("written");
    let node = start(dir.path(), &clock);
    assert_is_now(&wait("it answers", || status(&node.ops()))["clock"]["trusted_ms"]);
}

#[test]
fn a_restore_on_a_machine_whose_clock_is_ahead_deletes_nothing() {
    let [old, new] = [(); 2].map(|()| tempfile::tempdir().expect("a directory"));
    let clock = FakeClock::new().expect("compiled");
    let node = start(old.path(), &clock);
    let (_, chat) = write_keepsake(&node);
    let backup = old.path().join("backup");
    assert_eq!(node.operate(&["backup", path(&backup), "--without-token-key"]).code, Some(0));
    node.kill();
    clock.set_error(400 * DAY).expect("set");
    let mut restore = clock.install(crate::rig::program());
    restore.arg("restore").arg(backup).arg("--data-dir").arg(new.path().join("data"));
    assert_eq!(crate::rig::run(&mut restore).code, Some(0));
    let node = start(new.path(), &clock);
    node.await_headline("was off for 400 days");
    assert_eq!(node.operate(&["confirm-restore"]).code, Some(0));
    let mut alice = Person::log_in(&node, "alice");
    alice.write(&chat, "newest");
    await_retention(&mut alice);
    assert!(has(&mut alice, &chat, "keepsake"));
    clock.set_error(0).expect("set");
    node.await_headline("token.not-before");
}

#[test]
fn a_gateway_deletes_nothing_by_its_own_clock_or_by_one_that_its_node_doubts() {
    let dir = tempfile::tempdir().expect("a directory");
    let clock = FakeClock::new().expect("compiled");
    let start_gateway = |node: &Node| {
        let data = dir.path().join("gateway");
        let mut command = clock.install(serve(&data));
        command.args([
            "--role=gateway",
            "--join",
            &node.peer(),
            "--keys",
            path(&node.keys()),
            "--accounts-file",
        ]);
        command.arg(node.data.join("accounts.sqlite"));
        Node::spawn(command, &data, &dir.path().join("scratch"))
    };
    let confirmed = |node: &Node| wait("it answers", || status(&node.ops()))["clock"]["confirmed_ms"].take();
    let node = start(dir.path(), &clock);
    let (mut alice, chat) = write_keepsake(&node);
    let channel = chat.rsplit('/').next().expect("an id");
    assert_eq!(node.operate(&["user", "retention", "--keep=365d", "--channel", channel]).code, Some(0));
    clock.set_error(400 * DAY).expect("set");
    let gateway = start_gateway(&node);
    assert_is_now(&wait("it has the time of the node", || Some(confirmed(&gateway)).filter(|ms| ms != 0)));
    assert!(has(&mut alice, &chat, "keepsake"));
    gateway.kill();

    reboot(node);
    let node = start(dir.path(), &clock);
    let gateway = start_gateway(&node);
    std::thread::sleep(Duration::from_secs(3)); // they compare their times every second
    assert_eq!(confirmed(&gateway), 0);
    assert_eq!(node.operate(&["confirm-clock"]).code, Some(0));
    wait("the gateway follows", || (confirmed(&gateway) != 0).then_some(()));
}

#[test]
fn a_clock_that_is_slightly_ahead_is_named_and_its_logins_can_be_ended() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(&dir.path().join("node"), &["--shards=1"]);
    let clock = FakeClock::new().expect("compiled");
    clock.set_error(170).expect("set");
    let data = dir.path().join("gateway");
    let mut command = clock.install(serve(&data));
    command.args(["--role=gateway", "--join", &node.peer(), "--keys", path(&node.keys())]);
    command.arg("--accounts-file").arg(node.data.join("accounts.sqlite"));
    let gateway = Node::spawn(command, &data, dir.path());
    node.await_headline("s ahead of node 1");
    let mut alice = Person::log_in(&gateway, "alice");
    alice.get("/v1/channels");
    assert_eq!(node.operate(&["user", "logout", "alice"]).code, Some(0));
    assert_eq!(alice.ask("GET", "/v1/channels", None).0, 401);
}

#[test]
fn a_new_token_key_has_the_time_of_the_node_and_no_waiting_one_replaces_it() {
    let dir = tempfile::tempdir().expect("a directory");
    let clock = FakeClock::new().expect("compiled");
    let node = start(dir.path(), &clock);
    clock.set_error(-3 * DAY).expect("set");
    let rotate = |after| ["rotate-key", "--after", after, "--data-dir", path(&node.data)];
    assert_eq!(crate::rig::run(clock.install(crate::rig::program()).args(rotate("2h"))).code, Some(0));
    assert_refused(&throng(&rotate("0")), 1, &["would replace the new one"]);
}
