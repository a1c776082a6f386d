//! Measures the disk's sync latency, as a baseline for all commit figures.

use std::fs::{self, File};
use std::io;
use std::os::unix::fs::FileExt;
use std::path::Path;
use std::time::{Duration, Instant};

use throng_storage_core::log::BLOCK;

use crate::log::files::zero_fill;

/// The number of blocks in the probe's file. They are written in turn.
const BLOCKS: u64 = 256;

/// The latency of writing and syncing one 4 KiB block in a preallocated file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Floor {
    /// The number of measurements.
    pub samples: usize,
    /// The median.
    pub p50: Duration,
    /// The 99th percentile.
    pub p99: Duration,
    /// The maximum.
    pub max: Duration,
}

/// Writes and syncs single blocks in a temporary file in `dir`. This takes `samples` × 50 µs on a fast disk and
/// `samples` × 10 ms on a slow one, but at most 5 s in total. A virtual disk may answer from its host's cache, so the
/// result says nothing about safety on power loss.
///
/// # Errors
/// Any error from the operating system.
pub fn fsync_floor(dir: &Path, samples: usize) -> io::Result<Floor> {
    let path = dir.join(format!("fsync-floor.{}.tmp", std::process::id()));
    let outcome = probe(&path, samples.max(1));
    fs::remove_file(&path)?;
    outcome
}

fn probe(path: &Path, samples: usize) -> io::Result<Floor> {
    let file = File::options().write(true).create(true).truncate(true).open(path)?;
    zero_fill(&file, 0, BLOCKS * BLOCK as u64, &|_| false)?;
    let block = [0x5a; BLOCK];
    let mut taken = Vec::with_capacity(samples);
    let begin = Instant::now();
    for n in 0..samples as u64 {
        let start = Instant::now();
        file.write_all_at(&block, n % BLOCKS * BLOCK as u64)?;
        file.sync_data()?;
        taken.push(start.elapsed());
        if begin.elapsed() > Duration::from_secs(5) {
            break;
        }
    }
    taken.sort_unstable();
    let at = |per_mille: usize| taken[(taken.len() * per_mille / 1000).min(taken.len() - 1)];
    Ok(Floor { samples: taken.len(), p50: at(500), p99: at(990), max: at(1000) })
}
