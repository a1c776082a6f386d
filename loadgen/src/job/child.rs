//! The process of a job, and the temporary directory with its profile and results.

use std::ffi::OsString;
use std::fs::{self, File};
use std::io::{self, Read, Seek, SeekFrom};
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{self, Command, ExitStatus, Stdio};

use rustix::process::{Pid, Signal, getppid, kill_process, set_parent_process_death_signal};
use serde_json::Value;
use tempfile::TempDir;

use super::{Job, option};
use crate::exit::{Exit, Failure};

const PROFILE: &str = "profile.toml";
const REPORT: &str = "report.json";
const HLOG: &str = "run.hlog";
const ERRORS: &str = "errors.txt";
const BARRIER: &str = "barrier";

/// A running job. Dropping it kills the process and removes its files.
pub(crate) struct Child {
    process: process::Child,
    folder: TempDir,
    profile_name: String,
    /// Its interval log.
    pub(crate) intervals: Tail,
    /// Its standard error.
    pub(crate) progress: Tail,
}

/// A file to which the child appends lines.
pub(crate) struct Tail {
    path: PathBuf,
    /// Number of bytes that were taken.
    taken: u64,
}

impl Child {
    /// `options` are those of this machine. The kernel kills the process when the calling thread ends.
    pub(crate) fn start(job: &Job, options: &[OsString]) -> Result<Self, Failure> {
        let start = || -> io::Result<Self> {
            let folder = tempfile::Builder::new().prefix("throng-loadgen-").tempdir()?;
            let mut command = command(job, folder.path())?;
            command.args(options);
            let [intervals, progress] =
                [HLOG, ERRORS].map(|name| Tail { path: folder.path().join(name), taken: 0 });
            let profile_name = job.profile.name.clone();
            Ok(Self { process: command.spawn()?, folder, profile_name, intervals, progress })
        };
        start().map_err(|error| Failure::preflight(format!("cannot start a generator: {error}")))
    }

    /// Sends a signal, unless the process has ended.
    pub(crate) fn signal(&mut self, signal: Signal) {
        if matches!(self.process.try_wait(), Ok(None)) {
            // The process id stays valid until we have waited for the process.
            let _ = kill_process(Pid::from_child(&self.process), signal);
        }
    }

    /// Whether it waits for [`Child::release`].
    pub(crate) fn is_waiting(&self) -> bool {
        self.folder.path().join(BARRIER).exists()
    }

    pub(crate) fn release(&self) -> io::Result<()> {
        fs::remove_file(self.folder.path().join(BARRIER))
    }

    /// Returns the report once the process has ended, or the reason why it has none.
    pub(crate) fn poll(&mut self) -> Option<Result<Value, Failure>> {
        let status = match self.process.try_wait() {
            Ok(status) => status?,
            Err(error) => {
                return Some(Err(Failure::preflight(format!("cannot wait for the generator: {error}"))));
            }
        };
        let report = fs::read(self.folder.path().join(REPORT))
            .ok()
            .and_then(|json| serde_json::from_slice(&json).ok());
        Some(report.ok_or_else(|| self.failure(status)))
    }

    fn failure(&self, status: ExitStatus) -> Failure {
        let errors = fs::read_to_string(self.folder.path().join(ERRORS)).unwrap_or_default();
        let is_error =
            |line| ["throng-loadgen: ", "error: "].iter().find_map(|prefix| str::strip_prefix(line, prefix));
        let exit = status.code().and_then(|code| Exit::from_code(code.try_into().ok()?));
        match (exit, errors.lines().rev().find_map(is_error)) {
            (Some(exit @ (Exit::Usage | Exit::Preflight)), Some(sentence)) => {
                let path = self.folder.path().join(PROFILE);
                Failure::new(exit, sentence.replace(&*path.to_string_lossy(), &self.profile_name))
            }
            (Some(Exit::Output), _) => {
                let path = self.folder.path().display();
                Failure::new(Exit::Output, format!("the generator cannot write its report to {path}"))
            }
            _ => Failure::preflight(format!("the generator ended without a report ({status})")),
        }
    }
}

impl Tail {
    /// Returns the complete lines that were added since the last call, up to `bytes_max`.
    pub(crate) fn take(&mut self, bytes_max: u64) -> String {
        let mut lines = Vec::new();
        // The file may not exist yet. After other errors, the next call tries again.
        let _ = File::open(&self.path).and_then(|mut file| {
            file.seek(SeekFrom::Start(self.taken))?;
            file.take(bytes_max).read_to_end(&mut lines)
        });
        lines.truncate(lines.iter().rposition(|byte| *byte == b'\n').map_or(0, |last| last + 1));
        self.taken += lines.len() as u64;
        String::from_utf8_lossy(&lines).into_owned()
    }
}

impl Drop for Child {
    fn drop(&mut self) {
        // Both only fail if the process has already ended.
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

fn command(job: &Job, folder: &Path) -> io::Result<Command> {
    fs::write(folder.join(PROFILE), toml::to_string(&job.profile).map_err(io::Error::other)?)?;
    let mut command = Command::new(std::env::current_exe()?);
    command.arg(option("parent", process::id().to_string())).args(["run", "profile"]);
    command.arg(folder.join(PROFILE)).args(job.options());
    command.args([option("json", folder.join(REPORT)), option("hlog", folder.join(HLOG))]);
    command.arg(option("barrier", folder.join(BARRIER)));
    command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(File::create(folder.join(ERRORS))?);
    // In its own group, the child does not get the terminal's Ctrl-C. The parent decides how it ends.
    command.process_group(0);
    Ok(command)
}

/// Makes sure that this process does not keep sending if its parent is killed.
pub(crate) fn exit_with_parent(parent: i32) -> Result<(), Failure> {
    set_parent_process_death_signal(Some(Signal::KILL))
        .map_err(|error| Failure::preflight(format!("cannot follow the parent process: {error}")))?;
    if Pid::as_raw(getppid()) == parent {
        Ok(())
    } else {
        Err(Failure::preflight("the parent process has ended"))
    }
}
