//! Channels and messages over HTTP, and the end of sessions after a logout, on real nodes.

mod consent;
pub(crate) mod history;
mod housekeeping;
mod kinds;
mod limits;
mod links;
mod lists;
mod mistakes;
mod sdk_mistakes;
mod threads;

use std::sync::atomic::{AtomicU64, Ordering};

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use throng_client::{
    Client, ClientEvent, ClientOptions, ConnectError, Cursor, Roots, Start, SubscriptionEvent,
};
use throng_rig::http;
use throng_wire::{ChannelId, Code};

use crate::rig::{self, Node, PATIENCE};

/// A person who keeps using the same HTTP connection, unless it was idle for so long that the server may close it.
pub(crate) struct Person {
    client: http::Client,
    pub(crate) token: String,
    pub(crate) id: String,
}

impl Person {
    /// Creates an account, or logs in if there is one.
    pub(crate) fn log_in(node: &Node, name: &str) -> Self {
        let mut person = Self::connect(&node.websocket(), "");
        let login = json!({"name": name, "password": "correct horse battery staple"});
        let (status, body) = match person.ask("POST", "/v1/accounts", Some(&login)) {
            (409, _) => person.ask("POST", "/v1/login", Some(&login)),
            created => created,
        };
        assert!(matches!(status, 200 | 201), "{body}");
        let text = |value: &Value| value.as_str().expect("a text").to_owned();
        person.token = text(&body["access_token"]);
        person.id = text(&body["profile"]["id"]);
        person
    }

    /// Uses a token that the operator has issued.
    pub(crate) fn with_token(node: &Node, token: String, id: String) -> Self {
        Self { id, ..Self::connect(&node.websocket(), &token) }
    }

    /// Connects to an address with a token, or with none if it is empty.
    pub(crate) fn connect(address: &str, token: &str) -> Self {
        Self { client: http::Client::new(address), token: token.to_owned(), id: String::new() }
    }

    /// The same device, connected to another node.
    fn at(&self, node: &Node) -> Self {
        Self::with_token(node, self.token.clone(), self.id.clone())
    }

    pub(crate) fn ask(&mut self, method: &str, path: &str, body: Option<&Value>) -> (u16, Value) {
        self.ask_with(method, path, &[], body)
    }

    /// Sends a request with additional header fields. Returns the status and the JSON of the response.
    ///
    /// It repeats the request after a 503, as a client must, because a busy machine can cause an election at any time.
    pub(crate) fn ask_with(
        &mut self,
        method: &str,
        path: &str,
        headers: &[(&str, &str)],
        body: Option<&Value>,
    ) -> (u16, Value) {
        static REQUESTS: AtomicU64 = AtomicU64::new(0);
        let key = format!("request {}", REQUESTS.fetch_add(1, Ordering::Relaxed));
        let mut headers = headers.to_vec();
        if headers.iter().all(|(name, _)| *name != "Idempotency-Key") {
            headers.push(("Idempotency-Key", &key));
        }
        rig::wait(path, || Some(self.ask_once(method, path, &headers, body)).filter(|answer| answer.0 != 503))
    }

    /// Like [`Person::ask_with`], but returns a 503 too, for tests of outages.
    pub(crate) fn ask_once(
        &mut self,
        method: &str,
        path: &str,
        headers: &[(&str, &str)],
        body: Option<&Value>,
    ) -> (u16, Value) {
        let response = self.client.ask_with(method, path, &self.token, headers, body).expect("an answer");
        (response.status, if response.body.is_empty() { Value::Null } else { response.json().expect("JSON") })
    }

    pub(crate) fn get(&mut self, path: &str) -> Value {
        let (status, body) = self.ask("GET", path, None);
        assert_eq!(status, 200, "{path}: {body}");
        body
    }

    /// Sends a request that must succeed. A body of `null` is left out.
    pub(crate) fn must(&mut self, method: &str, path: &str, body: Value) -> Value {
        let (status, answer) = self.ask(method, path, Some(&body).filter(|body| !body.is_null()));
        assert!(status < 300, "{method} {path}: {answer}");
        answer
    }

