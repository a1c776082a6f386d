//! Nodes that lack the keys of their cluster.

use std::fs;

use crate::rig::{self, Node, contents};
use crate::{assert_refused, path};

#[test]
fn a_node_with_data_does_not_start_without_its_token_key() {
    let dir = tempfile::tempdir().expect("a directory");
    let data = dir.path().join("data");
    let [key, moved] = [data.join("keys"), dir.path().to_owned()].map(|folder| folder.join("token.pk8"));
    assert_eq!(Node::start(&data, &["--shards=1"]).terminate(), Some(0));
    fs::rename(&key, &moved).expect("moved");
    let before = contents(&data);
    let words = ["token.pk8 is missing", "second factors", "openssl genpkey"];
    assert_refused(&rig::run(&mut rig::serve(&data)), 2, &words);
    assert_refused(&rig::throng(&["config", "check", "--data-dir", path(&data)]), 2, &words);
    assert_eq!(contents(&data), before);
    fs::rename(&moved, &key).expect("moved");
    Node::start(&data, &[]).send("alice", "bob", "it works");
}

#[test]
fn a_node_draws_a_push_key_when_push_is_turned_on_and_not_when_the_key_is_lost() {
    let dir = tempfile::tempdir().expect("a directory");
    let data = dir.path().join("data");
    let key = data.join("keys/push.pk8");
    let settings = dir.path().join("throng.toml");
    fs::write(&settings, "push.enabled = false").expect("written");
    assert_eq!(Node::start(&data, &["--shards=1", "--config", path(&settings)]).terminate(), Some(0));
    assert!(!key.exists());
    assert_eq!(Node::start(&data, &["--shards=1"]).terminate(), Some(0));

    fs::remove_file(&key).expect("removed");
    let before = contents(&data);
    let words = ["push.pk8 is missing", "Put it back", "PUSH_KEY_USED"];
    assert_refused(&rig::throng(&["config", "check", "--data-dir", path(&data)]), 2, &words);
    assert_refused(&rig::run(&mut rig::serve(&data)), 2, &words);
    assert_eq!(contents(&data), before);

    fs::remove_file(data.join("PUSH_KEY_USED")).expect("removed");
    let _node = Node::start(&data, &["--shards=1"]);
    assert!(key.exists());
}

#[test]
fn a_node_draws_no_keys_for_a_running_cluster() {
    let dir = tempfile::tempdir().expect("a directory");
    let [first, second] = [(); 2].map(|()| rig::own_address());
    let serve = |name: &str, peer: &str, flags: &[&str]| {
        let mut command = rig::serve_with(&dir.path().join(name), &[("--peer-listen", peer)]);
        command.arg("--exit-with-parent").args(flags);
        command
    };
    let one = Node::spawn(
        serve("one", &first, &["--shards=1"]),
        &dir.path().join("one"),
        &dir.path().join("log-1"),
    );
    let data = dir.path().join("two");
    let join = ["--node-id=2", "--join", &first];
    fs::create_dir_all(data.join("keys")).expect("created");
    for name in ["token.pk8", "push.pk8"] {
        assert_refused(
            &rig::run(&mut serve("two", &second, &join)),
            2,
            &[&format!("{name} is missing"), "Copy"],
        );
        fs::copy(one.keys().join(name), data.join("keys").join(name)).expect("copied");
    }
    let members =
        rig::get(&one.ops(), "/cluster").json::<throng_ops::members::ClusterView>().expect("JSON").nodes;
    assert_eq!(members.len(), 1, "it was refused before it registered");
    let two = Node::spawn(serve("two", &second, &join), &data, &dir.path().join("log-2"));
    two.settle();

    // The founder loses its disk. Its settings name no other node, so it learns of its cluster when that calls.
    one.kill();
    fs::remove_dir_all(dir.path().join("one")).expect("removed");
    let said = rig::run(&mut serve("one", &first, &["--shards=1"]));
    assert!(said.code == Some(2) && said.stderr.contains("token.pk8 is missing"), "{}", said.stderr);
    assert!(!dir.path().join("one/keys/token.pk8").exists());
}
