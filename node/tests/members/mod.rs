//! Nodes that join, leave and die, with real processes.

mod replacement;

use std::path::Path;

use serde_json::Value;

use super::rig::{LOOPBACK, Node, Said, get, own_address, run, serve_with, wait};
use super::{assert_refused, path};

/// A node of a cluster on loopback without TLS. The nodes keep their peer ports across restarts.
struct Member {
    node: Node,
    peer: String,
}

impl Member {
    fn start(dir: &Path, name: &str, peer: &str, flags: &[&str]) -> Self {
        let data = dir.join(name);
        let mut command = serve_with(&data, &[("--peer-listen", peer)]);
        command.arg("--exit-with-parent").arg("--keys").arg(dir.join("keys")).args(flags);
        let node = Node::spawn(command, dir, &dir.join(format!("{name}-scratch")));
        Self { node, peer: peer.to_owned() }
    }

    fn founder(dir: &Path) -> Self {
        Self::start(dir, "one", &own_address(), &["--shards", "8"])
    }

    fn join(dir: &Path, name: &str, member: &Self) -> Self {
        let joined = Self::start(dir, name, &own_address(), &["--join", &member.peer]);
        joined.node.settle();
        joined
    }

    /// Runs `throng cluster …` against this node.
    fn cluster(&self, args: &[&str]) -> Said {
        self.node.operate(&[&["cluster"], args].concat())
    }

    fn change(&self, args: &[&str]) -> String {
        let said = self.cluster(args);
        assert_eq!(said.code, Some(0), "{}{}", said.stdout, said.stderr);
        said.stdout
    }

    fn status(&self) -> Value {
        super::rig::status(&self.node.ops()).expect("it answers")
    }

    fn send(&self, text: &str) {
        wait("the message is stored", || {
            (run(self.node.command("send", "alice", "bob").arg(text)).code == Some(0)).then_some(())
        });
    }

    fn texts(&self) -> Vec<String> {
        let history = self.node.history("bob", "alice");
        history.lines().filter_map(|line| Some(line.split_once("alice: text ")?.1.to_owned())).collect()
    }
}

/// One node grows to three, the first one dies and is replaced, and clients only notice a pause.
#[test]
fn a_cluster_grows_and_survives_the_loss_of_its_first_node() {
    let dir = tempfile::tempdir().expect("a directory");
    let one = Member::founder(dir.path());
    one.send("text 1");
    let two = Member::join(dir.path(), "two", &one);
    let three = Member::join(dir.path(), "three", &two);
    one.send("text 2");
    one.node.await_room("8 of 8 shards have a single copy, so the loss of the disk of node 1 loses messages");
    let said = two.change(&["balance"]);
    assert!(said.contains("every shard has 3 replicas") && !said.contains("warning"), "{said}");
    assert!(said.contains("all 8 shards are in place"), "{said}");
    assert_eq!(three.status()["router"]["replicas"], 8);
    three.send("text 3");
    let before = ["1", "2", "3"];
    assert_eq!(two.texts(), before);

    let said = one.cluster(&["leave", "3"]);
    assert_refused(&said, 2, &["2 of 3 replicas", "--yes"]);

    // `stay` cancels a removal. This one cannot finish, because node 4 does not take over the shards.
    let four = Member::join(dir.path(), "four", &three);
    four.node.pause();
    let said = one.cluster(&["move", "0", "3", "4", "--timeout", "0"]);
    assert_refused(&said, 1, &["did not finish moving within 0 s"]);
    // The command would refuse to begin now.
    for change in [r#"{"leave": {"node": 3}}"#, r#"{"balance": {"replicas": 0}}"#] {
        assert_eq!(one.node.post("/cluster", &one.node.token(), change).status, 200);
    }
    four.node.resume();
    let said = one.change(&["stay", "3"]);
    assert!(said.contains("node 3 stays"), "{said}");
    assert!(three.status()["router"]["replicas"].as_u64() > Some(0), "it has shards again");

    // The cluster survives the loss of its founding node.
    one.node.kill();
    two.send("text 4");
    let said = two.change(&["leave", "1"]);
    assert!(said.contains("every shard has 3 replicas"), "{said}");
    assert!(said.contains("node 1 is no longer a member"), "{said}");
    assert_eq!(four.status()["router"]["replicas"], 8);
    four.send("text 5");
    for member in [&two, &three, &four] {
        assert_eq!(member.texts(), ["1", "2", "3", "4", "5"]);
    }
    let nodes = two.change(&["nodes"]);
    assert!(nodes.lines().any(|line| line.starts_with("1 ") && line.contains(" gone ")), "{nodes}");

    // A node that joined earlier needs no --join to return.
    let peer = four.peer.clone();
    four.node.kill();
    let four = Member::start(dir.path(), "four", &peer, &[]);
    assert_eq!(four.status()["router"]["replicas"], 8);
    assert_eq!(four.status()["ready"]["node"], 4);
    assert!(three.change(&["nodes"]).contains(&four.node.ops()), "the others know its new operations port");
    four.send("text 6");
    assert_eq!(three.texts().len(), 6);
}

