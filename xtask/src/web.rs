//! `./x web`: tests the TypeScript packages, and checks that the committed build of the app matches its sources.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::Result;
use throng_rig::process::{Line, counted, run as run_to_end, succeeds};
use throng_rig::programs::{LOADGEN, THRONG};
use throng_rig::tally::Tally;
use throng_rig::{conda, file, npm, seed};

const APP: &str = "clients/chat";
const PACKAGES: [&str; 3] = [APP, "node/page", npm::SDK];
/// The WebDriver server of Firefox, which Debian does not have.
const GECKODRIVER: &str = "geckodriver=0.37.1";

/// The parts into which CI divides the app's tests in Chromium.
const PARTS: u64 = 3;

/// `./x web`.
pub(crate) fn run() -> Result<Tally> {
    let mut sum = packages()?;
    sum += test_app(&["e2e"], &[])?;
    sum += test_app(&["calls"], &[])?;
    sum += browsers()?;
    Ok(sum)
}

/// Does the same with one part of the app's tests in Chromium, which the seed chooses. The last part has the calls.
pub(crate) fn for_ci() -> Result<Tally> {
    let part = 1 + seed::get()? % PARTS;
    let mut sum = packages()?;
    sum += test_app(&["e2e", "--", &format!("--test-shard={part}/{PARTS}")], &[])?;
    if part == PARTS {
        sum += test_app(&["calls"], &[])?;
    }
    sum += browsers()?;
    Ok(sum)
}

/// Runs the journeys of the chat app in Firefox and WebKit. CI takes one in each.
fn browsers() -> Result<Tally> {
    test_app(&["browsers"], &[("GECKODRIVER_BIN", geckodriver()?.as_str())])
}

fn geckodriver() -> Result<String> {
    Ok(conda::programs(&[GECKODRIVER])?.join("geckodriver").display().to_string())
}

/// Checks every package, apart from the app's tests in browsers.
fn packages() -> Result<Tally> {
    let programs = [("THRONG_BIN", THRONG.build()?), ("THRONG_LOADGEN_BIN", LOADGEN.build()?)];
    npm::build_sdk()?;
    // The SDK has the formatter and the linter, which check the app too.
    let mut sum = Tally::one(succeeds(npm::command(Path::new(npm::SDK)).args(["run", "--silent", "lint"]))?);
    for package in PACKAGES.map(PathBuf::from) {
        println!("--- {}", package.display());
        npm::install(&package)?;
        sum += counted(npm::command(&package).arg("test").envs(programs.clone()), read_node_line)?;
        run_to_end(npm::command(&package).args(["run", "--if-present", "size"]))?;
    }
    sum += same_build(Path::new(APP))?;
    Ok(sum.or_failed(true))
}

/// Runs files of tests, such as `clients/chat/test/e2e/chat.test.ts`, several times each.
pub(crate) fn repeat(files: &[PathBuf], times: usize) -> Result<Tally> {
    let mut sum = Tally::default();
    for package in PACKAGES.map(Path::new) {
        let names = files.iter().filter_map(|path| path.strip_prefix(package.join("test")).ok()?.to_str());
        let names = Vec::from_iter(names.map(|name| name.trim_end_matches(".test.ts")));
        if names.is_empty() {
            continue;
        }
        npm::build_sdk()?;
        npm::install(package)?;
        let programs = [("THRONG_BIN", THRONG.build()?), ("THRONG_LOADGEN_BIN", LOADGEN.build()?)];
        for name in names.iter().cycle().take(times * names.len()) {
            let mut command = npm::command(package);
            match package.to_str() {
                Some(APP) => command.args(["exec", "--call", &format!("node test/run.mjs {name}")]),
                Some(npm::SDK) => command.args(["test", name]),
                _ => command.arg("test"), // the operations page has only one file
            };
            if name.starts_with("browsers/") {
                command.env("GECKODRIVER_BIN", geckodriver()?);
            }
            command.envs(programs.clone());
            sum += counted(&mut command, read_node_line)?.or_failed(true);
        }
    }
    Ok(sum)
}

/// Runs the browser tests of the chat app behind a proxy that refuses WebSockets.
pub(crate) fn over_polls() -> Result<Tally> {
    let polls = [("THRONG_TRANSPORT", "poll")];
    let mut sum = test_app(&["e2e"], &polls)?;
    sum += test_app(&["calls"], &polls)?;
    Ok(sum)
}

