//! Fills disks under load: that of the node that leads the most shards, that of another node, or all of them.
//!
//! These are the criteria. Writes are refused (with BUSY or a broken connection) within a second after the disk is
//! full. As long as a majority has space, every shard accepts writes again within 5 s. Reads always continue. After
//! space is freed, every shard accepts writes within 30 s, with no intervention except a supervisor that restarts
//! nodes. Nothing is lost.

use std::process::Command;
use std::thread;
use std::time::{Duration, Instant};

use anyhow::Result;
use serde_json::json;
use throng_rig::tally::Tally;
use throng_rig::wait::{unix_ms, wait};

use super::cluster::{Cluster, NODES};
use super::disks::Disks;
use super::end::end;
use super::load::{END_MAX, Findings, Load, Plan, Totals, write_history};
use super::recovery::Recovery;
use super::{Extent, Programs, Rng};
use crate::cluster::space;

/// The duration and the load of a cycle.
#[derive(Clone, Copy)]
struct Form {
    /// How long a disk stays full.
    full: Duration,
    /// The length of the load.
    seconds: u64,
    /// Messages per second.
    rate: u64,
    /// The size of a message in bytes.
    body: &'static str,
}

const LONG: Form = Form { full: Duration::from_secs(12), seconds: 40, rate: 640, body: "4096" };

/// CI runs this form with debug programs. On two slow cores they carry only half of the long form's load, and a leader
/// cannot hand over to followers that keep falling behind.
const SHORT: Form = Form { full: Duration::from_secs(8), seconds: 24, rate: 320, body: "1024" };

/// Time limit for refusing writes after the disk of a node is full.
const REFUSED_MAX: Duration = Duration::from_secs(1);

/// Time limit for service to return while a majority has space, and after space was freed.
const TAKEOVER_MAX_MS: u64 = 5_000;
const BACK_MAX_MS: u64 = 30_000;

/// Number of pairs whose history is read while disks are full.
const PAIRS: &str = "64";
const RUN_ID: &str = "disk";

/// Number of cycles per cluster. Each adds more than 100 MiB to the state of a node, and nothing is deleted.
const ROUND: usize = 6;

const KINDS: [&str; 3] = ["leader", "another", "all"];

struct Run {
    /// Determines which disk is filled first.
    seed: u64,
    form: Form,
    loadgen: std::path::PathBuf,
    rng: Rng,
    cycles: usize,
    refused: Recovery,
    takeover: Recovery,
    back: Recovery,
    /// The criteria that were not met, each with its cycle.
    failures: Vec<String>,
    load: Totals,
    tally: Tally,
}

/// What clients saw while disks were full.
struct WhileFull {
    /// How long it took until every node with a full disk refused writes.
    refused: Result<Duration>,
    /// When every shard accepted writes again, in milliseconds after the disks began to fill.
    writes_ms: Option<u64>,
    writes_ok: bool,
    /// Number of writes that were acknowledged.
    acks: u64,
    reads_ms: u64,
    reads_ok: bool,
    /// Exit status of each node that ended.
    ended: Vec<String>,
}

/// What clients saw after space was freed.
struct Freed {
    /// When every shard accepted writes again, in milliseconds after space was freed.
    back_ms: Option<u64>,
    /// Exit status of each node that ended after the cluster was healthy.
    ended: Vec<String>,
}

/// `./x chaos disk`.
pub(super) fn run(options: &Extent) -> Result<Tally> {
    if let Some(outcome) = space::enter("disk", options) {
        return outcome;
    }
    let programs = Programs::build()?;
    println!("chaos: {} cycles, seed {}", options.count, options.seed);
    let begin = Instant::now();
    let mut run = Run {
        seed: options.seed,
        form: if options.keeps { LONG } else { SHORT },
        loadgen: programs.loadgen.clone(),
        rng: Rng(options.seed),
        cycles: 0,
        refused: Recovery::new("writes refused after a disk was full"),
        takeover: Recovery::new("writes at every shard while one disk was full"),
        back: Recovery::new("writes at every shard after space was freed"),
        failures: Vec::new(),
        load: Totals::default(),
        tally: Tally::default(),
    };
    let mut outcome = Ok(());
    while run.cycles < options.count && outcome.is_ok() {
        outcome = run.round(&programs, options.count);
    }
    for times in [&run.refused, &run.takeover, &run.back] {
        times.print();
    }
    let figures = json!({
        "cycles": run.cycles, "refused": run.refused.json(), "writes_while_one_is_full": run.takeover.json(),
        "back": run.back.json(), "failures": run.failures, "load": run.load.json(),
    });
    end("disk", options, &programs, begin, outcome, run.tally, figures)
}

