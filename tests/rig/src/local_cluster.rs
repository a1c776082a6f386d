//! A real `throng cluster start`. It stops when the value is dropped.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::thread;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde::Deserialize;
use serde_json::Value;
use throng_ops::status::Status;

use crate::file::{self, Folder};
use crate::http;
use crate::process::Process;
use crate::wait::{PATIENCE, wait};

/// The file with the output of the command, in the folder of the cluster.
pub const SUPERVISOR_LOG: &str = "supervisor.log";

/// A running cluster.
pub struct LocalCluster {
    /// The parent of the nodes, which exit with it.
    pub supervisor: Process,
    /// The data directory of the cluster.
    pub data: PathBuf,
    /// The addresses of each node.
    pub nodes: Vec<Addresses>,
    temporary: Option<Folder>,
}

/// A node in `cluster.json`.
#[derive(Deserialize)]
pub struct Addresses {
    /// The address for clients.
    pub client: String,
    /// The address of the operations port.
    pub ops: String,
}

#[derive(Deserialize)]
struct Layout {
    nodes: Vec<Addresses>,
}

impl LocalCluster {
    /// Starts `nodes` nodes with `shards` shards in a temporary directory, and waits until the shards are spread evenly.
    /// The nodes inherit the environment of the command for `throng`.
    pub fn start(throng: Command, nodes: usize, shards: u32, args: &[&str]) -> Result<Self> {
        let folder = Folder::new()?;
        let mut cluster = Self::start_in(throng, &folder, nodes, shards, args)?;
        cluster.temporary = Some(folder);
        Ok(cluster)
    }

    /// Like [`LocalCluster::start`], in a folder that stays. It may hold the cluster already.
    pub fn start_in(
        mut throng: Command,
        folder: &Path,
        nodes: usize,
        shards: u32,
        args: &[&str],
    ) -> Result<Self> {
        let count = shards.to_string();
        throng.env("THRONG_PROBES", "false"); // nodes count only the load
        let cluster = Self::announced(throng, folder, nodes, &[&["--shards", &count], args].concat())?;
        wait("the shards are spread evenly", PATIENCE, || cluster.is_balanced(shards as usize))
            .with_context(|| file::read(folder.join(SUPERVISOR_LOG)).unwrap_or_default())?;
        Ok(cluster)
    }

    /// Starts a cluster with its files in `folder`, and waits until the command has printed its nodes. It does that
    /// once the cluster has settled, or has failed to.
    pub fn announced(mut throng: Command, folder: &Path, nodes: usize, args: &[&str]) -> Result<Self> {
        let data = folder.join("cluster");
        let log = folder.join(SUPERVISOR_LOG);
        throng.args(["cluster", "start", "--port", "0", "--nodes", &nodes.to_string(), "--data-dir"]);
        throng.arg(&data).args(args).stdin(Stdio::null());
        let mut supervisor = Process::start_logged(&mut throng, file::create(&log)?)?;
        let read = |log: &Path| file::read(log).unwrap_or_default();
        wait("the cluster serves", PATIENCE, || !supervisor.is_running() || read(&log).contains("try: "))
            .with_context(|| read(&log))?;
        let log_of = |node| format!("\nnode {node}:\n{}", read(&data.join(format!("node-{node}.log"))));
        ensure!(
            supervisor.is_running(),
            "it ended: {}{}",
            read(&log),
            String::from_iter((1..=nodes).map(log_of))
        );
        let Layout { nodes } = file::json(data.join("cluster.json"))?;
        Ok(Self { supervisor, data, nodes, temporary: None })
    }

    /// Whether all nodes serve clients and lead about the same number of Raft groups.
    fn is_balanced(&self, shards: usize) -> bool {
        let serving = Vec::from_iter(self.numbers("/router/serving").map(|serving| serving as usize));
        let groups =
            self.numbers("/router/raft_groups").max().map_or(shards, |groups| groups.max(1) as usize);
        serving.len() == self.nodes.len()
            && serving.iter().sum::<usize>() == shards
            && serving.iter().all(|&serving| serving >= groups / self.nodes.len() * (shards / groups))
    }

    /// One number from the status of each node that has it. This also works with other builds, whose status differs.
    pub fn numbers(&self, pointer: &str) -> impl Iterator<Item = u64> {
        self.nodes
            .iter()
            .filter_map(move |node| http::poll::<Value>(&node.ops, "/status")?.pointer(pointer)?.as_u64())
    }

    /// The status of each node that responds.
    pub fn statuses(&self) -> impl Iterator<Item = Status> {
        self.nodes.iter().filter_map(|node| http::status(&node.ops))
    }

    /// The URLs for clients.
    pub fn targets(&self) -> Vec<String> {
        self.nodes.iter().map(|node| format!("ws://{}", node.client)).collect()
    }

    /// The same with TLS.
    pub fn tls_targets(&self) -> Vec<String> {
        self.nodes.iter().map(|node| format!("wss://{}", node.client)).collect()
    }

    /// The path of the certificate that clients must trust.
    pub fn certificate(&self) -> String {
        self.data.join("keys/dev-cert.pem").display().to_string()
    }

    /// The generator's options for the key and for the operations ports.
    pub fn generator_args(&self) -> Vec<String> {
        let operations = self.nodes.iter().flat_map(|node| ["--ops".to_owned(), node.ops.clone()]);
        ["--key".to_owned(), self.key()].into_iter().chain(operations).collect()
    }

    /// The path of the key that signs tokens.
    pub fn key(&self) -> String {
        self.data.join("keys/token.pk8").display().to_string()
    }
}

impl Drop for LocalCluster {
    fn drop(&mut self) {
        if self.temporary.is_some() {
            self.supervisor.kill();
            thread::sleep(Duration::from_millis(500)); // the nodes must exit before their files are removed
        }
    }
}
