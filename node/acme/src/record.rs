//! The shared state of one name. It is encrypted, so access to the database gives no access to keys.

use std::sync::Arc;

use anyhow::{Context, Result};
use base64::prelude::{BASE64_URL_SAFE_NO_PAD as BASE64, Engine};
use ring::aead::{Aad, CHACHA20_POLY1305, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};
use ring::hmac;
use ring::rand::{SystemRandom, generate};
use serde::{Deserialize, Serialize};

use crate::Database;
use crate::limits::{RETRY_AFTER_MAX_S, SKEW_MAX_S};

/// The contents of a row.
#[derive(Default, Deserialize, Serialize)]
pub(crate) struct Record {
    /// The credentials at the authority, as JSON.
    pub(crate) account: Option<String>,
    /// The key and the chain, as PEM.
    pub(crate) certificate: Option<String>,
    /// The same for the challenge of the order in progress.
    pub(crate) challenge: Option<String>,
    /// The process with an order in progress.
    pub(crate) holder: Option<u64>,
    /// The end of its lease, or of the pause after a failure (Unix seconds).
    pub(crate) wait_until_s: u64,
    /// Failed orders since the last certificate.
    pub(crate) failures: u32,
}

impl Record {
    /// Whether a process may begin an order. One that has just started waits only for the orders of others, because the
    /// operator may have corrected something.
    pub(crate) fn allows_order(&self, now_s: u64, node: u64, has_just_started: bool) -> bool {
        // A time far ahead comes from a wrong clock.
        let longest_s = SKEW_MAX_S + if self.holder.is_some() { 0 } else { RETRY_AFTER_MAX_S };
        let is_waiting = (1..=longest_s).contains(&self.wait_until_s.saturating_sub(now_s));
        !is_waiting || (has_just_started && self.holder.is_none_or(|holder| holder == node))
    }
}

/// The row of one name.
pub(crate) struct Row {
    database: Arc<dyn Database>,
    name: String,
    key: LessSafeKey,
    /// The value that was last read or written.
    sealed: String,
}

impl Row {
    /// Another authority or another secret leads to another row, so such processes never replace each other's values.
    pub(crate) fn new(database: Arc<dyn Database>, secret: &[u8], directory: &str, domain: &str) -> Self {
        let secret = hmac::Key::new(hmac::HMAC_SHA256, secret);
        let derive =
            |purpose| hmac::sign(&secret, format!("throng acme {purpose} {domain} {directory}").as_bytes());
        let key = UnboundKey::new(&CHACHA20_POLY1305, derive("key").as_ref()).expect("32 bytes");
        let name = format!("{domain} {}", BASE64.encode(&derive("name").as_ref()[..9]));
        Self { database, name, key: LessSafeKey::new(key), sealed: String::new() }
    }

    /// A row that is missing or damaged counts as empty.
    pub(crate) async fn read(&mut self) -> Result<Record> {
        self.sealed = self.database.read(self.name.clone()).await?.unwrap_or_default();
        Ok(self.open().unwrap_or_default())
    }

    fn open(&self) -> Option<Record> {
        let mut bytes = BASE64.decode(&self.sealed).ok()?;
        let (nonce, rest) = bytes.split_first_chunk_mut::<NONCE_LEN>()?;
        serde_json::from_slice(
            self.key.open_in_place(Nonce::assume_unique_for_key(*nonce), Aad::empty(), rest).ok()?,
        )
        .ok()
    }

    /// Returns `false` and writes nothing if another process has changed the row in the meantime.
    pub(crate) async fn replace(&mut self, record: &Record) -> Result<bool> {
        let nonce = generate::<[u8; 32]>(&SystemRandom::new()).ok().context("no random bytes")?.expose();
        let nonce = *nonce.first_chunk::<NONCE_LEN>().expect("32 bytes");
        let mut bytes = serde_json::to_vec(record)?;
        let encrypted =
            self.key.seal_in_place_append_tag(Nonce::assume_unique_for_key(nonce), Aad::empty(), &mut bytes);
        encrypted.ok().context("the record is too long")?;
        let sealed = BASE64.encode([&nonce[..], &bytes].concat());
        let is_written =
            self.database.replace(self.name.clone(), self.sealed.clone(), sealed.clone()).await?;
        if is_written {
            self.sealed = sealed;
        }
        Ok(is_written)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lease_ends_and_a_restart_skips_only_pauses_and_its_own_lease() {
        let leased = Record { holder: Some(1), wait_until_s: 100_000, ..Record::default() };
        assert!(!leased.allows_order(99_999, 2, true) && leased.allows_order(99_999, 1, true));
        assert!(leased.allows_order(100_000, 2, false), "the holder has died");
        assert!(leased.allows_order(1, 2, false), "the holder's clock is a day ahead");
        let paused = Record { holder: None, ..leased };
        assert!(!paused.allows_order(99_999, 2, false) && paused.allows_order(99_999, 2, true));
        assert!(!paused.allows_order(1, 2, false), "a pause may last for more than a day");
    }
}
