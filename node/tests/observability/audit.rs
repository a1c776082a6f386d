//! The audit log of a real node.

use std::fs;
use std::os::unix::fs::{PermissionsExt, symlink};
use std::path::Path;

use serde_json::{Value, json};
use throng_rig::http;

use super::{json_lines, read, serve, start};
use crate::path;
use crate::rig::{self, throng, wait};

fn entries(dir: &Path, file: &str) -> Vec<Value> {
    json_lines(&read(&dir.join("data").join(file)))
}

fn wait_for(dir: &Path, action: &str, outcome: &str) -> Value {
    let is_it = |entry: &Value| entry["action"] == action && entry["outcome"] == outcome;
    wait(action, || entries(dir, "audit.log").into_iter().find(is_it))
}

#[test]
fn actions_are_recorded_in_order_and_without_secrets() {
    let dir = tempfile::tempdir().expect("a directory");
    let dir = dir.path();
    let secret = "c2VjcmV0IHNlY3JldCBzZWNyZXQgc2VjcmV0IHNlY3I=";
    let node = start(dir, serve(dir, ""));
    let token = node.token();
    let backup = dir.join("backup");
    fs::write(dir.join("secret"), "correct horse battery staple").expect("written");
    let said =
        node.operate(&["backup", path(&backup), "--secret", path(&dir.join("secret")), "--without-accounts"]);
    assert_eq!(said.code, Some(0), "{}", said.stderr);
    let malformed = json!({ "shard": { "number": secret } }).to_string();
    assert!(node.post("/backup", &token, &malformed).body.contains(secret), "the answer quotes the request");
    node.post("/cluster", &token, r#"{"leave":{"node":9}}"#);
    assert_eq!(throng(&["rotate-key", "--data-dir", path(&dir.join("data"))]).code, Some(0));
    wait_for(dir, "reload token keys", "done");
    assert_eq!(node.terminate(), Some(0));

    let mut entries = entries(dir, "audit.log");
    entries.dedup_by_key(|entry| (entry["action"].clone(), entry["outcome"].clone())); // a reload may take two steps
    let seen: Vec<_> =
        entries.iter().map(|it| json!([it["action"], it["outcome"], it["parameters"]])).collect();
    let shard = |number| json!({ "shard": { "number": number, "is_current": true } });
    let leave = json!({ "leave": { "node": 9 } });
    let manifest: Value = serde_json::from_str(&read(&backup.join("MANIFEST.json"))).expect("JSON");
    let folder = backup.canonicalize().expect("there");
    let made = json!({ "made": { "began_ms": manifest["manifest"]["created_ms"], "folder": folder } });
    let expected = json!([
        ["start", "done", { "version": env!("CARGO_PKG_VERSION") }],
        ["POST /backup", "started", "summary"],
        ["POST /backup", "done", "summary"],
        ["POST /ledger", "started", null],
        ["POST /ledger", "done", null],
        ["POST /backup", "started", shard(0)],
        ["POST /backup", "done", shard(0)],
        ["POST /backup", "started", shard(1)],
        ["POST /backup", "done", shard(1)],
        ["POST /backup", "started", "keys"],
        ["POST /backup", "done", "keys"],
        ["POST /backup", "started", made],
        ["POST /backup", "done", made],
        ["POST /backup", "started", null],
        ["POST /backup", "failed", null],
        ["POST /cluster", "started", leave],
        ["POST /cluster", "failed", leave],
        ["reload token keys", "done", null],
        ["stop", "done", { "signal": "SIGTERM" }],
        ["exit", "done", null],
    ]);
    assert_eq!(json!(seen), expected);
    assert_eq!((&entries[1]["request"], &entries[2]["request"]), (&json!(1), &json!(1)));
    assert!(entries[1]["from"].as_str().is_some_and(|from| from.starts_with("127.0.0.1:")), "{}", entries[1]);
    assert!(entries[16]["status"] == 409 && entries[16]["detail"].is_string(), "{}", entries[16]);
    let file = dir.join("data/audit.log");
    assert!(![secret, &token, "token.pk8"].iter().any(|word| read(&file).contains(word)));
    assert_eq!(fs::metadata(&file).expect("there").permissions().mode() & 0o777, 0o600);
}

#[test]
fn the_outcome_is_recorded_after_the_client_has_disconnected() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = start(dir.path(), serve(dir.path(), ""));
    // The replica waits two seconds for this entry, which does not exist.
    let client = rig::post_raw(&node.ops(), "/verify", &[&node.authorization()], "0 1000000");
    assert_eq!(wait_for(dir.path(), "POST /verify", "started")["parameters"], "0 1000000");
    drop(client);
    assert_eq!(wait_for(dir.path(), "POST /verify", "done")["status"], 200);
}

#[test]
fn a_flood_of_refused_requests_adds_few_lines_and_none_to_the_actions() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = start(dir.path(), serve(dir.path(), ""));
    let origin = [("Origin", "https://evil.example")];
    http::Client::new(node.ops()).send("POST", "/drain", &node.token(), &origin, "").expect("an answer");
    let long = format!("/{}", "a".repeat(5_000));
    (0..200).for_each(|_| assert_eq!(node.post(&long, "", "").status, 401));
    let refused = wait("the refusals are written", || {
        Some(entries(dir.path(), "audit-refused.log")).filter(|entries| entries.len() >= 60)
    });
    let first = json!([refused[0]["action"], refused[0]["outcome"], refused[0]["status"]]);
    assert_eq!(first, json!(["POST /drain", "refused", 403]));
    assert_eq!(node.terminate(), Some(0));
    let bytes = read(&dir.path().join("data/audit-refused.log")).len();
    assert!(bytes < 120 * 200, "at most two periods of short lines: {bytes}");
    let actions: Vec<_> =
        entries(dir.path(), "audit.log").iter().map(|entry| entry["action"].clone()).collect();
    assert_eq!(actions, ["start", "stop", "exit"]);
}

#[test]
fn a_full_disk_does_not_prevent_an_action() {
    let dir = tempfile::tempdir().expect("a directory");
    fs::create_dir(dir.path().join("data")).expect("created");
    // This also shows that a directory with only an audit log counts as empty.
    symlink("/dev/full", dir.path().join("data/audit.log")).expect("linked");
    let node = start(dir.path(), serve(dir.path(), ""));
    assert_eq!(node.post("/drain", &node.token(), r#"{"endpoints":[]}"#).status, 200);
    let words = ["cannot write to the audit log", "No space left", "POST /drain", "done"];
    wait("the log has the entry", || {
        read(&dir.path().join("log"))
            .lines()
            .any(|line| words.iter().all(|word| line.contains(word)))
            .then_some(())
    });
    assert_eq!(node.terminate(), Some(0));
}
