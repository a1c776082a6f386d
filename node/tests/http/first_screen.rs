//! The size and the validator of the first screen, in both of its forms.

use std::io::{Read, Write};

use flate2::read::GzDecoder;
use serde_json::{Value, json};
use throng_wire::frame::{Answer, Frame, Split, split};

use super::connect;
use crate::channels::Person;
use crate::channels::history::busy_chat;
use crate::rig::{self, Node};

struct Reply {
    head: String,
    /// Length of the body as it was sent.
    sent: usize,
    plain: Vec<u8>,
}

impl Reply {
    fn field(&self, name: &str) -> Option<&str> {
        self.head.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(": "))
    }
}

fn get(node: &Node, path: &str, token: &str, field: &str) -> Reply {
    send(node, &format!("GET {path}"), token, &format!("{field}\r\n\r\n"))
}

/// `rest` has further fields, the empty line and the body.
fn send(node: &Node, request: &str, token: &str, rest: &str) -> Reply {
    let mut stream = connect(node);
    let mut bytes = Vec::new();
    let head = format!("{request} HTTP/1.1\r\nHost: x\r\nConnection: close\r\nAuthorization: Bearer {token}");
    write!(stream, "{head}\r\n{rest}").and_then(|()| stream.read_to_end(&mut bytes)).expect("an answer");
    let body = bytes.split_off(bytes.windows(4).position(|four| four == b"\r\n\r\n").expect("a head") + 4);
    let mut reply =
        Reply { head: String::from_utf8(bytes).expect("text"), sent: body.len(), plain: Vec::new() };
    match reply.field("content-encoding") {
        Some(_) => drop(GzDecoder::new(&body[..]).read_to_end(&mut reply.plain).expect("gzip")),
        None => reply.plain = body,
    }
    reply
}

fn count_chats(person: &mut Person) -> usize {
    let mut count = 0;
    let mut cursor = String::new();
    loop {
        let page = person.get(&format!("/v1/channels?limit=200{cursor}"));
        count += page["channels"].as_array().expect("a list").len();
        if page["more"] != true {
            return count;
        }
        cursor = format!("&cursor={}", page["cursor"].as_str().expect("a cursor"));
    }
}

/// Creates 500 groups. The newest 50 have a name and a message, and the newest 5 have 25 messages.
fn fill(alice: &mut Person) -> String {
    let mut path = String::new();
    for number in (0..500).rev() {
        // The shards of different channels reach the inbox in any order.
        if number == 49 {
            rig::wait("the inbox has the older chats", || (count_chats(alice) == 450).then_some(()));
        }
        let (_, channel) = alice.ask("POST", "/v1/channels", Some(&json!({"class": "group"})));
        let id = channel["id"].as_str().expect("an id");
        path = format!("/v1/channels/{id}");
        if number < 50 {
            assert_eq!(alice.ask("PATCH", &path, Some(&json!({"name": format!("Club {number}")}))).0, 200);
            for line in 0..if number < 5 { 25 } else { 1 } {
                let text = json!({"text": format!("Shall we meet at {line}, next to the old bridge? The code is {id}")});
                assert_eq!(alice.ask("POST", &format!("{path}/messages"), Some(&text)).0, 201);
            }
        }
    }
    rig::wait("the inbox has all messages", || {
        let inbox = alice.get("/v1/inbox");
        let channels = inbox["channels"].as_array()?;
        let heads = channels.iter().filter_map(|channel| channel["head"].as_u64());
        (heads.sum::<u64>() == 45 * 3 + 5 * 27).then_some(())
    });
    path
}

/// Returns the answers in the form for SDKs, with their request ids.
fn answers(body: &[u8]) -> Vec<(u64, Answer)> {
    let mut rest = body.strip_prefix(&[1]).expect("the first epoch");
    let mut answers = Vec::new();
    while let Ok(Split::Frame { payload, .. }) = split(rest, usize::MAX) {
        let Ok(Some(Frame::Answer(request, answer))) = Frame::decode(&rest[payload.clone()]) else {
            panic!("{rest:?}")
        };
        answers.push((request.0, answer));
        rest = &rest[payload.end..];
    }
    assert!(rest.is_empty());
    answers
}

