//! Search on real nodes.

pub(crate) mod keeping;

use std::fs;
use std::path::Path;

use serde_json::{Value, json};

use crate::channels::Person;
use crate::rig::{Node, throng, wait};

/// Starts a node with one shard, and logs in there.
pub(crate) fn start(dir: &Path, settings: &str) -> (Node, Person) {
    let config = dir.join("throng.toml");
    fs::write(&config, settings).expect("written");
    let node =
        Node::start(&dir.join("data"), &["--shards", "1", "--config", config.to_str().expect("a path")]);
    let alice = Person::log_in(&node, "alice");
    (node, alice)
}

fn path(query: &str) -> String {
    format!("/v1/search?q={}", String::from_iter(query.bytes().map(|byte| format!("%{byte:02x}"))))
}

/// The snippets of a page, with their matches in brackets.
fn snippets(page: &Value) -> Vec<String> {
    let piece = |piece: &Value| match piece["text"].as_str().expect("a text") {
        text if piece["marked"] == true => format!("[{text}]"),
        text => text.to_owned(),
    };
    let hits = page["hits"].as_array().expect("hits").iter();
    hits.map(|hit| hit["snippet"].as_array().expect("pieces").iter().map(piece).collect()).collect()
}

impl Person {
    /// Creates an open group, and returns its path.
    pub(crate) fn open_group(&mut self) -> String {
        let group = self.must("POST", "/v1/channels", json!({"class": "open"}));
        format!("/v1/channels/{}", group["id"].as_str().expect("an id"))
    }

    pub(crate) fn group_with(&mut self, settings: Value) -> String {
        let path = self.open_group();
        self.must("PATCH", &path, settings);
        path
    }

    /// Joins an open group with PUT, or leaves it with DELETE.
    pub(crate) fn set_membership(&mut self, method: &str, group: &str) {
        self.must(method, &format!("{group}/members/me"), Value::Null);
    }

    /// Sends a message, and returns its path.
    pub(crate) fn write(&mut self, channel: &str, text: &str) -> String {
        let messages = format!("{channel}/messages");
        format!("{messages}/{}", self.must("POST", &messages, json!({"text": text}))["seq"])
    }

    pub(crate) fn search(&mut self, query: &str) -> Vec<String> {
        snippets(&self.complete_page(&path(query)))
    }

    fn complete_page(&mut self, path: &str) -> Value {
        wait(path, || Some(self.ask("GET", path, None).1).filter(|page| page["complete"] == true))
    }

    /// Waits for these hits only. Other chats may reach the index and the list of chats later, which [`Node::settle`]
    /// waits for.
    fn await_hits(&mut self, query: &str, count: usize) {
        wait(query, || (self.search(query).len() == count).then_some(()));
    }
}

#[test]
fn words_phrases_and_operators_find_messages_in_any_script() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    let [mut alice, mut bob] = ["alice", "bob"].map(|name| Person::log_in(&node, name));
    let direct = alice.open(&bob);
    let group = alice.group_with(json!({"name": "Chess club"}));
    bob.open(&alice);
    bob.write(&direct, "Lunch with Frau Müller 👍🏽");
    for text in ["ann@example.com has lunch", "see https://example.org/a?b=1", "明日は東京へ", "กินข้าวยัง"]
    {
        alice.write(&group, text);
    }
    let file = dir.path().join("Lunch menu.txt");
    fs::write(&file, "soup").expect("written");
    assert_eq!(crate::rig::run(node.command("send", "alice", "bob").arg("--file").arg(file)).code, Some(0));
    node.settle();

    let [menu, of_ann, of_bob] =
        ["[Lunch] menu.txt", "ann@example.com has [lunch]", "[Lunch] with Frau Müller 👍🏽"];
    let cases: [(&str, &[&str]); 21] = [
        ("LUN", &[menu, of_ann, of_bob]),
        ("muller 👍", &["Lunch with Frau [Müller] [👍🏽]"]),
        ("\"muller frau\"", &[]),
        ("ann@example.com", &["[ann@example.com] has lunch"]),
        ("https://example.org/a?b=1", &["see [https://example.org/a?b=1]"]),
        ("東京", &["明日は[東京]へ"]),
        ("ข้าว", &["กิน[ข้าว]ยัง"]),
        ("lunch has:file", &[menu]),
        ("lunch from:bob", &[of_bob]),
        ("lunch from:me in:@bob", &[menu]),
        ("lunch from:nobody", &[]),
        ("lunch in:chess", &[of_ann]),
        ("lunch in:\"chess team\"", &[]),
        ("lunch after:2020-02-29 before:2999-01-01", &[menu, of_ann, of_bob]),
        ("lunch before:2020-01-01", &[]),
        ("lunch after:2999-01-01", &[]),
        ("has:file", &["Lunch menu.txt"]),
        ("from:bob", &["Lunch with Frau Müller 👍🏽"]),
        ("from:bob has:file", &[]),
        ("in:@bob", &["Lunch menu.txt", "Lunch with Frau Müller 👍🏽"]),
        ("before:2020-01-01", &[]),
    ];
    for (query, expected) in cases {
        assert_eq!(alice.search(query), expected, "{query}");
    }
    for query in ["from: *", "x before:2021-02-29", &"a ".repeat(1_000)] {
        let (status, problem) = alice.ask("GET", &path(query), None);
        assert_eq!((status, &problem["code"]), (422, &json!("limit")), "{query}");
    }
    let data = dir.path().to_str().expect("a path");
    let said = throng(&[
        "search",
        "--as",
        "alice",
        "--data-dir",
        data,
        "--server",
        &node.websocket(),
        "frau",
        "mul",
    ]);
    assert!(said.stdout.ends_with(" bob: Lunch with Frau Müller 👍🏽\n"), "{}{}", said.stdout, said.stderr);
}

