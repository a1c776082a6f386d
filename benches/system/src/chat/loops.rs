//! `./x bench loops`: the CPU time of a direct message with four loops of each kind, against one.

use std::collections::BTreeMap;
use std::path::Path;
use std::process::Command;

use anyhow::Result;
use serde_json::json;
use throng_rig::file::Folder;
use throng_rig::local_cluster::LocalCluster;
use throng_rig::options::Options;
use throng_rig::process::{self, patient};
use throng_rig::programs::{LOADGEN, THRONG};
use throng_rig::table::{grouped, markdown, median};
use throng_rig::tally::Tally;
use throng_rig::{generator, results};

use super::home::{NODES, SHARDS};
use super::rounds::CPU;
use super::{DIRECT, DIRECT_SESSIONS, LAG_MAX, direct_figures, nodes_cpu_seconds};

const RATES: [u32; 2] = [2_000, 5_000];

/// The loops of each kind, and the Raft groups.
const ONE: (u32, u32) = (1, 4);
const FOUR: (u32, u32) = (4, 16);

const RATIO_MAX: f64 = 1.35;

/// Passes if the median of the pairs' ratios is within the target at each rate.
pub(crate) fn run(args: &[String]) -> Result<Tally> {
    let options = Options::read(args, &["--rounds", "--seconds"])?;
    let rounds = options.get("--rounds", 3_usize)?;
    let seconds = options.get("--seconds", 8_u32)?;
    let throng = THRONG.build()?;
    let loadgen = LOADGEN.build()?;
    let mut micros: BTreeMap<u32, BTreeMap<u32, Vec<f64>>> = BTreeMap::new();
    let mut order = [ONE, FOUR];
    for _ in 0..rounds {
        for (loops, groups) in order {
            for (rate, cpu) in measure(&throng, &loadgen, (loops, groups), seconds)? {
                println!("{loops} of each loop at {rate} a second, {CPU}: {cpu:.1}");
                micros.entry(rate).or_default().entry(loops).or_default().push(cpu);
            }
        }
        order.reverse(); // the first to run has a cooler machine
    }
    let mut tally = Tally::default();
    let mut rows = Vec::new();
    for (rate, by_loops) in &micros {
        let [one, four] = [ONE, FOUR].map(|(loops, _)| &by_loops[&loops]);
        let ratio = median(four.iter().zip(one).map(|(four, one)| four / one));
        tally += Tally::one(ratio <= RATIO_MAX);
        let [one, four] = [one, four].map(|values| grouped(median(values.iter().copied())));
        rows.push(vec![grouped(f64::from(*rate)), one, four, format!("{ratio:.2}")]);
    }
    println!("\n{}", markdown(&["messages/s", "one loop, µs", "four loops, µs", "ratio"], &rows));
    println!("the target is at most {RATIO_MAX}");
    results::write("loops", json!({ "seconds": seconds, "cpu_us_by_rate_and_loops": micros }))?;
    Ok(tally)
}

/// Returns the CPU time of a message at each rate, on a fresh cluster.
fn measure(
    throng: &Path,
    loadgen: &Path,
    (loops, groups): (u32, u32),
    seconds: u32,
) -> Result<Vec<(u32, f64)>> {
    let scratch = Folder::new()?;
    let settings = scratch.write("throng.toml", &format!("loops = {loops}\nrouter_loops = {loops}\n"))?;
    let profile = scratch.write("profile.toml", DIRECT)?;
    let cluster = LocalCluster::start(patient(throng), NODES, SHARDS, &["--config", &settings])?;
    let mut split = Command::new(throng);
    split.args(["cluster", "split", &groups.to_string(), "--ops", &cluster.nodes[0].ops, "--data-dir"]);
    process::run(split.arg(&cluster.data))?;
    let at_rate = |rate: u32| {
        let words =
            format!("--quiet {LAG_MAX} --rate {rate} --duration {seconds}s --sessions {DIRECT_SESSIONS}");
        let args = ["profile", &profile].into_iter().chain(words.split(' ')).map(str::to_owned);
        let args = Vec::from_iter(args.chain(cluster.generator_args()));
        let report = generator::report_untimed(loadgen, &args, &cluster.targets())?;
        Ok((rate, direct_figures(&report, nodes_cpu_seconds(&report)?)?.figures[CPU]))
    };
    RATES.into_iter().map(at_rate).collect()
}
