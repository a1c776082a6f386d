//! The keys of an encrypted backup, and the authentication of its manifest (decision 0076).
//!
//! ```text
//!   secret ─ PBKDF2, salt of the series ─► key of the series ─ HKDF ─┬─► check, which tells a wrong secret from a change
//!                                                                    ├─► key of the manifests, for HMAC-SHA256
//!                                                                    └─► key of a chain ─ HKDF ─► key of each file
//! ```
//!
//! A manifest has the checksums of its files and of the manifest before it, so its HMAC covers all that a restore reads. A node
//! that writes to a bucket gets only the key of the chain.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use ring::aead::{AES_256_GCM, Aad, LessSafeKey, Nonce, UnboundKey};
use ring::{hkdf, hmac};
use serde::{Deserialize, Serialize};
use throng_ops::backup::ChainKey;

use super::manifest::Manifest;
use super::secret::Secret;
use crate::error::Failure;
use crate::random::random_id;

/// Rounds of PBKDF2-HMAC-SHA256, as recommended by OWASP (2023). They take half a second on one core.
const ROUNDS: u32 = 600_000;

/// The part of a manifest that leads from the secret to the keys. The texts are base64.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Seal {
    salt: String,
    rounds: u32,
    check: String,
    /// Random, and the same in a full backup and the incremental ones after it.
    chain: String,
    /// Of the manifest in which this field is empty.
    hmac: String,
}

/// A seal with the key of its series.
pub(crate) struct Sealer {
    seal: Seal,
    key: [u8; 32],
}

impl Sealer {
    /// Begins a chain, in the series of this backup if there is one.
    pub(crate) fn begin(secret: &Secret, last: Option<&Seal>) -> Result<Self, Failure> {
        let chain = STANDARD.encode(random_id()?);
        if let Some(last) = last {
            return Self::open(secret, &Seal { chain, ..last.clone() });
        }
        let salt = random_id()?;
        let key = secret.keys(&salt, ROUNDS).next().expect("the rounds are in range");
        let salt = STANDARD.encode(salt);
        Ok(Self { seal: Seal { salt, rounds: ROUNDS, check: check(&key), chain, hmac: String::new() }, key })
    }

    /// Opens the chain of a backup, to read it or to continue it.
    ///
    /// # Errors
    /// [`Failure::Runtime`] if the backup has another secret.
    pub(crate) fn open(secret: &Secret, seal: &Seal) -> Result<Self, Failure> {
        let salt = STANDARD.decode(&seal.salt).unwrap_or_default();
        let key = secret.keys(&salt, seal.rounds).find(|key| check(key) == seal.check);
        let key = key.ok_or_else(|| secret.mismatch())?;
        Ok(Self { seal: Seal { hmac: String::new(), ..seal.clone() }, key })
    }

    pub(crate) fn chain_key(&self) -> ChainKey {
        ChainKey(derive(&self.key, &[b"chain", self.seal.chain.as_bytes()]))
    }

    /// Seals a manifest, whose other fields must be final.
    pub(crate) fn sign(&self, manifest: &mut Manifest) {
        let hmac = STANDARD.encode(hmac::sign(&self.manifest_key(), self.signed(manifest).as_bytes()));
        manifest.seal = Some(Seal { hmac, ..self.seal.clone() });
    }

    /// Whether a manifest with this seal is as [`Sealer::sign`] has left it.
    pub(super) fn verifies(&self, manifest: &Manifest) -> bool {
        let tag = manifest.seal.as_ref().and_then(|seal| STANDARD.decode(&seal.hmac).ok());
        tag.is_some_and(|tag| {
            hmac::verify(&self.manifest_key(), self.signed(manifest).as_bytes(), &tag).is_ok()
        })
    }

    fn signed(&self, manifest: &Manifest) -> String {
        Manifest { seal: Some(self.seal.clone()), ..manifest.clone() }.checksum()
    }

    fn manifest_key(&self) -> hmac::Key {
        hmac::Key::new(hmac::HMAC_SHA256, &derive(&self.key, &[b"manifest"]))
    }
}

/// The keys of a cluster in a manifest of version 0.1, which has encrypted nothing else.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SealedKeys {
    salt: String,
    rounds: u32,
    bytes: String,
}

impl SealedKeys {
    /// Decrypts the keys. The nonce is constant, because each of these backups has its own salt.
    pub(super) fn open(&self, secret: &Secret, cluster: &str) -> Result<Vec<u8>, Failure> {
        let salt = STANDARD.decode(&self.salt).unwrap_or_default();
        let keys = secret.keys(&salt, self.rounds).find_map(|key| {
            let mut bytes = STANDARD.decode(&self.bytes).ok()?;
            let nonce = Nonce::assume_unique_for_key([0; 12]);
            let aad = Aad::from(format!("throng token key of {cluster}"));
            Some(cipher(&key).open_in_place(nonce, aad, &mut bytes).ok()?.to_vec())
        });
        keys.ok_or_else(|| secret.mismatch())
    }
}

/// Returns the key for one purpose, by HKDF-Expand (RFC 5869 §2.3).
pub(super) fn derive(key: &[u8; 32], purpose: &[&[u8]]) -> [u8; 32] {
    let mut derived = [0; 32];
    let key = hkdf::Prk::new_less_safe(hkdf::HKDF_SHA256, key);
    let expanded = key.expand(purpose, hkdf::HKDF_SHA256);
    expanded.and_then(|bytes| bytes.fill(&mut derived)).expect("that is the length of SHA-256");
    derived
}

pub(super) fn cipher(key: &[u8; 32]) -> LessSafeKey {
    LessSafeKey::new(UnboundKey::new(&AES_256_GCM, key).expect("the key has 256 bits"))
}

fn check(key: &[u8; 32]) -> String {
    STANDARD.encode(derive(key, &[b"check"]))
}
