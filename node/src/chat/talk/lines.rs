//! The lines of standard input, which may be a file that an editor has saved.

use std::io::ErrorKind;

use tokio::io::{AsyncBufReadExt, BufReader, Stdin};

use super::failed;
use crate::error::Failure;

pub(super) struct Lines {
    lines: tokio::io::Lines<BufReader<Stdin>>,
    count: usize,
}

impl Lines {
    pub(super) fn new() -> Self {
        Self { lines: BufReader::new(tokio::io::stdin()).lines(), count: 0 }
    }

    /// Returns `None` at the end of input. No line is lost if this is cancelled.
    pub(super) async fn next(&mut self) -> Result<Option<String>, Failure> {
        let line = self.lines.next_line().await;
        self.count += 1;
        match line {
            Ok(None) => Ok(None),
            // Files that `cat` has joined may each begin with a byte order mark.
            Ok(Some(line)) if !line.contains('\0') => {
                Ok(Some(line.trim_start_matches('\u{feff}').to_owned()))
            }
            Err(error) if error.kind() != ErrorKind::InvalidData => {
                Err(failed("cannot read the input", &error))
            }
            Ok(Some(_)) | Err(_) => Err(Failure::Runtime(format!(
                "line {} of the input is in UTF-16 or another encoding, or is not text; convert it to UTF-8",
                self.count
            ))),
        }
    }
}
