//! One direction of an established session: records (RFC 8446 §5).
//!
//! ```text
//!   ┌────┬─────────┬────────┬────────────────────────────────────────┐
//!   │ 23 │ 03   03 │ length │ sealed: content · type · zeros │ tag 16 │      the first five bytes are authenticated too
//!   └────┴─────────┴────────┴────────────────────────────────────────┘
//! ```

use ring::aead::{Aad, Nonce};
use rustls::{AlertDescription, ContentType};

use super::schedule::{Keys, Secret};
use super::{HEADER_BYTES, Suite, TAG_BYTES};

/// Longest content of a record (RFC 8446 §5.1).
pub const CONTENT_BYTES_MAX: usize = 1 << 14;

/// Longest encrypted part of a record (RFC 8446 §5.2).
const SEALED_BYTES_MAX: usize = CONTENT_BYTES_MAX + 256;

/// The secret of one direction, and the number of its next record.
pub struct Direction {
    secret: Secret,
    /// Invariant: incremented for every record and reset to 0 only with a new secret, so no nonce is used twice with
    /// one key.
    sequence: u64,
}

impl Direction {
    /// Returns `None` if the secret does not have the length that the suite needs.
    pub fn new(suite: Suite, secret: &[u8], sequence: u64) -> Option<Self> {
        Some(Self { secret: Secret::new(suite, secret)?, sequence })
    }

    /// Returns the number of records encrypted or decrypted with the current secret.
    pub fn sequence(&self) -> u64 {
        self.sequence
    }

    /// Returns the IV, to compare it with that of rustls.
    pub(in crate::tls) fn iv(&self, suite: Suite) -> [u8; 12] {
        self.secret.keys(suite).iv
    }

    /// Derives the keys for the records of a turn.
    pub fn ready(&mut self, suite: Suite) -> Ready<'_> {
        Ready { keys: self.secret.keys(suite), direction: self, suite }
    }
}

/// A direction with its keys.
pub struct Ready<'a> {
    direction: &'a mut Direction,
    suite: Suite,
    keys: Keys,
}

impl Ready<'_> {
    /// Switches to the next secret, with new keys and record number 0 (RFC 8446 §7.2, §5.3).
    pub fn update(&mut self) {
        self.direction.secret.advance(self.suite);
        self.direction.sequence = 0;
        self.keys = self.direction.secret.keys(self.suite);
    }

    /// Returns the nonce of the next record: its number xor the IV (RFC 8446 §5.3). Each is used once.
    fn next_nonce(&mut self) -> Option<Nonce> {
        let number = self.direction.sequence;
        self.direction.sequence = number.checked_add(1)?;
        let mut nonce = self.keys.iv;
        for (byte, of_number) in nonce[4..].iter_mut().zip(number.to_be_bytes()) {
            *byte ^= of_number;
        }
        Some(Nonce::assume_unique_for_key(nonce))
    }

    /// Appends a record with this content to `out`. The content must have at most [`CONTENT_BYTES_MAX`], because the
    /// peer refuses longer records.
    pub fn seal(&mut self, kind: ContentType, content: &[u8], out: &mut Vec<u8>) {
        let sealed = content.len() + 1 + TAG_BYTES;
        assert!(sealed <= SEALED_BYTES_MAX, "the caller cuts it into records");
        let [high, low] = (sealed as u16).to_be_bytes();
        let header = [u8::from(ContentType::ApplicationData), 3, 3, high, low];
        out.reserve_exact(HEADER_BYTES + sealed);
        out.extend_from_slice(&header);
        let start = out.len();
        out.extend_from_slice(content);
        out.push(kind.into());
        let nonce = self.next_nonce().expect("secrets are renewed long before");
        let tag = self
            .keys
            .cipher
            .seal_in_place_separate_tag(nonce, Aad::from(header), &mut out[start..])
            .expect("a record is far below what a cipher takes");
        out.extend_from_slice(tag.as_ref());
    }

    /// Decrypts a complete record in place and returns its type and content.
    ///
    /// # Errors
    /// The alert to send; the session is over.
    pub fn open<'r>(&mut self, record: &'r mut [u8]) -> Result<(ContentType, &'r [u8]), AlertDescription> {
        let (header, sealed) = record.split_at_mut(HEADER_BYTES);
        let aad = Aad::from(<[u8; HEADER_BYTES]>::try_from(&*header).expect("split there"));
        // Decryption also fails if the record is too short to contain a tag.
        let nonce = self.next_nonce().ok_or(AlertDescription::InternalError)?;
        let inner =
            self.keys.cipher.open_in_place(nonce, aad, sealed).map_err(|_| AlertDescription::BadRecordMac)?;
        if inner.len() > CONTENT_BYTES_MAX + 1 {
            return Err(AlertDescription::RecordOverflow);
        }
        // The record contains only padding and no type (RFC 8446 §5.4).
        let end = inner.iter().rposition(|byte| *byte != 0).ok_or(AlertDescription::UnexpectedMessage)?;
        Ok((inner[end].into(), &inner[..end]))
    }
}

/// Returns the length of the record at the front of `input`, including its header; `None` if it is incomplete.
///
/// # Errors
/// The alert to send: no record of an established session has such a header (RFC 8446 §5.1, §5.2).
pub(super) fn whole(input: &[u8]) -> Result<Option<usize>, AlertDescription> {
    let Some(kind) = input.first() else { return Ok(None) };
    if ContentType::from(*kind) != ContentType::ApplicationData {
        return Err(AlertDescription::UnexpectedMessage);
    }
    let Some(length) = input.get(3..HEADER_BYTES) else { return Ok(None) };
    let length = usize::from(u16::from_be_bytes([length[0], length[1]]));
    if length > SEALED_BYTES_MAX {
        return Err(AlertDescription::RecordOverflow);
    }
    Ok(Some(HEADER_BYTES + length).filter(|whole| *whole <= input.len()))
}
