//! The TLS session of a QUIC connection, which is dropped as soon as possible.
//!
//! ```text
//!   ClientHello ─► handshake keys ─► 1-RTT keys ─► Finished ─► tickets written ─► rustls' connection dropped
//!                                                                                 secrets for key updates kept
//! ```
//!
//! quinn-proto keeps the TLS session for the life of the connection, but after the handshake it only needs it for key
//! updates (RFC 9001 §6). The rest of rustls' state would take several kilobytes for nothing.

use std::any::Any;
use std::io::Cursor;
use std::sync::Arc;

use quinn_proto::crypto::{
    ClientConfig, ExportKeyingMaterialError, HeaderKey, KeyPair, Keys, PacketKey, ServerConfig, Session,
    UnsupportedVersion,
};
use quinn_proto::transport_parameters::TransportParameters;
use quinn_proto::{ConnectError, ConnectionId, Side, TransportError, TransportErrorCode};
use ring::aead;
use rustls::crypto::CryptoProvider;
use rustls::pki_types::ServerName;
use rustls::quic::{ClientConnection, Connection, KeyChange, Secrets, ServerConnection, Space, Version};
use rustls::{AlertDescription, CipherSuite, Tls13CipherSuite};

use super::parameters::{encode, with_fewer_ids};

/// QUIC version 1 (RFC 9000 §15), the only version supported.
pub(super) const VERSION: u32 = 1;

/// The TLS session of one connection.
struct TlsSession {
    side: Side,
    /// Whether the ALPN of HTTP/3 has been agreed.
    is_http3: bool,
    /// The packets in which the peer continues its handshake. quinn-proto refuses new bytes in earlier ones.
    space: Space,
    initial: InitialSuite,
    /// `None` once the handshake is done and all of its output has been written.
    tls: Option<Box<Connection>>,
    /// Available from the 1-RTT keys on.
    secrets: Option<Secrets>,
    /// The server's transport parameters, encoded. quinn-proto asks for them after the last flight.
    server_parameters: Option<Box<[u8]>>,
}

impl TlsSession {
    fn new(side: Side, initial: InitialSuite, tls: Connection) -> Box<Self> {
        let tls = Some(Box::new(tls));
        Box::new(Self {
            side,
            is_http3: false,
            space: Space::Initial,
            initial,
            tls,
            secrets: None,
            server_parameters: None,
        })
    }

    /// Drops rustls' connection.
    fn finish(&mut self) {
        let Some(tls) = self.tls.take() else { return };
        if self.side == Side::Client {
            self.server_parameters = tls.quic_transport_parameters().map(Into::into);
        }
    }
}

impl Session for TlsSession {
    fn initial_keys(&self, id: &ConnectionId, side: Side) -> Keys {
        initial_keys(self.initial, id, side)
    }

    fn handshake_data(&self) -> Option<Box<dyn Any>> {
        self.is_http3.then(|| Box::new(()) as _)
    }

    fn peer_identity(&self) -> Option<Box<dyn Any>> {
        None
    }

    fn early_crypto(&self) -> Option<(Box<dyn HeaderKey>, Box<dyn PacketKey>)> {
        None // SPEC W-QUIC-5: no 0-RTT
    }

    fn early_data_accepted(&self) -> Option<bool> {
        Some(false)
    }

    fn is_handshaking(&self) -> bool {
        self.tls.as_ref().is_some_and(|tls| tls.is_handshaking())
    }

    /// Returns true once, and only for HTTP/3. quinn-proto then reports `HandshakeDataReady`.
    fn read_handshake(&mut self, bytes: &[u8]) -> Result<bool, TransportError> {
        match (&mut self.tls, self.side) {
            (Some(tls), _) => match tls.read_hs_in_space(bytes, self.space) {
                Ok(()) => {
                    if !tls.is_handshaking() {
                        self.space = Space::ApplicationData;
                    }
                    let is_news = !self.is_http3 && tls.alpn_protocol() == Some(throng_wire::http3::ALPN);
                    self.is_http3 |= is_news;
                    Ok(is_news)
                }
                Err(error) => Err(failure(tls.alert(), error.to_string())),
            },
            // Ignore tickets, since sessions are not resumed.
            (None, Side::Client) => Ok(false),
            // A client without a certificate must not send handshake messages after Finished (RFC 8446 §4.6,
            // RFC 9001 §6).
            (None, Side::Server) => {
                Err(failure(Some(AlertDescription::UnexpectedMessage), "the handshake is over".to_owned()))
            }
        }
    }

