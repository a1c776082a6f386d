//! `./x bench plan`: compares the CPU time of a plan with that of a run. The plan comes from a search with `messenger` over
//! TLS, and the run has `phones`, of which most use QUIC and all come and go.

use std::path::Path;
use std::process::Command;

use anyhow::Result;
use serde_json::{Value, json};
use throng_rig::file::Folder;
use throng_rig::generator::{self, number};
use throng_rig::local_cluster::LocalCluster;
use throng_rig::options::Options;
use throng_rig::process::{self, output_of, patient};
use throng_rig::programs::{LOADGEN, THRONG};
use throng_rig::results;
use throng_rig::table::{grouped, markdown};
use throng_rig::tally::Tally;

use super::capacity::OBJECTIVES;
use super::chat::{LAG_MAX, nodes_cpu_seconds};

const NODES: usize = 3;
const SHARDS: u32 = 64;

const SEARCH: &str = "search --profile messenger --warmup 10s --saturate 60s --duration 10s --repeat 0";
const RUN_SECONDS: f64 = 40.0;

/// How far a plan may be from its run.
const ERROR_MAX: f64 = 0.25;

/// Passes if the plan is near enough for each number of users.
pub(super) fn run(args: &[String]) -> Result<Tally> {
    let options = Options::read(args, &["--users"])?;
    let throng = THRONG.build()?;
    let loadgen = LOADGEN.build()?;
    let start = || LocalCluster::start(patient(&throng), NODES, SHARDS, &[]);
    let scratch = Folder::new()?;
    let claim = scratch.join("claim.toml");
    search(&loadgen, &start()?, &claim)?;
    let mut tally = Tally::default();
    let mut rows = Vec::new();
    let mut runs = Vec::new();
    for users in options.given("--users").unwrap_or("100k,200k").split(',') {
        let plan = plan(&loadgen, &claim, users)?;
        let sessions = number(&plan, "/sessions")?;
        // The run has no history whose merges it would pay for.
        let planned = number(&plan, "/cpu_cores")? - number(&plan, "/cpu_cores_for_merges")?;
        let used = used_cores(&loadgen, &start()?, sessions)?;
        tally += Tally::one((planned / used - 1.0).abs() <= ERROR_MAX);
        let figures = [planned, used, planned / used].map(|figure| format!("{figure:.2}"));
        rows.push([&[users.to_owned(), grouped(sessions)][..], &figures].concat());
        runs.push(
            json!({ "users": users, "sessions": sessions, "planned_cores": planned, "used_cores": used }),
        );
    }
    println!("\n{}", markdown(&["users", "sessions", "planned cores", "used cores", "ratio"], &rows));
    results::write("plan", json!({ "runs": runs }))?;
    Ok(tally)
}

fn search(loadgen: &Path, cluster: &LocalCluster, claim: &Path) -> Result<()> {
    let mut command = Command::new(loadgen);
    command.args(SEARCH.split(' ')).args([LAG_MAX, "--slo", OBJECTIVES, "--out"]).arg(claim);
    command
        .args(cluster.generator_args())
        .args(cluster.tls_targets().iter().map(|url| format!("--target={url}")));
    process::run(command.args(["--ca", &cluster.certificate()]))
}

fn plan(loadgen: &Path, claim: &Path, users: &str) -> Result<Value> {
    let mut command = Command::new(loadgen);
    command.args(["plan", "--profile", "phones", "--no-search", "--users", users, "--from"]).arg(claim);
    Ok(serde_json::from_str(&output_of(command.arg("--json"))?)?)
}

fn used_cores(loadgen: &Path, cluster: &LocalCluster, sessions: f64) -> Result<f64> {
    let words =
        format!("profile phones --quiet {LAG_MAX} --sessions {sessions} --duration {RUN_SECONDS}s --ca");
    let args =
        words.split(' ').map(str::to_owned).chain([cluster.certificate()]).chain(cluster.generator_args());
    let report = generator::report_untimed(loadgen, &Vec::from_iter(args), &cluster.tls_targets())?;
    Ok(nodes_cpu_seconds(&report)? / RUN_SECONDS)
}
