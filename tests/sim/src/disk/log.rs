//! The log of a node on its simulated disk. It drives the same writer as the log thread, but a write ends only when the
//! event for it is due, and may go wrong.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex};

use throng_base::Rng;
use throng_storage_core::groups::PersistToken;
use throng_storage_core::log::{
    Appender, BLOCK, Contents, Generation, Job, LogError, LogId, Recovered, Recovery, Tail, Writer,
    WriterOutput,
};
use throng_wire::ids::ShardId;

use super::platter::{Platter, Spot};
use super::reading::{Shared, SharedLog};

/// Half of all bit flips hit the last blocks before the newest commit. This is how many blocks.
const NEAR_BLOCKS: usize = 8;

const ACCEPTED: &str = "the store hands out what a replay accepts";

/// The result of running the writer until it has to wait.
#[derive(Debug, Default)]
pub(crate) struct Progress {
    /// The highest token that became durable.
    pub(crate) durable: Option<PersistToken>,
    /// Whether a write was started.
    pub(crate) is_writing: bool,
}

/// The result of a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum WriteEnd {
    /// Written to the right place.
    Placed,
    /// Reported as complete, but not written.
    Lost,
    /// Reported as complete, but written to another place.
    Misdirected,
}

/// The log of one node.
#[derive(Debug)]
pub(crate) struct LogDisk {
    pub(super) shards: u32,
    pub(super) shared: SharedLog,
    /// The writer of the running process.
    writer: Option<Writer>,
    queue: VecDeque<Job>,
    /// The commit that is being written.
    writing: Option<(Spot, Vec<u8>)>,
    /// The first segment that the purge in progress keeps.
    purge_end: Option<Generation>,
    /// A lost write, while it is the newest one. If a crash follows immediately, a reader of this log cannot tell
    /// whether the write was lost or the crash came first. In that case, the write is restored.
    lost: Option<(Spot, Vec<u8>)>,
    /// Start and end of the newest commit.
    newest: Option<(Spot, usize)>,
    /// The newest commit since the last start that was written to the right place.
    placed: Option<(Spot, Vec<u8>)>,
    /// Whether the log ended in bytes that are not a valid commit.
    pub(super) is_suspect: bool,
    /// Whether the last crash left a partial write that no start has read yet.
    is_torn: bool,
    /// The segment in which the last start found a partial write. If that is the spare, every start finds it again until
    /// the log continues there.
    torn_in: Option<Generation>,
}

/// Reads the log.
fn replay(platter: &Platter, shards: u32) -> Result<(Recovered, Contents), LogError> {
    let first = *platter.segments.keys().next().expect("a log has a segment");
    let mut contents = Contents::before_replay(shards, first);
    let mut recovery = Recovery::new(platter.log, first);
    for bytes in platter.segments.values() {
        recovery.segment(bytes, |generation, record| contents.replay(generation, &record))?;
    }
    Ok((recovery.complete(&mut contents)?, contents))
}

impl LogDisk {
    pub(crate) fn new(log: LogId, shards: u32, capacity: usize) -> Self {
        let platter = Platter::new(log, capacity);
        let contents = Contents::new(shards);
        let shared = Shared { platter, contents, is_unreadable: false };
        Self {
            shards,
            shared: SharedLog(Arc::new(Mutex::new(shared))),
            writer: None,
            queue: VecDeque::new(),
            writing: None,
            purge_end: None,
            lost: None,
            newest: None,
            placed: None,
            is_suspect: false,
            is_torn: false,
            torn_in: None,
        }
    }

    pub(crate) fn reader(&self) -> SharedLog {
        self.shared.clone()
    }

    /// Reads the log, as on every start.
    ///
    /// # Errors
    /// If the log lost synced data or is unusable. Nothing may be written to it then.
    pub(crate) fn recover(&mut self) -> Result<Tail, LogError> {
        let mut shared = self.shared.lock();
        let log = shared.platter.log;
        let (recovered, contents) = replay(&shared.platter, self.shards)?;
        let end = recovered.end;
        let tail = recovered.tail;
        if let Some((spot, bytes)) = self.placed.take() {
            let is_intact =
                shared.platter.segments.get(&spot.0).is_some_and(|all| all[spot.1..].starts_with(&bytes));
            assert!(
                !is_intact || spot < (end.generation, end.offset as usize),
                "recovery keeps every intact commit"
            );
        }
        shared.platter.recovered(recovered.segments.begin().generation);
        shared.platter.prepare(end.generation.next());
        shared.contents = contents;
        let appender = Appender::new(log, end, recovered.segments);
        self.writer = Some(Writer::new(appender, shared.platter.capacity as u64));
        self.torn_in = match tail {
            Tail::Clean => None,
            Tail::Torn { generation, .. } => Some(generation),
        };
        self.is_suspect = self.torn_in.is_some();
        self.is_torn = false;
        Ok(tail)
    }

