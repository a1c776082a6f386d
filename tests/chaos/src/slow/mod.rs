//! Slows down one node after the other under a light load: by a throttled disk, a CPU hog and a stopped process. Each
//! time, Chromium opens the operations page of a healthy node once. Its headline must name the node and the stage.
//!
//! Pictures of the page go to `target/slow`, or to `docs/images` in the form that keeps its results.

mod faults;

use std::path::{Path, PathBuf};
use std::process::Command;
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context, Result};
use serde_json::{Value, json};
use throng_rig::process::{self, output_of};
use throng_rig::tally::Tally;
use throng_rig::{file, npm};

use self::faults::Watch;
use super::cluster::{Cluster, NODES};
use super::disks::Disks;
use super::end::end;
use super::load::{Load, Plan};
use super::{Extent, Programs};
use crate::cluster::space;

const PACKAGE: &str = "node/page";

/// How long a state lasts before the page is opened.
const HOLD: Duration = Duration::from_secs(20);

/// The pause after a fault, so that the next one is a separate incident.
const REST: Duration = Duration::from_secs(10);

/// Messages per second.
const RATE: u64 = 50;

/// A fault, and what the page must report.
struct Fault {
    /// Part of the name of the picture.
    name: &'static str,
    inject: fn(&Cluster, usize, Watch<'_>) -> Result<()>,
    /// The headline must name one of these stages.
    stages: &'static [&'static str],
    /// The reason below the headline must contain this, with the id of the node in place of `N`.
    cause: &'static str,
}

/// The stop comes last, because the clients of a stopped node move to the others and stay there.
const FAULTS: [Fault; 3] = [
    Fault {
        name: "slow-disk",
        inject: faults::throttle_disk,
        stages: &["Local sync"],
        cause: "A disk sync on node N takes",
    },
    Fault {
        name: "cpu-hog",
        inject: faults::hog_cpu,
        // In each of these, a message waits until a thread of the node wakes up. Which one takes longest depends on
        // whether the node keeps its shards.
        stages: &["Decode", "Link", "Router queue", "Local sync", "Quorum", "Gateway queue"],
        cause: "The threads of node N wait",
    },
    Fault { name: "stopped", inject: faults::stop_process, stages: &["Link"], cause: "Node N is silent" },
];

impl Fault {
    fn is_named(&self, node: usize, Seen { headline, reason }: &Seen) -> bool {
        headline.starts_with("Slow")
            && self.stages.iter().any(|stage| headline.contains(stage))
            && headline.ends_with(&format!("node {}", node + 1))
            && reason.contains(&self.cause.replace(" N ", &format!(" {} ", node + 1)))
    }
}

/// The top of the page.
struct Seen {
    headline: String,
    reason: String,
}

/// Opens pages, and keeps the verdicts about them.
struct Judge {
    pictures: PathBuf,
    tally: Tally,
    pages: Vec<Value>,
}

/// `./x chaos slow`.
pub(super) fn run(options: &Extent) -> Result<Tally> {
    if !space::is_inside() {
        npm::install(Path::new(PACKAGE))?;
    }
    if let Some(outcome) = space::enter("slow", options) {
        return outcome;
    }
    let programs = Programs::build()?;
    let mut judge = Judge::new(if options.keeps { "docs/images" } else { "target/slow" })?;
    let mut cluster = Cluster::lay_out(&programs.throng, None)?;
    cluster.shape.has_probes = true;
    // The images of the disks are in memory. On one real disk, the nodes would delay each other's syncs.
    process::run(Command::new("mount").args(["-t", "tmpfs", "tmpfs"]).arg(&cluster.folder))?;
    let _disks = Disks::make(&mut cluster)?;
    cluster.launch()?;
    let begin = Instant::now();
    let outcome = rounds(&cluster, &programs.loadgen, options, &mut judge);
    end("slow", options, &programs, begin, outcome, judge.tally, json!({ "pages": judge.pages }))
}

fn rounds(cluster: &Cluster, loadgen: &Path, options: &Extent, judge: &mut Judge) -> Result<()> {
    // Far more messages than the rounds need. The load ends with them.
    let plan =
        Plan { pairs: 1_000, messages: RATE * 300 * (options.count as u64 + 1), rate: RATE, copies: (1, 1) };
    cluster.wait_balanced()?;
    let load = Load::start(loadgen, cluster, &plan)?;
    judge.look(cluster, "healthy", None, |seen| seen.headline.starts_with("OK"))?;
    let first = (options.seed % NODES as u64) as usize;
    for (round, fault) in FAULTS.iter().cycle().take(options.count).enumerate() {
        if round > 0 {
            cluster.wait_balanced()?;
            thread::sleep(REST);
        }
        let node = (first + round) % NODES;
        let mut watch = || judge.look(cluster, fault.name, Some(node), |seen| fault.is_named(node, seen));
        (fault.inject)(cluster, node, &mut watch)?;
    }
    judge.tally += Tally::one(load.finish()?.is_good);
    Ok(())
}

impl Judge {
    fn new(folder: &str) -> Result<Self> {
        let pictures = file::create_dir(folder)?;
        Ok(Self { pictures, tally: Tally::default(), pages: Vec::new() })
    }

    /// Waits for [`HOLD`], and then judges the page of a node other than the slow one.
    fn look(
        &mut self,
        cluster: &Cluster,
        name: &str,
        slow: Option<usize>,
        is_right: impl Fn(&Seen) -> bool,
    ) -> Result<()> {
        thread::sleep(HOLD);
        let asked = slow.map_or(0, |node| (node + 1) % NODES);
        let seen = photograph(&cluster.nodes[asked].ops, &self.pictures.join(format!("ops-{name}.png")))?;
        let is_right = is_right(&seen);
        let Seen { headline, reason } = seen;
        let place = slow.map(|node| format!(" on node {}", node + 1)).unwrap_or_default();
        println!(
            "chaos: {name}{place}: {}: \"{headline}\". {reason}",
            if is_right { "right" } else { "WRONG" }
        );
        self.tally += Tally::one(is_right);
        self.pages.push(json!({
            "state": name, "slow_node": slow.map(|node| node + 1), "served_by": asked + 1,
            "headline": headline, "reason": reason, "is_right": is_right,
        }));
        Ok(())
    }
}

fn photograph(ops: &str, picture: &Path) -> Result<Seen> {
    let mut npm = npm::command(Path::new(PACKAGE));
    npm.args(["run", "--silent", "photograph", "--", &format!("http://{ops}/#last=5")]).arg(picture);
    let printed = output_of(&mut npm)?;
    let texts: Value = serde_json::from_str(&printed).with_context(|| printed.clone())?;
    let text = |name: &str| texts[name].as_str().unwrap_or_default().to_owned();
    Ok(Seen { headline: text("headline"), reason: text("reason") })
}
