//! The state that bots, backends and webhooks share.

use std::collections::HashMap;
use std::io;
use std::sync::{Mutex, PoisonError};
use std::time::Instant;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ring::aead::{Aad, CHACHA20_POLY1305, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};
use ring::digest::{SHA256, digest};
use ring::hmac;
use throng_wire::DeviceId;
use tokio::sync::Notify;

use crate::app::options::IntegrationOptions;
use crate::limits::{KEY_TOKEN_REUSE, KEY_TOKENS_KEPT};
use crate::random::random;

pub(crate) struct Integrations {
    pub(crate) options: IntegrationOptions,
    /// An outgoing webhook has new events.
    pub(crate) news: Notify,
    /// The access token that stands for each key, and when it was issued. Polls need the same one to keep their session.
    tokens: Mutex<HashMap<DeviceId, (String, Instant)>>,
    cursors: LessSafeKey,
}

impl Integrations {
    pub(crate) fn new(options: IntegrationOptions, secret: &[u8]) -> Self {
        let key = hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, secret), b"throng channel cursors");
        let cursors = LessSafeKey::new(UnboundKey::new(&CHACHA20_POLY1305, key.as_ref()).expect("32 bytes"));
        Self { options, news: Notify::new(), tokens: Mutex::default(), cursors }
    }

    pub(crate) fn token_of(&self, key: DeviceId, now: Instant, issue: impl FnOnce() -> String) -> String {
        let mut tokens = self.tokens.lock().unwrap_or_else(PoisonError::into_inner);
        if tokens.len() >= KEY_TOKENS_KEPT {
            tokens.clear();
        }
        let known = tokens.remove(&key).filter(|(_, issued)| now.duration_since(*issued) < KEY_TOKEN_REUSE);
        tokens.entry(key).or_insert(known.unwrap_or_else(|| (issue(), now))).0.clone()
    }

    /// Encrypts a position in a shard, which may be the id of another tenant's channel.
    pub(crate) fn seal(&self, mut position: Vec<u8>) -> io::Result<String> {
        let nonce = random::<NONCE_LEN>()?;
        self.cursors
            .seal_in_place_append_tag(Nonce::assume_unique_for_key(nonce), Aad::empty(), &mut position)
            .expect("a position is short");
        Ok(URL_SAFE_NO_PAD.encode([&nonce[..], &position].concat()))
    }

    pub(crate) fn open(&self, cursor: &str) -> Option<Vec<u8>> {
        let mut bytes = URL_SAFE_NO_PAD.decode(cursor).ok()?;
        let (nonce, sealed) = bytes.split_first_chunk_mut()?;
        Some(
            self.cursors
                .open_in_place(Nonce::assume_unique_for_key(*nonce), Aad::empty(), sealed)
                .ok()?
                .to_vec(),
        )
    }
}

/// The stored form of a key. Keys are random, so a fast hash is enough.
pub(crate) fn hash_of(key: &str) -> String {
    URL_SAFE_NO_PAD.encode(digest(&SHA256, key.as_bytes()))
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    #[test]
    fn the_access_token_of_a_key_is_replaced_after_five_minutes_however_often_it_is_used() {
        let integrations = Integrations::new(IntegrationOptions::default(), b"secret");
        let start = Instant::now();
        for (time_s, issued_s) in [(0, 0), (299, 0), (300, 300), (599, 300), (600, 600)] {
            let now = start + Duration::from_secs(time_s);
            let token = integrations.token_of(DeviceId(1), now, || format!("issued at {time_s}"));
            assert_eq!(token, format!("issued at {issued_s}"), "{time_s}");
        }
    }
}
