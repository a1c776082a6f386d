//! The on-disk layout. All numbers are little-endian.
//!
//! ```text
//!  segment file, preallocated, and zeroed before every use
//!  ┌───────────────┬──────────────┬───────────────────────────────┬──────────────┬──────────────────────┐
//!  │ segment header│ commit 17    │ commit 18                     │ commit 19    │ zeros                │
//!  │ 1 block       │ 1 block      │ 3 blocks                      │ 1 block      │ … to the capacity    │
//!  └───────────────┴──────────────┴───────────────────────────────┴──────────────┴──────────────────────┘
//!
//!  segment header (the rest of its block is zero)
//!  0                8         12        16               24               32               40               48
//!  ┌────────────────┬─────────┬─────────┬────────────────┬────────────────┬────────────────┬────────────────┐
//!  │ "THRNGSEG"     │ version │ crc32c  │ log id         │ generation     │ capacity       │ begin          │
//!  └────────────────┴─────────┴─────────┴────────────────┴────────────────┴────────────────┴────────────────┘
//!
//!  commit: header of 64 bytes, records, zeros to the end of the last block
//!  0         4     6     8               16              24        28        32        36        40
//!  ┌─────────┬─────┬─────┬───────────────┬───────────────┬─────────┬─────────┬─────────┬─────────┐
//!  │ "TLCM"  │ ver │  0  │ generation    │ commit number │ payload │ records │ previous│ crc32c  │
//!  ├─────────┴─────┴─────┼───────────────┼─────────┬─────┴───┬─────┴─────────┴─────────┴─────────┘
//!  │ begin: generation   │ commit number │ previous│    0    │ records …
//!  └─────────────────────┴───────────────┴─────────┴─────────┘
//!  40                    48              56        60        64
//! ```
//!
//! - A checksum covers every byte of its header block or commit except the checksum field itself. This **includes
//!   padding**, so any flipped bit is detected.
//! - Checksums are seeded with the log id, 64 random bits drawn when the store is formatted. So neither another store's
//!   log nor bytes that a user sends in a message, which might end up at the start of a block, can pass for a commit.
//! - `generation` must match the segment's, so old contents of a recycled file do not parse.
//! - `previous` is the checksum of the preceding commit, also across segments: a commit is valid only after the one it
//!   was written after. In the first commit of a log it is the log id's own checksum.
//! - `begin` says where the log begins: the oldest segment that is still needed, the number of its first commit, and
//!   the checksum before that one. The newest commit is authoritative. A segment's header holds the generation as of
//!   its creation.

use core::fmt;

/// Everything is written in whole blocks. Partial blocks and growing files make fdatasync up to 80 times slower.
pub const BLOCK: usize = 4096;

/// The length of a commit's header in bytes.
pub const COMMIT_HEADER: usize = 64;

/// The version of this layout.
pub const VERSION: u16 = 2;

pub(super) const COMMIT_MAGIC: [u8; 4] = *b"TLCM";
const SEGMENT_MAGIC: [u8; 8] = *b"THRNGSEG";
const SEGMENT_CRC: core::ops::Range<usize> = 12..16;

/// Identifies one store's log. It is drawn at random when the store is formatted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LogId(pub u64);

/// The number of a segment, from 1. It is never reused, even when the file is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Generation(pub u64);

/// The number of a commit in its log, from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct CommitNo(pub u64);

impl LogId {
    /// The seed of all checksums, and the "previous checksum" of the first commit.
    pub fn salt(self) -> u32 {
        crc32c::crc32c(&self.0.to_le_bytes())
    }

    /// The checksum of a block or commit whose checksum field is at `field`.
    pub(super) fn checksum(self, bytes: &[u8], field: core::ops::Range<usize>) -> u32 {
        let crc = crc32c::crc32c_append(self.salt(), &bytes[..field.start]);
        crc32c::crc32c_append(crc, &bytes[field.end..])
    }
}

impl Generation {
    /// The first segment of a log.
    pub const FIRST: Self = Self(1);

    /// The next segment.
    #[must_use]
    pub fn next(self) -> Self {
        Self(self.0 + 1)
    }
}

