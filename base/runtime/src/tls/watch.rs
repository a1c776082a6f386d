//! Detects renewed credentials, so that a process does not have to be restarted.

use std::fs;
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};

use super::{CredentialsError, PeerTls, PeerTlsFiles};

/// The result of checking the files.
#[derive(Debug)]
pub enum Look<E = CredentialsError> {
    /// The files have not changed since they were last loaded or refused.
    Unchanged,
    /// New handshakes use the new files.
    Reloaded,
    /// The files have changed but cannot be used, so the old credentials stay in use. Loading is retried at every
    /// check, but an error is reported only once per change.
    Refused(E),
}

/// Inode, modification time and size of a file. At least one of them changes if a file is renewed by renaming.
type Stamp = Option<(u64, i64, i64, u64)>;

/// Watches a group of related files.
#[derive(Debug)]
pub struct FileWatch<const FILES: usize> {
    paths: [PathBuf; FILES],
    used: [Stamp; FILES],
    refused: Option<[Stamp; FILES]>,
}

impl<const FILES: usize> FileWatch<FILES> {
    /// Starts watching. Call this before reading the files, so that a change in between is noticed.
    pub fn new(paths: [PathBuf; FILES]) -> Self {
        let used = stamps(&paths);
        Self { paths, used, refused: None }
    }

    /// Returns the paths of the files.
    pub fn paths(&self) -> &[PathBuf; FILES] {
        &self.paths
    }

    /// Checks the files and calls `take` if they have changed. The files are small enough to be read on a loop's
    /// thread.
    pub fn look<E>(&mut self, take: impl FnOnce(&Self) -> Result<(), E>) -> Look<E> {
        let found = stamps(&self.paths);
        if found == self.used {
            return Look::Unchanged;
        }
        match take(self) {
            Ok(()) => {
                self.used = found;
                self.refused = None;
                Look::Reloaded
            }
            Err(_) if self.refused == Some(found) => Look::Unchanged,
            Err(error) => {
                self.refused = Some(found);
                Look::Refused(error)
            }
        }
    }
}

fn stamps<const FILES: usize>(paths: &[PathBuf; FILES]) -> [Stamp; FILES] {
    paths.each_ref().map(|path| stamp(path))
}

fn stamp(path: &Path) -> Stamp {
    let found = fs::metadata(path).ok()?;
    Some((found.ino(), found.mtime(), found.mtime_nsec(), found.len()))
}

/// Watches the files of a [`PeerTls`].
#[derive(Debug)]
pub struct CertificateWatch {
    tls: PeerTls,
    files: PeerTlsFiles,
    watch: FileWatch<3>,
}

impl CertificateWatch {
    /// Loads the files and watches them for changes.
    ///
    /// # Errors
    /// [`CredentialsError`]: the files cannot be used.
    pub fn new(files: PeerTlsFiles) -> Result<Self, CredentialsError> {
        let PeerTlsFiles { certificate, key, authorities } = files.clone();
        let watch = FileWatch::new([certificate, key, authorities]);
        let tls = PeerTls::load(&files)?;
        Ok(Self { tls, files, watch })
    }

    /// Returns the credentials. Clones are updated by every reload.
    pub fn tls(&self) -> &PeerTls {
        &self.tls
    }

    /// Checks the files and loads them if they have changed.
    pub fn look(&mut self) -> Look {
        self.watch.look(|_| self.tls.reload(&self.files))
    }
}