    /// Opens the direct channel with another person and returns its path.
    pub(crate) fn open(&mut self, peer: &Self) -> String {
        let body = json!({"class": "direct", "peer": peer.id});
        let (status, channel) = self.ask("POST", "/v1/channels", Some(&body));
        assert_eq!(status, 200, "{channel}");
        format!("/v1/channels/{}", channel["id"].as_str().expect("an id"))
    }
}

fn seqs(events: &Value) -> Vec<u64> {
    let events = events["events"].as_array().expect("events");
    events.iter().map(|event| event["seq"].as_u64().expect("a number")).collect()
}

#[test]
fn a_thousand_sends_over_one_connection_get_consecutive_numbers() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    let [mut alice, mut bob] = ["alice", "bob"].map(|name| Person::log_in(&node, name));
    let channel = alice.open(&bob);
    assert_eq!(bob.open(&alice), channel);
    let first = alice.get(&format!("{channel}/events"))["head"].as_u64().expect("a head") + 1;
    for n in 0..1_000 {
        let (status, stored) =
            alice.ask("POST", &format!("{channel}/messages"), Some(&json!({"text": format!("{n}")})));
        assert_eq!((status, &stored["seq"]), (201, &json!(first + n)), "{stored}");
    }

    // The whole history, backwards and forwards.
    let last = first + 999;
    let mut back = Vec::new();
    let mut before = String::new();
    loop {
        let page = seqs(&bob.get(&format!("{channel}/events?limit=200{before}")));
        let Some(oldest) = page.first() else { break };
        before = format!("&before={oldest}");
        back.splice(0..0, page);
    }
    let mut on = Vec::new();
    let mut after = 0;
    while after < last {
        on.extend(seqs(&bob.get(&format!("{channel}/events?limit=200&after={after}"))));
        after = *on.last().expect("there are more");
    }
    assert!(back.iter().copied().eq(1..=last) && on == back);

    // Bob has read nothing, then everything.
    let unread = |bob: &mut Person| bob.get("/v1/channels")["channels"][0]["unread"].as_u64();
    rig::wait("the inbox counts all messages", || (unread(&mut bob) == Some(1_000)).then_some(()));
    assert_eq!(bob.ask("PUT", &format!("{channel}/read"), Some(&json!({"seq": last}))).0, 204);
    assert_eq!((unread(&mut bob), unread(&mut alice)), (Some(0), Some(0)));

    let readers = alice.get(&format!("{channel}/readers"))["readers"].clone();
    let of_bob = readers.as_array().expect("a list").iter().find(|reader| reader["user"] == json!(bob.id));
    assert_eq!(of_bob.expect("bob has read it")["seq"], json!(last));

    // SPEC W-FLAG-1
    let muted = json!({"notify": "mentions", "muted_until": 1_700_000_000_000_u64, "archived": true});
    for change in [muted, json!({"archived": false, "marked_unread": true})] {
        assert_eq!(bob.ask("PATCH", &format!("{channel}/flags"), Some(&change)).0, 204);
    }
    let row = &bob.get("/v1/channels")["channels"][0];
    let flags = ["notify", "muted_until", "archived", "marked_unread"].map(|name| row[name].clone());
    assert_eq!(flags, [json!("mentions"), json!(1_700_000_000_000_u64), json!(false), json!(true)]);
}

/// SPEC W-PRES-8
#[test]
fn presence_is_there_for_contacts_and_those_who_share_a_channel() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    let [mut alice, mut bob, mut eve] = ["alice", "bob", "eve"].map(|name| Person::log_in(&node, name));
    let channel = alice.open(&bob);
    let of_bob = format!("/v1/presence/{}", bob.id);
    // A server that has just started reports no user as offline for 15 s (W-PRES-5).
    rig::wait("alice sees that bob is not there", || {
        (alice.get(&of_bob)["status"] == json!("offline")).then_some(())
    });
    assert_eq!(eve.get(&of_bob), json!({"user": bob.id, "status": "unknown"}));
    let asked = json!({"users": [bob.id, eve.id]});
    let (status, body) = alice.ask("POST", &format!("{channel}/presence"), Some(&asked));
    let states = [0, 1].map(|at| body["users"][at]["status"].clone());
    assert_eq!((status, states), (200, [json!("offline"), json!("unknown")]));
    assert_eq!(eve.ask("POST", &format!("{channel}/presence"), Some(&asked)).0, 404);

    assert_eq!(eve.ask("PUT", &format!("/v1/me/contacts/{}", bob.id), None).0, 204);
    assert_eq!(eve.get(&of_bob)["status"], "unknown", "bob has not agreed");
    assert_eq!(bob.ask("PUT", &format!("/v1/me/contacts/{}", eve.id), None).0, 204);
    assert_eq!(eve.get(&of_bob)["status"], "offline");
}

