//! The index after crashes, damage, deletions, and changes of the cluster.

use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};

use super::start;
use crate::channels::Person;
use crate::rig::{Cluster, Node, wait};

fn dictionaries(folder: &Path) -> Vec<PathBuf> {
    let paths = fs::read_dir(folder).expect("a folder").flatten().map(|entry| entry.path());
    paths.filter(|path| path.extension().is_some_and(|it| it == "term")).collect()
}

/// The words in all dictionaries, which a search through the bytes cannot see; `None` while there are files of other segments.
pub(crate) fn words(folder: &Path) -> Option<String> {
    let index = tantivy::Index::open_in_dir(folder).ok()?;
    let mut words = String::new();
    let segments = index.searchable_segments().ok()?;
    for segment in &segments {
        let text = tantivy::SegmentReader::open(segment)
            .ok()?
            .inverted_index(index.schema().get_field("text").ok()?)
            .ok()?;
        let mut terms = text.terms().stream().ok()?;
        while terms.advance() {
            words += &String::from_utf8_lossy(terms.key());
        }
    }
    (dictionaries(folder).len() == segments.len()).then_some(words)
}

#[test]
fn the_index_stores_its_progress_through_messages_without_text() {
    let dir = tempfile::tempdir().expect("a directory");
    let (_node, mut alice) = start(dir.path(), "");
    let group = alice.open_group();
    alice.write(&group, "note");
    alice.await_hits("note", 1);
    let last_commit = || fs::read(dir.path().join("data/search/meta.json")).expect("read");
    let before = last_commit();
    for _ in 0..150 {
        // 60,000 bytes of 0xff, which are not UTF-8.
        alice.must("POST", &format!("{group}/messages"), json!({"data": "/".repeat(80_000)}));
    }
    wait("another commit", || (last_commit() != before).then_some(()));
}

#[test]
fn the_index_has_each_message_once_after_a_kill_damage_and_a_rebuild() {
    let dir = tempfile::tempdir().expect("a directory");
    let folder = dir.path().join("data/search");
    let (mut node, mut alice) = start(dir.path(), "");
    let group = alice.group_with(json!({"name": "notes"}));
    let mut count = 0;
    let mut go_on = |node: &Node, alice: &mut Person| {
        alice.write(&group, "note");
        count += 1;
        alice.await_hits("note", count);
        assert_eq!(node.metric("throng_search_messages").ok(), Some(count as u64));
    };
    go_on(&node, &mut alice);
    let flip = |file: PathBuf| {
        let mut bytes = fs::read(&file).expect("read");
        bytes.iter_mut().take(24).for_each(|byte| *byte ^= 1);
        fs::write(file, bytes).expect("written");
    };
    let faults: [&dyn Fn(); 3] =
        [&|| (), &|| dictionaries(&folder).into_iter().for_each(flip), &|| flip(folder.join("meta.json"))];
    for fault in faults {
        node.kill();
        fault();
        (node, alice) = start(dir.path(), "");
        go_on(&node, &mut alice);
    }
    // Damage that no query meets is found too.
    let damaged = dictionaries(&folder)[0].with_extension("fast");
    fs::File::options()
        .write(true)
        .open(&damaged)
        .and_then(|mut file| file.write_all(&[0xff; 8]))
        .expect("written");
    fs::write(folder.join("notes.txt"), "not of the index").expect("written");
    wait("the damaged file is gone", || (!damaged.exists()).then_some(()));
    go_on(&node, &mut alice);
    assert!(folder.join("notes.txt").exists());

    // The query is there before the next check of the files, and reads pages that no longer exist.
    let old = dictionaries(&folder);
    old.iter().for_each(|file| fs::write(file, "").expect("truncated"));
    alice.ask("GET", "/v1/search?q=note", None);
    wait("the truncated files are gone", || old.iter().all(|file| !file.exists()).then_some(()));
    go_on(&node, &mut alice);

    let old = dictionaries(&folder);
    assert_eq!(node.operate(&["search", "rebuild"]).code, Some(0));
    wait("the old files are gone", || old.iter().all(|file| !file.exists()).then_some(()));
    go_on(&node, &mut alice);

    // While no index can be written, messages flow and answers say that they are incomplete.
    fs::rename(&folder, dir.path().join("gone")).and_then(|()| fs::write(&folder, "")).expect("replaced");
    let lost = alice.write(&group, "other");
    wait("the answer is incomplete", || (alice.get("/v1/search?q=other")["complete"] == false).then_some(()));
    alice.must("DELETE", &lost, Value::Null);
    fs::remove_file(&folder).expect("removed");
    go_on(&node, &mut alice);

    node.kill();
    let (_node, mut alice) = start(dir.path(), "search = false");
    wait("search is off", || {
        (alice.ask("GET", "/v1/search?q=note", None).1["code"] == "unsupported").then_some(())
    });
    assert_eq!(dictionaries(&folder), Vec::<PathBuf>::new());
}

