//! Clusters of any size that begin empty or from a backup.

use std::fs;
use std::path::Path;
use std::process::Command;

use throng_rig::process::Process;

use crate::rig::{self, Node, Said, own_address, serve_with, settled, wait};

const TOKEN: &str = "0123456789abcdef0123456789abcdef";

/// The nodes of a new cluster on loopback. They share their accounts and their files. All such clusters have one id.
pub(super) struct Layout<'a> {
    dir: &'a Path,
    peers: Vec<String>,
    pub(super) ops: Vec<String>,
}

impl<'a> Layout<'a> {
    pub(super) fn new(dir: &'a Path, nodes: usize) -> Self {
        fs::create_dir(dir).expect("a new directory");
        let [peers, ops] = [(); 2].map(|()| (0..nodes).map(|_| own_address()).collect());
        Self { dir, peers, ops }
    }

    fn serve(&self, node: usize, flags: &[&str]) -> Command {
        let peers: Vec<_> = self.peers.iter().zip(1..).map(|(peer, id)| format!("{id}={peer}")).collect();
        let addresses = [("--peer-listen", &*self.peers[node - 1]), ("--ops-listen", &*self.ops[node - 1])];
        let mut command = serve_with(&self.dir.join(node.to_string()), &addresses);
        command.args(["--node-id", &node.to_string(), "--peers", &peers.join(",")]);
        command.args(["--cluster-id", &"c1".repeat(16), "--exit-with-parent"]).args(flags);
        command.arg("--accounts-file").arg(self.dir.join("accounts.sqlite"));
        command
    }

    fn start_with(&self, flags: &[&str]) -> Vec<Node> {
        let scratch = |node| self.dir.join(format!("scratch-{node}"));
        let start = |node| Node::spawn(self.serve(node, flags), &self.dir.join("1"), &scratch(node));
        settled((1..=self.peers.len()).map(start).collect())
    }

    pub(super) fn start(&self) -> Vec<Node> {
        self.start_with(&["--shards=32", "--keys", crate::path(&self.dir.join("1/keys"))])
    }

    /// Starts the nodes with `--await-restore`, and runs `restore`. Then kills them, and starts them in the same way.
    pub(super) fn await_restore(&self, restore: impl FnOnce()) -> Vec<Node> {
        let start = |node| {
            let keys = self.dir.join(format!("{node}/keys"));
            fs::create_dir_all(&keys)
                .and_then(|()| fs::write(keys.join("ops.token"), TOKEN))
                .expect("written");
            Process::start_quiet(&mut self.serve(node, &["--await-restore"])).expect("it starts")
        };
        let waiting: Vec<_> = (1..=self.peers.len()).map(start).collect();
        for ops in &self.ops {
            assert_eq!(wait("it listens", || throng_rig::http::get(ops, "/readyz").ok()).status, 503);
        }
        restore();
        drop(waiting);
        self.start_with(&["--await-restore"])
    }

    /// Runs `throng restore` for the nodes at these addresses.
    pub(super) fn restore(&self, ops: &[String], args: &[&str]) -> Said {
        let mut command = rig::program();
        rig::run(
            command
                .args(["restore", "--ops", &ops.join(","), "--data-dir"])
                .arg(self.dir.join("1"))
                .args(args),
        )
    }
}
