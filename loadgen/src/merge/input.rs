//! Reads the files of `merge`.

use std::fs::File;
use std::path::Path;

use anyhow::Context;
use throng_runtime::text;

use crate::hlog::{self, Log};

/// Size of a file. The generator writes about 3 KB per second, so this is enough for several days.
const LOG_BYTES_MAX: u64 = 1 << 30;

/// A log, and the name of its file.
pub(super) struct Input<'a> {
    pub(super) name: &'a str,
    pub(super) log: Log<'a>,
}

/// The content of a file.
pub(super) struct Text {
    name: String,
    text: String,
}

impl Text {
    pub(super) fn read(path: &Path, notes: &mut Vec<String>) -> anyhow::Result<Self> {
        let name = path.display().to_string();
        let bytes = File::open(path).and_then(|file| text::read_bytes(file, LOG_BYTES_MAX));
        // Only comments can have other characters than ASCII, such as the name of a month.
        let mut text = text::decode_lossy(&bytes.context(name.clone())?).0.into_owned();
        // A generator that was killed, or whose disk was full, may leave half a line.
        let is_intact = |line: &str| {
            hlog::logs(line).is_ok_and(|logs| logs.iter().all(|log| log.lines[0].histogram(1).is_ok()))
        };
        if let Some(end) = text.rfind('\n').filter(|end| !is_intact(&text[*end..])) {
            text.truncate(end);
            notes.push(format!("{name}: ignoring the incomplete last line"));
        }
        Ok(Self { name, text })
    }

    pub(super) fn inputs(&self) -> anyhow::Result<impl Iterator<Item = Input<'_>>> {
        let logs = hlog::logs(&self.text).with_context(|| self.name.clone())?;
        Ok(logs.into_iter().map(|log| Input { name: &self.name, log }))
    }
}
