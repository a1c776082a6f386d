//! The log's file operations (names in one directory, reads, writes and syncs), as a trait so that tests can stop each
//! one.

use std::fs::{self, File};
use std::io;
use std::os::unix::fs::{FileExt, MetadataExt};
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use rustix::fs::{FallocateFlags, Mode, OFlags, fallocate};
use rustix::io::Errno;

use crate::allocate::allocate;
use crate::space::Space;

/// One directory of segment files.
pub(crate) trait LogFs: Send + Sync {
    /// Lists all names in the directory.
    fn list(&self) -> io::Result<Vec<String>>;
    /// Creates an empty file with `bytes` allocated bytes. It replaces an existing file.
    fn create(&self, name: &str, bytes: u64) -> io::Result<Arc<dyn LogFile>>;
    /// Opens a file for reading and writing.
    fn open(&self, name: &str) -> io::Result<Arc<dyn LogFile>>;
    /// Opens a file for direct I/O: a write bypasses the page cache, and is durable when it returns. Its address, offset
    /// and length must be multiples of the block size. The file is locked until it is closed and its last write has ended.
    fn open_direct(&self, _name: &str) -> io::Result<File> {
        Err(io::ErrorKind::Unsupported.into())
    }
    /// Renames a file to a name that does not exist. This is durable after [`LogFs::sync_names`].
    fn rename(&self, from: &str, to: &str) -> io::Result<()>;
    /// Removes a file. This is durable after [`LogFs::sync_names`].
    fn remove(&self, name: &str) -> io::Result<()>;
    /// Makes creations, renames and removals durable.
    fn sync_names(&self) -> io::Result<()>;
    /// The free bytes in the file system, or `None` if unknown.
    fn free(&self) -> Option<u64> {
        None
    }
}

/// One segment file.
pub(crate) trait LogFile: Send + Sync {
    /// The file's size in bytes.
    fn size(&self) -> io::Result<u64>;
    /// Fills `bytes` from the file, starting at `offset`.
    fn read_at(&self, bytes: &mut [u8], offset: u64) -> io::Result<()>;
    /// Writes all of `bytes`. This is durable after [`LogFile::sync`].
    fn write_at(&self, bytes: &[u8], offset: u64) -> io::Result<()>;
    /// Makes all writes and the file size durable.
    fn sync(&self) -> io::Result<()>;
    /// Frees a range of a removed file, which then reads as zeros. Fails if the file has another name, such as a hard link in a copy.
    fn deallocate(&self, offset: u64, len: u64) -> io::Result<()>;
}

/// A directory of the operating system.
pub(crate) struct OsFs {
    dir: PathBuf,
    /// Whether the warning that space cannot be reserved here was already logged.
    has_warned: AtomicBool,
}

impl OsFs {
    pub(crate) fn new(dir: PathBuf) -> Self {
        Self { dir, has_warned: AtomicBool::new(false) }
    }
}

impl LogFs for OsFs {
    fn list(&self) -> io::Result<Vec<String>> {
        fs::read_dir(&self.dir)?.map(|entry| Ok(entry?.file_name().to_string_lossy().into_owned())).collect()
    }

    fn create(&self, name: &str, bytes: u64) -> io::Result<Arc<dyn LogFile>> {
        let path = self.dir.join(name);
        let file = File::options().read(true).write(true).create(true).truncate(true).open(path)?;
        if !allocate(&file, bytes)? && !self.has_warned.swap(true, Ordering::Relaxed) {
            tracing::warn!(
                dir = %self.dir.display(),
                "this file system cannot reserve space (ext2 and ext3 cannot): new log segments take longer to make, and a \
                 full disk is noticed later"
            );
        }
        Ok(Arc::new(file))
    }

    fn open(&self, name: &str) -> io::Result<Arc<dyn LogFile>> {
        Ok(Arc::new(File::options().read(true).write(true).open(self.dir.join(name))?))
    }

    fn open_direct(&self, name: &str) -> io::Result<File> {
        let path = self.dir.join(name);
        let flags = OFlags::WRONLY | OFlags::DSYNC | OFlags::CLOEXEC;
        let opened = match rustix::fs::open(&path, flags | OFlags::DIRECT, Mode::empty()) {
            // The file system has no direct I/O. Writes are as durable without it.
            Err(Errno::INVAL) => rustix::fs::open(&path, flags, Mode::empty()),
            opened => opened,
        };
        let file = File::from(opened?);
        file.lock()?;
        Ok(file)
    }

    fn rename(&self, from: &str, to: &str) -> io::Result<()> {
        fs::rename(self.dir.join(from), self.dir.join(to))
    }

    fn remove(&self, name: &str) -> io::Result<()> {
        fs::remove_file(self.dir.join(name))
    }

    fn sync_names(&self) -> io::Result<()> {
        crate::durable::sync_dir(&self.dir)
    }

    fn free(&self) -> Option<u64> {
        Space::of(&self.dir).ok().map(|space| space.free)
    }
}

impl LogFile for File {
    fn size(&self) -> io::Result<u64> {
        Ok(self.metadata()?.len())
    }

    fn read_at(&self, bytes: &mut [u8], offset: u64) -> io::Result<()> {
        self.read_exact_at(bytes, offset)
    }

    fn write_at(&self, bytes: &[u8], offset: u64) -> io::Result<()> {
        self.write_all_at(bytes, offset)
    }

    fn sync(&self) -> io::Result<()> {
        self.sync_data()
    }

    fn deallocate(&self, offset: u64, len: u64) -> io::Result<()> {
        if self.metadata()?.nlink() > 0 {
            return Err(io::ErrorKind::ResourceBusy.into());
        }
        Ok(fallocate(self, FallocateFlags::PUNCH_HOLE | FallocateFlags::KEEP_SIZE, offset, len)?)
    }
}
