//! Requests, contacts and blocks over HTTP.

use serde_json::{Value, json};
use throng_client::{Client, ClientOptions};
use throng_wire::UserId;

use super::Person;
use crate::rig::{self, Node};

fn id(channel: &Value) -> &str {
    channel["id"].as_str().expect("an id")
}

fn accept_in_a_session(node: &Node, person: &Person, channel: &Value) {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
    runtime.block_on(async {
        let url = format!("ws://{}", node.websocket());
        let client = Client::connect(ClientOptions::new([url.as_str()], person.token.clone())).await;
        client.expect("a session").accept(id(channel).parse().expect("an id")).await.expect("accepted");
    });
}

/// SPEC W-CON-1, W-CON-4, W-CON-5, W-BLK-2.
#[test]
fn on_a_public_server_strangers_need_consent() {
    let dir = tempfile::tempdir().expect("a directory");
    let settings = dir.path().join("throng.toml");
    std::fs::write(&settings, "[limits]\nprofile = \"strict\"\n[accounts]\nsign_up = true\n")
        .expect("written");
    let node = Node::start(&dir.path().join("data"), &["--config", settings.to_str().expect("a plain name")]);
    let [mut alice, mut bob, mut eve] = ["alice", "bob", "eve"].map(|name| Person::log_in(&node, name));
    assert_eq!(alice.ask("PUT", &format!("/v1/me/blocks/{}", eve.id), None).0, 204);
    let group = json!({"class": "group", "members": [alice.id]});
    let (_, hidden) = eve.ask("POST", "/v1/channels", Some(&group));
    let (_, declined) = bob.ask("POST", "/v1/channels", Some(&group));
    let (_, direct) = bob.ask("POST", "/v1/channels", Some(&json!({"class": "direct", "peer": alice.id})));
    let row = |person: &mut Person, channel: &Value| {
        let rows = person.get("/v1/channels")["channels"].clone();
        rows.as_array().expect("a list").iter().find(|row| row["id"] == channel["id"]).cloned()
    };
    rig::wait("both requests arrive", || alice.get("/v1/requests")["channels"].get(1).map(drop));
    assert_eq!(row(&mut alice, &direct).expect("listed")["is_request"], true);
    assert_eq!(rig::wait("bob has the chat", || row(&mut bob, &direct))["is_awaited"], true);
    assert_eq!(alice.get("/v1/inbox")["channels"], json!([]));

    assert_eq!(alice.ask("DELETE", &format!("/v1/requests/{}", id(&declined)), None).0, 204);
    accept_in_a_session(&node, &alice, &direct);
    assert_eq!(alice.ask("PUT", &format!("/v1/requests/{}", id(&direct)), None).0, 204, "repeated");
    assert_eq!(alice.ask("PUT", &format!("/v1/requests/{}", id(&hidden)), None).0, 404);
    assert_eq!(alice.get("/v1/requests")["channels"], json!([]));
    rig::wait("bob learns it", || row(&mut bob, &direct).filter(|row| row["is_awaited"].is_null()));
    let event = &bob.get(&format!("/v1/channels/{}/events?after=2", id(&direct)))["events"][0];
    assert_eq!((&event["kind"], &event["user"]), (&json!("accepted"), &json!(alice.id)));
    for (owner, channel) in [(&mut bob, &declined), (&mut eve, &hidden)] {
        let members = format!("/v1/channels/{}/members", id(channel));
        rig::wait("alice leaves", || owner.get(&members)["members"].get(1).is_none().then_some(()));
    }
    assert_eq!(row(&mut alice, &hidden), None);
}

#[test]
fn people_keep_lists_of_contacts_and_blocks_with_or_without_an_account() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    let [alice, mut bob] = ["alice", "bob"].map(|name| Person::log_in(&node, name));
    let token =
        rig::throng(&["token", "--user", "guest", "--data-dir", dir.path().to_str().expect("a plain name")]);
    let guest = Person::with_token(&node, token.stdout.trim().to_owned(), String::new());
    let stranger = UserId([0xff; 16]).to_string();
    let profile = bob.get("/v1/me");
    for mut owner in [alice, guest] {
        for list in ["/v1/me/contacts", "/v1/me/blocks"] {
            let mut change = |method, id: &str| owner.ask(method, &format!("{list}/{id}"), None).0;
            let ids = [&bob.id, &bob.id, &stranger, &"0".repeat(32), "bob"];
            assert_eq!(ids.map(|id| change("PUT", id)), [204, 204, 204, 404, 400], "{list}");
            assert_eq!(owner.get(list), json!({"ids": [bob.id, stranger], "users": [profile]}));
            assert_eq!(bob.get(list)["ids"], json!([]), "each user has a separate list");
            assert_eq!(owner.ask("DELETE", &format!("{list}/{}", bob.id), None).0, 204);
            assert_eq!(owner.get(list), json!({"ids": [stranger], "users": []}));
        }
        let (status, me) = owner.ask("GET", "/v1/me", None);
        assert_eq!(status, if owner.id.is_empty() { 403 } else { 200 }, "{me}");
    }
}