/// Every transport returns the same bytes, number and time.
#[test]
fn a_message_over_http_reaches_sessions_byte_for_byte() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    let [mut alice, bob] = ["alice", "bob"].map(|name| Person::log_in(&node, name));
    let path = alice.open(&bob);
    let channel: ChannelId = path.trim_start_matches("/v1/channels/").parse().expect("an id");
    let content: Vec<u8> = (0..=u8::MAX).cycle().take(60_000).collect();
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
    runtime.block_on(async {
        let mut subscriptions = Vec::new();
        for scheme in ["ws", "wss", "quic"] {
            let port = node.websocket().rsplit(':').next().expect("a port").to_owned();
            let mut options = ClientOptions::new([format!("{scheme}://localhost:{port}")], bob.token.clone());
            options.roots = Roots::Files(vec![dir.path().join("keys/dev-cert.pem")]);
            let client = Client::connect(options).await.expect(scheme);
            let start = Start::After(Cursor::default());
            let subscription = client.subscribe(channel, start).await.expect(scheme);
            subscriptions.push((scheme, subscription, client));
        }
        let message = json!({"data": STANDARD.encode(&content)});
        let (status, stored) = alice.ask("POST", &format!("{path}/messages"), Some(&message));
        assert_eq!(status, 201, "{stored}");
        for (scheme, subscription, _client) in &mut subscriptions {
            let event = loop {
                let next = tokio::time::timeout(PATIENCE, subscription.next()).await;
                match next.expect(scheme) {
                    Some(SubscriptionEvent::Event { event, .. }) if event.seq.0 == stored["seq"] => {
                        break event;
                    }
                    Some(SubscriptionEvent::Event { .. }) => {}
                    other => panic!("{scheme}: {other:?}"),
                }
            };
            assert!(event.body == content && event.ts.0 == stored["ts"], "{scheme}: {stored}");
        }
    });
}

#[test]
fn a_repeated_request_sends_one_message_and_errors_have_the_codes_of_frames() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    let [mut alice, bob, mut eve] = ["alice", "bob", "eve"].map(|name| Person::log_in(&node, name));
    let channel = alice.open(&bob);
    let messages = format!("{channel}/messages");
    let mut send = |key: &str, text: &str| {
        alice.ask_with("POST", &messages, &[("Idempotency-Key", key)], Some(&json!({"text": text})))
    };
    let (status, stored) = send("one", "hello");
    assert_eq!((status, send("one", "hello")), (201, (200, stored.clone())));
    let (status, problem) = send("one", "something else");
    assert_eq!((status, &problem["code"], &problem["rule"]), (409, &json!("conflict"), &json!("give up")));
    assert_eq!(send("two", "hello").1["seq"], json!(stored["seq"].as_u64().expect("a number") + 1));
    let (status, problem) = send("three", &"x".repeat(65_537));
    assert_eq!((status, &problem["code"]), (413, &json!("body_too_large")));

    for (method, path) in [
        ("POST", messages.clone()),
        ("GET", format!("{channel}/events")),
        ("GET", format!("{channel}/members")),
    ] {
        let body = (method == "POST").then(|| json!({"text": "let me in"}));
        let (status, problem) = eve.ask(method, &path, body.as_ref());
        assert_eq!((status, &problem["code"]), (404, &json!("not_found")), "{path}");
    }
    let (status, problem) = alice.ask("GET", &format!("{channel}/events?after=999"), None);
    assert_eq!((status, &problem["code"]), (410, &json!("stale_epoch")));
}

