//! Checks that the user of this process can use the files of an existing data directory.

use std::fs;
use std::io::ErrorKind;
use std::path::Path;

use rustix::fs::{Access, access};
use rustix::io::Errno;
use throng_database::{Claim, Database};
use throng_tokens::{KEY_FILE, Tokens};

use super::http::database;
use crate::error::Failure;
use crate::settings::config::Config;

/// Finds what a start would otherwise meet only later: a file of another user, a damaged signing key, or a missing database
/// of accounts. Files of another user usually come from a command that was run as root.
///
/// # Errors
/// [`Failure::Runtime`] with the first such file.
pub(super) fn check(config: &Config) -> Result<(), Failure> {
    let dir = &config.data_dir;
    let writable = Access::READ_OK | Access::WRITE_OK;
    check_file(dir, writable)?;
    check_file(&dir.join("LOCK"), writable)?;
    for folder in ["log", "state", "search"] {
        check_folder(&dir.join(folder), writable)?;
    }
    let key = config.keys.join(KEY_FILE);
    check_file(&key, Access::READ_OK)?;
    if key.exists() {
        Tokens::load(&config.keys, config.tokens.clone())?;
    }

    if config.accounts.enabled
        && let Database::File(file) = database(config)
    {
        let is_empty =
            fs::metadata(&file).map_or_else(|error| error.kind() == ErrorKind::NotFound, |it| it.len() == 0);
        if dir.join(Claim::FILE).exists() && is_empty && !config.adopts_database {
            let advice = "put it back, or name the right one in the settings";
            return Err(Failure::Runtime(format!(
                "the database of accounts {} is missing or empty; {advice}",
                file.display()
            )));
        }
        check_file(&file, writable)?;
    }
    Ok(())
}

fn check_folder(folder: &Path, wanted: Access) -> Result<(), Failure> {
    check_file(folder, wanted)?;
    let paths = fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path());
    paths.filter(|path| path.is_file()).try_for_each(|path| check_file(&path, wanted))
}

/// A file may be missing, because it is optional or a running node has just removed it.
fn check_file(path: &Path, wanted: Access) -> Result<(), Failure> {
    match access(path, wanted) {
        Ok(()) | Err(Errno::NOENT) => Ok(()),
        Err(error) => {
            let advice = "give the data directory to the user of the service, with `chown -R`";
            Err(Failure::Runtime(format!("cannot use {} ({error}); {advice}", path.display())))
        }
    }
}
