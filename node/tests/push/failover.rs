//! A node fails while it sends a notification.

use serde_json::{Value, json};
use throng_client::mint::Minter;
use throng_wire::{DeviceId, UserId};

use super::{SETTINGS, push_service};
use crate::channels::Person;
use crate::rig::{self, Node};

#[test]
fn another_node_sends_what_a_failed_one_has_not_sent() {
    let dir = tempfile::tempdir().expect("a directory");
    let start = rig::cluster_of_three(dir.path(), SETTINGS);
    let mut nodes = rig::settled((0..3).map(start).collect::<Vec<_>>());
    let service = push_service(0);
    service.set_down(true);
    let minter = Minter::from_file(&dir.path().join("keys/token.pk8")).expect("a node created it");
    let now_s = throng_runtime::unix_millis() / 1_000;
    let [mut alice, mut bob] = [("alice", 1), ("bob", 2)].map(|(name, device)| {
        let token = minter.mint(name, DeviceId(device), now_s, 3_600);
        Person::with_token(&nodes[0], token, UserId::of("throng", name).to_string())
    });
    let body: Value =
        serde_json::from_str(&service.subscribe().expect("random bytes").to_json()).expect("JSON");
    assert_eq!(bob.ask("PUT", "/v1/devices/self/push", Some(&body)).0, 204);
    let channel = alice.open(&bob);
    alice.write(&channel, "hello");

    let has_tried = |node: &Node| node.metric("throng_push_failed_total").is_ok_and(|count| count != 0);
    let sender = rig::wait("a node tries to notify bob", || nodes.iter().position(has_tried));
    nodes.remove(sender).kill();
    service.set_down(false);
    let message = rig::wait("another node notifies bob", || service.messages().first().cloned());
    let payload: Value = serde_json::from_str(&message.payload).expect("JSON");
    assert_eq!(payload["user"], json!(bob.id));
    assert_eq!(service.faults(), [""; 0]);
}
