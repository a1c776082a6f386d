//! Summaries of unread messages. Messages are sent during an outage, so no result depends on when the node checks.

use serde_json::{Value, json};
use throng_client::encryption::{Device, MemoryVault};
use throng_client::{Client, ClientOptions};
use throng_rig::http;
use throng_wire::ChannelId;
use throng_wire::frame::Open;

use super::BOB;
use super::rig::{Office, URL};
use crate::channels::Person;
use crate::integrations::{id_of, text};
use crate::rig::wait;

const SETTINGS: &str = "summary_after = '1s'";

fn send(sender: &mut Person, chat: &str, message: Value) -> Value {
    sender.must("POST", &format!("{chat}/messages"), message)["seq"].take()
}

/// Waits until a row of the inbox has a number.
fn await_count(reader: &mut Person, chat: &str, field: &str, count: u64) {
    wait(field, || {
        let list = reader.get("/v1/channels");
        list["channels"]
            .as_array()?
            .iter()
            .any(|row| row["id"] == id_of(chat) && row[field] == count)
            .then_some(())
    });
}

fn group(owner: &mut Person, name: &str, member: &Person) -> String {
    let group = owner.must("POST", "/v1/channels", json!({"class": "group", "members": [member.id]}));
    let group = format!("/v1/channels/{}", text(&group["id"]));
    owner.must("PATCH", &group, json!({"name": name}));
    group
}

/// Waits until the node has begun and ended a check of an account.
fn await_check(office: &Office, name: &str) {
    let select = "SELECT summary_due_ms FROM accounts WHERE name = ?1";
    let database = office.database();
    let due = || database.query_row(select, [name], |row| row.get::<_, i64>(0)).expect("an account");
    for _ in 0..3 {
        let before = due();
        wait("the account is checked", || (due() != before).then_some(()));
    }
}

fn all_texts(office: &Office, address: &str) -> String {
    office.smtp.mails_to(address).iter().map(|mail| text(&mail["text"])).collect()
}

#[test]
fn a_summary_has_each_unread_mention_and_direct_message_once() {
    let office = Office::start(SETTINGS);
    let mut bob = office.person("bob");
    let mut ann = Person::log_in(&office.node, "ann");
    office.begin_outage();
    let direct = ann.open(&bob);
    let [team, muted] = ["<i>Team</i>", "Muted"].map(|name| group(&mut ann, name, &bob));
    await_count(&mut bob, &muted, "unread", 0);
    bob.must("PATCH", &format!("{muted}/flags"), json!({"muted_until": (1u64 << 53) - 1}));
    let mention = |words: &str| json!({"text": words, "mentions": [2]});

    let read = send(&mut ann, &direct, json!({"text": "no: read"}));
    await_count(&mut bob, &direct, "unread", 1);
    bob.must("PUT", &format!("{direct}/read"), json!({"seq": read}));
    send(&mut ann, &direct, json!({"text": "yes: direct\r\n.\r\nBcc: eve@example.org <script>"}));
    send(&mut ann, &direct, json!({"text": "no: silent", "silent": true}));
    let deleted = send(&mut ann, &direct, json!({"text": "no: deleted"}));
    ann.must("DELETE", &format!("{direct}/messages/{deleted}"), Value::Null);
    let edited = send(&mut ann, &direct, json!({"text": "no: before the edit"}));
    ann.must("PATCH", &format!("{direct}/messages/{edited}"), json!({"text": "yes: edited"}));
    send(&mut ann, &muted, mention("no: muted"));
    let read = send(&mut ann, &team, mention("no: read mention"));
    let [first, second] =
        ["no: chatter", "no: more"].map(|words| send(&mut ann, &team, json!({"text": words})));
    send(&mut ann, &team, mention("yes: mention"));
    let reply = send(&mut ann, &team, json!({"text": "no: read reply", "mentions": [2], "thread": first}));
    send(&mut ann, &team, json!({"text": "yes: reply", "mentions": [2], "thread": second}));
    await_count(&mut bob, &team, "reply_mentions", 2);
    bob.must("PUT", &format!("{team}/read"), json!({"seq": read}));
    bob.must("PUT", &format!("{team}/messages/{first}/thread/read"), json!({"seq": reply}));
    await_count(&mut bob, &team, "reply_mentions", 1);
    await_count(&mut bob, &team, "mentions", 1);
    await_count(&mut bob, &muted, "mentions", 1);
    await_count(&mut bob, &direct, "head", edited.as_u64().expect("a number") + 1);

    office.smtp.answer("");
    office.smtp.mail(BOB, "yes: reply");
    await_check(&office, "bob");
    let texts = all_texts(&office, BOB);
    assert!(!texts.contains("no:") && !texts.contains("Open the chat"), "{texts}");
    for words in ["yes: direct . Bcc: eve@example.org <script>", "yes: edited", "yes: mention", "yes: reply"]
    {
        assert_eq!(texts.matches(&format!("> ann: {words}")).count(), 1, "{texts}");
    }
    assert!(texts.contains(&format!("{URL}/#/chat/{}", id_of(&team))));
    let html = String::from_iter(office.smtp.mails_to(BOB).iter().map(|mail| text(&mail["html"])));
    assert!(
        html.contains("&lt;i&gt;Team") && html.contains("&lt;script&gt;") && !html.contains("<script"),
        "{html}"
    );
}

