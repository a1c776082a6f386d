//! The content of an established session's records, and the reasons to end the session.

use rustls::{AlertDescription, ContentType, HandshakeType};

use super::Side;
use super::record::Ready;
use crate::limits::{TLS_AFTER_HANDSHAKE_BYTES_MAX, TLS_FRUITLESS_MAX};
use crate::tls::TlsError;

/// The alert level of `close_notify` and `user_canceled` (RFC 8446 §6).
const WARNING: u8 = 1;
/// The alert level of all other alerts.
const FATAL: u8 = 2;

/// A key update that does not request one in return (RFC 8446 §4.6.3).
pub(super) const KEY_UPDATE: [u8; 5] = [24, 0, 0, 1, 0];

/// A message from the peer for the layer above.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Content<'a> {
    /// Application data.
    Data(&'a [u8]),
    /// The body of a NewSessionTicket, on the client's side (RFC 8446 §4.6.1).
    Ticket(&'a [u8]),
}

impl<'a> Content<'a> {
    /// Returns the data; empty for a ticket.
    pub fn data(self) -> &'a [u8] {
        match self {
            Self::Data(data) => data,
            Self::Ticket(_) => &[],
        }
    }
}

/// The part of the peer's history that determines what it may send next.
pub(super) struct Reader {
    side: Side,
    /// Whether the peer has requested a key update, which we must send before our next record (RFC 8446 §4.6.3).
    /// Several requests need only one answer, so a peer that keeps asking without reading costs nothing.
    pub(super) owes_update: bool,
    /// Number of consecutive records without data.
    fruitless: u8,
    /// Whether the peer has ended the stream. Anything after that is ignored (RFC 8446 §6.1).
    pub(super) has_ended: bool,
}

impl Reader {
    pub(super) fn new(side: Side) -> Self {
        Self { side, owes_update: false, fruitless: 0, has_ended: false }
    }

    /// Decrypts a record and handles its content.
    pub(super) fn take(
        &mut self,
        ready: &mut Ready<'_>,
        record: &mut [u8],
        partial: &mut Vec<u8>,
        on: &mut impl FnMut(Content<'_>),
    ) -> Result<(), TlsError> {
        let (kind, content) = ready.open(record).map_err(TlsError::Refused)?;
        // A handshake message must be complete before any other record (RFC 8446 §5.1).
        if !partial.is_empty() && kind != ContentType::Handshake {
            return Err(TlsError::Refused(AlertDescription::UnexpectedMessage));
        }
        self.fruitless = match kind {
            ContentType::ApplicationData if !content.is_empty() => 0,
            _ if self.fruitless == TLS_FRUITLESS_MAX => {
                return Err(TlsError::Refused(AlertDescription::UnexpectedMessage));
            }
            _ => self.fruitless + 1,
        };
        match kind {
            ContentType::ApplicationData => on(Content::Data(content)),
            ContentType::Handshake => {
                self.handshake(ready, content, partial, on).map_err(TlsError::Refused)?;
            }
            ContentType::Alert => self.has_ended = !alert(content)?,
            // This includes an encrypted change_cipher_spec (RFC 8446 §5).
            _ => return Err(TlsError::Refused(AlertDescription::UnexpectedMessage)),
        }
        Ok(())
    }

    /// Handles handshake messages. A record may contain several, and a message may span several records
    /// (RFC 8446 §5.1).
    fn handshake(
        &mut self,
        ready: &mut Ready<'_>,
        content: &[u8],
        partial: &mut Vec<u8>,
        on: &mut impl FnMut(Content<'_>),
    ) -> Result<(), AlertDescription> {
        if content.is_empty() {
            return Err(AlertDescription::UnexpectedMessage); // RFC 8446 §5.4
        }
        partial.extend_from_slice(content);
        let mut rest = &partial[..];
        while let [kind, head @ ..] = rest {
            let kind = HandshakeType::from(*kind);
            if !self.expects(kind) {
                return Err(AlertDescription::UnexpectedMessage);
            }
            let [a, b, c, body @ ..] = head else { break };
            let len = u32::from_be_bytes([0, *a, *b, *c]) as usize;
            if len > TLS_AFTER_HANDSHAKE_BYTES_MAX || kind == HandshakeType::KeyUpdate && len != 1 {
                return Err(AlertDescription::DecodeError);
            }
            let Some((body, after)) = body.split_at_checked(len) else { break };
            if kind == HandshakeType::KeyUpdate {
                self.owes_update |= asks_for_one(body, after)?;
                ready.update();
            } else {
                on(Content::Ticket(body));
            }
            rest = after;
        }
        let taken = partial.len() - rest.len();
        partial.drain(..taken);
        Ok(())
    }

    /// Returns whether this message is allowed after the handshake. No client certificate was negotiated, so none may
    /// be requested (RFC 8446 §4.6.2).
    fn expects(&self, kind: HandshakeType) -> bool {
        kind == HandshakeType::KeyUpdate
            || kind == HandshakeType::NewSessionTicket && self.side == Side::Client
    }
}

/// Returns whether a key update requests one in return. `after` is what follows it under the old key and must be empty
/// (RFC 8446 §5.1).
fn asks_for_one(body: &[u8], after: &[u8]) -> Result<bool, AlertDescription> {
    match body {
        _ if !after.is_empty() => Err(AlertDescription::UnexpectedMessage),
        [0] => Ok(false),
        [1] => Ok(true),
        _ => Err(AlertDescription::IllegalParameter), // RFC 8446 §4.6.3
    }
}

/// Returns `false` if the peer has ended the stream, and an error for every other alert except `user_canceled`
/// (RFC 8446 §6.1).
fn alert(content: &[u8]) -> Result<bool, TlsError> {
    let [level @ (WARNING | FATAL), what] = *content else {
        let [_, _] = content else { return Err(TlsError::Refused(AlertDescription::DecodeError)) };
        return Err(TlsError::Refused(AlertDescription::IllegalParameter));
    };
    match AlertDescription::from(what) {
        AlertDescription::CloseNotify => Ok(false),
        AlertDescription::UserCanceled if level == WARNING => Ok(true), // `close_notify` follows
        other => Err(TlsError::Rustls(rustls::Error::AlertReceived(other))),
    }
}
