//! `verify`: runs a claim again.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use serde::Serialize;
use serde_json::{Value, json};
use throng_runtime::outln;

use super::claim::{self, Record};
use super::cli::{DRAIN, VerifyArgs};
use super::costs::Cluster;
use super::knee::{Purpose, TrialResult};
use super::machine::Machine;
use super::trial::{self, Trial};
use super::units::number;
use crate::exit::{Exit, Failure};
use crate::profile::{Options, Workload};
use crate::scenario::Trials;

/// Number of void runs after which there is no verdict.
const VOID_MAX: usize = 3;

pub(super) fn run(args: &VerifyArgs) -> Result<Exit, Failure> {
    let record = Record::read(&args.claim)?;
    let (options, duration) = options(args, &record)?;
    let workload = Workload::of(record.profile.clone(), &options)?;
    let run = args.cluster.run_with(&record.claim.objectives, options)?;
    let claim = &record.claim;
    let rate = claim.messages_per_second;
    let name = &record.profile.name;
    outln!(
        "Claim: {} messages a second with profile {name} and {} sessions",
        number(rate as f64),
        claim.sessions
    );
    claim.warn_if_unfit();
    outln!("Objectives: {}\n\n{}", claim.objectives, trial::head());
    let mut verdicts = Vec::new();
    let (exit, trial, report) = Trials::with(&run, &workload, |trials| {
        loop {
            let report = json!(trials.at(rate as f64, duration)?);
            let trial = Trial::of(Purpose::Claim, rate, &report);
            outln!("{}", trial.row());
            verdicts.push(trial.verdict);
            if let Some(exit) = decide(&verdicts, args.runs as usize) {
                break Ok((exit, trial, report));
            }
        }
    })?;
    show_differences(args, &record, &report);
    show_figures(&record, &trial);
    let conclusion = match exit {
        Exit::Passed => "PASS: the claim holds",
        Exit::Objective => "FAIL: the claim does not hold",
        _ => "VOID: the generator was saturated, so the claim was not checked",
    };
    outln!(
        "\n{conclusion} ({} of {} runs met the objectives)",
        count(&verdicts, TrialResult::Met),
        verdicts.len()
    );
    Ok(exit)
}

/// The options of all runs together, and the duration of one.
fn options(
    args: &VerifyArgs,
    Record { claim, profile, .. }: &Record,
) -> Result<(Options, Duration), Failure> {
    let time = |seconds| {
        Duration::try_from_secs_f64(seconds)
            .map_err(|_| Failure::usage(format!("{}: {seconds} is not a duration", args.claim.display())))
    };
    let duration = time(claim.duration_seconds)?;
    let warmup = time(claim.warmup_seconds)?;
    let options = Options {
        profile: profile.name.clone(),
        sessions: Some(claim.sessions as usize),
        read_ratio: None,
        rate: Some(claim.messages_per_second as f64),
        duration: duration.saturating_mul(args.runs + VOID_MAX as u32).saturating_add(warmup),
        warmup,
        drain: DRAIN,
        seed: claim.seed.into(),
    };
    Ok((options, duration))
}

/// The claim holds if more than half of `runs` meet the objectives. Void runs do not count. Returns `None` if another
/// run is needed.
fn decide(verdicts: &[TrialResult], runs: usize) -> Option<Exit> {
    if count(verdicts, TrialResult::Met) * 2 > runs {
        Some(Exit::Passed)
    } else if count(verdicts, TrialResult::Missed) * 2 >= runs {
        Some(Exit::Objective)
    } else {
        (count(verdicts, TrialResult::Void) >= VOID_MAX).then_some(Exit::Saturated)
    }
}

fn count(verdicts: &[TrialResult], wanted: TrialResult) -> usize {
    verdicts.iter().filter(|verdict| **verdict == wanted).count()
}

fn show_differences(args: &VerifyArgs, record: &Record, report: &Value) {
    let cluster = Cluster::of(report);
    let claimed = json!({
        "commit": record.search.commit,
        "transports": record.claim.transports,
        "machine": record.machine,
        "cluster": cluster.as_ref().and(record.cluster.as_ref()),
    });
    let seen = json!({
        "commit": claim::commit(args.commit.as_deref()),
        "transports": trial::transports(report),
        "machine": Machine::this(),
        "cluster": cluster,
    });
    let differences: Vec<_> =
        pairs(&claimed, &seen).into_iter().filter(|(_, claimed, seen)| claimed != seen).collect();
    outln!("\nDifferences in machine and settings:{}", if differences.is_empty() { " none" } else { "" });
    for (name, claimed, seen) in differences {
        outln!("  {name}: {claimed} in the claim, {seen} here");
    }
    if cluster.is_none() {
        outln!("  The cluster's settings were not compared, because that needs --ops.");
    }
}

fn show_figures(record: &Record, trial: &Trial) {
    let row = |name: &str, claimed: &str, seen: &str| outln!("{name:<36} {claimed:>14} {seen:>14}");
    outln!("");
    row("", "claimed", "last run");
    row(
        "messages a second",
        &number(record.claim.messages_per_second as f64),
        &number(trial.acked_per_second),
    );
    let figures = pairs(&record.trials.last().map(|trial| &trial.objectives), &trial.objectives);
    for (name, claimed, seen) in figures {
        row(&name, &claimed, &seen);
    }
}

/// The name of each value in either tree, and its text in both.
fn pairs(claimed: &impl Serialize, seen: &impl Serialize) -> Vec<(String, String, String)> {
    let [claimed, seen] = [json!(claimed), json!(seen)].map(|tree| leaves("", &tree));
    let text =
        |leaves: &BTreeMap<String, String>, name| leaves.get(name).cloned().unwrap_or_else(|| "-".into());
    let names: BTreeSet<&String> = claimed.keys().chain(seen.keys()).collect();
    names.into_iter().map(|name| (name.clone(), text(&claimed, name), text(&seen, name))).collect()
}

fn leaves(path: &str, tree: &Value) -> BTreeMap<String, String> {
    let text = match tree {
        Value::Null => return BTreeMap::new(),
        Value::Object(fields) => {
            return fields
                .iter()
                .flat_map(|(name, field)| leaves(&format!("{path}.{name}"), field))
                .collect();
        }
        Value::String(text) => text.clone(),
        other => other.as_f64().map_or_else(|| other.to_string(), number),
    };
    BTreeMap::from([(path.trim_start_matches('.').to_owned(), text)])
}

#[cfg(test)]
mod tests {
    use super::TrialResult::{Met, Missed, Void};
    use super::*;

    #[test]
    fn the_majority_of_the_valid_runs_decides() {
        assert_eq!(decide(&[Met], 1), Some(Exit::Passed));
        assert_eq!(decide(&[Missed, Void, Met], 3), None);
        assert_eq!(decide(&[Missed, Void, Met, Met], 3), Some(Exit::Passed));
        assert_eq!(decide(&[Met, Missed, Missed], 3), Some(Exit::Objective));
        assert_eq!(decide(&[Met, Missed], 2), Some(Exit::Objective));
        assert_eq!(decide(&[Void, Met, Void, Void], 3), Some(Exit::Saturated));
    }
}