#[test]
fn the_first_screen_of_500_chats_takes_at_most_32_kib_and_is_not_sent_twice() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &["--shards", "4"]);
    let mut alice = Person::log_in(&node, "alice");
    let top = fill(&mut alice);
    let token = alice.token.clone();
    let paths = ["/v1/inbox", "/v1/inbox/frames"];
    let [json, frames] = paths.map(|path| get(&node, path, &token, "Accept-Encoding: br, gzip;q=0.5"));
    for (path, packed) in paths.into_iter().zip([&json, &frames]) {
        assert!(packed.sent <= 32 * 1024 && packed.sent < packed.plain.len(), "{path}: {}", packed.sent);
        println!("{path}: {} bytes, sent as {}", packed.plain.len(), packed.sent);
        let plain = get(&node, path, &token, "Accept-Encoding: gzip;q=0");
        assert!(plain.sent == packed.plain.len() && plain.plain == packed.plain);
    }

    let inbox: Value = serde_json::from_slice(&json.plain).expect("JSON");
    let channels = inbox["channels"].as_array().expect("channels");
    let has_all =
        |it: &Value| it["name"].is_string() && it["newest"]["text"].is_string() && it["sender"] == alice.id;
    assert!(channels.len() == 50 && channels.iter().all(has_all), "{inbox}");
    assert_eq!(channels[0]["events"].as_array().map(Vec::len), Some(20));

    let answers = answers(&frames.plain);
    let [(1, Answer::Synced(list)), rest @ ..] = &answers[..] else { panic!("{answers:?}") };
    assert_eq!((list.entries.len(), rest.len()), (50, 100));
    for ((pair, entry), place) in rest.chunks(2).zip(&list.entries).zip(1..) {
        let [(one, Answer::Page(page)), (other, Answer::MembersPage(members))] = pair else {
            panic!("{pair:?}")
        };
        assert_eq!((*one, *other, page.channel), (place, place, entry.channel));
        assert_eq!(page.events.len() as u64, if place <= 5 { entry.head.0 } else { 1 });
        assert_eq!(members.members[0].user.to_string(), alice.id);
    }

    let again = |path, reply: &Reply| {
        get(&node, path, &token, &format!("If-None-Match: {}", reply.field("etag").expect("a validator")))
    };
    let statuses = || {
        [again(paths[0], &json), again(paths[1], &frames)].map(|it| (it.head[9..12].to_owned(), it.sent > 0))
    };
    assert_eq!(statuses(), [("304".to_owned(), false), ("304".to_owned(), false)]);
    assert_eq!(alice.ask("POST", &format!("{top}/messages"), Some(&json!({"text": "news"}))).0, 201);
    rig::wait("both have changed", || {
        statuses().iter().all(|it| *it == ("200".to_owned(), true)).then_some(())
    });
}

#[test]
fn one_request_loads_events_and_names_and_leaves_out_what_cannot_be_read() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &["--shards", "4"]);
    let [mut alice, mut bob] = ["alice", "bob"].map(|name| Person::log_in(&node, name));
    let group =
        |owner: &mut Person| owner.must("POST", "/v1/channels", json!({"class": "group"}))["id"].take();
    let [named, unnamed, foreign] = [group(&mut alice), group(&mut alice), group(&mut bob)];
    let path = format!("/v1/channels/{}", named.as_str().expect("an id"));
    alice.must("PATCH", &path, json!({"name": "Club"}));
    let long =
        alice.must("POST", &format!("{path}/messages"), json!({"text": "x".repeat(10_000)}))["seq"].take();
    let load = |rows: Value| {
        let body = json!({"rows": rows}).to_string();
        let fields = format!("Content-Type: application/json\r\nContent-Length: {}", body.len());
        send(&node, "POST /v1/inbox/rows", &alice.token, &format!("{fields}\r\n\r\n{body}"))
    };
    let rows = [(&named, None), (&unnamed, None), (&foreign, None), (&named, Some(1)), (&foreign, Some(1))];
    let rows = rows.into_iter().chain([0, 99, u64::MAX].map(|seq| (&named, Some(seq))));
    let mut found =
        answers(&load(rows.map(|(channel, seq)| json!({"channel": channel, "seq": seq})).collect()).plain);
    found.sort_by_key(|(place, _)| *place);
    let is_complete = matches!(
        found[..],
        [
            (1, Answer::Settings(_)),
            (2, Answer::Settings(_)),
            (2, Answer::MembersPage(_)),
            (4, Answer::Page(_)),
            (4, Answer::MembersPage(_))
        ]
    );
    assert!(is_complete, "{found:?}");

    let repeated = |seq: &Value, times| load(vec![json!({"channel": named, "seq": seq}); times].into());
    assert!((10_000..=512 * 1024).contains(&repeated(&long, 200).plain.len()));
    for refused in [repeated(&long, 201), repeated(&Value::Null, 1_001)] {
        assert!(refused.head.starts_with("HTTP/1.1 422"), "{}", refused.head);
    }
}

#[test]
fn both_forms_for_sdks_have_pages_of_messages_if_asked() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    let [mut alice, mut bob] = ["alice", "bob"].map(|name| Person::log_in(&node, name));
    let chat = busy_chat(&mut alice, &mut bob);
    let summary = |answers: &[(u64, Answer)]| {
        let [.., (1, Answer::HistoryPage(page)), (1, Answer::MembersPage(members))] = answers else {
            panic!("{answers:?}")
        };
        (
            Vec::from_iter(page.events.iter().map(|event| event.seq.0)),
            page.last.0,
            members.members[0].member.0,
        )
    };
    let screen = get(&node, "/v1/inbox/frames?history=true&unknown=1", &alice.token, "Accept: */*");
    assert_eq!(summary(&answers(&screen.plain)), (vec![1, 2, 3, 6], 40, 1));

    let body = json!({"rows": [{"channel": chat.rsplit('/').next(), "seq": 30}]}).to_string();
    let rest = format!("Content-Type: application/json\r\nContent-Length: {}\r\n\r\n{body}", body.len());
    let rows = send(&node, "POST /v1/inbox/rows?history=true", &alice.token, &rest);
    assert_eq!(summary(&answers(&rows.plain)), (vec![6], 30, 2));
}
