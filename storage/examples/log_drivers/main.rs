//! One round of `./x night drivers`. It compares the log's drivers and differently prepared segments with the bare
//! disk.
//!
//! ```text
//! cargo run --release -p throng-storage --example log_drivers DIR SECONDS TURN
//! ```
//!
//! Each contender commits groups of 4, 64 and 256 KiB below DIR, with one and with eight in flight, for SECONDS or
//! until its segments are full. TURN determines which contender starts. For each measurement, a line of JSON contains
//! the groups and commits per second (queued groups share a commit), the latency from submission to report, and the
//! latency of a synced block just before, in microseconds.

mod drive;
mod pool;

use std::path::{Path, PathBuf};
use std::time::Duration;

use throng_storage::LogDriver;

use drive::{Cell, Measured};
use pool::Past;

/// The sizes of a group's commit in bytes, padding included.
const GROUPS: [usize; 3] = [4 << 10, 64 << 10, 256 << 10];
const IN_FLIGHT: [usize; 2] = [1, 8];

/// The methods that are compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Contender {
    /// The production code: each segment is zeroed while the previous one fills up.
    Driver(LogDriver),
    /// The same with the plain thread and a log that is truncated regularly, so that segments are recycled and zeroed
    /// again.
    Recycling,
    /// The plain thread's system calls on segments that were prepared before the measurement.
    Ahead(Past),
    /// Only `pwrite` and `fdatasync` of a group's bytes, on one thread, in zeroed segments.
    Bare,
}

const CONTENDERS: [(&str, Contender); 7] = [
    ("thread", Contender::Driver(LogDriver::Thread)),
    ("uring", Contender::Driver(LogDriver::Uring)),
    ("thread-recycling", Contender::Recycling),
    ("ahead-zeroed", Contender::Ahead(Past::Zeroed)),
    ("ahead-used", Contender::Ahead(Past::Used)),
    ("ahead-allocated", Contender::Ahead(Past::Allocated)),
    ("bare", Contender::Bare),
];

type Result<T> = std::result::Result<T, Box<dyn std::error::Error>>;

fn main() -> Result<()> {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let [dir, seconds, turn] = args.as_slice() else {
        return Err("usage: log_drivers DIR SECONDS TURN".into());
    };
    let dir: PathBuf = dir.into();
    let turn: usize = turn.parse()?;
    let time = Duration::from_secs_f64(seconds.parse()?);
    // Without io_uring the log would fall back to the plain thread, and the results would be wrong.
    let has_uring = tokio_uring::Runtime::new(&tokio_uring::builder()).map(drop);
    if let Err(error) = &has_uring {
        eprintln!("io_uring is refused, so that driver is left out: {error}");
    }
    for bytes in GROUPS {
        for in_flight in IN_FLIGHT {
            for place in 0..CONTENDERS.len() {
                let (name, contender) = CONTENDERS[(place + turn) % CONTENDERS.len()];
                let is_void = contender == Contender::Driver(LogDriver::Uring) && has_uring.is_err();
                // The bare disk always has one write in flight.
                if is_void || (contender == Contender::Bare && in_flight > 1) {
                    continue;
                }
                let cell = Cell { bytes, in_flight, time };
                print(name, cell, &in_folder(&dir, contender, cell)?);
            }
        }
    }
    Ok(())
}

/// Runs a measurement in a new folder, and then removes the folder.
fn in_folder(dir: &Path, contender: Contender, cell: Cell) -> Result<Measured> {
    let dir = dir.join(format!("log-drivers.{}", std::process::id()));
    std::fs::create_dir_all(&dir)?;
    let measured = drive::measure(&dir, contender, cell);
    std::fs::remove_dir_all(&dir)?;
    measured
}

fn print(name: &str, cell: Cell, measured: &Measured) {
    let Cell { bytes, in_flight, .. } = cell;
    let Measured { latencies, elapsed, commits, floor } = measured;
    let seconds = elapsed.as_secs_f64();
    let at = |per_mille: usize| latencies[(latencies.len() - 1) * per_mille / 1000].as_secs_f64() * 1e6;
    println!(
        "{{\"contender\":\"{name}\",\"group_bytes\":{bytes},\"in_flight\":{in_flight},\"groups_per_s\":{:.1},\
         \"commits_per_s\":{:.1},\"p50_us\":{:.1},\"p99_us\":{:.1},\"max_us\":{:.1},\"floor_us\":{:.1},\"seconds\":{seconds:.2}}}",
        latencies.len() as f64 / seconds,
        *commits as f64 / seconds,
        at(500),
        at(990),
        at(1000),
        floor.as_secs_f64() * 1e6,
    );
}
