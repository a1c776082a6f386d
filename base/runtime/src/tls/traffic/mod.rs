//! The record layer of an established TLS 1.3 session (RFC 8446 §5). An idle session consists only of its secrets.
//!
//! ```text
//!   held      suite · two traffic secrets · two record numbers                       120 bytes, overwritten at the end
//!   a turn    secret ─ HKDF ─► key, IV ─► open or seal some records ─► dropped
//! ```
//!
//! rustls keeps its keys ready for use, which takes 560 bytes per direction. Here they are derived when records are
//! read or written. Only two handshake messages may follow the handshake: key updates, and on the client's side session
//! tickets, which are passed on. Everything else ends the session with the alert that the RFC specifies, because
//! TLS 1.3 has no renegotiation, and neither early data nor client certificates were negotiated.
//!
//! [`Tunnel`](super::Tunnel) provides the secrets after the handshake.

mod messages;
mod record;
#[cfg(test)]
mod refusals;
mod schedule;
#[cfg(test)]
mod vectors;

use rustls::ContentType;

use super::TlsError;
use crate::limits::TLS_RECORDS_PER_KEY;
pub use messages::Content;
use messages::{KEY_UPDATE, Reader};
use record::whole;
pub use record::{CONTENT_BYTES_MAX, Direction, Ready};
pub use schedule::Suite;

/// Length of a record's type, version and length fields.
const HEADER_BYTES: usize = 5;

/// Length of the authentication tag, the same for all three ciphers.
const TAG_BYTES: usize = 16;

/// Our side of the session.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Side {
    /// We opened the connection.
    Client,
    /// We accepted the connection.
    Server,
}

/// An established session.
pub struct Traffic {
    incoming: Direction,
    outgoing: Direction,
    suite: Suite,
    reader: Reader,
}

const _: () = assert!(size_of::<Traffic>() <= 120, "every idle TLS session holds one");

/// The result of [`Traffic::receive`].
#[derive(Debug)]
pub struct Opened {
    /// Number of input bytes that were processed.
    pub used: usize,
    /// `false` if the peer has ended the stream. An error means that the session is over.
    pub is_open: Result<bool, TlsError>,
}

impl Traffic {
    /// Creates a session from its state after the handshake.
    pub fn new(suite: Suite, side: Side, incoming: Direction, outgoing: Direction) -> Self {
        Self { incoming, outgoing, suite, reader: Reader::new(side) }
    }

    /// Decrypts the complete records of `input` in place and passes on their content. `partial` is the start of an
    /// incomplete handshake message, and is almost always empty.
    pub fn receive(
        &mut self,
        input: &mut [u8],
        partial: &mut Vec<u8>,
        mut on: impl FnMut(Content<'_>),
    ) -> Opened {
        let mut used = 0;
        let mut next = whole(input);
        // Derive the keys only if there is a complete record.
        let mut ready = matches!(next, Ok(Some(_))).then(|| self.incoming.ready(self.suite));
        while let (Ok(Some(len)), Some(ready), false) = (&next, &mut ready, self.reader.has_ended) {
            let record = &mut input[used..][..*len];
            used += record.len();
            if let Err(error) = self.reader.take(ready, record, partial, &mut on) {
                return Opened { used, is_open: Err(error) };
            }
            next = whole(&input[used..]);
        }
        if self.reader.has_ended {
            return Opened { used: input.len(), is_open: Ok(false) };
        }
        Opened { used, is_open: next.map(|_| true).map_err(TlsError::Refused) }
    }

    /// Makes the next record use a new key.
    #[cfg(test)]
    pub(super) fn renew(&mut self) {
        self.reader.owes_update = true;
    }

    /// Appends a record to `out`. A key update goes first if the peer has requested one or the key has reached its
    /// limit (RFC 8446 §5.5).
    pub fn seal(&mut self, kind: ContentType, content: &[u8], out: &mut Vec<u8>) {
        let is_worn = self.outgoing.sequence() >= TLS_RECORDS_PER_KEY;
        let mut ready = self.outgoing.ready(self.suite);
        if is_worn || self.reader.owes_update {
            ready.seal(ContentType::Handshake, &KEY_UPDATE, out);
            ready.update();
            self.reader.owes_update = false;
        }
        ready.seal(kind, content, out);
    }
}
