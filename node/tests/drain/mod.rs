//! Draining moves active clients from one gateway process to another.

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use throng_client::mint::Minter;
use throng_client::{Client, ClientEvent, ClientOptions, Cursor, Notices, Start, SubscriptionEvent};
use throng_wire::{ChannelId, DeviceId, EventKind, UserId};

use crate::rig::{self, Node, PATIENCE, throng};
use crate::{assert_refused, path};

/// Number of clients, each with a device and a session.
const CLIENTS: u64 = 40;

/// The clients send until this is set, so that they are still sending when they move.
static HAVE_MOVED: AtomicBool = AtomicBool::new(false);

async fn talk(client: &Client, channel: ChannelId) {
    while !HAVE_MOVED.load(Ordering::Relaxed) {
        client.publish(channel, "more").await.expect("stored");
        tokio::time::sleep(Duration::from_millis(400)).await;
    }
    client.publish(channel, "last").await.expect("stored");
}

/// Reads all messages and checks that every sequence number arrives once and in order.
async fn read(client: &Client, channel: ChannelId) {
    let mut events = client.subscribe(channel, Start::After(Cursor::default())).await.expect("subscribed");
    for next in 1.. {
        let event = tokio::time::timeout(PATIENCE, events.next()).await.expect("in time");
        let Some(SubscriptionEvent::Event { event, .. }) = event else { panic!("not an event: {event:?}") };
        assert_eq!(event.seq.0, next, "no gap, nothing twice");
        if event.kind == EventKind::MESSAGE && event.body == "last" {
            return;
        }
    }
}

/// Returns how often the client reconnected, and how often it was disconnected.
async fn moves(mut notices: Notices) -> (usize, usize) {
    let mut connected = 0;
    let mut lost = 0;
    while let Some(notice) = notices.next().await {
        match notice.expect("a reader that keeps up") {
            ClientEvent::Connected(_) => connected += 1,
            ClientEvent::Disconnected { .. } => lost += 1,
            _ => {}
        }
    }
    (connected, lost)
}

/// Runs one client in its own conversation.
async fn live(url: String, token: String, number: u64) -> (usize, usize) {
    let options = ClientOptions::new([url], token);
    let (client, notices) = Client::connect_with_notices(options).await.expect("connected");
    let moves = tokio::spawn(moves(notices));
    let other = UserId::of("throng", &format!("bob {number}"));
    let channel = client.open(other).await.expect("opened").channel;
    tokio::join!(talk(&client, channel), read(&client, channel));
    client.close().await.expect("closed");
    drop(client);
    moves.await.expect("no panic")
}

fn live_all(url: &str, tokens: Vec<String>) -> Vec<(usize, usize)> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
    runtime.block_on(async {
        let clients = tokens.into_iter().zip(1..);
        let clients = clients.map(|(token, number)| tokio::spawn(live(url.to_owned(), token, number)));
        let mut seen = Vec::new();
        for client in clients.collect::<Vec<_>>() {
            seen.push(client.await.expect("no panic"));
        }
        seen
    })
}

fn sessions(node: &Node) -> u64 {
    rig::status(&node.ops()).and_then(|status| status["gateway_sessions"].as_u64()).expect("it answers")
}

#[test]
fn clients_move_to_another_gateway_at_the_rate_given_and_miss_nothing() {
    let dir = tempfile::tempdir().expect("a directory");
    let data = dir.path().join("router");
    let router = Node::start(&data, &["--role", "router,storage"]);
    let keys = data.join("keys");
    let peer = router.peer();
    let flags = ["--role", "gateway", "--keys", path(&keys), "--join", &peer];
    let old = Node::start(&dir.path().join("old"), &flags);
    let new = Node::start(&dir.path().join("new"), &flags);
    let minter = Minter::from_file(&keys.join("token.pk8")).expect("the router created it");
    let url = format!("ws://{}", old.websocket());
    let now = throng_runtime::unix_millis() / 1_000;
    let tokens =
        (1..=CLIENTS).map(|number| minter.mint(&format!("alice {number}"), DeviceId(number), now, 600));
    let tokens: Vec<String> = tokens.collect();
    let clients = std::thread::spawn(move || live_all(&url, tokens));
    rig::wait("all have a session", || (sessions(&old) == CLIENTS).then_some(()));

    let to = format!("ws://{}", new.websocket());
    let begin = Instant::now();
    // A client may wait for three quarters of `--after` (SPEC W-GO-2), and has only the rest to move.
    let said = throng(&[
        "drain",
        "--ops",
        &old.ops(),
        "--data-dir",
        path(&data),
        "--to",
        &to,
        "--rate",
        "2",
        "--after",
        "20",
    ]);
    assert_eq!(said.code, Some(0), "{}", said.stderr);
    let place = format!("WebSocket  {to}/v1/ws\n");
    assert!(said.stdout.contains(&place), "it prints the destinations: {}", said.stdout);
    assert!(said.stdout.contains("moving 40 sessions") && said.stdout.ends_with("\n0 left\n"));
    assert!(begin.elapsed() >= Duration::from_secs(19), "40 sessions at 2 a second");
    assert_eq!((sessions(&old), sessions(&new)), (0, CLIENTS), "all have moved");
    HAVE_MOVED.store(true, Ordering::Relaxed);
    let status = throng(&["status", "--ops", &old.ops()]);
    assert!(status.stdout.contains("DRAINING"), "{}", status.stdout);
    assert_refused(&status, 3, &["not ready", "draining"]);
    for seen in clients.join().expect("no panic") {
        assert_eq!(seen, (2, 0), "it moved once and was never without a session");
    }
    // After the drain is undone, the node works as before.
    let undo = ["drain", "--undo", "--ops", &old.ops(), "--data-dir", path(&data)];
    let said = throng(&undo);
    assert!(said.stdout.contains("accepts clients again"), "{}{}", said.stdout, said.stderr);
    for transport in ["ws", "quic"] {
        rig::wait("clients get in again", || {
            let mut send = rig::command("send", "carol", "dave", &old.websocket(), &data);
            (rig::run(send.args(["--transport", transport, "hello"])).code == Some(0)).then_some(())
        });
    }
    assert!(throng(&undo).stdout.contains("is not draining"));
    assert_eq!(old.terminate(), Some(0));
}

