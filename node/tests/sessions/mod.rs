//! Services of a gateway for open sessions: new tokens, the JSON form, and shared pages.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::path::Path;

use serde_json::{Value, json};
use throng_client::mint::Minter;
use throng_client::{Client, ClientEvent, ClientOptions, Cursor, Start};
use throng_wire::frame::{ChannelClass, Freshness};
use throng_wire::{ChannelId, Code, DeviceId, Reaction, Seq, Setting, UserId};

use crate::rig::{self, Node, PATIENCE};

fn token(data: &Path, name: &str, life_s: u64) -> String {
    let minter = Minter::from_file(&data.join("keys/token.pk8")).expect("the node created it");
    minter.mint(name, DeviceId(1), throng_runtime::unix_millis() / 1_000, life_s)
}

fn options(node: &Node, token: String) -> ClientOptions {
    ClientOptions::new([format!("ws://{}", node.websocket())], token)
}

fn run(work: impl Future<Output = ()>) {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
    runtime.block_on(async { tokio::time::timeout(PATIENCE, work).await }).expect("in time");
}

fn await_counter(node: &Node, name: &str, at_least: u64) {
    rig::wait(name, || {
        let metrics = node.metrics();
        let count: u64 = metrics.lines().find_map(|line| line.strip_prefix(name)?.trim().parse().ok())?;
        (count >= at_least).then_some(())
    });
}

#[test]
fn a_client_renews_three_tokens_on_one_connection_until_it_is_logged_out() {
    let dir = tempfile::tempdir().expect("a directory");
    let data = dir.path().join("data");
    let node = Node::start(&data, &["--shards", "4"]);
    run(async {
        let connected = Client::connect_with_notices(options(&node, token(&data, "alice", 2))).await;
        let (client, mut notices) = connected.expect("connected");
        let keys = data.clone();
        let mut lives = [2, 2, 600].into_iter();
        client.renew_tokens_with(move || {
            std::future::ready(lives.next().map(|life| token(&keys, "alice", life)))
        });
        let mut next = async || loop {
            match notices.next().await.expect("the client runs").expect("no notice is lost") {
                ClientEvent::TokenExpiring { .. } => {}
                other => break other,
            }
        };
        assert!(matches!(next().await, ClientEvent::Connected(_)));
        for _ in 0..3 {
            assert_eq!(next().await, ClientEvent::TokenRenewed);
        }
        assert_eq!(node.operate(&["user", "logout", "sub:alice"]).code, Some(0));
        let detail = "This device was logged out. Log in again, or get a new token.".into();
        assert_eq!(next().await, ClientEvent::TokenRefused { code: Code::TOKEN_INVALID, detail });
    });
    await_counter(&node, "throng_token_renewals_total", 3);
}

#[test]
fn a_shared_page_is_what_each_reader_gets_alone() {
    let dir = tempfile::tempdir().expect("a directory");
    let data = dir.path().join("data");
    let node = Node::start(&data, &["--shards", "4"]);
    run(async {
        // Enough for at least one loop to have several of them.
        let names: Vec<String> = (0..24).map(|number| format!("user {number}")).collect();
        let mut clients = Vec::new();
        for name in &names {
            clients.push(Client::connect(options(&node, token(&data, name, 600))).await.expect("connected"));
        }
        let users: Vec<UserId> = names.iter().map(|name| UserId::of("throng", name)).collect();
        let owner = &clients[0];
        let channel = ChannelId::group([7; 16]);
        owner.create(channel, ChannelClass::Group, users[1..20].to_vec()).await.expect("created");
        owner.configure(channel, &[Setting::HideHistory(true)]).await.expect("changed");
        let old = owner.publish(channel, "before the last four").await.expect("stored").seq;
        for user in &users[20..] {
            owner.add(channel, *user).await.expect("added");
        }
        let after = owner.edit(channel, old, "still hidden from them").await.expect("stored").seq;
        let liked = owner.publish(channel, "like this").await.expect("stored").seq;
        let mut subscriptions = Vec::new();
        for (client, emoji) in clients.iter().zip(["👍", "🎉", "❤"].into_iter().cycle()) {
            client.publish(channel, "hello").await.expect("stored");
            client.react(channel, liked, Reaction { is_added: true, emoji }).await.expect("stored");
            subscriptions.push(client.subscribe(channel, Start::Head).await.expect("subscribed"));
        }
        clients[1].react(channel, liked, Reaction { is_added: false, emoji: "🎉" }).await.expect("stored");
        // The second page has the edit, whose text the last four may not read.
        for seq in [after, Seq(after.0 - 1)] {
            let cursor = Cursor { after: seq, epoch: None };
            for client in &clients {
                let alone = client
                    .fetch_current(channel, cursor, 200, Freshness::Linearizable)
                    .await
                    .expect("a page");
                let shared =
                    client.fetch_current(channel, cursor, 200, Freshness::Stale).await.expect("a page");
                assert_eq!(shared, alone);
            }
        }
    });
    await_counter(&node, "throng_shared_pages_total", 10);
}

/// A WebSocket that carries JSON.
struct Console(BufReader<TcpStream>);

impl Console {
    fn open(node: &Node) -> Self {
        let mut stream = BufReader::new(TcpStream::connect(node.websocket()).expect("it listens"));
        stream.get_ref().set_read_timeout(Some(PATIENCE)).expect("a socket");
        let upgrade = crate::logins::probe::UPGRADE.replace("v1.bin", "v1.json");
        stream.get_mut().write_all(upgrade.as_bytes()).expect("sent");
        let head: Vec<String> =
            stream.by_ref().lines().map_while(Result::ok).take_while(|line| !line.is_empty()).collect();
        assert!(head.iter().any(|line| line.ends_with(": throng.v1.json")), "{head:?}");
        Self(stream)
    }

