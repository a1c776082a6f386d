//! One TLS session on rustls's unbuffered API. It converts between ciphertext and plaintext without I/O.

use std::fmt;
use std::sync::Arc;

use bytes::BytesMut;
use rustls::client::{ClientConnectionData, UnbufferedClientConnection};
use rustls::pki_types::ServerName;
use rustls::server::{ServerConnectionData, UnbufferedServerConnection};
use rustls::unbuffered::{ConnectionState, EncodeError, EncryptError, UnbufferedStatus};
use rustls::{AlertDescription, ClientConfig, ServerConfig};

use super::PeerName;
use crate::limits::TLS_TAIL_BYTES_MAX;

/// The reason why a session ended.
#[derive(Debug, thiserror::Error)]
pub enum TlsError {
    /// Either side violated the protocol or refused a certificate.
    #[error("{}", reason(.0))]
    Rustls(rustls::Error),
    /// A record or handshake message exceeds [`TLS_TAIL_BYTES_MAX`].
    #[error("a TLS message is too large")]
    TooLarge,
    /// The session can no longer encrypt, or cannot yet.
    #[error("the TLS session cannot send")]
    Exhausted,
    /// The peer does not use TLS.
    #[error("the other side does not speak TLS; give it a certificate (peer_cert, peer_key, peer_ca)")]
    Plaintext,
    /// The peer violated the protocol after the handshake. This is the alert to send.
    #[error("the other side violated the TLS protocol: {0:?}")]
    Refused(AlertDescription),
}

/// Describes an error for the operator who has to fix it.
pub(super) fn reason(error: &rustls::Error) -> String {
    use rustls::{AlertDescription as Alert, CertificateError, Error};
    match error {
        Error::AlertReceived(
            alert @ (Alert::BadCertificate
            | Alert::UnsupportedCertificate
            | Alert::CertificateExpired
            | Alert::CertificateUnknown
            | Alert::CertificateRequired
            | Alert::UnknownCA
            | Alert::DecryptError
            | Alert::AccessDenied),
        ) => format!("the other side refused our certificate: {alert:?}"),
        // Only our own verifiers return this error.
        Error::InvalidCertificate(CertificateError::Other(error)) => error.0.to_string(),
        // `BadSignature` occurs if two authorities have the same name.
        Error::InvalidCertificate(
            error @ (CertificateError::UnknownIssuer | CertificateError::BadSignature),
        ) => {
            format!("the certificate is not signed by our authority ({error:?})")
        }
        error => error.to_string(),
    }
}

pub(super) enum Side {
    Dialled(UnbufferedClientConnection),
    Accepted(UnbufferedServerConnection),
}

/// A TLS session of a link.
pub struct Session {
    side: Side,
    /// Received bytes that have not been processed: at most an incomplete record or handshake message.
    received: Vec<u8>,
    /// Ciphertext to send, accessed with [`Session::sealed`] and [`Session::advance`].
    sealed: Vec<u8>,
    sent: usize,
    heard: bool,
    /// Set after a failure. rustls must not be called again.
    failed: bool,
}

