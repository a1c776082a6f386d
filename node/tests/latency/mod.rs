//! A node shows how long messages spend in it.

mod stalls;

use hdrhistogram::Histogram;
use hdrhistogram::serialization::Deserializer;
use hdrhistogram::serialization::interval_log::{IntervalLogIterator, LogEntry};
use throng_client::mint::Minter;
use throng_client::{Client, ClientOptions, Cursor, Start, SubscriptionEvent};
use throng_wire::{DeviceId, EventKind, UserId};

use crate::rig::{self, Node, PATIENCE};

const MESSAGES: u64 = 20;

/// Stages that every message passes on a node that its sender and its subscriber are connected to.
const STAGES: [&str; 10] = [
    "decode.websocket",
    "router_queue.router",
    "propose.router",
    "local_sync.router",
    "quorum.router",
    "apply.router",
    "fan_out.router",
    "gateway_queue.websocket",
    "socket_write.websocket",
    "message.websocket",
];

/// Sends messages and waits for each to arrive.
async fn talk(url: &str, token: String) {
    let client = Client::connect(ClientOptions::new([url], token)).await.expect("connected");
    let channel = client.open(UserId::of("throng", "bob")).await.expect("opened").channel;
    let mut events = client.subscribe(channel, Start::After(Cursor::default())).await.expect("subscribed");
    for number in 0..MESSAGES {
        client.publish(channel, format!("{number}")).await.expect("stored");
        loop {
            let event = tokio::time::timeout(PATIENCE, events.next()).await.expect("in time");
            match event {
                Some(SubscriptionEvent::Event { event, .. }) if event.kind == EventKind::MESSAGE => break,
                Some(_) => {}
                None => panic!("the subscription ended"),
            }
        }
    }
}

/// Reads a histogram from an interval log.
pub(crate) fn histogram(log: &[u8], stage: &str) -> Option<Histogram<u64>> {
    let entries = IntervalLogIterator::new(log).map(|entry| entry.expect("a valid log"));
    let found = entries.into_iter().find_map(|entry| match entry {
        LogEntry::Interval(interval) if interval.tag().is_some_and(|tag| tag.as_str() == stage) => {
            Some(interval.encoded_histogram().to_owned())
        }
        _ => None,
    })?;
    let bytes = base64::Engine::decode(&base64::engine::general_purpose::STANDARD, found).expect("base64");
    Some(Deserializer::new().deserialize(&mut &bytes[..]).expect("a histogram"))
}

#[test]
fn every_stage_of_a_message_is_measured() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    let minter = Minter::from_file(&dir.path().join("keys/token.pk8")).expect("the node created it");
    let token = minter.mint("alice", DeviceId(1), throng_runtime::unix_millis() / 1_000, 600);
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
    let url = format!("ws://{}", node.websocket());
    runtime.block_on(talk(&url, token));
    rig::wait("all messages are measured", || {
        let log = node.latency_log().into_bytes();
        let has_all = |stage| histogram(&log, stage).is_some_and(|found| found.len() == MESSAGES);
        STAGES.into_iter().all(has_all).then_some(())
    });
    let metrics = node.metrics();
    for line in [
        format!("throng_message_seconds_count{{loop=\"websocket\"}} {MESSAGES}"),
        format!("throng_stage_seconds_bucket{{stage=\"quorum\",loop=\"router\",le=\"+Inf\"}} {MESSAGES}"),
        format!("throng_messages_total {MESSAGES}"),
        "# TYPE throng_log_sync_seconds histogram".into(),
    ] {
        assert!(metrics.lines().any(|other| other == line), "{line} is missing in\n{metrics}");
    }
}
