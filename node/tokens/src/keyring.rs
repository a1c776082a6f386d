//! The keys with which the cluster signs tokens.
//!
//! ```text
//!   keys/token.pk8                 signs from the beginning
//!   keys/token-1790000000.pk8      signs from this Unix time; accepted as soon as it is there
//!                                  accepted ◄──── overlap ────► not any more
//!   token.pk8        ──── signs ───────────────┤ accepted ├
//!   token-179….pk8        ├ accepted ┤──────── signs ─────────────────
//! ```
//!
//! The time in the name lets all nodes change over at once, if the file is on all of them by then.
//!
//! A gateway without the HTTP service needs only the public halves. Their files have the same names, with `.pub`.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ring::hmac;
use ring::rand::{SecureRandom, SystemRandom};
use serde_json::{Value, json};
use throng_client::mint::Minter;

use super::files::{replace_private, write_private};
use super::jwk::{PublicKey, read_set};
use super::{not_before, operator};
use crate::Error;

/// File of the first signing key in the keys directory (PKCS#8, DER).
pub const KEY_FILE: &str = "token.pk8";

/// The same for a process that has only public keys (RFC 8037 §2).
pub const PUBLIC_KEY_FILE: &str = "token.pub";

/// File of the key that identifies the servers to push services (PKCS#8, DER).
pub const PUSH_KEY_FILE: &str = "push.pk8";

/// The other files that all processes of a cluster share. Browsers accept notifications only from the key with which
/// they subscribed.
const SHARED_FILES: [&str; 3] = [PUSH_KEY_FILE, operator::TOKEN_FILE, not_before::FILE];

/// The PKCS#8 bytes before the 32 secret bytes of an Ed25519 key (RFC 8410 §7), as OpenSSL writes them. ring would also
/// write the public key, and then neither OpenSSL nor Node.js could read the file to sign tokens.
const PKCS8_PREFIX: &[u8] = b"\x30\x2e\x02\x01\x00\x30\x05\x06\x03\x2b\x65\x70\x04\x22\x04\x20";

/// A signing key.
struct Key {
    /// When it begins to sign, Unix seconds.
    from_s: u64,
    /// When it is not accepted any more, Unix seconds.
    until_s: u64,
    /// `None` if the process has only the public half.
    minter: Option<Minter>,
    public: PublicKey,
    jwk: Value,
    /// Makes tickets for tokens (`Keyring::ticket`).
    tickets: hmac::Key,
}

/// Which files of the keys a process reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Half {
    Private,
    /// The process must never be asked to sign.
    Public,
}

impl Half {
    fn first_file(self) -> &'static str {
        match self {
            Self::Private => KEY_FILE,
            Self::Public => PUBLIC_KEY_FILE,
        }
    }
}

impl Key {
    fn read(path: &Path, from_s: u64, half: Half) -> Result<Self, Box<dyn std::error::Error + Send + Sync>> {
        let (minter, jwk, tickets) = match half {
            Half::Private => {
                let minter = Minter::from_file(path)?;
                let x = URL_SAFE_NO_PAD.encode(minter.public_key());
                let jwk = json!({ "kty": "OKP", "crv": "Ed25519", "x": x, "kid": minter.key_id(), "use": "sig", "alg": "EdDSA" });
                (Some(minter), jwk, ticket_key(&fs::read(path)?))
            }
            // A ticket replaces the signature, so the cluster's key for tickets would be as good as its signing key.
            Half::Public => {
                let own = hmac::Key::generate(hmac::HMAC_SHA256, &SystemRandom::new());
                (
                    None,
                    serde_json::from_slice(&fs::read(path)?)?,
                    own.map_err(|_| Error::NoRandomness("tickets"))?,
                )
            }
        };
        let public =
            read_set(json!({ "keys": [&jwk] }).to_string().as_bytes())?.pop().ok_or("it has no key")?;
        Ok(Self { from_s, until_s: u64::MAX, minter, public, jwk, tickets })
    }
}

/// All signing keys of the cluster, the oldest first.
pub struct Keyring(Vec<Key>);

impl Keyring {
    /// Reads the keys in a directory. A key is accepted for `overlap` after the next one has begun to sign.
    ///
    /// # Errors
    /// There is no [`KEY_FILE`], or a file cannot be read or is not an Ed25519 key in PKCS#8.
    pub fn read(dir: &Path, overlap: Duration) -> Result<Self, Error> {
        Self::read_half(dir, overlap, Half::Private)
    }

