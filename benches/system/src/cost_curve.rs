//! `./x bench cost-curve`: measures commits per second on three nodes on this machine, by number of shards and of
//! channels. Also measures the cost of an idle cluster with 1,024 groups.

use std::path::Path;
use std::process::Command;
use std::thread;
use std::time::Duration;

use anyhow::Result;
use serde_json::{Value, json};
use throng_rig::local_cluster::LocalCluster;
use throng_rig::options::Options;
use throng_rig::programs::{LOADGEN, THRONG};
use throng_rig::table::{grouped, markdown};
use throng_rig::tally::Tally;
use throng_rig::usage::{cpu_seconds, floor};
use throng_rig::{generator, results};

const NODES: usize = 3;

/// Numbers of shards, each with the same number of channels.
const BY_SHARDS: &[(u32, usize)] = &[(1, 1_024), (8, 1_024), (64, 1_024), (1_024, 1_024)];
/// Numbers of channels, each with the default number of shards.
const BY_CHANNELS: &[(u32, usize)] =
    &[(64, 10), (64, 100), (64, 1_000), (64, 10_000), (64, 100_000), (64, 1_000_000)];

/// Number of shards in the idle cluster, and the maximum CPU time per node.
const IDLE_SHARDS: u32 = 1_024;
const IDLE_CORE_MAX: f64 = 0.05;
const IDLE_FOR: Duration = Duration::from_secs(10);

/// Measures both curves and the idle cluster. Passes if the idle cluster stays below its limit.
pub(super) fn run(args: &[String]) -> Result<Tally> {
    let seconds: u32 = Options::read(args, &["--seconds"])?.get("--seconds", 8)?;
    let throng = THRONG.build()?;
    let loadgen = LOADGEN.build()?;
    let floor = floor(&throng)?;
    let mut rows = Vec::new();
    let mut points = Vec::new();
    for &(shards, channels) in BY_SHARDS.iter().chain(BY_CHANNELS) {
        let report = point(&throng, &loadgen, shards, channels, seconds)?;
        let max = generator::phase(&report, "max")?;
        println!("{shards} shards, {channels} channels: {}/s", grouped(max.per_s));
        rows.push(vec![
            grouped(f64::from(shards)),
            grouped(channels as f64),
            grouped(max.per_s),
            format!("{:.1}", max.p50_ms),
            format!("{:.1}", max.p99_ms),
        ]);
        points.push(json!({
            "shards": shards, "channels": channels, "commits_per_s": max.per_s,
            "ack_p50_ms": max.p50_ms, "ack_p99_ms": max.p99_ms,
        }));
    }
    let idle = idle_cores(&throng)?;
    let most = idle.iter().copied().fold(0.0, f64::max);
    println!("\n{}", markdown(&["shards", "channels", "commits/s", "ack p50, ms", "ack p99, ms"], &rows));
    println!(
        "idle with {IDLE_SHARDS} shards: {:.1} % of a core for the busiest of {NODES} nodes",
        most * 100.0
    );
    let result = json!({
        "fdatasync_floor": floor, "points": points, "idle_shards": IDLE_SHARDS, "idle_cores_by_node": idle,
    });
    results::write("cost-curve", result)?;
    Ok(Tally::one(most <= IDLE_CORE_MAX))
}

/// Measures with up to 16 messages in flight per channel, or fewer if 64 sessions cannot have that many.
fn point(throng: &Path, loadgen: &Path, shards: u32, channels: usize, seconds: u32) -> Result<Value> {
    let cluster = LocalCluster::start(Command::new(throng), NODES, shards, &[])?;
    let mut args: Vec<String> = ["publish", "--quiet", "--duration"].map(str::to_owned).to_vec();
    args.extend([format!("{seconds}s"), "--channels".to_owned(), channels.to_string(), "--key".to_owned()]);
    args.push(cluster.key());
    generator::report(loadgen, &args, &cluster.targets())
}

/// Number of cores that each node of an idle cluster uses.
fn idle_cores(throng: &Path) -> Result<Vec<f64>> {
    let cluster = LocalCluster::start(Command::new(throng), NODES, IDLE_SHARDS, &[])?;
    let pids = Vec::from_iter(cluster.statuses().map(|status| status.ready.pid));
    let used = || pids.iter().map(|&pid| cpu_seconds(pid)).collect::<Result<Vec<f64>>>();
    thread::sleep(Duration::from_secs(3)); // let the work after the start finish
    let before = used()?;
    thread::sleep(IDLE_FOR);
    let after = used()?;
    Ok(after.iter().zip(before).map(|(after, before)| (after - before) / IDLE_FOR.as_secs_f64()).collect())
}
