//! Runs other programs: cargo with a clean environment, and test runners whose output is passed through while their
//! results are counted.

use std::env;
use std::ffi::{OsStr, OsString};
use std::io::{self, BufRead, BufReader, Write};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::thread;
use std::time::{Duration, Instant};

use crate::Result;
use crate::failures::Tail;
use crate::tally::Tally;

/// Cargo, without the variables that `cargo run` set for xtask itself.
///
/// Some build scripts, such as that of ring, run again when `CARGO_PKG_*` or `CARGO_MANIFEST_*` change. Without this,
/// builds from xtask and builds from the command line would always invalidate each other.
pub(crate) fn cargo() -> Command {
    without_package(Command::new(cargo_path()))
}

/// Cargo with a low priority, so that a build does not delay tests that run at the same time.
pub(crate) fn patient_cargo() -> Command {
    without_package(patient(cargo_path()))
}

/// A program with a low priority.
pub(crate) fn patient(program: impl AsRef<OsStr>) -> Command {
    let mut command = Command::new("nice");
    command.args(["-n", "10"]).arg(program);
    command
}

fn cargo_path() -> OsString {
    env::var_os("CARGO").unwrap_or_else(|| "cargo".into())
}

/// Removes the variables that `cargo run` set for xtask itself.
pub(crate) fn without_package(mut command: Command) -> Command {
    for (name, _) in env::vars_os() {
        let Some(text) = name.to_str() else { continue };
        let ours = ["CARGO_PKG_", "CARGO_MANIFEST_", "CARGO_BIN_", "CARGO_CRATE_", "CARGO_PRIMARY_"];
        if ours.iter().any(|prefix| text.starts_with(prefix)) {
            command.env_remove(&name);
        }
    }
    command
}

/// Runs a command to its end with its output passed through. Returns an error unless it succeeds.
pub(crate) fn run(command: &mut Command) -> Result<()> {
    match succeeds(command)? {
        true => Ok(()),
        false => Err(format!("failed: {}", describe(command))),
    }
}

/// Runs a command to its end with its output passed through. Returns whether it succeeded.
pub(crate) fn succeeds(command: &mut Command) -> Result<bool> {
    let status = command.status().map_err(|error| cannot_start(command, &error))?;
    Ok(status.success())
}

/// Runs a command to its end and returns its output. Its standard error is passed through.
pub(crate) fn output_of(command: &mut Command) -> Result<String> {
    let output = command.stderr(Stdio::inherit()).output().map_err(|error| cannot_start(command, &error))?;
    if !output.status.success() {
        return Err(format!("failed: {}", describe(command)));
    }
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}

/// Waits for a child process. Kills it if it runs for longer than `max`.
pub(crate) fn wait_within(mut child: Child, max: Duration) -> Result<ExitStatus> {
    let deadline = Instant::now() + max;
    loop {
        match child.try_wait().map_err(|error| error.to_string())? {
            Some(status) => return Ok(status),
            None if Instant::now() > deadline => {
                // Both only fail if the process has already exited.
                let _ = child.kill();
                let _ = child.wait();
                return Err(format!("did not end within {max:?}"));
            }
            None => thread::sleep(Duration::from_millis(100)),
        }
    }
}

/// What to do with a line that a runner printed.
pub(crate) enum Line {
    /// Print it.
    Pass,
    /// Print it and add its counts.
    PassAndCount(Tally),
    /// Add its counts without printing it, because the sum is printed elsewhere.
    Count(Tally),
}

/// Handles a line of `cargo test`, which prints a closing line for each test binary.
pub(crate) fn read_cargo_line(line: &str) -> Line {
    Tally::of_cargo_line(line).map_or(Line::Pass, Line::PassAndCount)
}

/// Handles a line of our own runners. Their closing line is not passed on, because only the outermost runner prints
/// one.
pub(crate) fn read_plain_line(line: &str) -> Line {
    Tally::of_plain_line(line).map_or(Line::Pass, Line::Count)
}

/// Runs a command to its end, passes its output through line by line and adds up the results that `read` finds.
pub(crate) fn counted(command: &mut Command, read: fn(&str) -> Line) -> Result<Tally> {
    let mut child = command.stdout(Stdio::piped()).spawn().map_err(|error| cannot_start(command, &error))?;
    let stdout = child.stdout.take().expect("stdout was asked to be a pipe");
    let (tally, tail) = pass_through(BufReader::new(stdout), read).map_err(|error| error.to_string())?;
    let status: ExitStatus = child.wait().map_err(|error| error.to_string())?;
    if !status.success() {
        eprintln!("./x: {status}: {}", describe(command));
        tail.remember(&describe(command));
    }
    Ok(tally.or_failed(status.success()))
}

fn pass_through(mut input: impl BufRead, read: fn(&str) -> Line) -> io::Result<(Tally, Tail)> {
    let mut sum = Tally::default();
    let mut tail = Tail::default();
    let mut line = Vec::new();
    while input.read_until(b'\n', &mut line)? > 0 {
        let text = String::from_utf8_lossy(&line);
        tail.push(&text);
        let action = read(&text);
        if let Line::PassAndCount(tally) | Line::Count(tally) = action {
            sum += tally;
        }
        if !matches!(action, Line::Count(_)) {
            io::stdout().write_all(&line)?;
        }
        line.clear();
    }
    Ok((sum, tail))
}

/// Formats a command as it would be typed.
pub(crate) fn describe(command: &Command) -> String {
    let words = std::iter::once(command.get_program()).chain(command.get_args());
    words.map(|word| word.to_string_lossy()).collect::<Vec<_>>().join(" ")
}

pub(crate) fn cannot_start(command: &Command, error: &io::Error) -> String {
    format!("cannot start {}: {error}", command.get_program().to_string_lossy())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn counts_what_a_runner_prints_and_how_it_ends() {
        let sh = |script: &str| {
            let mut command = Command::new("sh");
            command.args(["-c", script]);
            counted(&mut command, read_plain_line).expect("sh starts")
        };
        assert_eq!(sh("echo 3 passed, 1 failed"), Tally { passed: 3, failed: 1 });
        assert_eq!(sh("echo 3 passed, 0 failed; exit 9"), Tally { passed: 3, failed: 1 });
        assert_eq!(sh("true"), Tally::FAIL);
    }

    #[test]
    fn every_wait_has_a_limit() {
        let start = || Command::new("sleep").arg("60").spawn().expect("sleep starts");
        assert!(wait_within(start(), Duration::ZERO).is_err());
        let done = Command::new("true").spawn().expect("true starts");
        assert!(wait_within(done, Duration::from_secs(60)).is_ok_and(|status| status.success()));
    }
}
