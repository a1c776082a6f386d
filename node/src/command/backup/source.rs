//! A finished backup, for a restore.

use std::fs::File;
use std::io;

use throng_media::Location;

use super::bucket::Bucket;
use super::manifest::{self, Checksum, MANIFEST, Manifest};
use crate::error::Failure;

pub(super) struct Source {
    location: Location,
    bucket: Option<Bucket>,
}

impl Source {
    /// # Errors
    /// [`Failure::Runtime`] if the manifest is missing, damaged or of another version.
    pub(super) fn open(location: &Location) -> Result<(Self, Manifest), Failure> {
        let bucket = matches!(location, Location::Bucket(_)).then(|| Bucket::new(location)).transpose()?;
        let source = Self { location: location.clone(), bucket };
        let missing =
            |error| Failure::runtime(format!("{location} is not a complete backup: {MANIFEST}"), error);
        let manifest = Manifest::read(source.fetch(MANIFEST, manifest::BYTES_MAX).map_err(missing)?);
        let manifest = manifest.map_err(|why| source.failure(MANIFEST, why))?;
        Ok((source, manifest))
    }

    /// Compares the files of a directory with the manifest. Those of a bucket are compared when they are read.
    pub(super) fn check(&self, manifest: &Manifest) -> Result<(), Failure> {
        let mut files = manifest.files().filter(|_| self.bucket.is_none());
        files.try_for_each(|(name, checksum)| self.checked(&name, checksum).map(drop))
    }

    /// Opens a file, after [`Source::check`].
    pub(super) fn file(&self, name: &str, checksum: &Checksum) -> Result<File, Failure> {
        match self.bucket {
            None => self.fetch(name, checksum.bytes).map_err(|error| self.failure(name, error)),
            Some(_) => self.checked(name, checksum),
        }
    }

    pub(super) fn failure(&self, name: &str, why: impl std::fmt::Display) -> Failure {
        Failure::runtime(format!("{}/{name}", self.location), why)
    }

    fn checked(&self, name: &str, checksum: &Checksum) -> Result<File, Failure> {
        let read = self.fetch(name, checksum.bytes).and_then(|file| Ok((Checksum::of(&file)?, file)));
        match read.map_err(|error| self.failure(name, error))? {
            (found, file) if found == *checksum => Ok(file),
            _ => Err(self.failure(name, "it is damaged: its checksum does not match")),
        }
    }

    fn fetch(&self, name: &str, bytes_max: u64) -> io::Result<File> {
        match (&self.location, &self.bucket) {
            (Location::Folder(dir), _) => File::open(dir.join(name)),
            (_, bucket) => bucket.as_ref().expect("it is not a folder").download(name, bytes_max),
        }
    }
}
