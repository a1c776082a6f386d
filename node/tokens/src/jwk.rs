//! Public keys in the form of JSON Web Keys (RFC 7517), and signatures that they verify.
//!
//! | `kty` | `alg` of its tokens | Reference |
//! |---|---|---|
//! | `OKP` with `crv` Ed25519 | `EdDSA` | RFC 8037 |
//! | `EC` with `crv` P-256 | `ES256` | RFC 7518 §3.4 |
//! | `RSA` with 2,048 to 8,192 bits | `RS256` | RFC 7518 §3.3 |
//!
//! The kind of the key decides about the algorithm, never the token. This rules out algorithm confusion (RFC 8725
//! §2.1).

use std::io;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ring::signature::{
    ECDSA_P256_SHA256_FIXED, ED25519, RSA_PKCS1_2048_8192_SHA256, RsaPublicKeyComponents, UnparsedPublicKey,
};
use serde::Deserialize;

/// Maximum number of keys in a set. A token without a `kid` is checked with each of them.
const KEYS_MAX: usize = 16;

/// Minimum size of an RSA modulus, bytes.
const RSA_BYTES_MIN: usize = 256;

/// A signature algorithm.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Algorithm {
    EdDsa,
    Es256,
    Rs256,
}

impl Algorithm {
    /// Returns the algorithm with this name in a token.
    pub(crate) fn named(name: &str) -> Option<Self> {
        match name {
            "EdDSA" => Some(Self::EdDsa),
            "ES256" => Some(Self::Es256),
            "RS256" => Some(Self::Rs256),
            _ => None,
        }
    }
}

/// A public key.
#[derive(Clone, Debug)]
pub(crate) struct PublicKey {
    /// Name of the key in tokens (`kid`).
    pub(crate) id: Option<String>,
    material: Material,
}

#[derive(Clone, Debug)]
enum Material {
    Ed25519(UnparsedPublicKey<Vec<u8>>),
    P256(UnparsedPublicKey<Vec<u8>>),
    Rsa(RsaPublicKeyComponents<Vec<u8>>),
}

impl PublicKey {
    /// Returns the only algorithm of the key.
    pub(crate) fn algorithm(&self) -> Algorithm {
        match self.material {
            Material::Ed25519(_) => Algorithm::EdDsa,
            Material::P256(_) => Algorithm::Es256,
            Material::Rsa(_) => Algorithm::Rs256,
        }
    }

    /// Whether the key has made this signature.
    pub(crate) fn has_signed(&self, text: &[u8], signature: &[u8]) -> bool {
        let verified = match &self.material {
            Material::Ed25519(key) | Material::P256(key) => key.verify(text, signature),
            Material::Rsa(key) => key.verify(&RSA_PKCS1_2048_8192_SHA256, text, signature),
        };
        verified.is_ok()
    }
}

/// A key in a set. Members that we do not need are ignored.
#[derive(Deserialize)]
struct Jwk {
    kty: String,
    kid: Option<String>,
    alg: Option<String>,
    #[serde(rename = "use")]
    usage: Option<String>,
    crv: Option<String>,
    x: Option<String>,
    y: Option<String>,
    n: Option<String>,
    e: Option<String>,
}

#[derive(Deserialize)]
struct JwkSet {
    keys: Vec<serde_json::Value>,
}

/// Why a JSON Web Key Set cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum KeySetError {
    #[error(transparent)]
    Unreadable(#[from] io::Error),
    #[error("not a JSON Web Key Set: {0}")]
    Malformed(serde_json::Error),
    #[error("it has more than {KEYS_MAX} keys")]
    TooManyKeys,
    #[error("it has no key for EdDSA, ES256 or RS256")]
    NoKey,
}

/// Reads a set of keys. Keys for other purposes and of other kinds are skipped (RFC 7517 §5).
pub(crate) fn read_set(set: &[u8]) -> Result<Vec<PublicKey>, KeySetError> {
    let set: JwkSet = serde_json::from_slice(set).map_err(KeySetError::Malformed)?;
    if set.keys.len() > KEYS_MAX {
        return Err(KeySetError::TooManyKeys);
    }
    let keys = set.keys.into_iter().filter_map(|key| serde_json::from_value::<Jwk>(key).ok()?.public_key());
    match keys.collect::<Vec<_>>() {
        keys if keys.is_empty() => Err(KeySetError::NoKey),
        keys => Ok(keys),
    }
}

impl Jwk {
    /// Returns the key if it is for signatures and of a kind that we support.
    fn public_key(self) -> Option<PublicKey> {
        if self.usage.is_some_and(|usage| usage != "sig") {
            return None;
        }
        let bytes = |text: &Option<String>| URL_SAFE_NO_PAD.decode(text.as_deref()?).ok();
        let half = |text: &Option<String>| bytes(text).filter(|bytes| bytes.len() == 32);
        let material = match (self.kty.as_str(), self.crv.as_deref()) {
            ("OKP", Some("Ed25519")) => Material::Ed25519(UnparsedPublicKey::new(&ED25519, half(&self.x)?)),
            ("EC", Some("P-256")) => {
                let point = [vec![4], half(&self.x)?, half(&self.y)?].concat(); // 4: not compressed (SEC 1 §2.3.3)
                Material::P256(UnparsedPublicKey::new(&ECDSA_P256_SHA256_FIXED, point))
            }
            ("RSA", _) => {
                let number = |text| bytes(text).map(|mut number| number.split_off(leading_zeros(&number)));
                let n = number(&self.n)?;
                let e = number(&self.e)?;
                Material::Rsa(
                    Some(RsaPublicKeyComponents { n, e }).filter(|key| key.n.len() >= RSA_BYTES_MIN)?,
                )
            }
            _ => return None,
        };
        let key = PublicKey { id: self.kid, material };
        self.alg.is_none_or(|alg| Algorithm::named(&alg) == Some(key.algorithm())).then_some(key)
    }
}

/// Some issuers write a zero before a number whose first bit is set.
fn leading_zeros(number: &[u8]) -> usize {
    number.iter().take_while(|byte| **byte == 0).count()
}
