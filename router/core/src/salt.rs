//! Salts, which prevent the text of an erased event from being guessed.
//!
//! A channel's chain covers a hash of every event's content, and this hash remains when the content is erased. If it
//! covered only the text, a short text could be found by trying all short texts. So the hash also covers 16 random
//! bytes, which are erased together with the text. The leader draws them, because all replicas must apply the same
//! bytes.

use crate::sha256::Sha256;

/// Random bytes that are hashed with the content of one event.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Salt(pub [u8; 16]);

impl Salt {
    /// The salt of events that are never erased: joins and leaves.
    pub const NONE: Self = Self([0; 16]);
}

/// Draws salts. Knowing some of them does not help to predict others without the key.
#[derive(Clone)]
pub(crate) struct SaltSource {
    key: [u8; 16],
    drawn: u64,
}

impl SaltSource {
    /// `key` must come from the system's random number generator and be new each time a node starts.
    pub(crate) fn new(key: [u8; 16]) -> Self {
        Self { key, drawn: 0 }
    }

    pub(crate) fn draw(&mut self) -> Salt {
        self.drawn += 1;
        Salt(Sha256::of(&[&self.key, &self.drawn.to_be_bytes()]))
    }
}
