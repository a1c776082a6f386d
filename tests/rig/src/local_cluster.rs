//! A local Throng cluster that stops when the value is dropped.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::thread;
use std::time::{Duration, Instant};

use serde_json::Value;

use super::stages::Stages;
use crate::Result;
use crate::server::temporary_folder;

/// Formatting, elections and balancing take a few seconds.
const WHOLE_MAX: Duration = Duration::from_secs(60);

pub(super) struct Cluster {
    supervisor: Child,
    folder: PathBuf,
    nodes: Vec<Value>,
}

impl Cluster {
    /// Starts `nodes` nodes with `shards` shards, and waits until the shards are spread evenly.
    pub(super) fn start(throng: &Path, nodes: usize, shards: u32) -> Result<Self> {
        Self::start_with(Command::new(throng), nodes, shards, None)
    }

    /// Like [`Cluster::start`], with a command for `throng` to complete, and a file with settings. The nodes inherit
    /// the environment of the command.
    pub(super) fn start_with(
        mut command: Command,
        nodes: usize,
        shards: u32,
        config: Option<&Path>,
    ) -> Result<Self> {
        let folder = temporary_folder()?;
        command.args(["cluster", "start", "--port", "0", "--nodes", &nodes.to_string()]);
        command.args(["--shards", &shards.to_string()]).env("THRONG_PROBES", "false"); // nodes count only the load
        command.args(config.into_iter().flat_map(|file| [Path::new("--config"), file]));
        command.arg("--data-dir").arg(&folder).stdin(Stdio::null()).stdout(Stdio::null());
        let supervisor = command.spawn().map_err(|error| format!("cannot start a cluster: {error}"))?;
        let mut cluster = Self { supervisor, folder, nodes: Vec::new() };
        let deadline = Instant::now() + WHOLE_MAX;
        while !cluster.is_whole(nodes, shards) {
            if Instant::now() >= deadline {
                return Err(format!("the cluster was not healthy within {WHOLE_MAX:?}"));
            }
            thread::sleep(Duration::from_millis(100));
        }
        Ok(cluster)
    }

    /// Whether all nodes serve clients and lead about the same number of shards.
    fn is_whole(&mut self, nodes: usize, shards: u32) -> bool {
        if self.nodes.is_empty() {
            let text = fs::read_to_string(self.folder.join("cluster.json")).unwrap_or_default();
            let layout: Value = serde_json::from_str(&text).unwrap_or_default();
            self.nodes = layout["nodes"].as_array().cloned().unwrap_or_default();
        }
        let serving: Vec<u64> = (0..self.nodes.len()).filter_map(|node| self.serving(node)).collect();
        let share = u64::from(shards) / nodes as u64;
        serving.len() == nodes
            && serving.iter().sum::<u64>() == u64::from(shards)
            && serving.iter().all(|&serving| serving >= share)
    }

    fn serving(&self, node: usize) -> Option<u64> {
        self.status(node)?["router"]["serving"].as_u64()
    }

    fn status(&self, node: usize) -> Option<Value> {
        super::generator::get(self.nodes[node]["ops"].as_str()?, "/status")
    }

    /// Addresses for clients.
    pub(super) fn targets(&self) -> Vec<String> {
        self.nodes.iter().filter_map(|node| Some(format!("ws://{}", node["client"].as_str()?))).collect()
    }

    /// Addresses of the operations ports.
    pub(super) fn operations(&self) -> Vec<String> {
        self.nodes.iter().filter_map(|node| Some(node["ops"].as_str()?.to_owned())).collect()
    }

    /// The generator's options for the key and for the operations ports.
    pub(super) fn generator_args(&self) -> Vec<String> {
        let operations = self.operations().into_iter().flat_map(|address| ["--ops".to_owned(), address]);
        ["--key".to_owned(), self.key().display().to_string()].into_iter().chain(operations).collect()
    }

    /// The key that signs tokens.
    pub(super) fn key(&self) -> PathBuf {
        self.folder.join("keys/token.pk8")
    }

    /// Where messages have spent their time since the start, over all nodes.
    pub(super) fn stages(&self) -> Result<Stages> {
        let mut stages = Stages::default();
        for node in &self.nodes {
            let log = node["ops"].as_str().and_then(|ops| super::generator::get_text(ops, "/latency.hlog"));
            stages.add(log.ok_or("a node returns no latency log")?.as_bytes())?;
        }
        Ok(stages)
    }

    /// Process ids of the nodes.
    pub(super) fn pids(&self) -> Vec<u64> {
        (0..self.nodes.len()).filter_map(|node| self.status(node)?["ready"]["pid"].as_u64()).collect()
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        // The nodes exit with their parent. This only fails if it has already exited.
        let _ = self.supervisor.kill();
        let _ = self.supervisor.wait();
        thread::sleep(Duration::from_millis(500));
        let _ = fs::remove_dir_all(&self.folder);
    }
}
