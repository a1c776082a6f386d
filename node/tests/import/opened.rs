//! Groups that were opened later, through an export and an import.

use std::fs;

use serde_json::{Value, json};
use throng_ops::client::Connection;
use throng_wire::event::Membership;
use throng_wire::frame::{ChannelClass, Import, PastEvent};
use throng_wire::{Attributes, EventKind, MemberNo, Seq, ServerTs};

use super::own_export::export;
use super::{assert_has, claim, import, start};
use crate::channels::Person;
use crate::integrations::{id_of, text};
use crate::rig::{Node, PATIENCE, wait};

fn create(owner: &mut Person, name: &str) -> String {
    let group = owner.must("POST", "/v1/channels", json!({"class": "group"}));
    let group = format!("/v1/channels/{}", text(&group["id"]));
    owner.must("PATCH", &group, json!({"name": name}));
    owner.write(&group, "a secret");
    group
}

fn join(person: &mut Person, group: &str) {
    person.must("PUT", &format!("{group}/members/me"), Value::Null);
}

/// The texts that a person can read.
fn seen(person: &mut Person, group: &str) -> Vec<String> {
    let page = person.get(&format!("{group}/events?limit=200"));
    let messages = page["events"].as_array().expect("events").iter().filter(|it| it["kind"] == "message");
    messages.map(|it| text(&it["text"]).to_owned()).collect()
}

/// Leaves a group as another import has begun it.
fn begin(node: &Node, group: &str, owner: &Person) {
    let body = Membership { user: owner.id.parse().expect("an id"), member: MemberNo(1) }.encode();
    let joined = PastEvent {
        kind: EventKind::JOINED,
        sender: MemberNo(1),
        ts: ServerTs(1),
        attributes: Attributes::NONE,
        body,
    };
    let channel = id_of(group).parse().expect("an id");
    let batch =
        Import { channel, class: ChannelClass::Open, plan: 1, after: Seq(0), events: vec![joined] }.encode();
    let connection = Connection::new(node.ready.ops, Some(&node.token()), PATIENCE).expect("on loopback");
    wait("the shard answers", || connection.post("/import/events/0/9/1", &mut &batch[..]).ok());
}

#[test]
fn the_messages_from_before_an_opening_stay_hidden_from_newcomers() {
    let [old, new] = [(); 2].map(|()| tempfile::tempdir().expect("a directory"));
    let node = start(old.path(), "[channels]\nconsent = false\n");
    let [mut ann, mut ben, mut cat] = ["ann", "ben", "cat"].map(|name| Person::log_in(&node, name));
    let [group, late, begun] = ["Opened", "Late", "Begun"].map(|name| create(&mut ann, name));
    let messages = format!("{group}/messages");
    ann.must("PUT", &format!("{group}/members/{}", ben.id), Value::Null);
    // These events are not imported, so all later numbers fall.
    for _ in 0..3 {
        let gone = ann.write(&group, "gone");
        ann.must("DELETE", &gone, Value::Null);
    }
    ann.write(&group, "the last secret");
    ann.must("PATCH", &group, json!({"open": true, "listed": true}));
    ann.must("POST", &messages, json!({"text": "welcome", "here": true, "mentions": [2]}));
    join(&mut cat, &group);
    ben.must("DELETE", &format!("{group}/members/me"), Value::Null);
    join(&mut ben, &group);
    let secret = ann.messages(&group)[0]["seq"].clone();
    ben.must("POST", &messages, json!({"text": "back", "reply_to": secret}));
    ann.must("PATCH", &group, json!({"archived": true}));
    ann.must("PATCH", &begun, json!({"open": true}));

    // An export is continued after a group was opened and joined.
    let exported = old.path().join("export");
    export(&node, &exported);
    fs::remove_file(exported.join("COMPLETE")).expect("removed");
    fs::remove_dir_all(exported.join("channels").join(id_of(&late))).expect("removed");
    ann.must("PATCH", &late, json!({"open": true}));
    join(&mut cat, &late);
    export(&node, &exported);
    drop(node);

    let node = start(new.path(), "");
    begin(&node, &begun, &ann);
    assert_has(
        &import(&node, &exported, &["--skip-existing"]),
        &["1, it is newer than the export's last event", "1, it has hidden messages"],
    );
    let [mut ann, mut ben, mut cat] = ["ann", "ben", "cat"].map(|name| claim(&node, name));
    let mut dan = Person::log_in(&node, "dan");
    join(&mut dan, &group);
    assert_eq!(seen(&mut ben, &group), ["a secret", "the last secret", "welcome", "back"]);
    assert_eq!(seen(&mut cat, &group), ["welcome", "back"]);
    assert_eq!(seen(&mut dan, &group), ["welcome", "back"]);
    let [secret, _, welcome, back] = &ann.messages(&group)[..] else { panic!("four messages") };
    assert_eq!([&welcome["here"], &back["reply_to"]], [&json!(true), &secret["seq"]]);
    assert_eq!(ann.status("POST", &messages, json!({"text": "it is archived"})), 403);
    assert_eq!(cat.status("GET", &format!("{late}/events"), Value::Null), 404);
    assert_eq!(dan.status("PUT", &format!("{begun}/members/me"), Value::Null), 404);
}
