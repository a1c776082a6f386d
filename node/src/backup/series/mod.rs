//! `throng backup --keep`: a series of backups in one place, each in a separate folder.
//!
//! ```text
//!   full ◄─ incremental ◄─ incremental    full ◄─ incremental ◄─ incremental    full ◄─ …
//!   └──────────── deleted ───────────┘                ▲ now − keep
//! ```
//!
//! A chain is deleted as a whole, when the full backup of a later one is complete, intact and older than `--keep`.

mod prune;

use std::fs::{self, File, TryLockError};
use std::io;
use std::os::unix::fs::{MetadataExt, PermissionsExt};
use std::path::Path;
use std::rc::Rc;
use std::time::{Duration, Instant};

use throng_media::Location;
use throng_ops::status::ClockView;
use throng_runtime::{errln, outln, unix_millis};

use super::{Error, connect, write};
use crate::archive::blobs;
use crate::archive::manifest::{MANIFEST, Manifest};
use crate::archive::name::Name;
use crate::archive::repository::Repository;
use crate::archive::secret::Secret;
use crate::archive::source::{CHAIN_MAX, Source, Stored};
use crate::cli::BackupArgs;
use crate::error::Failure;

/// The longest pause after a backup has failed.
const RETRY_MAX: Duration = Duration::from_secs(600);

/// Incremental backups do not read the files of their chain, so they would continue a damaged one.
pub(super) const DAMAGE_ADVICE: &str =
    "if a backup of a series is damaged, move its folder away, so that no new one needs it";

/// Lets the alert fire. The failure of the backup is printed, so one of this step is not.
pub(super) fn report_failure(args: &BackupArgs) {
    let Some(file) = &args.series.metrics_file else { return };
    let before = fs::read_to_string(file).unwrap_or_default();
    let success_s = before.split_whitespace().next_back().and_then(|seconds| seconds.parse().ok());
    let _ = write_metrics(file, success_s.unwrap_or(0), true);
}

/// Adds one backup to the series, or with `--every` does so until the process is stopped.
pub(super) fn run(args: &BackupArgs, secret: Option<&Secret>, keep: Duration) -> Result<(), Failure> {
    let Some(every) = args.series.every else { return Series::open(args, secret)?.add()?.finish(keep) };
    // A restart must not cause an additional backup.
    let mut pause = Series::open(args, secret)?.age().map_or(Duration::ZERO, |age| every.saturating_sub(age));
    loop {
        outln!("next backup in {} s", pause.as_secs());
        std::thread::sleep(pause);
        let began = Instant::now();
        let added = Series::open(args, secret).map_err(Error::Other).and_then(Series::add);
        // If a backup was made, neither lost files nor a store that refuses deletions must cause one at every retry.
        let (outcome, is_made) = match added {
            Ok(series) => (series.finish(keep), true),
            Err(Error::Incomplete(failure)) => (Err(failure), true),
            Err(Error::Other(failure @ Failure::Config(_))) => return Err(failure),
            Err(Error::Base(failure) | Error::Other(failure)) => (Err(failure), false),
        };
        if let Err(failure) = outcome {
            report_failure(args);
            errln!("throng: {failure}");
        }
        pause = if is_made { every.saturating_sub(began.elapsed()) } else { every.min(RETRY_MAX) };
    }
}

struct Series<'a> {
    args: &'a BackupArgs,
    secret: Option<&'a Secret>,
    repository: Rc<Repository>,
    /// The backups that were there at first, the oldest first.
    names: Vec<Name>,
    /// Those of the clusters that this one has replaced, which are not among `names`.
    replaced: Vec<Name>,
    /// When the new backup began, by the clock of the cluster.
    began: ClockView,
    _lock: Option<File>,
}

impl<'a> Series<'a> {
    fn open(args: &'a BackupArgs, secret: Option<&'a Secret>) -> Result<Self, Failure> {
        let repository = Repository::new(args.out())?;
        let failed = |error| Failure::runtime(args.out(), error);
        let _lock =
            if let Repository::Folder(dir) = &repository { Some(lock(dir).map_err(failed)?) } else { None };
        if repository.size(MANIFEST).is_ok() {
            return Err(Failure::Config(format!(
                "{} is a single backup; --keep needs another directory",
                args.out()
            )));
        }
        Ok(Self {
            args,
            secret,
            replaced: Vec::new(),
            names: repository.backups().map_err(failed)?,
            repository: Rc::new(repository),
            began: ClockView::default(),
            _lock,
        })
    }

