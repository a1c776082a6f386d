//! Sends every message two to five times while shards change their leaders. Exactly one copy may be stored, and every
//! copy must be answered with the number of the first one.
//!
//! Leadership changes in several ways: it is handed over (`POST /transfer`, most of the time, because it is fast), or
//! the node is killed (SIGKILL), stopped (SIGTERM, which hands over), frozen for longer than an election takes
//! (SIGSTOP, so that it resumes as an outdated leader), or cut off from the other nodes but not from clients
//! (partition).

use std::collections::BTreeMap;
use std::thread;
use std::time::{Duration, Instant};

use anyhow::Result;
use serde_json::json;
use throng_rig::tally::Tally;
use throng_rig::wait::wait;

use super::cluster::{Cluster, NODES, SHARDS};
use super::end::end;
use super::load::{Load, Plan};
use super::{Extent, Programs, Rng};
use crate::cluster::space::{self, LINKS, Spaces};

/// Number of messages per leader change: 100,000 for 500 changes.
const MESSAGES_PER_CHANGE: u64 = 200;

/// Number of leader changes in one run of the load generator.
const CHANGES_PER_ROUND: usize = 50;

/// Messages per second. A change and its consequences take a little more than a second, and the schedule must last
/// that long.
const RATE: u64 = 150;

/// How long a leader is frozen: longer than any election.
const FREEZE: Duration = Duration::from_millis(2_500);

/// Time limit for another node to take over.
const MOVED_MAX: Duration = Duration::from_secs(30);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Way {
    Transfer,
    Kill,
    Term,
    Stop,
    Partition,
}

use Way::{Kill, Partition, Stop, Term, Transfer};

/// The ways to choose from. Six of ten are transfers.
const DRAWN: [Way; 10] =
    [Transfer, Kill, Transfer, Term, Transfer, Stop, Transfer, Partition, Transfer, Transfer];

/// Time limit for a handover. If it takes longer, the leader keeps the shard.
const TRANSFER_MAX: Duration = Duration::from_secs(5);

#[derive(Default)]
struct Counts {
    /// Number of times that at least one shard changed its leader, by way.
    changes: BTreeMap<&'static str, usize>,
    /// Total number of leader changes, counting each shard.
    shards: usize,
    rounds: Vec<serde_json::Value>,
    tally: Tally,
}

/// `./x chaos dup`.
pub(super) fn run(options: &Extent) -> Result<Tally> {
    if let Some(outcome) = space::enter("dup", options) {
        return outcome;
    }
    let programs = Programs::build()?;
    println!("chaos: {} leader changes, seed {}", options.count, options.seed);
    let spaces = Spaces::make()?;
    let mut cluster = Cluster::start_in(&programs.throng, &spaces)?;
    let mut rng = Rng(options.seed);
    let mut counts = Counts::default();
    let begin = Instant::now();
    let mut outcome = Ok(());
    while counts.done() < options.count && outcome.is_ok() {
        outcome = round(&mut cluster, &spaces, &programs.loadgen, options, &mut rng, &mut counts);
    }
    let ways = &counts.changes;
    println!("chaos: {} leader changes ({ways:?}), {} shards' leaders moved", counts.done(), counts.shards);
    let sum = |field: &str| -> u64 {
        counts.rounds.iter().filter_map(|round| round["checks"][field].as_u64()).sum()
    };
    let acked: u64 = counts.rounds.iter().filter_map(|round| round["acked"].as_u64()).sum();
    let figures = json!({
        "leader_changes": counts.done(), "shards_moved": counts.shards, "by_way": ways, "messages": acked,
        "copies": sum("copies"), "copies_answered": sum("copies_answered"),
        "copies_given_up": sum("copies_given_up"), "stored_twice": sum("stored_twice"),
        "other_number": sum("ack_mismatches"), "lost": sum("lost"), "rounds": counts.rounds,
    });
    end("dup", options, &programs, begin, outcome, counts.tally, figures)
}

impl Counts {
    fn done(&self) -> usize {
        self.changes.values().sum()
    }
}

