//! `./x bench recording`: measures what histograms and samples cost, as CPU time per message with `latency.record` on
//! and off.

use std::fs;
use std::path::Path;
use std::process::Command;

use serde_json::json;

use super::cluster::Cluster;
use super::generator;
use super::table::{markdown, median};
use crate::Result;
use crate::options::Options;
use crate::programs::{LOADGEN, THRONG};
use crate::results;
use crate::server::temporary_folder;
use crate::tally::Tally;

const NODES: usize = 3;
const SHARDS: u32 = 64;

/// Target: CPU time with recording, divided by that without.
const RATIO_MAX: f64 = 1.02;

/// The order of the runs of one pair. It cancels a steady drift of the machine's speed.
const TURNS: [usize; 4] = [0, 1, 1, 0];

/// Runs the measurement. Passes if the median of the pairs meets the target.
pub(super) fn run(args: &[String]) -> Result<Tally> {
    let options = Options::read(args, &["--pairs", "--seconds", "--rate"])?;
    let (pairs, seconds): (usize, u32) = (options.get("--pairs", 10)?, options.get("--seconds", 2)?);
    let rate: u32 = options.get("--rate", 10_000)?;
    let (throng, loadgen, folder) = (THRONG.build()?, LOADGEN.build()?, temporary_folder()?);
    let start = |record: bool| {
        let config = folder.join(format!("{record}.toml"));
        fs::write(&config, format!("[latency]\nrecord = {record}\n")).map_err(|error| error.to_string())?;
        Cluster::start_with(Command::new(&throng), NODES, SHARDS, Some(&config))
    };
    let mut measured = Vec::new();
    for pair in 0..pairs {
        let (clusters, mut micros) = ([start(false)?, start(true)?], [0.0; 2]);
        for turn in TURNS.map(|turn| turn ^ (pair % 2)) {
            micros[turn] += micros_per_message(&loadgen, &clusters[turn], rate, seconds)? / 2.0;
        }
        println!("off {:.2} µs, on {:.2} µs per message", micros[0], micros[1]);
        measured.push(micros);
    }
    let _ = fs::remove_dir_all(&folder);
    report(rate, &measured)
}

/// Returns the CPU time of all nodes per message, in microseconds, while the generator sends.
fn micros_per_message(loadgen: &Path, cluster: &Cluster, rate: u32, seconds: u32) -> Result<f64> {
    let load = format!("messenger --quiet --pairs 100 --warmup 0s --rate {rate} --duration {seconds}s");
    let args: Vec<String> = load.split(' ').map(str::to_owned).chain(cluster.generator_args()).collect();
    let report = generator::report_unhurried(loadgen, &args, &cluster.targets())?;
    let nodes = report["server"]["nodes"].as_array().ok_or("the report has no nodes")?;
    let cpu = |when: &str| -> Option<f64> {
        nodes.iter().map(|node| node[when]["resources"]["cpu_seconds"].as_f64()).sum()
    };
    let figures = cpu("after").zip(cpu("before")).zip(report["phases"][0]["acked"].as_f64());
    let ((after, before), messages) = figures.ok_or("the report has no CPU time per message")?;
    Ok((after - before) / messages * 1e6)
}

fn report(rate: u32, measured: &[[f64; 2]]) -> Result<Tally> {
    let ratios = || measured.iter().map(|[off, on]| on / off);
    let (ratio, least, most) =
        (median(ratios()), ratios().fold(f64::MAX, f64::min), ratios().fold(0.0, f64::max));
    let of = |side: usize| format!("{:.1}", median(measured.iter().map(|pair| pair[side])));
    let row = vec![rate.to_string(), of(0), of(1), format!("{ratio:.3} ({least:.3} to {most:.3})")];
    println!("\n{}", markdown(&["messages/s", "off, µs", "on, µs", "ratio, median of the pairs"], &[row]));
    let is_met = ratio <= RATIO_MAX;
    println!("target: at most {RATIO_MAX}: {}", if is_met { "met" } else { "missed" });
    let figures = json!({ "per_s": rate, "off_on_us": measured, "ratio": ratio, "met": is_met });
    results::write("recording", figures)?;
    Ok(Tally::one(is_met))
}
