//! `./x bench capacity`: runs `search` and `verify` of the load generator against three nodes on this machine,
//! and keeps the claim and the outputs in `benches/capacity`.

use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context, Result, ensure};
use throng_rig::local_cluster::LocalCluster;
use throng_rig::options::Options;
use throng_rig::process::{Process, patient};
use throng_rig::programs::{LOADGEN, THRONG};
use throng_rig::tally::Tally;
use throng_rig::{file, results};

const NODES: usize = 3;
const SHARDS: u32 = 64;

/// The nodes and the generator share the cores, so a message also waits for a processor.
pub(super) const OBJECTIVES: &str = "ack p99 < 100ms, deliver p99 < 100ms, lost = 0";

/// The generator's exit code for a missed objective.
const MISSED: i32 = 3;

/// Options that are passed on to `search`.
const PASSED_ON: [&str; 6] = ["--read-ratio", "--start-rate", "--max-rate", "--repeat", "--margin", "--slo"];
const OWN: [&str; 6] = ["--profile", "--sessions", "--seconds", "--dir", "--verify", "--slower"];

struct Bench {
    loadgen: PathBuf,
    commit: String,
    /// The claim. Outputs are stored next to it.
    claim: PathBuf,
}

/// Passes if the claim holds on a fresh cluster, or with `--slower`, if it does not hold.
pub(super) fn run(args: &[String]) -> Result<Tally> {
    let options = Options::read(args, &[OWN, PASSED_ON].concat())?;
    let verify = options.given("--verify");
    let slower = options.given("--slower");
    let claim = verify.map_or_else(|| claim_path(&options), PathBuf::from);
    let bench = Bench { loadgen: LOADGEN.build()?, commit: results::commit()?, claim };
    if let Some(slower) = slower {
        return Ok(Tally::one(bench.verify(&start(patient(slower))?, "verify-slower")? == MISSED));
    }
    let throng = THRONG.build()?;
    if verify.is_none() {
        bench.search(&start(patient(&throng))?, &options)?;
    }
    Ok(Tally::one(bench.verify(&start(patient(&throng))?, "verify")? == 0))
}

/// `throng` must have a lower priority than the generator. Otherwise, overloaded nodes take its processor, and the
/// trials beyond the knee are void instead of missed.
fn start(throng: Command) -> Result<LocalCluster> {
    LocalCluster::start(throng, NODES, SHARDS, &[])
}

/// Such as `benches/capacity/messenger-reads-10.toml`.
fn claim_path(options: &Options) -> PathBuf {
    let name = Path::new(profile(options)).file_stem().unwrap_or_default().to_string_lossy();
    let reads = options.given("--read-ratio").map(|ratio| format!("-reads-{ratio}")).unwrap_or_default();
    Path::new(options.given("--dir").unwrap_or(results::CAPACITY_FOLDER)).join(format!("{name}{reads}.toml"))
}

fn profile(options: &Options) -> &str {
    options.given("--profile").unwrap_or("messenger")
}

impl Bench {
    fn search(&self, cluster: &LocalCluster, options: &Options) -> Result<()> {
        let folder = self.claim.parent().unwrap_or(Path::new("."));
        file::create_dir(folder)?;
        let mut command = self.against(cluster, "search");
        command
            .args(["--profile", profile(options), "--warmup=10s", "--saturate=60s", "--out"])
            .arg(&self.claim);
        command.args(["--sessions", options.given("--sessions").unwrap_or("2000")]);
        command.args(["--duration", options.given("--seconds").unwrap_or("10")]);
        for name in PASSED_ON {
            if let Some(value) = options.given(name).or((name == "--slo").then_some(OBJECTIVES)) {
                command.args([name, value]);
            }
        }
        let code = self.keep(command, "search")?;
        ensure!(code == 0, "search exited with {code}");
        Ok(())
    }

    fn verify(&self, cluster: &LocalCluster, name: &str) -> Result<i32> {
        let mut command = self.against(cluster, "verify");
        command.arg(&self.claim);
        self.keep(command, name)
    }

    fn against(&self, cluster: &LocalCluster, name: &str) -> Command {
        let mut command = Command::new(&self.loadgen);
        command.args([name, "--commit", &self.commit]).args(cluster.generator_args());
        command.args(cluster.targets().iter().flat_map(|target| ["--target", target]));
        command
    }

    /// Runs a command, prints its output and stores it next to the claim. Returns the exit code.
    fn keep(&self, mut command: Command, name: &str) -> Result<i32> {
        println!("\n=== {name}");
        let mut child = Process::start(command.stdout(Stdio::piped()))?;
        let mut text = String::new();
        for line in
            BufReader::new(child.stdout.take().expect("stdout is a pipe")).lines().map_while(|line| line.ok())
        {
            println!("{line}");
            text += &(line + "\n");
        }
        let status = child.wait()?;
        let path = self.claim.with_extension(format!("{name}.txt"));
        file::write(&path, text)?;
        status.code().with_context(|| format!("{name} ended with {status}"))
    }
}
