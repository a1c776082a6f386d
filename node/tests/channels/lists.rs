//! Pinned messages, threads, links and times over HTTP.

use serde_json::{Value, json};
use throng_client::{Client, ClientOptions};
use throng_wire::Seq;
use throng_wire::frame::Selection;

use super::{Person, seqs};
use crate::rig::{self, Node};

fn texts(events: &Value) -> Vec<&str> {
    let events = events.as_array().expect("a list").iter();
    events.map(|event| event["text"].as_str().unwrap_or_default()).collect()
}

/// SPEC W-ID-5, W-PIN-1, W-THR-1, W-LIST-1, W-LIST-2.
#[test]
fn pins_threads_and_links_work_over_http() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    let [mut alice, mut bob, mut eve] = ["alice", "bob", "eve"].map(|name| Person::log_in(&node, name));
    let channel = alice.open(&bob);
    let mut say = |message: Value| alice.ask("POST", &format!("{channel}/messages"), Some(&message));
    let plan = say(json!({"text": "lunch?"})).1;
    let seq = &plan["seq"];
    let ts = plan["ts"].as_u64().expect("a time");
    assert_eq!(say(json!({"text": "yes", "thread": seq})).0, 201);
    assert_eq!(say(json!({"text": "at one", "thread": seq, "reply_to": 4})).0, 201);
    assert_eq!(say(json!({"text": "x", "thread": 4})).1["code"], "no_target");
    assert_eq!(say(json!({"text": "x", "reply_to": 99})).1["code"], "no_target");

    let pin = format!("{channel}/pins/{seq}");
    assert_eq!(bob.ask("PUT", &pin, None).0, 200);
    assert_eq!(bob.ask("PUT", &pin, None).1["code"], "unchanged");
    let pins = alice.get(&format!("{channel}/pins"));
    assert_eq!((texts(&pins["events"]), &pins["more"]), (vec!["lunch?"], &json!(false)));
    let first = &pins["events"][0];
    assert_eq!(first["replies"], 2);
    let thread = alice.get(&format!("{channel}/messages/{seq}/thread?limit=1"));
    assert_eq!((texts(&thread["events"]), &thread["more"]), (vec!["at one"], &json!(true)));
    assert_eq!(&thread["events"][0]["thread"], seq);

    let link = format!("/v1/events/{}", first["id"].as_str().expect("an id"));
    let found = bob.get(&link);
    assert_eq!(
        (&found["event"], format!("/v1/channels/{}", found["channel"].as_str().expect("an id"))),
        (first, channel.clone())
    );
    let others = bob.get(&format!("{channel}/events"));
    let ids = others["events"].as_array().expect("a list").iter().map(|event| event["id"].as_str());
    assert!(ids.is_sorted_by(|one, next| one < next), "{others}");
    assert_eq!(eve.ask("GET", &link, None).1["code"], "not_found");
    assert_eq!(bob.ask("GET", "/v1/events/123", None).0, 400);

    let since = bob.get(&format!("{channel}/events?since={ts}"));
    assert!(texts(&since["events"]).ends_with(&["lunch?", "yes", "at one", ""]), "{since}");
    assert_eq!(bob.get(&format!("{channel}/events?since={}", ts + 3_600_000))["events"], json!([]));
    unpin_in_a_session(&node, &alice, &channel, seq);
    assert_eq!(alice.get(&format!("{channel}/pins"))["events"], json!([]));
}