#[test]
fn the_words_of_erased_messages_leave_the_dictionaries() {
    let dir = tempfile::tempdir().expect("a directory");
    let folder = dir.path().join("data/search");
    let (node, mut alice) = start(dir.path(), "");
    let direct = alice.open(&Person::log_in(&node, "bob"));
    let [group, closed] = ["a", "b"].map(|name| alice.group_with(json!({"name": name})));
    let [deleted, edited, _] = ["secret1", "secret2", "stays"].map(|text| alice.write(&group, text));
    for (channel, text) in [(&closed, "secret3"), (&direct, "secret4"), (&direct, "stays")] {
        alice.write(channel, text);
    }
    wait("the words are there", || words(&folder).filter(|words| words.matches("secret").count() == 4));
    alice.must("DELETE", &deleted, Value::Null);
    alice.must("PATCH", &edited, json!({"text": "stays"}));
    alice.must("DELETE", &closed, Value::Null);
    node.kill();

    let (_node, mut alice) = start(dir.path(), "[retention]\ndirect_events = 1\npurge_within = \"10s\"");
    wait("the words are gone", || {
        words(&folder).filter(|words| words.contains("stays") && !words.contains("secret"))
    });
    alice.await_hits("stays", 3);
}

#[test]
fn five_nodes_find_everything_after_a_split_moves_and_a_kill() {
    let dir = tempfile::tempdir().expect("a directory");
    let cluster = Cluster::start(dir.path(), &["--shards", "32"]);
    let token = crate::rig::throng(&[
        "token",
        "--user",
        "alice",
        "--data-dir",
        cluster.dir().to_str().expect("a path"),
    ])
    .stdout;
    let mut alice = Person::connect(cluster.client(0), token.trim());
    for _ in 0..20 {
        let group = alice.open_group();
        alice.write(&group, "note");
    }
    alice.await_hits("note", 20);
    let joined = [3, 4].map(|node| cluster.join(node));
    for command in [&["split", "32"][..], &["balance"]] {
        let said = cluster.operate(0, &[&["cluster"], command].concat());
        assert_eq!(said.code, Some(0), "{}", said.stderr);
        assert_eq!(alice.search("note").len(), 20, "an answer that is called complete has everything");
    }
    let nodes = [cluster.ops(0), cluster.ops(1), cluster.ops(2), &joined[0].1, &joined[1].1];
    wait("three replicas have indexed each message, also on the new nodes", || {
        let indexed = nodes.map(|ops| crate::rig::status(ops)?["search"]["messages"].as_u64());
        (indexed.into_iter().sum::<Option<u64>>()? == 3 * 20 && indexed[3]? + indexed[4]? > 0).then_some(())
    });
    assert_eq!(alice.search("note").len(), 20);
    cluster.kill_node(2);
    assert_eq!(alice.search("note").len(), 20);
}
