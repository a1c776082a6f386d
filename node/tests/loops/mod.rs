//! Nodes with different numbers of router loops.

use std::path::Path;

use crate::rig::{Node, own_address, run, serve_with, settled, status, wait};

const SHARDS: u64 = 24;

/// Enough pairs of users that each loop has chats and inboxes.
const PAIRS: usize = 8;

fn start_all(dir: &Path, peers: &[String; 3], loops: [&str; 3]) -> [Node; 3] {
    let list: Vec<String> = (1..).zip(peers).map(|(id, address)| format!("{id}={address}")).collect();
    let nodes = [1, 2, 3].map(|id| {
        let mut command = serve_with(&dir.join(format!("node-{id}")), &[("--peer-listen", &peers[id - 1])]);
        command.args(["--exit-with-parent", "--cluster-id", "00112233445566778899aabbccddeeff"]);
        command.args(["--shards", &SHARDS.to_string(), "--router-loops", loops[id - 1]]);
        command.args(["--node-id", &id.to_string(), "--peers", &list.join(",")]);
        command.arg("--keys").arg(dir.join("keys"));
        Node::spawn(command, dir, &dir.join(format!("scratch-{id}")))
    });
    settled(nodes)
}

fn send_in_all_chats(nodes: &[Node], text: &str) {
    for (pair, node) in (0..PAIRS).zip(nodes.iter().cycle()) {
        wait("the message is stored", || {
            let mut send = node.command("send", &format!("alice{pair}"), &format!("bob{pair}"));
            (run(send.arg(text)).code == Some(0)).then_some(())
        });
    }
}

#[test]
fn nodes_with_different_numbers_of_loops_work_together_and_change_them_at_a_restart() {
    let dir = tempfile::tempdir().expect("a directory");
    let peers = [(); 3].map(|()| own_address());
    let nodes = start_all(dir.path(), &peers, ["1", "2", "4"]);
    send_in_all_chats(&nodes, "before the change");
    assert_eq!(nodes[0].operate(&["cluster", "split", "12"]).code, Some(0));
    for node in &nodes {
        assert_eq!(status(&node.ops()).expect("it answers")["router"]["raft_groups"], 12);
    }
    nodes.into_iter().for_each(Node::kill);

    let [one, two, three] = start_all(dir.path(), &peers, ["3", "16", "1"]);
    three.kill();
    let rest = [one, two];
    send_in_all_chats(&rest, "after the change");
    for pair in 0..PAIRS {
        let history = rest[pair % 2].history(&format!("bob{pair}"), &format!("alice{pair}"));
        assert!(history.contains("before the change") && history.contains("after the change"), "{history}");
    }
}
