//! Splits the Raft groups of a new cluster under load, in steps, until each shard has its own. In every second round, a
//! node is killed during each step. Nothing may be lost, duplicated or skipped.

use std::thread;
use std::time::{Duration, Instant};

use anyhow::Result;
use serde_json::{Value, json};
use throng_rig::generator::number;
use throng_rig::tally::Tally;
use throng_rig::wait::{unix_ms, wait};

use super::cluster::{Cluster, GROUPS, HEALTHY_MAX, NODES, SHARDS};
use super::end::end;
use super::load::{Load, Plan};
use super::{Extent, Programs, Rng};

/// Ten messages a second for each shard, for as long as the round takes.
const PLAN: Plan = Plan { pairs: 1_000, messages: 76_800, rate: 640, copies: (1, 2) };

/// How long a shard may take no writes. Only the long form checks it, because that needs an idle machine.
const PAUSE_MAX_MS: f64 = 1_000.0;

/// `./x chaos split`.
pub(super) fn run(options: &Extent) -> Result<Tally> {
    let programs = Programs::build()?;
    println!("chaos: {} clusters split, seed {}", options.count, options.seed);
    let mut rng = Rng(options.seed);
    let mut tally = Tally::default();
    let mut rounds = Vec::new();
    let begin = Instant::now();
    let outcome = (0..options.count).try_for_each(|count| {
        let (is_good, figures) = round(&programs, &mut rng, count % 2 == 1)?;
        tally += Tally::one(is_good && (!options.keeps || number(&figures, "/pause_ms")? <= PAUSE_MAX_MS));
        rounds.push(figures);
        Ok(())
    });
    end("split", options, &programs, begin, outcome, tally, json!({ "rounds": rounds }))
}

fn round(programs: &Programs, rng: &mut Rng, kills: bool) -> Result<(bool, Value)> {
    let mut cluster = Cluster::start(&programs.throng)?;
    let load = Load::start(&programs.loadgen, &cluster, &PLAN)?;
    let mut pause_ms = 0;
    for groups in [2 * GROUPS, 4 * GROUPS, SHARDS] {
        cluster.post(0, "/cluster", &json!({ "split": { "groups": groups } }).to_string())?;
        // Leaders propose the split 20 ms after the command.
        thread::sleep(rng.pause(20, 60));
        let victim = rng.below(NODES as u64) as usize;
        let begin_ms = unix_ms();
        if kills {
            cluster.kill(&[victim])?;
            cluster.spawn(victim)?;
        }
        load.timeline.watch(unix_ms() + 1);
        wait("every shard takes writes", HEALTHY_MAX, || load.timeline.back_ms().is_some())?;
        pause_ms = pause_ms.max(load.timeline.back_ms().map_or(0, |back| back.saturating_sub(begin_ms)));
        cluster.wait_healthy()?;
        cluster.operate(0, &["split", "--no-settle", &groups.to_string()])?;
        thread::sleep(Duration::from_secs(2));
    }
    let findings = load.finish()?;
    let is_split = (0..NODES).all(|node| cluster.router(node).is_some_and(|view| view.raft_groups == SHARDS));
    // This includes the time that the clients of a killed node need to find another one.
    let ack = &findings.report["phases"][0]["ack"]["corrected"];
    println!(
        "chaos: split {is_split}, kills {kills}, pause {pause_ms} ms, slowest ack {} ms; {}",
        ack["max_ms"],
        findings.summary()
    );
    Ok((
        findings.is_good && is_split,
        findings.with(json!({ "kills": kills, "pause_ms": pause_ms, "ack": ack })),
    ))
}
