//! The addresses and directories of up to five nodes, which keep their settings from start to start.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use tempfile::TempDir;
use throng_rig::process::Process;

use crate::path;
use crate::rig::{Node, own_address, serve_with, settled, throng, wait};

pub(super) struct Site {
    dir: TempDir,
    /// The client, peer and operations address of each node.
    addresses: [[String; 3]; 5],
}

/// How to start a node.
pub(super) struct Start {
    node: usize,
    pub(super) command: Command,
}

impl Site {
    pub(super) fn new() -> Self {
        let addresses = [(); 5].map(|()| [(); 3].map(|()| own_address()));
        Self { dir: tempfile::tempdir().expect("a directory"), addresses }
    }

    /// The directory with the keys that all nodes share.
    pub(super) fn dir(&self) -> &Path {
        self.dir.path()
    }

    fn data(&self, node: usize) -> PathBuf {
        self.dir().join(format!("node-{node}"))
    }

    fn scratch(&self, node: usize) -> PathBuf {
        self.dir().join(format!("scratch-{node}"))
    }

    fn peer(&self, node: usize) -> &str {
        &self.addresses[node - 1][1]
    }

    /// A node whose settings name no other.
    pub(super) fn serve(&self, node: usize) -> Start {
        let [client, peer, ops] = &self.addresses[node - 1];
        let addresses = [("--listen", &**client), ("--peer-listen", peer), ("--ops-listen", ops)];
        let mut command = serve_with(&self.data(node), &addresses);
        command.env("THRONG_ACCOUNTS__ENABLED", "false");
        command.arg("--exit-with-parent").arg("--keys").arg(self.dir().join("keys"));
        Start { node, command }
    }

    /// One of three founders.
    pub(super) fn founder(&self, node: usize) -> Start {
        let peers = [1, 2, 3].map(|node| format!("{node}={}", self.peer(node))).join(",");
        self.serve(node).with(&[
            "--node-id",
            &node.to_string(),
            "--peers",
            &peers,
            "--cluster-id",
            &"e7".repeat(16),
        ])
    }

    pub(super) fn awaiting(&self, node: usize) -> Start {
        self.founder(node).with(&["--await-restore"])
    }

    pub(super) fn joiner(&self, node: usize, through: usize) -> Start {
        self.serve(node).with(&["--join", self.peer(through)])
    }

    pub(super) fn start(&self, Start { node, command }: Start) -> Node {
        Node::spawn(command, self.dir(), &self.scratch(node))
    }

    /// Starts a node that does not become ready, and waits until it has logged these words.
    pub(super) fn start_waiting(&self, Start { node, mut command }: Start, words: &str) -> Process {
        let log = fs::File::create(self.scratch(node).join("log")).expect("the node has run before");
        let process = Process::start_quiet(command.stderr(log)).expect("it starts");
        wait(words, || self.log(node).contains(words).then_some(()));
        process
    }

    /// Adds a database of accounts that all nodes share.
    pub(super) fn with_accounts(&self, mut start: Start) -> Start {
        start.command.env_remove("THRONG_ACCOUNTS__ENABLED");
        start.with(&["--accounts-file", path(&self.dir().join("accounts.sqlite"))])
    }

    pub(super) fn found(&self) -> [Node; 3] {
        settled([1, 2, 3].map(|node| self.start(self.founder(node))))
    }

    pub(super) fn join(&self, node: usize, through: usize) -> Node {
        let node = self.start(self.joiner(node, through));
        node.settle();
        node
    }

    /// Restores a backup to the three founders. Tokens stay valid.
    pub(super) fn restore(&self, backup: &Path) -> [Node; 3] {
        let waiting =
            [1, 2, 3].map(|node| Process::start_quiet(&mut self.awaiting(node).command).expect("it starts"));
        let ops = [0, 1, 2].map(|place| &*self.addresses[place][2]);
        for ops in ops {
            wait("it listens", || throng_rig::http::get(ops, "/readyz").ok());
        }
        let to = ["restore", path(backup), "--ops", &ops.join(","), "--data-dir", path(self.dir())];
        let said = throng(&[&to[..], &["--without-token-key", "--keep-logins"]].concat());
        assert_eq!(said.code, Some(0), "{}", said.stderr);
        drop(waiting);
        self.found()
    }

    /// Kills a node, and removes its data.
    pub(super) fn empty(&self, node: usize, process: Node) {
        process.kill();
        fs::remove_dir_all(self.data(node)).expect("removed");
    }

    pub(super) fn log(&self, node: usize) -> String {
        fs::read_to_string(self.scratch(node).join("log")).expect("the node has run")
    }
}

impl Start {
    pub(super) fn with(mut self, words: &[&str]) -> Self {
        self.command.args(words);
        self
    }
}
