//! The directory of a backup while it is written.

use std::fs::{self, File};
use std::io::{self, Read, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};

use anyhow::anyhow;

use super::manifest::{Checksum, MANIFEST, Manifest};
use crate::error::Failure;

/// Name of the manifest until it is complete. It is created first, so that two backups cannot share a directory.
const UNFINISHED: &str = "MANIFEST.unfinished";

/// Why a part was not copied.
pub(super) enum CopyError {
    /// A node has failed. Another attempt may succeed.
    Source(anyhow::Error),
    /// The file cannot be written, or a node refuses the operator token.
    Final(Failure),
}

impl From<Failure> for CopyError {
    fn from(failure: Failure) -> Self {
        match failure {
            Failure::Runtime(reason) => Self::Source(anyhow!(reason)),
            refused => Self::Final(refused),
        }
    }
}

/// A directory without a manifest. Its files are removed if it is dropped before [`Folder::finish`].
pub(super) struct Folder {
    dir: PathBuf,
    files: Vec<PathBuf>,
}

impl Folder {
    /// Creates the directory, or takes an empty one.
    pub(super) fn create(dir: &Path) -> Result<Self, Failure> {
        let failed = |error| Failure::runtime(format!("cannot create {}", dir.display()), error);
        throng_runtime::create_private_dir(dir).map_err(failed)?;
        if fs::read_dir(dir).map_err(failed)?.next().is_some() {
            return Err(Failure::Runtime(format!(
                "{} is not empty; a backup needs an empty directory",
                dir.display()
            )));
        }
        let manifest = dir.join(UNFINISHED);
        File::options().write(true).create_new(true).mode(0o600).open(&manifest).map_err(failed)?;
        Ok(Self { dir: dir.to_owned(), files: vec![manifest] })
    }

    /// Writes a file, in place of an earlier attempt, and passes its path to `check`.
    pub(super) fn copy<T>(
        &mut self,
        name: &str,
        mut source: impl Read,
        check: impl FnOnce(&Path) -> Result<T, CopyError>,
    ) -> Result<(Checksum, T), CopyError> {
        let path = self.dir.join(name);
        let failed =
            |error| CopyError::Final(Failure::runtime(format!("cannot write {}", path.display()), error));
        let mut file = open(&path).map_err(failed)?;
        if self.files.last() != Some(&path) {
            self.files.push(path.clone());
        }
        let mut buffer = vec![0; 256 << 10];
        loop {
            match source.read(&mut buffer) {
                Ok(0) => break,
                Ok(read) => file.write_all(&buffer[..read]).map_err(failed)?,
                Err(error) => return Err(CopyError::Source(anyhow!("the transfer failed: {error}"))),
            }
        }
        file.sync_all().map_err(failed)?;
        let checked = check(&path)?;
        Ok((Checksum::of(&path).map_err(failed)?, checked))
    }

    /// Writes the manifest once all other files are durable. It gets its name when it is durable itself.
    pub(super) fn finish(mut self, manifest: &Manifest) -> Result<(), Failure> {
        let (unfinished, path) = (self.dir.join(UNFINISHED), self.dir.join(MANIFEST));
        self.files.insert(0, path.clone());
        let write = || {
            let mut file = open(&unfinished)?;
            file.write_all(manifest.text().as_bytes())?;
            file.sync_all()?;
            File::open(&self.dir)?.sync_all()?;
            fs::rename(&unfinished, &path)?;
            File::open(&self.dir)?.sync_all()
        };
        write().map_err(|error| Failure::runtime(format!("cannot write {}", path.display()), error))?;
        self.files.clear();
        Ok(())
    }
}

impl Drop for Folder {
    fn drop(&mut self) {
        for path in &self.files {
            let _ = fs::remove_file(path); // without the manifest, a file that stays only takes space
        }
    }
}

/// Creates or empties a file that only the owner can read.
fn open(path: &Path) -> io::Result<File> {
    File::options().write(true).create(true).truncate(true).mode(0o600).open(path)
}
