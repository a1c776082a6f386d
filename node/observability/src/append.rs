//! Appends to files that other programs parse line by line.

use std::fs::{File, OpenOptions};
use std::io::{self, Write};
use std::path::Path;

/// Appends all lines or none, so that a full disk does not leave half a line.
///
/// # Errors
/// The file cannot be opened or written.
pub(crate) fn append_lines(path: &Path, lines: &[u8]) -> io::Result<File> {
    let mut file = OpenOptions::new().append(true).create(true).open(path)?;
    let before = file.metadata()?.len();
    if let Err(error) = file.write_all(lines) {
        let _ = file.set_len(before); // the first error is the one to report
        return Err(error);
    }
    Ok(file)
}