impl Run {
    /// Runs some cycles with a new cluster that starts with empty disks.
    fn round(&mut self, programs: &Programs, count: usize) -> Result<()> {
        let mut cluster = Cluster::lay_out(&programs.throng, None)?;
        let disks = Disks::make(&mut cluster)?;
        cluster.launch()?;
        self.write_history(&cluster)?;
        for _ in 0..ROUND.min(count - self.cycles) {
            self.cycle(&mut cluster, &disks)?;
        }
        Ok(())
    }

    fn write_history(&self, cluster: &Cluster) -> Result<()> {
        write_history(&self.loadgen, cluster, PAIRS, RUN_ID, &["--messages", "2000", "--rate", "500"])
    }

    /// Fills disks under load, frees them, and checks what clients saw.
    fn cycle(&mut self, cluster: &mut Cluster, disks: &Disks) -> Result<()> {
        let kind = (self.cycles + self.seed as usize) % KINDS.len();
        let Form { seconds, rate, body, .. } = self.form;
        let plan = Plan { pairs: 1_000, messages: rate * seconds, rate, copies: (1, 2) };
        // On a busy machine, debug builds need more than a minute for the messages that have piled up.
        let words = ["--body", body, "--drain", "180s"];
        let mut load = Load::start_with(&self.loadgen, cluster, &plan, &words)?;
        thread::sleep(Duration::from_secs(1));
        let victims = self.choose(kind, cluster.first_leader());
        let full = self.fill(cluster, disks, &load, &victims)?;
        let freed = free(cluster, disks, &mut load, &victims)?;
        let findings = load.finish()?;
        self.record(kind, &full, &freed, &findings);
        Ok(())
    }

    /// Returns the nodes whose disks to fill.
    fn choose(&mut self, kind: usize, leader: usize) -> Vec<usize> {
        match kind {
            0 => vec![leader],
            1 => vec![(leader + 1 + self.rng.below(NODES as u64 - 1) as usize) % NODES],
            _ => (0..NODES).collect(),
        }
    }

    /// Fills the disks of these nodes, and measures what clients can still do until it is time to free them.
    fn fill(
        &self,
        cluster: &mut Cluster,
        disks: &Disks,
        load: &Load,
        victims: &[usize],
    ) -> Result<WhileFull> {
        let are_all_full = victims.len() == NODES;
        let full_ms = unix_ms();
        for victim in victims {
            disks.fill(*victim)?;
        }
        let refused = wait("clients are refused", REFUSED_MAX, || {
            victims.iter().all(|victim| cluster.refuses(*victim))
        });
        load.timeline.watch(unix_ms() + 1);
        let acks = load.timeline.acks();
        let takeover = Duration::from_millis(TAKEOVER_MAX_MS);
        let mut ended = supervise(cluster, takeover, |_| false)?;
        let silent = load.timeline.silent();
        if !are_all_full && !silent.is_empty() {
            explain(cluster, &silent);
        }
        let left = self.form.full - takeover;
        let begin = Instant::now();
        let reads_ok = self.reads(cluster);
        let reads_ms = begin.elapsed().as_millis() as u64;
        ended.extend(supervise(cluster, left.saturating_sub(begin.elapsed()), |_| false)?);
        let writes_ms = load.timeline.back_ms().map(|back| back.saturating_sub(full_ms));
        // A majority has space unless all disks are full. In that case, it only matters that no write is wrongly
        // acknowledged.
        let writes_ok = are_all_full || writes_ms.is_some_and(|ms| ms <= TAKEOVER_MAX_MS);
        let acks = load.timeline.acks() - acks;
        Ok(WhileFull { refused, writes_ms, writes_ok, acks, reads_ms, reads_ok, ended })
    }

