//! Refresh tokens. Each can be used once and is replaced by the next one, so a copied token is noticed.
//!
//! ```text
//!   token: base64url( device: 8 bytes │ generation: 4 bytes │ HMAC-SHA-256 of both )
//!
//!   generation presented    answer
//!   the current one         the next one
//!   the one before it       the current one again, if the request has the id of the last refresh: its answer was lost
//!   any other               the login ends: two clients hold its tokens
//! ```
//!
//! The client draws the id when it sends a refresh, so an earlier copy of its tokens does not have it. The database
//! stores only the current generation and a digest of the id. A copy of the database therefore contains no tokens.

use core::time::Duration;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ring::{digest, hmac};
use throng_wire::DeviceId;

use crate::limits::{LOGIN_IDLE_MAX, REFRESH_ID_BYTES};

/// Length of the signed part.
const SIGNED_BYTES: usize = 12;

/// Length of a token before it is encoded.
const TOKEN_BYTES: usize = SIGNED_BYTES + 32;

/// Signs refresh tokens and verifies their signatures.
#[derive(Debug)]
pub struct RefreshKey(hmac::Key);

impl RefreshKey {
    /// Derives the key from a secret, so that other uses of the secret cannot produce refresh tokens.
    pub fn new(secret: &[u8]) -> Self {
        let key = hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, secret), b"throng refresh tokens");
        Self(hmac::Key::new(hmac::HMAC_SHA256, key.as_ref()))
    }

    /// Returns the token of this generation.
    pub fn sign(&self, device: DeviceId, generation: u32) -> String {
        let mut token = [device.0.to_be_bytes().as_slice(), &generation.to_be_bytes()].concat();
        let tag = hmac::sign(&self.0, &token);
        token.extend_from_slice(tag.as_ref());
        URL_SAFE_NO_PAD.encode(token)
    }

    /// Returns the device and the generation of a token, or `None` if it was not signed with this key.
    pub fn read(&self, token: &str) -> Option<(DeviceId, u32)> {
        // The length is checked first, so that a long text costs nothing.
        let is_long = token.len() > TOKEN_BYTES.div_ceil(3) * 4;
        let bytes = if is_long { return None } else { URL_SAFE_NO_PAD.decode(token).ok()? };
        let (signed, tag) = bytes.split_at_checked(SIGNED_BYTES)?;
        hmac::verify(&self.0, signed, tag).ok()?;
        let (device, generation) = signed.split_at(8);
        let device = u64::from_be_bytes(device.try_into().expect("split at eight bytes"));
        let generation = u32::from_be_bytes(generation.try_into().expect("the other four"));
        Some((DeviceId(device), generation))
    }
}

/// A digest of the id that a client gave a refresh. Empty if it gave none; then the refresh cannot be repeated.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RefreshId(pub String);

impl RefreshId {
    /// Returns the digest of an id, or `None` if its length is not within [`REFRESH_ID_BYTES`].
    pub fn of(id: &str) -> Option<Self> {
        let digest = || URL_SAFE_NO_PAD.encode(digest::digest(&digest::SHA256, id.as_bytes()));
        REFRESH_ID_BYTES.contains(&id.len()).then(|| Self(digest()))
    }
}

/// The stored state of a login. Times are Unix milliseconds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Login {
    /// Number of refreshes since the login.
    pub generation: u32,
    /// The refresh that issued the current generation.
    pub refresh_id: RefreshId,
    /// When the user gave the password.
    pub created_ms: u64,
    /// When the login ends unless it is refreshed; 0 if it was ended.
    pub expires_ms: u64,
}

/// The answer to a refresh token with a valid signature.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RefreshOutcome {
    /// Issue the next generation.
    Next {
        /// When the login ends unless it is refreshed again, Unix milliseconds.
        expires_ms: u64,
    },
    /// Issue the current generation again.
    Repeat,
    /// The login has expired or was ended.
    Expired,
    /// A used token was presented: end the login.
    Reused,
}

