//! A node counts each page of history once, under the source that it came from.

use std::path::Path;

use serde_json::Value;
use throng_client::mint::Minter;
use throng_client::{Client, ClientOptions, Cursor};
use throng_wire::frame::{Freshness, Selection};
use throng_wire::{ChannelId, DeviceId, ServerTs, UserId};

use crate::latency::histogram;
use crate::rig::{self, Node, PATIENCE};

/// Runs `work` in a new session of Alice, with her chat with Bob.
fn as_alice(node: &Node, data: &Path, device: u64, work: impl AsyncFnOnce(Client, ChannelId)) {
    let minter = Minter::from_file(&data.join("keys/token.pk8")).expect("the node created it");
    let token = minter.mint("alice", DeviceId(device), throng_runtime::unix_millis() / 1_000, 600);
    let options = ClientOptions::new([format!("ws://{}", node.websocket())], token);
    let channel = ChannelId::direct(UserId::of("throng", "alice"), UserId::of("throng", "bob"));
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
    let session = async { work(Client::connect(options).await.expect("connected"), channel).await };
    runtime.block_on(async { tokio::time::timeout(PATIENCE, session).await }).expect("in time");
}

async fn write(client: &Client, channel: ChannelId) {
    client.open(UserId::of("throng", "bob")).await.expect("opened");
    // A node reads the first block of each shard when it starts. This pushes the fourth event into another block.
    for _ in 0..2 {
        client.publish(channel, "x".repeat(10_000)).await.expect("stored");
    }
    client.publish(channel, "hello").await.expect("stored");
}

async fn fetch(client: &Client, channel: ChannelId, freshness: Freshness) {
    let page = client.fetch(channel, Cursor::default(), 50, freshness).await.expect("a page");
    assert_eq!(page.events.last().expect("events").body, "hello");
}

/// Reads a page that ends before the head, because the newest one would stay in memory.
async fn fetch_oldest(client: &Client, channel: ChannelId, events: u16) {
    client.fetch(channel, Cursor::default(), events, Freshness::Linearizable).await.expect("a page");
}

/// Waits until the node has counted as many pages as expected, and compares them: memory, cache, disk.
#[track_caller]
fn assert_pages(node: &Node, expected: [u64; 3]) {
    let counted = rig::wait("the pages are counted", || {
        let log = node.latency_log().into_bytes();
        let count = |tag| histogram(&log, tag).map_or(0, |found| found.len());
        let counted = ["read_memory.router", "read_cache.router", "read_disk.router"].map(count);
        (counted.iter().sum::<u64>() >= expected.iter().sum()).then_some(counted)
    });
    assert_eq!(counted, expected);
}

fn block_cache(node: &Node) -> Value {
    rig::status(&node.ops()).expect("a status")["block_cache"].clone()
}

#[test]
fn pages_are_counted_by_their_source() {
    let dir = tempfile::tempdir().expect("a directory");
    let data = dir.path().join("data");
    let backup = dir.path().join("backup");
    let node = Node::start(&data, &["--shards", "4"]);
    as_alice(&node, &data, 1, async |client, channel| {
        write(&client, channel).await;
        fetch(&client, channel, Freshness::Linearizable).await;
        fetch(&client, channel, Freshness::Stale).await;
        client.list(channel, Selection::Since(ServerTs(0))).await.expect("a list");
        let unknown = client.fetch(ChannelId::group([7; 16]), Cursor::default(), 1, Freshness::Stale).await;
        unknown.expect_err("a refusal, which is not a page");
    });
    assert_pages(&node, [3, 0, 0]);
    assert_eq!(block_cache(&node)["misses"], 0);

    // A backup writes the state, and the stop flushes it, so the next start replays none of these events.
    let said = node.operate(&["backup", "--without-token-key", crate::path(&backup)]);
    assert_eq!(said.code, Some(0), "{}", said.stderr);
    assert_eq!(node.terminate(), Some(0));
    // The search index would be a second reader of the block cache.
    let settings = dir.path().join("throng.toml");
    std::fs::write(&settings, "search = false\n").expect("written");
    let node = Node::start(&data, &["--config", crate::path(&settings)]);
    as_alice(&node, &data, 2, async |client, channel| fetch_oldest(&client, channel, 4).await);
    assert_pages(&node, [0, 0, 1]);
    let cold = block_cache(&node);
    assert!(["misses", "read_bytes", "bytes"].iter().all(|name| cold[name].as_u64() > Some(0)), "{cold}");

    as_alice(&node, &data, 3, async |client, channel| {
        fetch_oldest(&client, channel, 3).await;
        fetch_oldest(&client, channel, 2).await;
    });
    assert_pages(&node, [0, 2, 1]);
    let warm = block_cache(&node);
    assert!(warm["misses"] == cold["misses"] && warm["hits"].as_u64() > cold["hits"].as_u64(), "{warm}");
}

#[test]
fn no_page_and_no_stage_is_measured_if_recording_is_off() {
    let dir = tempfile::tempdir().expect("a directory");
    let data = dir.path().join("data");
    let settings = dir.path().join("throng.toml");
    std::fs::write(&settings, "[latency]\nrecord = false\n").expect("written");
    let node = Node::start(&data, &["--shards", "4", "--config", crate::path(&settings)]);
    as_alice(&node, &data, 1, async |client, channel| {
        write(&client, channel).await;
        fetch(&client, channel, Freshness::Linearizable).await;
    });
    assert_eq!(block_cache(&node), Value::Null);
    let is_counted =
        |line: &str| line.strip_prefix("throng_messages_total ").is_some_and(|count| count != "0");
    rig::wait("the messages are counted", || node.metrics().lines().any(is_counted).then_some(()));
    std::thread::sleep(2 * throng_runtime::latency::PUBLISH_EVERY); // loops that record would have published by then
    let metrics = node.metrics();
    assert!(!metrics.contains("_bucket{"), "{metrics}");
}
