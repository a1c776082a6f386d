//! `throng backup --keep`: a series of backups in one place, each in a separate folder.
//!
//! ```text
//!   full ◄─ incremental ◄─ incremental    full ◄─ incremental ◄─ incremental    full ◄─ …
//!   └──────────── deleted ───────────┘                ▲ now − keep
//! ```
//!
//! A chain is deleted as a whole, when the full backup of the next one is older than `--keep`.

use std::fs::{self, File, TryLockError};
use std::io;
use std::path::Path;
use std::time::{Duration, Instant};

use throng_media::Location;
use throng_runtime::{errln, outln, unix_millis};

use super::manifest::MANIFEST;
use super::name::Name;
use super::repository::Repository;
use super::source::{CHAIN_MAX, Source};
use super::{Error, connect, write};
use crate::cli::BackupArgs;
use crate::error::Failure;

/// The longest pause after a backup has failed.
const RETRY_MAX: Duration = Duration::from_secs(600);

/// Adds one backup to the series, or with `--every` does so until the process is stopped.
pub(super) fn run(args: &BackupArgs, keep: Duration) -> Result<(), Failure> {
    repeat(args, keep).inspect_err(|_| report_no_backup(args))
}

/// Lets the alert fire if even the first backup fails. The failure itself is printed, so this one is not.
fn report_no_backup(args: &BackupArgs) {
    if let Some(file) = args.series.metrics_file.as_ref().filter(|file| !file.exists()) {
        let _ = write_metrics(file, 0);
    }
}

fn repeat(args: &BackupArgs, keep: Duration) -> Result<(), Failure> {
    let Some(every) = args.series.every else { return Series::open(args)?.add()?.finish(keep) };
    // A restart must not cause an additional backup.
    let mut pause = Series::open(args)?.age().map_or(Duration::ZERO, |age| every.saturating_sub(age));
    loop {
        outln!("next backup in {} s", pause.as_secs());
        std::thread::sleep(pause);
        let began = Instant::now();
        let added = Series::open(args).and_then(Series::add);
        pause = match added {
            Ok(series) => {
                // The backup was made, so a store that refuses deletions must not get one at every retry.
                series.finish(keep).unwrap_or_else(|failure| errln!("throng: {failure}"));
                every.saturating_sub(began.elapsed())
            }
            Err(failure @ Failure::Config(_)) => return Err(failure),
            Err(failure) => {
                report_no_backup(args);
                errln!("throng: {failure}");
                every.min(RETRY_MAX)
            }
        };
    }
}

struct Series<'a> {
    args: &'a BackupArgs,
    repository: Repository,
    /// The backups that were there at first, the oldest first.
    names: Vec<Name>,
    /// When the new backup began, by the clock of the cluster.
    began_ms: u64,
    _lock: Option<File>,
}

impl<'a> Series<'a> {
    fn open(args: &'a BackupArgs) -> Result<Self, Failure> {
        let repository = Repository::new(&args.out)?;
        let failed = |error| Failure::runtime(&args.out, error);
        let _lock =
            if let Repository::Folder(dir) = &repository { Some(lock(dir).map_err(failed)?) } else { None };
        if repository.size(MANIFEST).is_ok() {
            return Err(Failure::Config(format!(
                "{} is a single backup; --keep needs another directory",
                args.out
            )));
        }
        Ok(Self {
            args,
            names: repository.backups().map_err(failed)?,
            repository,
            began_ms: unix_millis(),
            _lock,
        })
    }

    /// Returns the age of the newest backup, if it can be read.
    fn age(&self) -> Option<Duration> {
        let newest = Source::at(&self.location(self.last_complete(|_| true).ok()??)).ok()?;
        unix_millis().checked_sub(newest.manifest().created_ms).map(Duration::from_millis)
    }