/// SPEC W-CHG-2, W-CHG-3, W-CHG-5, W-CHG-6.
#[test]
fn messages_are_edited_reacted_to_and_deleted() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    let [mut alice, mut bob] = ["alice", "bob"].map(|name| Person::log_in(&node, name));
    let channel = alice.open(&bob);
    let sent = alice.ask("POST", &format!("{channel}/messages"), Some(&json!({"text": "helo"}))).1;
    let message = format!("{channel}/messages/{}", sent["seq"]);
    let thumb = format!("{message}/reactions/%F0%9F%91%8D");
    let last = |person: &mut Person| {
        let events = person.get(&format!("{channel}/events?after=2&limit=1"));
        events["events"][0].clone()
    };

    let new = json!({"text": "hello"});
    assert_eq!(bob.ask("PATCH", &message, Some(&new)).1["code"], "forbidden");
    assert_eq!(alice.ask("PATCH", &message, Some(&new)).0, 200);
    assert_eq!(bob.ask("PUT", &thumb, None).0, 200);
    assert_eq!(bob.ask("PUT", &thumb, None).1["code"], "unchanged");
    let seen = last(&mut bob);
    assert_eq!((&seen["text"], &seen["state"]), (&json!("hello"), &json!("edited")));
    assert_eq!(seen["reactions"], json!([{"emoji": "👍", "count": 1, "own": true}]));
    assert_eq!(last(&mut alice)["reactions"][0]["own"], false);
    assert_eq!(bob.ask("DELETE", &thumb, None).0, 200);
    let (status, problem) = bob.ask("PUT", &format!("{message}/reactions/visit%20evil.example"), None);
    assert_eq!((status, &problem["detail"]), (422, &json!(throng_wire::Cause::Emoji.sentence())));
    assert_eq!(alice.ask("PATCH", &message, Some(&json!({"text": "hi", "thread": 3}))).0, 400);
    let react = |number: u32| format!("{message}/reactions/%F0%9F%98%{:X}", 0x80 + number);
    let stored = (0..64).filter(|number| match bob.ask("PUT", &react(*number), None) {
        (200, _) => true,
        (status, problem) => {
            assert_eq!((status, &problem["code"]), (422, &json!("limit")));
            false
        }
    });
    assert_eq!(stored.count(), 8, "reactions of one member to a message");

    assert_eq!(bob.ask("DELETE", &message, None).1["code"], "forbidden");
    assert_eq!(alice.ask("DELETE", &message, None).0, 200);
    let seen = last(&mut bob);
    assert_eq!((&seen["state"], seen.get("text"), seen.get("reactions")), (&json!("erased"), None, None));
    assert_eq!(bob.ask("PUT", &thumb, None), (404, alice.ask("DELETE", &message, None).1));
}

#[test]
fn a_group_has_members_who_come_and_go() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    let [mut alice, mut bob, eve] = ["alice", "bob", "eve"].map(|name| Person::log_in(&node, name));
    let new = json!({"class": "group", "members": [bob.id]});
    let mut create = || alice.ask_with("POST", "/v1/channels", &[("Idempotency-Key", "team")], Some(&new));
    let (status, channel) = create();
    assert_eq!((status, &channel["class"], create().1), (200, &json!("group"), channel.clone()));
    let path = format!("/v1/channels/{}", channel["id"].as_str().expect("an id"));
    assert_eq!(bob.ask("PUT", &format!("{path}/members/{}", eve.id), None).0, 200);
    let users = |alice: &mut Person| -> Vec<Value> {
        let members = alice.get(&format!("{path}/members"));
        members["members"].as_array().expect("members").iter().map(|member| member["user"].clone()).collect()
    };
    assert_eq!(users(&mut alice), [alice.id.as_str(), &bob.id, &eve.id]);
    assert_eq!(bob.ask("DELETE", &format!("{path}/members/{}", eve.id), None).1["code"], "forbidden");
    assert_eq!(bob.ask("DELETE", &format!("{path}/members/me"), None).0, 200);
    assert_eq!(users(&mut alice), [alice.id.as_str(), &eve.id]);
    assert_eq!(alice.get(&format!("{path}/members?former=true"))["members"][1]["user"], bob.id);
    let settings = json!({"name": "Book \"club\"", "avatar": "blob:1"});
    assert_eq!(alice.ask("PATCH", &path, Some(&settings)).0, 200);
    let row = rig::wait("the inbox has the group", || alice.get("/v1/inbox")["channels"].get(0).cloned());
    assert_eq!((&row["name"], &row["avatar"]), (&settings["name"], &settings["avatar"]));
    // A former member reads up to the end of its membership.
    let (status, _) = alice.ask("POST", &format!("{path}/messages"), Some(&json!({"text": "he is gone"})));
    let events = bob.get(&format!("{path}/events"));
    let last = events["events"].as_array().and_then(|events| events.last()).expect("events");
    assert_eq!((status, &last["kind"], &last["user"]), (201, &json!("left"), &json!(bob.id)));
}

