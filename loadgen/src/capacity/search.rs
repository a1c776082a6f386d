//! `search`: runs the trials that [`Knee`] asks for, and writes the claim.

use std::path::Path;

use serde::Serialize;
use serde_json::Value;
use throng_runtime::{errln, out, outln};

use super::claim::{self, Claim, Record, SCHEMA, Search};
use super::cli::SearchArgs;
use super::costs::{Cluster, Costs};
use super::knee::{Knee, Limit, Rules, Step, TrialResult};
use super::machine::Machine;
use super::trial::{self, Trial};
use super::units::number;
use crate::exit::{Exit, Failure};
use crate::job::{Job, Runner};
use crate::limits::RATES;
use crate::output;
use crate::profile::{Profile, Workload};

/// Number of trials after which a search gives up. It takes about 12 if results are repeatable, and 50 if every trial
/// is void and the first rate is a million.
const TRIALS_MAX: usize = 100;

/// Everything that was measured so far.
#[derive(Default, Serialize)]
struct Progress {
    trials: Vec<Trial>,
    #[serde(skip)]
    reports: Vec<Value>,
    /// The interval log of the last trial.
    #[serde(skip)]
    hlog: Vec<u8>,
}

pub(super) fn run(args: &SearchArgs) -> Result<Exit, Failure> {
    let job = Job {
        profile: Profile::load(&args.profile, args.sessions, args.read_ratio)?,
        route: args.route.clone(),
        rate: args.start_rate as f64,
        duration: args.duration,
        warmup: args.warmup,
        seed: args.seed.into(),
        run_id: None,
        objectives: Some(args.slo.clone()),
    };
    let mut progress = Progress::default();
    let partial = args.out.with_extension("trials.toml");
    output::check(&[("--out", &Some(args.out.clone())), ("the file of trials", &Some(partial.clone()))])?;
    outln!(
        "Searching with profile {} and {} sessions: {}\n",
        job.profile.name,
        job.profile.sessions,
        args.slo
    );
    let result =
        find(args, &job, &mut progress, &partial).and_then(|found| conclude(args, job, &progress, found));
    if result.is_ok() {
        let _ = std::fs::remove_file(&partial);
    } else if !progress.trials.is_empty() {
        errln!("No claim was written. The trials so far are in {}.", partial.display());
    }
    result.map(|()| Exit::Passed)
}

/// Returns the knee, the rate to claim, and the limit.
fn find(
    args: &SearchArgs,
    job: &Job,
    progress: &mut Progress,
    partial: &Path,
) -> Result<(u64, u64, Limit), Failure> {
    let runner = Runner::new(&args.credentials, &args.ops)?;
    let SearchArgs { start_rate: start, max_rate: max, precision, repeat, margin, .. } = *args;
    let max = max.min(*RATES.end() as u64);
    let mut knee = Knee::new(Rules { start, max, precision, repeat, margin });
    loop {
        let (rate, purpose) = match knee.step() {
            Step::Found { knee, claim, limit } => return Ok((knee, claim, limit)),
            Step::Nothing { limit } => return Err(nothing(limit)),
            Step::Try { .. } if progress.trials.len() == TRIALS_MAX => {
                return Err(Failure::new(
                    Exit::Objective,
                    format!("no rate was repeatable in {TRIALS_MAX} trials"),
                ));
            }
            Step::Try { rate, purpose } => (rate, purpose),
        };
        let has_passed = progress.trials.iter().any(|trial| trial.verdict == TrialResult::Met);
        let (report, hlog) = match runner.run(&Job { rate: rate as f64, ..job.clone() }) {
            Err(failure) if has_passed && Workload::is_rate_too_high(&failure) => {
                outln!("{} a second cannot be tried: {}", number(rate as f64), failure.text);
                knee.record_refusal();
                continue;
            }
            result => result?,
        };
        let trial = Trial::of(purpose, rate, &report)?;
        if progress.trials.is_empty() {
            outln!("{}", trial::head());
        }
        outln!("{}", trial.row());
        knee.record(trial.verdict);
        progress.trials.push(trial);
        progress.reports.push(report);
        progress.hlog = hlog;
        progress.save(partial)?;
    }
}

fn nothing(limit: Limit) -> Failure {
    match limit {
        Limit::Generator => {
            Failure::new(Exit::Saturated, "the generator is saturated even at the lowest rate")
        }
        _ => Failure::new(Exit::Objective, "the cluster misses the objectives even at the lowest rate"),
    }
}

fn conclude(
    args: &SearchArgs,
    job: Job,
    progress: &Progress,
    found: (u64, u64, Limit),
) -> Result<(), Failure> {
    let (knee, rate, limit) = found;
    let last = progress.reports.last().unwrap_or(&Value::Null);
    let record = Record {
        schema: SCHEMA,
        claim: Claim {
            messages_per_second: rate,
            sessions: job.profile.sessions as u64,
            objectives: args.slo.clone(),
            transports: trial::transports(last),
            duration_seconds: args.duration.as_secs_f64(),
            warmup_seconds: args.warmup.as_secs_f64(),
            seed: args.seed,
        },
        search: Search {
            knee_per_second: knee,
            limit,
            repetitions: args.repeat,
            margin: args.margin,
            commit: claim::commit(args.commit.as_deref()),
            version: env!("CARGO_PKG_VERSION").into(),
            unix_seconds: throng_runtime::unix_millis() / 1000,
            hlog_sha256: claim::sha256(&progress.hlog),
        },
        machine: Machine::this(),
        cluster: Cluster::of(last),
        costs: Costs::of(&progress.reports),
        profile: job.profile,
        trials: progress.trials.clone(),
    };
    summarize(&record);
    let text = record.to_toml()?;
    let hlog = replace(&args.out.with_extension("hlog"), &progress.hlog);
    // If the disk is full, the terminal keeps the claim.
    hlog.and_then(|()| replace(&args.out, text.as_bytes())).inspect_err(|_| out!("\n{text}"))
}

fn summarize(Record { claim, search, costs, .. }: &Record) {
    let why = match search.limit {
        Limit::Cluster => "the cluster, which fell behind or missed an objective at the next higher rate",
        Limit::Generator => {
            "the generator, which was saturated at the next higher rate; the cluster may carry more"
        }
        Limit::Refused => "a limit of the gateways or of one run, as shown above; the cluster may carry more",
        Limit::MaxRate => "--max-rate; the cluster may carry more",
    };
    outln!("\nknee:  {} messages a second", number(search.knee_per_second as f64));
    outln!("limit: {why}");
    let rate = number(claim.messages_per_second as f64);
    let margin = number(search.margin * 100.0);
    outln!("claim: {rate} messages a second, {margin} % below the knee");
    if costs.is_none() {
        outln!("costs: not measured; `plan` needs a search with --ops for every node and gateway");
    }
}

impl Progress {
    fn save(&self, path: &Path) -> Result<(), Failure> {
        replace(path, toml::to_string(self).expect("plain fields always serialize").as_bytes())
    }
}

/// Writes a file atomically, so that a full disk does not destroy its previous content.
fn replace(path: &Path, content: &[u8]) -> Result<(), Failure> {
    let temporary = path.with_added_extension("tmp");
    std::fs::write(&temporary, content).and_then(|()| std::fs::rename(&temporary, path)).map_err(|error| {
        let _ = std::fs::remove_file(&temporary);
        Failure::new(Exit::Output, format!("cannot write {}: {error}", path.display()))
    })
}
