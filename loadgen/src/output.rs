//! Files that options name as outputs.

use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};

use serde::Serialize;

use crate::exit::{Exit, Failure};

/// Checks that the files of these options can be written, without changing them.
pub(crate) fn check(options: &[(&str, &Option<PathBuf>)]) -> Result<(), Failure> {
    for (place, (option, path)) in options.iter().enumerate() {
        let Some(path) = path else { continue };
        // Opening and closing a named pipe would end its reader, and devices may be shared.
        if fs::metadata(path).is_ok_and(|found| !found.is_file() && !found.is_dir()) {
            continue;
        }
        if let Some((other, _)) = options[..place].iter().find(|(_, other)| other.as_ref() == Some(path)) {
            return Err(Failure::usage(format!(
                "{other} and {option} name the same file, {}",
                path.display()
            )));
        }
        probe(path).map_err(|error| Failure::usage(sentence(option, path, &error)))?;
    }
    Ok(())
}

fn probe(path: &Path) -> io::Result<()> {
    match File::create_new(path) {
        Ok(_) => fs::remove_file(path),
        Err(error) if error.kind() == io::ErrorKind::AlreadyExists => {
            File::options().write(true).open(path).map(drop)
        }
        Err(error) => Err(error),
    }
}

/// Calls `write` if the option was given.
pub(crate) fn write(
    option: &str,
    path: &Option<PathBuf>,
    write: impl FnOnce(&Path) -> io::Result<()>,
) -> Result<(), Failure> {
    let Some(path) = path else { return Ok(()) };
    write(path).map_err(|error| Failure { exit: Exit::Output, text: sentence(option, path, &error) })
}

/// Formats a value as the content of a JSON file.
pub(crate) fn json(value: &impl Serialize) -> String {
    serde_json::to_string_pretty(value).expect("plain fields always serialize") + "\n"
}

fn sentence(option: &str, path: &Path, error: &io::Error) -> String {
    format!("cannot write {option} {}: {error}", path.display())
}
