//! A file of JSON Lines that gets its name when it is complete.

use std::fs::{self, File};
use std::io::{self, BufRead, BufReader, Write};
use std::path::{Path, PathBuf};

use serde::de::DeserializeOwned;
use serde_json::Value;

pub(super) struct Lines {
    file: File,
    path: PathBuf,
}

impl Lines {
    pub(super) fn create(path: &Path) -> io::Result<Self> {
        Ok(Self { file: File::create(part_of(path))?, path: path.to_owned() })
    }

    /// Continues before the first line that a crash has torn. Also returns the last line that stays.
    pub(super) fn resume<T: DeserializeOwned>(path: &Path) -> io::Result<(Self, Option<T>)> {
        let file = File::options().read(true).append(true).create(true).open(part_of(path))?;
        let mut reader = BufReader::new(&file);
        let mut line = Vec::new();
        let mut length = 0;
        let mut last = None;
        while reader.read_until(b'\n', &mut line)? > 0
            && line.ends_with(b"\n")
            && let Ok(value) = serde_json::from_slice(&line)
        {
            length += line.len() as u64;
            last = Some(value);
            line.clear();
        }
        // ext4 writes a file out when it is closed after a truncation, which would defeat the batches.
        if !line.is_empty() {
            file.set_len(length)?;
        }
        Ok((Self { file, path: path.to_owned() }, last))
    }

    pub(super) fn append(&mut self, values: &[Value]) -> io::Result<()> {
        let mut bytes = Vec::new();
        for value in values {
            serde_json::to_writer(&mut bytes, value)?;
            bytes.push(b'\n');
        }
        self.file.write_all(&bytes)
    }

    /// Syncs the file, and gives it its name.
    pub(super) fn finish(self) -> io::Result<()> {
        self.file.sync_data()?;
        self.close().rename()
    }

    pub(super) fn close(self) -> Written {
        Written(self.path)
    }
}

/// A complete file that still has its temporary name.
pub(super) struct Written(PathBuf);

impl Written {
    /// Gives the file its name. Its contents must be on disk, because a later run trusts the name.
    pub(super) fn rename(self) -> io::Result<()> {
        fs::rename(part_of(&self.0), &self.0)
    }
}

fn part_of(path: &Path) -> PathBuf {
    path.with_added_extension("part")
}
