//! A directory, or a prefix in S3, with one backup or with a folder for each.

use std::fs::{self, File, TryLockError};
use std::io::{self, ErrorKind};
use std::path::PathBuf;

use throng_media::Location;

use super::bucket::Bucket;
use super::manifest::{INCOMPLETE, MANIFEST};
use super::name::Name;
use super::reader::Reader;
use crate::error::Failure;

pub(crate) enum Repository {
    Folder(PathBuf),
    Bucket(Bucket),
}

impl Repository {
    pub(crate) fn new(location: &Location) -> Result<Self, Failure> {
        Ok(match location {
            Location::Folder(dir) => Self::Folder(dir.clone()),
            Location::Bucket(_) => Self::Bucket(Bucket::new(location)?),
        })
    }

    pub(crate) fn open(&self, name: &str, bytes_max: u64) -> io::Result<File> {
        match self {
            Self::Folder(dir) => File::open(dir.join(name)),
            Self::Bucket(bucket) => bucket.download(name, bytes_max),
        }
    }

    pub(crate) fn size(&self, name: &str) -> io::Result<u64> {
        match self {
            Self::Folder(dir) => Ok(fs::metadata(dir.join(name))?.len()),
            Self::Bucket(bucket) => bucket.size(name),
        }
    }

    /// Returns the names of the folders. In a directory, those of the files are among them.
    pub(crate) fn folders(&self) -> io::Result<Vec<String>> {
        match self {
            Self::Folder(dir) => fs::read_dir(dir)?
                .map(|entry| Ok(entry?.file_name().to_string_lossy().into_owned()))
                .collect(),
            Self::Bucket(bucket) => bucket.folders(),
        }
    }

    /// Returns the backups of a series, complete or not, the oldest first.
    pub(crate) fn backups(&self) -> io::Result<Vec<Name>> {
        let mut names: Vec<_> = self.folders()?.iter().filter_map(|name| Name::parse(name)).collect();
        names.sort_unstable();
        Ok(names)
    }

    /// Returns the last of these backups that has its manifest.
    pub(crate) fn last_finished<'a>(
        &self,
        names: impl DoubleEndedIterator<Item = &'a Name>,
    ) -> io::Result<Option<&'a Name>> {
        for name in names.rev() {
            match self.size(&format!("{name}/{MANIFEST}")) {
                Err(error) if error.kind() == ErrorKind::NotFound => {}
                found => return found.map(|_| Some(name)),
            }
        }
        Ok(None)
    }

    /// Whether the store says for certain that a backup is not marked as incomplete.
    pub(crate) fn lacks_nothing(&self, name: &Name) -> bool {
        self.size(&format!("{name}/{INCOMPLETE}")).is_err_and(|error| error.kind() == ErrorKind::NotFound)
    }

    /// Keeps the series from deleting the backup in this directory until the file is closed. Some network file systems have
    /// no locks, and S3 needs a [`Reader`].
    pub(super) fn mark_as_read(&self) -> Option<File> {
        let Self::Folder(dir) = self else { return None };
        File::open(dir.join(MANIFEST)).ok().filter(|file| file.try_lock_shared().is_ok())
    }

    /// Whether a command has marked a backup of this series as one that it reads.
    pub(crate) fn is_being_read(&self, name: &Name) -> bool {
        let dir = match self {
            Self::Folder(dir) => dir,
            Self::Bucket(bucket) => return Reader::exists(bucket, name),
        };
        // NFS gives this lock only to a writer.
        let manifest = File::options().write(true).open(dir.join(format!("{name}/{MANIFEST}")));
        manifest.is_ok_and(|file| matches!(file.try_lock(), Err(TryLockError::WouldBlock)))
    }

    /// The manifest goes first, so that what an interruption leaves is not taken for a backup.
    pub(crate) fn delete(&self, name: &Name) -> io::Result<()> {
        let folder = name.to_string();
        let manifest = format!("{name}/{MANIFEST}");
        let if_found = |deleted: io::Result<()>| match deleted {
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(()),
            other => other,
        };
        match self {
            Self::Folder(dir) => if_found(fs::remove_file(dir.join(manifest)))
                .and_then(|()| fs::remove_dir_all(dir.join(folder))),
            Self::Bucket(bucket) => {
                if_found(bucket.delete(&manifest)).and_then(|()| bucket.delete_folder(&folder))
            }
        }
    }
}
