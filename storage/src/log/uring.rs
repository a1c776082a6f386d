//! The disk interface on io_uring. A commit is one direct write, which is durable when it completes.

use std::io;

use throng_storage_core::log::{BLOCK, Generation};
use tokio_uring::Runtime;
use tokio_uring::buf::BoundedBuf;
use tokio_uring::fs::File;

use super::disk::{LogDisk, Segment, SegmentFiles};
use crate::limits::COMMIT_BUFFER_KEPT;

/// The size of the ring. Only one operation is in flight at a time, plus the closing of a file.
const RING_ENTRIES: u32 = 8;

/// Uses `write_all_at` of `tokio-uring`, on a dedicated runtime that never leaves the log thread.
pub(crate) struct UringDisk {
    /// Declared before the runtime, because dropping a file needs the runtime to close it.
    file: Option<File>,
    runtime: Runtime,
    segments: SegmentFiles,
    /// Holds a copy of the commit at an aligned address. The kernel owns it during a write.
    buffer: Vec<u8>,
}

impl UringDisk {
    /// Continues in the current segment. Returns the segments if the kernel refuses io_uring; containers often block
    /// its system calls.
    pub(crate) fn new(segments: SegmentFiles) -> Result<Self, (SegmentFiles, io::Error)> {
        let mut builder = tokio_uring::builder();
        builder.entries(RING_ENTRIES);
        let runtime = match Runtime::new(&builder) {
            Ok(runtime) => runtime,
            Err(error) => return Err((segments, error)),
        };
        let mut disk = Self { file: None, runtime, segments, buffer: Vec::new() };
        match disk.open() {
            Ok(()) => Ok(disk),
            Err(error) => Err((disk.segments, error)),
        }
    }

    fn open(&mut self) -> io::Result<()> {
        let file = self.segments.open_direct()?;
        let closed = self.file.take();
        self.runtime.block_on(async {
            if let Some(closed) = closed {
                closed.close().await?;
            }
            self.file = Some(File::from_std(file));
            Ok(())
        })
    }
}

impl LogDisk for UringDisk {
    fn next_segment(&mut self) -> io::Result<Segment> {
        let segment = self.segments.next()?;
        self.open()?;
        Ok(segment)
    }

    fn write_and_sync(&mut self, offset: u64, commit: &[u8]) -> io::Result<()> {
        let file = self.file.as_ref().ok_or_else(|| io::Error::other("the segment is closed"))?;
        let mut buffer = std::mem::take(&mut self.buffer);
        buffer.clear();
        buffer.reserve(BLOCK + commit.len());
        let start = buffer.as_ptr().addr().wrapping_neg() % BLOCK;
        buffer.resize(start, 0);
        buffer.extend_from_slice(commit);
        let aligned = buffer.slice(start..start + commit.len());
        let (outcome, aligned) = self.runtime.block_on(file.write_all_at(aligned, offset));
        if commit.len() <= COMMIT_BUFFER_KEPT {
            self.buffer = aligned.into_inner();
        }
        outcome
    }

    fn release(&mut self, begin: Generation) {
        self.segments.release(begin);
    }

    fn purge(&mut self, end: Generation) -> bool {
        self.segments.purge(end)
    }
}
