//! The files in `deploy/`, and the checks that need no running process.

use std::collections::BTreeSet;
use std::process::Command;

use anyhow::{Result, bail, ensure};
use throng_rig::file;
use throng_rig::process::{describe, patient, run};
use throng_rig::tally::Tally;

use super::report;

/// How many times shorter all durations are in the live test: 5 minutes become 15 s.
const SPEED_UP: u64 = 20;

/// Reads a file in `deploy/`.
pub(super) fn read(name: &str) -> Result<String> {
    file::read(format!("deploy/{name}"))
}

/// Returns the names of all rules of a kind: `alert` or `record`.
pub(super) fn rules(kind: &str) -> Result<BTreeSet<String>> {
    let start = format!("- {kind}: ");
    Ok(read("alerts.yml")?
        .lines()
        .filter_map(|line| line.trim().strip_prefix(&start))
        .map(String::from)
        .collect())
}

/// Runs `promtool` on the files, and compares the alerts with the runbook.
pub(super) fn check() -> Result<Tally> {
    let mut tally = Tally::default();
    for words in [
        &["check", "config", "--syntax-only", "--lint-fatal", "deploy/prometheus.yml"][..],
        &["check", "rules", "--lint-fatal", "deploy/alerts.yml"],
        &["test", "rules", "deploy/alerts.test.yml"],
    ] {
        tally +=
            report(&describe(Command::new("promtool").args(words)), run(patient("promtool").args(words)));
    }
    tally += report("every alert links to its entry in the runbook", compare_runbook());
    Ok(tally)
}

fn compare_runbook() -> Result<()> {
    let (alerts, text, runbook) = (rules("alert")?, read("alerts.yml")?, read("runbook.md")?);
    let entries: BTreeSet<_> =
        runbook.lines().filter_map(|line| line.strip_prefix("## ")).map(String::from).collect();
    if let Some(name) = alerts.symmetric_difference(&entries).next() {
        bail!("{name} is in only one of alerts.yml and runbook.md");
    }
    for rule in text.split("- alert: ").skip(1) {
        let name = rule.lines().next().unwrap_or_default();
        ensure!(
            rule.contains(&format!("runbook.md#{}\"", name.to_lowercase())),
            "{name} does not link to its entry"
        );
    }
    Ok(())
}

/// Divides the durations of all windows and `for` clauses by [`SPEED_UP`]. Changes nothing else.
pub(super) fn shortened(rules: &str) -> String {
    shorten_between(&shorten_between(rules, "[", ']'), "for: ", '\n')
}

fn shorten_between(text: &str, open: &str, close: char) -> String {
    let shorten = |piece: &str| {
        let (duration, rest) = piece.split_once(close)?;
        Some(format!("{}s{close}{rest}", seconds(duration)? / SPEED_UP))
    };
    let pieces: Vec<_> =
        text.split(open).map(|piece| shorten(piece).unwrap_or_else(|| piece.into())).collect();
    pieces.join(open)
}

fn seconds(duration: &str) -> Option<u64> {
    let in_unit =
        |(unit, seconds): (char, u64)| Some(duration.strip_suffix(unit)?.parse::<u64>().ok()? * seconds);
    [('m', 60), ('h', 3_600)].into_iter().find_map(in_unit)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_durations_are_shortened() {
        let rule = "expr: a:rate5m > rate(b{c=~\"[de]\"}[1h]) > 14.4\nfor: 5m\nsummary: 5m\n";
        assert_eq!(
            shortened(rule),
            "expr: a:rate5m > rate(b{c=~\"[de]\"}[180s]) > 14.4\nfor: 15s\nsummary: 5m\n"
        );
    }
}
