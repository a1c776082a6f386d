//! The log of a node on its simulated disk, driven in the same way as the real one. Everything that is queued becomes
//! one commit, with one write and one sync; the next commit starts when that is complete.
//!
//! Truncations take effect after the commit that they were queued with. When the oldest segments are no longer
//! needed, the records that must be kept are written again at the head. The last of these commits contains the new
//! start of the log, and then the old files are reused.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex};

use throng_base::Rng;
use throng_base::planted::{Bug, is_planted};
use throng_storage_core::entry::{Mark, Record};
use throng_storage_core::groups::PersistToken;
use throng_storage_core::log::{
    Appender, BLOCK, Contents, Generation, LogId, Recovered, Recovery, Staged, Tail, commit,
};
use throng_wire::ids::ShardId;

use super::platter::{Platter, Spot};
use super::reading::{Shared, SharedLog};

/// Half of all bit flips hit the last blocks before the newest commit. This is how many blocks.
const NEAR_BLOCKS: usize = 8;

/// The jobs that are queued for the log.
#[derive(Debug, Default)]
struct Job {
    token: Option<PersistToken>,
    records: Vec<Record>,
    truncations: Vec<(ShardId, Mark)>,
    /// If set, the log starts here after this job, as its records state (there may be none).
    begins_at: Option<Generation>,
}

/// A commit that is being written.
#[derive(Debug)]
struct Writing {
    staged: Staged,
    bytes: Vec<u8>,
    job: Job,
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
    appender: Option<Appender>,
    queue: VecDeque<Job>,
    /// Commits to write before anything in the queue.
    due: VecDeque<Job>,
    /// Truncations of entries that are committed but not yet written on this node, by shard.
    later: Vec<(ShardId, Mark)>,
    /// Whether a new segment was started since the last check of the log's start.
    rotated: bool,
    writing: Option<Writing>,
    /// A lost write, while it is the newest one. If a crash follows immediately, a reader of this log cannot tell
    /// whether the write was lost or the crash came first. In that case, the write is restored.
    lost: Option<(Spot, Vec<u8>)>,
    /// Start and end of the newest commit.
    newest: Option<(Spot, usize)>,
    /// The newest commit since the last start that was written to the right place.
    placed: Option<(Spot, Vec<u8>)>,
    /// Hard states that a planted bug writes one commit too late.
    late: Vec<Record>,
    /// Whether the log ended in bytes that are not a valid commit.
    pub(super) is_suspect: bool,
    /// Whether the last crash left a partial write that no start has read yet.
    is_torn: bool,
}

/// Reads the log.
fn replay(platter: &Platter, shards: u32) -> Result<(Recovered, Contents), String> {
    let first = *platter.segments.keys().next().expect("a log has a segment");
    let mut contents = Contents::before_replay(shards, first);
    let mut recovery = Recovery::new(platter.log, first);
    for bytes in platter.segments.values() {
        recovery
            .segment(bytes, |generation, record| contents.replay(generation, &record))
            .map_err(|error| error.to_string())?;
    }
    let recovered = recovery.finish().map_err(|error| error.to_string())?.expect("a log has a segment");
    contents.complete()?;
    Ok((recovered, contents))
}

impl LogDisk {
    pub(crate) fn new(log: LogId, shards: u32, capacity: usize) -> Self {
        let (platter, contents) = (Platter::new(log, capacity), Contents::new(shards));
        let shared = Shared { platter, contents, is_unreadable: false };
        Self {
            shards,
            shared: SharedLog(Arc::new(Mutex::new(shared))),
            appender: None,
            queue: VecDeque::new(),
            due: VecDeque::new(),
            later: Vec::new(),
            rotated: false,
            writing: None,
            lost: None,
            newest: None,
            placed: None,
            late: Vec::new(),
            is_suspect: false,
            is_torn: false,
        }
    }

    pub(crate) fn reader(&self) -> SharedLog {
        self.shared.clone()
    }

    /// Reads the log, as on every start.
    ///
    /// # Errors
    /// Returns a description if the log lost synced data or is unusable. Nothing may be written to it then.
    pub(crate) fn recover(&mut self) -> Result<Tail, String> {
        let mut shared = self.shared.lock();
        let log = shared.platter.log;
        let (recovered, contents) = replay(&shared.platter, self.shards)?;
        let (end, tail) = (recovered.end, recovered.tail);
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
        drop(shared);
        self.appender = Some(Appender::new(log, end, recovered.segments));
        self.is_suspect = matches!(tail, Tail::Torn { .. });
        self.is_torn = false;
        Ok(tail)
    }

