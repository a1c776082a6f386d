//! Public keys in the form of JSON Web Keys (RFC 7517), and signatures that they verify.
//!
//! | `kty` | `alg` of its tokens | Reference |
//! |---|---|---|
//! | `OKP` with `crv` Ed25519 | `EdDSA`, `Ed25519` | RFC 8037, RFC 9864 |
//! | `EC` with `crv` P-256 or P-384 | `ES256` or `ES384` | RFC 7518 §3.4 |
//! | `RSA` with 2,048 to 8,192 bits | `RS256` to `RS512`, `PS256` to `PS512` | RFC 7518 §3.3, §3.5 |
//!
//! A token can choose only among the algorithms of its key's kind, and not even that if the key names one. This rules out
//! algorithm confusion (RFC 8725 §2.1).

use std::io;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ring::signature::{self, RsaParameters, RsaPublicKeyComponents, UnparsedPublicKey};
use serde::Deserialize;

/// Minimum size of an RSA modulus, bytes.
const RSA_BYTES_MIN: usize = 256;

/// A signature algorithm.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Algorithm {
    EdDsa,
    Es256,
    Es384,
    Rs256,
    Rs384,
    Rs512,
    Ps256,
    Ps384,
    Ps512,
}

impl Algorithm {
    /// Returns the algorithm with this name in a token.
    pub(crate) fn named(name: &str) -> Option<Self> {
        Some(match name {
            "EdDSA" | "Ed25519" => Self::EdDsa,
            "ES256" => Self::Es256,
            "ES384" => Self::Es384,
            "RS256" => Self::Rs256,
            "RS384" => Self::Rs384,
            "RS512" => Self::Rs512,
            "PS256" => Self::Ps256,
            "PS384" => Self::Ps384,
            "PS512" => Self::Ps512,
            _ => return None,
        })
    }

    /// Returns its padding and hash, if it is for RSA keys.
    fn of_rsa(self) -> Option<&'static RsaParameters> {
        match self {
            Self::EdDsa | Self::Es256 | Self::Es384 => None,
            Self::Rs256 => Some(&signature::RSA_PKCS1_2048_8192_SHA256),
            Self::Rs384 => Some(&signature::RSA_PKCS1_2048_8192_SHA384),
            Self::Rs512 => Some(&signature::RSA_PKCS1_2048_8192_SHA512),
            Self::Ps256 => Some(&signature::RSA_PSS_2048_8192_SHA256),
            Self::Ps384 => Some(&signature::RSA_PSS_2048_8192_SHA384),
            Self::Ps512 => Some(&signature::RSA_PSS_2048_8192_SHA512),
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
    /// A point on a curve, which has only one algorithm.
    Point(UnparsedPublicKey<Vec<u8>>, Algorithm),
    /// With the algorithm that the key names.
    Rsa(RsaPublicKeyComponents<Vec<u8>>, Option<Algorithm>),
}

impl PublicKey {
    /// Whether the key may be used with an algorithm.
    pub(crate) fn allows(&self, algorithm: Algorithm) -> bool {
        match self.material {
            Material::Point(_, only) => algorithm == only,
            Material::Rsa(_, named) => algorithm.of_rsa().is_some() && named.is_none_or(|it| it == algorithm),
        }
    }

    /// Whether the key has made this signature. The caller has checked that it allows the algorithm.
    pub(crate) fn has_signed(&self, algorithm: Algorithm, text: &[u8], signature: &[u8]) -> bool {
        match &self.material {
            Material::Point(key, _) => key.verify(text, signature).is_ok(),
            Material::Rsa(key, _) => {
                algorithm.of_rsa().is_some_and(|it| key.verify(it, text, signature).is_ok())
            }
        }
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
    #[error("it has no key for signatures with Ed25519, P-256, P-384 or RSA")]
    NoKey,
}

/// Reads a set of keys. Keys for other purposes and of other kinds are skipped (RFC 7517 §5).
pub(crate) fn read_set(set: &[u8]) -> Result<Vec<PublicKey>, KeySetError> {
    let set: JwkSet = serde_json::from_slice(set).map_err(KeySetError::Malformed)?;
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
        let named = self.alg.map(|name| Algorithm::named(&name).ok_or(())).transpose().ok()?;
        // Some issuers write plain base64.
        let bytes = |text: &Option<String>| {
            let text = text.as_deref()?.trim_end_matches('=').replace('+', "-").replace('/', "_");
            URL_SAFE_NO_PAD.decode(text).ok()
        };
        let sized = |text, length: usize| bytes(text).filter(|bytes| bytes.len() == length);
        // The 4 means that the point is not compressed (SEC 1 §2.3.3).
        let point = |length| Some([vec![4], sized(&self.x, length)?, sized(&self.y, length)?].concat());
        let material = match (self.kty.as_str(), self.crv.as_deref()) {
            ("OKP", Some("Ed25519")) => Material::Point(
                UnparsedPublicKey::new(&signature::ED25519, sized(&self.x, 32)?),
                Algorithm::EdDsa,
            ),
            ("EC", Some("P-256")) => {
                let key = UnparsedPublicKey::new(&signature::ECDSA_P256_SHA256_FIXED, point(32)?);
                Material::Point(key, Algorithm::Es256)
            }
            ("EC", Some("P-384")) => {
                let key = UnparsedPublicKey::new(&signature::ECDSA_P384_SHA384_FIXED, point(48)?);
                Material::Point(key, Algorithm::Es384)
            }
            ("RSA", _) => {
                let number = |text| bytes(text).map(|mut number| number.split_off(leading_zeros(&number)));
                let n = number(&self.n).filter(|n| n.len() >= RSA_BYTES_MIN)?;
                Material::Rsa(RsaPublicKeyComponents { n, e: number(&self.e)? }, named)
            }
            _ => return None,
        };
        Some(PublicKey { id: self.kid, material }).filter(|key| named.is_none_or(|it| key.allows(it)))
    }
}

/// Some issuers write a zero before a number whose first bit is set.
fn leading_zeros(number: &[u8]) -> usize {
    number.iter().take_while(|byte| **byte == 0).count()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_rsa_key_that_names_its_algorithm_allows_no_other() {
        let allowed = |alg: Option<&str>| {
            let key = serde_json::json!({"kty": "RSA", "n": "/+".repeat(172), "e": "AQAB", "alg": alg});
            let keys = read_set(format!(r#"{{"keys": [{key}]}}"#).as_bytes()).unwrap_or_default();
            [Algorithm::Rs256, Algorithm::Ps384, Algorithm::Es256]
                .map(|it| keys.iter().any(|key| key.allows(it)))
        };
        assert_eq!(allowed(None), [true, true, false]);
        assert_eq!(allowed(Some("PS384")), [false, true, false]);
        assert_eq!([allowed(Some("ES256")), allowed(Some("RSA-OAEP"))], [[false; 3]; 2]);
    }
}
