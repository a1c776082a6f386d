//! A handshake by rustls, from which only the secrets are kept.
//!
//! rustls gets one record at a time, so when the handshake is done it has not seen anything that follows. [`Traffic`]
//! therefore knows the record numbers to continue with: 0 for the peer's records, and the number of session tickets for
//! a server's own.

use std::fmt;
use std::sync::{Arc, Mutex, PoisonError};

use bytes::BytesMut;
use rustls::client::ClientConnectionData;
use rustls::kernel::KernelConnection;
use rustls::pki_types::ServerName;
use rustls::{
    CipherSuite, ClientConfig, ConnectionTrafficSecrets, Error, ExtractedSecrets, KeyLog, ServerConfig,
};
use zeroize::Zeroizing;

use crate::limits::TLS_CLIENT_HANDSHAKE_BYTES_MAX;
use crate::tls::session::Side as Rustls;
use crate::tls::traffic::{Direction, Side, Suite, Traffic};
use crate::tls::{Session, TlsError};

/// Length above which rustls refuses a record by its header.
const RECORD_BYTES_MAX: usize = (1 << 14) + 2048;

/// Length of a record's type, version and length fields.
const HEADER_BYTES: usize = 5;

/// A handshake in progress.
pub(super) struct Handshake {
    session: Session,
    secrets: Arc<Secrets>,
    /// Number of bytes that the peer may still send before the handshake is done.
    room: usize,
}

impl Handshake {
    // rustls passes secrets to the key log of its configuration. Every handshake therefore gets its own copy of the
    // configuration (a few pointers to shared data) with its own log, so that secrets cannot end up in the wrong
    // session.

    pub(super) fn accept(config: &ServerConfig) -> Result<Self, Error> {
        let mut config = config.clone();
        let secrets = Arc::new(Secrets::default());
        config.key_log = Arc::clone(&secrets) as _;
        config.enable_secret_extraction = true;
        Ok(Self {
            session: Session::accept(Arc::new(config))?,
            secrets,
            room: TLS_CLIENT_HANDSHAKE_BYTES_MAX,
        })
    }

    pub(super) fn dial(config: &ClientConfig, name: ServerName<'static>) -> Result<Self, Error> {
        let mut config = config.clone();
        let secrets = Arc::new(Secrets::default());
        config.key_log = Arc::clone(&secrets) as _;
        config.enable_secret_extraction = true;
        // A server may send a long certificate chain, for which rustls has its own limit.
        Ok(Self { session: Session::dial(Arc::new(config), name)?, secrets, room: usize::MAX })
    }

    /// Takes the ciphertext to send, also after a failure.
    pub(super) fn take_sealed(&mut self) -> Vec<u8> {
        self.session.take_sealed()
    }

    /// Processes records until the handshake is done or more input is needed. Returns the number of bytes used.
    pub(super) fn receive(&mut self, input: &[u8]) -> (usize, Result<(), TlsError>) {
        let mut used = 0;
        while !self.session.is_established() {
            let record = match front(&input[used..], self.room) {
                Ok(Some(record)) => record,
                Ok(None) => break,
                Err(error) => return (used, Err(error)),
            };
            used += record.len();
            self.room -= record.len();
            self.session.received().extend_from_slice(record);
            match self.session.open(&mut BytesMut::new()) {
                Ok(true) => {}
                Ok(false) => return (used, Err(TlsError::Exhausted)),
                Err(error) => return (used, Err(error)),
            }
        }
        (used, Ok(()))
    }

    pub(super) fn is_done(&self) -> bool {
        self.session.is_established()
    }

    pub(super) fn is_acme_validation(&self) -> bool {
        self.session.accepted_protocol() == Some(super::ALPN_ACME)
    }

    /// Extracts the secrets and drops everything else, except what a client needs until its first ticket has arrived.
    pub(super) fn finish(self) -> Result<(Traffic, Option<Resumption>), TlsError> {
        let client = Secrets::take(&self.secrets.client);
        let server = Secrets::take(&self.secrets.server);
        let Extracted { side, suite, secrets, resumption } =
            extract(self.session.into_side().ok_or_else(lost)?)?;
        let suite = suite.and_then(Suite::of).ok_or_else(lost)?;
        let (incoming, outgoing) = match side {
            Side::Client => (server, client),
            Side::Server => (client, server),
        };
        let go_on = |secret: &[u8], (sequence, keys): (u64, ConnectionTrafficSecrets)| {
            let direction = Direction::new(suite, secret, sequence)?;
            // Check that the logged secret is the one rustls used: the IV is derived from it in the same way as the
            // key.
            (iv(&keys)? == direction.iv(suite)).then_some(direction)
        };
        let incoming = go_on(&incoming, secrets.rx).ok_or_else(lost)?;
        let outgoing = go_on(&outgoing, secrets.tx).ok_or_else(lost)?;
        Ok((Traffic::new(suite, side, incoming, outgoing), resumption))
    }
}