#[test]
fn a_group_can_hide_its_history_from_new_members() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    let [mut alice, mut bob] = ["alice", "bob"].map(|name| Person::log_in(&node, name));
    let (_, channel) = alice.ask("POST", "/v1/channels", Some(&json!({"class": "group", "members": []})));
    let path = format!("/v1/channels/{}", channel["id"].as_str().expect("an id"));
    let (_, secret) = alice.ask("POST", &format!("{path}/messages"), Some(&json!({"text": "secret"})));
    assert_eq!(alice.ask("PATCH", &path, Some(&json!({"hide_history": true}))).0, 200);
    assert_eq!(alice.ask("PUT", &format!("{path}/members/{}", bob.id), None).0, 200);
    let edit = json!({"text": "top secret"});
    assert_eq!(alice.ask("PATCH", &format!("{path}/messages/{}", secret["seq"]), Some(&edit)).0, 200);

    let has_edit = |inbox: &Value| inbox["channels"][0]["head"] == 5;
    let inbox = rig::wait("the inbox has the edit", || Some(bob.get("/v1/inbox")).filter(has_edit));
    assert!(!inbox.to_string().contains("secret"), "{inbox}");
    for range in ["", "?after=0", "?before=9", "?around=2", "?since=0"] {
        let events = bob.get(&format!("{path}/events{range}"));
        assert_eq!((seqs(&events), events.to_string().contains("secret")), (vec![4, 5], false), "{range}");
    }
    let id = alice.get(&format!("{path}/events"))["events"][1]["id"].clone();
    let link = format!("/v1/events/{}", id.as_str().expect("an id"));
    assert_eq!([alice.ask("GET", &link, None).0, bob.ask("GET", &link, None).0], [200, 404]);
}

#[test]
fn a_first_screen_with_long_names_and_texts_has_fewer_channels() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    let mut alice = Person::log_in(&node, "alice");
    let name = "\"".repeat(128);
    let text = json!({"text": "x".repeat(500)});
    for _ in 0..50 {
        let (_, channel) = alice.ask("POST", "/v1/channels", Some(&json!({"class": "group", "members": []})));
        let path = format!("/v1/channels/{}", channel["id"].as_str().expect("an id"));
        assert_eq!(alice.ask("PATCH", &path, Some(&json!({"name": name, "avatar": name}))).0, 200);
        assert_eq!(alice.ask("POST", &format!("{path}/messages"), Some(&text)).0, 201);
    }
    rig::wait("the inbox has all messages", || {
        let all = alice.get("/v1/channels");
        (all["channels"].as_array()?.iter().filter(|channel| channel["head"] == 3).count() == 50)
            .then_some(())
    });
    let inbox = alice.get("/v1/inbox");
    assert!(inbox.to_string().len() <= 64 * 1024, "{} bytes", inbox.to_string().len());
    assert_eq!((inbox["channels"].as_array().map(Vec::len), inbox["next"].is_string()), (Some(30), true));
}

