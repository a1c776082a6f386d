//! Remembers tokens whose signatures were good. Every HTTP request shows its token, and checking the signature each time would be
//! a quarter of the work of a poll.

use std::collections::HashSet;
use std::sync::{Mutex, PoisonError};

use ring::digest::{SHA256, SHA256_OUTPUT_LEN, digest};

use crate::limits::VERIFIED_PER_GENERATION;

/// The SHA-256 of a whole token, including its signature.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct Fingerprint([u8; SHA256_OUTPUT_LEN]);

impl Fingerprint {
    pub(crate) fn of(token: &[u8]) -> Self {
        Self(digest(&SHA256, token).as_ref().try_into().expect("the length of SHA-256"))
    }
}

/// Two generations of tokens. When the newer one is full, it replaces the older one.
#[derive(Default)]
pub(crate) struct Verified(Mutex<[HashSet<Fingerprint>; 2]>);

impl Verified {
    pub(crate) fn contains(&self, token: Fingerprint) -> bool {
        self.0
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .iter()
            .any(|generation| generation.contains(&token))
    }

    pub(crate) fn insert(&self, token: Fingerprint) {
        let [newer, older] = &mut *self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if newer.len() == VERIFIED_PER_GENERATION {
            std::mem::swap(newer, older);
            newer.clear();
        }
        newer.insert(token);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_oldest_tokens_are_forgotten() {
        let verified = Verified::default();
        let token = |number: usize| Fingerprint::of(&number.to_be_bytes());
        (0..=2 * VERIFIED_PER_GENERATION).for_each(|number| verified.insert(token(number)));
        assert!(!verified.contains(token(VERIFIED_PER_GENERATION - 1)));
        assert!(verified.contains(token(VERIFIED_PER_GENERATION)));
        assert!(verified.contains(token(2 * VERIFIED_PER_GENERATION)));
    }
}
