//! A steady trickle of messages to all shards.

use std::path::Path;
use std::sync::mpsc;
use std::thread::JoinHandle;
use std::time::Duration;

use throng_client::mint::Minter;
use throng_client::{Client, ClientOptions};
use throng_wire::{ChannelId, DeviceId, ShardId, UserId};
use tokio::sync::oneshot;

use crate::rig::{Node, PATIENCE};

/// As in [`crate::rig::cluster_of_three`].
const SHARDS: u32 = 4;

/// Senders per shard and node.
const SENDERS: usize = 4;

/// Clients of one node, which send until this is dropped.
pub(super) struct Traffic {
    stop: Option<oneshot::Sender<()>>,
    thread: Option<JoinHandle<()>>,
}

impl Traffic {
    /// Returns when every client has stored a message.
    pub(super) fn start(node: &Node, keys: &Path) -> Self {
        let minter = Minter::from_file(&keys.join("token.pk8")).expect("a node created it");
        let url = format!("ws://{}", node.websocket());
        let pid = node.pid();
        let (stop, stopped) = oneshot::channel();
        let (started, ready) = mpsc::channel();
        let thread = std::thread::spawn(move || {
            let runtime =
                tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
            for name in (0..SHARDS).flat_map(|shard| senders(pid, ShardId(shard))) {
                let token = minter.mint(&name, DeviceId(1), throng_runtime::unix_millis() / 1_000, 600);
                runtime.spawn(send(ClientOptions::new([&*url], token), started.clone()));
            }
            let _ = runtime.block_on(stopped);
        });
        let traffic = Self { stop: Some(stop), thread: Some(thread) };
        for _ in 0..SHARDS as usize * SENDERS {
            ready.recv_timeout(PATIENCE).expect("a first message is stored");
        }
        traffic
    }
}

impl Drop for Traffic {
    fn drop(&mut self) {
        drop(self.stop.take());
        let _ = self.thread.take().map(JoinHandle::join);
    }
}

fn bob() -> UserId {
    UserId::of("throng", "bob")
}

/// Returns users whose channel with Bob is in a shard.
fn senders(pid: u32, shard: ShardId) -> impl Iterator<Item = String> {
    let shard_of =
        |name: &str| ShardId::of_channel(&ChannelId::direct(UserId::of("throng", name), bob()), SHARDS);
    (0..)
        .map(move |number| format!("user-{pid}-{number}"))
        .filter(move |name| shard_of(name) == shard)
        .take(SENDERS)
}

async fn send(options: ClientOptions, started: mpsc::Sender<()>) {
    let client = Client::connect(options).await.expect("connected");
    let channel = client.open(bob()).await.expect("opened").channel;
    client.publish(channel, "first".to_owned()).await.expect("stored");
    started.send(()).expect("the test waits");
    loop {
        tokio::time::sleep(Duration::from_millis(250)).await;
        let _ = client.publish(channel, "more".to_owned()).await; // failures are the subject of the test
    }
}