#[test]
fn a_summary_has_no_text_of_an_encrypted_chat() {
    let office = Office::start(SETTINGS);
    let mut bob = office.person("bob");
    office.begin_outage();
    let peer = bob.id.parse().expect("an id");
    let room = ChannelId::direct(office.alice.id.parse().expect("an id"), peer).encrypted();
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
    runtime.block_on(async {
        let mut devices = Vec::new();
        for person in [&bob, &office.alice] {
            let options = ClientOptions::new([format!("ws://{}", office.node.websocket())], &person.token);
            let client = Client::connect(options).await.expect("connected");
            let user = client.session().expect("connected").user;
            let device = Device::open(user, Box::new(client.clone()), Box::new(MemoryVault::default()))
                .expect("empty");
            device.set_up("laptop", false).await.expect("enrolled");
            devices.push((client, device));
        }
        let (client, device) = &devices[1];
        client.ask(Open { peer, is_encrypted: true }).await.expect("opened");
        device.send(room, "zqxjsecret".into()).await.expect("sent");
    });
    await_count(&mut bob, &room.to_string(), "unread", 1);
    office.smtp.answer("");
    let mail = office.smtp.mail(BOB, "> alice: (Open the chat to see this message.)");
    assert!(!mail.to_string().contains("zqxjsecret"));
}

#[test]
fn quiet_times_postpone_a_summary_and_some_accounts_get_none() {
    let mut office = Office::start(SETTINGS);
    let mut readers = ["bob", "cat", "dan", "eve"].map(|name| office.person(name));
    readers[0].must("PATCH", "/v1/me/settings", json!({"quiet_until": (1u64 << 53) - 1}));
    readers[1].must("PATCH", "/v1/me/mail", json!({"summaries": false}));
    office.begin_outage();
    for reader in &mut readers {
        let chat = office.alice.open(reader);
        send(&mut office.alice, &chat, json!({"text": "Lunch?"}));
        await_count(reader, &chat, "unread", 1);
    }
    office.user(&["disable", "dan"]);
    office
        .database()
        .execute("UPDATE accounts SET is_unclaimed = 1 WHERE name = 'eve'", [])
        .expect("changed");
    office.smtp.answer("");
    await_check(&office, "bob");
    assert_eq!(office.smtp.log("to").len(), 0);
    readers[0].must("PATCH", "/v1/me/settings", json!({"quiet_until": 0}));
    let mail = office.smtp.mail(BOB, "Lunch?");
    assert_eq!(mail["headers"]["subject"], "1 unread message at chat.example");
    assert!(!text(&mail["text"]).contains("Further chats"));
    assert_eq!(office.smtp.log("to"), [mail]);

    // After a holiday, a summary says that it is not complete.
    let [bob, ..] = &mut readers;
    bob.must("PATCH", "/v1/me/settings", json!({"quiet_until": (1u64 << 53) - 1}));
    await_check(&office, "bob");
    for n in 0..21 {
        let chat = group(&mut office.alice, &n.to_string(), bob);
        send(&mut office.alice, &chat, json!({"text": "Welcome back", "mentions": [2]}));
        await_count(bob, &chat, "mentions", 1);
    }
    await_check(&office, "bob");
    bob.must("PATCH", "/v1/me/settings", json!({"quiet_until": 0}));
    assert_eq!(text(&office.smtp.mail(BOB, "Further chats")["text"]).matches("Welcome back").count(), 20);
}

#[test]
fn one_click_unsubscribes() {
    unsubscribing(&mut Office::start(SETTINGS));
}

pub(super) fn unsubscribing(office: &mut Office) {
    let mut fay = office.person("fay");
    office.begin_outage();
    let chat = office.alice.open(&fay);
    send(&mut office.alice, &chat, json!({"text": "Lunch?"}));
    await_count(&mut fay, &chat, "unread", 1);
    office.smtp.answer("");
    let code = office.smtp.code("fay@example.org", "unsubscribe");
    let headers = &office.smtp.mail("fay@example.org", "Lunch?")["headers"];
    let path = format!("/unsubscribe/{code}");
    assert_eq!(headers["list-unsubscribe"], format!("<{URL}{path}>"));
    assert_eq!(headers["list-unsubscribe-post"], "List-Unsubscribe=One-Click");

    let mut program = http::Client::new(office.node.websocket());
    let form = [("Content-Type", "application/x-www-form-urlencoded")];
    let mut ask = |method, path: &str| {
        program.send(method, path, "", &form, "List-Unsubscribe=One-Click").expect("an answer").status
    };
    assert_eq!(ask("POST", &format!("{path}AAAA")), 404);
    let opened = crate::rig::get(&office.node.websocket(), &path);
    assert_eq!(opened.headers["location"], format!("../#/unsubscribe/{code}"));
    assert_eq!(fay.get("/v1/me/mail")["summaries"], true);
    assert_eq!([ask("POST", &path), ask("POST", &path)], [204, 204]);
    assert_eq!(fay.get("/v1/me/mail")["summaries"], false);
}