    /// Whether a start would find a usable log, regardless of what is written before that.
    pub(crate) fn is_sound(&self) -> bool {
        let tail = replay(&self.shared.lock().platter, self.shards).map(|(recovered, _)| recovered.tail);
        let runs = self.appender.is_some();
        tail.is_ok_and(|tail| !runs || tail == Tail::Clean) && self.lost.is_none()
    }

    /// Whether the next start will find replicas that may have forgotten something.
    pub(crate) fn is_in_doubt(&self) -> bool {
        let shared = self.shared.lock();
        let mut marks = (0..self.shards).filter_map(|shard| shared.contents.mark(ShardId(shard)));
        self.is_torn || marks.any(|mark| mark.is_suspect)
    }

    /// Queues a group commit. Returns true if this starts a write.
    pub(crate) fn submit(&mut self, token: PersistToken, records: Vec<Record>) -> bool {
        self.queue.push_back(Job { token: Some(token), records, ..Job::default() });
        self.begin()
    }

    /// Queues the removal of entries that are no longer needed. Returns true if this starts a write.
    pub(crate) fn truncate(&mut self, shard: ShardId, mark: Mark) -> bool {
        self.queue.push_back(Job { truncations: vec![(shard, mark)], ..Job::default() });
        self.begin()
    }

    /// Starts the next write, unless one is in progress. Returns true if one was started.
    fn begin(&mut self) -> bool {
        if self.writing.is_some() {
            return false;
        }
        while self.writing.is_none() {
            if self.due.is_empty() {
                self.gather();
            }
            let Some(job) = self.due.pop_front() else { return false };
            if job.records.is_empty() && job.begins_at.is_none() {
                self.forget(job.truncations);
            } else {
                self.stage(job);
            }
        }
        true
    }

    fn stage(&mut self, job: Job) {
        let mut shared = self.shared.lock();
        shared.contents.check(&job.records).expect("the store hands out what a replay accepts");
        let appender = self.appender.as_mut().expect("the log was recovered");
        if let Some(begin) = job.begins_at {
            appender.begin_at(begin);
        }
        if !appender.fits(commit::encoded_len(&job.records)) {
            let next = appender.end().generation.next();
            shared.platter.prepare(next);
            shared.platter.prepare(next.next());
            appender.rotate(next, shared.platter.capacity as u64);
            self.rotated = true;
        }
        let mut bytes = Vec::new();
        let staged = appender.stage(&job.records, &mut bytes).expect("a simulated commit is small");
        drop(shared);
        self.writing = Some(Writing { staged, bytes, job });
    }

    /// Collects queued jobs that fit into one commit, at least one. If a job is larger than a segment, it is split
    /// into several commits.
    fn gather(&mut self) {
        let limit = self.commit_max();
        let Some(Job { mut token, mut records, mut truncations, .. }) = self.queue.pop_front() else {
            return;
        };
        while let Some(next) = self.queue.front() {
            if commit::encoded_len(records.iter().chain(&next.records)) > limit {
                break;
            }
            let next = self.queue.pop_front().expect("just checked");
            token = next.token.or(token);
            records.extend(next.records);
            truncations.extend(next.truncations);
        }
        let records = self.bend(records);
        let last = Job { token, truncations, ..Job::default() };
        self.cut(records, last);
    }

    fn commit_max(&self) -> usize {
        self.shared.lock().platter.capacity - BLOCK
    }

    /// Splits records into commits. The last commit completes `last`.
    fn cut(&mut self, records: Vec<Record>, last: Job) {
        let limit = self.commit_max();
        let mut fitting: Vec<Record> = Vec::new();
        for record in records {
            assert!(commit::encoded_len([&record]) <= limit, "a record does not fit a segment");
            if commit::encoded_len(fitting.iter().chain([&record])) > limit {
                self.due.push_back(Job { records: std::mem::take(&mut fitting), ..Job::default() });
            }
            fitting.push(record);
        }
        self.due.push_back(Job { records: fitting, ..last });
    }

