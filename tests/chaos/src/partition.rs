//! Tests all 64 patterns of directed cuts between three real nodes: each of the six links is either cut or not.
//! Nothing may be lost, duplicated or skipped. If any node has two-way links to a majority, every shard must soon
//! accept writes again. As in `kill`, the time is measured from just before the cut until every shard has
//! acknowledged a message that was due after it. A node that rejoins must not cause an election.
//!
//! An election counts as caused by rejoining if a shard that accepted writes has a higher term within [`REJOIN`] of
//! the end of the cuts. One exception is a single handover to the shard's preferred node. That is balancing between
//! nodes that were never separated; nodes that were cut off must first be stable for two seconds, which is longer
//! than [`REJOIN`].

use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Result, anyhow, ensure};
use serde_json::json;
use throng_rig::results;
use throng_rig::tally::Tally;
use throng_rig::wait::{unix_ms, wait};

use super::cluster::{Cluster, GROUPS, NODES, SHARDS};
use super::load::{Load, Plan, Totals};
use super::recovery::Recovery;
use super::{Extent, Programs, Rng};
use crate::cluster::space::{self, LINKS, Spaces};

/// Minimum duration of a pattern.
const HOLD: Duration = Duration::from_secs(4);

/// If service does not return within this time, it counts as lost for this pattern.
const BACK_MAX: Duration = Duration::from_secs(15);

/// After the cuts end, the campaign fails if service does not return within this time.
const HEAL_MAX: Duration = Duration::from_secs(60);

/// Balancing hands no shards to a node that was cut off less than two seconds ago.
const REJOIN: Duration = Duration::from_millis(1_800);

/// Time limit for all shards to return to their preferred leaders: two seconds of waiting, then four per second and
/// node.
const HOME_MAX: Duration = Duration::from_secs(60);

/// Number of patterns per run of the load generator.
const ROUND: usize = 16;

struct Counts {
    service: Recovery,
    healed: Recovery,
    never_back: Vec<u8>,
    rejoin_elections: usize,
    patterns: usize,
    load: Totals,
    tally: Tally,
}

/// `./x chaos partition`.
pub(super) fn run(options: &Extent) -> Result<Tally> {
    if let Some(outcome) = space::enter("partition", options) {
        return outcome;
    }
    let programs = Programs::build()?;
    let patterns = draw(options);
    println!("chaos: {} patterns, seed {}", patterns.len(), options.seed);
    let spaces = Spaces::make()?;
    let mut cluster = Cluster::start_in(&programs.throng, &spaces)?;
    let mut counts = Counts {
        service: Recovery::new("writes again under a pattern with a majority"),
        healed: Recovery::new("writes again after healing (no bar)"),
        never_back: Vec::new(),
        rejoin_elections: 0,
        patterns: 0,
        load: Totals::default(),
        tally: Tally::default(),
    };
    let begin = Instant::now();
    let mut outcome = Ok(());
    for part in patterns.chunks(ROUND) {
        if outcome.is_ok() {
            outcome = round(&mut cluster, &spaces, &programs.loadgen, part, &mut counts);
        }
    }
    counts.service.print();
    counts.healed.print();
    println!("chaos: {} elections after rejoining", counts.rejoin_elections);
    // A short run may contain no pattern with a majority.
    if patterns.iter().any(|pattern| has_majority(*pattern)) {
        counts.tally += counts.service.check(options);
    }
    counts.tally += Tally::one(counts.rejoin_elections == 0);
    counts.tally += Tally::one(counts.never_back.is_empty());
    if let Err(reason) = &outcome {
        println!("chaos: {reason:#}");
        counts.tally += Tally::FAIL;
    }
    if options.keeps {
        results::write(
            "partition",
            json!({
                "seed": options.seed, "built_from": programs.commit, "patterns": counts.patterns, "seconds": begin.elapsed().as_secs(),
                "writes_again": counts.service.json(), "after_healing": counts.healed.json(),
                "never_back": counts.never_back, "elections_after_rejoining": counts.rejoin_elections,
                "load": counts.load.json(), "ended_early": outcome.err().map(|reason| format!("{reason:#}")),
            }),
        )?;
    }
    Ok(counts.tally)
}

/// Selects `options.count` different patterns, in an order that depends on the seed.
fn draw(options: &Extent) -> Vec<u8> {
    let mut rng = Rng(options.seed);
    let mut all: Vec<u8> = (0..64).collect();
    for at in (1..all.len()).rev() {
        all.swap(at, rng.below(at as u64 + 1) as usize);
    }
    all.truncate(options.count.min(64));
    all
}

/// Whether any node has two-way links to a majority, including itself.
fn has_majority(pattern: u8) -> bool {
    let is_cut = |link: (usize, usize)| {
        LINKS.iter().position(|known| *known == link).is_some_and(|bit| pattern & (1 << bit) != 0)
    };
    (0..NODES).any(|a| {
        let both_ways = (0..NODES).filter(|b| a == *b || !(is_cut((a, *b)) || is_cut((*b, a)))).count();
        both_ways > NODES / 2
    })
}

/// Formats a pattern, such as `1>2 3>1`.
fn name(pattern: u8) -> String {
    let cut = LINKS.iter().enumerate().filter(|(bit, _)| pattern & (1 << bit) != 0);
    let names: Vec<_> = cut.map(|(_, (from, to))| format!("{}>{}", from + 1, to + 1)).collect();
    if names.is_empty() { "none".into() } else { names.join(" ") }
}

