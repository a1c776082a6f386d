//! A PostgreSQL server for a check, in a temporary directory. It accepts connections only on a Unix socket there, and
//! stops when the value is dropped.

use std::fs;
use std::os::unix::fs::{MetadataExt, chown};
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, anyhow, ensure};

use crate::file::{self, Folder};
use crate::process::{Process, describe, output_of, run_within};
use crate::wait::PATIENCE;

/// Where Debian installs each version. Elsewhere, the programs are in the path.
const DEBIAN: &str = "/usr/lib/postgresql";

/// The user that Debian creates for the server. PostgreSQL refuses to run as root.
const ACCOUNT: &str = "postgres";

/// A running server.
pub struct Postgres {
    programs: PathBuf,
    folder: Folder,
    /// User and group of the server's processes, if they differ from ours.
    account: Option<(u32, u32)>,
    server: Option<Process>,
}

impl Postgres {
    /// Creates a server with an empty database and waits until it accepts connections.
    pub fn start() -> Result<Self> {
        let folder = Folder::new()?;
        let mut postgres = Self { programs: programs(), account: account(&folder)?, folder, server: None };
        if let Some((user, group)) = postgres.account {
            file::at(&*postgres.folder, |folder| chown(folder, Some(user), Some(group)))?;
        }
        let data = postgres.folder.join("data");
        let mut initdb = postgres.command("initdb");
        initdb.args(["--auth=trust", "--encoding=UTF8", "--no-locale", "--no-sync", "--username", ACCOUNT]);
        postgres.run(initdb.arg("--pgdata").arg(&data))?;
        let mut server = postgres.command("postgres");
        server.arg("-D").arg(&data).arg("-k").arg(&*postgres.folder);
        server.args(["-c", "listen_addresses=", "-c", "fsync=off"]);
        server.stderr(file::create(postgres.folder.join("log"))?);
        postgres.server = Some(Process::start(&mut server)?);
        postgres.wait()?;
        Ok(postgres)
    }

    /// Creates an empty database and returns its URL.
    pub fn database(&self, name: &str) -> Result<String> {
        self.run(self.command("createdb").arg("-h").arg(&*self.folder).args(["-U", ACCOUNT, name]))?;
        Ok(format!("postgres://{ACCOUNT}@localhost/{name}?host={}", self.folder.display()))
    }

    /// The directory of the server's programs, or an empty path if they are in `PATH`.
    pub fn programs(&self) -> &Path {
        &self.programs
    }

    /// A program of the server, as its user and without output.
    fn command(&self, name: &str) -> Command {
        let mut command = Command::new(self.programs.join(name));
        command.current_dir(&*self.folder).stdin(Stdio::null()).stdout(Stdio::null());
        if let Some((user, group)) = self.account {
            command.uid(user).gid(group);
        }
        command
    }

    fn run(&self, command: &mut Command) -> Result<()> {
        ensure!(run_within(command, PATIENCE)?.success(), "failed: {}", describe(command));
        Ok(())
    }

    fn wait(&mut self) -> Result<()> {
        let deadline = Instant::now() + PATIENCE;
        while Instant::now() < deadline {
            if self.run(self.command("pg_isready").arg("-h").arg(&*self.folder)).is_ok() {
                return Ok(());
            }
            if !self.server.as_mut().is_some_and(Process::is_running) {
                break;
            }
            thread::sleep(Duration::from_millis(50));
        }
        let log = fs::read_to_string(self.folder.join("log")).unwrap_or_default();
        Err(anyhow!("PostgreSQL did not start:\n{log}"))
    }
}

impl Drop for Postgres {
    fn drop(&mut self) {
        if let Some(mut server) = self.server.take() {
            // An immediate stop ends all processes of the server. These only fail if it has already exited.
            let _ = self.run(
                self.command("pg_ctl").args(["stop", "-m", "immediate", "-D"]).arg(self.folder.join("data")),
            );
            let _ = server.wait_within(PATIENCE);
        }
    }
}

/// The directory of the newest version's programs, or an empty path if they are in `PATH`.
fn programs() -> PathBuf {
    let versions = fs::read_dir(DEBIAN).into_iter().flatten().flatten().map(|entry| entry.path().join("bin"));
    let complete = versions.filter(|folder| folder.join("initdb").exists());
    let number = |folder: &PathBuf| folder.parent()?.file_name()?.to_str()?.parse::<u32>().ok();
    complete.max_by_key(number).unwrap_or_default()
}

/// The user and group for the server, if we are root. `ours` is a file that we own.
fn account(ours: &Path) -> Result<Option<(u32, u32)>> {
    if fs::metadata(ours)?.uid() != 0 {
        return Ok(None);
    }
    let id = |flag| {
        let number = output_of(Command::new("id").args([flag, ACCOUNT]))?;
        number.trim().parse().ok().with_context(|| format!("the user {ACCOUNT} has no id: {number}"))
    };
    Ok(Some((id("-u")?, id("-g")?)))
}
