//! `search`: measures the sustained rate, runs the trials that [`Knee`] asks for, and writes the claim.

use std::path::{Path, PathBuf};
use std::time::{Duration, UNIX_EPOCH};

use serde::Serialize;
use serde_json::json;
use throng_runtime::{errln, out, outln, text};

use super::claim::{self, Claim, Record, SCHEMA, Search};
use super::cli::{DRAIN, SearchArgs};
use super::costs::{Cluster, Costs};
use super::knee::{Knee, Limit, Purpose, Rules, Step};
use super::machine::Machine;
use super::sustained::Sustained;
use super::trial::{self, Trial};
use super::unfit;
use super::units::number;
use crate::exit::{Exit, Failure};
use crate::hlog::{self, Interval};
use crate::output;
use crate::profile::{Options, Profile, Workload};
use crate::report::Report;
use crate::scenario::Trials;

/// Number of trials at a fixed rate after which a search gives up. It takes about 9, and 40 to halve a million down to one.
const TRIALS_MAX: u32 = 50;

/// Everything that was measured so far.
#[derive(Serialize)]
struct Progress {
    /// Why the search has ended without a claim, in the words of a report. It is `unfinished` until then.
    outcome: &'static str,
    reason: Option<String>,
    trials: Vec<Trial>,
    /// The file that has them until the search has ended.
    #[serde(skip)]
    path: PathBuf,
    /// The histograms of the last trial.
    #[serde(skip)]
    hlog: Vec<u8>,
}

pub(super) fn run(args: &SearchArgs) -> Result<Exit, Failure> {
    let profile = Profile::load(&args.profile, args.sessions, args.read_ratio)?;
    if args.duration.is_zero() || args.saturate.is_zero() {
        return Err(Failure::usage("--duration and --saturate must be above zero"));
    }
    let options = Options {
        profile: args.profile.clone(),
        sessions: None,
        read_ratio: None,
        rate: Some(args.start_rate.min(args.max_rate) as f64),
        duration: args
            .duration
            .saturating_mul(TRIALS_MAX)
            .saturating_add(args.warmup)
            .saturating_add(args.saturate),
        warmup: args.warmup,
        drain: DRAIN,
        seed: args.seed.into(),
    };
    let workload = Workload::of(profile.clone(), &options)?;
    let run = args.cluster.run_with(&args.slo, options)?;
    let partial = args.out.with_extension("trials.toml");
    output::check(&[("--out", &Some(args.out.clone())), ("the file of trials", &Some(partial.clone()))])?;
    outln!("Searching with profile {} and {} sessions: {}", profile.name, profile.sessions, args.slo);
    outln!("Warming up for {:?}, and then saturating the cluster for {:?}.\n", args.warmup, args.saturate);
    let mut progress =
        Progress { outcome: "unfinished", reason: None, trials: Vec::new(), path: partial, hlog: Vec::new() };
    let result = Trials::with(&run, &workload, |trials| measure(args, profile, trials, &mut progress))
        .and_then(|record| write(&args.out, &record, &progress.hlog));
    match &result {
        Ok(()) => drop(std::fs::remove_file(&progress.path)),
        Err(failure) => progress.fail(failure),
    }
    result.map(|()| Exit::Passed)
}

/// Returns the knee, the rate to claim, and the limit.
fn find_knee(
    args: &SearchArgs,
    sustained: Sustained,
    trials: &mut Trials<'_>,
    progress: &mut Progress,
) -> Result<(u64, u64, Limit), Failure> {
    let SearchArgs { precision, repeat, margin, .. } = *args;
    let max = sustained.messages_per_second;
    let mut knee = Knee::new(Rules { start: max.div_ceil(4), max, precision, repeat, margin });
    for _ in 0..TRIALS_MAX {
        let (rate, purpose) = match knee.step() {
            Step::Found { knee, claim, limit: Limit::MaxRate } => return Ok((knee, claim, sustained.limit)),
            Step::Found { knee, claim, limit } => return Ok((knee, claim, limit)),
            Step::Nothing { limit } => return Err(nothing(limit)),
            Step::Try { rate, purpose } => (rate, purpose),
        };
        let report = trials.at(rate as f64, args.duration)?;
        let trial = Trial::of(purpose, rate, &json!(report));
        knee.record(trial.verdict);
        progress.hlog = histograms(&report);
        progress.add(trial)?;
    }
    Err(Failure::new(Exit::Objective, format!("no rate was repeatable in {TRIALS_MAX} trials")))
}

