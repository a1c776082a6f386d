//! `./x bench commits`: compares durable commits of three Throng nodes on this machine with NATS JetStream (three
//! replicas, always synced). The rounds alternate, and both use the same generator.

use std::path::PathBuf;
use std::process::Command;

use anyhow::Result;
use serde_json::json;
use throng_rig::generator::{self, Measured};
use throng_rig::local_cluster::LocalCluster;
use throng_rig::options::Options;
use throng_rig::programs::THRONG;
use throng_rig::results;
use throng_rig::table::{grouped, markdown, median};
use throng_rig::tally::Tally;
use throng_rig::usage::{cpu_seconds, floor};

use super::peer::{self, Nats};

/// Messages per second in the unloaded measurement.
const UNLOADED_PER_S: &str = "200";

/// Number of Throng's sessions, which share the channels. The protocol allows at most 16 unacknowledged messages per
/// channel and 64 per session. Fewer sessions could not keep three nodes busy, and each further one costs the
/// generator and the gateways a system call.
const SESSIONS: usize = 16;
const CHANNELS: usize = 64;

/// Number of subjects in JetStream.
const SUBJECTS: usize = 256;

/// JetStream configurations to try first: number of streams (each is a Raft group), connections, and unacknowledged
/// messages in total. The comparison uses the one with the most commits.
const SHAPES: &[Shape] =
    &[Shape(1, 3, 4_096), Shape(8, 3, 4_096), Shape(64, 3, 4_096), Shape(8, 12, 4_096), Shape(1, 3, 1_024)];

#[derive(Clone, Copy, Debug)]
struct Shape(usize, usize, usize);

impl std::fmt::Display for Shape {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Self(streams, connections, window) = self;
        write!(f, "{streams} streams, {connections} connections, {window} unacknowledged")
    }
}

const NODES: usize = 3;
const SHARDS: u32 = 64;

/// The measurements of one system in one round.
#[derive(Clone, Copy, Debug, Default)]
struct Round {
    max: Measured,
    half: Measured,
    unloaded: Measured,
    /// CPU time of all servers for a commit at the highest rate, in microseconds.
    cpu_us: f64,
}

struct Programs {
    throng: PathBuf,
    loadgen: PathBuf,
    nats: PathBuf,
    seconds: u32,
}

/// Runs the comparison. Passes if the targets are met.
pub(super) fn run(args: &[String]) -> Result<Tally> {
    let options = Options::read(args, &["--rounds", "--seconds"])?;
    let rounds = options.get("--rounds", 3_usize)?;
    let seconds = options.get("--seconds", 10)?;
    let programs =
        Programs { throng: THRONG.build()?, loadgen: peer::generator()?, nats: peer::binary()?, seconds };
    let mut floors = vec![floor(&programs.throng)?];
    let shape = programs.best_shape()?;
    let mut throng = Vec::new();
    let mut nats = Vec::new();
    for round in 0..rounds {
        // The first to run has a cooler machine, so they take turns.
        for turn in 0..2 {
            if (round + turn) % 2 == 0 {
                throng.push(say("Throng", programs.throng()?));
            } else {
                nats.push(say("NATS", programs.nats(shape)?));
            }
        }
        floors.push(floor(&programs.throng)?);
    }
    report(&throng, &nats, &shape.to_string(), &floors)
}

impl Programs {
    /// Measures the rates and latencies, and then the CPU time in a run that has only the highest rate.
    fn round(&self, args: &[String], targets: &[String], servers: &[u32]) -> Result<Round> {
        let run = |load: &[&str]| {
            let duration = format!("--duration={}s", self.seconds);
            let load = load.iter().map(|word| (*word).to_owned()).chain([duration]);
            // Latency includes the generator's own delay, so that can only make a result worse.
            let args = Vec::from_iter(args.iter().cloned().chain(load));
            generator::report_untimed(&self.loadgen, &args, targets)
        };
        let used = || servers.iter().map(|&pid| cpu_seconds(pid)).sum::<Result<f64>>();
        let report = run(&["--find-max", "--unloaded", UNLOADED_PER_S])?;
        let before = used()?;
        let commits = generator::number(&run(&["--warmup=0s"])?, "/phases/0/acked")?;
        Ok(Round {
            max: generator::phase(&report, "max")?,
            half: generator::phase(&report, "rate")?,
            unloaded: generator::phase(&report, "unloaded")?,
            cpu_us: (used()? - before) * 1e6 / commits,
        })
    }

