//! Reads the log's segment files at startup.

use std::fs::File;
use std::io;
use std::path::Path;
use std::sync::Arc;

use throng_runtime::latency::Latencies;
use throng_storage_core::groups::PersistToken;
use throng_storage_core::log::{
    Appender, Contents, Generation, LogError, LogId, Recovered, Recovery, Tail, Writer, limits,
};

use super::disk::{LogDisk, PlainDisk, Segment, SegmentFiles};
use super::fs::{LogFs, OsFs};
use super::make::Maker;
use super::reader::LogReader;
use super::uring::UringDisk;
use super::writer::{LogWriter, Start};
use super::{LogConfig, LogDriver, files};
use crate::error::{Doing, OpenError};
use crate::format::Format;
use crate::lock::{DataLock, lock};
use crate::report::Report;

/// The result of reading a log directory.
pub(crate) struct Found {
    pub(crate) recovered: Recovered,
    pub(crate) contents: Contents,
    /// All segments on disk in order, including leftovers and spares.
    pub(crate) on_disk: Vec<Segment>,
}

/// Why a log directory could not be read.
#[derive(Debug)]
pub(crate) enum ReadError {
    /// A segment is missing.
    Missing(Generation),
    /// The log is damaged or does not belong to this store.
    Corrupt(LogError),
    /// The file system returned an error.
    Io(&'static str, Option<Generation>, io::Error),
}

/// Reads all segments and syncs them. If a process was killed, some of its writes may only be in the page cache, but
/// from now on they count as durable.
pub(crate) fn read(fs: &dyn LogFs, log: LogId, shards: u32) -> Result<Found, ReadError> {
    // A killed process may have renamed a segment without syncing the directory.
    fs.sync_names().map_err(|error| ReadError::Io("sync", None, error))?;
    let generations = files::list(fs).map_err(|error| ReadError::Io("list", None, error))?;
    let (Some(&first), Some(&last)) = (generations.first(), generations.last()) else {
        return Err(ReadError::Missing(Generation::FIRST));
    };
    let mut contents = Contents::before_replay(shards, first);
    let mut recovery = Recovery::new(log, first);
    let mut on_disk = Vec::new();
    let mut bytes = Vec::new();
    let mut generation = first;
    while generation <= last {
        read_segment(fs, generation, &mut bytes)?;
        recovery
            .segment(&bytes, |generation, record| contents.replay(generation, &record))
            .map_err(ReadError::Corrupt)?;
        on_disk.push(Segment { generation, capacity: bytes.len() as u64 });
        generation = generation.next();
    }
    let recovered = recovery.complete(&mut contents).map_err(ReadError::Corrupt)?;
    Ok(Found { recovered, contents, on_disk })
}

fn read_segment(fs: &dyn LogFs, generation: Generation, bytes: &mut Vec<u8>) -> Result<(), ReadError> {
    let failed = |doing| move |error| ReadError::Io(doing, Some(generation), error);
    let file = match files::open(fs, generation) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Err(ReadError::Missing(generation)),
        other => other.map_err(failed("open"))?,
    };
    file.sync().map_err(failed("sync"))?;
    // Smaller sizes are not rejected here, because the header contains the expected size.
    let size = file.size().map_err(failed("read"))?.min(limits::SEGMENT_BYTES_MAX + 1);
    if bytes.len() != size as usize {
        *bytes = vec![0; size as usize];
    }
    file.read_at(bytes, 0).map_err(failed("read"))
}

/// A recovered log that is not being written yet.
pub struct Log {
    fs: Arc<dyn LogFs>,
    log: LogId,
    config: LogConfig,
    recovered: Recovered,
    on_disk: Vec<Segment>,
    reader: LogReader,
    lock: Arc<DataLock>,
    latencies: Latencies,
}

impl Log {
    /// Recovers the log in `path`, which belongs to the data directory `dir`.
    pub(crate) fn recover(
        dir: &Path,
        path: &Path,
        format: &Format,
        config: LogConfig,
        lock: Arc<DataLock>,
    ) -> Result<Self, OpenError> {
        if !path.is_dir() {
            return Err(OpenError::Incomplete { path: path.to_owned() });
        }
        let fs: Arc<dyn LogFs> = Arc::new(OsFs::new(path.to_owned()));
        exclude_late_writes(&*fs, path, dir)?;
        let found = read(&*fs, format.log, format.groups()).map_err(|error| refusal(dir, path, error))?;
        let Found { recovered, contents, on_disk } = found;
        if let Tail::Torn { generation, offset } = recovered.tail {
            tracing::warn!(%generation, offset, "the log has a torn tail; what it held was never acknowledged");
        }
        let reader = LogReader::new(Arc::clone(&fs), format.log, contents, &recovered, config.budget_bytes);
        Ok(Self {
            fs,
            log: format.log,
            config,
            recovered,
            on_disk,
            reader,
            lock,
            latencies: Latencies::default(),
        })
    }