#[test]
fn messages_over_http_mention_people_and_carry_attributes() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    let [mut alice, mut bob] = ["alice", "bob"].map(|name| Person::log_in(&node, name));
    let channel = alice.open(&bob);
    let mut say = |message: &Value| alice.ask("POST", &format!("{channel}/messages"), Some(message));
    for (field, value, code) in [
        ("attributes", json!({"1": "Aw=="}), "unsupported"),
        ("attributes", json!({"64": "?"}), "protocol"),
        ("attributes", json!({"64": "AAAA".repeat(400)}), "limit"),
        ("mentions", json!((1..=51).collect::<Vec<_>>()), "limit"),
    ] {
        assert_eq!(say(&json!({"text": "x", field: value})).1["code"], code, "{field}: {value}");
    }
    let sent = json!({"text": "look", "mentions": [1, 2], "silent": true, "attributes": {"64": "AQI="}});
    assert_eq!(say(&sent).1["seq"], 3, "nothing else was stored");
    let event = &bob.get(&format!("{channel}/events?after=2"))["events"][0];
    assert!(["mentions", "silent", "attributes"].iter().all(|field| event[field] == sent[field]), "{event}");
    rig::wait("the mention is counted", || {
        (bob.get("/v1/channels")["channels"][0]["mentions"] == 1).then_some(())
    });
}

#[test]
fn history_around_an_event_contains_it_however_long_the_others_are() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    let [mut alice, mut bob] = ["alice", "bob"].map(|name| Person::log_in(&node, name));
    let channel = alice.open(&bob);
    for seq in 3..=60 {
        let message = json!({"text": "x".repeat(if seq <= 10 { 1 } else { 16_000 })});
        assert_eq!(alice.ask("POST", &format!("{channel}/messages"), Some(&message)).0, 201);
    }
    let mut around = |seq, limit| seqs(&bob.get(&format!("{channel}/events?around={seq}&limit={limit}")));
    assert_eq!(
        [around(6, 5), around(1, 5), around(0, 5)],
        [[4, 5, 6, 7, 8], [1, 2, 3, 4, 5], [1, 2, 3, 4, 5]]
    );
    assert_eq!([around(6, 1), around(99, 1)], [[6], [60]]);
    let cut = around(50, 200);
    assert!(cut.len() < 60 && cut.contains(&50) && cut.is_sorted_by(|one, next| one + 1 == *next), "{cut:?}");
}

/// The same with the Rust SDK.
fn unpin_in_a_session(node: &Node, person: &Person, path: &str, seq: &Value) {
    let channel = path.rsplit('/').next().and_then(|id| id.parse().ok()).expect("an id");
    let seq = Seq(seq.as_u64().expect("a number"));
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
    runtime.block_on(async {
        let url = format!("ws://{}", node.websocket());
        let options = ClientOptions::new([url.as_str()], person.token.clone());
        let (client, _notices) = Client::connect_with_notices(options).await.expect("a session");
        let list = async |selection| client.list(channel, selection).await.expect("an answer");
        let pins = list(Selection::Pinned { before: Seq(0) }).await;
        assert_eq!((pins.events[0].seq, pins.changes[0].replies), (seq, 2));
        let thread = list(Selection::Thread { first: seq, before: Seq(0) }).await;
        assert!(thread.events.iter().all(|event| event.attributes.as_ref().thread() == Some(seq)));
        assert_eq!((thread.events.len(), thread.more), (2, false));
        let since = list(Selection::Since(thread.events[0].ts)).await;
        assert_eq!(since.events.last().map(|event| event.seq), Some(since.head));
        client.pin(channel, seq, false).await.expect("unpinned");
        client.pin(channel, seq, false).await.expect("as requested");
    });
}

#[test]
fn unknown_names_are_refused_and_named() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    let [mut alice, bob] = ["alice", "bob"].map(|name| Person::log_in(&node, name));
    let channel = alice.open(&bob);
    for (method, path, body, name) in [
        ("GET", "/v1/updates?timeout=25".to_owned(), None, "`timeout`"),
        ("GET", format!("{channel}/events?page=1"), None, "`page`"),
        ("POST", format!("{channel}/messages"), Some(json!({"text": "x", "replyTo": 1})), "`replyTo`"),
    ] {
        let (status, problem) = alice.ask(method, &path, body.as_ref());
        assert!(status == 400 && problem["detail"].to_string().contains(name), "{path}: {problem}");
    }
}