    fn transport_parameters(&self) -> Result<Option<TransportParameters>, TransportError> {
        let kept = self.server_parameters.as_deref();
        let bytes = kept.or_else(|| self.tls.as_ref().and_then(|tls| tls.quic_transport_parameters()));
        let read = |bytes| TransportParameters::read(self.side, &mut Cursor::new(with_fewer_ids(bytes)));
        Ok(bytes.map(read).transpose()?)
    }

    fn write_handshake(&mut self, out: &mut Vec<u8>) -> Option<Keys> {
        let tls = self.tls.as_mut()?;
        let keys = match tls.write_hs(out) {
            Some(KeyChange::Handshake { keys }) => {
                self.space = Space::Handshake;
                keys
            }
            Some(KeyChange::OneRtt { keys, next }) => {
                self.secrets = Some(next);
                keys
            }
            None => {
                // quinn-proto calls this until there is no more output, so the tickets have been written too.
                if out.is_empty() && self.secrets.is_some() && !tls.is_handshaking() {
                    self.finish();
                }
                return None;
            }
        };
        Some(boxed(keys))
    }

    fn next_1rtt_keys(&mut self) -> Option<KeyPair<Box<dyn PacketKey>>> {
        let keys = self.secrets.as_mut()?.next_packet_keys();
        Some(KeyPair { local: Box::new(keys.local), remote: Box::new(keys.remote) })
    }

    fn is_valid_retry(&self, id: &ConnectionId, header: &[u8], payload: &[u8]) -> bool {
        let Some((token, tag)) = payload.split_last_chunk::<RETRY_TAG_BYTES>() else { return false };
        retry_tag(id, &[header, token].concat()) == *tag
    }

    fn export_keying_material(
        &self,
        _output: &mut [u8],
        _label: &[u8],
        _context: &[u8],
    ) -> Result<(), ExportKeyingMaterialError> {
        Err(ExportKeyingMaterialError) // not supported, because the master secret is not kept
    }
}

/// Returns the error that reports a failed handshake to the peer (RFC 9001 §4.8).
fn failure(alert: Option<AlertDescription>, reason: String) -> TransportError {
    let violation = TransportErrorCode::PROTOCOL_VIOLATION;
    let code = alert.map_or(violation, |alert| TransportErrorCode::crypto(alert.into()));
    TransportError { code, frame: None, reason }
}

fn boxed(keys: rustls::quic::Keys) -> Keys {
    Keys {
        header: KeyPair { local: Box::new(keys.local.header), remote: Box::new(keys.remote.header) },
        packet: KeyPair { local: Box::new(keys.local.packet), remote: Box::new(keys.remote.packet) },
    }
}

/// Returns the keys of the Initial packets, which are not secret (RFC 9001 §5.2).
fn initial_keys(suite: InitialSuite, id: &ConnectionId, side: Side) -> Keys {
    let side = match side {
        Side::Client => rustls::Side::Client,
        Side::Server => rustls::Side::Server,
    };
    let suite = suite.quic_suite().expect("initial_suite() checked it");
    boxed(suite.keys(id, side, Version::V1))
}

const RETRY_TAG_BYTES: usize = 16;

/// Returns the integrity tag of a Retry packet. Its key is public: the tag only proves that the sender has seen the
/// client's Initial (RFC 9001 §5.8).
fn retry_tag(original: &ConnectionId, packet: &[u8]) -> [u8; RETRY_TAG_BYTES] {
    const KEY: [u8; 16] = 0xbe0c690b9f66575a1d766b54e368c84e_u128.to_be_bytes();
    const NONCE: [u8; 12] = *b"\x46\x15\x99\xd3\x5d\x63\x2b\xf2\x23\x98\x25\xbb";
    let key = aead::UnboundKey::new(&aead::AES_128_GCM, &KEY).expect("16 bytes are a key of AES-128");
    let pseudo_packet = [&[original.len() as u8], &**original, packet].concat();
    let tag = aead::LessSafeKey::new(key)
        .seal_in_place_separate_tag(
            aead::Nonce::assume_unique_for_key(NONCE),
            aead::Aad::from(pseudo_packet),
            &mut [],
        )
        .expect("an empty text can be sealed");
    let mut bytes = [0; RETRY_TAG_BYTES];
    bytes.copy_from_slice(tag.as_ref());
    bytes
}

