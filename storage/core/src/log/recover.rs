//! Reads a log back: finds the valid commits and the end of the log, and checks that a crash can explain that end.
//!
//! ```text
//!  ██ valid commit that follows the one before it     ░░ zeros     ▒▒ other bytes
//!
//!  ██ ██ ██ ░░ ░░ ░░ ░░        clean end
//!  ██ ██ ██ ▒▒ ▒▒ ░░ ░░        torn tail: legal, usually a write that was never synced (see `Tail::Torn`)
//!  ██ ██ ▒▒ ░░ │ ██ ██ ░░      sealed: the next segment continues from the last commit here; ▒▒ was never acked
//!  ██ ▒▒ ██ ██ ░░ ░░ ░░        hole: intact commits of this log after the end. Synced data is gone: refuse
//!  ██ ░░ ██ ██ ░░ ░░ ░░        hole as well
//! ```
//!
//! A recycled log begins later than segment 1, and the newest commit records where. Recovery refuses a log if a segment
//! from there on is missing, or if a segment header knows a later start than any commit records.

use throng_base::planted::{Bug, is_planted};

use super::commit::{self, CommitError, Position};
use super::contents::{Contents, ContentsError};
use super::layout::{BLOCK, CommitNo, Generation, HeaderError, LogId, SegmentHeader, is_blank};
use super::record::RecordView;
use super::segments::{Begin, SegmentStart, Segments};

/// The end of a log, and what the next commit has to refer to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LogEnd {
    /// The segment that the next commit goes to.
    pub generation: Generation,
    /// The next commit's offset in that segment.
    pub offset: u64,
    /// The segment's size.
    pub capacity: u64,
    /// The next commit's number.
    pub number: CommitNo,
    /// The last commit's checksum.
    pub previous: u32,
}

/// The state of a log after its last commit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tail {
    /// Nothing follows.
    Clean,
    /// Bytes that are not a valid commit. This is the result of a crash before the sync, but also of later damage to
    /// the last commit. The two are indistinguishable, so a replica with a torn tail may have lost a vote or an acked
    /// entry from its last commit.
    Torn {
        /// The segment.
        generation: Generation,
        /// The offset where those bytes begin.
        offset: u64,
    },
}

/// Why a log cannot be used.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("log segment {generation} at byte {offset}: {fault}")]
pub struct LogError {
    /// The segment.
    pub generation: Generation,
    /// The offset in it.
    pub offset: u64,
    /// The problem at this position.
    pub fault: Fault,
}

/// A problem that makes a log unusable.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Fault {
    /// The segment's header is invalid.
    #[error("the segment {0}")]
    Header(HeaderError),
    /// The header's generation does not match the file's position in the log.
    #[error("the header says segment {0}")]
    OtherGeneration(Generation),
    /// The file's size differs from the size in its header.
    #[error("the file has {found} bytes instead of {capacity}")]
    Size {
        /// The size in the header.
        capacity: u64,
        /// The actual size of the file.
        found: u64,
    },
    /// Intact commits follow the position where the log ends.
    #[error(
        "commit {missing} is damaged or missing, but commit {found} is intact in segment {generation} at byte {offset}"
    )]
    Hole {
        /// The next commit that the log lacks.
        missing: CommitNo,
        /// The intact one.
        found: CommitNo,
        /// Its segment.
        generation: Generation,
        offset: u64,
    },
    /// The log begins before the oldest segment on disk.
    #[error("the log begins with segment {begin}, but the oldest one here is {oldest}")]
    FrontLost {
        /// The segment where the log begins.
        begin: Generation,
        /// The oldest segment on disk.
        oldest: Generation,
    },
    /// A segment header knows a later start of the log than any commit records, so a commit is lost.
    #[error("the log begins with segment {known} or later, but the commit that states this is lost")]
    BeginLost {
        /// The start that the header records.
        known: Generation,
    },
    /// The first segment does not match the start that the newest commit records.
    #[error("the log does not begin with this segment")]
    OtherBegin,
    /// A commit is intact but unusable.
    #[error(transparent)]
    Commit(CommitError),
    /// The records contradict each other.
    #[error(transparent)]
    Records(ContentsError),
}

/// A log that was read back.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recovered {
    /// The position of the next commit.
    pub end: LogEnd,
    /// The state of the log after its last commit.
    pub tail: Tail,
    /// The segments from the start of the log through `end`. Earlier ones on disk are leftovers, later ones spares.
    pub segments: Segments,
}