/// Returns the error for inconsistent data from rustls. It does not occur with the version in use.
fn lost() -> TlsError {
    TlsError::Rustls(Error::General("the secrets are not those of the session".to_owned()))
}

/// A client's secret for its tickets, and its configuration's store for them.
pub(super) struct Resumption(KernelConnection<ClientConnectionData>);

impl Resumption {
    /// Stores a ticket for a later session. Tickets that rustls cannot read are ignored.
    pub(super) fn keep(mut self, ticket: &[u8]) {
        let _ = self.0.handle_new_session_ticket(ticket);
    }
}

struct Extracted {
    side: Side,
    suite: Option<CipherSuite>,
    secrets: ExtractedSecrets,
    resumption: Option<Resumption>,
}

fn extract(rustls: Rustls) -> Result<Extracted, TlsError> {
    // The rest of rustls's state takes 224 bytes or more and only serves to derive later keys, which we do ourselves.
    match rustls {
        Rustls::Dialled(connection) => {
            let suite = connection.negotiated_cipher_suite().map(|suite| suite.suite());
            let (secrets, rest) = connection.dangerous_into_kernel_connection().map_err(TlsError::Rustls)?;
            Ok(Extracted { side: Side::Client, suite, secrets, resumption: Some(Resumption(rest)) })
        }
        Rustls::Accepted(connection) => {
            let suite = connection.negotiated_cipher_suite().map(|suite| suite.suite());
            let (secrets, _) = connection.dangerous_into_kernel_connection().map_err(TlsError::Rustls)?;
            Ok(Extracted { side: Side::Server, suite, secrets, resumption: None })
        }
    }
}

fn iv(keys: &ConnectionTrafficSecrets) -> Option<&[u8]> {
    match keys {
        ConnectionTrafficSecrets::Aes128Gcm { iv, .. }
        | ConnectionTrafficSecrets::Aes256Gcm { iv, .. }
        | ConnectionTrafficSecrets::Chacha20Poly1305 { iv, .. } => Some(iv.as_ref()),
        _ => None,
    }
}

/// Returns the record at the front of `input`; `None` if it is incomplete. If the header is invalid, returns the
/// available bytes, so that rustls refuses them. The result is never empty.
///
/// # Errors
/// The record is longer than `room`, or there is no room for a header.
pub(super) fn front(input: &[u8], room: usize) -> Result<Option<&[u8]>, TlsError> {
    let [kind, major, _, high, low, ..] = *input else {
        let may_begin = input.is_empty() || room >= HEADER_BYTES;
        return if may_begin { Ok(None) } else { Err(TlsError::TooLarge) };
    };
    let length = usize::from(u16::from_be_bytes([high, low]));
    let is_refused = !(20..=23).contains(&kind) || major != 3 || length >= RECORD_BYTES_MAX;
    let needed = if is_refused { HEADER_BYTES } else { HEADER_BYTES + length };
    if needed > room {
        return Err(TlsError::TooLarge);
    }
    Ok(input.get(..if is_refused { input.len().min(room) } else { needed }))
}

/// The first traffic secrets of one session, received from rustls.
#[derive(Default)]
struct Secrets {
    client: Mutex<Zeroizing<Vec<u8>>>,
    server: Mutex<Zeroizing<Vec<u8>>>,
}

impl Secrets {
    fn of(&self, label: &str) -> Option<&Mutex<Zeroizing<Vec<u8>>>> {
        match label {
            "CLIENT_TRAFFIC_SECRET_0" => Some(&self.client),
            "SERVER_TRAFFIC_SECRET_0" => Some(&self.server),
            _ => None,
        }
    }

    fn take(secret: &Mutex<Zeroizing<Vec<u8>>>) -> Zeroizing<Vec<u8>> {
        std::mem::take(&mut secret.lock().unwrap_or_else(PoisonError::into_inner))
    }
}

impl KeyLog for Secrets {
    fn will_log(&self, label: &str) -> bool {
        self.of(label).is_some()
    }

    fn log(&self, label: &str, _client_random: &[u8], secret: &[u8]) {
        if let Some(place) = self.of(label) {
            **place.lock().unwrap_or_else(PoisonError::into_inner) = secret.to_vec();
        }
    }
}

impl fmt::Debug for Secrets {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Secrets")
    }
}