#[test]
fn pages_have_each_message_once_with_its_current_text() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    let mut alice = Person::log_in(&node, "alice");
    let groups = ["a", "b", "c"].map(|name| alice.group_with(json!({"name": name})));
    let sent: Vec<_> = (0..30).map(|n| alice.write(&groups[n % 3], &format!("note n{n}x"))).collect();
    node.settle();
    assert_eq!(alice.search("n29x"), ["note [n29x]"]);
    alice.must("PATCH", &sent[29], json!({"text": "corrected"}));
    alice.must("DELETE", &sent[28], Value::Null);
    assert_eq!([alice.search("n29x"), alice.search("n28x")], [[""; 0]; 2]);

    let mut page = alice.complete_page("/v1/search?q=note&limit=7");
    let mut ids = Vec::new();
    loop {
        ids.extend(page["hits"].as_array().expect("hits").iter().map(|hit| hit["event"]["id"].to_string()));
        let Some(next) = page["next"].as_str() else { break };
        page = alice.complete_page(&format!("/v1/search?q=note&limit=7&cursor={next}"));
    }
    assert!(ids.len() == 28 && ids.is_sorted_by(|one, other| one > other), "{ids:?}");
    alice.await_hits("corrected", 1);
}

/// With so many chats, some shards are asked before the others.
#[test]
fn short_pages_have_the_newest_hits_of_many_chats() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &["--shards", "4"]);
    let mut alice = Person::log_in(&node, "alice");
    for number in 0..120 {
        let group = alice.open_group();
        alice.write(&group, if number % 3 == 0 { "note" } else { "other" });
    }
    let mut hits =
        |limit| alice.complete_page(&format!("/v1/search?q=note&limit={limit}"))["hits"].as_array().cloned();
    let all = wait("all are found", || hits(50).filter(|all| all.len() == 40));
    (1..10).for_each(|limit| assert_eq!(hits(limit).as_deref(), Some(&all[..limit])));
}

/// A hidden hit would take the place of the one visible hit, or lead to a next page.
#[test]
fn hidden_messages_leave_no_trace_in_an_answer() {
    let dir = tempfile::tempdir().expect("a directory");
    let (node, mut owner) = start(dir.path(), "[channels]\nconsent = true");
    let mut eve = Person::log_in(&node, "eve");
    let own = eve.group_with(json!({"name": "own"}));
    eve.write(&own, "secret of eve");
    let [late, left, other] = [(); 3].map(|()| owner.group_with(json!({"hide_history": true})));
    eve.set_membership("PUT", &left);
    let edited = owner.write(&left, "harmless");
    eve.set_membership("DELETE", &left);
    owner.must("PATCH", &edited, json!({"text": "secret"}));
    let request = owner.open(&eve);
    for channel in [&late, &late, &left, &other, &other, &request] {
        owner.write(channel, "secret");
    }
    eve.set_membership("PUT", &late);
    owner.write(&late, "welcome");
    node.settle();
    assert_eq!((eve.search("welcome").len(), owner.search("secret").len()), (1, 7));

    for channel in [&late, &left, &other].map(|path| path.trim_start_matches("/v1/channels/")) {
        let page = eve.complete_page(&format!("/v1/search?q=secret&limit=1&channel={channel}"));
        assert_eq!(page, json!({"hits": [], "complete": true}));
    }
    // With many channels, rights are checked after the index was searched.
    for more in [0, 10] {
        for _ in 0..more {
            let group = eve.group_with(json!({"name": "more"}));
            eve.write(&group, "filler");
        }
        eve.await_hits("filler", more);
        let page = eve.complete_page("/v1/search?q=secret&limit=1");
        assert_eq!((snippets(&page), &page["next"]), (vec!["[secret] of eve".to_owned()], &Value::Null));
    }
}
