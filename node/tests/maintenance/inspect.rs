//! `throng db inspect`.

use crate::rig::{self, Node};
use crate::{assert_refused, path};

#[test]
fn a_data_directory_is_inspected_while_it_runs_and_without_a_change() {
    let dir = tempfile::tempdir().expect("a directory");
    let inspect = || rig::throng(&["db", "inspect", "--data-dir", path(dir.path())]);
    let last_column = |row: &str| -> Option<u64> {
        inspect().stdout.lines().find(|line| line.starts_with(row))?.rsplit(' ').next()?.parse().ok()
    };
    assert_refused(&inspect(), 1, &["not the data directory"]);
    let node = Node::start(dir.path(), &["--shards", "1"]);
    (0..3).for_each(|_| node.send("alice", "bob", "hello"));
    assert_eq!(node.operate(&["verify"]).code, Some(0)); // flushes
    rig::wait("the messages are counted", || last_column("events ").filter(|entries| *entries >= 3));
    node.kill();

    let before = rig::contents(dir.path());
    assert!(last_column("0 ") >= Some(3), "{}", inspect().stdout);
    assert_eq!(rig::contents(dir.path()), before);

    let table = before.keys().find(|file| path(file).ends_with("CURRENT")).expect("a file of RocksDB");
    std::fs::remove_file(table).expect("removed");
    let said = inspect();
    assert_refused(&said, 1, &["CURRENT"]);
    assert!(
        said.stdout.starts_with("node 1 of cluster ") && said.stdout.contains("\nlog "),
        "{}",
        said.stdout
    );
}
