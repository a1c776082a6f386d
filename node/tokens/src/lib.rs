//! Tokens: who issues them, and which are accepted.
//!
//! | File | Question it answers |
//! |---|---|
//! | `keyring.rs` | which keys of the cluster sign, and which are accepted |
//! | `issuer.rs`, `jwk.rs` | whose other tokens are accepted, and how their signatures are verified |
//! | `tokens.rs`, `jwt.rs` | what a token must contain |
//! | `kind.rs` | which tokens of other issuers give access |
//! | `verified.rs` | whose signatures need no second check |
//! | `not_before.rs`, `kept_epoch.rs` | which tokens a restore has ended or kept |
//! | `operator.rs` | which token authorizes requests to the operations port |
//! | `files.rs` | how secret files are created |
//!
//! We do not use a JWT library ([decision 0011](../../../docs/decisions/0011-own-token-check.md)).

mod error;
mod files;
mod issuer;
mod jwk;
mod jwt;
pub mod kept_epoch;
pub mod keyring;
mod kind;
mod limits;
pub mod not_before;
pub mod operator;
mod settings;
mod tokens;
mod verified;

use std::fs;
use std::path::{Path, PathBuf};

pub use self::error::Error;
pub use self::files::{replace_private, write_private};
pub use self::issuer::KEYS_REFRESH;
pub use self::jwk::KeySetError;
pub use self::keyring::KEY_FILE;
pub use self::settings::{IssuerSettings, TokenSettings};
pub use self::tokens::{SERVICE_LIFE_MAX, Tokens, open_signed, service_id};

/// Issuer and audience of Throng's own tokens.
pub const ISSUER: &str = "throng";

/// Returns the path of the first signing key and creates the key on first use. Only the owner can read the file.
///
/// # Errors
/// The file cannot be created.
pub fn load_or_make_key(keys: &Path) -> Result<PathBuf, Error> {
    let path = keys.join(KEY_FILE);
    if path.exists() {
        return Ok(path);
    }
    throng_runtime::create_private_dir(keys).map_err(|e| Error::file("create", keys, e))?;
    keyring::make_key(keys, 0)
}

/// Returns the path of the first signing key if it exists. A gateway-only process must not create a key, since it would
/// then refuse every token issued by its cluster.
///
/// # Errors
/// The key does not exist.
pub fn existing_key(keys: &Path) -> Result<PathBuf, Error> {
    let path = keys.join(KEY_FILE);
    if path.exists() { Ok(path) } else { Err(Error::NoClusterKey(path)) }
}

/// Returns a secret that only the nodes and gateways of a cluster share: the contents of the first signing key file.
/// Later keys do not change it, so that logins survive them.
///
/// # Errors
/// The file cannot be read.
pub fn shared_secret(keys: &Path) -> Result<Vec<u8>, Error> {
    let path = keys.join(KEY_FILE);
    fs::read(&path).map_err(|e| Error::file("read", &path, e))
}
