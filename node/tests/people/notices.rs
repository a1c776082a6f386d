//! The notices of the server.

use serde_json::{Value, json};
use throng_database::NOTIFIER;
use throng_wire::ChannelId;

use super::{PASSWORD, code_of, proof, start, text, user};
use crate::channels::Person;
use crate::rig::wait;

impl Person {
    fn chat_of_notices(&self) -> String {
        ChannelId::direct_in(throng_database::ACCOUNTS_TENANT, self.id.parse().expect("an id"), NOTIFIER)
            .to_string()
    }

    fn notices(&mut self) -> Vec<String> {
        let (_, page) = self.ask("GET", &format!("/v1/channels/{}/events", self.chat_of_notices()), None);
        let events = page["events"].as_array().into_iter().flatten();
        Vec::from_iter(
            events.filter(|event| event["system"] == true).map(|event| text(&event["text"]).to_owned()),
        )
    }
}

#[test]
fn the_owner_learns_who_has_made_a_reset_link_and_its_user_cannot_hide_that() {
    let dir = tempfile::tempdir().expect("a directory");
    let (node, mut alice) = start(dir.path(), "[channels]\nconsent = true");
    let mut bob = Person::log_in(&node, "bob");
    let id = bob.chat_of_notices();
    let chat = format!("/v1/channels/{id}");
    let row = |person: &mut Person| {
        person.get("/v1/channels")["channels"].as_array()?.iter().find(|row| row["id"] == id).cloned()
    };
    let code = code_of(text(&alice.must("POST", "/v1/admin/people/bob/reset", proof())["path"]));
    wait("it is unread, and not a request", || row(&mut bob).filter(|row| row["unread"] == 1));
    assert_eq!(bob.get(&format!("/v1/users?ids={NOTIFIER}"))["users"][0]["display_name"], "Server notices");

    let login = alice.must("POST", "/v1/password/reset", json!({"code": code, "password": PASSWORD}));
    let mut intruder = Person::connect(&node.websocket(), text(&login["access_token"]));
    let seq = intruder.get(&chat)["head"].take();
    assert_eq!(intruder.status("DELETE", &format!("{chat}/messages/{seq}"), Value::Null), 403);
    assert_eq!(intruder.status("PUT", &format!("/v1/me/blocks/{NOTIFIER}"), Value::Null), 404);
    intruder.must("PATCH", &format!("{chat}/flags"), json!({"archived": true}));

    user(&node, &["reset", "bob"]);
    let mut bob = Person::log_in(&node, "bob");
    let notices = bob.notices();
    assert!(
        notices[0].starts_with("The admin `@alice`") && notices[1].starts_with("The operator"),
        "{notices:?}"
    );
    assert!(!row(&mut bob).expect("it is listed").to_string().contains(r#""archived":true"#));
}

#[test]
fn the_staff_is_told_of_reports_about_others_but_not_of_each_in_a_flood() {
    let dir = tempfile::tempdir().expect("a directory");
    let (node, mut alice) = start(dir.path(), "");
    let [mut mona, mut bob] = ["mona", "bob"].map(|name| Person::log_in(&node, name));
    user(&node, &["role", "mona", "moderator"]);
    let bot = mona.must("POST", "/v1/bots", json!({"name": "tides"}));
    for reported in [&mona.id, text(&bot["id"])] {
        bob.must("POST", "/v1/reports", json!({"user": reported, "reason": "spam"}));
    }
    assert_eq!([&mut alice, &mut mona, &mut bob].map(|it| it.notices().len()), [1, 0, 0]);

    for report in alice.get("/v1/admin/reports")["reports"].as_array().expect("a list") {
        user(&node, &["reports", "--close", text(&report["id"])]);
    }
    mona.must("POST", "/v1/reports", json!({"user": bob.id, "reason": "spam"}));
    assert_eq!([&mut alice, &mut mona, &mut bob].map(|it| it.notices().len()), [2, 1, 0]);
}