/// The reason for running rustls.
enum Task<'a> {
    /// Process what was received.
    Open(&'a mut BytesMut),
    /// Encrypt these bytes.
    Seal(&'a [u8]),
}

impl Session {
    pub(super) fn dial(config: Arc<ClientConfig>, name: ServerName<'static>) -> Result<Self, rustls::Error> {
        let mut session = Self::new(Side::Dialled(UnbufferedClientConnection::new(config, name)?));
        // Creates the first flight. Nothing has been received yet, so this cannot fail.
        let _ = session.drive(Task::Open(&mut BytesMut::new()));
        Ok(session)
    }

    pub(super) fn accept(config: Arc<ServerConfig>) -> Result<Self, rustls::Error> {
        Ok(Self::new(Side::Accepted(UnbufferedServerConnection::new(config)?)))
    }

    fn new(side: Side) -> Self {
        Self { side, received: Vec::new(), sealed: Vec::new(), sent: 0, heard: false, failed: false }
    }

    /// Returns whether the handshake is done and data may be sent.
    pub fn is_established(&self) -> bool {
        match &self.side {
            Side::Dialled(connection) => !connection.is_handshaking(),
            Side::Accepted(connection) => !connection.is_handshaking(),
        }
    }

    /// Returns the name in the peer's certificate, once the handshake is done.
    pub fn peer_name(&self) -> Option<PeerName> {
        let certificates = match &self.side {
            Side::Dialled(connection) => connection.peer_certificates(),
            Side::Accepted(connection) => connection.peer_certificates(),
        };
        let own = certificates.filter(|_| self.is_established())?.first()?;
        PeerName::of_certificate(own).ok() // the verifiers have already checked the name
    }

    /// Returns the application protocol that an accepted session has chosen.
    pub(super) fn accepted_protocol(&self) -> Option<&[u8]> {
        match &self.side {
            Side::Dialled(_) => None,
            Side::Accepted(connection) => connection.alpn_protocol(),
        }
    }

    /// Takes the ciphertext to send.
    pub(super) fn take_sealed(&mut self) -> Vec<u8> {
        assert_eq!(self.sent, 0, "taken whole or sent from here, not both");
        std::mem::take(&mut self.sealed)
    }

    /// Returns rustls's connection after the handshake; `None` if there is unprocessed input.
    pub(super) fn into_side(self) -> Option<Side> {
        self.received.is_empty().then_some(self.side)
    }

    /// Returns the buffer for ciphertext. Append to it, then call [`Session::open`].
    pub(crate) fn received(&mut self) -> &mut Vec<u8> {
        &mut self.received
    }

    /// Decrypts what was received and appends it to `plaintext`. Returns `false` if the peer has ended the stream. This
    /// may produce ciphertext to send, also after a failure: the alert for the peer.
    ///
    /// # Errors
    /// [`TlsError`]. Send the rest of [`Session::sealed`] and drop the link.
    pub(crate) fn open(&mut self, plaintext: &mut BytesMut) -> Result<bool, TlsError> {
        if !self.heard && !self.received.is_empty() {
            self.heard = true;
            // The first record is a handshake message or an alert (RFC 8446 §5.1). Anything else is not TLS.
            if !matches!(self.received[0], 0x15 | 0x16) {
                return Err(TlsError::Plaintext);
            }
        }
        let is_open = self.drive(Task::Open(plaintext))?;
        if self.received.len() > TLS_TAIL_BYTES_MAX { Err(TlsError::TooLarge) } else { Ok(is_open) }
    }

    /// Encrypts data for the peer. Call it only if the session is established and [`Session::sealed`] is empty.
    ///
    /// # Errors
    /// [`TlsError`].
    pub(crate) fn seal(&mut self, plaintext: &[u8]) -> Result<(), TlsError> {
        assert!(self.sealed.is_empty(), "sealed one after the other, so that what waits is bounded");
        self.drive(Task::Seal(plaintext)).map(drop)
    }

    /// Returns the ciphertext waiting for the socket.
    pub(crate) fn sealed(&self) -> &[u8] {
        &self.sealed[self.sent..]
    }

    /// Removes the first `written` bytes of it, which have been sent.
    pub(crate) fn advance(&mut self, written: usize) {
        self.sent += written;
        assert!(self.sent <= self.sealed.len(), "the count never exceeds the length");
        if self.sent == self.sealed.len() {
            self.sent = 0;
            self.sealed.clear();
        }
    }

    /// Frees the buffers of an idle session.
    pub(crate) fn release(&mut self) {
        if self.sealed.is_empty() {
            self.sealed = Vec::new();
        }
        if self.received.is_empty() {
            self.received = Vec::new();
        }
    }

    fn drive(&mut self, task: Task<'_>) -> Result<bool, TlsError> {
        if self.failed {
            return Err(TlsError::Exhausted);
        }
        let mut received = std::mem::take(&mut self.received);
        let (used, outcome) = match &mut self.side {
            Side::Dialled(connection) => drive(connection, &mut received, task, &mut self.sealed),
            Side::Accepted(connection) => drive(connection, &mut received, task, &mut self.sealed),
        };
        received.drain(..used);
        self.received = received;
        self.failed = outcome.is_err();
        outcome
    }
}

impl fmt::Debug for Session {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Session").field("is_established", &self.is_established()).finish_non_exhaustive()
    }
}

/// The method that both of rustls's connection types have, but not in a common trait.
trait Records {
    type Data;
    fn process<'c, 'i>(&'c mut self, input: &'i mut [u8]) -> UnbufferedStatus<'c, 'i, Self::Data>;
}

