//! The log's writer: turns queued jobs into commits, and moves the start of the log forward when its oldest entries are
//! no longer needed. The log thread and the simulator drive this machine, so both write and sync in the same order.
//!
//! ```text
//!  jobs ─► one commit, or several if a segment is too small ─► Durable ─► Purge ─► Truncate ─┐
//!    ┌──────────────────────── the oldest segments hold no entries ──────────────────────────┘
//!    └─► hard states and marks that are only there are rewritten; the last commit records the new start ─► Release
//! ```
//!
//! The driver owns the [`Contents`], because readers on other threads use them while a commit is encoded and synced.

use core::ops::Range;
use std::collections::{BTreeMap, VecDeque};

use throng_base::planted::{Bug, is_planted};
use throng_wire::ids::ShardId;

use super::append::{Appender, Staged, TooLarge};
use super::commit;
use super::contents::{Contents, ContentsError};
use super::layout::{BLOCK, Generation};
use super::limits::{COMMIT_BYTES_MAX, COMMIT_BYTES_TARGET};
use super::segments::Segments;
use crate::entry::{Mark, Record};
use crate::groups::PersistToken;

/// Queued work for the writer.
#[derive(Debug, Default)]
pub struct Job {
    /// The token to report once the records are durable.
    pub token: Option<PersistToken>,
    /// The records of a group commit.
    pub records: Vec<Record>,
    /// For each group, the mark through which entries are no longer needed.
    pub truncations: BTreeMap<ShardId, Mark>,
    /// The first segment that a purge keeps.
    pub purge: Option<Generation>,
}

/// The next step for the driver. If an output names an answer, there is no further output until that answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WriterOutput {
    /// Take the next segment, which must be zeroed and durable. Answer with [`Writer::handle_segment`].
    NextSegment,
    /// Write the buffer to this position and sync it. Answer with [`Writer::handle_written`].
    Write(Staged),
    /// Report that this token and all lower ones are durable.
    Durable(PersistToken),
    /// Remove the segments before this one when they are released, instead of recycling them. Answer with
    /// [`Writer::handle_purge`].
    Purge(Generation),
    /// Entries are to be dropped from the contents. Answer with [`Writer::handle_truncate`].
    Truncate,
    /// The log durably begins at this segment. Earlier ones may be recycled.
    Release(Generation),
}

