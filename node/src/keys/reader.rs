//! The credentials with which a process reads the operations ports of other machines.

use std::path::{Path, PathBuf};

use throng_ops::tls::{self, CA_FILE, Credentials, KEYS_VARIABLE, READING_TOKEN_FILE};
use throng_runtime::tls::operations::{self, Trust};
use throng_tokens::operator::{self, TOKEN_FILE};
use throng_tokens::{Error, replace_private};

/// Returns the reading token of a keys directory that has either token.
pub(crate) fn token(keys: &Path) -> Result<String, Error> {
    match keys.join(TOKEN_FILE) {
        file if file.exists() => Ok(operator::reading_token(operator::read(&file)?.as_bytes())),
        _ => operator::read(&keys.join(READING_TOKEN_FILE)),
    }
}

/// Writes the reading token to a keys directory, unless it is there.
pub(crate) fn store_token(keys: &Path, token: &str) -> Result<(), Error> {
    let file = keys.join(READING_TOKEN_FILE);
    match operator::read(&file) {
        Ok(stored) if stored == token => Ok(()),
        _ => replace_private(&file, format!("{token}\n").as_bytes()),
    }
}

/// Returns the keys directory that the environment names.
pub(crate) fn keys_from_environment() -> Option<PathBuf> {
    std::env::var_os(KEYS_VARIABLE).filter(|keys| !keys.is_empty()).map(PathBuf::from)
}

/// Sets the credentials of a command from its `--data-dir` and `--ops-token`, or else from the environment.
pub(crate) fn provide_for_command(data_dir: Option<PathBuf>, operator_token: Option<String>, trust: Trust) {
    tls::provide(move || {
        let mut places = data_dir.iter().map(|dir| dir.join("keys")).chain(keys_from_environment());
        let keys = places.find(|keys| keys.join(CA_FILE).exists()).ok_or_else(|| {
            format!("set --data-dir to a directory with keys/{CA_FILE} and keys/{READING_TOKEN_FILE}, or {KEYS_VARIABLE} to those keys")
        })?;
        let derived = operator_token.as_ref().map(|token| operator::reading_token(token.trim().as_bytes()));
        let token = derived.map_or_else(|| token(&keys), Ok)?;
        Ok(Credentials { tls: operations::client(&keys.join(CA_FILE), trust)?, token })
    });
}
