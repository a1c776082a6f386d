//! `keys/token.not-before`: tokens that were issued before this Unix time are refused, whoever issued them.
//!
//! A restore writes the file, because the backup does not know which tokens were revoked after it.

use std::fs;
use std::io::ErrorKind;
use std::path::Path;
use std::time::Duration;

use throng_runtime::unix_millis;

use super::files::write_private;
use crate::Error;

/// Name of the file in the keys directory.
pub const FILE: &str = "token.not-before";

/// Ends all tokens issued so far. Tokens have their time in whole seconds, so this waits for the next one to begin.
///
/// # Errors
/// The file cannot be written.
pub fn write(keys: &Path) -> Result<(), Error> {
    let now_ms = unix_millis();
    match fs::remove_file(keys.join(FILE)) {
        Err(error) if error.kind() != ErrorKind::NotFound => {
            return Err(Error::file("replace", &keys.join(FILE), error));
        }
        _ => {}
    }
    write_private(&keys.join(FILE), format!("{}\n", now_ms / 1_000 + 1).as_bytes())?;
    std::thread::sleep(Duration::from_millis(1_000 - now_ms % 1_000));
    Ok(())
}

/// Returns the time in the file as Unix seconds, or 0 if the file does not exist.
///
/// # Errors
/// The file cannot be read or has no number.
pub fn read(keys: &Path) -> Result<u64, Error> {
    let path = keys.join(FILE);
    match throng_runtime::text::read_value(&path).map(|text| text.parse::<u64>()) {
        Ok(Ok(seconds)) => Ok(seconds),
        Ok(Err(error)) => Err(Error::NotBefore(path, error)),
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(0),
        Err(error) => Err(Error::file("read", &path, error)),
    }
}
