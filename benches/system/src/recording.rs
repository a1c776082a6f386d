//! `./x bench recording`: measures what histograms and samples cost, as CPU time per message with `latency.record` on
//! and off.

use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result};
use serde_json::json;
use throng_rig::file::Folder;
use throng_rig::local_cluster::LocalCluster;
use throng_rig::options::Options;
use throng_rig::programs::{LOADGEN, THRONG};
use throng_rig::table::{markdown, median};
use throng_rig::tally::Tally;
use throng_rig::{generator, results};

const NODES: usize = 3;
const SHARDS: u32 = 64;

/// Target: CPU time with recording, divided by that without.
const RATIO_MAX: f64 = 1.02;

/// The order of the runs of one pair. It cancels a steady drift of the machine's speed.
const TURNS: [usize; 4] = [0, 1, 1, 0];

/// Runs the measurement. Passes if the median of the pairs meets the target.
pub(super) fn run(args: &[String]) -> Result<Tally> {
    let options = Options::read(args, &["--pairs", "--seconds", "--rate"])?;
    let pairs: usize = options.get("--pairs", 10)?;
    let seconds: u32 = options.get("--seconds", 2)?;
    let rate: u32 = options.get("--rate", 10_000)?;
    let throng = THRONG.build()?;
    let loadgen = LOADGEN.build()?;
    let folder = Folder::new()?;
    let start = |record: bool| {
        let config = folder.write(&format!("{record}.toml"), &format!("[latency]\nrecord = {record}\n"))?;
        LocalCluster::start(Command::new(&throng), NODES, SHARDS, &["--config", &config])
    };
    let mut measured = Vec::new();
    for pair in 0..pairs {
        let clusters = [start(false)?, start(true)?];
        let mut micros = [0.0; 2];
        for turn in TURNS.map(|turn| turn ^ (pair % 2)) {
            micros[turn] += micros_per_message(&loadgen, &clusters[turn], rate, seconds)? / 2.0;
        }
        println!("off {:.2} µs, on {:.2} µs per message", micros[0], micros[1]);
        measured.push(micros);
    }

    report(rate, &measured)
}

/// Returns the CPU time of all nodes per message, in microseconds, while the generator sends.
fn micros_per_message(loadgen: &Path, cluster: &LocalCluster, rate: u32, seconds: u32) -> Result<f64> {
    let load = format!("messenger --quiet --pairs 100 --warmup 0s --rate {rate} --duration {seconds}s");
    let args: Vec<String> = load.split(' ').map(str::to_owned).chain(cluster.generator_args()).collect();
    let report = generator::report_untimed(loadgen, &args, &cluster.targets())?;
    let nodes = report["server"]["nodes"].as_array().context("the report has no nodes")?;
    let cpu = |when: &str| -> Option<f64> {
        nodes.iter().map(|node| node[when]["resources"]["cpu_seconds"].as_f64()).sum()
    };
    let figures = cpu("after").zip(cpu("before")).zip(report["phases"][0]["acked"].as_f64());
    let ((after, before), messages) = figures.context("the report has no CPU time per message")?;
    Ok((after - before) / messages * 1e6)
}

fn report(rate: u32, measured: &[[f64; 2]]) -> Result<Tally> {
    let ratios = || measured.iter().map(|[off, on]| on / off);
    let ratio = median(ratios());
    let least = ratios().fold(f64::MAX, f64::min);
    let most = ratios().fold(0.0, f64::max);
    let of = |side: usize| format!("{:.1}", median(measured.iter().map(|pair| pair[side])));
    let row = vec![rate.to_string(), of(0), of(1), format!("{ratio:.3} ({least:.3} to {most:.3})")];
    println!("\n{}", markdown(&["messages/s", "off, µs", "on, µs", "ratio, median of the pairs"], &[row]));
    let is_met = ratio <= RATIO_MAX;
    println!("target: at most {RATIO_MAX}: {}", if is_met { "met" } else { "missed" });
    let figures = json!({ "per_s": rate, "off_on_us": measured, "ratio": ratio, "met": is_met });
    results::write("recording", figures)?;
    Ok(Tally::one(is_met))
}
