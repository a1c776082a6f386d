//! Why keys cannot be used.

use std::io;
use std::num::ParseIntError;
use std::path::{Path, PathBuf};

use crate::jwk::KeySetError;
use crate::limits::{TOKEN_MAX, TOKEN_MIN};

/// A file with a key or a secret cannot be read, written or used.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("cannot {action} {path}: {error}")]
    File { action: &'static str, path: PathBuf, error: io::Error },
    #[error("{0} does not exist")]
    Missing(PathBuf),
    #[error(
        "{0} does not exist; set --keys to the directory with the token key of the cluster. token.pub is enough only with accounts.enabled = false"
    )]
    NoClusterKey(PathBuf),
    #[error("{0}: {1}")]
    SigningKey(PathBuf, Box<dyn std::error::Error + Send + Sync>),
    #[error("keys of {issuer}: {path}: {error}")]
    IssuerKeys { issuer: String, path: PathBuf, error: KeySetError },
    #[error("{0} must contain a Unix time: {1}")]
    NotBefore(PathBuf, ParseIntError),
    #[error("{0} must contain {TOKEN_MIN} to {TOKEN_MAX} printable characters and no spaces")]
    OperatorToken(PathBuf),
    #[error("the keys of the backup are malformed{}", .0.as_ref().map_or(String::new(), |error| format!(": {error}")))]
    Backup(Option<serde_json::Error>),
    #[error("the system returned no random bytes for {0}")]
    NoRandomness(&'static str),
}

impl Error {
    pub(crate) fn file(action: &'static str, path: &Path, error: io::Error) -> Self {
        Self::File { action, path: path.to_owned(), error }
    }
}