    /// The state of the log after its last commit. Invalid bytes there were either never synced, or the last commit was
    /// damaged later. The two are indistinguishable, so the replica may have lost its last vote.
    pub fn tail(&self) -> Tail {
        self.recovered.tail
    }

    /// Returns a reader, which also works while the writer runs.
    pub fn reader(&self) -> LogReader {
        self.reader.clone()
    }

    /// Sets where the log thread records the duration and size of its commits.
    #[must_use]
    pub fn measured(self, latencies: Latencies) -> Self {
        Self { latencies, ..self }
    }

    /// Starts the log thread. It calls `report` on that thread: once per commit with the highest durable token, and at
    /// most once with the reason why it has stopped. `report` must not wait for the thread that drops the handle,
    /// because that thread waits for the log thread.
    ///
    /// # Errors
    /// If a segment cannot be created or a thread cannot be started.
    pub fn start(self, report: impl FnMut(Report<PersistToken>) + Send + 'static) -> io::Result<LogWriter> {
        files::remove_unfinished(&*self.fs)?;
        let segments = SegmentFiles::new(self.recovered.end.generation, self.maker())?;
        match self.config.driver {
            LogDriver::Thread => self.start_on(|| Ok(PlainDisk(segments)), report),
            LogDriver::Uring => self.start_on(|| Ok(uring_or_plain(segments)), report),
        }
    }

    /// Like [`Log::start`], but with another type of disk. `make` creates the disk on the log thread.
    ///
    /// # Errors
    /// If a thread cannot be started.
    pub fn start_on<D: LogDisk>(
        self,
        make: impl FnOnce() -> io::Result<D> + Send + 'static,
        report: impl FnMut(Report<PersistToken>) + Send + 'static,
    ) -> io::Result<LogWriter> {
        let Self { log, config, recovered, reader, lock, latencies, .. } = self;
        let appender = Appender::new(log, recovered.end, recovered.segments);
        let writer = Writer::new(appender, config.segment_bytes);
        let budget_bytes = config.budget_bytes;
        LogWriter::start(Start { writer, reader, budget_bytes, lock, latencies }, make, report)
    }

    fn maker(&self) -> Maker {
        maker(Arc::clone(&self.fs), self.log, self.config.segment_bytes, &self.recovered, &self.on_disk)
    }
}

/// A write through io_uring can outlive its process, and with it the lock of the data directory. It would change a segment
/// after recovery has read it. Such a write still holds the lock of [`LogFs::open_direct`].
fn exclude_late_writes(fs: &dyn LogFs, path: &Path, dir: &Path) -> Result<(), OpenError> {
    files::list(fs).doing("list", path)?.into_iter().try_for_each(|generation| {
        let segment = path.join(files::name_of(generation));
        lock(&File::open(&segment).doing("open", &segment)?, &segment, dir)
    })
}

/// Creates the maker of further segments for a recovered log.
pub(crate) fn maker(
    fs: Arc<dyn LogFs>,
    log: LogId,
    capacity: u64,
    recovered: &Recovered,
    on_disk: &[Segment],
) -> Maker {
    let begin = recovered.segments.begin().generation;
    let end = recovered.end.generation;
    let last = on_disk.last().expect("a log has a segment").generation;
    let spares = on_disk.iter().filter(|segment| segment.generation > end).copied().collect();
    let leftovers = on_disk.iter().map(|segment| segment.generation).filter(|found| *found < begin);
    Maker { fs, log, capacity, spares, free: leftovers.collect(), next: last.next(), begin }
}

fn uring_or_plain(segments: SegmentFiles) -> Box<dyn LogDisk> {
    match UringDisk::new(segments) {
        Ok(disk) => Box::new(disk),
        Err((segments, error)) => {
            tracing::warn!(%error, "the kernel refuses io_uring, so the log uses the driver \"thread\"");
            Box::new(PlainDisk(segments))
        }
    }
}

fn refusal(dir: &Path, path: &Path, error: ReadError) -> OpenError {
    let file = |generation| path.join(files::name_of(generation));
    match error {
        ReadError::Missing(generation) => OpenError::Incomplete { path: file(generation) },
        ReadError::Corrupt(error) => OpenError::LogCorrupt { dir: dir.to_owned(), error },
        ReadError::Io(doing, generation, error) => {
            OpenError::Io { doing, path: generation.map_or_else(|| path.to_owned(), file), error }
        }
    }
}
