//! The log's on-disk format: segments, commits, records, and recovery. This module does no I/O; the driver does.
//!
//! ```text
//!  Record (hard state + entries of one group)      many of them
//!        │ commit::encode                               │ recover::Recovery ─► contents::Contents ─► hard states, Index
//!        ▼                                              │
//!  commit: whole 4 KiB blocks, one checksum  ─►  segment files ─┘
//! ```
//!
//! Each group commit is one commit on disk: one write and one fdatasync. [`layout`] shows the format and
//! `docs/internals/log.md` the recovery procedure. [`Writer`] decides what is written next and where, so every driver
//! (plain thread, io_uring, simulator) writes the same bytes at the same offsets and in the same order.
//!
//! [`segments::Segments`] tracks where the log begins. [`contents::Contents`] tracks which segments are still needed,
//! and what must be rewritten before the oldest one can be recycled.
//!
//! This module has no files, threads or fsync.

pub mod append;
pub mod commit;
pub mod contents;
mod group;
pub mod index;
pub mod layout;
pub mod limits;
pub mod record;
pub mod recover;
pub mod segments;
mod writer;

#[cfg(test)]
mod begin_tests;
#[cfg(test)]
mod tests;

pub use append::{Appender, Staged, TooLarge};
pub use contents::{Contents, ContentsError};
pub use group::Conflict;
pub use index::{Place, Places};
pub use layout::{BLOCK, CommitNo, Generation, LogId, SegmentHeader};
pub use recover::{Fault, LogEnd, LogError, Recovered, Recovery, Tail};
pub use segments::{Begin, SegmentStart, Segments};
pub use writer::{Job, WriteError, Writer, WriterOutput};

pub use crate::entry::{Entry, EntryKind, HardState, Record};
