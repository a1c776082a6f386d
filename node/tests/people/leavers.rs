//! The groups, webhooks and bots of a person who is disabled.

use serde_json::{Value, json};
use throng_rig::http;
use throng_wire::Code;

use super::{PASSWORD, id_of, on_sqlite, start, text, user};
use crate::accounts::open_session;
use crate::channels::Person;
use crate::integrations::outgoing::{allowing, webhook};
use crate::integrations::receiver::Receiver;
use crate::rig::{Node, wait};

/// Creates a private group, which the members accept.
fn private_group(owner: &mut Person, name: &str, members: &mut [&mut Person]) -> String {
    let group = owner.must("POST", "/v1/channels", json!({"class": "group"}));
    let group = format!("/v1/channels/{}", text(&group["id"]));
    owner.must("PATCH", &group, json!({"name": name}));
    for member in members {
        owner.must("PUT", &format!("{group}/members/{}", member.id), Value::Null);
        member.write(&group, "hello");
    }
    await_inbox(owner, &group);
    group
}

fn await_inbox(person: &mut Person, chat: &str) {
    wait("the chat is in the inbox", || {
        person.get("/v1/channels").to_string().contains(id_of(chat)).then_some(())
    });
}

/// Creates an incoming webhook that outlasts its login.
pub(super) fn hook_in(owner: &mut Person, group: &str) -> Value {
    owner.must("POST", &format!("{group}/hooks"), json!({"name": "Alerts", "password": PASSWORD}))
}

