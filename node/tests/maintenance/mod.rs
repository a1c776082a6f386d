//! Retention, legal holds, `throng verify` and scrubs with real processes.

mod inspect;
mod purge;

use std::fs;
use std::path::{Path, PathBuf};

use crate::rig::{Cluster, Node, Said, throng, wait};
use crate::{assert_refused, path};

/// Returns the sequence numbers of the messages in a printed history.
fn numbers(history: &str) -> Vec<u64> {
    let lines = history.lines().filter_map(|line| line.strip_prefix('#'));
    lines.filter_map(|line| line.split_once(' ')?.0.parse().ok()).collect()
}

#[test]
fn old_messages_are_deleted_by_count_and_age_unless_the_channel_is_held() {
    let dir = tempfile::tempdir().expect("a directory");
    let data = dir.path().join("data");
    let file = dir.path().join("throng.toml");
    let settings = "[retention]\ndirect_events = 4\n\n[scrub]\nevery_hours = 0\n";
    fs::write(&file, settings).expect("written");
    let node = Node::start(&data, &["--config", path(&file)]);
    let hold = |state: &str| node.operate(&["hold", "alice,bob", state]);
    assert_refused(&hold("on"), 1, &["no such channel"]);
    for n in 1..=12 {
        node.send("alice", "bob", &format!("message {n}"));
    }
    // The first two events are the joins of both users.
    wait("all but four are gone", || {
        (numbers(&node.history("bob", "alice")) == [11, 12, 13, 14]).then_some(())
    });
    assert!(node.history("bob", "alice").starts_with("(history before #11 was deleted)"));

    let said = hold("on");
    assert!(said.code == Some(0) && said.stdout.contains("is on hold"), "{}{}", said.stdout, said.stderr);
    for n in 13..=16 {
        node.send("bob", "alice", &format!("message {n}"));
    }
    node.send("carol", "bob", "not held");
    for n in 1..=6 {
        node.send("bob", "carol", &format!("{n}"));
    }
    wait("the other channel is cut", || (numbers(&node.history("bob", "carol")).len() == 4).then_some(()));
    assert_eq!(numbers(&node.history("alice", "bob")), (11..=18).collect::<Vec<_>>());
    node.kill();

    // After a restart, the hold is still in effect, and deleted events are still gone.
    let settings = "[retention]\ndirect_age = \"2s\"\n";
    fs::write(&file, settings).expect("written");
    let node = Node::start(&data, &["--config", path(&file)]);
    wait("the other channel is empty", || numbers(&node.history("bob", "carol")).is_empty().then_some(()));
    assert_eq!(numbers(&node.history("alice", "bob")), (11..=18).collect::<Vec<_>>());
    let said = node.operate(&["hold", "alice,bob", "off"]);
    assert!(said.code == Some(0) && said.stdout.contains("no longer on hold"), "{}", said.stderr);
    wait("it is empty", || numbers(&node.history("alice", "bob")).is_empty().then_some(()));
    assert_eq!(node.operate(&["hold", "alice,bob", "on"]).code, Some(0)); // or the message could expire before it is read
    node.send("alice", "bob", "numbers go on");
    assert!(node.history("alice", "bob").contains("#19 alice: numbers go on"));
    let said = node.operate(&["verify"]);
    assert_eq!(said.code, Some(0), "{}{}", said.stdout, said.stderr);
    assert!(said.stdout.contains("node 1 has the only replicas of 64 shards"), "{}", said.stdout);
    assert_eq!(node.terminate(), Some(0));
}

/// Returns the largest table file with events of a node whose messages all have this text, once it has several of
/// them and the oldest file is compacted or has none.
fn settled_table(data: &Path, text: &str) -> Option<PathBuf> {
    let has = |bytes: &[u8], part: &str| bytes.windows(part.len()).any(|at| at == part.as_bytes());
    let entries = fs::read_dir(data.join("state")).expect("a directory");
    let files = entries.map(|entry| entry.expect("an entry").path());
    let tables = files.filter(|path| path.extension().is_some_and(|end| end == "sst"));
    let tables = tables.filter_map(|path| Some((fs::read(&path).ok()?, path)));
    // The properties at the end of a file name its column family. Only compactions compress.
    let tables = Vec::from_iter(tables.filter(|(bytes, _)| has(bytes, "events")));
    let is_compacted = tables.iter().any(|(bytes, _)| !has(bytes, text));
    let (bytes, path) = tables.into_iter().max_by_key(|(bytes, _)| bytes.len())?;
    (is_compacted && bytes.len() > 2 * text.len()).then_some(path)
}

fn verify(cluster: &Cluster, flags: &[&str]) -> Said {
    let mut words = vec!["verify", "--cluster", path(cluster.dir())];
    words.extend(flags);
    throng(&words)
}

