//! `./x night learner`: measures what clients notice while a replica of about 1 GiB is copied to another node.
//!
//! ```text
//!  fill ─► load at a fixed rate ─► a fourth node joins ─► before │ catch-up │ rest, after ─► next round: copied on
//!                                                         same length, same load
//! ```
//!
//! Each round moves one follower of every shard to the node that has no replica of it. The log no longer contains the
//! entries that it needs, so the leader sends a snapshot. Nodes and generator share the machine, so the CPU time is
//! shown for each window.

mod fill;
mod load;
mod table;
mod windows;

use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail};
use serde_json::json;
use throng_rig::options::Options;
use throng_rig::results;
use throng_rig::tally::Tally;
use throng_rig::usage::floor;

use super::Programs;
use super::cluster::{Cluster, NODES, Shape};
use load::Load;
use windows::{Moment, Window};

/// Maximum ratio of the clients' p99 during a catch-up to that before it.
const RATIO_MAX: f64 = 1.5;

/// Time after a move that belongs to no window. In this time, the old copy is deleted and compacted.
const REST: Duration = Duration::from_secs(10);

/// Time for a new connection, elections and caches.
const WARM_UP: Duration = Duration::from_secs(5);

/// The options of a run.
struct Plan {
    /// Size of the bodies that are stored before the measurement, in MiB.
    mib: u64,
    /// Messages per second during the catch-up.
    rate: u64,
    rounds: usize,
    /// Minimum length of a window without catch-up.
    control: Duration,
    shards: usize,
}

/// A catch-up between two windows without one.
struct Round {
    before: Window,
    during: Window,
    after: Window,
    moves: Vec<Move>,
    /// Size of the receiver's data on disk at that time.
    state_bytes: u64,
}

/// A replica that moved.
struct Move {
    shard: usize,
    from: usize,
    to: usize,
    seconds: f64,
}

/// `./x night learner [--mib N] [--rate N] [--rounds N] [--control SECONDS] [--shards N]`.
pub fn run(args: &[String]) -> Result<Tally> {
    let options = Options::read(args, &["--mib", "--rate", "--rounds", "--control", "--shards"])?;
    let plan = Plan {
        mib: options.get("--mib", 1024)?,
        rate: options.get("--rate", 2000)?,
        rounds: options.get("--rounds", 3)?,
        control: Duration::from_secs(options.get("--control", 60)?),
        shards: options.get("--shards", 1)?,
    };
    let programs = Programs::build()?;
    let mut floors = vec![floor(&programs.throng)?];
    let mut cluster =
        Cluster::start_with(&programs.throng, Shape { shards: plan.shards, ..Shape::default() })?;
    let filled = fill::fill(&programs.loadgen, &cluster, plan.mib)?;
    let load = Load::start(&programs.loadgen, &cluster, plan.rate)?;
    thread::sleep(WARM_UP);
    let (joining, rounds) = measure(&mut cluster, &load, &plan)?;
    let measured = load.stop()?;
    floors.push(floor(&programs.throng)?);
    let summary = table::Summary::of(&joining, &rounds, &measured);
    summary.print(&plan, &filled);
    let state: Vec<u64> = filled.iter().map(|size| size.state).collect();
    let log: Vec<u64> = filled.iter().map(|size| size.log).collect();
    results::write(
        "learner",
        json!({
            "built_from": programs.commit, "mib": plan.mib, "shards": plan.shards, "body_bytes": load::BODY,
            "messages_per_s": plan.rate, "fill_body_bytes": fill::BODY, "state_bytes_by_node": state,
            "log_bytes_by_node": log, "fdatasync_floor": floors, "joining": summary.joining,
            "rounds": summary.rounds, "p99_ratio_median": summary.ratio, "p99_ratio_max": RATIO_MAX,
            "generator": measured.report["generator"], "acked": measured.acked(), "met": summary.is_met,
        }),
    )?;
    Ok(Tally::one(summary.is_met))
}

/// Measures the window in which the fourth node joins, and the rounds.
fn measure(cluster: &mut Cluster, load: &Load, plan: &Plan) -> Result<(Window, Vec<Round>)> {
    let from = Moment::now(cluster, load)?;
    let new = cluster.join()?;
    cluster.wait_active(0, new)?;
    let joining = Window { from, until: Moment::now(cluster, load)? };
    let mut rounds = Vec::new();
    let mut length = plan.control;
    for number in 1..=plan.rounds {
        thread::sleep(REST);
        let before = rest(cluster, load, length)?;
        let (during, moves) = catch_up(cluster, load)?;
        // A control window is at least as long as the catch-up next to it. Before the first catch-up, that length is
        // unknown.
        length = length.max(during.length());
        thread::sleep(REST);
        let after = rest(cluster, load, length)?;
        let receiver = moves.last().context("nothing moved")?.to;
        let state_bytes = fill::Size::of(cluster, receiver).state;
        println!("round {number}: {} moved in {:.1} s", moves.len(), during.length().as_secs_f64());
        rounds.push(Round { before, during, after, moves, state_bytes });
    }
    Ok((joining, rounds))
}

/// Measures a window without any changes.
fn rest(cluster: &Cluster, load: &Load, length: Duration) -> Result<Window> {
    let from = Moment::now(cluster, load)?;
    thread::sleep(length);
    Ok(Window { from, until: Moment::now(cluster, load)? })
}

/// Moves a follower of every shard to the node that has no replica of it, one after the other.
fn catch_up(cluster: &Cluster, load: &Load) -> Result<(Window, Vec<Move>)> {
    let from = Moment::now(cluster, load)?;
    let mut moves = Vec::new();
    for (shard, (leader, _)) in cluster.leaders().into_iter().enumerate() {
        let leader =
            (leader as usize).checked_sub(1).with_context(|| format!("shard {shard} has no leader"))?;
        let router =
            cluster.router(leader).with_context(|| format!("node {} does not answer", leader + 1))?;
        let members = &router.shard_members[shard];
        let has = |node: &usize| members.contains(&(*node as u64 + 1));
        let giver = cluster.running().find(|node| has(node) && *node != leader);
        let taker = cluster.running().find(|node| !has(node));
        let (Some(from), Some(to)) = (giver, taker) else {
            bail!("shard {shard} has the members {members:?}: there is nothing to move");
        };
        let begin = Instant::now();
        let words = [shard.to_string(), (from + 1).to_string(), (to + 1).to_string()];
        cluster.operate(leader, &["move", "--no-settle", &words[0], &words[1], &words[2]])?;
        moves.push(Move { shard, from, to, seconds: begin.elapsed().as_secs_f64() });
    }
    Ok((Window { from, until: Moment::now(cluster, load)? }, moves))
}

const _: () = assert!(NODES == 3, "a fourth node is the only one without a replica");