#[test]
fn the_first_screen_has_the_newest_channels_in_one_response_of_bounded_size() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    let mut alice = Person::log_in(&node, "alice");
    let mut others: Vec<_> = (0..35).map(|n| Person::log_in(&node, &format!("user{n}"))).collect();
    let long = json!({"text": "\u{1f600}\n\"".repeat(1_000)});
    for other in &mut others {
        let channel = other.open(&alice);
        for _ in 0..3 {
            assert_eq!(other.ask("POST", &format!("{channel}/messages"), Some(&long)).0, 201);
        }
    }
    // Inboxes sort channels by when they learned of an event, so the others have to come first.
    rig::wait("the inbox has all messages", || {
        let all = alice.get("/v1/channels");
        let channels = all["channels"].as_array().expect("channels");
        (channels.iter().filter(|channel| channel["unread"] == 3).count() == others.len()).then_some(())
    });
    let oldest = others[0].open(&alice);
    assert_eq!(alice.ask("POST", &format!("{oldest}/messages"), Some(&json!({"text": "hi"}))).0, 201);

    let inbox = rig::wait("the inbox has the answer", || {
        let inbox = alice.get("/v1/inbox?limit=30");
        (inbox["channels"][0]["newest"]["text"] == "hi").then_some(inbox)
    });
    assert!(inbox.to_string().len() <= 64 * 1024, "{} bytes", inbox.to_string().len());
    let channels = inbox["channels"].as_array().expect("channels");
    assert_eq!((channels.len(), inbox["next"].is_string()), (30, true));
    let first = &channels[0];
    assert_eq!((&first["peer"], &first["sender"]), (&json!(others[0].id), &json!(alice.id)));
    assert_eq!(seqs(first).last(), first["head"].as_u64().as_ref());
    let named = inbox["people"].as_array().expect("people").iter().any(|person| person["name"] == "user0");
    assert!(named && channels[1]["newest"]["text"].as_str().is_some_and(|text| text.len() < 500));

    let wide = alice.get("/v1/inbox?limit=8&recent=7&events=1");
    let events = |channel: &Value| channel["events"].as_array().map_or(0, Vec::len);
    assert!(wide["channels"].as_array().expect("channels").iter().map(events).eq([1, 1, 1, 1, 1, 1, 1, 0]));

    let next = alice.get(&format!("/v1/inbox?cursor={}", inbox["next"].as_str().expect("a cursor")));
    let rest = next["channels"].as_array().expect("channels");
    assert_eq!((rest.len(), &next["next"]), (5, &Value::Null));
    let mut ids: Vec<_> = channels.iter().chain(rest).map(|channel| channel["id"].to_string()).collect();
    ids.sort();
    ids.dedup();
    assert_eq!(ids.len(), 35, "every channel is on one page");
    assert_eq!(alice.get("/v1/inbox")["channels"].as_array().map(Vec::len), Some(35));

    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
    let newest = runtime.block_on(async {
        let url = format!("ws://{}", node.websocket());
        let options = ClientOptions::new([url.as_str()], alice.token.clone());
        let (client, _notices) = Client::connect_with_notices(options).await.expect("a session");
        client.newest(30).await.expect("an answer")
    });
    let newest: Vec<_> = newest.iter().map(|entry| json!(entry.channel.to_string())).collect();
    assert!(newest.iter().eq(channels.iter().map(|channel| &channel["id"])), "a session gets the same list");
}

/// Connects a device and waits until the server refuses its token. Returns false if the session is kept.
async fn is_refused(url: &str, token: &str) -> bool {
    match Client::connect_with_notices(ClientOptions::new([url], token)).await {
        Ok((_client, mut notices)) => ends(&mut notices).await,
        Err(ConnectError::Token(code, _)) => code == Code::TOKEN_INVALID,
        Err(error) => panic!("{error}"),
    }
}