pub(super) fn alert(node: &Node, hook: &Value) -> u16 {
    let mut client = http::Client::new(node.websocket());
    let mut post =
        || client.send("POST", text(&hook["path"]), "", &[], r#"{"text": "disk full"}"#).expect("an answer");
    wait("the alert is answered", || Some(post().status).filter(|status| *status != 503))
}

/// Creates a bot in a group, and returns it with a key that has all scopes.
pub(crate) fn bot_in(node: &Node, owner: &mut Person, name: &str, group: &str) -> Person {
    let id = owner.must("POST", "/v1/bots", json!({"name": name}))["id"].take();
    owner.must("PUT", &format!("{group}/members/{}", text(&id)), Value::Null);
    let mut bot = Person::with_token(node, new_key(owner, name), text(&id).into());
    bot.write(group, "ready");
    await_inbox(&mut bot, group);
    bot
}

fn new_key(owner: &mut Person, bot: &str) -> String {
    let new = json!({"scopes": ["read", "send", "manage"], "password": PASSWORD});
    text(&owner.must("POST", &format!("/v1/bots/{bot}/keys"), new)["key"]).to_owned()
}

/// Returns a field of each item of a list.
fn column(list: &Value, pointer: &str) -> Value {
    list.as_array()
        .expect("a list")
        .iter()
        .map(|it| it.pointer(pointer).cloned().unwrap_or_default())
        .collect()
}

#[test]
fn the_programs_of_a_disabled_person_still_send_but_no_longer_read() {
    let dir = tempfile::tempdir().expect("a directory");
    let receiver = Receiver::start(|_| false);
    let (node, mut alice) = start(dir.path(), &allowing(&[&receiver.url]));
    let mut lea = Person::log_in(&node, "lea");
    let group = private_group(&mut lea, "Ops", &mut [&mut alice]);
    let hook = hook_in(&mut lea, &group);
    let passing = lea.must("POST", &format!("{group}/hooks"), json!({"name": "Without a password"}));
    let mut bot = bot_in(&node, &mut lea, "tides", &group);
    let mut reader = lea.key(&node, &["read"]);
    bot.must("PUT", "/v1/webhooks/copy", webhook(&receiver.url, Some(&group)));
    alice.write(&group, "before");
    receiver.texts_until("before");
    let token = bot.must("POST", "/v1/bots/token", Value::Null)["access_token"].take();
    let sessions = [&lea.token, text(&token)].map(|token| open_session(&node, token));

    for _ in 0..2 {
        user(&node, &["disable", "lea"]);
    }
    for mut session in sessions {
        assert_eq!(session.await_close(), Some(Code::TOKEN_INVALID));
    }
    assert_eq!([&hook, &passing].map(|it| alert(&node, it)), [200, 404]);
    bot.write(&group, "after");
    for (method, path) in
        [("GET", &*format!("{group}/events")), ("GET", "/v1/users?q=ali"), ("POST", "/v1/bots/token")]
    {
        let mut old_token = Person::connect(&node.websocket(), text(&token));
        let statuses = [&mut bot, &mut reader, &mut old_token].map(|it| it.status(method, path, Value::Null));
        assert_eq!(statuses, [403, 401, 401], "{path}");
    }

    user(&node, &["enable", "lea"]);
    assert_eq!(bot.status("GET", &group, Value::Null), 403, "the key stays restricted");
    let mut renewed =
        Person::connect(&node.websocket(), &new_key(&mut Person::log_in(&node, "lea"), "tides"));
    wait("the outgoing webhook has stopped", || {
        renewed.get("/v1/webhooks")["webhooks"][0]["error"].as_str().map(drop)
    });
    assert!(receiver.events().iter().all(|event| event["text"] != "after"));

    user(&node, &["disable", "lea", "--end-programs"]);
    assert_eq!(alert(&node, &hook), 404);
    assert_eq!([&mut bot, &mut renewed].map(|it| it.status("GET", "/v1/me", Value::Null)), [401; 2]);
}

#[test]
fn an_admin_hands_over_what_a_leaver_has_and_it_outlasts_the_erasure() {
    on_sqlite(handover);
}

pub(super) fn handover(node: &Node, alice: &mut Person) {
    let [mut lea, mut hal] = ["lea", "hal"].map(|name| Person::log_in(node, name));
    let shared = private_group(&mut lea, "Has two owners", &mut [&mut hal]);
    lea.must("PATCH", &format!("{shared}/members/{}", hal.id), json!({"role": "owner"}));
    let group = private_group(&mut lea, "Ops", &mut [&mut hal]);
    let hook = hook_in(&mut lea, &group);
    let mut bot = bot_in(node, &mut lea, "pager", &group);
    user(node, &["disable", "lea"]);
    let listed = alice.get("/v1/admin/people/lea/belongings")["belongings"].take();
    assert_eq!(column(&listed, "/name"), json!(["Ops", "Alerts", "pager"]));
    assert_eq!([&listed[0]["candidates"], &listed[1]["group"]], [&json!(["hal"]), &json!("Ops")]);

    let path = "/v1/admin/people/lea/handover";
    let to = |name: &str| json!({"to": name, "password": PASSWORD});
    assert_eq!(["pager", "lea", "no-one"].map(|name| alice.status("POST", path, to(name))), [422, 422, 404]);
    let results = alice.must("POST", path, to("alice"))["results"].take();
    assert_eq!(column(&results, "/outcome"), json!(["not_member", "not_member", "private_chats"]));
    assert_eq!(alice.status("GET", &group, Value::Null), 404);

    let printed = user(node, &["hand-over", "lea", "--to", "hal", "--only", id_of(&group)]);
    assert!(printed.ends_with("handed over to hal\n") && printed.lines().count() == 1, "{printed}");
    let roles = |hal: &mut Person| column(&hal.get(&format!("{group}/members"))["members"], "/role");
    assert_eq!(roles(&mut hal), json!(["member", "owner", "member", "member"]));
    let results = alice.must("POST", path, to("hal"))["results"].take();
    assert_eq!(column(&results, "/outcome"), json!(["done", "done"]));
    assert_eq!(user(node, &["belongings", "lea"]), "");
    // Removing her would take the bot along, so she has left its group, and no other.
    assert_eq!(roles(&mut hal), json!(["owner", "member", "member"]));
    assert!(hal.get(&format!("{shared}/members")).to_string().contains(&lea.id));
    assert_eq!(hal.get(&format!("{group}/hooks"))["hooks"][0]["creator"], hal.id);
    assert_eq!(alice.get("/v1/admin/people/pager")["owner"], "hal");
    let log = user(node, &["log"]);
    assert!(log.contains("alice hand over lea hal") && log.contains("alice list belongings lea"), "{log}");

    assert_eq!(alert(node, &hook), 200);
    user(node, &["erase", "lea", "--yes"]);
    assert_eq!(alert(node, &hook), 200);
    bot.write(&group, "still here");
    let events = Person::connect(&node.websocket(), &new_key(&mut hal, "pager"))
        .get(&format!("{group}/events"))
        .to_string();
    assert!(events.contains("ready") && events.contains("a new owner, `@hal`"), "{events}");
    assert_eq!(events.matches("disk full").count(), 2);
}

#[test]
fn a_former_member_inherits_nothing_and_only_the_operator_gives_away_the_chats_of_a_bot() {
    on_sqlite(|node, alice| {
        let [mut lea, mut hal] = ["lea", "hal"].map(|name| Person::log_in(node, name));
        let group = private_group(&mut lea, "Board", &mut [&mut *alice, &mut hal]);
        hook_in(&mut lea, &group);
        bot_in(node, &mut lea, "minutes", &group);
        lea.must("DELETE", &format!("{group}/members/{}", alice.id), Value::Null);
        user(node, &["disable", "lea"]);
        let printed = user(node, &["hand-over", "lea", "--to", "alice"]);
        assert_eq!(printed.matches("not handed over").count(), 3, "{printed}");
        let printed = user(node, &["hand-over", "lea", "--to", "alice", "--with-private-chats"]);
        assert_eq!(printed.matches("not handed over").count(), 2, "{printed}");
        assert!(hal.get(&format!("{group}/events")).to_string().contains("a new owner, `@alice`"));
        assert!(hal.get(&format!("{group}/members")).to_string().contains(&lea.id), "she still owns it");
    });
}

#[test]
fn a_handover_gives_no_one_more_programs_than_an_account_can_have() {
    let dir = tempfile::tempdir().expect("a directory");
    let (node, mut alice) = start(dir.path(), "[integrations]\nbots_per_account = 1");
    let mut lea = Person::log_in(&node, "lea");
    for (person, bot) in [(&mut alice, "one"), (&mut lea, "two")] {
        person.must("POST", "/v1/bots", json!({"name": bot}));
    }
    user(&node, &["disable", "lea"]);
    assert!(user(&node, &["hand-over", "lea", "--to", "alice"]).contains("alice has too many"));
}
