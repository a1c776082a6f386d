//! The text files of the repository.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::Result;
use throng_rig::file;

/// A text file.
pub(crate) struct Source {
    /// Path relative to the root, with `/` as separator.
    pub(crate) path: String,
    pub(crate) text: String,
}

impl Source {
    pub(crate) fn is_rust(&self) -> bool {
        self.path.ends_with(".rs")
    }

    /// Lines that are not comments, numbered from 1. Comments at the end of a line are included, which no rule minds.
    pub(crate) fn code_lines(&self) -> impl Iterator<Item = (usize, &str)> {
        let numbered = self.text.lines().enumerate().map(|(index, line)| (index + 1, line));
        numbered.filter(|(_, line)| !line.trim_start().starts_with("//"))
    }

    /// Code lines before the inline tests, which are at the end of a file by convention. Files that only contain
    /// tests have none.
    pub(crate) fn production_lines(&self) -> impl Iterator<Item = (usize, &str)> {
        let is_test_file = ["/tests/", "/tests.rs", "_test.rs", "_tests.rs", "/suite"]
            .iter()
            .any(|mark| self.path.contains(mark));
        let end = self.text.find("#[cfg(test)]\nmod tests {").map(|at| self.text[..at].lines().count());
        self.code_lines().take_while(move |(number, _)| !is_test_file && end.is_none_or(|end| *number <= end))
    }
}

const EXTENSIONS: &[&str] = &["rs", "toml", "md", "py", "sh", "txt", "yml", "yaml", "json"];
const SCRIPTS: &[&str] = &["x", "run"];
const SKIPPED: &[&str] = &["target", ".git", "corpus", "artifacts", "vectors", "__pycache__", "node_modules"];
/// Larger files are data and not source text.
const BYTES_MAX: u64 = 1 << 20;

/// Reads every text file below `root`, in a fixed order.
pub(crate) fn read(root: &Path) -> Result<Vec<Source>> {
    let mut sources = Vec::new();
    let mut pending = vec![root.to_path_buf()];
    while let Some(directory) = pending.pop() {
        let entries = file::at(&directory, Path::read_dir)?;
        for entry in entries {
            let entry = entry?;
            let name = entry.file_name().to_string_lossy().into_owned();
            let kind = entry.file_type()?;
            if kind.is_dir() && !SKIPPED.contains(&name.as_str()) && !name.starts_with("throng-") {
                pending.push(entry.path());
            } else if kind.is_file() && is_text(&name) {
                sources.extend(read_one(root, entry.path()));
            }
        }
    }
    sources.sort_by(|left, right| left.path.cmp(&right.path));
    Ok(sources)
}

fn is_text(name: &str) -> bool {
    let extension = name.rsplit_once('.').map(|(_, extension)| extension);
    SCRIPTS.contains(&name) || extension.is_some_and(|extension| EXTENSIONS.contains(&extension))
}

/// Returns `None` if the file is too large, no longer exists or is not UTF-8.
fn read_one(root: &Path, path: PathBuf) -> Option<Source> {
    if path.metadata().ok()?.len() > BYTES_MAX {
        return None;
    }
    let text = fs::read_to_string(&path).ok()?;
    let path = path.strip_prefix(root).ok()?.to_str()?.replace('\\', "/");
    Some(Source { path, text })
}
