//! Empties the disks of nodes under load, before, during and after splits and replacements, on three and on five nodes. Each
//! node must become a full replica again without a command. Meanwhile, bursts overflow the queues of sessions with many chats.
//! Nothing may be lost, duplicated or skipped.
//!
//! One disk is lost at a time, because two could be the majority of a shard.

use std::fs;
use std::process::Command;
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use throng_rig::process::{Process, status_of};
use throng_rig::tally::Tally;
use throng_rig::{file, http};

use super::cluster::{Cluster, GROUPS, NODES};
use super::end::end;
use super::load::{END_MAX, Load, Plan};
use super::{Extent, Programs, Rng};

/// A light load, for as long as a step takes.
const PLAN: Plan = Plan { pairs: 1_000, messages: 30_000, rate: 100, copies: (1, 2) };

/// Each session is in 24 groups with all others, and a few of these messages fill its queue.
const BURST: &str = r#"
name = "burst"
sessions = 10
think_time = 0.02
read_ratio = 0.0
online_share = 1.0
devices_per_user = 1.0
peak_factor = 1.0
groups = [{ size = 10, share = 1.0, per_session = 24 }]
messages = [{ bytes = 32768, share = 1.0 }]
reads = { page = 50, older_share = 0.0 }
activity = { read_marks = 0.5, typing = 0.0, presence = 0.0, renewals = 0.0 }
"#;

/// How long a node may take to catch up. Only the long form checks it, because that needs an idle machine.
const HEALING_MAX: Duration = Duration::from_secs(60);

/// What happens to the cluster while a disk is lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Change {
    Nothing,
    /// The number of Raft groups doubles.
    Split,
    /// A node joins, and the oldest one leaves.
    Replacement,
}

/// The life of one cluster. In the end, it has no founder left.
const STEPS: [Change; 8] = {
    use Change::{Nothing, Replacement, Split};
    [Nothing, Split, Replacement, Nothing, Replacement, Split, Replacement, Nothing]
};

/// `./x chaos empty`.
pub(super) fn run(options: &Extent) -> Result<Tally> {
    let programs = Programs::build()?;
    println!("chaos: {} disks emptied, seed {}", options.count, options.seed);
    let mut rng = Rng(options.seed);
    let mut tally = Tally::default();
    let mut losses = Vec::new();
    let begin = Instant::now();
    let outcome =
        [NODES, 5].into_iter().cycle().take(options.count.div_ceil(STEPS.len())).try_for_each(|nodes| {
            let mut cluster = start(&programs, nodes)?;
            for change in STEPS.into_iter().take(options.count - losses.len()) {
                let (is_good, healing, figures) = step(&mut cluster, &programs, &mut rng, change)?;
                tally += Tally::one(is_good && (!options.keeps || healing <= HEALING_MAX));
                losses.push(figures);
            }
            Ok(())
        });
    end("empty", options, &programs, begin, outcome, tally, json!({ "losses": losses }))
}

fn start(programs: &Programs, nodes: usize) -> Result<Cluster> {
    let mut cluster = Cluster::start(&programs.throng)?;
    for _ in NODES..nodes {
        let new = cluster.join()?;
        cluster.wait_active(0, new)?;
    }
    cluster.operate(0, &["balance"])?;
    Ok(cluster)
}

fn step(
    cluster: &mut Cluster,
    programs: &Programs,
    rng: &mut Rng,
    change: Change,
) -> Result<(bool, Duration, Value)> {
    let load = Load::start(&programs.loadgen, cluster, &PLAN)?;
    let mut stayers: Vec<usize> = cluster.running().collect();
    let nodes = stayers.len();
    let leaver = (change == Change::Replacement).then(|| stayers.remove(0));
    let victim = stayers.swap_remove(rng.below(stayers.len() as u64) as usize);
    let asked = stayers[0];
    begin_change(cluster, asked, change, leaver)?;
    thread::sleep(rng.pause(0, 500));
    cluster.kill(&[victim])?;
    fs::remove_dir_all(&cluster.nodes[victim].data).context("cannot empty a disk")?;
    let emptied = Instant::now();
    cluster.spawn(victim)?;
    let mut burst = Process::start(&mut burst(cluster, programs, asked)?)?;
    cluster.wait_healthy()?;
    http::settle(cluster.nodes[victim].ops.parse()?)?;
    let healing = emptied.elapsed();
    let is_burst_good = burst.wait_within(END_MAX)?.success();
    if let Some(leaver) = leaver {
        cluster.operate(asked, &["leave", &(leaver + 1).to_string()])?;
        cluster.stop(leaver)?;
        cluster.nodes[leaver].is_gone = true;
    }
    let findings = load.finish()?;
    let mut verify = Command::new(&programs.throng);
    verify.args(["verify", "--ops", &cluster.nodes[victim].ops, "--data-dir"]).arg(&cluster.folder);
    ensure!(status_of(&mut verify)?.success(), "the replicas differ, or one is missing");
    let seconds = healing.as_secs_f64();
    println!(
        "chaos: node {} of {nodes}, {change:?}: settled after {seconds:.1} s; {}",
        victim + 1,
        findings.summary()
    );
    let figures = json!({ "node": victim + 1, "nodes": nodes, "change": format!("{change:?}"), "settled_ms": healing.as_millis() as u64 });
    Ok((findings.is_good && is_burst_good, healing, findings.with(figures)))
}

/// Asks for a change, and does not wait for it.
fn begin_change(cluster: &mut Cluster, asked: usize, change: Change, leaver: Option<usize>) -> Result<()> {
    let mut commands = Vec::new();
    if change == Change::Split {
        let groups = cluster.router(asked).map_or(GROUPS, |router| router.raft_groups);
        commands.push(json!({ "split": { "groups": 2 * groups } }));
    }
    if let Some(leaver) = leaver {
        let new = cluster.join()?;
        cluster.wait_active(asked, new)?;
        commands.push(json!({ "leave": { "node": leaver + 1 } }));
        commands.push(json!({ "balance": { "replicas": 3 } }));
    }
    commands.iter().try_for_each(|command| cluster.post(asked, "/cluster", &command.to_string()).map(drop))
}

/// Returns a command that sends [`BURST`] through one node, and fails unless every session receives every message.
fn burst(cluster: &Cluster, programs: &Programs, node: usize) -> Result<Command> {
    let profile = cluster.folder.join("burst.toml");
    file::write(&profile, BURST)?;
    let mut command = Command::new(&programs.loadgen);
    command.args(["run", "profile", "--quiet", "--warmup", "0s", "--duration", "400ms", "--drain", "60s"]);
    // A run that is void for its own delay would hide missing deliveries.
    command.args(["--lag-max", "60s"]);
    command.arg(profile).args(cluster.target(node));
    Ok(command)
}
