//! A bot draws on the limits of its owner, unless an administrator has granted it more.

use serde_json::{Value, json};

use super::text;
use crate::channels::Person;
use crate::rig::wait;
use crate::search::start;

const ALL: [&str; 3] = ["read", "send", "manage"];

/// Repeats a request until it is refused. Returns how often it has succeeded, and the limit that the refusal names.
fn exhaust(caller: &mut Person, method: &str, path: &str, body: Option<&Value>) -> (usize, String) {
    let mut answers = (0..200).map(|_| caller.ask(method, path, body)).enumerate();
    let (count, (status, problem)) =
        answers.find(|(_, (status, _))| *status >= 300).expect("there is a limit");
    assert!(status == 429 && problem["retry_after_ms"].as_u64() > Some(0), "{problem}");
    (count, text(&problem["limit"]).to_owned())
}

#[test]
fn a_grant_gives_a_bot_a_separate_and_larger_budget_until_it_ends() {
    let dir = tempfile::tempdir().expect("a directory");
    let (node, mut alice) = start(dir.path(), "[budgets]\nnew_chats = { at_once = 8, per_day = 1 }");
    assert_eq!(alice.must("POST", "/v1/bots", json!({"name": "tides"}))["owner"], *alice.id);
    let mut bot = alice.key(&node, &ALL);
    assert_eq!(bot.get("/v1/me")["owner"], *alice.id);
    let create =
        |caller: &mut Person| exhaust(caller, "POST", "/v1/channels", Some(&json!({"class": "group"})));
    assert_eq!(
        [&mut bot, &mut alice].map(create),
        [6, 2].map(|count| (count, "budgets.new_chats".to_owned()))
    );

    let is_listed = |factor| node.operate(&["user", "grant", "tides", factor]).stdout.contains("bcbcbcbcbc");
    assert!(is_listed("5"));
    assert!((30..=40).contains(&create(&mut bot).0));
    assert_eq!(create(&mut alice).0, 0);
    assert!(!is_listed("1"));
}

#[test]
fn large_answers_cost_more_reads_and_leave_the_writes() {
    let dir = tempfile::tempdir().expect("a directory");
    let (_node, mut alice) = start(dir.path(), "[allowances]\nreads = { at_once = 200, per_second = 1 }");
    let group = alice.open_group();
    alice.write(&group, &"\u{1}".repeat(40_000)); // 240 kB in JSON
    let (count, limit) = exhaust(&mut alice, "GET", &format!("{group}/events"), None);
    assert!(count < 10 && limit == "allowances.reads", "{count} {limit}");
    assert_eq!(exhaust(&mut alice, "GET", "/v1/updates", None).1, "allowances.reads");
    alice.write(&group, "this still works");
}

#[test]
fn the_files_of_a_bot_count_for_its_owner_also_after_it_is_deleted() {
    let dir = tempfile::tempdir().expect("a directory");
    let (node, mut alice) = start(dir.path(), "[media]\nuser_mb_max = 1");
    let group = alice.open_group();
    alice.add_bot(&group);
    let mut bot = alice.key(&node, &ALL);
    // Each file counts with 64 KB more than its size.
    let upload = |caller: &mut Person| caller.status("POST", &format!("{group}/files?name=a"), json!("x"));
    wait("the quota is used up", || (upload(&mut bot) == 507).then_some(()));
    alice.must("DELETE", "/v1/bots/tides", Value::Null);
    assert_eq!(upload(&mut alice), 507);
}

#[test]
fn the_cpu_time_for_the_payloads_of_a_webhook_is_charged() {
    let dir = tempfile::tempdir().expect("a directory");
    let (_node, mut alice) = start(dir.path(), "[allowances]\nreads = { at_once = 20, per_second = 1 }");
    let hooks = alice.open_group() + "/hooks";
    let hook = alice.must("POST", &hooks, json!({"name": "Alerts", "password": super::PASSWORD}));
    let payload = json!({"blocks": vec![json!({}); 50_000]}); // it has no text, so it gets 400
    let mut answers = (0..200).map(|_| alice.ask("POST", text(&hook["path"]), Some(&payload)).1);
    assert!(answers.any(|problem| problem["limit"] == "allowances.reads"));
}