    /// Removes entries from memory. If the oldest segments are no longer needed, this moves the start of the log.
    fn forget(&mut self, marks: Vec<(ShardId, Mark)>) {
        for (shard, mark) in marks {
            match self.later.iter_mut().find(|later| later.0 == shard) {
                Some(later) => later.1 = mark,
                None => self.later.push((shard, mark)),
            }
        }
        if self.later.is_empty() && !self.rotated {
            return;
        }
        self.rotated = false;
        let marks = std::mem::take(&mut self.later);
        let mut shared = self.shared.lock();
        self.later = shared.contents.truncate(marks);
        let appender = self.appender.as_ref().expect("the log was recovered");
        let active = appender.end().generation;
        let needed = shared.contents.pinned().unwrap_or(active).min(active);
        if needed <= appender.segments().begin().generation {
            return;
        }
        let rewrites = shared.contents.rewrites(needed);
        drop(shared);
        self.cut(rewrites, Job { begins_at: Some(needed), ..Job::default() });
    }

    /// Applies planted bugs to the records of a commit.
    fn bend(&mut self, mut records: Vec<Record>) -> Vec<Record> {
        let (split, forgotten) = (is_planted(Bug::HardStateSplit), is_planted(Bug::HardStateForgotten));
        if !split && !forgotten {
            return records;
        }
        let mut late = Vec::new();
        for record in records.iter_mut().filter(|record| !record.entries.is_empty()) {
            if let Some(hard_state) = record.hard_state.take() {
                late.push(Record { hard_state: Some(hard_state), entries: Vec::new(), ..record.clone() });
            }
        }
        if split {
            let early = std::mem::replace(&mut self.late, late);
            records.splice(0..0, early);
        }
        records
    }

    /// Handles the end of a write. Returns what is durable now, and whether the next write was started.
    pub(crate) fn written(&mut self, end: WriteEnd, rng: &mut Rng) -> (Option<PersistToken>, bool) {
        let Writing { staged, bytes, job } = self.writing.take().expect("a write is in flight");
        let spot = (staged.generation, staged.offset as usize);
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
        shared.contents.append(staged, &job.records).expect("it was checked before");
        if let Some(begin) = job.begins_at {
            shared.platter.release(begin);
        }
        drop(shared);
        if job.begins_at.is_none() && self.due.is_empty() {
            self.forget(job.truncations);
        }
        (job.token, self.begin())
    }

    /// The groups that still need the oldest segment, if the log is longer than `segments`.
    pub(crate) fn pins_beyond(&self, segments: u64) -> Vec<ShardId> {
        let shared = self.shared.lock();
        let appender = self.appender.as_ref().expect("the log was recovered");
        if appender.segments().live_bytes() <= segments.saturating_mul(shared.platter.capacity as u64) {
            return Vec::new();
        }
        let oldest = appender.segments().begin().generation;
        shared.contents.pins(oldest).into_iter().map(|(shard, _)| shard).collect()
    }

    /// Number of segment files that were reused.
    pub(crate) fn recycled(&self) -> u64 {
        self.shared.lock().platter.recycled
    }

    /// Number of commits that a crash may lose.
    pub(crate) fn unsynced(&self) -> usize {
        usize::from(self.writing.is_some())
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
        self.due.clear();
        self.later.clear();
        self.late.clear();
        self.rotated = false;
        let writing = self.writing.take();
        let mut shared = self.shared.fork();
        if let Some(appender) = self.appender.take().filter(|_| rng.chance(200_000)) {
            shared.platter.lose_spare(appender.end().generation);
        }
        if let Some((spot, bytes)) = self.lost.take() {
            shared.platter.write(spot, &bytes);
        }
        if let (true, Some((spot, len))) = (is_planted(Bug::NoFsync), self.newest) {
            shared.platter.write(spot, &vec![0; len]);
        }
        let mut torn = false;
        if let Some(writing) = writing {
            let spot = (writing.staged.generation, writing.staged.offset as usize);
            // A crash corrupts the write in progress in 80 to 100 percent of cases.
            match rng.below(10) {
                0 => shared.platter.write(spot, &writing.bytes),
                1 => {}
                _ if !may_tear => {}
                _ => {
                    torn = true;
                    shared.platter.tear(spot, &writing.bytes, rng);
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
        let generation = generations[rng.below(generations.len() as u64) as usize];
        let end = if generation == spot.0 { spot.1 + len } else { shared.platter.capacity };
        let offset = rng.below(end as u64) as usize;
        shared.platter.flip((generation, offset), rng.next_u64() as u8);
        true
    }
}
