//! `GET /settled`, and the commands that wait for it.

use serde_json::{Value, json};

use crate::rig::{self, Node, throng, wait};
use crate::{assert_refused, path};

#[test]
fn a_node_that_has_settled_finds_what_was_sent_before() {
    let dir = tempfile::tempdir().expect("a directory");
    let (node, mut alice) = crate::search::start(dir.path(), "");
    let group = alice.open_group();
    for count in 1..=2 {
        alice.write(&group, "note");
        node.settle();
        assert_eq!(node.metric("throng_search_messages").ok(), Some(count));
    }
    let answer = rig::get(&node.ops(), "/settled");
    let expected = json!({"is_settled": true, "pending": [], "silent": []});
    assert_eq!((answer.status, answer.json::<Value>().ok()), (200, Some(expected)));
    assert_eq!(rig::get(&node.ops(), "/settled?wait=61").status, 400);

    let keys = node.keys();
    let flags = ["--role", "gateway", "--keys", path(&keys), "--join", &node.peer()];
    let gateway = Node::start(&dir.path().join("gateway"), &flags);
    assert_refused(&throng(&["cluster", "wait", "--ops", &gateway.ops()]), 3, &["router role"]);
    gateway.kill();
    let said = throng(&["cluster", "wait", "--ops", &node.ops()]);
    assert!(said.code == Some(0) && said.stdout.contains("has settled"), "{}", said.stderr);
}

#[test]
fn a_cluster_says_why_it_has_not_settled() {
    let dir = tempfile::tempdir().expect("a directory");
    let start = rig::cluster_of_three(dir.path(), "");
    let first = start(0);
    let wait_now = || throng(&["cluster", "wait", "--timeout", "0", "--ops", &first.ops()]);
    assert_refused(&wait_now(), 3, &["has not settled within 0 s", "needs all its founding nodes"]);
    let [second, third] = rig::settled([1, 2].map(&start));

    // A script must not take the next step while a node is down.
    third.kill();
    let flags = ["--ops", &first.ops(), "--data-dir", path(dir.path())];
    let balance = || throng(&[&["cluster", "balance"][..], &flags].concat());
    let split = || throng(&[&["cluster", "split", "4"][..], &flags].concat());
    let said = wait("the others have elected leaders", || Some(split()).filter(|said| said.code != Some(1)));
    assert!(said.code == Some(3) && said.stderr.contains("the change is complete"), "{}", said.stderr);

    // Node 3 is to get the only replica of a shard. While it is down, the other two cannot drop theirs.
    let token = std::fs::read_to_string(dir.path().join("keys/ops.token")).expect("a node created it");
    let change = r#"{"balance": {"replicas": 1}}"#;
    wait("the map has changed", || {
        (first.post("/cluster", token.trim(), change).status == 200).then_some(())
    });
    let answer = wait("the removal is named", || {
        let answer = rig::get(&first.ops(), "/settled?wait=0");
        answer.body.contains("node 1 still has replicas that are being removed (shard").then_some(answer)
    });
    assert_eq!(answer.status, 503);
    assert_eq!(answer.json::<Value>().expect("JSON")["silent"], json!([3]));
    assert_refused(&wait_now(), 3, &["node 3 does not answer"]);

    let third = start(2);
    let said = balance();
    assert!(said.code == Some(0) && said.stdout.contains("has settled"), "{}{}", said.stdout, said.stderr);
    let replicas =
        [&first, &second, &third].map(|node| rig::status(&node.ops())?["router"]["replicas"].as_u64());
    assert_eq!(replicas.into_iter().sum::<Option<u64>>(), Some(4));
}