impl Login {
    /// Returns when a login that may last for `life` ends if it is refreshed now for the last time.
    pub fn expiry(created_ms: u64, life: Duration, now_unix_ms: u64) -> u64 {
        let end_ms = created_ms.saturating_add(u64::try_from(life.as_millis()).unwrap_or(u64::MAX));
        end_ms.min(now_unix_ms + LOGIN_IDLE_MAX.as_millis() as u64)
    }

    /// Decides about a token of this generation, in a request with this id.
    pub fn judge(&self, generation: u32, id: &RefreshId, life: Duration, now_unix_ms: u64) -> RefreshOutcome {
        let expires_ms = Self::expiry(self.created_ms, life, now_unix_ms);
        let is_last_refresh = !id.0.is_empty() && *id == self.refresh_id;
        if self.expires_ms.min(expires_ms) <= now_unix_ms {
            RefreshOutcome::Expired
        } else if generation == self.generation {
            RefreshOutcome::Next { expires_ms }
        } else if generation.checked_add(1) == Some(self.generation) && is_last_refresh {
            RefreshOutcome::Repeat
        } else {
            RefreshOutcome::Reused
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_token_is_read_only_with_its_own_key_and_unchanged() {
        let key = RefreshKey::new(b"secret");
        let other = RefreshKey::new(b"another");
        let token = key.sign(DeviceId(u64::MAX - 1), 7);
        assert_eq!(key.read(&token), Some((DeviceId(u64::MAX - 1), 7)));
        assert_eq!(other.read(&token), None);
        for at in 0..token.len() {
            let mut changed = token.clone().into_bytes();
            changed[at] = if changed[at] == b'A' { b'B' } else { b'A' };
            let changed = String::from_utf8(changed).expect("ASCII");
            assert_eq!(key.read(&changed), None, "character {at}");
            assert_eq!(key.read(&token[..at]), None, "{at} characters");
        }
        for nonsense in ["", "=", "\u{e9}", &"A".repeat(1 << 20), &format!("{token}A")] {
            assert_eq!(key.read(nonsense), None);
        }
    }

    const DAY_MS: u64 = 24 * 3_600_000;
    const LIFE: Duration = Duration::from_millis(50 * DAY_MS);

    #[test]
    fn a_used_token_ends_the_login_unless_the_same_refresh_is_repeated() {
        let id = |text| RefreshId::of(text).expect("long enough");
        let same = id("0123456789abcdef");
        let other = id("0123456789abcdeF");
        let none = RefreshId::default();
        let login = Login { generation: 5, refresh_id: same.clone(), created_ms: 0, expires_ms: 30 * DAY_MS };
        for (generation, id, now_ms, verdict) in [
            (5, &none, 0, RefreshOutcome::Next { expires_ms: 30 * DAY_MS }),
            (4, &same, 0, RefreshOutcome::Repeat),
            (4, &same, 30 * DAY_MS - 1, RefreshOutcome::Repeat),
            (4, &other, 0, RefreshOutcome::Reused),
            (4, &none, 0, RefreshOutcome::Reused),
            (3, &same, 0, RefreshOutcome::Reused),
            (6, &same, 0, RefreshOutcome::Reused), // the database was restored from a backup
            (u32::MAX, &same, 0, RefreshOutcome::Reused),
        ] {
            assert_eq!(login.judge(generation, id, LIFE, now_ms), verdict, "{generation} {id:?} {now_ms}");
        }
        let without_id = Login { refresh_id: none.clone(), ..login };
        assert_eq!(without_id.judge(4, &none, LIFE, 0), RefreshOutcome::Reused);
    }

    #[test]
    fn a_login_ends_when_it_is_idle_and_at_the_end_of_its_life() {
        let id = RefreshId::default();
        let login = Login { generation: 0, refresh_id: id.clone(), created_ms: 0, expires_ms: 30 * DAY_MS };
        assert_eq!(login.judge(0, &id, LIFE, 30 * DAY_MS), RefreshOutcome::Expired);
        assert_eq!(login.judge(0, &id, LIFE, 29 * DAY_MS), RefreshOutcome::Next { expires_ms: 50 * DAY_MS });
        assert_eq!(
            login.judge(0, &id, LIFE / 2, 29 * DAY_MS),
            RefreshOutcome::Expired,
            "the setting was lowered"
        );
    }
}
