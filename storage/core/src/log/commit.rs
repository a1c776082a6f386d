//! The encoding of one commit: whole blocks under one checksum (see the diagram in [`super::layout`]).

use throng_base::planted::{Bug, is_planted};

use super::layout::{
    BLOCK, COMMIT_HEADER, COMMIT_MAGIC, CommitNo, Generation, LogId, VERSION, is_blank, padded, u16_at,
    u32_at, u64_at,
};
use super::limits::COMMIT_BYTES_MAX;
use super::record::{self, RecordError, RecordView};
use super::segments::Begin;
use crate::entry::Record;

const CRC: core::ops::Range<usize> = 36..40;

/// The position of a commit in the log. Its header must match.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Position {
    pub log: LogId,
    /// The segment that contains the commit.
    pub generation: Generation,
    pub number: CommitNo,
    /// The checksum of the previous commit.
    pub previous: u32,
}

/// Why the bytes at a position are not the expected commit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum CommitError {
    /// The block was never written.
    #[error("nothing was written here")]
    Blank,
    /// No commit of this segment's generation begins here, or its bytes are incomplete, as after a crash.
    #[error("{0}")]
    Torn(&'static str),
    /// The commit's checksum is valid, but it does not follow the last commit.
    #[error("commit {0} does not follow the one before it")]
    Misplaced(CommitNo),
    /// The commit's checksum is valid, but its records do not parse.
    #[error(transparent)]
    Records(RecordError),
}

/// A decoded commit.
#[derive(Clone, Debug)]
pub struct Commit<'a> {
    /// Its records, in order.
    pub records: Vec<RecordView<'a>>,
    /// Where the log began when this commit was written.
    pub begin: Begin,
    /// Its length in the segment, padding included.
    pub len: usize,
    /// The commit's checksum, which the next commit refers to.
    pub crc: u32,
}

/// The length of a commit with these records, padding included.
pub fn encoded_len<'a>(records: impl IntoIterator<Item = &'a Record>) -> usize {
    padded(COMMIT_HEADER + records.into_iter().map(record::encoded_len).sum::<usize>())
}

/// Replaces `out` with the encoded commit, which records `begin` as the start of the log, and returns its checksum.
///
/// # Panics
/// If the commit is longer than [`COMMIT_BYTES_MAX`]. Check with [`encoded_len`] first.
pub fn encode<'a>(
    position: &Position,
    begin: &Begin,
    records: impl IntoIterator<Item = &'a Record>,
    out: &mut Vec<u8>,
) -> u32 {
    out.clear();
    out.resize(COMMIT_HEADER, 0);
    let mut count: u32 = 0;
    for one in records {
        record::encode(one, position.log, out);
        count += 1;
    }
    let payload = out.len() - COMMIT_HEADER;
    out.resize(padded(out.len()), 0);
    assert!(out.len() <= COMMIT_BYTES_MAX, "a commit is limited");
    out[..4].copy_from_slice(&COMMIT_MAGIC);
    out[4..6].copy_from_slice(&VERSION.to_le_bytes());
    out[8..16].copy_from_slice(&position.generation.0.to_le_bytes());
    out[16..24].copy_from_slice(&position.number.0.to_le_bytes());
    out[24..28].copy_from_slice(&(payload as u32).to_le_bytes());
    out[28..32].copy_from_slice(&count.to_le_bytes());
    out[32..36].copy_from_slice(&position.previous.to_le_bytes());
    out[40..48].copy_from_slice(&begin.generation.0.to_le_bytes());
    out[48..56].copy_from_slice(&begin.number.0.to_le_bytes());
    out[56..60].copy_from_slice(&begin.previous.to_le_bytes());
    let crc = position.log.checksum(out, CRC);
    out[CRC].copy_from_slice(&crc.to_le_bytes());
    crc
}

/// Reads the commit at `offset` of a segment, if it matches `position`.
///
/// # Errors
/// [`CommitError`] describes what was found instead.
pub fn decode<'a>(segment: &'a [u8], offset: usize, position: &Position) -> Result<Commit<'a>, CommitError> {
    let bytes = verified(segment, offset, position.log, position.generation)?;
    let number = CommitNo(u64_at(bytes, 16));
    let follows = number == position.number && u32_at(bytes, 32) == position.previous;
    if !follows && !is_planted(Bug::StaleBytesParsed) {
        return Err(CommitError::Misplaced(number));
    }
    let mut payload = &bytes[COMMIT_HEADER..COMMIT_HEADER + u32_at(bytes, 24) as usize];
    let mut at = offset + COMMIT_HEADER;
    let mut records = Vec::new();
    for _ in 0..u32_at(bytes, 28) {
        records.push(record::decode(&mut payload, &mut at, position.log).map_err(CommitError::Records)?);
    }
    if !payload.is_empty() {
        return Err(CommitError::Records(RecordError("a commit has bytes after its records")));
    }
    let begin = Begin {
        generation: Generation(u64_at(bytes, 40)),
        number: CommitNo(u64_at(bytes, 48)),
        previous: u32_at(bytes, 56),
    };
    Ok(Commit { records, begin, len: bytes.len(), crc: u32_at(bytes, CRC.start) })
}

/// The number of the intact commit of this generation at `offset`, and the checksum of its predecessor, which is not
/// verified.
pub fn probe(segment: &[u8], offset: usize, log: LogId, generation: Generation) -> Option<(CommitNo, u32)> {
    let bytes = verified(segment, offset, log, generation).ok()?;
    Some((CommitNo(u64_at(bytes, 16)), u32_at(bytes, 32)))
}

/// The bytes of the commit at `offset`, padding included, if its checksum holds.
fn verified(segment: &[u8], offset: usize, log: LogId, generation: Generation) -> Result<&[u8], CommitError> {
    let bytes = segment.get(offset..).filter(|bytes| bytes.len() >= BLOCK).ok_or(CommitError::Blank)?;
    if bytes[..4] != COMMIT_MAGIC {
        let blank = is_blank(&bytes[..BLOCK]);
        return Err(if blank { CommitError::Blank } else { CommitError::Torn("no commit begins here") });
    }
    if u16_at(bytes, 4) != VERSION || u16_at(bytes, 6) != 0 {
        return Err(CommitError::Torn("a commit's header has another version"));
    }
    if u64_at(bytes, 8) != generation.0 && !is_planted(Bug::StaleBytesParsed) {
        return Err(CommitError::Torn("a commit belongs to another generation than its segment"));
    }
    let len = padded(COMMIT_HEADER + u32_at(bytes, 24) as usize);
    if len > COMMIT_BYTES_MAX {
        return Err(CommitError::Torn("a commit claims to be longer than the limit"));
    }
    let bytes =
        bytes.get(..len).ok_or(CommitError::Torn("a commit is longer than the rest of its segment"))?;
    if log.checksum(bytes, CRC) != u32_at(bytes, CRC.start) && !is_planted(Bug::TornCommitAccepted) {
        return Err(CommitError::Torn("a commit's checksum does not match"));
    }
    Ok(bytes)
}
