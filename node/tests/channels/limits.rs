//! The operator's settings for the size of channels and for presence.

use std::fs;

use serde_json::json;
use throng_client::{Client, ClientOptions};

use super::Person;
use crate::path;
use crate::rig::{Node, wait};

const SETTINGS: &str = "[channels]\nlarge_above = 2\ngroup_members_max = 3\nopen_members_max = 2\n\
                        [limits]\npresence_grace_ms = 0\n";

fn inbox_rows(node: &Node) -> Option<u64> {
    node.metric("throng_inbox_rows_total").ok()
}

#[test]
fn operators_limit_channels_and_switch_presence_off() {
    let dir = tempfile::tempdir().expect("a directory");
    let settings = dir.path().join("throng.toml");
    fs::write(&settings, SETTINGS).expect("written");
    let node = Node::start(&dir.path().join("data"), &["--config", path(&settings)]);
    let [mut alice, mut bob, carol] = ["alice", "bob", "carol"].map(|name| Person::log_in(&node, name));
    assert_eq!(wait("the counter is listed", || inbox_rows(&node)), 0);

    let mut create = |class: &str| {
        alice.ask("POST", "/v1/channels", Some(&json!({"class": class, "members": [bob.id, carol.id]})))
    };
    wait("an open channel of three is refused", || (create("open").1["code"] == "limit").then_some(()));
    let (status, group) = create("group");
    assert_eq!(status, 200, "{group}");
    let channel = format!("/v1/channels/{}", group["id"].as_str().expect("an id"));
    let fourth = format!("{channel}/members/{}", "4".repeat(32));
    assert_eq!(alice.ask("PUT", &fourth, None).1["code"], "limit");
    wait("the group is large", || {
        let list = bob.get("/v1/channels");
        let row = list["channels"].as_array()?.iter().find(|row| row["id"] == group["id"])?;
        (row["is_large"] == true).then_some(())
    });
    wait("a row is counted for each member", || inbox_rows(&node).filter(|rows| *rows >= 3));

    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
    runtime.block_on(async {
        let url = format!("ws://{}", node.websocket());
        let options = ClientOptions::new([url.as_str()], bob.token.clone());
        let _session = Client::connect_with_notices(options).await.expect("a session");
        let (_, found) = alice.ask("POST", &format!("{channel}/presence"), Some(&json!({"users": [bob.id]})));
        assert_eq!(found, json!({"users": [{"user": bob.id, "status": "unknown"}]}));
    });
}
