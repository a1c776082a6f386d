//! Deleted messages leave the files of all nodes.

use std::fs;
use std::path::Path;
use std::process::Command;

use crate::rig::{self, cluster_of_three, wait};

/// Whether a file in this directory contains the text; `None` if files disappeared during the search.
fn contains(dir: &Path, text: &str) -> Option<bool> {
    match rig::run(Command::new("grep").args(["-rqF", text]).arg(dir)).code {
        Some(0) => Some(true),
        Some(1) => Some(false),
        _ => None,
    }
}

#[test]
fn no_file_of_an_idle_cluster_keeps_a_deleted_message() {
    let dir = tempfile::tempdir().expect("a directory");
    let start = cluster_of_three(dir.path(), "");
    let data = [1, 2, 3].map(|node| dir.path().join(format!("node-{node}")));
    let nodes = rig::settled([0, 1, 2].map(&start));
    let alice =
        |node: &rig::Node, action| rig::command(action, "alice", "bob", &node.websocket(), dir.path());
    let type_in = |line: &str| {
        wait(line, || (!rig::chat(&mut alice(&nodes[0], "chat"), line).contains("(refused")).then_some(()));
    };
    for line in ["classified: the first text", "this one stays", "/edit 3 classified: the second text"] {
        type_in(line);
    }
    for folder in data.iter().flat_map(|data| [data.join("log"), data.join("state")]) {
        wait("the texts are on disk", || contains(&folder, "the second text").filter(|found| *found));
    }
    type_in("/delete 3");
    drop(nodes);

    fs::write(dir.path().join("throng.toml"), "[retention]\npurge_within = \"10s\"").expect("written");
    let nodes = rig::settled([0, 1, 2].map(&start));
    for data in &data {
        wait("the texts are gone", || contains(data, "classified").filter(|found| !found));
    }
    drop(nodes);

    let nodes = rig::settled([0, 1, 2].map(&start));
    let history = rig::run(&mut alice(&nodes[1], "history")).stdout;
    assert!(history.ends_with("#3 alice: (deleted)\n#4 alice: this one stays\n"), "{history}");
}
