//! Runs other programs: processes that end with their owner, cargo, and test runners whose output is passed through
//! while their results are counted.

use std::ffi::OsStr;
use std::fs::File;
use std::io::{self, BufRead, BufReader, Write};
use std::ops::{Deref, DerefMut};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::time::Duration;

use anyhow::{Context, Result, ensure};

use crate::failures::Tail;
use crate::tally::Tally;
use crate::wait::wait_for;

/// A child process that is killed when the value is dropped.
pub struct Process(Child);

impl Process {
    /// Starts a command.
    pub fn start(command: &mut Command) -> Result<Self> {
        command.spawn().map(Self).with_context(|| cannot_start(command))
    }

    /// Starts a command without standard input and output. It reports problems on standard error.
    pub fn start_quiet(command: &mut Command) -> Result<Self> {
        Self::start(command.stdin(Stdio::null()).stdout(Stdio::null()))
    }

    /// Starts a command whose standard output and standard error go to a file.
    pub fn start_logged(command: &mut Command, log: File) -> Result<Self> {
        Self::start(command.stdout(log.try_clone()?).stderr(log))
    }

    /// Whether the process has not exited yet.
    pub fn is_running(&mut self) -> bool {
        matches!(self.0.try_wait(), Ok(None))
    }

    /// Sends a signal by name, such as `TERM`.
    pub fn signal(&self, name: &str) -> Result<()> {
        signal(self.0.id().into(), name)
    }

    /// Sends SIGKILL and waits for the exit.
    pub fn kill(&mut self) {
        // Both only fail if the process has already exited.
        let _ = self.0.kill();
        let _ = self.0.wait();
    }

    /// Waits for the exit. Kills the process if that takes longer than `max`.
    pub fn wait_within(&mut self, max: Duration) -> Result<ExitStatus> {
        let ended = wait_for("the process ends", max, || self.0.try_wait().transpose());
        Ok(ended.inspect_err(|_| self.kill())??)
    }

    /// Sends SIGTERM, unless the process has exited, and waits as [`Process::wait_within`] does.
    pub fn terminate(&mut self, max: Duration) -> Result<ExitStatus> {
        if self.is_running() {
            self.signal("TERM")?;
        }
        self.wait_within(max)
    }
}

impl Deref for Process {
    type Target = Child;

    fn deref(&self) -> &Child {
        &self.0
    }
}

impl DerefMut for Process {
    fn deref_mut(&mut self) -> &mut Child {
        &mut self.0
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        self.kill();
    }
}

/// Sends a signal by name to a process, or to a process group if `pid` is negative. The shell's `kill` needs neither
/// `unsafe` nor a crate that every `./x` would have to build.
pub fn signal(pid: i64, name: &str) -> Result<()> {
    run(Command::new("/bin/sh").args(["-c", &format!("kill -s {name} -- {pid}")]).stderr(Stdio::null()))
}

/// Cargo, with its own output.
pub fn cargo() -> Command {
    Command::new("cargo")
}

/// Cargo for a long build. It prints its progress and the time that is left instead of a line for each crate.
pub fn cargo_with_progress() -> Command {
    let mut command = Command::new("bash");
    command.arg("xtask/cargo.sh");
    command
}

/// A program with a low priority.
pub fn patient(program: impl AsRef<OsStr>) -> Command {
    let mut command = Command::new("nice");
    command.args(["-n", "10"]).arg(program);
    command
}

/// Runs a command to its end with its output passed through. Returns an error unless it succeeds.
pub fn run(command: &mut Command) -> Result<()> {
    ensure!(succeeds(command)?, "failed: {}", describe(command));
    Ok(())
}

/// Runs a command to its end with its output passed through. Returns whether it succeeded.
pub fn succeeds(command: &mut Command) -> Result<bool> {
    Ok(status_of(command)?.success())
}

/// Runs a command to its end with its output passed through.
pub fn status_of(command: &mut Command) -> Result<ExitStatus> {
    command.status().with_context(|| cannot_start(command))
}

/// Like [`status_of`], but kills the command if it runs for longer than `max`.
pub fn run_within(command: &mut Command, max: Duration) -> Result<ExitStatus> {
    Process::start(command)?.wait_within(max).with_context(|| command.get_program().display().to_string())
}

/// Runs a command to its end and returns its output. Its standard error is passed through.
pub fn output_of(command: &mut Command) -> Result<String> {
    let output = command.stderr(Stdio::inherit()).output().with_context(|| cannot_start(command))?;
    ensure!(output.status.success(), "failed: {}", describe(command));
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}

/// What to do with a line that a runner printed.
pub enum Line {
    /// Print it.
    Pass,
    /// Print it and add its counts.
    PassAndCount(Tally),
    /// Add its counts without printing it, because the sum is printed elsewhere.
    Count(Tally),
}

/// Handles a line of `cargo test`, which prints a closing line for each test binary.
pub fn read_cargo_line(line: &str) -> Line {
    Tally::of_cargo_line(line).map_or(Line::Pass, Line::PassAndCount)
}

/// Handles a line of the project's test runners. Their closing line is not passed on, because only the outermost runner
/// prints one.
pub fn read_plain_line(line: &str) -> Line {
    Tally::of_plain_line(line).map_or(Line::Pass, Line::Count)
}

/// Runs a command to its end, passes its output through line by line and adds up the results that `read` finds.
pub fn counted(command: &mut Command, read: fn(&str) -> Line) -> Result<Tally> {
    let mut child = Process::start(command.stdout(Stdio::piped()))?;
    let stdout = child.stdout.take().expect("stdout was asked to be a pipe");
    let (tally, tail) = pass_through(BufReader::new(stdout), read)?;
    let status: ExitStatus = child.wait()?;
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
pub fn describe(command: &Command) -> String {
    let words = std::iter::once(command.get_program()).chain(command.get_args());
    words.map(|word| word.to_string_lossy()).collect::<Vec<_>>().join(" ")
}

fn cannot_start(command: &Command) -> String {
    format!("cannot start {}", command.get_program().display())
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
        assert!(run_within(Command::new("sleep").arg("60"), Duration::ZERO).is_err());
        assert!(
            run_within(&mut Command::new("true"), Duration::from_secs(60))
                .is_ok_and(|status| status.success())
        );
    }

    #[test]
    fn a_signal_reaches_its_process() {
        let mut process = Process::start(Command::new("sleep").arg("60")).expect("sleep starts");
        assert_eq!(process.terminate(Duration::from_secs(30)).expect("it ends").code(), None);
    }
}
