//! Derivation of keys from traffic secrets (RFC 8446 §7.1 to §7.3).

use ring::{aead, hkdf};
use rustls::CipherSuite;
use zeroize::Zeroize;

/// Output length of the longest hash in TLS 1.3's suites (SHA-384).
const SECRET_BYTES_MAX: usize = 48;

/// The cipher suites of TLS 1.3 that ring supports.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Suite {
    /// `TLS_AES_128_GCM_SHA256`.
    Aes128Gcm,
    /// `TLS_AES_256_GCM_SHA384`.
    Aes256Gcm,
    /// `TLS_CHACHA20_POLY1305_SHA256`.
    ChaCha20Poly1305,
}

impl Suite {
    /// Returns `None` if the suite is not from TLS 1.3 or ring does not support it.
    pub fn of(suite: CipherSuite) -> Option<Self> {
        match suite {
            CipherSuite::TLS13_AES_128_GCM_SHA256 => Some(Self::Aes128Gcm),
            CipherSuite::TLS13_AES_256_GCM_SHA384 => Some(Self::Aes256Gcm),
            CipherSuite::TLS13_CHACHA20_POLY1305_SHA256 => Some(Self::ChaCha20Poly1305),
            _ => None,
        }
    }

    fn hash(self) -> hkdf::Algorithm {
        match self {
            Self::Aes128Gcm | Self::ChaCha20Poly1305 => hkdf::HKDF_SHA256,
            Self::Aes256Gcm => hkdf::HKDF_SHA384,
        }
    }

    fn cipher(self) -> &'static aead::Algorithm {
        match self {
            Self::Aes128Gcm => &aead::AES_128_GCM,
            Self::Aes256Gcm => &aead::AES_256_GCM,
            Self::ChaCha20Poly1305 => &aead::CHACHA20_POLY1305,
        }
    }

    /// Returns the length of a traffic secret in bytes.
    pub const fn secret_len(self) -> usize {
        match self {
            Self::Aes128Gcm | Self::ChaCha20Poly1305 => 32,
            Self::Aes256Gcm => SECRET_BYTES_MAX,
        }
    }
}

/// The traffic secret of one direction. It is zeroed when dropped or replaced.
pub(super) struct Secret([u8; SECRET_BYTES_MAX]);

/// A key that is ready for use. It lives for one turn; ring does not zero it.
pub(super) struct Keys {
    pub(super) cipher: aead::LessSafeKey,
    pub(super) iv: [u8; aead::NONCE_LEN],
}

impl Secret {
    /// Returns `None` if the length does not match the suite.
    pub(super) fn new(suite: Suite, secret: &[u8]) -> Option<Self> {
        let mut own = Self([0; SECRET_BYTES_MAX]);
        own.0
            .get_mut(..suite.secret_len())?
            .copy_from_slice(Some(secret).filter(|secret| secret.len() == suite.secret_len())?);
        Some(own)
    }

    fn prk(&self, suite: Suite) -> hkdf::Prk {
        hkdf::Prk::new_less_safe(suite.hash(), &self.0[..suite.secret_len()])
    }

    /// Derives the key and IV (RFC 8446 §7.3).
    pub(super) fn keys(&self, suite: Suite) -> Keys {
        let prk = self.prk(suite);
        let key = expand(&prk, b"key", suite.cipher(), |okm| aead::UnboundKey::from(okm));
        let mut iv = [0; aead::NONCE_LEN];
        expand(&prk, b"iv", Length(iv.len()), |okm| okm.fill(&mut iv)).expect("of the asked length");
        Keys { cipher: aead::LessSafeKey::new(key), iv }
    }

    /// Replaces the secret after a key update (RFC 8446 §7.2).
    pub(super) fn advance(&mut self, suite: Suite) {
        let prk = self.prk(suite);
        let len = suite.secret_len();
        expand(&prk, b"traffic upd", Length(len), |okm| okm.fill(&mut self.0[..len]))
            .expect("of the asked length");
    }
}

impl Drop for Secret {
    fn drop(&mut self) {
        self.0.zeroize();
    }
}

/// An output length for HKDF, in bytes.
struct Length(usize);

impl hkdf::KeyType for Length {
    fn len(&self) -> usize {
        self.0
    }
}

/// HKDF-Expand-Label without a context (RFC 8446 §7.1).
fn expand<L: hkdf::KeyType, T>(
    prk: &hkdf::Prk,
    label: &[u8],
    length: L,
    take: impl FnOnce(hkdf::Okm<'_, L>) -> T,
) -> T {
    const PREFIX: &[u8] = b"tls13 ";
    let bytes = (length.len() as u16).to_be_bytes();
    let label_len = [(PREFIX.len() + label.len()) as u8];
    let info = [&bytes[..], &label_len, PREFIX, label, &[0]];
    take(prk.expand(&info, length).expect("far below 255 hashes"))
}
