//! Restarts all nodes one by one under load. Each returns with a different IP address, as pods and restored machines
//! do. The other nodes keep the addresses from their own start, which are out of date after the first restart.
//!
//! Service has returned when every shard has acknowledged a message that was due after the node had exited, as seen
//! by a client. The time is measured from the exit of the process.

use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Result, anyhow};
use serde_json::json;
use throng_rig::tally::Tally;
use throng_rig::wait::{unix_ms, wait};

use super::cluster::{Cluster, NODES};
use super::end::end;
use super::load::{Load, Plan};
use super::recovery::Recovery;
use super::{Extent, Programs};

/// Target for the time until every shard accepts writes after a restart. It only applies to the long form, because a
/// short run next to other work on the machine is not a measurement.
const BACK_BAR_MS: u64 = 5_000;

/// The campaign fails if service does not return within this time.
const BACK_MAX: Duration = Duration::from_secs(60);

/// The load of a round, in which every node restarts once: 10 messages per second and shard, for as long as it takes.
const PLAN: Plan = Plan { pairs: 1_000, messages: 76_800, rate: 640, copies: (1, 2) };

/// `./x chaos roll`: runs `--count` rounds.
pub(super) fn run(options: &Extent) -> Result<Tally> {
    let programs = Programs::build()?;
    println!("chaos: {} rolling restarts with new addresses", options.count);
    let mut cluster = Cluster::start(&programs.throng)?;
    // The development certificate only contains 127.0.0.1, so QUIC clients could not follow a node to another
    // address.
    cluster.nodes.iter_mut().for_each(|node| node.has_quic = false);
    let mut tally = Tally::default();
    let mut rounds = Vec::new();
    let mut back = Recovery::new("service back");
    let begin = Instant::now();
    let mut outcome = Ok(());
    while rounds.len() < options.count && outcome.is_ok() {
        outcome = round(options, &mut cluster, &programs, &mut rounds, &mut back)
            .map(|good| tally += Tally::one(good));
    }
    back.print();
    end(
        "roll",
        options,
        &programs,
        begin,
        outcome,
        tally,
        json!({ "service_back": back.json(), "rounds": rounds }),
    )
}

fn round(
    options: &Extent,
    cluster: &mut Cluster,
    programs: &Programs,
    rounds: &mut Vec<serde_json::Value>,
    back: &mut Recovery,
) -> Result<bool> {
    let ip = |node: usize| format!("127.0.{}.{}", 1 + rounds.len() % 250, node + 1);
    // Clients know all old and new addresses of the round, like a load balancer.
    let moved: Vec<_> =
        (0..NODES).map(|node| format!("ws://{}", cluster.client_at(node, &ip(node)))).collect();
    let words: Vec<&str> = moved.iter().flat_map(|target| ["--target", target]).collect();
    let load = Load::start_with(&programs.loadgen, cluster, &PLAN, &words)?;
    let mut took = Vec::new();
    for node in 0..NODES {
        cluster.stop(node)?;
        let ended_ms = unix_ms();
        load.timeline.watch(ended_ms + 1);
        cluster.move_to(node, &ip(node));
        cluster.spawn(node)?;
        wait("every shard takes writes", BACK_MAX, || load.timeline.back_ms().is_some()).map_err(
            |reason| anyhow!("node {}: {reason:#}; silent shards {:?}", node + 1, load.timeline.silent()),
        )?;
        let ms = load.timeline.back_ms().map_or(0, |back| back.saturating_sub(ended_ms));
        let healthy = cluster.wait_healthy()?;
        println!(
            "chaos: node {} is at {} now: service back after {ms} ms, healthy {} ms later",
            node + 1,
            ip(node),
            healthy.as_millis()
        );
        back.record(ms);
        took.push(ms);
        thread::sleep(Duration::from_millis(200));
    }
    let findings = load.finish()?;
    println!("chaos: {} messages: {}", findings.acked(), findings.summary());
    rounds.push(findings.with(json!({ "service_back_ms": took })));
    Ok(findings.is_good && (!options.keeps || took.iter().all(|ms| *ms <= BACK_BAR_MS)))
}