fn round(
    cluster: &mut Cluster,
    spaces: &Spaces,
    loadgen: &std::path::Path,
    options: &Extent,
    rng: &mut Rng,
    counts: &mut Counts,
) -> Result<()> {
    let changes = (options.count - counts.done()).min(CHANGES_PER_ROUND);
    let messages = changes as u64 * MESSAGES_PER_CHANGE;
    let mut load =
        Load::start(loadgen, cluster, &Plan { pairs: 1_000, messages, rate: RATE, copies: (2, 5) })?;
    let first = counts.done();
    for _ in 0..changes {
        thread::sleep(rng.pause(100, 500));
        if !load.is_running() {
            break;
        }
        change(cluster, spaces, rng, counts)?;
    }
    let findings = load.finish()?;
    let checks = &findings.report["checks"];
    // Waived answers do not count: the target is that every copy is answered.
    let is_complete = checks["copies_given_up"].as_u64() == Some(0);
    counts.tally += Tally::one(findings.is_good && is_complete);
    println!(
        "chaos: {} leader changes, {} messages, {} copies, {} answers to copies, {} given up: {}",
        counts.done() - first,
        findings.acked(),
        checks["copies"],
        checks["copies_answered"],
        checks["copies_given_up"],
        if findings.is_good && is_complete { "one of each, under the first number" } else { "VIOLATED" }
    );
    counts.rounds.push(findings.with(json!({ "changes": counts.done() - first })));
    Ok(())
}

/// Takes all shards from the node that leads the most, and then restores that node.
fn change(cluster: &mut Cluster, spaces: &Spaces, rng: &mut Rng, counts: &mut Counts) -> Result<()> {
    let before = cluster.leaders();
    let leader = cluster.first_leader();
    let way = DRAWN[rng.below(DRAWN.len() as u64) as usize];
    let number = leader as u64 + 1;
    let begin = Instant::now();
    let left = |cluster: &Cluster| led_by(cluster, |node| node == leader);
    match way {
        Transfer => {
            let orders = orders(&before, number);
            cluster.post(leader, "/transfer", &orders)?;
            // Some may stay: a handover is cancelled after a second if the new leader is behind.
            let _ = wait("it leads nothing", TRANSFER_MAX, || left(cluster) == 0);
        }
        Kill => cluster.kill(&[leader])?,
        Term => drop(cluster.stop(leader)?),
        Stop => cluster.signal(leader, "STOP")?,
        Partition => spaces.cut(links_of(leader))?,
    }
    if way != Transfer {
        wait("the others lead every shard", MOVED_MAX, || led_by(cluster, |node| node != leader) == SHARDS)?;
    }
    let moved_after = begin.elapsed();
    let after = cluster.leaders();
    match way {
        Transfer => {}
        Kill | Term => cluster.spawn(leader)?,
        Stop => {
            thread::sleep(FREEZE.saturating_sub(begin.elapsed()));
            cluster.signal(leader, "CONT")?;
        }
        Partition => spaces.cut(0)?,
    }
    let moved =
        before.iter().zip(&after).filter(|(old, new)| old.0 == number && new.0 != number && new.0 != 0);
    let moved = moved.count();
    *counts.changes.entry(name(way)).or_default() += usize::from(moved > 0);
    counts.shards += moved;
    cluster.wait_healthy()?;
    println!(
        "chaos: change {:>3} by {} of node {number}: {moved} shards moved within {} ms, healthy after {} ms",
        counts.done(),
        name(way),
        moved_after.as_millis(),
        begin.elapsed().as_millis()
    );
    Ok(())
}

fn name(way: Way) -> &'static str {
    match way {
        Transfer => "transfer",
        Kill => "SIGKILL",
        Term => "SIGTERM",
        Stop => "SIGSTOP",
        Partition => "partition",
    }
}

/// Number of shards that the counted nodes serve as leaders.
fn led_by(cluster: &Cluster, counts: impl Fn(usize) -> bool) -> usize {
    (0..NODES).filter(|node| counts(*node)).filter_map(|node| Some(cluster.router(node)?.serving)).sum()
}

/// Creates commands that hand all shards led by a node to the other nodes in turn.
fn orders(leaders: &[(u64, u64)], from: u64) -> String {
    let others = (1..=NODES as u64).filter(|node| *node != from).cycle();
    let led = leaders.iter().enumerate().filter(|(_, (leader, _))| *leader == from);
    led.zip(others).map(|((shard, _), to)| format!("{shard} {to}\n")).collect()
}

/// All links from and to a node, as a pattern of cuts.
fn links_of(node: usize) -> u8 {
    let of = LINKS.iter().enumerate().filter(|(_, (from, to))| *from == node || *to == node);
    of.map(|(bit, _)| 1 << bit).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_node_is_cut_off_in_both_directions_and_transfers_all_shards() {
        assert_eq!([links_of(0), links_of(1), links_of(2)], [0b01_0111, 0b10_1101, 0b11_1010]);
        assert_eq!(orders(&[(1, 5), (2, 5), (1, 5), (1, 6)], 1), "0 2\n2 3\n3 2\n");
    }
}
