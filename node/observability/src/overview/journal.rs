//! Keeps the newest part of a node's history on disk, so that a restart does not destroy the evidence of what led to it.
//!
//! Entries are lines of JSON in two files that take turns. They are not synced: a power cut may lose the last ones.

use std::fs::{self, File};
use std::io::{self, BufRead, BufReader, Read};
use std::path::Path;

use crossbeam_channel::{Receiver, Sender};
use serde::{Deserialize, Serialize};
use throng_ops::overview::Sample;
use throng_runtime::create_private_dir;

use super::history::Slot;
use super::limits::{JOURNAL_FILE_BYTES, JOURNAL_QUEUE_MAX};
use crate::append::append_lines;

const OLDER: &str = "figures.1.jsonl";
const NEWER: &str = "figures.jsonl";

/// One addition to the history.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Entry {
    pub(super) unix_ms: u64,
    pub(super) addition: Addition,
}

#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Addition {
    Slot(Box<Slot>),
    Samples(Vec<Sample>),
}

/// The thread that writes, so that no report waits for a disk.
pub(super) struct Journal(Sender<Entry>);

impl Journal {
    /// # Errors
    /// The thread cannot be started.
    pub(super) fn start(dir: &Path) -> io::Result<Self> {
        let (sender, entries) = crossbeam_channel::bounded(JOURNAL_QUEUE_MAX);
        let dir = dir.to_owned();
        std::thread::Builder::new().name("throng-history".into()).spawn(move || write_all(&dir, &entries))?;
        Ok(Self(sender))
    }

    /// Drops the entry if the disk is too far behind.
    pub(super) fn add(&self, entry: Entry) {
        let _ = self.0.try_send(entry);
    }
}

/// Returns the entries in a directory, oldest first. Skips lines that are damaged, or of another version.
pub(super) fn read(dir: &Path) -> impl Iterator<Item = Entry> {
    let files = [OLDER, NEWER].map(|name| File::open(dir.join(name))).into_iter().flatten();
    let lines =
        |file: File| BufReader::new(file.take(2 * JOURNAL_FILE_BYTES)).split(b'\n').map_while(Result::ok);
    files.flat_map(lines).filter_map(|line| serde_json::from_slice(&line).ok())
}

fn write_all(dir: &Path, entries: &Receiver<Entry>) {
    let mut has_failed = false;
    for entry in entries {
        let written = append(dir, &entry);
        if !has_failed && let Err(error) = &written {
            tracing::warn!(%error, dir = %dir.display(), "cannot save the figures of the operations page");
        }
        has_failed = written.is_err();
    }
}

fn append(dir: &Path, entry: &Entry) -> io::Result<()> {
    let mut line = serde_json::to_vec(entry)?;
    line.push(b'\n');
    create_private_dir(dir)?;
    if append_lines(&dir.join(NEWER), &line)?.metadata()?.len() >= JOURNAL_FILE_BYTES {
        fs::rename(dir.join(NEWER), dir.join(OLDER))?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_files_are_bounded_and_return_the_newest_entries_despite_a_damaged_line() {
        let dir = tempfile::tempdir().expect("a directory");
        let refusal = Some("x".repeat(JOURNAL_FILE_BYTES as usize / 4));
        let samples = vec![Sample { refusal, ..Sample::default() }];
        for unix_ms in 0..10 {
            append(dir.path(), &Entry { unix_ms, addition: Addition::Samples(samples.clone()) })
                .expect("written");
            append_lines(&dir.path().join(NEWER), b"{\"unix_\xff\n").expect("written");
        }
        assert_eq!(read(dir.path()).map(|entry| entry.unix_ms).collect::<Vec<_>>(), [4, 5, 6, 7, 8, 9]);
    }
}
