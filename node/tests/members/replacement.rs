//! The cluster replaces the replicas of a dead node by itself.

use throng_ops::client;
use throng_rig::http;

use crate::path;
use crate::rig::{self, Node, cluster_of_three, own_address, settled, wait};

#[test]
fn a_dead_node_is_replaced_once_there_is_room_and_no_drain_and_can_return() {
    let dir = tempfile::tempdir().expect("a directory");
    let start = cluster_of_three(dir.path(), "cluster.replace_after = '1s'");
    let [first, second, third] = settled([0, 1, 2].map(&start));
    let operate = |words: &[&str]| {
        let said = rig::throng(&[words, &["--ops", &second.ops(), "--data-dir", path(dir.path())]].concat());
        assert_eq!(said.code, Some(0), "{}", said.stderr);
    };
    let chat = |action, node: &Node| rig::command(action, "alice", "bob", &node.websocket(), dir.path());
    let await_event = |words: &str| {
        rig::wait_for_page(words, || rig::get(&second.ops(), "/overview").body.find(words));
        assert_eq!(client::cluster(second.ready.ops).expect("it answers").shards_of(1), 4);
    };
    assert_eq!(rig::run(chat("send", &first).arg("before")).code, Some(0));
    first.kill();
    await_event("lack room for it");

    operate(&["drain"]);
    await_event("node 2 is drained");
    let data = dir.path().join("node-4");
    let mut join = rig::serve_with(&data, &[("--peer-listen", &own_address())]);
    join.args(["--exit-with-parent", "--join", &third.peer(), "--config=throng.toml", "--keys=keys"])
        .current_dir(dir.path());
    let fourth = Node::spawn(join, &data, &dir.path().join("scratch-4"));
    operate(&["drain", "--undo"]);
    wait("all shards have three running voters", || {
        let voters = http::status(fourth.ops())?.router?.shard_voters;
        voters.iter().all(|nodes| nodes.len() == 3 && nodes.contains(&4) && !nodes.contains(&1)).then_some(())
    });

    let first = start(0);
    first.settle();
    wait("it asks to stay", || {
        rig::status(&first.ops())?["health"]["membership"].as_str()?.find("cluster stay 1")
    });
    let said = rig::throng(&["cluster", "wait", "--ops", &second.ops()]);
    assert!(said.code == Some(0) && said.stdout.contains("`throng cluster stay 1`"), "{}", said.stdout);
    operate(&["cluster", "stay", "1"]);
    assert!(rig::run(&mut chat("history", &first)).stdout.contains("before"));
}

#[test]
fn a_dead_node_receives_no_shards_and_can_leave_with_another() {
    let dir = tempfile::tempdir().expect("a directory");
    let [first, _second, third] = settled([0, 1, 2].map(cluster_of_three(dir.path(), "")));
    third.kill();
    let leave = ["cluster", "leave", "--yes", "--ops", &first.ops(), "--data-dir", path(dir.path()), "2"];
    wait("the link is down", || http::status(first.ops())?.router.filter(|it| it.links_up == [2]));
    crate::assert_refused(&rig::throng(&leave), 1, &["nothing was changed", "node 3 is down"]);
    let said = rig::throng(&[&leave[..], &["3"]].concat());
    assert!(said.stdout.contains("node 3 is no longer a member"), "{}{}", said.stdout, said.stderr);
}