    /// Returns the age of the newest backup, if it can be read.
    fn age(&self) -> Option<Duration> {
        let newest = Source::at(&self.location(self.last_finished(|_| true).ok()??)).ok()?;
        unix_millis().checked_sub(newest.manifest().created_ms).map(Duration::from_millis)
    }

    fn add(mut self) -> Result<Self, Error> {
        let (nodes, _) = connect(self.args)?;
        let history = nodes.history();
        let now = nodes.clock.trusted_ms;
        self.began = nodes.clock;
        let future = self.names.split_off(self.names.partition_point(|name| name.is_before(now)));
        // A node that has lost its disk may begin a new, empty cluster. Its backups must not displace the others.
        let others = Vec::from_iter(self.names.extract_if(.., |name| name.history != history));
        let last = self.last()?;
        let replaced = nodes.replaced(last.as_ref());
        self.replaced = others.iter().filter(|name| replaced.contains(&name.history)).cloned().collect();
        let has_full = self
            .last_finished(|name| name.is_full && !name.is_before(self.ago(self.args.series.full_every)))?
            .is_some();
        let base = self.last_finished(|_| has_full)?;
        match self.write(&Name::new(now, &history, base.is_none()), base, last.as_ref()) {
            Err(Error::Base(why)) => {
                outln!("making a full backup: {why}");
                self.write(&Name::new(now, &history, true), None, last.as_ref())?;
            }
            written => written?,
        }
        if others.len() > self.replaced.len() {
            outln!(
                "{} backups of other clusters stay; if this one was restored from them and they have ended for good, run \
                 `throng adopt-files`",
                others.len() - self.replaced.len()
            );
        }
        // A restore would take it for the newest one.
        let reason = "it is from the future, so no old backups are deleted; correct the clock, or delete it";
        match future.last() {
            Some(name) => Err(Error::Incomplete(Failure::runtime(self.location(name), reason))),
            None => Ok(self),
        }
    }

    /// Deletes old backups, and reports the success.
    fn finish(self, keep: Duration) -> Result<(), Failure> {
        if self.args.without_quorum {
            report_failure(self.args);
            return Ok(());
        }
        self.prune(self.began.confirmed_ms.saturating_sub(keep.as_millis() as u64))?;
        let Some(file) = &self.args.series.metrics_file else { return Ok(()) };
        write_metrics(file, self.began.trusted_ms / 1_000, false)
            .map_err(|error| Failure::runtime(format!("cannot write {}", file.display()), error))
    }

    /// Returns the last manifest that can be read. A series keeps its secret, or a lost or replaced file would in time leave
    /// only backups that are open to all, or to no one.
    fn last(&self) -> Result<Option<Manifest>, Failure> {
        let last = self.names.iter().rev().find_map(|name| self.stored(name).transpose()).transpose()?;
        let Some(last) = last else { return Ok(None) };
        let refusal = match self.secret {
            Some(secret) => last.check_secret(secret).err().map(|wrong| wrong.to_string()),
            None => {
                last.manifest.seal.as_ref().map(|_| "it is encrypted, and there is no --secret".to_owned())
            }
        };
        match refusal {
            Some(why) => Err(Failure::Config(format!(
                "cannot continue {}: {why}; give the secret of this series, or begin a new one in another place",
                self.args.out()
            ))),
            None => Ok(Some(last.manifest)),
        }
    }

    fn write(&self, name: &Name, base: Option<&Name>, last: Option<&Manifest>) -> Result<(), Error> {
        let chain = base.map(|base| self.base(base)).transpose().map_err(Error::Base)?;
        let (nodes, operator) = connect(self.args)?;
        if nodes.history() != name.history {
            return Err(Failure::runtime(nodes.first(), "another cluster has answered").into());
        }
        let out = self.location(name);
        let written = write(self.args, self.secret, (nodes, operator), &out, base.zip(chain.as_ref()), last);
        if let Err(Error::Base(_) | Error::Other(_)) = written {
            let _ = self.repository.delete(name); // what stays is deleted with its chain
        }
        written?;
        if name.is_full { self.compare_files(name).map_err(Error::Incomplete) } else { Ok(()) }
    }