impl CommitNo {
    /// The first commit of a log.
    pub const FIRST: Self = Self(1);

    /// The next commit.
    #[must_use]
    pub fn next(self) -> Self {
        Self(self.0 + 1)
    }
}

impl fmt::Display for Generation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl fmt::Display for CommitNo {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// Rounds `len` up to whole blocks.
pub fn padded(len: usize) -> usize {
    len.next_multiple_of(BLOCK)
}

/// Whether all bytes are zero, as in space that was never written.
pub(super) fn is_blank(bytes: &[u8]) -> bool {
    const ZEROS: &[u8] = &[0; BLOCK];
    bytes.chunks(BLOCK).all(|block| block == &ZEROS[..block.len()])
}

/// The first block of a segment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SegmentHeader {
    /// The log it belongs to.
    pub log: LogId,
    /// Its number.
    pub generation: Generation,
    /// Size of the file in bytes, header included.
    pub capacity: u64,
    /// Where the log durably began when this header was written. The log may begin later by now, but never earlier.
    pub begin: Generation,
}

/// Why a segment's first block is not a valid header of this log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum HeaderError {
    /// The file is not a segment, or is shorter than a block.
    #[error("is not a log segment")]
    NotASegment,
    /// The segment was written by another version.
    #[error("has log version {0}, this program reads {VERSION}")]
    OtherVersion(u32),
    /// The segment belongs to another store.
    #[error("belongs to another store")]
    OtherLog,
    /// The header's checksum does not match.
    #[error("has a damaged header")]
    Checksum,
}

impl SegmentHeader {
    /// Encodes the header as one block.
    pub fn encode(&self) -> [u8; BLOCK] {
        let mut block = [0; BLOCK];
        block[..8].copy_from_slice(&SEGMENT_MAGIC);
        block[8..12].copy_from_slice(&u32::from(VERSION).to_le_bytes());
        block[16..24].copy_from_slice(&self.log.0.to_le_bytes());
        block[24..32].copy_from_slice(&self.generation.0.to_le_bytes());
        block[32..40].copy_from_slice(&self.capacity.to_le_bytes());
        block[40..48].copy_from_slice(&self.begin.0.to_le_bytes());
        let crc = self.log.checksum(&block, SEGMENT_CRC);
        block[SEGMENT_CRC].copy_from_slice(&crc.to_le_bytes());
        block
    }

    /// Reads the header of a segment of `log`.
    ///
    /// # Errors
    /// [`HeaderError`] describes what was found instead.
    pub fn decode(bytes: &[u8], log: LogId) -> Result<Self, HeaderError> {
        let block = bytes.get(..BLOCK).ok_or(HeaderError::NotASegment)?;
        if block[..8] != SEGMENT_MAGIC {
            return Err(HeaderError::NotASegment);
        }
        let version = u32_at(block, 8);
        if version != u32::from(VERSION) {
            return Err(HeaderError::OtherVersion(version));
        }
        let found = LogId(u64_at(block, 16));
        if found.checksum(block, SEGMENT_CRC) != u32_at(block, SEGMENT_CRC.start) {
            return Err(HeaderError::Checksum);
        }
        if found != log {
            return Err(HeaderError::OtherLog);
        }
        Ok(Self {
            log,
            generation: Generation(u64_at(block, 24)),
            capacity: u64_at(block, 32),
            begin: Generation(u64_at(block, 40)),
        })
    }
}

/// Reads the number at `at`. The caller has checked the length.
pub(super) fn u16_at(bytes: &[u8], at: usize) -> u16 {
    u16::from_le_bytes(bytes[at..at + 2].try_into().expect("two bytes make a u16"))
}

/// Reads the number at `at`. The caller has checked the length.
pub(super) fn u32_at(bytes: &[u8], at: usize) -> u32 {
    u32::from_le_bytes(bytes[at..at + 4].try_into().expect("four bytes make a u32"))
}

/// Reads the number at `at`. The caller has checked the length.
pub(super) fn u64_at(bytes: &[u8], at: usize) -> u64 {
    u64::from_le_bytes(bytes[at..at + 8].try_into().expect("eight bytes make a u64"))
}