impl Records for UnbufferedClientConnection {
    type Data = ClientConnectionData;
    fn process<'c, 'i>(&'c mut self, input: &'i mut [u8]) -> UnbufferedStatus<'c, 'i, Self::Data> {
        self.process_tls_records(input)
    }
}

impl Records for UnbufferedServerConnection {
    type Data = ServerConnectionData;
    fn process<'c, 'i>(&'c mut self, input: &'i mut [u8]) -> UnbufferedStatus<'c, 'i, Self::Data> {
        self.process_tls_records(input)
    }
}

/// Runs rustls until it needs more input or the task is done. Returns the number of bytes of `input` that were used.
fn drive<R: Records>(
    records: &mut R,
    input: &mut [u8],
    mut task: Task<'_>,
    sealed: &mut Vec<u8>,
) -> (usize, Result<bool, TlsError>) {
    let mut used = 0;
    let mut is_open = true;
    loop {
        let UnbufferedStatus { mut discard, state } = records.process(&mut input[used..]);
        let done = match (state, &mut task) {
            (Ok(ConnectionState::ReadTraffic(mut traffic)), Task::Open(plaintext)) => {
                while let Some(Ok(record)) = traffic.next_record() {
                    discard += record.discard;
                    plaintext.extend_from_slice(record.payload);
                }
                None
            }
            (Ok(ConnectionState::EncodeTlsData(mut data)), _) => {
                append(sealed, |out| data.encode(out)).err().map(Err)
            }
            (Ok(ConnectionState::TransmitTlsData(data)), _) => {
                data.done(); // it is in `sealed`, which is sent in order
                None
            }
            (Ok(ConnectionState::WriteTraffic(mut traffic)), Task::Seal(plaintext)) => {
                Some(append(sealed, |out| traffic.encrypt(plaintext, out)).map(|()| is_open))
            }
            (Ok(ConnectionState::PeerClosed), _) => {
                is_open = false;
                None
            }
            (Ok(ConnectionState::Closed), _) => Some(Ok(false)),
            (Ok(ConnectionState::WriteTraffic(_) | ConnectionState::BlockedHandshake), Task::Open(_)) => {
                Some(Ok(is_open))
            }
            // The session is not established, or there is data that `open` should have taken. Early data is never
            // accepted.
            (Ok(_), _) => Some(Err(TlsError::Exhausted)),
            (Err(error), _) => {
                alert(records, &mut input[used + discard..], sealed);
                Some(Err(TlsError::Rustls(error)))
            }
        };
        used += discard;
        if let Some(outcome) = done {
            return (used, outcome);
        }
    }
}

/// Appends the alert for the peer after a failure, if there is one. This makes a single call: rustls returns pending
/// output before it reads the input, and a second call would process the invalid input again.
fn alert<R: Records>(records: &mut R, rest: &mut [u8], sealed: &mut Vec<u8>) {
    if let Ok(ConnectionState::EncodeTlsData(mut data)) = records.process(rest).state {
        let _ = append(sealed, |out| data.encode(out)); // if this fails, the peer only sees the end of the stream
    }
}

/// Errors that report how much space is needed.
trait NeedsRoom {
    fn required(&self) -> Option<usize>;
}

impl NeedsRoom for EncodeError {
    fn required(&self) -> Option<usize> {
        match self {
            Self::InsufficientSize(size) => Some(size.required_size),
            Self::AlreadyEncoded => None,
        }
    }
}

impl NeedsRoom for EncryptError {
    fn required(&self) -> Option<usize> {
        match self {
            Self::InsufficientSize(size) => Some(size.required_size),
            Self::EncryptExhausted => None,
        }
    }
}

/// Lets `write` append to `out`, with as much space as it asks for.
fn append<E: NeedsRoom>(
    out: &mut Vec<u8>,
    mut write: impl FnMut(&mut [u8]) -> Result<usize, E>,
) -> Result<(), TlsError> {
    let start = out.len();
    let mut room = 0;
    for _ in 0..2 {
        out.resize(start + room, 0);
        match write(&mut out[start..]) {
            Ok(written) => {
                out.truncate(start + written);
                return Ok(());
            }
            Err(error) => {
                out.truncate(start);
                room = error.required().ok_or(TlsError::Exhausted)?;
            }
        }
    }
    Err(TlsError::Exhausted)
}
