//! Nodes whose disks are too small.

use std::fs;
use std::path::Path;
use std::process::Command;

use throng_ops::status::BUSY_DISK;
use throng_rig::http;
use throng_rig::process::output_of;

use crate::rig::{self, Node, throng, wait};
use crate::{assert_refused, path};

/// Holds the log of a node, but is full from the start, because 48 MiB must stay free.
const SMALL: &str = "size=48m";
/// Also holds the file RESERVE.
const SHRUNK: &str = "size=64m";
const ROOMY: &str = "size=256m";

/// Gives a node a data directory in memory, which is empty at each start. Namespaces make that possible without root.
fn on_own_disk(command: &Command, data: &Path, size: &str) -> Command {
    let script = r#"mkdir -p "$1" && mount -t tmpfs -o "mode=700,$2" tmpfs "$1" && shift 2 && exec "$@""#;
    let mut wrapped = Command::new("unshare");
    wrapped.args(["--map-root-user", "--mount", "sh", "-c", script, "sh", path(data), size]);
    wrapped.arg(command.get_program()).args(command.get_args());
    for (name, value) in command.get_envs() {
        match value {
            Some(value) => wrapped.env(name, value),
            None => wrapped.env_remove(name),
        };
    }
    wrapped
}

fn resize(node: &Node, size: &str) {
    let mut command = Command::new("nsenter");
    command.args(["--target", &node.pid().to_string(), "--user", "--mount", "--preserve-credentials"]);
    command.args(["mount", "--options-mode=ignore", "-o", &format!("remount,{size}"), path(&node.data)]);
    output_of(&mut command).expect("resized");
}

/// Prepares three nodes, of which the third gets a disk of this size if `is_mounted` is true at its start.
fn cluster<F: Fn() -> bool>(
    dir: &Path,
    size: &'static str,
    is_mounted: F,
) -> impl Fn(usize) -> Node + use<F> {
    let data = dir.join("node-3");
    rig::cluster_of_three_with(dir, "", move |node, command| {
        if node == 2 && is_mounted() { on_own_disk(&command, &data, size) } else { command }
    })
}

#[test]
fn an_emptied_node_refuses_snapshots_until_its_disk_has_room() {
    let dir = tempfile::tempdir().expect("a directory");
    let has_run = || dir.path().join("node-3").exists();
    let start = cluster(dir.path(), SMALL, has_run);
    let [first, _second, third] = rig::settled([0, 1, 2].map(&start));
    third.kill();

    let third = start(2);
    first.await_headline("The disk of node 3 is full");
    wait("the log names the reason", || {
        let log = fs::read_to_string(dir.path().join("scratch-3/log")).ok()?;
        let is_refusal = |line: &str| {
            ["receiving a snapshot", "from=", "disk of the receiver is full"]
                .iter()
                .all(|it| line.contains(it))
        };
        log.lines().any(is_refusal).then_some(())
    });
    resize(&third, ROOMY);
    third.settle();
    let said = throng(&["verify", "--no-scrub", "--ops", &first.ops(), "--data-dir", path(dir.path())]);
    assert_eq!(said.code, Some(0), "{}", said.stderr);
}

#[test]
fn no_node_leaves_while_a_receiver_of_its_shards_is_full() {
    let dir = tempfile::tempdir().expect("a directory");
    let [first, _second, third] = rig::settled([0, 1, 2].map(cluster(dir.path(), ROOMY, || true)));
    resize(&third, SHRUNK);
    wait("node 3 notices", || {
        http::status(third.ops())?.router?.busy.into_iter().find(|why| why == BUSY_DISK)
    });
    let said =
        throng(&["cluster", "leave", "2", "--yes", "--ops", &first.ops(), "--data-dir", path(dir.path())]);
    assert_refused(&said, 1, &["nothing was changed", "node 3 has a full disk"]);
    let view = throng_ops::client::cluster(first.ready.ops).expect("it answers");
    assert!(view.nodes.iter().all(|node| node.state == "active"));
}
