//! `./x bench breakdown`: compares the sum of the nodes' stages with the latency that clients see in the same run, and
//! measures how exactly the generator keeps its schedule. The generator has the last core for itself and never sleeps.

use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result};
use serde_json::json;
use throng_rig::generator::{self, number};
use throng_rig::local_cluster::LocalCluster;
use throng_rig::options::Options;
use throng_rig::process::output_of;
use throng_rig::programs::{LOADGEN, THRONG};
use throng_rig::results;
use throng_rig::table::{grouped, markdown, median};
use throng_rig::tally::Tally;
use throng_rig::usage::stolen_ticks;

const SHARDS: u32 = 64;

/// Target: the largest difference between the two views, as a share of the client's.
const DIFFERENCE_MAX: f64 = 0.05;

/// The columns of the table, and where the generator's report has them.
const FIGURES: [(&str, &str); 6] = [
    ("stages, ms", "/server/stages_ms"),
    ("round trip, ms", "/server/round_trip/mean_ms"),
    ("client, ms", "/server/client/mean_ms"),
    ("stages / client", "/server/stages_to_client"),
    ("with the round trip", "/server/stages_and_round_trip_to_client"),
    ("schedule p99, ms", "/generator/lag_p99_ms"),
];

/// Target: p99 of the error of the generator's schedule, in milliseconds.
const SCHEDULE_MAX_MS: f64 = 1.0;

/// The targets, each with its place in [`FIGURES`].
type Target = (&'static str, usize, fn(f64) -> bool);
const TARGETS: [Target; 3] = [
    ("stages alone within 5 % of the client", 3, |ratio| (ratio - 1.0).abs() <= DIFFERENCE_MAX),
    ("stages and round trip within 5 % of the client", 4, |ratio| (ratio - 1.0).abs() <= DIFFERENCE_MAX),
    ("p99 of the schedule's error at most 1 ms", 5, |ms| ms <= SCHEDULE_MAX_MS),
];

/// Runs the measurement. Each target is one check, which passes if it is met at every rate.
pub(super) fn run(args: &[String]) -> Result<Tally> {
    let options = Options::read(args, &["--nodes", "--rates", "--rounds", "--seconds"])?;
    let nodes: usize = options.get("--nodes", 3)?;
    let rounds: usize = options.get("--rounds", 3)?;
    let rates = options.get("--rates", "200,1000,2000".to_owned())?;
    let seconds = options.get("--seconds", 6)?;
    let throng = THRONG.build()?;
    let loadgen = LOADGEN.build()?;
    let cores = take_last_core()?;
    let start = || {
        let mut pinned = Command::new("taskset");
        pinned.args(["-c", &cores]).arg(&throng);
        LocalCluster::start(pinned, nodes, SHARDS, &[])
    };
    let mut rows = Vec::new();
    let mut figures = Vec::new();
    let mut met = [true; TARGETS.len()];
    for rate in rates.split(',') {
        let rate: f64 = rate.parse().ok().with_context(|| format!("--rates: {rate} is not a number"))?;
        let round = |_| measure(&loadgen, &start()?, rate, seconds);
        let measured = (0..rounds).map(round).collect::<Result<Vec<_>>>()?;
        let medians: Vec<f64> =
            (0..=FIGURES.len()).map(|at| median(measured.iter().map(|one| one[at]))).collect();
        met.iter_mut().zip(TARGETS).for_each(|(is_met, (_, at, meets))| *is_met &= meets(medians[at]));
        rows.push(
            [grouped(rate)].into_iter().chain(medians.iter().map(|value| format!("{value:.3}"))).collect(),
        );
        figures.push(json!({ "per_s": rate, "rounds": measured }));
    }
    let columns = [&FIGURES.map(|(name, _)| name)[..], &["stolen by the hypervisor"]].concat();
    println!("\n{}", markdown(&[&["messages/s"], &columns[..]].concat(), &rows));
    let mut tally = Tally::default();
    for ((name, ..), is_met) in TARGETS.into_iter().zip(met) {
        println!("target: {name}: {}", if is_met { "met" } else { "missed" });
        tally += Tally::one(is_met);
    }
    results::write("breakdown", json!({ "nodes": nodes, "columns": columns, "loads": figures }))?;
    Ok(tally)
}

/// Restricts this process, and so the generator, to the last core. Returns the other cores in the format of `taskset`.
fn take_last_core() -> Result<String> {
    let last = std::thread::available_parallelism().map_or(1, usize::from) - 1;
    let others = format!("0-{}", last.checked_sub(1).context("this measurement needs two cores")?);
    output_of(Command::new("taskset").args(["-pc", &last.to_string(), &std::process::id().to_string()]))?;
    Ok(others)
}

/// Returns the [`FIGURES`] of one run, and the share of the time that a hypervisor took. The run has no warm-up, so that
/// nodes and client cover the same messages. A run with a late generator counts, because its schedule is one of the
/// results, and the comparison uses the actual send times.
fn measure(loadgen: &Path, cluster: &LocalCluster, rate: f64, seconds: u32) -> Result<Vec<f64>> {
    let load = format!(
        "profile messenger --quiet --busy-poll --sessions 2000 --warmup 0s --rate {rate} --duration {seconds}s"
    );
    let args: Vec<String> = load.split(' ').map(str::to_owned).chain(cluster.generator_args()).collect();
    let before = stolen_ticks();
    let report = generator::report_untimed(loadgen, &args, &cluster.targets())?;
    let after = stolen_ticks();
    let figure = |(_, path): &(&str, &str)| number(&report, path);
    FIGURES.iter().map(figure).chain([Ok((after.0 - before.0) / (after.1 - before.1))]).collect()
}
