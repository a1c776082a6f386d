//! Encryption of the keys in a backup.
//!
//! ```text
//!   secret (a file of the operator) ─ PBKDF2, random salt ─► wrapping key ─ AES-256-GCM ─► keys in the manifest
//! ```

use std::fs;
use std::num::NonZeroU32;
use std::path::Path;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use ring::aead::{AES_256_GCM, Aad, LessSafeKey, Nonce, UnboundKey};
use ring::pbkdf2;
use serde::{Deserialize, Serialize};

use crate::error::Failure;
use crate::random::random_id;

/// Rounds of PBKDF2-HMAC-SHA256, as recommended by OWASP (2023). They take half a second on one core.
const ROUNDS: u32 = 600_000;

/// Maximum number of rounds accepted from a manifest, so that a forged one cannot block the command for long.
const ROUNDS_MAX: u32 = 100_000_000;

/// Minimum length of a secret, bytes. Shorter ones are too easy to guess.
const SECRET_MIN: usize = 16;

/// Maximum length of a secret, bytes. A larger file is probably not a secret.
const SECRET_MAX: u64 = 64 << 10;

/// Encrypted keys, with the parameters for deriving the wrapping key from the secret.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SealedKeys {
    salt: String,
    rounds: u32,
    bytes: String,
}

/// Reads a secret from a file. Whitespace at the end is ignored, because editors add a line break.
///
/// # Errors
/// [`Failure::Runtime`] if the file cannot be read, [`Failure::Config`] if its length is out of range.
pub(crate) fn read_secret(path: &Path) -> Result<Vec<u8>, Failure> {
    let failed = |e: std::io::Error| Failure::runtime(format!("cannot read {}", path.display()), e);
    let is_short = fs::metadata(path).map_err(failed)?.len() <= SECRET_MAX;
    let mut secret = if is_short { fs::read(path).map_err(failed)? } else { Vec::new() };
    secret.truncate(secret.trim_ascii_end().len());
    if secret.len() < SECRET_MIN {
        return Err(Failure::Config(format!(
            "{} must contain a secret of {SECRET_MIN} bytes to 64 KiB, for example from `openssl rand -base64 32`",
            path.display()
        )));
    }
    Ok(secret)
}

impl SealedKeys {
    /// Encrypts the keys of a cluster.
    ///
    /// # Errors
    /// [`Failure::Runtime`] if the system returns no random bytes.
    pub(crate) fn new(keys: &[u8], secret: &[u8], cluster: &str) -> Result<Self, Failure> {
        Self::with_rounds(keys, secret, cluster, ROUNDS)
    }

    fn with_rounds(keys: &[u8], secret: &[u8], cluster: &str, rounds: u32) -> Result<Self, Failure> {
        let salt = random_id()?;
        let mut bytes = keys.to_vec();
        let cipher =
            stretch(secret, &salt, rounds).and_then(|key| cipher(&key)).expect("the rounds are in range");
        cipher
            .seal_in_place_append_tag(nonce(), aad(cluster), &mut bytes)
            .expect("the keys are far below 64 GB");
        Ok(Self { salt: STANDARD.encode(salt), rounds, bytes: STANDARD.encode(bytes) })
    }

    /// Decrypts the keys. Returns `None` if the secret is wrong or the backup is damaged.
    pub(crate) fn open(&self, secret: &[u8], cluster: &str) -> Option<Vec<u8>> {
        let key = stretch(secret, &STANDARD.decode(&self.salt).ok()?, self.rounds)?;
        let mut bytes = STANDARD.decode(&self.bytes).ok()?;
        Some(cipher(&key)?.open_in_place(nonce(), aad(cluster), &mut bytes).ok()?.to_vec())
    }
}

fn stretch(secret: &[u8], salt: &[u8], rounds: u32) -> Option<[u8; 32]> {
    let rounds = NonZeroU32::new(rounds).filter(|rounds| rounds.get() <= ROUNDS_MAX)?;
    let mut key = [0; 32];
    pbkdf2::derive(pbkdf2::PBKDF2_HMAC_SHA256, rounds, salt, secret, &mut key);
    Some(key)
}

fn cipher(key: &[u8]) -> Option<LessSafeKey> {
    UnboundKey::new(&AES_256_GCM, key).ok().map(LessSafeKey::new)
}

/// A constant nonce is safe: every backup has a random salt, so each key encrypts once.
fn nonce() -> Nonce {
    Nonce::assume_unique_for_key([0; 12])
}

fn aad(cluster: &str) -> Aad<String> {
    Aad::from(format!("throng token key of {cluster}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sealed_key_opens_only_with_its_secret_and_for_its_cluster() {
        let secret = b"correct horse battery staple";
        let sealed = SealedKeys::with_rounds(b"the token key", secret, "c1", 7).expect("randomness");
        assert_eq!(sealed.open(secret, "c1").as_deref(), Some(&b"the token key"[..]));
        assert_eq!(sealed.open(b"correct horse battery staples", "c1"), None);
        assert_eq!(sealed.open(secret, "c2"), None);
        for rounds in [0, 8, ROUNDS_MAX + 1, u32::MAX] {
            assert_eq!(SealedKeys { rounds, ..sealed.clone() }.open(secret, "c1"), None, "{rounds} rounds");
        }
    }

    #[test]
    fn short_secrets_are_refused_and_a_final_line_break_is_ignored() {
        let dir = tempfile::tempdir().expect("a directory");
        let path = dir.path().join("secret");
        fs::write(&path, "0123456789abcdef\n").expect("written");
        assert_eq!(read_secret(&path).expect("long enough"), b"0123456789abcdef");
        fs::write(&path, "0123456789abcde\n\n").expect("written");
        assert!(read_secret(&path).is_err());
    }
}
