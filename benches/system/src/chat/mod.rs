//! `./x bench chat`: three nodes whose users have a past, next to NATS JetStream and to another build of Throng.

mod home;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, bail, ensure};
use serde_json::{Value, json};
use throng_rig::file::{self, Folder};
use throng_rig::generator::{self, number};
use throng_rig::local_cluster::LocalCluster;
use throng_rig::options::Options;
use throng_rig::process::{self, patient};
use throng_rig::programs::THRONG;
use throng_rig::results;
use throng_rig::table::{grouped, markdown, median};
use throng_rig::tally::Tally;

use super::capacity::OBJECTIVES;
use super::peer::{self, Nats};
use home::{Home, NODES, SHARDS, STATE_PER_CACHE};

pub(super) const DIRECT: &str = include_str!("../../profiles/direct.toml");
const LIVED_IN: &str = include_str!("../../profiles/lived-in.toml");
const PLAIN: &str = include_str!("../../profiles/plain.toml");

const USERS: usize = 50_000;
const LOADS: &str = "direct,lived-in,plain";

/// The direct messages that all systems carry.
const DIRECT_SESSIONS: usize = 1_000;
const DIRECT_LOAD: &str = "--rate 5000 --duration 20s";

/// Restarted nodes read when all watched users were last online. A search never returns to a rate that failed, so that must
/// not happen in its first trial.
const WARM_UP: &str = "--rate 100 --duration 15s";

/// Latency includes the generator's own delay, so that can only make a result worse.
const LAG_MAX: &str = "--lag-max=100ms";

/// Each figure, the system that it is compared with, and the range that Throng's share of it should be in.
const TARGETS: [(&str, &str, f64, f64); 3] = [
    (CPU, "JetStream", 0.0, 0.75),
    (LIVED_IN_RATE, "baseline", 2.5, f64::MAX),
    (PLAIN_RATE, "baseline", 1.5, f64::MAX),
];
const CPU: &str = "direct: CPU time per delivered message, µs";
const LIVED_IN_RATE: &str = "lived-in: highest rate, messages/s";
const PLAIN_RATE: &str = "plain: highest rate, messages/s";

struct Bench {
    options: Options,
    users: usize,
    loadgen: PathBuf,
    scratch: Folder,
    /// The value of each round, by figure and system.
    figures: BTreeMap<&'static str, BTreeMap<&'static str, Vec<f64>>>,
}

/// Passes if the targets of all measured figures are met.
pub(super) fn run(args: &[String]) -> Result<Tally> {
    let known =
        ["--users", "--baseline", "--rounds", "--loads", "--seconds", "--start-rate", "--dir", "--text"];
    let options = Options::read(args, &known)?;
    let users = options.get("--users", USERS)?;
    let rounds = options.get("--rounds", 3_usize)?;
    let loads = options.get("--loads", LOADS.to_owned())?;
    ensure!(
        loads.split(',').all(|load| LOADS.split(',').any(|known| known == load)),
        "--loads: known are {LOADS}"
    );
    let loadgen = peer::generator()?;
    let scratch = Folder::new()?;
    let text = options.get("--text", scratch.write("text", &home::sentences()?)?)?;
    let dir = options.get("--dir", scratch.to_path_buf())?;
    let mut systems = Vec::new();
    for (name, throng) in
        [("Throng", Some(THRONG.build()?)), ("baseline", options.given("--baseline").map(PathBuf::from))]
    {
        let Some(throng) = throng else { continue };
        let home = Home::fill(throng, dir.join(format!("{name}-{users}")), users, &loadgen, &text)?;
        println!("{name}: {}", home.facts);
        systems.push((name, Some(home)));
    }
    systems.push(("JetStream", None));
    let mut bench = Bench { options, users, loadgen, scratch, figures: BTreeMap::new() };
    for _ in 0..rounds {
        for load in loads.split(',') {
            systems.iter().try_for_each(|(name, home)| bench.measure(load, name, home.as_ref()))?;
        }
        systems.rotate_left(1); // the first to run has a cooler machine
    }
    let states = systems.iter().filter_map(|(name, home)| Some((*name, &home.as_ref()?.facts)));
    bench.report(json!(BTreeMap::from_iter(states)), users == USERS && loads == LOADS && rounds >= 3)
}

impl Bench {
    fn measure(&mut self, load: &str, system: &'static str, home: Option<&Home>) -> Result<()> {
        let figures = match (load, home) {
            ("direct", Some(home)) => home.with(|cluster| self.direct(home, cluster))?,
            ("direct", None) => self.jetstream()?,
            ("lived-in", Some(home)) => {
                // Only the claim of this build is kept, for `plan`.
                let folder =
                    if system == "Throng" { Path::new(results::CAPACITY_FOLDER) } else { &self.scratch };
                let profile = home.lived_in(LIVED_IN);
                let claim = folder.join("lived-in.toml");
                let rate = home.with(|cluster| {
                    self.load(cluster, &profile, self.users / 10, WARM_UP)?;
                    self.search(cluster, &profile, self.users / 10, &claim)
                })?;
                vec![(LIVED_IN_RATE, rate)]
            }
            (_, Some(home)) => {
                let cluster = LocalCluster::start(patient(&home.throng), NODES, SHARDS, &[])?;
                vec![(PLAIN_RATE, self.search(&cluster, PLAIN, 2_000, &self.scratch.join("plain.toml"))?)]
            }
            (_, None) => Vec::new(),
        };
        for (figure, value) in figures {
            println!("{system}, {figure}: {value:.1}");
            self.figures.entry(figure).or_default().entry(system).or_default().push(value);
        }
        Ok(())
    }