/// A segment that was read.
#[derive(Clone, Copy, Debug)]
struct Read {
    generation: Generation,
    /// The expected next commit when reading of this segment began, if known.
    stand: Option<(CommitNo, u32)>,
    capacity: u64,
}

/// Reads segments in order.
#[derive(Debug)]
pub struct Recovery {
    log: LogId,
    /// The segment that must come next.
    next: Generation,
    /// The first position without a commit, once a segment was read. Invariant: every commit before it is valid.
    end: Option<LogEnd>,
    /// The next commit's number and the checksum it must refer to; `None` until the first commit of a recycled log.
    stand: Option<(CommitNo, u32)>,
    /// The value of `stand` at the first commit.
    anchor: Option<(CommitNo, u32)>,
    tail: Tail,
    /// All segments read so far, each with the start the log would have there.
    starts: Vec<Read>,
    /// The start of the log according to the newest commit.
    begin: Option<Begin>,
    /// The latest start of the log that a segment header records.
    known: Generation,
}

impl Recovery {
    /// Starts to recover a log whose oldest segment on disk is `first`.
    pub fn new(log: LogId, first: Generation) -> Self {
        let stand = (first == Generation::FIRST).then(|| (CommitNo::FIRST, log.salt()));
        let tail = Tail::Clean;
        let known = Generation::FIRST;
        Self {
            log,
            next: first,
            end: None,
            stand,
            anchor: stand,
            tail,
            starts: Vec::new(),
            begin: None,
            known,
        }
    }