    pub(crate) fn read_half(dir: &Path, overlap: Duration, half: Half) -> Result<Self, Error> {
        let mut keys = Vec::new();
        for (from_s, path) in files(dir, half)? {
            keys.push(Key::read(&path, from_s, half).map_err(|error| Error::SigningKey(path, error))?);
        }
        let mut until_s = u64::MAX;
        for key in keys.iter_mut().rev() {
            key.until_s = until_s;
            until_s = key.from_s.saturating_add(overlap.as_secs());
        }
        Ok(Self(keys))
    }

    /// Returns the key that signs at this time.
    pub(crate) fn signer(&self, now_s: u64) -> &Minter {
        self.current(now_s).minter.as_ref().expect("a process with only public keys has no HTTP service")
    }

    fn current(&self, now_s: u64) -> &Key {
        self.0.iter().rfind(|key| key.from_s <= now_s).expect("the first key signs from time 0")
    }

    /// Returns the ticket for a token: a MAC that proves that a gateway of the cluster has checked its signature.
    pub(crate) fn ticket(&self, token: &[u8], now_s: u64) -> hmac::Tag {
        hmac::sign(&self.current(now_s).tickets, token)
    }

    /// Whether a ticket belongs to this token. Its key must still be accepted: anyone who has the file of a key can make
    /// tickets with it, just as they can sign tokens.
    pub(crate) fn has_issued(&self, ticket: &[u8], token: &[u8], now_s: u64) -> bool {
        let mut accepted = self.0.iter().rev().filter(|key| now_s < key.until_s);
        accepted.any(|key| hmac::verify(&key.tickets, token, ticket).is_ok())
    }

    /// Takes the key that signs at this time.
    pub fn into_signer(mut self, now_s: u64) -> Minter {
        let current = self.0.iter().rposition(|key| key.from_s <= now_s);
        self.0
            .swap_remove(current.expect("the first key signs from time 0"))
            .minter
            .expect("`read` loads private keys")
    }

    /// Whether the first key has never been replaced.
    pub(crate) fn is_original(&self) -> bool {
        self.0.len() == 1
    }

    /// Returns the keys whose tokens are accepted at this time.
    pub(crate) fn accepted(&self, now_s: u64) -> impl Iterator<Item = &PublicKey> {
        self.0.iter().filter(move |key| now_s < key.until_s).map(|key| &key.public)
    }

    /// Returns the accepted keys as a JSON Web Key Set (RFC 7517 §5), the newest first.
    pub(crate) fn to_set(&self, now_s: u64) -> Value {
        let accepted = self.0.iter().rev().filter(|key| now_s < key.until_s);
        json!({ "keys": accepted.map(|key| &key.jwk).collect::<Vec<_>>() })
    }
}

/// Derives the key for tickets from the content of a key file, so that other uses of the file cannot produce tickets.
fn ticket_key(content: &[u8]) -> hmac::Key {
    let key = hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, content), b"throng token tickets");
    hmac::Key::new(hmac::HMAC_SHA256, key.as_ref())
}

/// Lists the key files with the times in their names, the oldest first.
pub(crate) fn files(dir: &Path, half: Half) -> Result<Vec<(u64, PathBuf)>, Error> {
    let entries = fs::read_dir(dir).map_err(|e| Error::file("list", dir, e))?;
    let paths = entries.filter_map(|entry| Some(entry.ok()?.path()));
    let mut files: Vec<_> =
        paths.filter_map(|path| Some((time(path.file_name()?.to_str()?, half)?, path))).collect();
    files.sort();
    match files.first() {
        Some((0, _)) => Ok(files),
        _ => Err(Error::Missing(dir.join(half.first_file()))),
    }
}

/// Returns the time from which the key in a file of this name signs.
fn time(name: &str, half: Half) -> Option<u64> {
    match name.strip_prefix("token")?.strip_suffix(half.first_file().strip_prefix("token")?)? {
        "" => Some(0),
        time => time.strip_prefix('-')?.parse().ok().filter(|from_s| *from_s > 0),
    }
}

