//! Segment files: how they are named, created and recycled.
//!
//! ```text
//!  new         create N.tmp ─► zeros ─► header ─► sync ─► rename to N.log ─► sync names
//!  recycled    rename G.log to N.tmp ─► sync names ─┘ then as for a new one
//! ```
//!
//! A file whose name ends in `.log` is a complete segment. It contains only zeros, apart from its header and what the
//! log thread has written. Files that a crash leaves under other names are removed at the next start.

use std::io;
use std::sync::Arc;
use std::time::{Duration, Instant};

use throng_storage_core::log::{BLOCK, Generation, SegmentHeader};

use super::fs::{LogFile, LogFs};
use crate::limits::ZERO_CHUNK;

const SUFFIX: &str = ".log";
const TEMPORARY: &str = ".tmp";

/// The file name of a segment.
pub(crate) fn name_of(generation: Generation) -> String {
    format!("{:010}{SUFFIX}", generation.0)
}

fn unfinished_name(generation: Generation) -> String {
    format!("{:010}{TEMPORARY}", generation.0)
}

/// Lists the segments in a log directory, in order. Unfinished ones are not included.
pub(crate) fn list(fs: &dyn LogFs) -> io::Result<Vec<Generation>> {
    let names = fs.list()?;
    let mut found: Vec<Generation> =
        names.iter().filter_map(|name| name.strip_suffix(SUFFIX)?.parse().ok().map(Generation)).collect();
    found.sort_unstable();
    Ok(found)
}

/// Removes the files that an interrupted [`make`] left behind.
pub(crate) fn remove_unfinished(fs: &dyn LogFs) -> io::Result<()> {
    for name in fs.list()?.iter().filter(|name| name.ends_with(TEMPORARY)) {
        fs.remove(name)?;
    }
    Ok(())
}

/// Called after each chunk with the time it took. It may sleep, and it returns true to cancel the operation.
pub(crate) type Between<'a> = &'a dyn Fn(Duration) -> bool;

/// Lets [`remove`] free a file without pauses.
pub(crate) const AT_ONCE: Between<'static> = &|_| true;

/// Creates an empty segment, reusing the file of `old` if there is one. `between` may cancel it, with `Interrupted`.
///
/// # Errors
/// Any error from the file system. The partial file is removed if possible, so that it does not take space on a full
/// disk.
pub(crate) fn make(
    fs: &dyn LogFs,
    old: Option<Generation>,
    header: SegmentHeader,
    between: Between<'_>,
) -> io::Result<()> {
    let unfinished = unfinished_name(header.generation);
    let file = match old {
        Some(old) => {
            fs.rename(&name_of(old), &unfinished)?;
            fs.sync_names()?;
            fs.open(&unfinished)?
        }
        None => fs.create(&unfinished, header.capacity).inspect_err(|_| {
            let _left_behind = fs.remove(&unfinished);
        })?,
    };
    let made = fill(&*file, &header, between);
    if made.is_err() {
        // If this fails too, the next start removes the file.
        let _left_behind = fs.remove(&unfinished);
        return made;
    }
    fs.rename(&unfinished, &name_of(header.generation))?;
    fs.sync_names()
}

fn fill(file: &dyn LogFile, header: &SegmentHeader, between: Between<'_>) -> io::Result<()> {
    zero_fill(file, BLOCK as u64, header.capacity, between)?;
    file.write_at(&header.encode(), 0)?;
    file.sync()
}

/// Writes zeros to `from..to` and syncs them chunk by chunk. Without this, the first fdatasync of each commit would
/// have to convert allocated blocks into written ones, which costs a journal transaction every time. Also, the old
/// contents of a recycled file must not look like a torn write.
pub(crate) fn zero_fill(file: &dyn LogFile, from: u64, to: u64, between: Between<'_>) -> io::Result<()> {
    let zeros = vec![0; ZERO_CHUNK.min((to - from) as usize)];
    let mut at = from;
    while at < to {
        let begin = Instant::now();
        let len = ((to - at) as usize).min(zeros.len());
        file.write_at(&zeros[..len], at)?;
        file.sync()?;
        at += len as u64;
        if at < to && between(begin.elapsed()) {
            return Err(io::ErrorKind::Interrupted.into());
        }
    }
    Ok(())
}

/// Removes a segment durably, and then frees its blocks chunk by chunk. A file system that is mounted with `discard` passes freed
/// blocks on to the disk, which can hold up commits for 300 ms if it gets a whole segment at once. If `between` cancels, or the file
/// system cannot free a part of a file, the rest is freed at once.
pub(crate) fn remove(fs: &dyn LogFs, generation: Generation, between: Between<'_>) -> io::Result<()> {
    let file = open(fs, generation);
    fs.remove(&name_of(generation))?;
    fs.sync_names()?;
    let Ok(file) = file else { return Ok(()) };
    let size = file.size()?;
    for at in (0..size).step_by(ZERO_CHUNK) {
        let begin = Instant::now();
        if file.deallocate(at, (size - at).min(ZERO_CHUNK as u64)).is_err() || between(begin.elapsed()) {
            break;
        }
    }
    Ok(())
}

/// Opens a segment for reading and writing.
pub(crate) fn open(fs: &dyn LogFs, generation: Generation) -> io::Result<Arc<dyn LogFile>> {
    fs.open(&name_of(generation))
}

#[cfg(test)]
mod tests {
    use std::cell::RefCell;

    use super::super::fs::OsFs;
    use super::*;

    /// Removes a segment of three chunks. Returns the number of chunks that have their bytes in each pause, and at the end.
    fn chunks_left(is_linked: bool, cancels: bool) -> Vec<usize> {
        let dir = tempfile::tempdir().expect("a directory");
        let path = dir.path().join(name_of(Generation(1)));
        std::fs::write(&path, vec![1; 3 * ZERO_CHUNK]).expect("written");
        if is_linked {
            std::fs::hard_link(&path, dir.path().join("copy")).expect("linked");
        }
        let fs = OsFs::new(dir.path().to_owned());
        let file = open(&fs, Generation(1)).expect("it exists");
        let left = RefCell::new(Vec::new());
        let count = |_| {
            assert!(!path.exists(), "a crash must not leave a segment with holes");
            let mut bytes = vec![0; 3 * ZERO_CHUNK];
            file.read_at(&mut bytes, 0).expect("the size stays");
            left.borrow_mut().push(bytes.chunks(ZERO_CHUNK).filter(|chunk| chunk[0] == 1).count());
            cancels
        };
        remove(&fs, Generation(1), &count).expect("removed");
        count(Duration::ZERO);
        left.into_inner()
    }

    #[test]
    fn a_segment_is_freed_in_chunks_until_that_is_cancelled() {
        assert_eq!(chunks_left(false, false), [2, 1, 0, 0]);
        assert_eq!(chunks_left(false, true), [2, 2]);
    }

    #[test]
    fn a_hard_link_to_a_removed_segment_keeps_its_bytes() {
        assert_eq!(chunks_left(true, false), [3]);
    }
}