fn round(
    cluster: &mut Cluster,
    spaces: &Spaces,
    loadgen: &std::path::Path,
    patterns: &[u8],
    counts: &mut Counts,
) -> Result<()> {
    let messages = 640 * (20 * patterns.len() as u64 + 20);
    let mut load =
        Load::start(loadgen, cluster, &Plan { pairs: 1_000, messages, rate: 640, copies: (1, 2) })?;
    for pattern in patterns {
        // Otherwise, handovers to preferred leaders would be attributed to the pattern.
        wait("leaderships at home", HOME_MAX, || is_home(&cluster.leaders()))?;
        thread::sleep(Duration::from_millis(500));
        ensure!(load.is_running(), "the load ended before the patterns did");
        one(cluster, spaces, &load, *pattern, counts)?;
    }
    let findings = load.finish()?;
    counts.tally += Tally::one(findings.is_good);
    counts.load.add(&findings);
    Ok(())
}

fn one(cluster: &mut Cluster, spaces: &Spaces, load: &Load, pattern: u8, counts: &mut Counts) -> Result<()> {
    let intact = cluster.leaders();
    let begin_ms = unix_ms();
    spaces.cut(pattern)?;
    load.timeline.watch(unix_ms() + 1);
    let must = has_majority(pattern);
    let begin = Instant::now();
    let mut took = None;
    if must {
        match wait("writes", BACK_MAX, || load.timeline.back_ms().is_some()) {
            Ok(_) => took = load.timeline.back_ms().map(|back| back.saturating_sub(begin_ms)),
            Err(_) => {
                println!("chaos: no writes at shards {:?} under {}", load.timeline.silent(), name(pattern));
                counts.never_back.push(pattern);
            }
        }
    }
    if let Some(took) = took {
        counts.service.record(took);
    }
    let by_shard = load.timeline.by_shard(begin_ms);
    thread::sleep(HOLD.saturating_sub(begin.elapsed()));
    let before = cluster.leaders();
    let heal_ms = unix_ms();
    spaces.cut(0)?;
    load.timeline.watch(unix_ms() + 1);
    let healed = Instant::now();
    let back = wait("writes after healing", HEAL_MAX, || load.timeline.back_ms().is_some());
    back.map_err(|reason| {
        anyhow!("{reason:#}; pattern {}, shards {:?}", name(pattern), load.timeline.silent())
    })?;
    let healed_ms = load.timeline.back_ms().map_or(0, |back| back.saturating_sub(heal_ms));
    counts.healed.record(healed_ms);
    thread::sleep(REJOIN.saturating_sub(healed.elapsed()));
    let after = cluster.leaders();
    let elections = if took.is_some() { elections_between(&before, &after) } else { 0 };
    counts.rejoin_elections += elections;
    let moved = elections_between(&intact, &before);
    let at = |part: usize| by_shard.get(by_shard.len() * part / 10).copied().unwrap_or(0);
    println!(
        "chaos: pattern {pattern:>2} cut {:<24} {} (half of the shards {}, 80 % {}; {moved} elections), healed after {healed_ms} ms, {elections} elections by rejoining",
        name(pattern),
        match (must, took) {
            (true, Some(took)) => format!("writes again after {took} ms"),
            (true, None) => "NO WRITES".into(),
            (false, _) => "no majority".into(),
        },
        at(5),
        at(8),
    );
    counts.patterns += 1;
    cluster.wait_healthy().map(drop)
}

/// The nodes take the Raft groups in turn.
fn preferred_leader(shard: usize) -> u64 {
    (shard * GROUPS / SHARDS % NODES) as u64 + 1
}

/// Whether every shard is led by its preferred node.
fn is_home(leaders: &[(u64, u64)]) -> bool {
    leaders.iter().enumerate().all(|(shard, (leader, _))| *leader == preferred_leader(shard))
}

/// Number of shards with a new election, not counting a single handover to the preferred node.
fn elections_between(before: &[(u64, u64)], after: &[(u64, u64)]) -> usize {
    let rose = |shard: usize| {
        let (old, old_term) = before[shard];
        let (new, new_term) = after[shard];
        let is_balance = new_term == old_term + 1 && new != old && new == preferred_leader(shard);
        new_term > old_term && !is_balance
    };
    (0..before.len()).filter(|shard| rose(*shard)).count()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn patterns_are_all_different_and_the_seed_orders_them() {
        let options = |count, seed| Extent { count, seed, keeps: false };
        let mut all = draw(&options(64, 3));
        assert_ne!(all, draw(&options(64, 4)));
        all.sort_unstable();
        assert_eq!(all, (0..64).collect::<Vec<u8>>());
        assert_eq!(draw(&options(16, 3)).len(), 16);
    }

    #[test]
    fn a_majority_needs_one_connected_pair() {
        assert!(has_majority(0) && !has_majority(63));
        // One direction of each pair is cut, so there are no two-way links.
        let bit = |link: (usize, usize)| 1 << LINKS.iter().position(|known| *known == link).expect("a link");
        let ring = bit((0, 1)) | bit((1, 2)) | bit((2, 0));
        assert!(!has_majority(ring) && has_majority(ring & !bit((0, 1))));
        assert_eq!((name(bit((2, 0))).as_str(), name(0).as_str()), ("3>1", "none"));
        assert_eq!((0..64).filter(|pattern| has_majority(*pattern)).count(), 64 - 27);
    }

    #[test]
    fn a_new_term_is_an_election_unless_it_is_a_transfer_to_the_preferred_node() {
        let before = [(2, 5), (2, 5), (2, 5), (2, 5)];
        let after = [(1, 6), (2, 6), (3, 7), (2, 5)];
        assert_eq!(elections_between(&before, &after), 2);
    }
}
