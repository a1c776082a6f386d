//! The place of a backup while it is written.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{self, ErrorKind, Read, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::Path;
use std::sync::Arc;

use anyhow::anyhow;
use throng_media::Location;
use throng_ops::backup::ChainKey;
use throng_storage::Space;

use super::manifest::{Checksum, MANIFEST, Manifest, stored_name};
use super::part::{Part, Writer};
use super::repository::Repository;
use crate::error::Failure;

/// Name of the manifest until it is complete. It is created first, so that two backups cannot share a place.
pub(crate) const UNFINISHED: &str = "MANIFEST.unfinished";

/// Why a part was not copied.
pub(crate) enum CopyError {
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

impl From<CopyError> for Failure {
    fn from(error: CopyError) -> Self {
        match error {
            CopyError::Source(reason) => Self::Runtime(reason.to_string()),
            CopyError::Final(failure) => failure,
        }
    }
}

/// A backup without a manifest. Its files are removed if it is dropped before [`Target::finish`].
pub(crate) struct Target {
    location: Location,
    repository: Repository,
    names: BTreeSet<String>,
    is_node: bool,
    /// Encrypts all files.
    key: Option<ChainKey>,
}

impl Target {
    /// Creates the directory, or takes an empty place.
    pub(crate) fn create(location: &Location, key: Option<ChainKey>) -> Result<Self, Failure> {
        let repository = Repository::new(location)?;
        let is_claimed = match &repository {
            Repository::Folder(dir) => claim(dir),
            Repository::Bucket(bucket) => bucket.claim(UNFINISHED),
        };
        if !is_claimed.map_err(|error| Failure::runtime(format!("cannot create {location}"), error))? {
            return Err(Failure::Runtime(format!(
                "{location} is not empty; a backup needs an empty directory"
            )));
        }
        Ok(Self {
            location: location.clone(),
            repository,
            names: [UNFINISHED.to_owned()].into(),
            is_node: false,
            key,
        })
    }

    /// Lets a node write to a backup that a command has begun in a bucket.
    pub(crate) fn join(location: &Location, key: Option<ChainKey>) -> Result<Self, Failure> {
        let repository = Repository::new(location)?;
        if matches!(location, Location::Folder(_)) || repository.size(MANIFEST).is_ok() {
            return Err(Failure::Runtime(format!("{location} is not an unfinished backup in a bucket")));
        }
        repository
            .size(UNFINISHED)
            .map_err(|error| Failure::runtime(format!("cannot read {location}"), error))?;
        Ok(Self { location: location.clone(), repository, names: BTreeSet::new(), is_node: true, key })
    }

    pub(crate) fn key(&self) -> Option<ChainKey> {
        self.key.clone()
    }

    /// Leaves the files that a node has written so far to the command.
    pub(crate) fn release(&mut self) {
        self.names.clear();
    }

    /// Deletes a file of a node.
    pub(crate) fn reject(&self, name: &str) {
        if let Repository::Bucket(bucket) = &self.repository {
            let _ = bucket.delete(&stored_name(name, true)); // it only takes space
        }
    }

    /// Takes over a file of a node. Returns false if this process cannot see it.
    pub(crate) fn adopt(&mut self, name: &str, checksum: &Checksum) -> bool {
        let name = stored_name(name, true);
        self.names.insert(name.clone());
        self.repository.size(&name).is_ok_and(|bytes| bytes == checksum.bytes)
    }

    /// Writes a file, in place of an earlier attempt, and lets `check` read it.
    pub(crate) fn copy<T>(
        &mut self,
        name: &str,
        mut source: impl Read,
        check: impl FnOnce(&Part) -> anyhow::Result<T>,
    ) -> Result<(Checksum, T), CopyError> {
        let stored = &stored_name(name, self.is_node);
        self.names.insert(stored.to_owned());
        let failed = |error| CopyError::Final(self.cannot_write(stored, error));
        let file = match &self.repository {
            Repository::Folder(dir) => open(&dir.join(stored)),
            Repository::Bucket(_) => tempfile::tempfile(),
        };
        let file = Arc::new(file.map_err(failed)?);
        let mut writer = Writer::new(&file, name, self.key.as_ref()).map_err(failed)?;
        let mut buffer = vec![0; 256 << 10];
        loop {
            match source.read(&mut buffer) {
                Ok(0) => break,
                Ok(read) => {
                    self.check_space().and_then(|()| writer.write(&buffer[..read])).map_err(failed)?
                }
                Err(error) => return Err(CopyError::Source(error.into())),
            }
        }
        let mut checksum = writer.finish().map_err(failed)?;
        checksum.is_from_node = self.is_node;
        let part = Part::open(Arc::clone(&file), name, self.key.as_ref()).map_err(failed)?;
        let checked = check(&part).map_err(CopyError::Source)?;
        match &self.repository {
            Repository::Folder(_) => file.sync_all().map_err(failed)?,
            Repository::Bucket(bucket) => bucket.upload_file(stored, &file).map_err(failed)?,
        }
        Ok((checksum, checked))
    }