    /// Sends a text message, masked with zeros.
    fn send(&mut self, message: Value) {
        let text = message.to_string();
        let head = match u8::try_from(text.len()) {
            Ok(short @ ..126) => vec![0x81, 0x80 | short],
            _ => [[0x81, 0x80 | 126], (text.len() as u16).to_be_bytes()].concat(),
        };
        self.0.get_mut().write_all(&[&head, &[0; 4][..], text.as_bytes()].concat()).expect("sent");
    }

    /// Sends a message, and returns the next one of this type.
    fn ask(&mut self, message: Value, type_name: &str) -> Value {
        self.send(message);
        loop {
            let length = match self.bytes(2)[1] {
                126 => u16::from_be_bytes(self.bytes(2).try_into().expect("2 bytes")).into(),
                length => usize::from(length),
            };
            let found: Value = serde_json::from_slice(&self.bytes(length)).expect("JSON");
            if found["type"] == type_name {
                return found;
            }
        }
    }

    fn bytes(&mut self, length: usize) -> Vec<u8> {
        let mut bytes = vec![0; length];
        self.0.read_exact(&mut bytes).expect("the session is open");
        bytes
    }
}

#[test]
fn a_developer_chats_in_json_with_a_binary_client() {
    let dir = tempfile::tempdir().expect("a directory");
    let data = dir.path().join("data");
    let node = Node::start(&data, &["--shards", "4"]);
    node.send("bob", "alice", "hello in bytes");
    let mut console = Console::open(&node);
    console.send(json!({"type": "HELLO"}));
    console.ask(json!({"type": "AUTH", "token": token(&data, "alice", 600)}), "WELCOME");
    let bob = UserId::of("throng", "bob").to_string();
    let channel = &console.ask(json!({"type": "OPEN", "peer": bob}), "CHANNEL")["channel"];
    let page = console.ask(json!({"type": "FETCH", "channel": channel}), "PAGE");
    assert_eq!(
        page["events"].as_array().and_then(|events| events.last()).expect("events")["text"],
        "hello in bytes"
    );

    let error = console.ask(json!({"type": "PUBLISH", "channel": channel, "text": "no id"}), "ERROR");
    assert_eq!(error["detail"], "field client_msg_id is missing");
    let edit =
        json!({"type": "PUBLISH", "channel": channel, "client_msg_id": 1, "kind": "edit", "text": "which?"});
    let error = console.ask(edit, "ERROR");
    assert!(error["detail"].as_str().is_some_and(|text| text.contains("needs the field target")), "{error}");
    let id = "4611686018427387903";
    let publish =
        json!({"type": "PUBLISH", "channel": channel, "client_msg_id": id, "text": "hello in JSON"});
    assert_eq!(console.ask(publish, "ACK")["client_msg_id"], id);
    assert!(node.history("bob", "alice").contains("hello in JSON"));
}

/// SPEC W-JSON-8.
#[test]
fn events_have_the_same_words_in_json_frames_as_over_http() {
    let dir = tempfile::tempdir().expect("a directory");
    let data = dir.path().join("data");
    let node = Node::start(&data, &[]);
    let alice = token(&data, "alice", 600);
    let mut console = Console::open(&node);
    console.send(json!({"type": "HELLO"}));
    console.ask(json!({"type": "AUTH", "token": alice}), "WELCOME");
    let channel = "41".repeat(16);
    let bob = UserId::of("throng", "bob").to_string();
    console.ask(json!({"type": "CREATE", "channel": channel, "members": [bob]}), "CHANNEL");
    let sends = [
        json!({"text": "first", "mentions": [2], "silent": true, "attributes": {"64": "cmVk"}}),
        json!({"text": "second", "thread": 3, "also_in_chat": true, "reply_to": 3}),
        json!({"kind": "reaction", "target": 3, "text": "👍"}),
        json!({"kind": "pin", "target": 3, "added": true}),
        json!({"kind": "edit", "target": 4, "text": "edited"}),
    ];
    for (index, mut send) in sends.into_iter().enumerate() {
        (send["type"], send["channel"]) = ("PUBLISH".into(), channel.as_str().into());
        send["client_msg_id"] = (index + 1).into();
        console.ask(send, "ACK");
    }
    let settings = json!({"name": "Hi", "post": "admin", "slow_mode_s": 5, "hide_history": true});
    console.ask(json!({"type": "CONFIGURE", "channel": channel, "settings": settings}), "CHANNEL");
    let promotion =
        json!({"type": "MODERATE", "channel": channel, "user": bob, "measure": "role", "role": "admin"});
    console.ask(promotion, "CHANNEL");
    console.ask(json!({"type": "LEAVE", "channel": channel, "user": bob}), "CHANNEL");

    let frames = console.ask(json!({"type": "FETCH", "channel": channel, "current": true}), "PAGE");
    let path = format!("/v1/channels/{channel}/events?after=0");
    let http = throng_rig::http::Client::new(node.websocket()).ask("GET", &path, &alice, None);
    let http: Value = http.and_then(|answer| answer.json()).expect("a page");
    let [frames, http] = [&frames, &http].map(|page| page["events"].as_array().expect("events"));
    assert_eq!((frames.len(), http.len()), (10, 10));
    for (frame, http) in frames.iter().zip(http) {
        let fields = frame.as_object().expect("an object");
        for (name, value) in fields.iter().filter(|(name, _)| !["origin", "member"].contains(&name.as_str()))
        {
            assert_eq!(value, &http[name], "{name} of {frame}");
        }
    }
}