#[test]
fn a_blocked_person_can_neither_open_a_chat_nor_write() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    let [mut alice, mut bob] = ["alice", "bob"].map(|name| Person::log_in(&node, name));
    let block = format!("/v1/me/blocks/{}", bob.id);
    assert_eq!(alice.ask("PUT", &block, None).0, 204);
    assert_eq!(alice.get("/v1/me/blocks")["users"][0]["name"], "bob");
    let chat = |with: &Person| json!({"class": "direct", "peer": with.id});
    let (status, refusal) = bob.ask("POST", "/v1/channels", Some(&chat(&alice)));
    assert_eq!((status, &refusal["code"]), (403, &json!("forbidden")));
    let (_, channel) = alice.ask("POST", "/v1/channels", Some(&chat(&bob)));
    let messages = format!("/v1/channels/{}/messages", channel["id"].as_str().expect("an id"));
    let hello = json!({"text": "hello"});
    assert_eq!(bob.ask("POST", &messages, Some(&hello)).0, 403);
    assert_eq!(alice.ask("DELETE", &block, None).0, 204);
    assert_eq!(alice.get("/v1/me/blocks")["users"], json!([]));
    assert_eq!(bob.ask("POST", &messages, Some(&hello)).0, 201);
}

/// Waits for the end of a session.
async fn ends(notices: &mut throng_client::Notices) -> bool {
    let refused = async {
        while let Some(notice) = notices.next().await {
            if matches!(notice, Ok(ClientEvent::TokenRefused { code: Code::TOKEN_INVALID, .. })) {
                return true;
            }
        }
        false
    };
    tokio::time::timeout(PATIENCE, refused).await.unwrap_or(false)
}

/// SPEC W-AUTH-4.
#[test]
fn a_logout_ends_the_sessions_of_the_device_on_every_gateway() {
    let dir = tempfile::tempdir().expect("a directory");
    let data = dir.path().join("node");
    let node = Node::start(&data, &[]);
    let keys = data.join("keys");
    let flags = ["--role", "gateway", "--keys", keys.to_str().expect("a plain name")];
    let peer = node.peer();
    let gateway = [&flags[..], &["--join", &peer]].concat();
    let gateway = Node::start(&dir.path().join("gateway"), &gateway);
    let urls = [&node, &gateway].map(|node| format!("ws://{}", node.websocket()));

    let mut devices = [(); 3].map(|()| Person::log_in(&node, "alice"));
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
    runtime.block_on(async {
        let mut sessions = Vec::new();
        for device in &devices {
            for url in &urls {
                let options = ClientOptions::new([url.as_str()], device.token.clone());
                sessions.push(Client::connect_with_notices(options).await.expect("a session"));
            }
        }
        // Messages over the WebSocket and over HTTP are numbered in one sequence.
        let (client, _) = &sessions[4];
        let own = client.open(devices[2].id.parse().expect("an id")).await.expect("a channel").channel;
        let sent = client.publish(own, "over the WebSocket").await.expect("stored");
        let path = format!("/v1/channels/{own}/messages");
        let (_, stored) = devices[2].ask("POST", &path, Some(&json!({"text": "over HTTP"})));
        assert_eq!(stored["seq"], json!(sent.seq.0 + 1));

        assert_eq!(devices[0].ask("POST", "/v1/logout", None).0, 204);
        for (_, notices) in &mut sessions[..2] {
            assert!(ends(notices).await);
        }
        assert_eq!(devices[0].ask("GET", "/v1/channels", None).0, 401);
        // The gateway has no database of accounts, so it asks the user's shard.
        let elsewhere = |device: &Person| device.at(&gateway).ask("GET", "/v1/channels", None).0;
        assert_eq!((elsewhere(&devices[0]), elsewhere(&devices[1])), (401, 200));
        for url in &urls {
            assert!(is_refused(url, &devices[0].token).await, "{url}");
        }

        // A new password ends all logins, and the device that changed it gets a new one.
        let change = json!({"password": "correct horse battery staple", "new_password": "another password"});
        let (status, login) = devices[1].ask("POST", "/v1/me/password", Some(&change));
        assert_eq!(status, 200);
        for (_, notices) in &mut sessions[2..] {
            assert!(ends(notices).await);
        }
        let token = login["access_token"].as_str().expect("a token").to_owned();
        Client::connect(ClientOptions::new([urls[1].as_str()], token)).await.expect("a session");
    });
    assert_eq!(gateway.terminate(), Some(0));
}
