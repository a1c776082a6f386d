//! The recovery key, the keys that follow from it, and the certificates of devices (SPEC W-KEY-9).

pub(crate) mod signed;
pub(crate) mod suite;

use core::fmt;
use core::str::FromStr;

use ed25519_dalek::{Signature, Signer, SigningKey, VerifyingKey};
use mls_rs::CipherSuiteProvider;
use mls_rs::identity::SigningIdentity;
use throng_wire::UserId;
use throng_wire::mls::signed_device;

use crate::host::Error;
use crate::identity::suite::{failed, suite};
use crate::limits::NAME_MAX;

/// The secret with which a user enrolls devices and opens the archive. No device keeps it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct RecoveryKey(pub(crate) [u8; 16]);

impl RecoveryKey {
    pub(crate) fn derive(&self, user: UserId, label: &str) -> Result<[u8; 32], Error> {
        let secret = suite().kdf_extract(&user.0, &self.0).map_err(failed)?;
        let key = suite().kdf_expand(&secret, label.as_bytes(), 32).map_err(failed)?;
        key.as_slice().try_into().map_err(failed)
    }

    pub(crate) fn user_key(&self, user: UserId) -> Result<SigningKey, Error> {
        Ok(SigningKey::from_bytes(&self.derive(user, "throng user key")?))
    }

    /// Makes the certificate of a device.
    pub(crate) fn certify(&self, user: UserId, signature_key: &[u8], name: &str) -> Result<Vec<u8>, Error> {
        let key = self.user_key(user)?;
        let name = &name.as_bytes()[..name.floor_char_boundary(NAME_MAX)];
        let signature = key.sign(&signed_device(user, signature_key, name));
        Ok([&user.0[..], key.verifying_key().as_bytes(), &signature.to_bytes(), name].concat())
    }
}

/// Eight groups of four hexadecimal digits.
impl fmt::Display for RecoveryKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let groups = self.0.chunks(2).map(|pair| format!("{:02X}{:02X}", pair[0], pair[1]));
        f.write_str(&groups.collect::<Vec<_>>().join("-"))
    }
}

impl fmt::Debug for RecoveryKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("RecoveryKey")
    }
}

impl FromStr for RecoveryKey {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self, Error> {
        let digits: String = text.chars().filter(|c| *c != '-' && !c.is_whitespace()).collect();
        let number = u128::from_str_radix(&digits, 16).ok().filter(|_| digits.len() == 32);
        number.map(|number| Self(number.to_be_bytes())).ok_or(Error::WrongKey)
    }
}

/// A device, as its user key has signed it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Certificate {
    pub user: UserId,
    pub user_key: [u8; 32],
    /// The key with which the device signs. It identifies the device in a group.
    pub signature_key: Vec<u8>,
    /// Chosen by the device, such as `Firefox on Windows`.
    pub name: String,
}

impl Certificate {
    /// Reads that of a leaf, which the group has verified.
    pub(crate) fn of(identity: &SigningIdentity) -> Option<Self> {
        Self::read(identity, false)
    }

    /// `None` unless the user key in it has signed it.
    pub(crate) fn verified(identity: &SigningIdentity) -> Option<Self> {
        Self::read(identity, true)
    }

    fn read(identity: &SigningIdentity, verifies: bool) -> Option<Self> {
        let (user, rest) = identity.credential.as_basic()?.identifier.split_first_chunk()?;
        let (user_key, rest) = rest.split_first_chunk()?;
        let (signature, name) = rest.split_first_chunk().filter(|(_, name)| name.len() <= NAME_MAX)?;
        let user = UserId(*user);
        let signature_key = identity.signature_key.to_vec();
        if verifies {
            let key = VerifyingKey::from_bytes(user_key).ok()?;
            key.verify_strict(&signed_device(user, &signature_key, name), &Signature::from_bytes(signature))
                .ok()?;
        }
        Some(Self { user, user_key: *user_key, signature_key, name: String::from_utf8_lossy(name).into() })
    }
}

/// The 60 digits that two users compare (SPEC W-KEY-13).
pub(crate) fn code(mut users: [(UserId, [u8; 32]); 2]) -> Result<String, Error> {
    users.sort_unstable();
    let mut groups = Vec::new();
    for (user, key) in users {
        let hash = suite().hash(&[b"throng code\0", &user.0[..], &key].concat()).map_err(failed)?;
        let numbers = hash
            .as_chunks::<5>()
            .0
            .iter()
            .map(|five| five.iter().fold(0, |sum, byte| sum << 8 | u64::from(*byte)));
        groups.extend(numbers.map(|number| format!("{:05}", number % 100_000)));
    }
    Ok(groups.join(" "))
}
