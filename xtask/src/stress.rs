//! `./x stress`: runs new and changed tests many times, first on idle and then on saturated cores.
//!
//! A test that fails once in forty runs passes CI, until it fails someone else's change. Some races need a fast machine
//! and others a slow one.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Arc;
use std::{hint, thread};

use anyhow::{Result, ensure};
use throng_rig::file;
use throng_rig::options::Options;
use throng_rig::process::output_of;
use throng_rig::tally::Tally;

use crate::runner::{self, Selection, Test};
use crate::web;

/// `./x stress [--since COMMIT] [--times N] [--match TEXT]`.
pub(crate) fn run(args: &[String]) -> Result<Tally> {
    let options = Options::read(args, &["--since", "--times", "--match"])?;
    let times = options.get("--times", 15)?;
    let (tests, scripts) = match options.given("--match") {
        Some(text) => (runner::find(&Selection::parse(&[text])?)?, Vec::new()),
        None => changed_since(&options.given("--since").map_or_else(last_shared_commit, str::to_owned))?,
    };
    ensure!(
        !tests.is_empty() || !scripts.is_empty(),
        "no test is selected; choose some with --since COMMIT or --match TEXT"
    );
    println!(
        "{} Rust tests and {} files of TypeScript tests, each {times} times",
        tests.len(),
        scripts.len()
    );
    let repeated = Vec::from_iter(tests.iter().cycle().take(times * tests.len()).cloned());
    let round = || {
        let mut sum = runner::run_all(&repeated, false)?;
        sum += web::repeat(&scripts, times)?;
        Ok(sum)
    };
    Ok(idle_and_saturated(round)?.or_failed(true))
}

/// Runs all tests of both languages twice on idle and twice on saturated cores.
pub(crate) fn everything() -> Result<Tally> {
    let tests = runner::find(&Selection::default())?;
    idle_and_saturated(|| {
        let mut sum = Tally::default();
        for _ in 0..2 {
            sum += runner::run_all(&tests, false)?;
            sum += web::run()?;
        }
        Ok(sum)
    })
}

fn idle_and_saturated(round: impl Fn() -> Result<Tally>) -> Result<Tally> {
    println!("=== on idle cores");
    let mut sum = round()?;
    println!("=== on saturated cores");
    // Each thread spins until this function returns or panics.
    let is_running = Arc::new(());
    for _ in 0..thread::available_parallelism().map_or(1, usize::from) {
        let is_running = Arc::downgrade(&is_running);
        thread::spawn(move || {
            while is_running.strong_count() > 0 {
                hint::spin_loop();
            }
        });
    }
    sum += round()?;
    Ok(sum)
}

/// The commit at which this branch left its upstream, or the last commit if it has no upstream.
fn last_shared_commit() -> String {
    let answer = Command::new("git").args(["merge-base", "HEAD", "@{upstream}"]).output().ok();
    let found = answer.filter(|answer| answer.status.success());
    found.map_or_else(|| "HEAD".to_owned(), |found| String::from_utf8_lossy(&found.stdout).trim().to_owned())
}

/// The Rust tests and the files of TypeScript tests that differ from a commit, including files that git does not know yet.
fn changed_since(commit: &str) -> Result<(Vec<Test>, Vec<PathBuf>)> {
    let git = |args: &[&str]| output_of(Command::new("git").args(args));
    let changed = git(&["diff", "--name-only", "--diff-filter=d", commit])?;
    let unknown = git(&["ls-files", "--others", "--exclude-standard"])?;
    let mut functions = BTreeSet::new();
    let mut scripts = Vec::new();
    for path in changed.lines().chain(unknown.lines()) {
        if path.ends_with(".test.ts") {
            scripts.push(PathBuf::from(path));
        } else if path.ends_with(".rs") {
            // This fails for a new file, all of whose tests are new.
            let old = Command::new("git").args(["show", &format!("{commit}:{path}")]).output()?.stdout;
            let absolute = std::path::absolute(path)?;
            for name in changed_functions(&String::from_utf8_lossy(&old), &file::read(path)?) {
                functions.insert((absolute.clone(), name));
            }
        }
    }
    let is_in = |test: &Test, path: &Path, name: &str| {
        path.starts_with(test.folder()) && test.name.rsplit("::").next() == Some(name)
    };
    let mut tests = if functions.is_empty() { Vec::new() } else { runner::find(&Selection::default())? };
    tests.retain(|test| functions.iter().any(|(path, name)| is_in(test, path, name)));
    Ok((tests, scripts))
}

/// The names of the functions whose text is not in the old version of a file.
fn changed_functions(old: &str, new: &str) -> Vec<String> {
    let lines = Vec::from_iter(new.lines());
    let functions = crate::tidy::functions(new).into_iter();
    let changed =
        functions.filter(|(_, first, count)| !old.contains(&lines[first - 1..][..*count].join("\n")));
    changed.map(|(name, ..)| name.to_owned()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_new_and_changed_functions() {
        let old = "fn same() {\n    a();\n}\nfn edited() {\n    b();\n}\n";
        let new = "fn added() {\n    c();\n}\nfn same() {\n    a();\n}\nfn edited() {\n    d();\n}\n";
        assert_eq!(changed_functions(old, new), ["added", "edited"]);
    }
}
