//! Pages of messages over HTTP.

use serde_json::{Value, json};

use super::{Person, seqs};
use crate::rig::{self, Node};

/// Makes a direct chat with the messages 3 and 6, and returns its path. Events 4 and 5 and those from 7 to 40 only change them.
pub(crate) fn busy_chat(alice: &mut Person, bob: &mut Person) -> String {
    let chat = alice.open(bob);
    let messages = format!("{chat}/messages");
    alice.must("POST", &messages, json!({"text": "lunch?"}));
    bob.must("POST", &messages, json!({"text": "yes", "thread": 3}));
    alice.must("PATCH", &format!("{messages}/3"), json!({"text": "lunch at one?"}));
    bob.must("POST", &messages, json!({"text": "see you"}));
    for method in ["PUT", "DELETE"].into_iter().cycle().take(33) {
        alice.must(method, &format!("{messages}/6/reactions/%F0%9F%91%8D"), Value::Null);
    }
    assert_eq!(bob.must("POST", &messages, json!({"text": "at one", "thread": 3}))["seq"], 40);
    rig::wait("the inbox has all events", || {
        (alice.get("/v1/channels")["channels"][0]["head"] == 40).then_some(())
    });
    chat
}

#[test]
fn pages_of_messages_have_their_changes_and_name_their_range() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    let [mut alice, mut bob] = ["alice", "bob"].map(|name| Person::log_in(&node, name));
    let messages = busy_chat(&mut alice, &mut bob) + "/messages";

    let page = alice.get(&format!("{messages}?limit=2"));
    let [edited, liked] = [0, 1].map(|at| &page["events"][at]);
    assert_eq!((&edited["text"], &edited["replies"]), (&json!("lunch at one?"), &json!(2)));
    assert_eq!(liked["reactions"], json!([{"emoji": "👍", "count": 1, "own": true}]));
    assert_eq!(liked["sender_id"], bob.id);
    for (query, events, after, last, more, counted) in [
        ("limit=2", vec![3, 6], 2, 40, true, 0),
        ("limit=1", vec![6], 3, 40, true, 1),
        ("before=20&epoch=1", vec![1, 2, 3, 6], 0, 19, false, 0),
        ("before=0", vec![], 0, 0, false, 0),
        ("after=2&limit=1", vec![3], 2, 5, true, 0),
        ("after=20", vec![], 20, 40, false, 2),
        ("after=99", vec![], 40, 40, false, 2),
    ] {
        let page = alice.get(&format!("{messages}?{query}"));
        let range = json!([page["after"], page["last"], page["more"], page["messages"], page["head"]]);
        assert_eq!((seqs(&page), range), (events, json!([after, last, more, counted, 40])), "{query}");
    }
    for (query, code) in
        [("before=9&after=1", "protocol"), ("epoch=2", "stale_epoch"), ("limit=201", "limit")]
    {
        assert_eq!(alice.ask("GET", &format!("{messages}?{query}"), None).1["code"], code, "{query}");
    }
}

#[test]
fn reactions_do_not_bury_the_messages_of_the_first_screen() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    let [mut alice, mut bob] = ["alice", "bob"].map(|name| Person::log_in(&node, name));
    let chat = busy_chat(&mut alice, &mut bob);
    let mut row = |query: &str| alice.get(&format!("/v1/inbox{query}"))["channels"][0].take();

    let raw = row("");
    assert_eq!((&raw["newest"]["seq"], seqs(&raw)), (&json!(40), Vec::from_iter(21..=40)));
    assert_eq!((&raw["preview"]["text"], &raw["preview"]["sender_id"]), (&json!("see you"), &json!(bob.id)));
    let shown = row("?history=true");
    assert_eq!((&shown["newest"]["text"], &shown["sender"]), (&json!("see you"), &json!(bob.id)));
    assert_eq!((seqs(&shown), &shown["preview"]), (vec![1, 2, 3, 6], &Value::Null));

    bob.must("POST", &format!("{chat}/messages"), json!({"text": "here"}));
    let plain = rig::wait("the inbox has the message", || Some(row("")).filter(|row| row["head"] == 41));
    assert_eq!(plain["preview"], Value::Null);
}