/// Gives another directory what is needed to check tokens: the public halves of exactly these keys, and the time of the last
/// restore.
///
/// # Errors
/// A file cannot be read or written.
pub fn export_public(dir: &Path, to: &Path) -> Result<(), Error> {
    let Keyring(keys) = Keyring::read(dir, Duration::ZERO)?;
    for key in &keys {
        replace_private(
            &to.join(file_name(key.from_s)).with_extension("pub"),
            key.jwk.to_string().as_bytes(),
        )?;
    }
    for (from_s, path) in files(to, Half::Public)? {
        if keys.iter().all(|key| key.from_s != from_s) {
            fs::remove_file(&path).map_err(|error| Error::file("remove", &path, error))?;
        }
    }
    replace_private(&to.join(not_before::FILE), format!("{}\n", not_before::read(dir)?).as_bytes())
}

/// Writes a new key that signs from this time, Unix seconds, and returns its path. Only the owner can read the file. An
/// existing file is kept.
///
/// # Errors
/// The file cannot be written.
pub fn make_key(dir: &Path, from_s: u64) -> Result<PathBuf, Error> {
    let path = dir.join(file_name(from_s));
    let mut der = [0; PKCS8_PREFIX.len() + 32];
    let (prefix, seed) = der.split_at_mut(PKCS8_PREFIX.len());
    prefix.copy_from_slice(PKCS8_PREFIX);
    SystemRandom::new().fill(seed).map_err(|_| Error::NoRandomness("a signing key"))?;
    write_private(&path, &der)?;
    Ok(path)
}

/// Returns a key that signs from this time or a later one, Unix seconds.
///
/// # Errors
/// The directory cannot be read.
pub fn pending(dir: &Path, from_s: u64) -> Result<Option<PathBuf>, Error> {
    Ok(files(dir, Half::Private)?.into_iter().find(|(time_s, _)| *time_s >= from_s).map(|(_, path)| path))
}

/// Packs all key files for a backup, as JSON: their names and contents.
///
/// # Errors
/// A file cannot be read.
pub fn pack(dir: &Path) -> Result<Vec<u8>, Error> {
    let read = |path: PathBuf| {
        let content = fs::read(&path).map_err(|e| Error::file("read", &path, e))?;
        Ok((path.file_name().and_then(|name| name.to_str()).unwrap_or_default().to_owned(), content))
    };
    let shared = SHARED_FILES.iter().map(|name| dir.join(name)).filter(|path| path.exists());
    let paths = files(dir, Half::Private)?.into_iter().map(|(_, path)| path).chain(shared);
    let keys = paths.map(read).collect::<Result<Vec<_>, Error>>()?;
    Ok(serde_json::to_vec(&keys).expect("texts and numbers always serialize"))
}

/// Writes the key files of a backup. Existing files are kept.
///
/// # Errors
/// The keys are malformed or cannot be written.
pub fn unpack(dir: &Path, packed: &[u8]) -> Result<(), Error> {
    parse(packed)?.iter().try_for_each(|(name, content)| write_private(&dir.join(name), content))
}

/// Returns a key in a directory that is not that of a backup. [`unpack`] would leave it in use.
///
/// # Errors
/// The keys are malformed, or the directory cannot be read.
pub fn conflict(dir: &Path, packed: &[u8]) -> Result<Option<PathBuf>, Error> {
    let keys = parse(packed)?;
    let entries = fs::read_dir(dir).map_err(|e| Error::file("list", dir, e))?;
    let names = entries.filter_map(|entry| entry.ok()?.file_name().into_string().ok());
    let mut names = names.filter(|name| time(name, Half::Private).is_some() || name == PUSH_KEY_FILE);
    let is_packed =
        |name: &String| fs::read(dir.join(name)).is_ok_and(|key| keys.contains(&(name.clone(), key)));
    Ok(names.find(|name| !is_packed(name)).map(|name| dir.join(name)))
}

fn parse(packed: &[u8]) -> Result<Vec<(String, Vec<u8>)>, Error> {
    let keys: Vec<(String, Vec<u8>)> = serde_json::from_slice(packed).map_err(|e| Error::Backup(Some(e)))?;
    if keys
        .iter()
        .any(|(name, _)| time(name, Half::Private).is_none() && !SHARED_FILES.contains(&name.as_str()))
    {
        return Err(Error::Backup(None));
    }
    Ok(keys)
}

/// Returns the name of the key that signs from this time, Unix seconds.
fn file_name(from_s: u64) -> String {
    if from_s == 0 { KEY_FILE.to_owned() } else { format!("token-{from_s}.pk8") }
}
