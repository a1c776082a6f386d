//! Carries out the outputs of the log's writer ([`Writer`]) on a disk.

use throng_storage_core::groups::PersistToken;
use throng_storage_core::log::{Job, Record, Writer, WriterOutput};

use super::disk::LogDisk;
use super::reader::LogReader;
use crate::limits::COMMIT_BUFFER_KEPT;
use crate::report::Cause;

/// The work of the log thread, without its queue.
pub(crate) struct Committer<D> {
    writer: Writer,
    disk: D,
    reader: LogReader,
    buffer: Vec<u8>,
}

impl<D: LogDisk> Committer<D> {
    pub(crate) fn new(writer: Writer, disk: D, reader: LogReader) -> Self {
        Self { writer, disk, reader, buffer: Vec::new() }
    }

    /// Completes one batch of jobs. `durable` gets their highest token and their records as soon as these are synced.
    pub(crate) fn run(
        &mut self,
        jobs: impl IntoIterator<Item = Job>,
        mut durable: impl FnMut(PersistToken, &[Record]),
    ) -> Result<(), Cause> {
        let Self { writer, disk, reader, buffer } = self;
        writer.handle_jobs(jobs);
        while let Some(output) = reader.with_contents(|contents| writer.poll_output(contents, buffer))? {
            match output {
                WriterOutput::NextSegment => {
                    let segment = disk.next_segment().map_err(Cause::NextSegment)?;
                    writer.handle_segment(segment.generation, segment.capacity);
                    reader.note_segments(writer.segments().clone());
                }
                WriterOutput::Write(at) => {
                    let synced = disk.write_and_sync(at.offset, buffer);
                    synced.map_err(|error| Cause::Sync(at.generation, error))?;
                    if buffer.capacity() > COMMIT_BUFFER_KEPT {
                        *buffer = Vec::new();
                    }
                    reader.update_contents(|contents| writer.handle_written(contents))?;
                }
                WriterOutput::Durable(token) => durable(token, writer.records()),
                WriterOutput::Purge(end) => writer.handle_purge(disk.purge(end)),
                WriterOutput::Truncate => reader.update_contents(|contents| writer.handle_truncate(contents)),
                WriterOutput::Release(begin) => {
                    reader.note_segments(writer.segments().clone());
                    disk.release(begin);
                    tracing::debug!(%begin, rewritten = writer.records().len(), "the log begins later");
                }
            }
        }
        Ok(())
    }

    /// The size in bytes of all segments from the start of the log through the active one.
    pub(crate) fn live_bytes(&self) -> u64 {
        self.writer.segments().live_bytes()
    }
}
