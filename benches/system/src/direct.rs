//! `./x bench direct`: measures how long a message takes from its sender to the other person's socket, with three nodes
//! on this machine, next to the time that the disk needs for a sync.

use std::env::temp_dir;
use std::process::Command;

use anyhow::{Context, Result};
use serde_json::{Value, json};
use throng_rig::generator::{self, number};
use throng_rig::local_cluster::LocalCluster;
use throng_rig::options::Options;
use throng_rig::programs::{LOADGEN, THRONG};
use throng_rig::results;
use throng_rig::stages::Stages;
use throng_rig::table::{grouped, markdown, median};
use throng_rig::tally::Tally;
use throng_rig::usage::sync_floor_us;

const NODES: usize = 3;
const SHARDS: u32 = 64;

/// Pairs of users. Each pair has one direct channel and two sessions.
const PAIRS: &str = "100";

/// Messages per second of the unloaded measurement.
const UNLOADED_PER_S: f64 = 200.0;

/// Rates that are tried to find the capacity: the first one, and the factor from one to the next.
const FIRST_PER_S: f64 = 4_000.0;
const STEP: f64 = 1.25;

/// The cluster keeps up with a rate if 99 % of the messages arrive within this time.
const KEEPS_UP_MS: f64 = 100.0;

/// Target: p99 of the unloaded deliveries minus the time of a sync.
const OVER_SYNC_MS: f64 = 3.0;

/// Deliveries at one rate.
struct Delivered {
    per_s: f64,
    p50_ms: f64,
    p99_ms: f64,
    /// Median of a sync, measured just before and just after.
    sync_ms: f64,
    stages: Stages,
}

/// Runs the measurement. Passes if the unloaded p99 meets its target.
pub(super) fn run(args: &[String]) -> Result<Tally> {
    let options = Options::read(args, &["--rounds", "--seconds"])?;
    let (rounds, seconds): (usize, u32) = (options.get("--rounds", 3)?, options.get("--seconds", 10)?);
    let programs = (THRONG.build()?, LOADGEN.build()?);
    let measure = |per_s: f64| -> Result<Delivered> {
        let cluster = LocalCluster::start(Command::new(&programs.0), NODES, SHARDS, &[])?;
        let (rate, duration, key) = (format!("{per_s:.0}"), format!("{seconds}s"), cluster.key());
        let args = ["messenger", "--quiet", "--pairs", PAIRS, "--rate", &rate, "--duration", &duration];
        let args: Vec<String> = args.into_iter().chain(["--key", &key]).map(str::to_owned).collect();
        let (before, earlier) = (sync_floor_us(&temp_dir())?, cluster.stages()?);
        let report = generator::report_untimed(&programs.1, &args, &cluster.targets())?;
        let sync_ms = median([before, sync_floor_us(&temp_dir())?]) / 1e3;
        let delivered = Delivered::of(&report, per_s, sync_ms, cluster.stages()?.since(&earlier)?)?;
        let Delivered { p50_ms, p99_ms, .. } = delivered;
        println!("{}/s: p50 {p50_ms:.2} ms, p99 {p99_ms:.2} ms; sync {sync_ms:.2} ms", grouped(per_s));
        Ok(delivered)
    };
    let mut capacity = FIRST_PER_S;
    while measure(capacity * STEP)?.p99_ms <= KEEPS_UP_MS {
        capacity *= STEP;
    }
    let at = |per_s: f64| (0..rounds).map(|_| measure(per_s)).collect::<Result<Vec<_>>>();
    report(capacity, &at(UNLOADED_PER_S)?, &at(capacity / 2.0)?)
}

impl Delivered {
    fn of(report: &Value, per_s: f64, sync_ms: f64, stages: Stages) -> Result<Self> {
        let at = |name: &str| number(report, &format!("/phases/0/deliver/corrected/{name}"));
        Ok(Self { per_s, p50_ms: at("p50_ms")?, p99_ms: at("p99_ms")?, sync_ms, stages })
    }
}

fn report(capacity: f64, unloaded: &[Delivered], half: &[Delivered]) -> Result<Tally> {
    let (mut rows, mut figures) = (Vec::new(), Vec::new());
    for (name, rounds) in [("unloaded", unloaded), ("half of the capacity", half)] {
        let of = |figure: fn(&Delivered) -> f64| median(rounds.iter().map(figure));
        let medians = [
            of(|one| one.p50_ms),
            of(|one| one.p99_ms),
            of(|one| one.sync_ms),
            of(|one| one.p99_ms - one.sync_ms),
        ];
        let rate = rounds.first().map_or(0.0, |one| one.per_s);
        let cells = medians.iter().map(|ms| format!("{ms:.2}"));
        rows.push([name.to_owned(), grouped(rate)].into_iter().chain(cells).collect());
        let last = rounds.last().context("there must be at least one round")?;
        println!(
            "\n{name}: where the nodes spent the time, in ms (last round, with warm-up)\n\n{}",
            last.stages.table()
        );
        let figures_ms =
            rounds.iter().map(|one| json!([one.p50_ms, one.p99_ms, one.sync_ms])).collect::<Vec<_>>();
        let stages = rounds.iter().map(|one| one.stages.json()).collect::<Vec<_>>();
        figures.push(json!({
            "load": name,
            "per_s": rate,
            "p50_p99_sync_ms": figures_ms,
            "stages_mean_p99_ms": stages,
        }));
    }
    let head = [
        "one-to-one, median of the rounds",
        "messages/s",
        "p50, ms",
        "p99, ms",
        "sync, ms",
        "p99 − sync, ms",
    ];
    println!("\n{}", markdown(&head, &rows));
    println!("capacity: {}/s (p99 ≤ {KEEPS_UP_MS} ms)", grouped(capacity));
    let is_met = median(unloaded.iter().map(|one| one.p99_ms - one.sync_ms)) <= OVER_SYNC_MS;
    println!("target: p99 unloaded ≤ sync + {OVER_SYNC_MS} ms: {}", if is_met { "met" } else { "missed" });
    results::write("direct", json!({ "capacity_per_s": capacity, "loads": figures, "met": is_met }))?;
    Ok(Tally::one(is_met))
}
