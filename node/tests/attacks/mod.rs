//! A server with the limits of a public address: what attackers can use up, and what the operator sees of them.

use std::fs::{self, DirBuilder};
use std::os::unix::fs::{DirBuilderExt, PermissionsExt};
use std::path::Path;
use std::process::Command;

use serde_json::json;

use crate::channels::Person;
use crate::path;
use crate::rig::{self, Node, wait};

/// Starts a node with the profile `strict`. Its data is in `dir/data`, and its log in `dir/log`.
fn public_node(dir: &Path, more: &str) -> Node {
    let settings = dir.join("throng.toml");
    let data = dir.join("data");
    let text = format!("[limits]\nprofile = 'strict'\n[accounts]\nsign_up = true\n{more}");
    fs::write(&settings, text).expect("written");
    let mut command = rig::serve(&data);
    command.args(["--shards", "2", "--config", path(&settings)]);
    Node::spawn(command, &data, dir)
}

fn metric(node: &Node, series: &str) -> u64 {
    wait(series, || node.metric(series).ok())
}

/// SPEC W-LIM-4.
#[test]
fn frames_and_requests_of_all_devices_share_the_budgets_of_their_user() {
    let dir = tempfile::tempdir().expect("a directory");
    let budgets =
        "[budgets]\nstored_mb = { at_once = 1, per_day = 1 }\nnew_chats = { at_once = 1, per_day = 1 }\n";
    let node = public_node(dir.path(), budgets);
    let [mut mallory, mut bob, carol] = ["mallory", "bob", "carol"].map(|name| Person::log_in(&node, name));
    let long = "x".repeat(65_000);
    for _ in 0..8 {
        let said = rig::run(node.command("send", "mallory", "bob").args(["--token", &mallory.token, &long]));
        assert_eq!(said.code, Some(0), "{}", said.stderr);
    }
    let (_, refusal) =
        mallory.ask("POST", "/v1/channels", Some(&json!({"class": "direct", "peer": carol.id})));
    assert_eq!(refusal["code"], "rate_limited");

    let messages = mallory.open(&bob) + "/messages";
    let message = json!({"text": long});
    let mut other_device = Person::log_in(&node, "mallory");
    let statuses = [(); 9].map(|()| other_device.ask("POST", &messages, Some(&message)).0);
    assert_eq!(statuses, [201, 201, 201, 201, 201, 201, 201, 201, 429]);
    assert_eq!(bob.ask("POST", &messages, Some(&message)).0, 201);
    assert_eq!(metric(&node, "throng_budget_refusals_total{budget=\"stored_bytes\"}"), 1);
    let names_user = |line: &str| line.contains("stored_bytes") && line.contains(&mallory.id);
    wait("the log names the user", || {
        fs::read_to_string(dir.path().join("log")).ok()?.lines().any(names_user).then_some(())
    });
}

/// SPEC W-LIM-4.
#[test]
fn a_user_without_new_chats_can_block_and_a_refused_block_is_not_listed() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = public_node(dir.path(), "[budgets]\nnew_chats = { at_once = 1, per_day = 1 }\n");
    let [mut alice, bob, carol, dave] =
        ["alice", "bob", "carol", "dave"].map(|name| Person::log_in(&node, name));
    alice.open(&bob);
    let statuses =
        [&carol, &dave].map(|other| alice.ask("PUT", &format!("/v1/me/blocks/{}", other.id), None).0);
    assert_eq!(statuses, [204, 429]);
    assert_eq!(alice.get("/v1/me/blocks")["ids"], json!([carol.id]));
}

#[test]
fn guessed_passwords_show_in_the_log_the_metrics_and_the_page() {
    const GUESSES: u64 = 400;
    let dir = tempfile::tempdir().expect("a directory");
    let node = public_node(dir.path(), "");
    let mut alice = Person::log_in(&node, "alice");
    let has_alert = || rig::get(&node.ops(), "/overview?minutes=5").body.contains("ThrongLoginsFailing");
    assert!(!has_alert());
    let guess = json!({"name": "alice", "password": "a wrong guess"});
    let began = std::time::Instant::now();
    for _ in 0..GUESSES {
        assert!(matches!(alice.ask("POST", "/v1/login", Some(&guess)).0, 401 | 429));
    }
    let lines_max = throng_api::limits::LOG_LINES.burst as usize + began.elapsed().as_secs() as usize;
    assert_eq!(alice.ask("GET", &format!("/v1/channels/{}", "ab".repeat(16)), None).0, 404);
    assert_eq!(alice.ask("POST", "/v1/logout", None).0, 204);

    rig::wait_for_page("the page shows the alert", || has_alert().then_some(()));
    let logins = |outcome: &str| metric(&node, &format!("throng_logins_total{{outcome=\"{outcome}\"}}"));
    assert_eq!(logins("wrong") + logins("throttled"), GUESSES);
    assert_eq!(metric(&node, "throng_http_requests_total{status=\"429\"}"), logins("throttled"));
    let log = fs::read_to_string(dir.path().join("log")).expect("its log");
    let count =
        |words: &[&str]| log.lines().filter(|line| words.iter().all(|word| line.contains(word))).count();
    for event in ["account created", "wrong name or password", "too many attempts"] {
        assert!(count(&[event, "127.0.0.1", "alice"]) > 0, "{event}: {log}");
        assert!(count(&[event]) <= lines_max, "{event}: {log}");
    }
    assert_eq!([count(&["logged out", &alice.id]), count(&["/v1/channels/*", "404"])], [1, 1], "{log}");
    assert_eq!(count(&["a wrong guess"]), 0);
}

#[test]
fn files_are_private_in_a_directory_that_others_can_read() {
    let dir = tempfile::tempdir().expect("a directory");
    let data = dir.path().join("data");
    DirBuilder::new().mode(0o755).create(&data).expect("created");
    let serve = rig::serve(&data);
    let mut command = Command::new("/bin/sh");
    command.args(["-c", "umask 0; exec \"$0\" \"$@\""]).arg(serve.get_program()).args(serve.get_args());
    let node = Node::spawn(command, &data, dir.path());
    Person::log_in(&node, "alice");
    assert_eq!(node.terminate(), Some(0));
    let entries: Vec<_> = fs::read_dir(&data).expect("readable").map(|entry| entry.expect("there")).collect();
    assert!(entries.iter().any(|entry| entry.file_name() == "accounts.sqlite"));
    for entry in entries {
        assert_eq!(entry.metadata().expect("there").permissions().mode() & 0o077, 0, "{entry:?}");
    }
}