#[test]
fn verify_compares_replicas_and_names_the_node_and_the_file_that_is_damaged() {
    let dir = tempfile::tempdir().expect("a directory");
    let cluster = Cluster::start(dir.path(), &["--shards", "8"]);
    // Irregular, so that the middle of a table file is a message even if the file is compressed. Each fills a block,
    // because a node reads the first block of a file when it starts.
    let long: String =
        (0..2_250u32).map(|n| format!("{:04x}", (n * n).wrapping_mul(0x9e37_79b9) >> 16)).collect();
    for n in 0..12 {
        cluster.send(n % 3, "alice", "bob", &format!("{n} {long}"));
    }
    let said = std::thread::scope(|scope| {
        // Compare while messages are being sent.
        let writer = scope.spawn(|| (0..6).for_each(|n| cluster.send(n % 3, "bob", "alice", &long)));
        let said = verify(&cluster, &[]);
        writer.join().expect("it exits without a panic");
        said
    });
    assert_eq!(said.code, Some(0), "{}{}", said.stdout, said.stderr);
    assert!(
        said.stdout.contains("all replicas of 8 shards and of the metadata on 3 nodes are identical"),
        "{}",
        said.stdout
    );
    assert_eq!(said.stdout.matches("  1 2 3  ").count(), 9, "{}", said.stdout);
    assert_eq!(said.stdout.matches("bytes on disk verified").count(), 3, "{}", said.stdout);
    let said = cluster.operate(0, &["verify", "--no-scrub"]);
    assert!(said.stdout.contains("on 3 nodes are identical"), "one node names the others: {}", said.stderr);
    // When a comparison closes its view, RocksDB compacts the oldest file once, and damage that it finds stops the
    // node. So wait for that before the damage. With one channel, no other file overlaps it.
    let data = cluster.data(1);
    wait("the oldest file is compacted", || {
        verify(&cluster, &["--no-scrub"]);
        settled_table(&data, &long)
    });
    assert_eq!(cluster.terminate(), Some(0));

    let table = settled_table(&data, &long).expect("just seen");
    let mut bytes = fs::read(&table).expect("readable");
    let at = bytes.len() * 3 / 5;
    bytes[at] ^= 1;
    fs::write(&table, bytes).expect("written");
    let name = table.file_name().expect("a name").to_str().expect("plain").to_owned();

    // A search index that cannot read the damaged message would keep the cluster from settling.
    let settings = dir.path().join("throng.toml");
    fs::write(&settings, "search = false").expect("written");
    let cluster = Cluster::start(dir.path(), &["--shards", "8", "--config", path(&settings)]);
    let said = verify(&cluster, &[]);
    assert_refused(&said, 1, &["shards have replicas that differ", "1 of 3 nodes have damaged data on disk"]);
    assert!(said.stdout.contains("UNREADABLE"), "{}", said.stdout);
    let blamed = said.stdout.lines().filter(|line| line.contains(&name)).count();
    assert!(blamed >= 2, "by the comparison and by the scrub: {}", said.stdout);
    assert!(said.stdout.contains("node 2: DAMAGED: 1 errors found"), "{}", said.stdout);
    let said = verify(&cluster, &["--no-scrub"]);
    assert_refused(&said, 1, &["shards have replicas that differ"]);
    let metrics = cluster.metrics(1);
    assert!(metrics.contains("\nthrong_scrub_last_errors 1\n"), "{metrics}");
    assert!(metrics.contains("\nthrong_component_healthy{component=\"scrub\"} 0\n"), "{metrics}");
    let metrics = cluster.metrics(0);
    assert!(metrics.contains("\nthrong_scrub_last_errors 0\n"));
    assert!(metrics.contains("\nthrong_component_healthy{component=\"scrub\"} 1\n"), "{metrics}");
    assert!(metrics.contains("\nthrong_suspect_replicas 0\n"), "{metrics}");
    assert!(metrics.contains("\nthrong_raft_messages_dropped_total{reason=\"malformed\"} 0\n"), "{metrics}");
    assert!(metrics.contains("\nthrong_log_over_budget_bytes 0\n"), "{metrics}");
    let commits = metrics.lines().find_map(|line| line.strip_prefix("throng_log_group_commits_total "));
    assert!(commits.is_some_and(|count| count != "0"), "{metrics}");
    drop(cluster);
    assert_refused(&throng(&["verify", "--ops", "127.0.0.1:1"]), 1, &["no node answers"]);
    assert_refused(&throng(&["verify", "--cluster", path(dir.path())]), 2, &["cluster.json does not exist"]);
    assert_refused(&throng(&["hold", "nobody", "on"]), 2, &["is not a channel"]);
    assert_refused(&throng(&["clear-suspects", "--ops", "127.0.0.1:1"]), 1, &["no node answers"]);
}
