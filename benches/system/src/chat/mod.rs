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
const COLD: &str = include_str!("../../profiles/cold.toml");
const PLAIN: &str = include_str!("../../profiles/plain.toml");

const USERS: usize = 50_000;
const LOADS: &str = "direct,cold,lived-in,plain";

/// The direct messages that all systems carry.
const DIRECT_SESSIONS: usize = 1_000;
const DIRECT_LOAD: &str = "--rate 5000 --duration 20s";

/// The share of the messages in `lived-in` that do not continue a conversation. It is an assumption.
const SLEEPING_SHARE: f64 = 0.33;

/// The bytes of text in that profile, which may have twice as many in all.
const TEXT_BYTES: usize = 32 * 1024;

/// Options that are passed on to `search`.
const PASSED_ON: [&str; 4] = ["--warmup", "--saturate", "--duration", "--start-rate"];

/// Latency includes the generator's own delay, so that can only make a result worse.
const LAG_MAX: &str = "--lag-max=100ms";

/// A load and its figure, the system that it is compared with, and the range that Throng's share of it should be in.
const TARGETS: [(&str, &str, &str, f64, f64); 4] = [
    ("direct", CPU, "JetStream", 0.0, 1.0),
    ("cold", CPU, "baseline", 0.0, 0.7),
    ("cold", SUSTAINED, "baseline", 1.3, f64::MAX),
    ("cold", KNEE, "baseline", 1.5, f64::MAX),
];
const CPU: &str = "CPU time per message, µs";
const SUSTAINED: &str = "sustained rate, messages/s";
const KNEE: &str = "highest rate within the objectives, messages/s";

struct Bench {
    options: Options,
    users: usize,
    loadgen: PathBuf,
    /// The file with the sentences.
    text: String,
    scratch: Folder,
    /// The value of each round, by figure and system.
    figures: BTreeMap<String, BTreeMap<&'static str, Vec<f64>>>,
}

/// Passes if the targets of all measured figures are met.
pub(super) fn run(args: &[String]) -> Result<Tally> {
    let known = ["--users", "--baseline", "--rounds", "--loads", "--dir", "--text"];
    let options = Options::read(args, &[&known[..], &PASSED_ON].concat())?;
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
    let mut bench = Bench { options, users, loadgen, text, scratch, figures: BTreeMap::new() };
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
            ("cold" | "lived-in", Some(home)) => {
                // Only the claims of this build and of the full size are kept, for `plan`.
                let is_kept = system == "Throng" && self.users == USERS;
                let folder = if is_kept { Path::new(results::CAPACITY_FOLDER) } else { &self.scratch };
                let profile =
                    home.lived_in(&if load == "cold" { COLD.into() } else { self.conversations()? });
                home.with(|cluster| self.search(cluster, load, &profile, self.users / 10, folder))?
            }
            (_, Some(home)) => {
                let cluster = LocalCluster::start(patient(&home.throng), NODES, SHARDS, &[])?;
                self.search(&cluster, load, PLAIN, 2_000, &self.scratch)?
            }
            (_, None) => Vec::new(),
        };
        for (figure, value) in figures {
            let figure = format!("{load}: {figure}");
            println!("{system}, {figure}: {value:.1}");
            self.figures.entry(figure).or_default().entry(system).or_default().push(value);
        }
        Ok(())
    }

    /// The profile `lived-in`.
    fn conversations(&self) -> Result<String> {
        let text = file::read(&self.text)?;
        let text = json!(text[..text.floor_char_boundary(TEXT_BYTES)]); // TOML has the escapes of JSON
        let profile = COLD.replace("\"cold\"", "\"lived-in\"");
        Ok(format!("{profile}sleeping_share = {SLEEPING_SHARE}\ntext = {text}\n"))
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

    /// Writes the claim into `folder`, and returns its figures.
    fn search(
        &self,
        cluster: &LocalCluster,
        load: &str,
        profile: &str,
        sessions: usize,
        folder: &Path,
    ) -> Result<Vec<(&'static str, f64)>> {
        let claim = folder.join(format!("{load}.toml"));
        let mut command = Command::new(&self.loadgen);
        command.args(["search", "--ramp=5000", LAG_MAX, "--slo", OBJECTIVES]);
        command.args(["--profile", &self.scratch.write("profile.toml", profile)?]);
        command.args(["--sessions", &sessions.to_string(), "--commit", &results::commit()?]);
        command
            .args(PASSED_ON.into_iter().filter_map(|name| Some([name, self.options.given(name)?])).flatten());
        command.arg("--ca").arg(cluster.data.join("keys/dev-cert.pem"));
        let scheme = if load == "lived-in" { "wss:" } else { "ws:" };
        command.args(
            cluster.targets().iter().map(|target| format!("--target={}", target.replace("ws:", scheme))),
        );
        process::run(command.args(cluster.generator_args()).arg("--out").arg(&claim))?;
        let text = file::read(claim)?;
        if text.lines().any(|line| line.starts_with("limit = ") && !line.contains("cluster")) {
            bail!("the search did not find the limit of the cluster");
        }
        let value = |table: &str, key: &str| {
            let mut lines = text.lines().skip_while(|line| *line != table);
            let found =
                lines.find_map(|line| line.strip_prefix(key)?.strip_prefix(" = ")?.parse::<f64>().ok());
            found.with_context(|| format!("a claim without {key}"))
        };
        Ok(vec![
            (SUSTAINED, value("[sustained]", "messages_per_second")?),
            (KNEE, value("[search]", "knee_per_second")?),
            (CPU, value("[costs]", "cpu_seconds_per_message")? * 1e6),
        ])
    }

    fn report(&self, states: Value, is_full: bool) -> Result<Tally> {
        let of = |figure: &str, system: &str| Some(median(self.figures.get(figure)?.get(system)?.clone()));
        let systems = ["Throng", "baseline", "JetStream"];
        let write = |value: f64| if value < 100.0 { format!("{value:.1}") } else { grouped(value) };
        let row = |figure: &String| {
            let cells = systems.map(|system| of(figure, system).map(write).unwrap_or_default());
            [figure.clone()].into_iter().chain(cells).collect()
        };
        let rows = Vec::from_iter(self.figures.keys().map(row));
        println!("\n{}", markdown(&[&["median of the rounds"][..], &systems].concat(), &rows));
        let state = number(&states, "/Throng/state_per_cache").unwrap_or(0.0);
        println!("the state is {state:.1} times as large as the caches; the target is {STATE_PER_CACHE}");
        let mut tally = Tally::one(state >= STATE_PER_CACHE);
        let mut ratios = Vec::new();
        for (load, figure, other, least, most) in TARGETS {
            let figure = &format!("{load}: {figure}");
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
        ("delivery p50, ms", at("deliver/corrected/p50_ms")?),
        ("delivery p99, ms", at("deliver/corrected/p99_ms")?),
    ])
}
