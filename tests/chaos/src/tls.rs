//! `./x night tls`: measures the cost of mutual TLS between nodes, compared with plain links on loopback.
//!
//! Each round creates a new cluster of each kind, and they take turns in going first. The generator's own sessions
//! are always unencrypted.

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use throng_rig::generator::{self, Measured};
use throng_rig::options::Options;
use throng_rig::results;
use throng_rig::table::{grouped, markdown, median};
use throng_rig::tally::Tally;
use throng_rig::usage::floor;

use super::Programs;
use super::cluster::{Cluster, Shape};

/// Number of channels, with at most 16 unacknowledged messages each.
const CHANNELS: &str = "256";

/// Maximum number of void measurements. The generator shares the cores and may fall behind its schedule.
const VOID_MAX: usize = 4;

/// Name of each figure, and its number of decimal places.
const FIGURES: [(&str, usize); 6] = [
    ("commits per second", 0),
    ("ack p50 at half of its own maximum, ms", 3),
    ("ack p99 at half of its own maximum, ms", 3),
    ("ack p50 at the same rate, ms", 3),
    ("ack p99 at the same rate, ms", 3),
    ("CPU time of all nodes per commit, µs", 2),
];

/// A round of one kind.
type Round = [f64; FIGURES.len()];

struct Plan {
    rounds: usize,
    seconds: u32,
    /// Messages per second in the third measurement, for both kinds.
    rate: u32,
}

/// `./x night tls [--rounds N] [--seconds S] [--rate N]`. There is no target; the result is the cost of TLS.
pub fn run(args: &[String]) -> Result<Tally> {
    let options = Options::read(args, &["--rounds", "--seconds", "--rate"])?;
    let plan = Plan {
        rounds: options.get("--rounds", 5)?,
        seconds: options.get("--seconds", 10)?,
        rate: options.get("--rate", 20_000)?,
    };
    let programs = Programs::build()?;
    let mut floors = vec![floor(&programs.throng)?];
    let mut tls = Vec::new();
    let mut clear = Vec::new();
    let mut voids = 0;
    for round in 0..plan.rounds {
        for turn in 0..2 {
            let has_tls = (round + turn) % 2 == 0;
            let figures = patiently(&programs, &plan, has_tls, &mut voids)?;
            println!("{}: {}", if has_tls { "TLS" } else { "plaintext" }, words(&figures).join(", "));
            if has_tls { &mut tls } else { &mut clear }.push(figures);
        }
        floors.push(floor(&programs.throng)?);
    }
    report(&programs, &plan, [&tls, &clear], voids, &floors)
}

/// Repeats a measurement until it is valid.
fn patiently(programs: &Programs, plan: &Plan, has_tls: bool, voids: &mut usize) -> Result<Round> {
    loop {
        match measure(programs, plan, has_tls) {
            Err(reason) if *voids < VOID_MAX => {
                println!("void: {reason:#}");
                *voids += 1;
            }
            other => return other,
        }
    }
}

fn measure(programs: &Programs, plan: &Plan, has_tls: bool) -> Result<Round> {
    let cluster = Cluster::start_with(&programs.throng, Shape { has_tls, ..Shape::default() })?;
    cluster.wait_balanced()?;
    check(&cluster, has_tls)?;
    let seconds = format!("{}s", plan.seconds);
    let rate = plan.rate.to_string();
    let mut args: Vec<String> =
        ["publish", "--quiet", "--find-max", "--unloaded", &rate, "--duration", &seconds]
            .map(str::to_owned)
            .to_vec();
    args.extend(["--channels", CHANNELS, "--key"].map(str::to_owned));
    args.push(cluster.keys().join("token.pk8").display().to_string());
    let targets: Vec<String> = cluster.nodes.iter().map(|node| format!("ws://{}", node.client)).collect();
    let before = cluster.cpu_seconds().sum::<Result<f64>>()?;
    let said = generator::report(&programs.loadgen, &args, &targets)?;
    let cpu = cluster.cpu_seconds().sum::<Result<f64>>()? - before;
    let acked: u64 =
        said["phases"].as_array().into_iter().flatten().filter_map(|phase| phase["acked"].as_u64()).sum();
    let [max, half, same] = ["max", "rate", "unloaded"].map(|name| generator::phase(&said, name));
    let max: Measured = max?;
    let half: Measured = half?;
    let same: Measured = same?;
    Ok([max.per_s, half.p50_ms, half.p99_ms, same.p50_ms, same.p99_ms, cpu * 1e6 / acked.max(1) as f64])
}

/// Checks the nodes' status to confirm that the links use TLS or not, as requested.
fn check(cluster: &Cluster, has_tls: bool) -> Result<()> {
    let view = cluster.status(0).context("node 1 does not answer")?;
    let certificate = view.peer_certificate;
    ensure!(certificate.is_some() == has_tls, "the links are not as they should be: {certificate:?}");
    Ok(())
}

fn words(figures: &Round) -> Vec<String> {
    FIGURES.iter().zip(figures).map(|((name, digits), value)| format!("{name} {value:.digits$}")).collect()
}

fn report(
    programs: &Programs,
    plan: &Plan,
    [tls, clear]: [&[Round]; 2],
    voids: usize,
    floors: &[String],
) -> Result<Tally> {
    let mut rows = Vec::new();
    let mut values = Vec::new();
    for (figure, (name, digits)) in FIGURES.into_iter().enumerate() {
        let all = |rounds: &[Round]| rounds.iter().map(|round| round[figure]).collect::<Vec<_>>();
        let ours = all(tls);
        let theirs = all(clear);
        let our = median(ours.iter().copied());
        let their = median(theirs.iter().copied());
        let write = |value: f64| if digits == 0 { grouped(value) } else { format!("{value:.digits$}") };
        rows.push(vec![name.to_owned(), write(our), write(their), format!("{:.2}", our / their)]);
        values.push(json!({ "figure": name, "tls": ours, "clear": theirs, "ratio_of_medians": our / their }));
    }
    println!("\n{}", markdown(&["median of the rounds", "TLS", "plaintext", "ratio"], &rows));
    let figures: Value = values.into();
    results::write(
        "tls",
        json!({
            "built_from": programs.commit, "rounds": plan.rounds, "seconds": plan.seconds,
            "same_rate_per_s": plan.rate, "void": voids, "fdatasync_floor": floors, "figures": figures,
        }),
    )?;
    Ok(Tally::one(true))
}