    pub(crate) fn write(&mut self, name: &str, bytes: &[u8]) -> Result<Checksum, Failure> {
        Ok(self.copy(name, bytes, |_| Ok(()))?.0)
    }

    /// Writes the manifest once all other files are durable. It gets its name when it is durable itself.
    pub(crate) fn finish(mut self, manifest: &Manifest) -> Result<(), Failure> {
        self.names.insert(MANIFEST.to_owned());
        let text = manifest.text();
        let repository = &self.repository;
        let write = || match repository {
            Repository::Folder(dir) => {
                let mut file = open(&dir.join(UNFINISHED))?;
                file.write_all(text.as_bytes())?;
                file.sync_all()?;
                sync_directory(&File::open(dir)?)?;
                fs::rename(dir.join(UNFINISHED), dir.join(MANIFEST))?;
                // Older backups may be deleted next. The directory above may be unreadable, but not that of a series.
                File::open(dir.join("..")).map_or(Ok(()), |parent| sync_directory(&parent))?;
                sync_directory(&File::open(dir)?)
            }
            Repository::Bucket(bucket) => {
                bucket.upload(MANIFEST, text.as_bytes())?;
                if bucket.size(UNFINISHED).is_err_and(|error| error.kind() == ErrorKind::NotFound) {
                    bucket.delete(MANIFEST)?;
                    return Err(io::Error::other(
                        "the backup was deleted meanwhile; run only one command for each series",
                    ));
                }
                let _ = bucket.delete(UNFINISHED); // the credentials of backups may lack this right
                Ok(())
            }
        };
        write().map_err(|error| self.cannot_write(MANIFEST, error))?;
        self.names.clear();
        Ok(())
    }

    /// A node may use the same disk, and refuses messages when only its reserve is left.
    fn check_space(&self) -> io::Result<()> {
        let Repository::Folder(dir) = &self.repository else { return Ok(()) };
        // Some network file systems report no size.
        match Space::of(dir).ok().filter(|space| space.total > 0 && space.is_low(true)) {
            Some(space) => {
                Err(io::Error::other(format!("only {} MB of its disk are free", space.free / 1_000_000)))
            }
            None => Ok(()),
        }
    }

    fn cannot_write(&self, name: &str, error: io::Error) -> Failure {
        Failure::runtime(format!("cannot write {}/{name}", self.location), error)
    }
}

impl Drop for Target {
    /// The manifest is the first name. Without it, a file that stays only takes space.
    fn drop(&mut self) {
        match &self.repository {
            Repository::Folder(dir) => {
                self.names.iter().for_each(|name| drop(fs::remove_file(dir.join(name))))
            }
            Repository::Bucket(bucket) => drop(self.names.iter().try_for_each(|name| bucket.delete(name))),
        }
    }
}

/// Returns false if the directory has files.
fn claim(dir: &Path) -> io::Result<bool> {
    throng_runtime::create_private_dir(dir)?;
    if fs::read_dir(dir)?.any(|entry| !entry.is_ok_and(|entry| entry.file_name() == "lost+found")) {
        return Ok(false);
    }
    File::options().write(true).create_new(true).mode(0o600).open(dir.join(UNFINISHED)).map(|_| true)
}

/// Some network and FUSE file systems return an error for that. They would otherwise take no backup at all.
fn sync_directory(dir: &File) -> io::Result<()> {
    match dir.sync_all() {
        Err(error) if matches!(error.kind(), ErrorKind::InvalidInput | ErrorKind::Unsupported) => Ok(()),
        synced => synced,
    }
}

/// Creates or empties a file that only the owner can read.
fn open(path: &Path) -> io::Result<File> {
    File::options().read(true).write(true).create(true).truncate(true).mode(0o600).open(path)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_system_that_cannot_sync_directories_is_accepted() {
        let dir = File::open("/proc").expect("mounted");
        assert!(dir.sync_all().is_err());
        sync_directory(&dir).expect("accepted");
    }
}
