//! Who learns the features that an admin has turned on.

use serde_json::{Value, json};

use super::{PASSWORD, on_sqlite, text, user};
use crate::channels::Person;
use crate::rig::Node;

#[test]
fn people_and_guests_learn_the_meeting_address_and_bots_do_not() {
    on_sqlite(meetings);
}

pub(super) fn meetings(node: &Node, alice: &mut Person) {
    let features = |person: &mut Person| {
        let me = person.get("/v1/me");
        json!([me["link_previews"], me["meeting_url"]])
    };
    assert_eq!(features(alice), json!([null, null]));
    let change =
        json!({"link_previews": true, "meeting_url": "https://Meet.example.org/", "password": PASSWORD});
    assert_eq!(
        alice.must("PATCH", "/v1/admin/features", change),
        json!({"link_previews": true, "meeting_url": "https://meet.example.org"})
    );

    Person::log_in(node, "gwen");
    user(node, &["guest", "gwen"]);
    let mut guest = Person::log_in(node, "gwen");
    alice.must("POST", "/v1/bots", json!({"name": "rooms"}));
    let key = alice.must("POST", "/v1/bots/rooms/keys", json!({"scopes": ["read"], "password": PASSWORD}));
    let mut bot = Person::connect(&node.websocket(), text(&key["key"]));
    assert_eq!(features(&mut guest), json!([true, "https://meet.example.org"]));
    assert_eq!(features(&mut bot), json!([true, null]));
    alice.must("DELETE", "/v1/bots/rooms", Value::Null);

    assert_eq!(user(node, &["meeting-url"]), "meeting address: https://meet.example.org\n");
    assert_eq!(user(node, &["meeting-url", "none"]), "meeting address: none\n");
    assert_eq!(features(&mut guest), json!([true, null]));
    assert_eq!(user(node, &["link-previews", "off"]), "link previews: off\n");
    let log = user(node, &["log"]);
    for entry in ["alice link-previews on", "alice meeting-url https://meet.example.org", "meeting-url none"]
    {
        assert!(log.contains(entry), "{log}");
    }
}
