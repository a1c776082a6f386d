//! The files of the audit log, and their rotation by size.

use std::fs::{self, File};
use std::io::{self, ErrorKind};
use std::path::Path;

use super::limits::{ACTIONS_BYTES_MAX, ACTIONS_COPIES, REFUSALS_BYTES_MAX, REFUSALS_COPIES};
use crate::append::append_lines;

/// One of the logs, with its rotated copies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum LogFile {
    Actions,
    Refusals,
    Services,
    /// Needed after a restore, so nothing else may displace them.
    Erasures,
}

/// Returns all names that the audit log may use in the data directory.
pub fn file_names() -> impl Iterator<Item = String> {
    let names = |file: LogFile| (0..=file.limits().1).map(move |age| file.name(age));
    [LogFile::Actions, LogFile::Refusals, LogFile::Services, LogFile::Erasures].into_iter().flat_map(names)
}

impl LogFile {
    /// Whether its lines are synced, and may fill the whole queue.
    pub(super) fn is_vital(self) -> bool {
        matches!(self, Self::Actions | Self::Erasures)
    }

    /// Appends a line. It opens the file each time, so other programs may move the file away.
    pub(super) fn append(self, dir: &Path, line: &str) -> io::Result<File> {
        let path = dir.join(self.name(0));
        match fs::metadata(&path) {
            Ok(found) if found.len() + line.len() as u64 > self.limits().0 => self.rotate(dir)?,
            Ok(_) => {}
            Err(_) => throng_runtime::create_private_dir(dir)?, // a gateway has no other files
        }
        append_lines(&path, line.as_bytes())
    }

    /// Renames each file to the name of the next older one, which replaces the oldest.
    fn rotate(self, dir: &Path) -> io::Result<()> {
        for age in (0..self.limits().1).rev() {
            match fs::rename(dir.join(self.name(age)), dir.join(self.name(age + 1))) {
                Err(error) if error.kind() != ErrorKind::NotFound => return Err(error),
                _ => {}
            }
        }
        Ok(())
    }

    /// Returns the size of each file and the number of rotated copies.
    fn limits(self) -> (u64, u32) {
        match self {
            Self::Actions | Self::Services | Self::Erasures => (ACTIONS_BYTES_MAX, ACTIONS_COPIES),
            Self::Refusals => (REFUSALS_BYTES_MAX, REFUSALS_COPIES),
        }
    }

    /// Returns the name of the file after `age` rotations.
    fn name(self, age: u32) -> String {
        let name = match self {
            Self::Actions => "audit.log",
            Self::Refusals => "audit-refused.log",
            Self::Services => "audit-service.log",
            Self::Erasures => "audit-erasures.log",
        };
        if age == 0 { name.into() } else { format!("{name}.{age}") }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rotation_keeps_the_newest_lines_and_refusals_do_not_displace_actions() {
        let dir = tempfile::tempdir().expect("a directory");
        let line = |letter: &str| letter.repeat(REFUSALS_BYTES_MAX as usize / 2 - 1) + "\n";
        LogFile::Actions.append(dir.path(), "drain\n").expect("written");
        for letter in ["a", "b", "c", "d", "e"] {
            LogFile::Refusals.append(dir.path(), &line(letter)).expect("written");
        }
        let read = |name| fs::read_to_string(dir.path().join(name)).expect("readable");
        assert!(read("audit-refused.log") == line("e"));
        assert!(read("audit-refused.log.1") == line("c") + &line("d"));
        assert_eq!(read("audit.log"), "drain\n");
        assert_eq!(fs::read_dir(dir.path()).expect("a directory").count(), 3);
    }
}
