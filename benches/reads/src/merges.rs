//! Measures what merges cost in a large state, with each scale of the write buffers in turn.
//!
//! The state is filled in key order, which is quick. Then all channels get messages in turns, as on a busy node. Writing waits
//! for the merges, so that they keep up. A measurement runs from one merge of level 0 to a later one.

use std::fs;
use std::path::PathBuf;

use clap::Args;
use serde_json::{Value, json};
use throng_router_core::machines::MemoryLimits;
use throng_storage::RocksState;
use throng_storage::limits::{FLUSH_BYTES, LEVEL_BYTES};
use throng_storage_core::state::{BufferScale, TABLES, Table};

use crate::Result;
use crate::fill::{self, Author, await_compactions};
use crate::history::{History, LENGTH_STEP};
use crate::writer::Writer;

/// The size of a body, and about that of its row in a file.
const BODY_BYTES: usize = 320;
const ROW_BYTES: f64 = 375.0;

/// A measurement flushes at least the state's size divided by this, which is all that the last level but one holds.
const MEASURED_SHARE: u64 = 10;

/// The names of RocksDB's threads.
const FLUSHING: &str = "rocksdb:high";
const MERGING: &str = "rocksdb:low";

#[derive(Args)]
pub(crate) struct Plan {
    dir: PathBuf,
    /// The size of the state.
    #[arg(long)]
    gb: f64,
    /// The scales, from 1 to 16.
    #[arg(long, required = true, value_delimiter = ',', value_parser = clap::value_parser!(u64).range(1..=16))]
    scales: Vec<u64>,
}

pub(crate) fn run(plan: &Plan) -> Result<Value> {
    let channels = (plan.gb * 1e9 / ROW_BYTES) as u64 / LENGTH_STEP;
    let history = History::of(channels * LENGTH_STEP, channels)?;
    let store = fill::run(&plan.dir, history, BODY_BYTES)?;
    let mut sent = channels * LENGTH_STEP;
    let mut rows = Vec::new();
    for &scale in &plan.scales {
        let mut options = fill::options();
        options.state.scale = BufferScale::new(scale);
        options.state.write_buffer_bytes = FLUSH_BYTES; // RocksDB then flushes as often as a busy node
        let state = throng_storage::open(&plan.dir, &options)?.state;
        for table in TABLES {
            state.merge_newest(table, &|| false)?;
        }
        await_compactions(&state)?;
        let writer = Writer::start(state.clone());
        let row = measure(&state, &writer, channels, &mut sent);
        rows.push(writer.finish().and(row)?);
    }
    Ok(json!({ "store": store, "rows": rows }))
}

/// Adds messages, and counts them in `sent`.
fn measure(state: &RocksState, writer: &Writer, channels: u64, sent: &mut u64) -> Result<Value> {
    let mut author = Author::new(state.clone(), MemoryLimits::default(), BODY_BYTES)?;
    // Returns after the merge of level 0 that follows this many flushed bytes.
    let mut write = |bytes_min: u64| -> Result<Work> {
        let flushing = Work::of(FLUSHING)?;
        let mut newest_files = 0;
        loop {
            let message = *sent / channels;
            let is_batch = author.send(*sent % channels, message..message + 1, writer)?;
            *sent += 1;
            if is_batch {
                await_compactions(state)?;
                let before = std::mem::replace(&mut newest_files, state.files_by_level(Table::Events)?[0]);
                let flushed = Work::of(FLUSHING)?.since(flushing);
                if newest_files < before && flushed.bytes >= bytes_min {
                    await_compactions(state)?;
                    return Ok(flushed);
                }
            }
        }
    };
    // A first level that is not full passes nothing on, so it would seem too cheap.
    let first_level = LEVEL_BYTES * u64::from(state.scale().get());
    if let Some(room) = first_level.checked_sub(state.file_bytes()? / MEASURED_SHARE) {
        write(room)?;
    }
    let state_bytes = state.file_bytes()?;
    let merging = Work::of(MERGING)?;
    let flushed = write(state_bytes / MEASURED_SHARE)?;
    let merged = Work::of(MERGING)?.since(merging);
    author.finish(writer)?;
    Ok(json!({
        "scale": state.scale().get(),
        "state_bytes": state_bytes,
        "flushed_bytes": flushed.bytes,
        "rewrites": merged.bytes as f64 / flushed.bytes as f64,
        "cpu_ns_per_merged_byte": merged.cpu_ns as f64 / merged.bytes as f64,
        "cpu_ns_per_flushed_byte": (flushed.cpu_ns + merged.cpu_ns) as f64 / flushed.bytes as f64,
        "event_files_by_level": state.files_by_level(Table::Events)?,
    }))
}

/// What some threads of this process have written, and their CPU time.
#[derive(Clone, Copy, Default)]
struct Work {
    bytes: u64,
    cpu_ns: u64,
}

impl Work {
    fn of(name: &str) -> Result<Self> {
        let mut sum = Self::default();
        for thread in fs::read_dir("/proc/self/task")? {
            let thread = thread?.path();
            let read = |file| fs::read_to_string(thread.join(file));
            // Other threads may have ended meanwhile.
            if read("comm").is_ok_and(|comm| comm.starts_with(name)) {
                let io = read("io")?;
                let written = io.lines().find_map(|line| line.strip_prefix("wchar: "));
                sum.bytes += written.ok_or("the kernel does not count writes")?.parse::<u64>()?;
                sum.cpu_ns += read("schedstat")?.split(' ').next().unwrap_or_default().parse::<u64>()?;
            }
        }
        match sum.cpu_ns {
            0 => Err(format!("no thread named {name} has run").into()),
            _ => Ok(sum),
        }
    }

    fn since(self, before: Self) -> Self {
        Self { bytes: self.bytes - before.bytes, cpu_ns: self.cpu_ns - before.cpu_ns }
    }
}