/// Runs a script of the chat app against real nodes, with additional environment variables.
fn test_app(script: &[&str], variables: &[(&str, &str)]) -> Result<Tally> {
    let program = THRONG.build()?;
    npm::build_sdk()?;
    let package = Path::new(APP);
    npm::install(package)?;
    let mut command = npm::command(package);
    command.arg("run").args(script).env("THRONG_BIN", program).envs(variables.iter().copied());
    Ok(counted(&mut command, read_node_line)?.or_failed(true))
}

/// Runs a folder of the app's tests in a new network namespace, in which they may change addresses and routes.
pub(crate) fn in_own_network(folder: &str, variables: &[(&str, String)]) -> Result<Tally> {
    npm::build_sdk()?;
    npm::install(Path::new(APP))?;
    let mut command = std::process::Command::new("unshare");
    command.current_dir(APP).args(["--net", "node", "test/run.mjs", folder]);
    command.env("THRONG_BIN", THRONG.build()?).envs(variables.iter().cloned());
    Ok(counted(&mut command, read_node_line)?.or_failed(true))
}

/// Runs the test of WebTransport in Firefox: `firefox-esr`, or the program in `FIREFOX_BIN`.
pub(crate) fn firefox() -> Result<Tally> {
    test_sdk("webtransport", ("THRONG_BROWSER", "firefox"))
}

/// Runs encrypted chats against a server that changes each field of each frame.
pub(crate) fn all_lies() -> Result<Tally> {
    test_sdk("liar", ("THRONG_LIES", "all"))
}

fn test_sdk(file: &str, (variable, value): (&str, &str)) -> Result<Tally> {
    let program = THRONG.build()?;
    let package = Path::new(npm::SDK);
    npm::install(package)?;
    let mut command = npm::command(package);
    command.args(["test", file]).env("THRONG_BIN", program).env(variable, value);
    Ok(counted(&mut command, read_node_line)?.or_failed(true))
}

/// Builds a package again. The result must be the committed files, byte for byte.
fn same_build(package: &Path) -> Result<Tally> {
    let folder = package.join("dist");
    let committed = files(&folder)?;
    run_to_end(npm::command(package).args(["run", "--silent", "build"]))?;
    let built = files(&folder)?;
    let names = committed.keys().chain(built.keys());
    let changed: BTreeSet<_> = names.filter(|name| committed.get(*name) != built.get(*name)).collect();
    for name in &changed {
        println!("{}: not what the sources build; commit the new build", name.display());
    }
    Ok(Tally::one(changed.is_empty()))
}

/// All files below a folder, with their contents.
fn files(folder: &Path) -> Result<BTreeMap<PathBuf, Vec<u8>>> {
    let paths = file::tree(folder)?.into_iter().filter(|path| !path.is_dir());
    paths.map(|path| file::at(&path, |path| Ok((path.to_owned(), fs::read(path)?)))).collect()
}

/// Handles a line of `node --test`, which ends with lines such as `ℹ pass 12` and `ℹ fail 0`.
fn read_node_line(line: &str) -> Line {
    let count = |word: &str| {
        let rest = line.trim().strip_prefix(['ℹ', '#'])?.trim_start().strip_prefix(word)?;
        rest.trim().parse().ok()
    };
    match (count("pass "), count("fail ")) {
        (Some(passed), _) => Line::PassAndCount(Tally { passed, failed: 0 }),
        (_, Some(failed)) => Line::PassAndCount(Tally { passed: 0, failed }),
        (None, None) => Line::Pass,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_the_closing_lines_of_node() {
        let counts = |line| match read_node_line(line) {
            Line::PassAndCount(tally) => Some((tally.passed, tally.failed)),
            Line::Pass | Line::Count(_) => None,
        };
        assert_eq!(counts("ℹ pass 45\n"), Some((45, 0)));
        assert_eq!(counts("# fail 2\n"), Some((0, 2)));
        assert_eq!(counts("✔ pass 45 (1.2ms)\n"), None);
        assert_eq!(counts("ℹ duration_ms 12\n"), None);
    }
}