    fn throng(&self) -> Result<Round> {
        let cluster = LocalCluster::start(Command::new(&self.throng), NODES, SHARDS, &[])?;
        let words = format!("publish --quiet --sessions {SESSIONS} --channels {CHANNELS} --key");
        let args = Vec::from_iter(words.split(' ').map(str::to_owned).chain([cluster.key()]));
        let pids = Vec::from_iter(cluster.statuses().map(|status| status.ready.pid));
        self.round(&args, &cluster.targets(), &pids)
    }

    fn nats(&self, shape: Shape) -> Result<Round> {
        let servers = Nats::start(&self.nats)?;
        self.round(&nats_args(shape), &servers.targets(), &Vec::from_iter(servers.pids()))
    }

    /// Finds the configuration in which NATS commits the most.
    fn best_shape(&self) -> Result<Shape> {
        let mut best = (0.0, SHAPES[0]);
        for &shape in SHAPES {
            let servers = Nats::start(&self.nats)?;
            let mut args = nats_args(shape);
            args.extend(["--duration", "6s"].map(str::to_owned));
            let report = generator::report(&self.loadgen, &args, &servers.targets())?;
            let measured = generator::phase(&report, "max")?;
            println!("NATS with {shape}: {}/s", grouped(measured.per_s));
            if measured.per_s > best.0 {
                best = (measured.per_s, shape);
            }
        }
        Ok(best.1)
    }
}

fn nats_args(Shape(streams, connections, window): Shape) -> Vec<String> {
    let numbers = [
        ("--streams", streams),
        ("--subjects", SUBJECTS.max(streams)),
        ("--connections", connections),
        ("--window", window),
    ];
    let options = numbers.into_iter().flat_map(|(name, number)| [name.to_owned(), number.to_string()]);
    std::iter::once("nats".to_owned()).chain(options).collect()
}

impl Round {
    fn figures(&self) -> [f64; FIGURES.len()] {
        let Self { max, half, unloaded, cpu_us } = self;
        [max.per_s, half.p50_ms, half.p99_ms, unloaded.p50_ms, unloaded.p99_ms, *cpu_us]
    }
}

/// Name of each figure, and whether higher is better.
const FIGURES: [(&str, bool); 6] = [
    ("commits per second", true),
    ("ack p50 at half of its own maximum, ms", false),
    ("ack p99 at half of its own maximum, ms", false),
    ("ack p50 unloaded, ms", false),
    ("ack p99 unloaded, ms", false),
    ("CPU time of a commit, µs", false),
];

/// Minimum ratio of the commit rates.
const RATE_RATIO: f64 = 2.0;

fn say(name: &str, round: Round) -> Round {
    let [rate, half50, half99, idle50, idle99, cpu_us] = round.figures();
    println!(
        "{name}: {}/s, {cpu_us:.1} µs, at half p50 {half50:.2} p99 {half99:.2} ms, unloaded p50 {idle50:.3} p99 {idle99:.3} ms",
        grouped(rate)
    );
    round
}

fn report(throng: &[Round], nats: &[Round], shape: &str, floors: &[String]) -> Result<Tally> {
    let all = |rounds: &[Round], figure: usize| -> Vec<f64> {
        rounds.iter().map(|round| round.figures()[figure]).collect()
    };
    let mut tally = Tally::default();
    let mut rows = Vec::new();
    let mut figures = Vec::new();
    for (figure, (name, more)) in FIGURES.into_iter().enumerate() {
        let ours = all(throng, figure);
        let theirs = all(nats, figure);
        let our = median(ours.clone());
        let their = median(theirs.clone());
        let is_met = if more { our >= RATE_RATIO * their } else { our <= their };
        let counted = !name.contains("p50 at half");
        if counted {
            tally += Tally::one(is_met);
        }
        let write = |value: f64| if more { grouped(value) } else { format!("{value:.3}") };
        rows.push(vec![name.to_owned(), write(our), write(their), format!("{:.2}", our / their)]);
        figures.push(json!({ "figure": name, "throng": ours, "nats": theirs }));
    }
    println!("\n{}", markdown(&["median of the rounds", "Throng", "NATS JetStream", "ratio"], &rows));
    println!("NATS JetStream: {shape}, R3, sync_interval always");
    let result = json!({ "nats_shape": shape, "fdatasync_floor": floors, "figures": figures });
    results::write("commits", result)?;
    Ok(tally)
}
