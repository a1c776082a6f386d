//! A backup in S3. Each of its files passes through a temporary one, which has no name and so cannot stay behind.

use std::fs::File;
use std::io::{self, ErrorKind, Read, Seek};

use throng_media::backup::Archive;
use throng_media::{Error, Location};
use tokio::runtime::Runtime;

use crate::error::Failure;

pub(crate) struct Bucket {
    archive: Archive,
    runtime: Runtime,
}

impl Bucket {
    pub(crate) fn new(location: &Location) -> Result<Self, Failure> {
        let archive = Archive::new(location).map_err(|error| Failure::runtime(location, error))?;
        Ok(Self { archive, runtime: runtime()? })
    }

    /// Creates the first file. Returns false if there are files already.
    pub(crate) fn claim(&self, name: &str) -> io::Result<bool> {
        self.wait(self.archive.claim(name))
    }

    pub(crate) fn upload(&self, name: &str, bytes: impl Read + Send) -> io::Result<()> {
        self.wait(self.archive.upload(name, bytes))
    }

    pub(crate) fn upload_file(&self, name: &str, file: &File) -> io::Result<()> {
        self.wait(self.archive.upload_file(name, file))
    }

    pub(crate) fn download(&self, name: &str, bytes_max: u64) -> io::Result<File> {
        let mut file = tempfile::tempfile()?;
        self.wait(self.archive.download(name, bytes_max, &file))?;
        file.rewind().map(|()| file)
    }

    pub(crate) fn delete(&self, name: &str) -> io::Result<()> {
        self.wait(self.archive.delete(name))
    }

    pub(crate) fn delete_folder(&self, name: &str) -> io::Result<()> {
        self.wait(self.archive.delete_folder(name))
    }

    pub(crate) fn folders(&self) -> io::Result<Vec<String>> {
        self.wait(self.archive.folders())
    }

    pub(crate) fn size(&self, name: &str) -> io::Result<u64> {
        self.wait(self.archive.size(name))
    }

    pub(crate) fn last_written_ms(&self, folder: &str) -> io::Result<Option<i64>> {
        self.wait(self.archive.last_written_ms(folder))
    }

    fn wait<T>(&self, work: impl Future<Output = Result<T, Error>>) -> io::Result<T> {
        self.runtime.block_on(work).map_err(|error| match error {
            Error::NotFound => ErrorKind::NotFound.into(),
            Error::TooLong => ErrorKind::FileTooLarge.into(),
            error => io::Error::other(error),
        })
    }
}

/// Returns a runtime for a store. Its connections last only as long as the runtime.
fn runtime() -> Result<Runtime, Failure> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    runtime.map_err(|error| Failure::runtime("cannot start the async runtime", error))
}