    /// Fails if a new full backup shows that a file has changed in the store. It may have been made because older ones cannot be
    /// read, so that is no failure here.
    fn compare_files(&self, name: &Name) -> Result<(), Failure> {
        let older = Vec::from_iter(self.names.iter().filter_map(|name| self.stored(name).ok()?));
        let Ok(Some(blob)) = self.source(name)?.changed_blob(older.iter()) else {
            return Ok(());
        };
        Err(Failure::Runtime(format!(
            "the backup was made, but the file {} has changed in the store; get it back from the oldest backup that has it, \
             and repeat this command with --full-every 1s, or move the older backups away if the store is right",
            blobs::folder(blob)
        )))
    }

    /// A backup that the secret does not open stays unreadable, except for its manifest.
    fn stored(&self, name: &Name) -> Result<Option<Stored>, Failure> {
        let mut found = Stored::find(&self.repository, name, self.location(name))?;
        if let Some((stored, secret)) = found.as_mut().zip(self.secret) {
            let _ = stored.unlock(secret);
        }
        Ok(found)
    }

    fn source(&self, name: &Name) -> Result<Source, Failure> {
        let mut source = Source::at(&self.location(name))?;
        self.secret.map_or(Ok(()), |secret| source.unlock(secret)).map(|()| source)
    }

    /// Opens the chain that ends with a backup, if all its files are there.
    fn chain(&self, last: &Name) -> Result<Source, Failure> {
        let chain = self.source(last)?;
        chain.check_sizes(true).map(|()| chain)
    }

    /// Like [`Series::chain`], if the next backup can continue it.
    fn base(&self, last: &Name) -> Result<Source, Failure> {
        let chain = self.chain(last)?;
        if chain.len() == CHAIN_MAX {
            return Err(Failure::Runtime(format!("the last one was {CHAIN_MAX} backups ago")));
        }
        if self.secret.is_some() && chain.manifest().seal.is_none() {
            return Err(Failure::Runtime("the earlier ones are not encrypted".into()));
        }
        Ok(chain)
    }

    fn last_finished(&self, is_wanted: impl Fn(&&Name) -> bool) -> Result<Option<&Name>, Failure> {
        let found = self.repository.last_finished(self.names.iter().filter(is_wanted));
        found.map_err(|error| Failure::runtime(self.args.out(), error))
    }

    fn ago(&self, time: Duration) -> u64 {
        self.began.trusted_ms.saturating_sub(time.as_millis() as u64)
    }

    fn location(&self, name: &Name) -> Location {
        self.args.out().join(&name.to_string())
    }
}

fn lock(dir: &Path) -> io::Result<File> {
    throng_runtime::create_private_dir(dir)?;
    // 65534 owns the files of root on a share that squashes it.
    if rustix::process::geteuid().is_root() && !matches!(dir.metadata()?.uid(), 0 | 65_534) {
        return Err(io::Error::other("its owner could not continue a backup of root; use `sudo -u OWNER`"));
    }
    let file = File::create(dir.join(".lock"))?;
    match file.try_lock() {
        Ok(()) => Ok(file),
        Err(TryLockError::WouldBlock) => Err(io::Error::other("another backup is being written there")),
        Err(TryLockError::Error(error)) => Err(error),
    }
}

/// Replaces the file in one step, as the textfile collector of Prometheus's node exporter requires.
fn write_metrics(file: &Path, success_s: u64, has_failed: bool) -> io::Result<()> {
    let gauge =
        |name, help, value: u64| format!("# HELP {name} {help}\n# TYPE {name} gauge\n{name} {value}\n");
    let gauges = [
        gauge("throng_backup_failed", "1 if the last backup has failed or is incomplete.", has_failed.into()),
        gauge(
            "throng_backup_timestamp_seconds",
            "When the last successful backup began; 0 if there is none.",
            success_s,
        ),
    ];
    let draft = file.with_added_extension("new");
    fs::write(&draft, gauges.concat())?;
    // The node exporter runs as another user.
    fs::set_permissions(&draft, PermissionsExt::from_mode(0o644))?;
    fs::rename(draft, file)
}
