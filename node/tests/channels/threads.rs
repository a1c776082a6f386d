//! Threads with their own unread counts, and mentions that edits add.

use serde_json::{Value, json};

use super::Person;
use crate::rig::{self, Node};

/// Creates a group of three, and returns its path.
pub(super) fn group(people: &mut [Person; 3], class: &str, members: usize) -> String {
    let members: Vec<_> = people[1..members].iter().map(|person| person.id.clone()).collect();
    let (_, made) = people[0].ask("POST", "/v1/channels", Some(&json!({"class": class, "members": members})));
    format!("/v1/channels/{}", made["id"].as_str().expect("an id"))
}

/// Waits until the only chat of a person has this head. Returns its unread messages, mentions, replies and mentions in those.
pub(super) fn counts(person: &mut Person, head: u64) -> [u64; 4] {
    let row = rig::wait("the inbox has moved", || {
        Some(person.get("/v1/channels")["channels"][0].clone()).filter(|row| row["head"] == head)
    });
    ["unread", "mentions", "unread_replies", "reply_mentions"].map(|name| row[name].as_u64().unwrap_or(0))
}

#[test]
fn replies_are_unread_only_for_those_who_follow_their_thread() {
    // SPEC W-THR-3, W-THR-4, W-THR-5
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &["--shards", "4"]);
    let mut people = ["alice", "bob", "carol"].map(|name| Person::log_in(&node, name));
    let chat = group(&mut people, "group", 3);
    let say = |person: &mut Person, message: Value| {
        assert_eq!(person.ask("POST", &format!("{chat}/messages"), Some(&message)).0, 201)
    };
    let [alice, bob, carol] = &mut people;
    say(alice, json!({"text": "lunch?"}));
    (5..=6).for_each(|_| say(bob, json!({"text": "yes", "thread": 4})));
    assert_eq!(
        [counts(alice, 6), counts(bob, 6), counts(carol, 6)],
        [[0, 0, 2, 0], [1, 0, 0, 0], [1, 0, 0, 0]]
    );
    say(alice, json!({"text": "you too?", "thread": 4, "mentions": [3]}));
    say(bob, json!({"text": "at one", "thread": 4, "also_in_chat": true}));
    assert_eq!(
        [counts(alice, 8), counts(bob, 8), counts(carol, 8)],
        [[1, 0, 3, 0], [1, 0, 1, 0], [2, 0, 2, 1]]
    );
    rig::wait("the mention is listed", || {
        (carol.get("/v1/mentions")["mentions"][0]["seq"] == 7).then_some(())
    });

    for seq in [5, 4] {
        assert_eq!(
            alice.ask("PUT", &format!("{chat}/messages/4/thread/read"), Some(&json!({"seq": seq}))).0,
            204
        );
    }
    let id = &chat["/v1/channels/".len()..];
    let thread =
        json!({"channel": id, "first": 4, "head": 8, "replies": 4, "read": 5, "unread": 2, "mentions": 0});
    assert_eq!(alice.get("/v1/threads"), json!({"threads": [thread]}));
    assert_eq!(bob.ask("DELETE", &format!("/v1/threads/{id}/4"), None).0, 204);
    assert_eq!(alice.ask("DELETE", &format!("{chat}/messages/7"), None).0, 200);
    say(alice, json!({"text": "good", "thread": 4}));
    assert_eq!([counts(bob, 10), counts(carol, 10)], [[1, 0, 0, 0], [2, 0, 3, 0]]);
    assert_eq!(carol.ask("DELETE", &format!("{chat}/members/me"), None).0, 200);
    assert_eq!((counts(carol, 11)[2], carol.get("/v1/threads")), (0, json!({"threads": []})));
}

#[test]
fn an_edit_mentions_each_member_once_and_members_see_who_has_reacted() {
    // SPEC W-CHG-9
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &["--shards", "4"]);
    let mut people = ["alice", "bob", "carol"].map(|name| Person::log_in(&node, name));
    let chat = group(&mut people, "group", 2);
    let [alice, bob, stranger] = &mut people;
    let message = format!("{chat}/messages/3");
    assert_eq!(alice.ask("POST", &format!("{chat}/messages"), Some(&json!({"text": "lunch?"}))).0, 201);
    let statuses = [2, 2, 0]
        .map(|member| alice.ask("PATCH", &message, Some(&json!({"text": "@bob", "mentions": [member]}))).0);
    assert_eq!((statuses, counts(bob, 5)), ([200, 200, 422], [1, 1, 0, 0]));
    assert_eq!(bob.get(&format!("{chat}/events?after=2"))["events"][0]["mentions"], json!([2]));

    assert_eq!(bob.ask("PUT", &format!("{message}/reactions/%F0%9F%91%8D"), None).0, 200);
    let reactions = format!("{message}/reactions");
    assert_eq!(alice.get(&reactions)["reactors"], json!([{"member": 2, "user": bob.id, "emoji": ["👍"]}]));
    assert_eq!(stranger.ask("GET", &reactions, None).0, 404);
    assert_eq!(alice.ask("DELETE", &message, None).0, 200);
    assert_eq!((counts(bob, 7)[1], alice.get(&reactions)["reactors"].clone()), (0, json!([])));
}
