//! Measures group commits per second, and compares them with the disk's sync latency.
//!
//! ```text
//! cargo run --release -p throng-storage --example commit_rate [DIR] [SECONDS]
//! ```
//!
//! Each row submits groups with the given number of 256-byte records and keeps the given number of groups in flight
//! (queued groups share a commit). It runs for SECONDS (default 3) in a new data directory below DIR (default: the
//! current one). Latency is measured from submission to report, thread switches included.

use std::collections::VecDeque;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use bytes::Bytes;
use crossbeam_channel::{Receiver, unbounded};
use throng_storage::{LogWriter, OpenOptions, Report, fsync_floor, open};
use throng_storage_core::entry::{Entry, EntryKind, Record};
use throng_storage_core::groups::PersistToken;
use throng_wire::ids::{NodeId, ShardId};

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let mut args = std::env::args().skip(1);
    let dir = PathBuf::from(args.next().unwrap_or_else(|| ".".to_owned()));
    let time = Duration::from_secs(args.next().map_or(Ok(3), |seconds| seconds.parse())?);
    let floor = || fsync_floor(&dir, 2000).map(|floor| println!("floor: one 4 KiB block, {floor:?}"));
    floor()?;
    println!("records  in flight   groups/s  records/s  latency p50      p99      max");
    for (records, in_flight) in [(1, 1), (16, 1), (1, 8), (16, 8), (256, 8)] {
        measure(&dir, records, in_flight, time)?;
    }
    floor()?;
    Ok(())
}

fn measure(
    dir: &Path,
    records: u64,
    in_flight: usize,
    time: Duration,
) -> Result<(), Box<dyn std::error::Error>> {
    let dir = dir.join(format!("commit-rate.{}", std::process::id()));
    let opened = open(&dir, &OpenOptions::new([1; 16], NodeId(1), 64))?;
    let (sender, reports) = unbounded();
    let writer = opened.log.start(move |report| {
        let _ended = sender.send(report);
    })?;
    let (mut latencies, elapsed) = drive(&writer, &reports, records, in_flight, time)?;
    drop((writer, opened.state, opened.lock));
    std::fs::remove_dir_all(&dir)?;
    latencies.sort_unstable();
    let count = latencies.len();
    let per_second = |n: usize| n as f64 / elapsed.as_secs_f64();
    println!(
        "{records:7}  {in_flight:9}  {:9.0}  {:9.0}  {:>11.1?} {:>8.1?} {:>8.1?}",
        per_second(count),
        per_second(count * records as usize),
        latencies[count / 2],
        latencies[count * 99 / 100],
        latencies[count - 1],
    );
    Ok(())
}

/// Keeps `in_flight` commits queued and returns each one's latency.
fn drive(
    writer: &LogWriter,
    reports: &Receiver<Report<PersistToken>>,
    records: u64,
    in_flight: usize,
    time: Duration,
) -> Result<(Vec<Duration>, Duration), Box<dyn std::error::Error>> {
    let mut waiting = VecDeque::new();
    let mut latencies = Vec::new();
    let begin = Instant::now();
    let mut token = 0u64;
    while begin.elapsed() < time {
        while waiting.len() < in_flight {
            token += 1;
            waiting.push_back((token, Instant::now()));
            writer.submit(PersistToken(token), (0..records).map(|n| record(token, n, records)).collect())?;
        }
        match reports.recv()? {
            Report::Fatal(why) => return Err(why.into()),
            Report::Durable(PersistToken(durable)) => {
                while let Some((_, start)) = waiting.pop_front_if(|(token, _)| *token <= durable) {
                    latencies.push(start.elapsed());
                }
            }
        }
    }
    Ok((latencies, begin.elapsed()))
}

/// One entry of 256 bytes. The entries of a commit are spread over 64 shards, as on a busy node.
fn record(token: u64, n: u64, records: u64) -> Record {
    static BODY: [u8; 256] = [0x61; 256];
    // Each shard's indexes must be contiguous. So a record's shard is its place in the commit, or one shard takes
    // several.
    let shard = (n % 64) as u32;
    let round = n / 64;
    let index = (token - 1) * records.div_ceil(64) + round + 1;
    let entry = Entry {
        kind: EntryKind::Normal,
        term: 1,
        index,
        data: Bytes::from_static(&BODY),
        context: Bytes::new(),
    };
    Record { shard: ShardId(shard), hard_state: None, mark: None, entries: vec![entry] }
}
