//! A filled data directory, the node that serves it, and that node's view of its reads.

use std::path::Path;
use std::process::Command;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail};
use serde_json::{Value, json};
use throng_rig::file::Folder;
use throng_rig::http;
use throng_rig::process::output_of;
use throng_rig::server::{LOOPBACK, Server};
use throng_rig::stages::Stages;

/// The sources of a page, as in the names of the node's histograms.
pub(super) const SOURCES: [&str; 3] = ["memory", "cache", "disk"];

/// How long to wait for the node's histograms, which it updates once a second, and how often to check them.
const COUNTED_MAX: Duration = Duration::from_secs(30);
const COUNTED_POLL: Duration = Duration::from_millis(100);

/// These hold only a small part of 10⁷ messages, and not even their indexes, like the caches of a node with terabytes.
const SMALL_CACHES: [(&str, &str); 2] =
    [("THRONG_LIMITS__CACHE_MB", "8"), ("THRONG_LIMITS__BLOCK_CACHE_MB", "1")];

pub(super) struct Store {
    messages: u64,
    channels: u64,
    description: Value,
    server: Server,
}

/// A node's totals since its start.
pub(super) struct Counters {
    stages: Stages,
    read_bytes: u64,
}

impl Store {
    /// Fills a temporary directory and starts a node on it.
    pub(super) fn fill(program: &Path, throng: &Path, messages: u64, channels: u64) -> Result<Self> {
        let folder = Folder::new()?;
        let mut fill = Command::new(program);
        fill.arg("fill").arg(folder.join("data")).args([messages.to_string(), channels.to_string()]);
        let text = output_of(&mut fill)?;
        print!("{text}");
        let mut node = Command::new(throng);
        node.env("THRONG_SEARCH", "false"); // or the largest node would still build its index while it is measured
        node.envs(SMALL_CACHES);
        let server = Server::start_in(folder, LOOPBACK, node, &[])?;
        let description = serde_json::from_str(&text).context("throng-reads")?;
        Ok(Self { messages, channels, description, server })
    }

    pub(super) fn messages(&self) -> u64 {
        self.messages
    }

    /// The size and shape of the state store.
    pub(super) fn description(&self) -> &Value {
        &self.description
    }

    /// The node as an argument of `throng-reads read`.
    pub(super) fn argument(&self) -> String {
        let Self { messages, channels, server, .. } = self;
        format!("{messages},{channels},ws://{},{}", server.websocket(), server.data.display())
    }

    pub(super) fn counters(&self) -> Result<Counters> {
        let ops = self.server.ops();
        let stages = Stages::fetch([ops.as_str()])?;
        let status =
            http::status(&ops).with_context(|| format!("the node at {ops} does not answer /status"))?;
        let read_bytes = status.block_cache.context("the node counts no blocks")?.read_bytes;
        Ok(Counters { stages, read_bytes })
    }

    /// Waits until the node has counted exactly `reads` pages since `before`, and returns their times by source.
    pub(super) fn reads_since(&self, before: &Counters, reads: u64) -> Result<Value> {
        let deadline = Instant::now() + COUNTED_MAX;
        loop {
            let now = self.counters()?;
            let stages = now.stages.since(&before.stages)?;
            let sources = SOURCES.map(|source| (source, figures(&stages, source)));
            let counted: u64 = sources.iter().filter_map(|(_, figures)| figures["count"].as_u64()).sum();
            if counted == reads {
                let mut node = Value::from_iter(sources);
                node["file_bytes_per_read"] = ((now.read_bytes - before.read_bytes) / reads).into();
                return Ok(node);
            }
            if counted > reads || Instant::now() > deadline {
                bail!("the client made {reads} reads, but the node counted {counted}");
            }
            std::thread::sleep(COUNTED_POLL);
        }
    }
}

/// The number of pages from a source and their percentiles, or null if there were none.
fn figures(stages: &Stages, source: &str) -> Value {
    stages.get(&format!("read_{source}.router")).map_or(Value::Null, |histogram| {
        let at = |percentile| histogram.value_at_percentile(percentile) as f64 / 1e3;
        json!({ "count": histogram.len(), "p50_us": at(50.0), "p99_us": at(99.0) })
    })
}
