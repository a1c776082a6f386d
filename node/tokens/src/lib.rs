//! Tokens: who issues them, and which are accepted.
//!
//! | File | Question it answers |
//! |---|---|
//! | `keyring.rs` | which keys of the cluster sign, and which are accepted |
//! | `issuer.rs`, `jwk.rs` | whose other tokens are accepted, and how their signatures are verified |
//! | `tokens.rs`, `jwt.rs` | what a token must contain |
//! | `not_before.rs` | which tokens a restore has ended |
//! | `files.rs` | how secret files are created |
//!
//! We do not use a JWT library ([decision 0011](../../../docs/decisions/0011-own-token-check.md)).

mod files;
mod issuer;
mod jwk;
mod jwt;
pub(crate) mod keyring;
pub(crate) mod not_before;
mod tokens;

use std::fs;
use std::path::{Path, PathBuf};

use throng_wire::{DeviceId, Tenant, UserId};

pub(crate) use self::files::write_private;
pub(crate) use self::keyring::KEY_FILE;
pub(crate) use self::tokens::Tokens;
use crate::error::Failure;

/// Issuer and audience of Throng's own tokens.
pub(crate) const ISSUER: &str = "throng";

/// The claims of a valid token.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct TokenClaims {
    /// Tenant of the user.
    pub(crate) tenant: Tenant,
    /// Id of the user, derived from issuer and subject.
    pub(crate) user: UserId,
    /// Id of the device.
    pub(crate) device: DeviceId,
    /// When the session ends, Unix milliseconds: the expiry of the token plus the tolerated clock difference.
    pub(crate) expires_ms: u64,
    /// When the token was issued, Unix seconds. Without `iat`, the earliest time that its expiry allows.
    pub(crate) issued_s: u32,
    /// Whether the HTTP service has issued it to an account.
    pub(crate) is_account: bool,
}

/// Returns the path of the first signing key and creates the key on first use. Only the owner can read the file.
///
/// # Errors
/// [`Failure::Runtime`] if the file cannot be created.
pub(crate) fn load_or_make_key(keys: &Path) -> Result<PathBuf, Failure> {
    let path = keys.join(KEY_FILE);
    if path.exists() {
        return Ok(path);
    }
    throng_runtime::create_private_dir(keys)
        .map_err(|e| Failure::runtime(format!("cannot create {}", keys.display()), e))?;
    keyring::make_key(keys, 0)
}

/// Returns the path of the first signing key if it exists. A gateway-only process must not create a key, since it would
/// then refuse every token issued by its cluster.
///
/// # Errors
/// [`Failure::Config`] if the key does not exist.
pub(crate) fn existing_key(keys: &Path) -> Result<PathBuf, Failure> {
    let path = keys.join(KEY_FILE);
    if path.exists() {
        return Ok(path);
    }
    let missing = path.display();
    Err(Failure::Config(format!(
        "{missing} does not exist; set --keys to the directory with the token key of the cluster"
    )))
}

/// Returns a secret that only the nodes and gateways of a cluster share: the contents of the first signing key file.
/// Later keys do not change it, so that logins survive them.
///
/// # Errors
/// [`Failure::Runtime`] if the file cannot be read.
pub(crate) fn shared_secret(keys: &Path) -> Result<Vec<u8>, Failure> {
    let path = keys.join(KEY_FILE);
    fs::read(&path).map_err(|e| Failure::runtime(format!("cannot read {}", path.display()), e))
}
