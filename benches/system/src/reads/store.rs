//! A filled data directory, the node that serves it, and that node's view of its reads.

use std::path::Path;
use std::process::Command;
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use crate::Result;
use crate::bench::generator::get_text;
use crate::bench::stages::Stages;
use crate::process::output_of;
use crate::server::{Server, temporary_folder};

/// The sources of a page, as in the names of the node's histograms.
pub(super) const SOURCES: [&str; 3] = ["memory", "cache", "disk"];

/// How long to wait for the node's histograms, which it updates once a second, and how often to check them.
const COUNTED_MAX: Duration = Duration::from_secs(30);
const COUNTED_POLL: Duration = Duration::from_millis(100);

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
        let folder = temporary_folder()?;
        let mut fill = Command::new(program);
        fill.arg("fill").arg(folder.join("data")).args([messages.to_string(), channels.to_string()]);
        // A partly filled directory may take gigabytes.
        let text = output_of(&mut fill).inspect_err(|_| drop(std::fs::remove_dir_all(&folder)))?;
        print!("{text}");
        let server = Server::start_in(folder, "127.0.0.1:0", Command::new(throng), &[])?;
        let description = serde_json::from_str(&text).map_err(|error| format!("throng-reads: {error}"))?;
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
    pub(super) fn argument(&self) -> Result<String> {
        let (address, dir) = (self.server.address("websocket")?, self.server.data_dir());
        Ok(format!("{},{},ws://{address},{}", self.messages, self.channels, dir.display()))
    }

    pub(super) fn counters(&self) -> Result<Counters> {
        let ops = self.server.address("ops")?;
        let get = |path| get_text(&ops, path).ok_or(format!("the node at {ops} does not answer {path}"));
        let mut stages = Stages::default();
        stages.add(get("/latency.hlog")?.as_bytes())?;
        let status: Value = serde_json::from_str(&get("/status")?).map_err(|error| error.to_string())?;
        let read_bytes = status["block_cache"]["read_bytes"].as_u64().ok_or("the node counts no blocks")?;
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
                return Err(format!("the client made {reads} reads, but the node counted {counted}"));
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