/// An interval log with one interval for each kind of latency.
fn histograms(report: &Report) -> Vec<u8> {
    let interval = |tag: &str| {
        let phase = report.phases.last()?;
        let histogram = phase.pair(tag)?.histograms.corrected.clone();
        let length = Duration::from_secs_f64(phase.measured_s);
        Some(Interval { tag: tag.into(), from: Duration::ZERO, length, histogram })
    };
    let started = UNIX_EPOCH + Duration::from_millis(report.started_unix_ms);
    let mut log = Vec::new();
    hlog::write(
        &mut log,
        hlog::COMMENT,
        started,
        ["ack", "deliver", "read"].into_iter().filter_map(interval),
    )
    .expect("it is written to memory");
    log
}

fn nothing(limit: Limit) -> Failure {
    match limit {
        Limit::Generator => {
            Failure::new(Exit::Saturated, "the generator is saturated even at the lowest rate")
        }
        _ => Failure::new(Exit::Objective, "the cluster misses the objectives even at the lowest rate"),
    }
}

fn measure(
    args: &SearchArgs,
    profile: Profile,
    trials: &mut Trials<'_>,
    progress: &mut Progress,
) -> Result<Record, Failure> {
    let (sustained, report) = Sustained::measure(trials, args.max_rate, args.saturate)?;
    outln!("{}", trial::head());
    progress.add(Trial::of(Purpose::Sustain, sustained.messages_per_second, &report))?;
    let (knee, rate, limit) = find_knee(args, sustained, trials, progress)?;
    Ok(Record {
        schema: SCHEMA,
        claim: Claim {
            messages_per_second: rate,
            sessions: profile.sessions as u64,
            objectives: args.slo.clone(),
            transports: trial::transports(&report),
            duration_seconds: args.duration.as_secs_f64(),
            warmup_seconds: args.warmup.as_secs_f64(),
            seed: args.seed,
            unfit: unfit::reasons(&report, &sustained, limit, args.duration.as_secs_f64()),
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
        sustained,
        machine: Machine::this(),
        cluster: Cluster::of(&report),
        costs: Costs::of(&report, sustained.deferred_cpu_seconds),
        profile,
        trials: progress.trials.clone(),
    })
}

fn write(path: &Path, record: &Record, hlog: &[u8]) -> Result<(), Failure> {
    summarize(record);
    let text = record.to_toml()?;
    let hlog = replace(&path.with_extension("hlog"), hlog);
    // If the disk is full, the terminal keeps the claim.
    hlog.and_then(|()| replace(path, text.as_bytes())).inspect_err(|_| out!("\n{text}"))
}

fn summarize(Record { claim, search, sustained, costs, .. }: &Record) {
    let show = |name: &str, rate: u64, limit: Limit| {
        let why = match limit {
            Limit::Cluster => "the cluster",
            Limit::Generator => "the generator; the cluster may carry more",
            Limit::Refused => {
                "what the gateways allow a session, or one run can check; the cluster may carry more"
            }
            Limit::MaxRate => "--max-rate; the cluster may carry more",
        };
        outln!("{name:<10} {} messages a second, limited by {why}", number(rate as f64));
    };
    outln!("");
    show("sustained:", sustained.messages_per_second, sustained.limit);
    show("knee:", search.knee_per_second, search.limit);
    let rate = number(claim.messages_per_second as f64);
    let margin = number(search.margin * 100.0);
    outln!("claim:     {rate} messages a second, {margin} % below the knee");
    match costs.as_ref().map(|costs| number(costs.cpu_seconds_per_message * 1e6)) {
        Some(micros) => {
            outln!("CPU time:  {micros} µs per message at the sustained rate, on all nodes together")
        }
        None => {
            outln!("CPU time:  not measured; `plan` needs a search with --ops for every node and gateway")
        }
    }
    claim.warn_if_unfit();
}

impl Progress {
    fn add(&mut self, trial: Trial) -> Result<(), Failure> {
        outln!("{}", trial.row());
        self.trials.push(trial);
        self.save()
    }

    /// Records why the search has ended. One without trials keeps the file of an earlier search.
    fn fail(&mut self, failure: &Failure) {
        if self.trials.is_empty() && (failure.exit != Exit::Interrupted || self.path.exists()) {
            return;
        }
        self.outcome = failure.exit.as_str();
        self.reason = Some(text::without_passwords(&failure.text));
        // If this fails, the file still says that the search is unfinished.
        let _ = self.save();
        errln!("No claim was written. The trials so far are in {}.", self.path.display());
    }

    fn save(&self) -> Result<(), Failure> {
        replace(&self.path, toml::to_string(self).expect("plain fields always serialize").as_bytes())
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
