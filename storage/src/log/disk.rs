//! The disk interface of the log thread. The layer above decides which bytes go where, so all drivers write the same.

use std::fs::File;
use std::io;
use std::sync::Arc;

use throng_storage_core::log::Generation;

use super::files;
use super::fs::{LogFile, LogFs};
use super::make::Maker;
use super::prepare::Preparer;

/// A segment that is ready for writing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Segment {
    /// The segment's number.
    pub generation: Generation,
    /// The segment's size in bytes.
    pub capacity: u64,
}

/// The disk below the log thread, which creates it and makes one call at a time. Errors are final: there are no further
/// calls after one.
pub trait LogDisk {
    /// Moves to the next segment, which is complete, zeroed and durable. Blocks until it is available.
    ///
    /// # Errors
    /// Any error from the operating system.
    fn next_segment(&mut self) -> io::Result<Segment>;

    /// Writes `commit`, which consists of whole blocks, at `offset` of the current segment, and returns when it is
    /// durable.
    ///
    /// # Errors
    /// Any error from the operating system.
    fn write_and_sync(&mut self, offset: u64, commit: &[u8]) -> io::Result<()>;

    /// Reports that the log durably begins at `begin`. Earlier segments may be recycled.
    fn release(&mut self, begin: Generation);

    /// Marks the segments before `end` for removal: when they are released, their files are not kept for recycling.
    /// Returns whether the segment `end` was prepared. A disk that cannot tell returns false.
    fn purge(&mut self, _end: Generation) -> bool {
        false
    }
}

impl<D: LogDisk + ?Sized> LogDisk for Box<D> {
    fn next_segment(&mut self) -> io::Result<Segment> {
        (**self).next_segment()
    }

    fn write_and_sync(&mut self, offset: u64, commit: &[u8]) -> io::Result<()> {
        (**self).write_and_sync(offset, commit)
    }

    fn release(&mut self, begin: Generation) {
        (**self).release(begin);
    }

    fn purge(&mut self, end: Generation) -> bool {
        (**self).purge(end)
    }
}

/// The segment files used by a driver: the current one, and the thread that prepares the next.
pub(crate) struct SegmentFiles {
    fs: Arc<dyn LogFs>,
    present: Generation,
    file: Arc<dyn LogFile>,
    preparer: Preparer,
}

impl SegmentFiles {
    /// Continues in segment `present`.
    pub(crate) fn new(present: Generation, maker: Maker) -> io::Result<Self> {
        let fs = Arc::clone(&maker.fs);
        let file = files::open(&*fs, present)?;
        Ok(Self { fs, present, file, preparer: Preparer::start(maker)? })
    }

    /// Opens the current segment once more, with [`LogFs::open_direct`].
    pub(crate) fn open_direct(&self) -> io::Result<File> {
        self.fs.open_direct(&files::name_of(self.present))
    }

    pub(crate) fn next(&mut self) -> io::Result<Segment> {
        let segment = self.preparer.next()?;
        self.file = files::open(&*self.fs, segment.generation)?;
        self.present = segment.generation;
        Ok(segment)
    }

    pub(crate) fn release(&mut self, begin: Generation) {
        self.preparer.release(begin);
    }

    pub(crate) fn purge(&mut self, end: Generation) -> bool {
        self.preparer.purge(end)
    }
}

/// `pwrite` and `fdatasync` on the log thread.
pub(crate) struct PlainDisk(pub(crate) SegmentFiles);

impl LogDisk for PlainDisk {
    fn next_segment(&mut self) -> io::Result<Segment> {
        self.0.next()
    }

    fn write_and_sync(&mut self, offset: u64, commit: &[u8]) -> io::Result<()> {
        self.0.file.write_at(commit, offset)?;
        self.0.file.sync()
    }

    fn release(&mut self, begin: Generation) {
        self.0.release(begin);
    }

    fn purge(&mut self, end: Generation) -> bool {
        self.0.purge(end)
    }
}