#[test]
fn a_choice_of_one_replica_is_kept_but_never_in_silence() {
    let dir = tempfile::tempdir().expect("a directory");
    let one = Member::founder(dir.path());
    let _two = Member::join(dir.path(), "two", &one);
    for flags in [&["balance", "--replicas", "1"][..], &["balance"]] {
        let said = one.change(flags);
        assert!(said.contains("has 1 replica\nwarning: the failure of one disk loses messages"), "{said}");
    }
    one.node.await_room("8 of 8 shards have a single copy, so the loss of any of 2 disks loses messages");
    assert!(one.node.operate(&["verify", "--no-scrub"]).stdout.contains("8 shards have a single copy"));
}

#[test]
fn a_node_without_replicas_is_ready_only_while_it_reaches_a_leader() {
    let dir = tempfile::tempdir().expect("a directory");
    let one = Member::founder(dir.path());
    let two = Member::join(dir.path(), "two", &one);
    let three = Member::join(dir.path(), "three", &one);
    let readiness = || get(&two.node.ops(), "/readyz");
    assert_eq!(readiness().status, 200);
    three.node.kill();
    two.send("text 1");
    assert_eq!(readiness().status, 200, "another node is down");

    // Nodes 2 and 3 have a link, and the majority of the metadata, but no shard.
    let _three = Member::start(dir.path(), "three", &three.peer, &[]);
    one.node.settle();
    one.node.kill();
    wait("it is not ready", || readiness().body.find("not ready: reaches no leader"));
    let _one = Member::start(dir.path(), "one", &one.peer, &[]);
    wait("it is ready again", || (readiness().status == 200).then_some(()));
}

#[test]
fn refused_membership_changes_are_explained() {
    let dir = tempfile::tempdir().expect("a directory");
    let one = Member::founder(dir.path());
    let refused = |args: &[&str], words: &[&str]| assert_refused(&one.cluster(args), 1, words);
    refused(&["leave", "9"], &["no such node"]);
    refused(&["stay", "9"], &["no such node"]);
    refused(&["move", "0", "1", "2"], &["no such node"]);
    refused(&["move", "99", "1", "2"], &["no such shard"]);
    assert_refused(&one.cluster(&["leave", "1"]), 2, &["node 1 itself"]);
    // A number that is in use is refused, and so is a peer port that is not fixed.
    let data = dir.path().join("two");
    let start = |peer: &str, flags: &[&str]| {
        let mut command = serve_with(&data, &[("--peer-listen", peer)]);
        run(command
            .args(["--exit-with-parent", "--join", &one.peer])
            .arg("--keys")
            .arg(one.node.keys())
            .args(flags))
    };
    assert_refused(&start(&own_address(), &["--node-id", "1"]), 2, &["node 1 is running at"]);
    assert_refused(&start(LOOPBACK, &[]), 2, &["join needs a peer_listen address"]);
    assert_refused(&start(&own_address(), &["--peers", "1=127.0.0.1:1"]), 2, &["exclude each other"]);
    assert!(!path(&data).is_empty() && !data.join("FORMAT").exists(), "nothing was formatted");
}