/// The cipher suite of Initial packets, regardless of what is negotiated later (RFC 9001 §5.2).
type InitialSuite = &'static Tls13CipherSuite;

fn initial_suite(provider: &CryptoProvider) -> Result<InitialSuite, rustls::Error> {
    let mut suites = provider.cipher_suites.iter().filter_map(|suite| suite.tls13());
    let suite = suites.find(|suite| suite.common.suite == CipherSuite::TLS13_AES_128_GCM_SHA256);
    suite.filter(|suite| suite.quic_suite().is_some()).ok_or_else(|| {
        rustls::Error::General(
            "the TLS provider lacks AES-128-GCM, which QUIC requires for the first packets".to_owned(),
        )
    })
}

/// TLS for a server's connections.
pub(super) struct ServerTls {
    config: Arc<rustls::ServerConfig>,
    initial: InitialSuite,
}

impl ServerTls {
    /// # Errors
    /// The configuration does not support QUIC.
    pub(super) fn new(mut config: rustls::ServerConfig) -> Result<Self, rustls::Error> {
        // Browsers prefer AES-128-GCM, whose keys take 3 KB more for each connection.
        config.ignore_client_order = true;
        let initial = initial_suite(config.crypto_provider())?;
        Ok(Self { config: Arc::new(config), initial })
    }
}

impl ServerConfig for ServerTls {
    fn initial_keys(&self, version: u32, id: &ConnectionId) -> Result<Keys, UnsupportedVersion> {
        if version != VERSION {
            return Err(UnsupportedVersion);
        }
        Ok(initial_keys(self.initial, id, Side::Server))
    }

    fn retry_tag(&self, _version: u32, original: &ConnectionId, packet: &[u8]) -> [u8; RETRY_TAG_BYTES] {
        retry_tag(original, packet)
    }

    fn start_session(self: Arc<Self>, _version: u32, parameters: &TransportParameters) -> Box<dyn Session> {
        let tls = ServerConnection::new(self.config.clone(), Version::V1, encode(parameters))
            .expect("ServerTls::new found a suite for QUIC, and TLS 1.3 is the only version");
        TlsSession::new(Side::Server, self.initial, Connection::Server(tls))
    }
}

/// TLS for a client's connections.
pub(super) struct ClientTls {
    config: Arc<rustls::ClientConfig>,
    initial: InitialSuite,
}

impl ClientTls {
    /// # Errors
    /// The configuration does not support QUIC.
    pub(super) fn new(config: rustls::ClientConfig) -> Result<Self, rustls::Error> {
        let initial = initial_suite(config.crypto_provider())?;
        Ok(Self { config: Arc::new(config), initial })
    }
}

impl ClientConfig for ClientTls {
    fn start_session(
        self: Arc<Self>,
        _version: u32,
        server_name: &str,
        parameters: &TransportParameters,
    ) -> Result<Box<dyn Session>, ConnectError> {
        let bad_name = || ConnectError::InvalidServerName(server_name.to_owned());
        let name = ServerName::try_from(server_name).map_err(|_| bad_name())?.to_owned();
        let tls = ClientConnection::new(self.config.clone(), Version::V1, name, encode(parameters))
            .map_err(|_| bad_name())?;
        Ok(TlsSession::new(Side::Client, self.initial, Connection::Client(tls)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// RFC 9001, appendix A.4.
    #[test]
    fn a_retry_has_the_integrity_tag_of_the_standard() {
        let original = ConnectionId::new(&0x8394_c8f0_3e51_5708_u64.to_be_bytes());
        let packet = b"\xff\x00\x00\x00\x01\x00\x08\xf0\x67\xa5\x50\x2a\x42\x62\xb5token";
        let tag = 0x04a2_65ba_2eff_4d82_9058_fb3f_0f24_96ba_u128.to_be_bytes();
        assert_eq!(retry_tag(&original, packet), tag);
    }
}