/// The writer refuses records, because the next start would refuse them. This is final.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum WriteError {
    #[error("a record of {bytes} bytes does not fit a segment ({most} at most)")]
    RecordTooLarge { bytes: usize, most: usize },
    #[error(transparent)]
    CommitTooLarge(#[from] TooLarge),
    #[error(transparent)]
    Contents(#[from] ContentsError),
}

/// A part of the current batch that is still to be done.
#[derive(Debug)]
enum Step {
    /// Write the records from index `from` on, in at least one commit. The last one records `begin` as the log's start.
    Commit { from: usize, begin: Option<Generation> },
    /// Encode these checked records as one commit, once it fits the active segment.
    Stage(Range<usize>),
    /// Drop entries, if there are truncations or a segment was started.
    Truncate,
    /// Move the start of the log to the oldest segment that is still needed.
    Advance,
    /// Hand out this output.
    Emit(WriterOutput),
}

/// The writer of one log. It works on one batch of jobs at a time.
///
/// Invariant: a commit is synced before the next one is encoded. After a failed write or sync the driver does not
/// answer, so nothing is written or reported again.
#[derive(Debug)]
pub struct Writer {
    appender: Appender,
    /// The size of the largest commit that fits a segment.
    commit_max: usize,
    /// The records that `steps` refer to: first those of the batch, then those that are rewritten.
    records: Vec<Record>,
    steps: VecDeque<Step>,
    /// The output that the driver has not answered yet.
    awaited: Option<WriterOutput>,
    /// The records of the commit that is being written.
    writing: Range<usize>,
    /// Truncations that are not done yet. One whose entry is committed but not written here waits for a later batch.
    truncations: BTreeMap<ShardId, Mark>,
    /// Whether a segment was started since the start of the log was last checked.
    rotated: bool,
    /// Hard states that a planted bug writes one commit too late.
    late: Vec<Record>,
}

impl Writer {
    /// Continues a recovered log, whose new segments have `segment_bytes` bytes.
    pub fn new(appender: Appender, segment_bytes: u64) -> Self {
        Self {
            appender,
            commit_max: (segment_bytes as usize - BLOCK).min(COMMIT_BYTES_MAX),
            records: Vec::new(),
            steps: VecDeque::new(),
            awaited: None,
            writing: 0..0,
            truncations: BTreeMap::new(),
            rotated: false,
            late: Vec::new(),
        }
    }

    /// The log's segments, without spares and leftovers.
    pub fn segments(&self) -> &Segments {
        self.appender.segments()
    }

    /// The records that were written for the last [`WriterOutput::Durable`] or [`WriterOutput::Release`].
    pub fn records(&self) -> &[Record] {
        &self.records
    }

    /// Whether the last batch is complete.
    pub fn is_idle(&self) -> bool {
        self.steps.is_empty() && self.awaited.is_none()
    }

    /// Takes jobs up to a size limit as the next batch, so that those queued during the last sync share the next one.
    ///
    /// # Panics
    /// If the writer is not idle, or tokens fall.
    pub fn handle_jobs(&mut self, jobs: impl IntoIterator<Item = Job>) {
        assert!(self.is_idle(), "one batch at a time");
        self.records.clear();
        let mut bytes = 0;
        let mut token = None;
        let mut purge = None;
        for job in jobs {
            assert!(job.token.is_none() || job.token >= token, "tokens rise");
            token = job.token.or(token);
            purge = job.purge.max(purge);
            bytes += commit::encoded_len(&job.records);
            self.records.extend(job.records);
            self.truncations.extend(job.truncations);
            if bytes >= COMMIT_BYTES_TARGET {
                break;
            }
        }
        if is_planted(Bug::HardStateSplit) || is_planted(Bug::HardStateForgotten) {
            self.detach_hard_states();
        }
        if !self.records.is_empty() {
            self.steps.push_back(Step::Commit { from: 0, begin: None });
        }
        self.steps.extend(token.map(WriterOutput::Durable).map(Step::Emit));
        if is_planted(Bug::NoFsync) {
            self.steps.make_contiguous().reverse();
        }
        self.steps.extend(purge.map(WriterOutput::Purge).map(Step::Emit));
        self.steps.push_back(Step::Truncate);
    }

    /// Returns the next thing to do. For [`WriterOutput::Write`], the commit is in `buffer`.
    ///
    /// # Errors
    /// [`WriteError`]. The writer must not be used again.
    pub fn poll_output(
        &mut self,
        contents: &Contents,
        buffer: &mut Vec<u8>,
    ) -> Result<Option<WriterOutput>, WriteError> {
        while self.awaited.is_none()
            && let Some(step) = self.steps.pop_front()
        {
            match step {
                Step::Commit { from, begin } => self.plan_commit(from, begin, contents)?,
                Step::Stage(range) => self.stage(range, buffer)?,
                Step::Truncate => self.plan_truncate(),
                Step::Advance => self.plan_advance(contents),
                Step::Emit(output) => {
                    let needs_answer = !matches!(output, WriterOutput::Durable(_) | WriterOutput::Release(_));
                    self.awaited = needs_answer.then_some(output);
                    return Ok(Some(output));
                }
            }
        }
        Ok(None)
    }

    /// Continues in the next segment.
    pub fn handle_segment(&mut self, generation: Generation, capacity: u64) {
        assert!(self.awaited.take() == Some(WriterOutput::NextSegment), "a segment was requested");
        self.appender.rotate(generation, capacity);
        self.rotated = true;
    }

    /// Adds the commit that was written and synced to the contents.
    ///
    /// # Errors
    /// [`WriteError`]. The writer must not be used again.
    pub fn handle_written(&mut self, contents: &mut Contents) -> Result<(), WriteError> {
        let Some(WriterOutput::Write(staged)) = self.awaited.take() else { panic!("a write was requested") };
        Ok(contents.append(staged, &self.records[self.writing.clone()])?)
    }

    /// Continues in the first segment that a purge keeps, if that is the spare and is prepared. The writer never waits
    /// for a spare here, because commits would wait too, and on a full disk the log would fail.
    pub fn handle_purge(&mut self, is_prepared: bool) {
        let Some(WriterOutput::Purge(end)) = self.awaited.take() else { panic!("a purge was requested") };
        if is_prepared && self.segments().active().next() == end {
            self.steps.push_front(Step::Stage(0..0)); // the first commit of a segment seals the one before it
            self.steps.push_front(Step::Emit(WriterOutput::NextSegment));
        }
    }

    /// Drops entries from the contents.
    pub fn handle_truncate(&mut self, contents: &mut Contents) {
        assert!(self.awaited.take() == Some(WriterOutput::Truncate), "a truncation was requested");
        self.rotated = false;
        let later = contents.truncate(core::mem::take(&mut self.truncations));
        self.truncations.extend(later);
    }

    /// Plans the rewrites that free the segments without entries, if there are any.
    fn plan_advance(&mut self, contents: &Contents) {
        let active = self.segments().active();
        let needed = contents.pinned().unwrap_or(active).min(active);
        if needed > self.segments().begin().generation {
            self.records = contents.rewrites(needed);
            self.steps.push_back(Step::Commit { from: 0, begin: Some(needed) });
            self.steps.push_back(Step::Emit(WriterOutput::Release(needed)));
        }
    }

    /// Chooses and checks the records of the next commit.
    fn plan_commit(
        &mut self,
        from: usize,
        begin: Option<Generation>,
        contents: &Contents,
    ) -> Result<(), WriteError> {
        let end = from + self.fitting(&self.records[from..])?;
        contents.check(&self.records[from..end])?;
        if end < self.records.len() {
            self.steps.push_front(Step::Commit { from: end, begin });
        } else if let Some(begin) = begin {
            // Only the last commit may record the new start. After an earlier crash, the start is then unchanged.
            self.appender.begin_at(begin);
        }
        self.steps.push_front(Step::Stage(from..end));
        Ok(())
    }

    fn stage(&mut self, range: Range<usize>, buffer: &mut Vec<u8>) -> Result<(), WriteError> {
        let records = &self.records[range.clone()];
        if self.appender.fits(commit::encoded_len(records)) {
            let staged = self.appender.stage(records, buffer)?;
            self.writing = range;
            self.steps.push_front(Step::Emit(WriterOutput::Write(staged)));
        } else {
            self.steps.push_front(Step::Stage(range));
            self.steps.push_front(Step::Emit(WriterOutput::NextSegment));
        }
        Ok(())
    }

    /// Frees the records of the batch, which is reported by now, and requests a truncation if one may have an effect.
    fn plan_truncate(&mut self) {
        self.records.clear();
        if !self.truncations.is_empty() || self.rotated {
            self.steps.extend([Step::Emit(WriterOutput::Truncate), Step::Advance]);
        }
    }

    /// The number of records that fit one commit. A record is atomic and never split.
    fn fitting(&self, records: &[Record]) -> Result<usize, WriteError> {
        let most = self.commit_max;
        if commit::encoded_len(records) <= most {
            return Ok(records.len());
        }
        let mut bytes = 0;
        let fits = |record: &&Record| {
            // This counts each record as if it were padded, so it may stop slightly early but never too late.
            bytes += commit::encoded_len([*record]);
            bytes <= most
        };
        match records.iter().take_while(fits).count() {
            0 => Err(WriteError::RecordTooLarge { bytes, most }),
            count => Ok(count),
        }
    }

    /// The planted bugs: hard states leave the records with entries, and are written with the next batch or never.
    fn detach_hard_states(&mut self) {
        let with_entries = self.records.iter_mut().filter(|record| !record.entries.is_empty());
        let detached = with_entries.filter_map(|record| {
            let hard_state = Some(record.hard_state.take()?);
            Some(Record { hard_state, entries: Vec::new(), ..record.clone() })
        });
        let earlier = core::mem::replace(&mut self.late, detached.collect());
        if is_planted(Bug::HardStateSplit) {
            self.records.splice(0..0, earlier);
        }
    }
}
