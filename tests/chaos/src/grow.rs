//! Replaces all nodes of a cluster one by one under load. In each cycle, a node joins and takes over shards, and
//! another one leaves cleanly or is killed and replaced. After a few cycles, none of the original nodes is left.
//! Nothing may be lost, duplicated or skipped, and in the end every shard must have its replicas on the nodes that
//! the shard map specifies.

use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context, Result};
use serde_json::json;
use throng_rig::tally::Tally;

use super::cluster::{Cluster, SHARDS};
use super::end::end;
use super::load::{Load, Plan};
use super::{Extent, Programs, Rng};

/// The load of one cycle: 40 s, or as long as the cycle takes.
const PLAN: Plan = Plan { pairs: 1_000, messages: 12_000, rate: 300, copies: (1, 2) };

/// `./x chaos grow`.
pub(super) fn run(options: &Extent) -> Result<Tally> {
    let programs = Programs::build()?;
    println!("chaos: {} nodes exchanged, seed {}", options.count, options.seed);
    let mut cluster = Cluster::start(&programs.throng)?;
    let mut rng = Rng(options.seed);
    let mut tally = Tally::default();
    let mut cycles = Vec::new();
    let begin = Instant::now();
    let mut outcome = Ok(());
    while cycles.len() < options.count && outcome.is_ok() {
        outcome = cycle(&mut cluster, &programs, &mut rng, &mut cycles).map(|good| tally += Tally::one(good));
    }
    let figures = json!({ "cycles": cycles });
    end("grow", options, &programs, begin, outcome, tally, figures)
}

fn cycle(
    cluster: &mut Cluster,
    programs: &Programs,
    rng: &mut Rng,
    cycles: &mut Vec<serde_json::Value>,
) -> Result<bool> {
    let load = Load::start(&programs.loadgen, cluster, &PLAN)?;
    let begin = Instant::now();
    let living: Vec<usize> = cluster.running().collect();
    let leaver = living[rng.below(living.len() as u64) as usize];
    let asked = living.into_iter().find(|node| *node != leaver).context("no other node is left")?;
    let is_killed = rng.below(2) == 0;
    if is_killed {
        cluster.kill(&[leaver])?;
    }
    let new = cluster.join()?;
    cluster.wait_active(asked, new)?;
    let joined = begin.elapsed();
    // A node that leaves cleanly hands over its shards while it still runs. A dead node cannot.
    cluster.operate(asked, &["leave", "--no-settle", &(leaver + 1).to_string()])?;
    let moved = begin.elapsed();
    if !is_killed {
        cluster.stop(leaver)?;
    }
    cluster.nodes[leaver].is_gone = true;
    cluster.operate(asked, &["balance", "--no-settle"])?;
    thread::sleep(Duration::from_millis(500));
    let findings = load.finish()?;
    cluster.wait_healthy()?;
    throng_rig::http::settle(cluster.nodes[asked].ops.parse()?)?; // removed replicas count until they are dropped
    let replicas: usize = cluster.running().filter_map(|node| Some(cluster.router(node)?.replicas)).sum();
    let is_complete = replicas == 3 * SHARDS;
    println!(
        "chaos: node {} {}, node {} in its place: takes shards after {:.1} s, all moved after {:.1} s, {replicas} replicas; {}",
        leaver + 1,
        if is_killed { "killed" } else { "left" },
        new + 1,
        joined.as_secs_f64(),
        moved.as_secs_f64(),
        findings.summary()
    );
    cycles.push(findings.with(json!({
        "left": leaver + 1, "killed": is_killed, "joined": new + 1,
        "active_ms": joined.as_millis() as u64, "moved_ms": moved.as_millis() as u64, "replicas": replicas,
    })));
    Ok(findings.is_good && is_complete)
}
