//! The record of the cluster's backups, which each node keeps in its data directory.

use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::{fs, io};

use serde::{Deserialize, Serialize};
use throng_ops::backup::{BackupsView, Made};
use throng_runtime::unix_millis;

/// The file in the data directory, and its name while it is written.
pub(crate) const BACKUP_FILES: [&str; 2] = ["BACKUPS", "BACKUPS.tmp"];

/// The content of the file. It is not synced, because without it the node only warns later, and more backups stay.
#[derive(Clone, Default, Serialize, Deserialize)]
struct Stored {
    /// When the last backup began, or else when this record did. Unix milliseconds.
    since_ms: u64,
    is_made: bool,
    is_on_own_disk: bool,
    /// See [`throng_ops::restore::Choices::origins`].
    origins: Vec<String>,
    are_origins_gone: bool,
}

impl Stored {
    fn write(&self, dir: &Path) -> io::Result<()> {
        let [path, draft] = BACKUP_FILES.map(|name| dir.join(name));
        fs::write(&draft, serde_json::to_vec(self)?)?;
        fs::rename(draft, path)
    }
}

pub(crate) struct BackupRecord {
    stored: Mutex<Stored>,
    /// The data directory. It is locked while the file is written, so that readers do not wait for the disk.
    dir: Mutex<PathBuf>,
}

impl BackupRecord {
    /// Begins the record of a node that is being restored.
    pub(crate) fn restore(dir: &Path, origins: Vec<String>) -> io::Result<()> {
        Stored { since_ms: unix_millis(), origins, ..Stored::default() }.write(dir)
    }

    /// Reads the record, or begins one. Call it once the data directory is locked.
    pub(crate) fn open(dir: &Path) -> Self {
        let found =
            fs::read(dir.join(BACKUP_FILES[0])).ok().and_then(|bytes| serde_json::from_slice(&bytes).ok());
        let stored = found.unwrap_or_else(|| {
            let stored = Stored { since_ms: unix_millis(), ..Stored::default() };
            if let Err(error) = stored.write(dir) {
                tracing::warn!(%error, "cannot begin the record of backups in the data directory");
            }
            stored
        });
        Self { stored: Mutex::new(stored), dir: Mutex::new(dir.to_owned()) }
    }

    pub(crate) fn view(&self) -> BackupsView {
        let Stored { since_ms, is_made, is_on_own_disk, origins, are_origins_gone } =
            lock(&self.stored).clone();
        BackupsView {
            // A time in the future must not silence the alert until then.
            age_ms: since_ms.abs_diff(unix_millis()),
            is_made,
            is_on_own_disk,
            replaced: if are_origins_gone { origins } else { Vec::new() },
        }
    }

    pub(crate) fn note_backup(&self, made: &Made) -> io::Result<()> {
        let disk = |path: &Path| fs::metadata(path).ok().map(|it| it.dev());
        let own_disk = disk(&lock(&self.dir));
        let is_on_own_disk =
            own_disk.is_some() && made.folder.as_ref().and_then(|it| disk(it.as_ref())) == own_disk;
        self.change(|stored| {
            stored.since_ms = made.began_ms;
            stored.is_made = true;
            stored.is_on_own_disk = is_on_own_disk;
        })
    }

    /// Notes that the cluster from which this one was restored has ended. Returns false if this one was not restored.
    pub(crate) fn note_origins_gone(&self) -> io::Result<bool> {
        if lock(&self.stored).origins.is_empty() {
            return Ok(false);
        }
        self.change(|stored| stored.are_origins_gone = true).map(|()| true)
    }

    fn change(&self, change: impl FnOnce(&mut Stored)) -> io::Result<()> {
        let dir = lock(&self.dir);
        change(&mut lock(&self.stored));
        let stored = lock(&self.stored).clone();
        stored.write(&dir)
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