    /// Checks the measurements of a cycle, prints them and adds them to the totals.
    fn record(&mut self, kind: usize, full: &WhileFull, freed: &Freed, findings: &Findings) {
        let checks = [
            ("refused", full.refused.as_ref().is_ok_and(|took| *took <= REFUSED_MAX)),
            ("writes while full", full.writes_ok),
            ("reads", full.reads_ok),
            ("back", freed.back_ms.is_some_and(|ms| ms <= BACK_MAX_MS)),
            ("nothing lost", findings.is_good),
        ];
        for (_, is_good) in &checks {
            self.tally += Tally::one(*is_good);
        }
        let failed: Vec<_> = checks.iter().filter(|(_, is_good)| !is_good).map(|(name, _)| name).collect();
        let WhileFull { refused, writes_ms, acks, reads_ms, ended, .. } = full;
        let Freed { back_ms, ended: late } = freed;
        let refused = refused.as_ref().map_err(ToString::to_string);
        println!(
            "chaos: cycle {:>3}, disk of {} full: refused after {refused:?}, writes at every shard after {writes_ms:?} ms ({acks} acks), \
             history read in {reads_ms} ms, {ended:?} ended, {late:?} later, back {back_ms:?} ms after space, failed: {failed:?}",
            self.cycles + 1,
            KINDS[kind],
        );
        self.cycles += 1;
        self.failures.extend(failed.iter().map(|name| format!("cycle {}: {name}", self.cycles)));
        self.load.add(findings);
        if let Ok(took) = refused {
            self.refused.record(took.as_millis() as u64);
        }
        if let Some(ms) = writes_ms.filter(|_| KINDS[kind] != "all") {
            self.takeover.record(ms);
        }
        if let Some(ms) = *back_ms {
            self.back.record(ms);
        }
    }

    /// Whether the history can be read through a running node.
    fn reads(&self, cluster: &Cluster) -> bool {
        (0..NODES).filter(|node| cluster.status(*node).is_some()).any(|node| {
            let mut command = Command::new(&self.loadgen);
            command
                .args(["run", "readback", "--quiet", "--pairs", PAIRS, "--run-id", RUN_ID, "--within", "5s"]);
            command.args(cluster.target(node));
            command.output().is_ok_and(|output| output.status.success())
        })
    }
}

/// Frees the disks of these nodes, and waits until the cluster is healthy and the load generator has ended.
fn free(cluster: &mut Cluster, disks: &Disks, load: &mut Load, victims: &[usize]) -> Result<Freed> {
    for victim in victims {
        disks.free(*victim)?;
    }
    let free_ms = unix_ms();
    load.timeline.watch(free_ms + 1);
    supervise(cluster, Duration::from_millis(BACK_MAX_MS), |_| load.timeline.back_ms().is_some())?;
    let back_ms = load.timeline.back_ms().map(|back| back.saturating_sub(free_ms));
    supervise(cluster, Duration::from_secs(30), |cluster| cluster.is_healthy())?;
    // If a flush failed while the disk was full, the node may exit only now.
    let ended = supervise(cluster, END_MAX, |_| !load.is_running())?;
    Ok(Freed { back_ms, ended })
}

/// Prints what the nodes report about shards that accept no writes.
fn explain(cluster: &Cluster, shards: &[usize]) {
    for node in 0..NODES {
        let Some(router) = cluster.router(node) else { continue };
        let seen =
            |shard: &usize| format!("{shard}: {}", json!(router.shard_leader_term_applied.get(*shard)));
        let seen: Vec<_> = shards.iter().map(seen).collect();
        println!(
            "chaos: node {}: {} BUSY, {} elections; leader, term, applied of silent shards: {}",
            node + 1,
            json!(router.busy),
            router.store.elections,
            seen.join(", ")
        );
    }
}

/// Restarts nodes one second after they exit, until `done` or the time limit. Returns the exit status of each.
pub(super) fn supervise(
    cluster: &mut Cluster,
    most: Duration,
    mut done: impl FnMut(&Cluster) -> bool,
) -> Result<Vec<String>> {
    let begin = Instant::now();
    let mut ends = Vec::new();
    let mut down: [Option<Instant>; NODES] = [None; NODES];
    while begin.elapsed() < most && !done(cluster) {
        for (node, since) in down.iter_mut().enumerate() {
            if let Some(status) = cluster.ended(node) {
                ends.push(format!("node {} {status}: {}", node + 1, cluster.last_log_line(node)));
                *since = Some(Instant::now());
            }
            if since.is_some_and(|since| since.elapsed() >= Duration::from_secs(1)) {
                cluster.spawn(node)?;
                *since = None;
            }
        }
        thread::sleep(Duration::from_millis(20));
    }
    for (node, since) in down.iter().enumerate() {
        if since.is_some() {
            cluster.spawn(node)?;
        }
    }
    Ok(ends)
}