    fn direct_sessions(&self) -> usize {
        DIRECT_SESSIONS.min(self.users / 2 * 2)
    }

    fn load(&self, cluster: &LocalCluster, profile: &str, sessions: usize, load: &str) -> Result<Value> {
        let profile = self.scratch.write("profile.toml", profile)?;
        let words = format!("--quiet {LAG_MAX} {load} --sessions {sessions}");
        let args = ["profile", &profile].into_iter().chain(words.split(' ')).map(str::to_owned);
        let args = Vec::from_iter(args.chain(cluster.generator_args()));
        generator::report_untimed(&self.loadgen, &args, &cluster.targets())
    }

    fn direct(&self, home: &Home, cluster: &LocalCluster) -> Result<Vec<(&'static str, f64)>> {
        let report = self.load(cluster, &home.lived_in(DIRECT), self.direct_sessions(), DIRECT_LOAD)?;
        let cpu =
            |node, moment| number(&report, &format!("/server/nodes/{node}/{moment}/resources/cpu_seconds"));
        let used = (0..NODES).map(|node| Ok(cpu(node, "after")? - cpu(node, "before")?));
        direct_figures(&report, used.sum::<Result<f64>>()?)
    }

    fn jetstream(&self) -> Result<Vec<(&'static str, f64)>> {
        let servers = Nats::start(&peer::binary()?)?;
        let pids = String::from_iter(servers.pids().map(|pid| format!(" --server-pid {pid}")));
        let words = format!("nats --direct {DIRECT_LOAD} --connections {}{pids}", self.direct_sessions());
        let args = Vec::from_iter(words.split(' ').map(str::to_owned));
        let report = generator::report(&self.loadgen, &args, &servers.targets())?;
        let used = (0..NODES).map(|server| number(&report, &format!("/figures/cpu_s/{server}")));
        direct_figures(&report, used.sum::<Result<f64>>()?)
    }

    /// Returns the highest rate that meets the objectives twice in a row.
    fn search(&self, cluster: &LocalCluster, profile: &str, sessions: usize, claim: &Path) -> Result<f64> {
        let given = |name, default| [name, self.options.given(name).unwrap_or(default)];
        let mut command = Command::new(&self.loadgen);
        command.args(["search", "--repeat=1", "--ramp=5000", LAG_MAX, "--slo", OBJECTIVES]);
        command.args(["--profile", &self.scratch.write("profile.toml", profile)?]);
        command.args(["--sessions", &sessions.to_string(), "--commit", &results::commit()?]);
        command.args(["--duration", given("--seconds", "10")[1]]).args(given("--start-rate", "1000"));
        command.args(cluster.targets().iter().flat_map(|target| ["--target", target]));
        process::run(command.args(cluster.generator_args()).arg("--out").arg(claim))?;
        let text = file::read(claim)?;
        let value = |key| text.lines().find_map(|line| line.strip_prefix(key));
        if value("limit = ") != Some("\"cluster\"") {
            bail!("the search did not find the limit of the cluster");
        }
        Ok(value("knee_per_second = ").context("a claim without a knee")?.parse()?)
    }

    fn report(&self, states: Value, is_full: bool) -> Result<Tally> {
        let of = |figure: &str, system: &str| Some(median(self.figures.get(figure)?.get(system)?.clone()));
        let systems = ["Throng", "baseline", "JetStream"];
        let write = |value: f64| if value < 100.0 { format!("{value:.1}") } else { grouped(value) };
        let row = |figure: &&str| {
            let cells = systems.map(|system| of(figure, system).map(write).unwrap_or_default());
            [(*figure).to_owned()].into_iter().chain(cells).collect()
        };
        let rows = Vec::from_iter(self.figures.keys().map(row));
        println!("\n{}", markdown(&[&["median of the rounds"][..], &systems].concat(), &rows));
        let state = number(&states, "/Throng/state_per_cache").unwrap_or(0.0);
        println!("the state is {state:.1} times as large as the caches; the target is {STATE_PER_CACHE}");
        let mut tally = Tally::one(state >= STATE_PER_CACHE);
        let mut ratios = Vec::new();
        for (figure, other, least, most) in TARGETS {
            let Some(ratio) = of(figure, "Throng").zip(of(figure, other)).map(|(ours, theirs)| ours / theirs)
            else {
                continue;
            };
            let is_met = (least..=most).contains(&ratio);
            println!("{figure}: {ratio:.2} × {other}, {}", if is_met { "met" } else { "missed" });
            ratios.push(json!({ "figure": figure, "against": other, "ratio": ratio, "met": is_met }));
            tally += Tally::one(is_met);
        }
        let result =
            json!({ "users": self.users, "states": states, "figures": self.figures, "ratios": ratios });
        results::write(if is_full { "chat" } else { "chat-short" }, result)?;
        Ok(tally)
    }
}

/// A run only passes if each acknowledged message was delivered.
fn direct_figures(report: &Value, cpu_s: f64) -> Result<Vec<(&'static str, f64)>> {
    let at = |path: &str| number(report, &format!("/phases/0/{path}"));
    Ok(vec![
        (CPU, cpu_s * 1e6 / at("acked")?),
        ("direct: delivery p50, ms", at("deliver/corrected/p50_ms")?),
        ("direct: delivery p99, ms", at("deliver/corrected/p99_ms")?),
    ])
}