    fn add(mut self) -> Result<Self, Failure> {
        let (nodes, _) = connect(self.args)?;
        let history = nodes.history();
        let now = nodes.unix_ms;
        self.began_ms = now;
        let all = self.names.len();
        if let Some(newest) = self.names.last().filter(|newest| !newest.is_before(now)) {
            return Err(Failure::runtime(
                self.location(newest),
                "it is from the future; correct the clock, or delete it",
            ));
        }
        // A node that has lost its disk may begin a new, empty cluster. Its backups must not displace the others.
        self.names.retain(|name| name.history == history);
        let has_full = self
            .last_complete(|name| name.is_full && !name.is_before(self.ago(self.args.series.full_every)))?
            .is_some();
        let base = self.last_complete(|_| has_full)?;
        match self.write(&Name::new(now, &history, base.is_none()), base) {
            Err(Error::Base(why)) => {
                outln!("making a full backup: {why}");
                self.write(&Name::new(now, &history, true), None)?;
            }
            written => written?,
        }
        if all > self.names.len() {
            outln!(
                "{} backups are of other clusters or from before a restore, and stay until you delete them",
                all - self.names.len()
            );
        }
        Ok(self)
    }

    /// Deletes old backups, and reports the success.
    fn finish(self, keep: Duration) -> Result<(), Failure> {
        self.prune(self.ago(keep))?;
        let Some(file) = &self.args.series.metrics_file else { return Ok(()) };
        write_metrics(file, self.began_ms)
            .map_err(|error| Failure::runtime(format!("cannot write {}", file.display()), error))
    }

    fn write(&self, name: &Name, base: Option<&Name>) -> Result<(), Error> {
        let chain = base.map(|base| self.chain(base)).transpose().map_err(Error::Base)?;
        let (nodes, operator) = connect(self.args)?;
        if nodes.history() != name.history {
            return Err(Failure::runtime(nodes.first(), "another cluster has answered").into());
        }
        let written = write(self.args, (nodes, operator), &self.location(name), base.zip(chain.as_ref()));
        written.inspect_err(|_| drop(self.repository.delete(name))) // what stays is deleted with its chain
    }

    /// Opens the chain that ends with a backup, if it can be continued.
    fn chain(&self, last: &Name) -> Result<Source, Failure> {
        let chain = Source::at(&self.location(last))?;
        if chain.len() == CHAIN_MAX {
            return Err(Failure::Runtime(format!("the last one was {CHAIN_MAX} backups ago")));
        }
        chain.check_sizes().map(|()| chain)
    }

    /// Deletes the chains that no restore to this time or a later one needs.
    fn prune(&self, oldest_ms: u64) -> Result<(), Failure> {
        let Some(first) = self.last_complete(|name| name.is_full && name.is_before(oldest_ms))? else {
            return Ok(());
        };
        // From the newest, so that an interruption leaves no backup without its base.
        for name in self.names.iter().rev().filter(|name| *name < first) {
            let location = self.location(name);
            self.repository
                .delete(name)
                .map_err(|error| Failure::runtime(format!("cannot delete {location}"), error))?;
            outln!("deleted {location}");
        }
        Ok(())
    }

    fn last_complete(&self, is_wanted: impl Fn(&&Name) -> bool) -> Result<Option<&Name>, Failure> {
        let found = self.repository.last_complete(self.names.iter().filter(is_wanted));
        found.map_err(|error| Failure::runtime(&self.args.out, error))
    }

    fn ago(&self, time: Duration) -> u64 {
        self.began_ms.saturating_sub(time.as_millis() as u64)
    }

    fn location(&self, name: &Name) -> Location {
        self.args.out.join(&name.to_string())
    }
}

fn lock(dir: &Path) -> io::Result<File> {
    throng_runtime::create_private_dir(dir)?;
    let file = File::create(dir.join(".lock"))?;
    match file.try_lock() {
        Ok(()) => Ok(file),
        Err(TryLockError::WouldBlock) => Err(io::Error::other("another backup is being written there")),
        Err(TryLockError::Error(error)) => Err(error),
    }
}

/// Replaces the file in one step, as the textfile collector of Prometheus's node exporter requires.
fn write_metrics(file: &Path, began_ms: u64) -> io::Result<()> {
    let name = "throng_backup_timestamp_seconds";
    let draft = file.with_added_extension("new");
    let help = format!("# HELP {name} When the last successful backup began; 0 if there is none.");
    fs::write(&draft, format!("{help}\n# TYPE {name} gauge\n{name} {}\n", began_ms / 1_000))?;
    fs::rename(draft, file)
}
