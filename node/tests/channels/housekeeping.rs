//! Opening and archiving a group, and mentions of those who are online.

use serde_json::json;

use super::Person;
use super::threads::{counts, group};
use crate::rig::{self, Node};

#[test]
fn a_group_is_opened_without_its_past_and_then_archived() {
    // SPEC W-SET-14, W-SET-15
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &["--shards", "4"]);
    let mut people = ["alice", "bob", "carol"].map(|name| Person::log_in(&node, name));
    let chat = group(&mut people, "group", 2);
    let messages = format!("{chat}/messages");
    let [alice, _, carol] = &mut people;
    alice.must("POST", &messages, json!({"text": "a private plan"}));
    let opened = alice.must("PATCH", &chat, json!({"name": "Plans", "open": true, "listed": true}));
    assert_eq!(opened["class"], "open");
    alice.must("POST", &messages, json!({"text": "a public plan"}));
    carol.must("PUT", &format!("{chat}/members/me"), json!(null));
    let hits = rig::wait("the message is found", || {
        Some(carol.get("/v1/search?q=plan").to_string()).filter(|hits| hits.contains("public"))
    });
    for read in [hits, carol.get(&messages).to_string(), carol.get(&format!("{chat}/events")).to_string()] {
        assert!(read.contains("public") && !read.contains("private"), "{read}");
    }

    alice.must("PATCH", &chat, json!({"archived": true}));
    let (status, problem) = alice.ask("POST", &messages, Some(&json!({"text": "one more"})));
    assert!(status == 403 && problem.to_string().contains("archived"), "{problem}");
    assert_eq!(carol.get(&chat)["settings"]["archived"], true);
    rig::wait("the chat is marked", || {
        (carol.get("/v1/inbox")["channels"][0]["archived_for_all"] == true).then_some(())
    });
    assert_eq!(carol.get("/v1/directory")["groups"], json!([]));
    assert_eq!(carol.get("/v1/directory?q=plans")["groups"][0]["archived"], true);
}

#[test]
fn here_mentions_many_needs_the_right_and_makes_no_one_follow_a_thread() {
    // SPEC W-ATT-8
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &["--shards", "4"]);
    let mut people = ["alice", "bob", "carol"].map(|name| Person::log_in(&node, name));
    let chat = group(&mut people, "group", 3);
    let messages = format!("{chat}/messages");
    let [alice, bob, carol] = &mut people;
    let here =
        |count: usize| json!({"text": "lunch?", "here": true, "mentions": Vec::from_iter((3..).take(count))});
    alice.must("POST", &messages, here(200));
    bob.must("POST", &messages, json!({"text": "yes", "thread": 4}));
    assert_eq!([counts(bob, 5), counts(carol, 5)], [[1, 0, 0, 0], [1, 1, 0, 0]]);
    let sent = &carol.get(&format!("{chat}/events?after=3"))["events"][0];
    assert!(sent["here"] == true && sent["mentions"][199] == 202, "{sent}");

    assert_eq!(alice.ask("POST", &messages, Some(&here(201))).1["code"], "limit");
    let in_thread = json!({"text": "anyone?", "here": true, "thread": 4});
    assert_eq!(alice.ask("POST", &messages, Some(&in_thread)).1["code"], "unsupported");
    alice.must("PATCH", &chat, json!({"mention_all": "admin"}));
    assert_eq!(bob.ask("POST", &messages, Some(&here(1))).0, 403);
}
