//! The key that identifies the server to push services, and the encryption for one browser.

use std::io;
use std::sync::{Mutex, PoisonError};

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ring::agreement::{ECDH_P256, EphemeralPrivateKey, UnparsedPublicKey, agree_ephemeral};
use ring::rand::{SecureRandom, SystemRandom};
use ring::signature::{ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair, KeyPair};
use throng_push_core::vapid;
use throng_push_core::webpush::{Keys, encrypt};

/// A VAPID key (RFC 8292). Browsers bind subscriptions to it, so it must never change.
#[derive(Debug)]
pub struct VapidKey(EcdsaKeyPair);

impl VapidKey {
    /// Creates a key; returns it in PKCS#8 form.
    ///
    /// # Errors
    /// The system returns no random bytes.
    pub fn generate() -> io::Result<Vec<u8>> {
        let key = EcdsaKeyPair::generate_pkcs8(&ECDSA_P256_SHA256_FIXED_SIGNING, &SystemRandom::new());
        key.map(|key| key.as_ref().to_vec()).map_err(|_| no_random())
    }

    /// Reads a key in PKCS#8 form.
    ///
    /// # Errors
    /// It is not a P-256 key.
    pub fn read(pkcs8: &[u8]) -> io::Result<Self> {
        let key = EcdsaKeyPair::from_pkcs8(&ECDSA_P256_SHA256_FIXED_SIGNING, pkcs8, &SystemRandom::new());
        key.map(Self).map_err(|error| io::Error::other(format!("not a P-256 key in PKCS#8 form: {error}")))
    }

    /// The public key as browsers expect it in `applicationServerKey`: base64url without padding.
    pub fn public(&self) -> String {
        URL_SAFE_NO_PAD.encode(self.0.public_key())
    }

    fn authorization(&self, origin: &str, subject: &str, now_s: u64) -> io::Result<String> {
        let claims = vapid::claims(origin, subject, now_s);
        let signature = self.0.sign(&SystemRandom::new(), claims.as_bytes()).map_err(|_| no_random())?;
        Ok(vapid::authorization(&claims, signature.as_ref(), self.0.public_key().as_ref()))
    }
}

/// How this server identifies itself to push services. The services of a process share it, and with it their tokens.
#[derive(Debug)]
pub struct Identity {
    key: VapidKey,
    subject: String,
    tokens: Mutex<vapid::Tokens>,
}

impl Identity {
    /// `contact` is the operator's `mailto:` or `https:` address. Without it, one of the server's own `urls` is used.
    pub fn new(key: VapidKey, contact: Option<&str>, urls: &[&str]) -> Self {
        Self { key, subject: vapid::subject(contact, urls), tokens: Mutex::default() }
    }

    /// Returns the value of the field `Authorization` for a push service.
    pub(crate) fn authorization(&self, origin: &str, now_s: u64) -> io::Result<String> {
        let mut tokens = self.tokens.lock().unwrap_or_else(PoisonError::into_inner);
        tokens.get(origin, now_s, || self.key.authorization(origin, &self.subject, now_s))
    }
}

/// Encrypts a payload for a browser with a new key pair and a new salt.
///
/// # Errors
/// `InvalidData` if the browser's key is not a point of the curve.
pub(crate) fn seal(browser: &[u8; 65], auth: &[u8; 16], payload: &[u8]) -> io::Result<Vec<u8>> {
    let random = SystemRandom::new();
    let mut salt = [0; 16];
    random.fill(&mut salt).map_err(|_| no_random())?;
    let pair = EphemeralPrivateKey::generate(&ECDH_P256, &random).map_err(|_| no_random())?;
    let public = pair.compute_public_key().map_err(|_| no_random())?;
    let sender: [u8; 65] = public.as_ref().try_into().expect("an uncompressed point of P-256 has 65 bytes");
    let theirs = UnparsedPublicKey::new(&ECDH_P256, browser);
    let sealed = agree_ephemeral(pair, &theirs, |shared| {
        encrypt(&Keys { shared, sender: &sender, browser, auth, salt: &salt }, payload)
    });
    sealed.map_err(|_| io::Error::new(io::ErrorKind::InvalidData, "the key of the subscription is not valid"))
}

fn no_random() -> io::Error {
    io::Error::other("the system returned no random bytes")
}
