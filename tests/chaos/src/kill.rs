//! Kills processes with SIGKILL under load. Half of the time it kills the node that leads the most shards, a tenth of
//! the time all nodes at once, and otherwise one of the others. No acknowledged message may be lost, duplicated or
//! skipped, and service must return quickly.
//!
//! Service has returned when **every shard** has acknowledged a message that was due after the nodes had died, as
//! seen by a client. The time is measured from just before the kill to the last of these first acks. A supervisor
//! restarts a dead node after [`RESTART_AFTER`], as systemd does by default.

use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Result, anyhow};
use serde_json::json;
use throng_rig::tally::Tally;
use throng_rig::wait::{unix_ms, wait};

use super::cluster::{Cluster, NODES};
use super::end::end;
use super::load::{Load, Plan, Totals};
use super::recovery::Recovery;
use super::{Extent, Programs, Rng};

/// The default of systemd's `RestartSec`.
const RESTART_AFTER: Duration = Duration::from_millis(100);

/// The campaign fails if service does not return within this time.
const BACK_MAX: Duration = Duration::from_secs(60);

/// One run of the load generator: two minutes with 10 messages per second and shard. This shows when a shard returns
/// to within about 100 ms.
const PLAN: Plan = Plan { pairs: 1_000, messages: 76_800, rate: 640, copies: (1, 2) };

/// The number of faults of each kind and the recovery times, over all rounds.
struct Counts {
    kills: [usize; 3],
    load: Totals,
    tally: Tally,
    service: [Recovery; 3],
    all: Recovery,
}

/// `./x chaos kill`.
pub(super) fn run(options: &Extent) -> Result<Tally> {
    let programs = Programs::build()?;
    println!("chaos: {} kills, seed {}", options.count, options.seed);
    let mut cluster = Cluster::start(&programs.throng)?;
    let mut rng = Rng(options.seed);
    let mut counts = Counts {
        kills: [0; 3],
        load: Totals::default(),
        tally: Tally::default(),
        service: [Recovery::new("leader"), Recovery::new("all at once"), Recovery::new("another")],
        all: Recovery::new("service back"),
    };
    let begin = Instant::now();
    let mut outcome = Ok(());
    while counts.done() < options.count && outcome.is_ok() {
        outcome = round(&mut cluster, &programs.loadgen, options, &mut rng, &mut counts);
    }
    counts.service.iter().for_each(Recovery::print);
    counts.all.print();
    counts.tally += counts.all.check(options);
    let [leader, all, other] = counts.kills;
    let [after_leader, after_all, after_other] = counts.service.each_ref().map(Recovery::json);
    let figures = json!({
        "kills": { "leader": leader, "all": all, "other": other }, "service_back": counts.all.json(),
        "by_victim": { "leader": after_leader, "all": after_all, "other": after_other },
        "load": counts.load.json(),
    });
    end("kill", options, &programs, begin, outcome, counts.tally, figures)
}

impl Counts {
    fn done(&self) -> usize {
        self.kills.iter().sum()
    }
}

/// Runs the load generator once, with as many kills as fit into its schedule.
fn round(
    cluster: &mut Cluster,
    loadgen: &std::path::Path,
    options: &Extent,
    rng: &mut Rng,
    counts: &mut Counts,
) -> Result<()> {
    let left = (options.count - counts.done()) as u64;
    // A kill takes about two seconds, so a short campaign does not need two minutes.
    let messages = PLAN.messages.min(PLAN.rate * (10 + left * 5 / 2));
    let mut load = Load::start(loadgen, cluster, &Plan { messages, ..PLAN })?;
    let begin = Instant::now();
    let first = counts.done();
    while counts.done() < options.count && begin.elapsed() + Duration::from_secs(4) < load.schedule() {
        if !load.is_running() {
            break;
        }
        thread::sleep(rng.pause(200, 700));
        strike(cluster, &load, rng, counts)?;
    }
    let findings = load.finish()?;
    counts.tally += Tally::one(findings.is_good);
    let kills = counts.done() - first;
    println!("chaos: {kills} kills under {} messages: {}", findings.acked(), findings.summary());
    counts.load.add(&findings);
    Ok(())
}

fn strike(cluster: &mut Cluster, load: &Load, rng: &mut Rng, counts: &mut Counts) -> Result<()> {
    let leader = cluster.first_leader();
    let (kind, victims) = match rng.below(10) {
        0..5 => (0, vec![leader]),
        5 => (1, (0..NODES).collect()),
        _ => (2, vec![(leader + 1 + rng.below(NODES as u64 - 1) as usize) % NODES]),
    };
    let begin_ms = unix_ms();
    cluster.kill(&victims)?;
    load.timeline.watch(unix_ms() + 1);
    thread::sleep(RESTART_AFTER);
    for victim in &victims {
        cluster.spawn(*victim)?;
    }
    let back = wait("every shard takes writes", BACK_MAX, || load.timeline.back_ms().is_some());
    back.map_err(|reason| anyhow!("{reason:#}; silent shards {:?}", load.timeline.silent()))?;
    let took = load.timeline.back_ms().map_or(0, |back| back.saturating_sub(begin_ms));
    counts.kills[kind] += 1;
    counts.service[kind].record(took);
    counts.all.record(took);
    let healthy = cluster.wait_healthy()?;
    println!(
        "chaos: kill {:>4} of {:<12} service back after {took:>5} ms, healthy {} ms later",
        counts.done(),
        match victims.as_slice() {
            [one] if kind == 0 => format!("{} (leader)", one + 1),
            [one] => format!("{}", one + 1),
            _ => "all".into(),
        },
        healthy.as_millis()
    );
    Ok(())
}
