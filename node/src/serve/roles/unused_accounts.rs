//! Keeps a node from starting with settings that leave the accounts in its SQLite file behind.

use std::path::Path;

use throng_database::Database;
use throng_database::transfer::Export;

use crate::error::Failure;
use crate::settings::accounts::DATABASE_FILE;
use crate::settings::config::Config;

/// Checks every file that the node may have used before.
///
/// # Errors
/// [`Failure::Config`] if accounts would be left behind, [`Failure::Runtime`] if a file cannot be read.
pub(crate) async fn check(config: &Config) -> Result<(), Failure> {
    if config.accounts.enabled {
        for file in config.accounts.file.iter().chain([&config.data_dir.join(DATABASE_FILE)]) {
            check_file(file, &super::http::database(config)).await?;
        }
    }
    Ok(())
}

/// Checks that an SQLite file is the database in use, or has no accounts. Otherwise their owners could not log in, and
/// strangers could take their names.
async fn check_file(file: &Path, in_use: &Database) -> Result<(), Failure> {
    let Ok(found) = file.canonicalize() else { return Ok(()) };
    if matches!(in_use, Database::File(path) if path.canonicalize().is_ok_and(|path| path == found)) {
        return Ok(());
    }
    let first = async { Export::begin(&Database::File(found)).await?.next_page().await };
    match first.await.map_err(|error| Failure::runtime(format!("cannot read {}", file.display()), error))? {
        Some(page) if page.accounts() > 0 => Err(Failure::Config(format!(
            "{0} has accounts, but these settings do not use that file. Move them with `throng move-accounts {0} --to \
             URL`, or remove the file if no one needs them",
            file.display()
        ))),
        _ => Ok(()),
    }
}