    /// Reads the next segment and passes on its records in order.
    ///
    /// # Errors
    /// [`LogError`] if the log lost synced data or belongs to another store. Nothing may be written to it after that.
    pub fn segment(
        &mut self,
        bytes: &[u8],
        mut found: impl FnMut(Generation, RecordView<'_>) -> Result<(), ContentsError>,
    ) -> Result<(), LogError> {
        let generation = self.next;
        self.check_header(generation, bytes)?;
        if self.stand.is_none() {
            self.stand = commit::probe(bytes, BLOCK, self.log, generation);
            self.anchor = self.stand;
        }
        self.starts.push(Read { generation, stand: self.stand, capacity: bytes.len() as u64 });
        let mut offset = BLOCK;
        while let Some((number, previous)) = self.stand {
            let position = Position { log: self.log, generation, number, previous };
            match commit::decode(bytes, offset, &position) {
                Ok(commit) => {
                    for record in commit.records {
                        found(generation, record)
                            .map_err(|why| error(generation, offset, Fault::Records(why)))?;
                    }
                    offset += commit.len;
                    self.begin = Some(commit.begin);
                    self.advance(number, commit.crc);
                }
                Err(CommitError::Blank | CommitError::Torn(_)) => break,
                Err(CommitError::Misplaced(found)) => {
                    let place = (generation, offset as u64);
                    return Err(self.hole(place, place, found));
                }
                Err(fault @ CommitError::Records(_)) => {
                    return Err(error(generation, offset, Fault::Commit(fault)));
                }
            }
        }
        self.refuse_holes(generation, bytes, offset)?;
        self.note_end(generation, bytes, offset);
        self.next = generation.next();
        Ok(())
    }

    /// Returns the recovered log after the last segment, or `None` if there were no segments.
    ///
    /// # Errors
    /// [`LogError`] if the log does not begin where its newest commit says.
    pub fn finish(self) -> Result<Option<Recovered>, LogError> {
        let (Some(end), Some(&Read { generation: oldest, .. })) = (self.end, self.starts.first()) else {
            return Ok(None);
        };
        let begin = self.begin.unwrap_or(Begin::of_new(self.log));
        if begin.generation < oldest {
            return Err(error(oldest, 0, Fault::FrontLost { begin: begin.generation, oldest }));
        }
        if begin.generation < self.known {
            return Err(error(end.generation, end.offset as usize, Fault::BeginLost { known: self.known }));
        }
        let segments = self.segments(begin, end.generation)?;
        let (number, previous) =
            self.stand.expect("a log that is not new has a commit, which states its begin");
        Ok(Some(Recovered { end: LogEnd { number, previous, ..end }, tail: self.tail, segments }))
    }

    /// Like [`Recovery::finish`], and completes the contents to which the records were passed.
    ///
    /// # Errors
    /// [`LogError`], also if a group's log does not begin where its mark says.
    ///
    /// # Panics
    /// If no segment was read.
    pub fn complete(self, contents: &mut Contents) -> Result<Recovered, LogError> {
        let recovered = self.finish()?.expect("a log has a segment");
        let begin = recovered.segments.begin().generation;
        contents.complete().map_err(|why| error(begin, 0, Fault::Records(why)))?;
        Ok(recovered)
    }

    /// The segments from the start of the log to its end.
    fn segments(&self, begin: Begin, end: Generation) -> Result<Segments, LogError> {
        let mut segments: Option<Segments> = None;
        for &Read { generation, stand, capacity } in &self.starts {
            if generation < begin.generation || generation > end {
                continue;
            }
            // If the first segments are empty, their first commit is the next one in a later segment.
            let (number, previous) = stand.or(self.anchor).expect("a commit was found");
            let start = SegmentStart { begin: Begin { generation, number, previous }, capacity };
            match &mut segments {
                Some(segments) => segments.push(start),
                None if start.begin != begin => return Err(error(generation, 0, Fault::OtherBegin)),
                None => segments = Some(Segments::new(start)),
            }
        }
        segments.ok_or_else(|| error(end, 0, Fault::OtherBegin))
    }

    /// Checks the header and the file size, which do not depend on commits.
    fn check_header(&mut self, generation: Generation, bytes: &[u8]) -> Result<(), LogError> {
        let header = SegmentHeader::decode(bytes, self.log)
            .map_err(|fault| error(generation, 0, Fault::Header(fault)))?;
        if header.generation != generation {
            return Err(error(generation, 0, Fault::OtherGeneration(header.generation)));
        }
        if header.capacity != bytes.len() as u64 {
            let fault = Fault::Size { capacity: header.capacity, found: bytes.len() as u64 };
            return Err(error(generation, 0, fault));
        }
        self.known = self.known.max(header.begin);
        Ok(())
    }

    /// Moves on after a valid commit. Any invalid bytes at the end of an earlier segment were never acked.
    fn advance(&mut self, number: CommitNo, crc: u32) {
        self.stand = Some((number.next(), crc));
        self.end = None;
        self.tail = Tail::Clean;
    }

    /// Looks for an intact commit of this segment after the last valid one. A commit with an older number, which no
    /// writer leaves there, does not prove a loss and is skipped.
    fn refuse_holes(&self, generation: Generation, bytes: &[u8], offset: usize) -> Result<(), LogError> {
        if is_planted(Bug::HoleAccepted) {
            return Ok(());
        }
        let expected = self.expected();
        let later = (offset..bytes.len()).step_by(BLOCK).find_map(|at| {
            let (number, _) = commit::probe(bytes, at, self.log, generation)?;
            Some((at, number)).filter(|hit| hit.1 >= expected)
        });
        match later {
            None => Ok(()),
            Some((at, number)) => {
                Err(self.hole((generation, offset as u64), (generation, at as u64), number))
            }
        }
    }

    /// The number of the next commit. Until the first one is found this is 1, so any commit counts as too far ahead.
    fn expected(&self) -> CommitNo {
        self.stand.map_or(CommitNo::FIRST, |stand| stand.0)
    }

    /// The error for an intact commit `found` at `place` although the log ends at `end` or in an earlier segment.
    fn hole(&self, end: (Generation, u64), place: (Generation, u64), found: CommitNo) -> LogError {
        let (generation, offset) = self.end.map_or(end, |end| (end.generation, end.offset));
        let fault = Fault::Hole { missing: self.expected(), found, generation: place.0, offset: place.1 };
        LogError { generation, offset, fault }
    }

    /// Records this position as the end of the log. If an earlier segment already ended the log, this one is a spare.
    fn note_end(&mut self, generation: Generation, bytes: &[u8], offset: usize) {
        if self.end.is_none() {
            self.end = Some(LogEnd {
                generation,
                offset: offset as u64,
                capacity: bytes.len() as u64,
                // Filled in when the last segment was read.
                number: CommitNo::FIRST,
                previous: 0,
            });
        }
        let torn = (offset..bytes.len())
            .step_by(BLOCK)
            .find(|&at| !is_blank(&bytes[at..(at + BLOCK).min(bytes.len())]));
        if let (Tail::Clean, Some(at)) = (self.tail, torn) {
            self.tail = Tail::Torn { generation, offset: at as u64 };
        }
    }
}

fn error(generation: Generation, offset: usize, fault: Fault) -> LogError {
    LogError { generation, offset: offset as u64, fault }
}
