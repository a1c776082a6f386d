//! Events of every kind with every attribute and extreme values: what a node stores of them, and what the Rust SDK
//! and the command line make of it.

use bytes::{Bytes, BytesMut};
use throng_client::mint::Minter;
use throng_client::{Client, ClientOptions, Cursor, Error, Start, Subscription, SubscriptionEvent};
use throng_wire::*;

use crate::rig::{self, Node, PATIENCE};

const IDS: [u16; 12] = [0, 1, 2, 3, 4, 5, 6, 7, 8, 63, 64, u16::MAX];

/// The message that changes are about. It follows the two JOINED events.
const TARGET: u64 = 3;

fn numbers(numbers: impl IntoIterator<Item = u64>) -> Vec<u8> {
    let mut value = BytesMut::new();
    numbers.into_iter().for_each(|number| varint::encode(number, &mut value));
    value.to_vec()
}

/// No attribute, or one with an extreme value; each without and with a target.
fn all_attributes() -> Vec<Attributes> {
    let highest = u64::from(u32::MAX);
    let single = [0, TARGET, highest, (1 << 53) - 1, 1 << 53, varint::MAX].map(|number| numbers([number]));
    let others = [Vec::new(), vec![0xff], vec![0xff; 1_000], numbers(highest - 49..=highest)];
    let values = [&single[..], &others].concat();
    let target = numbers([TARGET]);
    let lists =
        IDS.iter().flat_map(|id| values.iter().map(|value| vec![(*id, &value[..])])).chain([Vec::new()]);
    let lists = lists.flat_map(|list| [[&list[..], &[(1, &target[..])]].concat(), list]);
    lists.filter_map(|list| Attributes::new(list).ok()).collect()
}

fn bodies(kind: EventKind) -> Vec<Bytes> {
    match kind {
        EventKind::MESSAGE | EventKind::EDIT => vec![Bytes::new(), b"\xff\0\x1b[2J".as_slice().into()],
        EventKind::REACTION => ["\x01👨‍👩‍👧‍👦", "\0👨‍👩‍👧‍👦", "\x01text"].map(Bytes::from).to_vec(),
        EventKind::PIN => ["\x01", "\0"].map(Bytes::from).to_vec(),
        _ => vec![Bytes::new()],
    }
}

/// Sends all combinations, the deletions last. Returns those that were stored.
async fn send_all(client: &Client, channel: ChannelId) -> Vec<Content> {
    let mut stored = Vec::new();
    for kind in [0, 1, 2, 3, 5, 6, 7, 8, 9, 10, u8::MAX, 4].map(EventKind) {
        for attributes in all_attributes() {
            for body in bodies(kind) {
                let content = Content { kind, attributes: attributes.clone(), body };
                match client.publish(channel, content.clone()).await {
                    Ok(_) => stored.push(content),
                    Err(Error::Refused(Code::UNSUPPORTED | Code::LIMIT | Code::NO_TARGET, _)) => {}
                    Err(other) => panic!("{content:?}: {other}"),
                }
            }
        }
    }
    stored
}

/// Reads up to an event, and returns its body.
async fn read_through(events: &mut Subscription, last: Seq) -> Bytes {
    loop {
        match tokio::time::timeout(PATIENCE, events.next()).await {
            Ok(Some(SubscriptionEvent::Event { event, .. })) if event.seq == last => return event.body,
            Ok(Some(SubscriptionEvent::Event { .. })) => {}
            other => panic!("{other:?}"),
        }
    }
}

/// SPEC W-KIND-1, W-KIND-2.
#[test]
fn later_messages_appear_after_everything_that_the_server_accepts() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    let minter = Minter::from_file(&dir.path().join("keys/token.pk8")).expect("the node created it");
    let connect = async |name, device| {
        let token = minter.mint(name, DeviceId(device), throng_runtime::unix_millis() / 1_000, 3_600);
        let options = ClientOptions::new([format!("ws://{}", node.websocket())], token);
        Client::connect(options).await.expect("a session")
    };
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
    let stored = runtime.block_on(async {
        let mallory = connect("mallory", 1).await;
        let bob = connect("bob", 1).await;
        let channel = mallory.open(UserId::of("throng", "bob")).await.expect("opened").channel;
        assert_eq!(mallory.publish(channel, "the target").await.expect("stored").seq, Seq(TARGET));
        let start = || Start::After(Cursor::default());
        let mut live = bob.subscribe(channel, start()).await.expect("subscribed");
        let stored = send_all(&mallory, channel).await;
        let last = mallory.publish(channel, "the end").await.expect("stored").seq;
        assert_eq!(read_through(&mut live, last).await, "the end");
        let laptop = connect("bob", 2).await;
        let mut later = laptop.subscribe(channel, start()).await.expect("subscribed");
        assert_eq!(read_through(&mut later, last).await, "the end");
        stored
    });
    let mut carried: Vec<_> = stored
        .iter()
        .flat_map(|one| one.attributes.as_ref().iter().map(|(id, _)| (one.kind.0, id)))
        .collect();
    carried.sort_unstable();
    carried.dedup();
    let messages = [2, 3, 4, 7, 64, u16::MAX].map(|id| (0, id));
    assert_eq!(carried, [&messages[..], &[(3, 1), (3, 4), (4, 1), (5, 1), (8, 1)]].concat());
    let history = rig::run(node.command("history", "bob", "mallory").args(["--limit", "200"])).stdout;
    assert!(history.ends_with("the end\n"), "{history}");
}
