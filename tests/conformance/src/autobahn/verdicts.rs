//! The suite's verdict on each case, and how it is saved.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::path::Path;

use anyhow::{Context, Result};
use serde_json::Value;
use throng_rig::file;
use throng_rig::tally::Tally;

pub(super) const AGENT: &str = "throng";

/// Number of cases without compression, and how many of them are only informational (7.1.6, 7.13.1, 7.13.2).
const CASES: usize = 301;
const INFORMATIONAL: usize = 3;

/// Verdicts on the messages and on the closing handshake, by case.
pub(super) struct Verdicts {
    by_case: BTreeMap<CaseId, [String; 2]>,
}

/// A case number such as `7.13.2`, parsed so that 2 sorts before 10.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct CaseId(Vec<u32>);

impl Verdicts {
    pub(super) fn read(index: &Path) -> Result<Verdicts> {
        Verdicts::of(&file::json(index)?)
    }

    fn of(json: &Value) -> Result<Verdicts> {
        let cases = json[AGENT].as_object().context("the suite's index has no verdicts about us")?;
        let word = |case: &Value, name: &str| case[name].as_str().unwrap_or("missing").to_owned();
        let by_case = cases
            .iter()
            .map(|(id, case)| (CaseId::of(id), [word(case, "behavior"), word(case, "behaviorClose")]))
            .collect();
        Ok(Verdicts { by_case })
    }

    /// Counts the cases. A case passes if its messages and its closing handshake are each correct or only
    /// informational. A `complete` run must also contain all cases and the expected number of informational ones, so
    /// that an incomplete run cannot pass.
    pub(super) fn tally(&self, complete: bool) -> Tally {
        let (good, bad): (Vec<_>, Vec<_>) = self.by_case.values().partition(|verdict| is_good(verdict));
        let all = self.by_case.len() == CASES && self.count("INFORMATIONAL") == INFORMATIONAL;
        let failed = bad.len() as u64 + u64::from(complete && bad.is_empty() && !all);
        Tally { passed: good.len() as u64, failed }
    }

    fn count(&self, behaviour: &str) -> usize {
        self.by_case.values().filter(|[messages, _]| messages == behaviour).count()
    }

    /// A line with the counts, and one for each case that failed.
    pub(super) fn summary(&self) -> String {
        let mut text = format!("{} cases:", self.by_case.len());
        for (behaviour, count) in self.counts() {
            write!(text, " {count} {behaviour}").expect("writing to a String cannot fail");
        }
        for (case, verdict) in self.by_case.iter().filter(|(_, verdict)| !is_good(verdict)) {
            write!(text, "\n  {case}: {}, closing {}", verdict[0], verdict[1]).expect("as above");
        }
        text
    }

    fn counts(&self) -> BTreeMap<&str, usize> {
        let mut counts = BTreeMap::from([("OK", 0), ("INFORMATIONAL", 0), ("NON-STRICT", 0), ("FAILED", 0)]);
        for [messages, _] in self.by_case.values() {
            *counts.entry(messages.as_str()).or_default() += 1;
        }
        counts
    }

    /// Writes `autobahn.md` and `autobahn.json`. They contain no times or dates, so they only change if a verdict
    /// does.
    pub(super) fn keep(&self, folder: &Path) -> Result<()> {
        file::create_dir(folder)?;
        file::write(folder.join("autobahn.json"), self.index())?;
        file::write(folder.join("autobahn.md"), self.page())
    }

    fn index(&self) -> String {
        let lines: Vec<String> = self
            .by_case
            .iter()
            .map(|(case, [messages, closing])| format!("  \"{case}\": [\"{messages}\", \"{closing}\"]"))
            .collect();
        format!("{{\n{}\n}}\n", lines.join(",\n"))
    }

    fn page(&self) -> String {
        let mut text = format!(
            "# Autobahn TestSuite\n\n\
             Written by `./x autobahn`: autobahntestsuite 25.10.1, mode `fuzzingclient`, against the echo listener of\n\
             `throng serve --ws-echo`, which uses the gateway's own codec and sockets, once with epoll and once with io_uring. All {}\n\
             cases without compression; groups 12 and 13 (`permessage-deflate`) are left out because Throng does not negotiate\n\
             it. Every verdict, on the messages and on the closing handshake, is in [autobahn.json](autobahn.json).\n\n\
             | Verdict | Cases |\n|---|--:|\n",
            self.by_case.len()
        );
        for (behaviour, count) in self.counts() {
            writeln!(text, "| {behaviour} | {count} |").expect("writing to a String cannot fail");
        }
        let informational: Vec<String> = self
            .by_case
            .iter()
            .filter(|(_, [messages, _])| messages == "INFORMATIONAL")
            .map(|(case, _)| case.to_string())
            .collect();
        write!(text, "\nInformational, not judged by the suite: {}.\n", informational.join(", "))
            .expect("writing to a String cannot fail");
        text
    }
}

fn is_good(verdict: &[String; 2]) -> bool {
    verdict.iter().all(|word| word == "OK" || word == "INFORMATIONAL")
}

impl CaseId {
    fn of(text: &str) -> CaseId {
        CaseId(text.split('.').map(|part| part.parse().unwrap_or(0)).collect())
    }
}

impl std::fmt::Display for CaseId {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let parts: Vec<String> = self.0.iter().map(u32::to_string).collect();
        f.write_str(&parts.join("."))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// `count` passing cases, three of them only informational.
    fn verdicts(count: u32) -> Verdicts {
        let behaviour = |case: u32| if case < 3 { "INFORMATIONAL" } else { "OK" };
        let row = |case| (CaseId(vec![1, case]), [behaviour(case).to_owned(), "OK".to_owned()]);
        Verdicts { by_case: (0..count).map(row).collect() }
    }

    #[test]
    fn a_complete_run_has_every_case() {
        assert_eq!(verdicts(301).tally(true), Tally { passed: 301, failed: 0 });
        assert_eq!(verdicts(300).tally(true), Tally { passed: 300, failed: 1 });
        assert_eq!(verdicts(5).tally(false), Tally { passed: 5, failed: 0 });
    }

    #[test]
    fn nothing_but_right_and_informational_passes() {
        for word in ["NON-STRICT", "FAILED", "UNIMPLEMENTED", "missing"] {
            let mut all = verdicts(301);
            all.by_case.insert(CaseId(vec![1, 7]), [word.to_owned(), "OK".to_owned()]);
            assert_eq!(all.tally(true), Tally { passed: 300, failed: 1 }, "{word}");
        }
        let mut all = verdicts(301);
        all.by_case.insert(CaseId(vec![1, 7]), ["OK".to_owned(), "UNCLEAN".to_owned()]);
        assert_eq!(all.tally(true).failed, 1);
    }

    #[test]
    fn cases_are_in_numeric_order() {
        let json = serde_json::json!({AGENT: {"1.10": {"behavior": "OK", "behaviorClose": "OK"}, "1.2": {}}});
        let verdicts = Verdicts::of(&json).expect("has our agent");
        assert!(verdicts.index().find("1.2").expect("there") < verdicts.index().find("1.10").expect("there"));
        assert_eq!(verdicts.tally(false), Tally { passed: 1, failed: 1 });
    }
}
