//! Runs commands of `./x` in the background of the other CI steps. Each writes to its own log, which is printed at the
//! end.

use std::env;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};

use anyhow::Result;
use throng_rig::failures::Tail;
use throng_rig::file;
use throng_rig::process::Process;
use throng_rig::tally::Tally;

const LOGS: &str = "target/ci";

/// Time limit for a command. Each takes a few minutes on a quiet machine, and a quarter of an hour on a busy one.
const LONGEST: Duration = Duration::from_secs(2_700);

/// Commands that run one after the other in the background.
pub(crate) struct Background(Vec<&'static str>, JoinHandle<Vec<(Result<Tally>, f64)>>);

impl Background {
    /// Starts the first command. The others follow, each after the one before it.
    pub(crate) fn start(commands: &'static [&'static str]) -> Self {
        let work = || commands.iter().map(|name| timed(name)).collect();
        Self(commands.to_vec(), thread::spawn(work))
    }

    /// Waits for all commands and prints their output. Returns the name, result and seconds of each.
    pub(crate) fn finish(self) -> Vec<(&'static str, Tally, f64)> {
        let results = self.1.join().expect("errors are returned");
        let print = |(name, (result, seconds)): (&'static str, (Result<Tally>, f64))| {
            let output = fs::read(log(name)).unwrap_or_default();
            let output = String::from_utf8_lossy(&output);
            println!("\n=== {name}\n{output}");
            let tally = result.unwrap_or_else(|reason| {
                println!("{name}: {reason:#}");
                Tally::FAIL
            });
            if tally.failed > 0 {
                let mut tail = Tail::default();
                output.split_inclusive('\n').for_each(|line| tail.push(line));
                tail.remember(&format!("./x {name}"));
            }
            (name, tally, seconds)
        };
        self.0.into_iter().zip(results).map(print).collect()
    }
}

fn log(name: &str) -> PathBuf {
    Path::new(LOGS).join(name).with_extension("log")
}

fn timed(name: &str) -> (Result<Tally>, f64) {
    let started = Instant::now();
    (run(name), started.elapsed().as_secs_f64())
}

fn run(name: &str) -> Result<Tally> {
    let log = log(name);
    let counts = Path::new(LOGS).join(name).with_extension("tally");
    file::create_dir(LOGS)?;
    let _ = fs::remove_file(&counts); // an earlier run may have left it
    let mut command = Command::new(env::current_exe()?);
    command.arg(name).env("THRONG_TALLY_FILE", &counts).stdin(Stdio::null());
    let status = Process::start_logged(&mut command, file::create(log)?)?.wait_within(LONGEST)?;
    let counts = fs::read_to_string(&counts).unwrap_or_default();
    Ok(Tally::of_counts(&counts).unwrap_or_default().or_failed(status.success()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_command_that_counts_nothing_has_failed() {
        // The program is this test binary, which runs no test of this name.
        let results = Background::start(&["no-such-test"]).finish();
        assert!(matches!(results[..], [("no-such-test", Tally::FAIL, _)]));
    }
}
