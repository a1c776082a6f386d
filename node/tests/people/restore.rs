//! Erasures and retention after a restore.

use std::fs;
use std::path::Path;

use ring::digest::{SHA256, digest};
use serde_json::Value;
use throng_wire::ShardId;

use super::{id_of, user};
use crate::channels::Person;
use crate::path;
use crate::rig::{Node, throng, wait};

const SHARDS: u32 = 8;

/// Puts the shards of an earlier backup into a later one, except one. A slow backup gives the same.
fn mix(earlier: &Path, later: &Path, except: ShardId) {
    let [old, mut new] = [earlier, later].map(|dir| {
        fs::read_to_string(dir.join("MANIFEST.json")).expect("a manifest").replace([' ', '\n'], "")
    });
    let parts = |text: &str| text.parse::<Value>().expect("JSON")["manifest"]["parts"].take();
    let mut mixed = parts(&new);
    for shard in (0..SHARDS as usize).filter(|shard| *shard != except.0 as usize) {
        let name = format!("shard-{shard:05}.rows");
        fs::copy(earlier.join(&name), later.join(&name)).expect("a shard");
        mixed[shard] = parts(&old)[shard].take();
    }
    new = new.replace(&parts(&new).to_string(), &mixed.to_string());
    let manifest = &new[r#"{"manifest":"#.len()..new.rfind(',').expect("a checksum")];
    let sum =
        Vec::from_iter(digest(&SHA256, manifest.as_bytes()).as_ref().iter().map(|it| format!("{it:02x}")))
            .concat();
    fs::write(later.join("MANIFEST.json"), format!(r#"{{"manifest":{manifest},"sha256":"{sum}"}}"#))
        .expect("written");
}

#[test]
fn an_erasure_during_a_backup_is_repeated_after_the_restore_and_retention_waits() {
    let dir = tempfile::tempdir().expect("a directory");
    let [data, earlier, later, new] = ["data", "earlier", "later", "new"].map(|it| dir.path().join(it));
    let node = Node::start(&data, &[&format!("--shards={SHARDS}")]);
    let [mut alice, mut bob] = ["alice", "bob"].map(|name| Person::log_in(&node, name));
    let [ruled, groups @ ..] = [(); 6].map(|()| alice.open_group());
    for group in &groups {
        bob.set_membership("PUT", group);
        bob.write(group, "secret");
    }
    user(&node, &["retention", "--keep=1s", "--channel", id_of(&ruled)]);
    let back_up = |to| assert_eq!(node.operate(&["backup", path(to), "--without-token-key"]).code, Some(0));
    back_up(&earlier);
    user(&node, &["erase", "bob", "--yes"]);
    back_up(&later);
    mix(&earlier, &later, ShardId::of_user(&bob.id.parse().expect("an id"), SHARDS));

    let said = throng(&["restore", path(&later), "--without-token-key", "--data-dir", path(&new)]);
    assert_eq!(said.code, Some(0), "{}", said.stderr);
    let node = Node::start(&new, &[]);
    let mut alice = Person::log_in(&node, "alice");
    alice.write(&ruled, "secret");
    let mut has_it = |group: &String| {
        alice.must("GET", &format!("{group}/events"), Value::Null).to_string().contains("secret")
    };
    wait("the erasure is repeated", || (!groups.iter().any(&mut has_it)).then_some(()));
    user(&node, &["erase", &bob.id, "--yes"]); // it takes some seconds
    assert!(has_it(&ruled));
}