    /// Whether a start would find a usable log, regardless of what is written before that.
    pub(crate) fn is_sound(&self) -> bool {
        let tail = replay(&self.shared.lock().platter, self.shards).map(|(recovered, _)| recovered.tail);
        let runs = self.writer.is_some();
        tail.is_ok_and(|tail| !runs || tail == Tail::Clean) && self.lost.is_none()
    }

    /// Whether the next start will find replicas that may have forgotten something.
    pub(crate) fn is_in_doubt(&self) -> bool {
        let shared = self.shared.lock();
        let mut marks = (0..self.shards).filter_map(|shard| shared.contents.mark(ShardId(shard)));
        let has_torn_spare =
            self.writer.as_ref().is_some_and(|writer| Some(writer.segments().active()) < self.torn_in);
        self.is_torn || has_torn_spare || marks.any(|mark| mark.is_suspect)
    }

    /// Queues a job.
    pub(crate) fn submit(&mut self, job: Job) -> Progress {
        self.queue.push_back(job);
        if self.writing.is_some() { Progress::default() } else { self.run() }
    }

    /// Carries out the writer's outputs until a write starts or the queue is empty.
    fn run(&mut self) -> Progress {
        let writer = self.writer.as_mut().expect("the log was recovered");
        let Shared { platter, contents, .. } = &mut *self.shared.lock();
        let mut durable = None;
        let mut bytes = Vec::new();
        loop {
            match writer.poll_output(contents, &mut bytes).expect(ACCEPTED) {
                None if self.queue.is_empty() => return Progress { durable, is_writing: false },
                None => writer.handle_jobs(std::iter::from_fn(|| self.queue.pop_front())),
                Some(WriterOutput::NextSegment) => {
                    let next = writer.segments().active().next();
                    platter.prepare(next);
                    platter.prepare(next.next());
                    writer.handle_segment(next, platter.capacity as u64);
                }
                Some(WriterOutput::Write(at)) => {
                    self.writing = Some(((at.generation, at.offset as usize), bytes));
                    return Progress { durable, is_writing: true };
                }
                Some(WriterOutput::Durable(token)) => durable = Some(token),
                Some(WriterOutput::Purge(end)) => writer.handle_purge(platter.purge(end)),
                Some(WriterOutput::Truncate) => writer.handle_truncate(contents),
                Some(WriterOutput::Release(begin)) => platter.release(begin),
            }
        }
    }

    /// Starts or continues a purge, as the maintenance of a node does. Returns the first segment that it keeps and the
    /// groups that need older ones, or `None` when the older files are gone.
    pub(crate) fn purge_step(&mut self) -> Option<(Generation, Vec<ShardId>)> {
        let active = self.writer.as_ref().expect("the log was recovered").segments().active();
        let end = self.purge_end.take().unwrap_or(active.next());
        let shared = self.shared.lock();
        self.purge_end = shared.platter.segments.keys().any(|found| *found < end).then_some(end);
        let pins = if active < end { Vec::new() } else { shared.contents.pins(Generation(end.0 - 1)) };
        Some((self.purge_end?, pins.into_iter().map(|(shard, _)| shard).collect()))
    }