/// A node with clients whose runtime is frozen after they connect, so that they never react.
struct Deaf {
    node: Node,
    _clients: Vec<Client>,
    _runtime: tokio::runtime::Runtime,
    dir: tempfile::TempDir,
}

impl Deaf {
    fn start(settings: &str, clients: u64) -> Self {
        let dir = tempfile::tempdir().expect("a directory");
        let file = dir.path().join("throng.toml");
        // Long enough that no client is closed for being silent.
        std::fs::write(&file, format!("[limits]\nheartbeat_ms = 600000\n{settings}")).expect("written");
        let data = dir.path().join("data");
        let mut command = rig::serve(&data);
        command.args(["--config", path(&file)]);
        let node = Node::spawn(command, &data, dir.path());
        let minter = Minter::from_file(&data.join("keys/token.pk8")).expect("the node created it");
        let url = format!("ws://{}", node.websocket());
        let now = throng_runtime::unix_millis() / 1_000;
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
        let connect = |device| {
            let options = ClientOptions::new([&url], minter.mint("alice", DeviceId(device), now, 600));
            runtime.block_on(Client::connect(options)).expect("connected")
        };
        let clients = (1..=clients).map(connect).collect();
        Self { node, _clients: clients, _runtime: runtime, dir }
    }

    fn is_draining(&self) -> bool {
        rig::status(&self.node.ops()).and_then(|status| status["is_draining"].as_bool()).expect("it answers")
    }

    fn wait_for_drain(&self) {
        rig::wait("the node is draining", || {
            (rig::status(&self.node.ops())?["is_draining"] == true).then_some(())
        });
    }

    /// Sends SIGTERM and checks that the node exits cleanly. Returns its log.
    fn end(self) -> String {
        assert_eq!(self.node.terminate(), Some(0));
        std::fs::read_to_string(self.dir.path().join("log")).expect("the node has a log")
    }
}

/// The words that a node logs if it stops before its drain is complete.
const CUT_SHORT: &str = "second signal, closing all sessions at once";

#[test]
fn a_node_without_clients_ends_without_a_drain() {
    let log = Deaf::start("[drain]\nnotice_ms = 60000", 0).end();
    assert!(!log.contains("draining sessions"), "{log}");
}

#[test]
fn a_second_signal_cuts_clients_off() {
    let deaf = Deaf::start("[drain]\nper_second = 3\nafter_ms = 60000", 30);
    deaf.node.ask_to_end();
    deaf.wait_for_drain();
    let log = deaf.end();
    assert!(log.contains(CUT_SHORT), "{log}");
}

#[test]
fn the_drain_of_a_stopping_node_cannot_be_undone() {
    let deaf = Deaf::start("[drain]\nnotice_ms = 60000", 1);
    deaf.node.ask_to_end();
    deaf.wait_for_drain();
    let answer = deaf.node.post("/drain/undo", &deaf.node.token(), "");
    assert!(answer.status == 409 && answer.body.contains("the node is stopping"), "{answer:?}");
    assert!(deaf.is_draining());
    let log = deaf.end();
    assert!(log.contains(CUT_SHORT), "{log}");
}

#[test]
fn a_refused_drain_request_changes_nothing() {
    let deaf = Deaf::start("", 1);
    let answer = deaf.node.post("/drain", &deaf.node.token(), r#"{"after_ms":600001,"endpoints":[]}"#);
    assert!(answer.status == 409 && answer.body.contains("10 minutes"), "{answer:?}");
    assert!(!deaf.is_draining());
    deaf.end();
}

#[test]
fn a_drain_continues_when_its_sender_disconnects() {
    let deaf = Deaf::start("[drain]\nnotice_ms = 2000", 1);
    let stream =
        rig::post_raw(&deaf.node.ops(), "/drain", &[&deaf.node.authorization()], r#"{"endpoints":[]}"#);
    deaf.wait_for_drain();
    drop(stream);
    deaf.end();
}