    /// Handles the end of a write.
    pub(crate) fn written(&mut self, end: WriteEnd, rng: &mut Rng) -> Progress {
        let (spot, bytes) = self.writing.take().expect("a write is in flight");
        let mut shared = self.shared.lock();
        self.lost = None;
        self.newest = Some((spot, bytes.len()));
        match end {
            WriteEnd::Placed => {
                shared.platter.write(spot, &bytes);
                self.placed = Some((spot, bytes));
            }
            WriteEnd::Lost => self.lost = Some((spot, bytes)),
            WriteEnd::Misdirected => {
                let blocks = spot.1 / BLOCK;
                // After the header, but before the intended place.
                let block = if blocks > 1 { 1 + rng.below(blocks as u64 - 1) as usize } else { blocks + 1 };
                shared.platter.write((spot.0, block * BLOCK), &bytes);
            }
        }
        let writer = self.writer.as_mut().expect("the log was recovered");
        writer.handle_written(&mut shared.contents).expect(ACCEPTED);
        drop(shared);
        self.run()
    }

    /// The groups that still need the oldest segment, if the log is longer than `segments`.
    pub(crate) fn pins_beyond(&self, segments: u64) -> Vec<ShardId> {
        let shared = self.shared.lock();
        let live = self.writer.as_ref().expect("the log was recovered").segments();
        if live.live_bytes() <= segments.saturating_mul(shared.platter.capacity as u64) {
            return Vec::new();
        }
        let oldest = live.begin().generation;
        shared.contents.pins(oldest).into_iter().map(|(shard, _)| shard).collect()
    }

    /// Number of segment files that were reused.
    pub(crate) fn recycled(&self) -> u64 {
        self.shared.lock().platter.recycled
    }

    /// Whether reading an entry has failed.
    pub(crate) fn is_unreadable(&self) -> bool {
        self.shared.lock().is_unreadable
    }

    /// Whether a write is in progress.
    pub(crate) fn is_writing(&self) -> bool {
        self.writing.is_some()
    }

    /// Handles a crash of the process or the machine. The write in progress is complete, missing or, if allowed,
    /// torn.
    pub(crate) fn crash(&mut self, may_tear: bool, rng: &mut Rng) -> bool {
        self.queue.clear();
        self.purge_end = None;
        let mut shared = self.shared.fork();
        if let Some(writer) = self.writer.take().filter(|_| rng.chance(200_000)) {
            shared.platter.lose_spare(writer.segments().active());
        }
        if let Some((spot, bytes)) = self.lost.take() {
            shared.platter.write(spot, &bytes);
        }
        let mut torn = false;
        if let Some((spot, bytes)) = self.writing.take() {
            // A crash corrupts the write in progress in 80 to 100 percent of cases.
            match rng.below(10) {
                0 => shared.platter.write(spot, &bytes),
                1 => {}
                _ if !may_tear => {}
                _ => {
                    torn = true;
                    shared.platter.tear(spot, &bytes, rng);
                }
            }
        }
        // This includes earlier torn writes, and doubts whose resolution did not reach the disk.
        self.is_torn = torn
            || replay(&shared.platter, self.shards).is_ok_and(|(recovered, contents)| {
                let mut marks = (0..self.shards).filter_map(|shard| contents.mark(ShardId(shard)));
                recovered.tail != Tail::Clean || marks.any(|mark| mark.is_suspect)
            });
        self.shared = SharedLog(Arc::new(Mutex::new(shared)));
        torn
    }

    /// Flips a bit in the written data.
    pub(crate) fn flip(&mut self, rng: &mut Rng) -> bool {
        let Some((spot, len)) = self.newest else { return false };
        let mut shared = self.shared.lock();
        if rng.chance(500_000) && spot.1 > BLOCK {
            // Flip it where a restart notices it: in the newest commit, which looks like a crash, or shortly before.
            let (from, to) = match rng.chance(500_000) {
                true => (spot.1, spot.1 + len),
                false => (spot.1.saturating_sub(NEAR_BLOCKS * BLOCK).max(BLOCK), spot.1),
            };
            let offset = from + rng.below((to - from) as u64) as usize;
            shared.platter.flip((spot.0, offset), rng.next_u64() as u8);
            return true;
        }
        let generations: Vec<Generation> =
            shared.platter.segments.keys().copied().filter(|one| *one <= spot.0).collect();
        if generations.is_empty() {
            return false; // a crash completed a later commit, and a purge has removed the segments before it
        }
        let generation = generations[rng.below(generations.len() as u64) as usize];
        let end = if generation == spot.0 { spot.1 + len } else { shared.platter.capacity };
        let offset = rng.below(end as u64) as usize;
        shared.platter.flip((generation, offset), rng.next_u64() as u8);
        true
    }
}
