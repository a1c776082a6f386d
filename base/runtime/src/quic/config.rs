//! QUIC settings that limit the cost of a connection. The defaults of quinn-proto are made for file transfer (100 + 100
//! streams, windows of megabytes, 10 MiB per connection that has not been accepted).

use std::sync::Arc;
use std::time::Duration;

use quinn_proto::congestion::NewRenoConfig;
use quinn_proto::{EndpointConfig, IdleTimeout, NoneTokenStore, TransportConfig, VarInt};
use ring::{hkdf, hmac};

use super::group::{Ids, Place};
use super::session::{ClientTls, ServerTls, VERSION};
use crate::limits::{
    QUIC_CRYPTO_BUFFER_BYTES, QUIC_IDLE, QUIC_INCOMING_BYTES, QUIC_INCOMING_MAX, QUIC_WINDOW_BYTES,
    WEB_DATAGRAM_BYTES, WEB_UNSENT_DATAGRAM_BYTES,
};

/// How long a Retry token is valid. Clients answer immediately.
const RETRY_TOKEN_LIFETIME: Duration = Duration::from_secs(10);

/// Server configuration, shared by all its connections.
#[derive(Clone, Debug)]
pub struct QuicServerConfig {
    pub(super) quic: Arc<quinn_proto::ServerConfig>,
    reset_key: Option<Arc<hmac::Key>>,
}

impl QuicServerConfig {
    /// Creates a configuration from that of TLS, which should use [`super::provider`].
    ///
    /// # Errors
    /// The TLS configuration has no cipher suite for QUIC.
    pub fn new(tls: rustls::ServerConfig) -> Result<Self, rustls::Error> {
        let mut config = quinn_proto::ServerConfig::with_crypto(Arc::new(ServerTls::new(tls)?));
        let mut transport = transport();
        // For WebTransport. These are fixed before the ALPN is known, and HTTP/3 needs them at once (RFC 9114 §6.2).
        transport
            .max_concurrent_bidi_streams(VarInt::from_u32(2))
            .max_concurrent_uni_streams(VarInt::from_u32(3))
            .datagram_receive_buffer_size(Some(WEB_DATAGRAM_BYTES))
            .datagram_send_buffer_size(WEB_UNSENT_DATAGRAM_BYTES);
        config
            .transport_config(Arc::new(transport))
            // A connection is accepted or refused as soon as its first packet is read, so hardly anything is buffered.
            .max_incoming(QUIC_INCOMING_MAX)
            .incoming_buffer_size(QUIC_INCOMING_BYTES)
            .incoming_buffer_size_total(QUIC_INCOMING_BYTES * QUIC_INCOMING_MAX as u64)
            .retry_token_lifetime(RETRY_TOKEN_LIFETIME)
            .migration(true);
        Ok(Self { quic: Arc::new(config), reset_key: None })
    }

    /// Derives the key for stateless resets (RFC 9000 §10.3), which is random otherwise. After a crash, a server with the same
    /// key ends its former connections at their next packet, so that the clients need not wait for a heartbeat.
    ///
    /// Servers that share the `secret` must differ in `name`, or each would reveal the resets of the others (§21.11).
    #[must_use]
    pub fn with_reset_key(self, secret: &[u8], name: &str) -> Self {
        let secret = hkdf::Salt::new(hkdf::HKDF_SHA256, b"throng stateless resets").extract(secret);
        let info = [name.as_bytes()];
        let key = secret.expand(&info, hmac::HMAC_SHA256).expect("one hash long");
        Self { reset_key: Some(Arc::new(key.into())), ..self }
    }
}

/// Client configuration, shared by all its connections.
#[derive(Clone, Debug)]
pub struct QuicClientConfig(pub(super) quinn_proto::ClientConfig);

impl QuicClientConfig {
    /// Creates a configuration from that of TLS, which should use [`super::provider`].
    ///
    /// # Errors
    /// The TLS configuration has no cipher suite for QUIC.
    pub fn new(tls: rustls::ClientConfig) -> Result<Self, rustls::Error> {
        let mut config = quinn_proto::ClientConfig::new(Arc::new(ClientTls::new(tls)?));
        config.transport_config(Arc::new(transport())).token_store(Arc::new(NoneTokenStore)).version(VERSION);
        Ok(Self(config))
    }
}

pub(super) fn endpoint(place: Place, server: Option<&QuicServerConfig>) -> EndpointConfig {
    let mut config = EndpointConfig::default();
    if let Some(key) = server.and_then(|server| server.reset_key.clone()) {
        // The default of 50 resets a second is too few for a gateway's sessions. A reset is smaller than the packet that
        // causes it, so it neither amplifies nor loops (RFC 9000 §10.3.3).
        config.reset_key(key).min_reset_interval(Duration::ZERO);
    }
    config.cid_generator(move || Box::new(Ids::new(place)));
    config.supported_versions(vec![VERSION]);
    config
}

fn transport() -> TransportConfig {
    let mut transport = TransportConfig::default();
    let idle = IdleTimeout::try_from(QUIC_IDLE).expect("two minutes fit a varint");
    transport
        // A session is a single stream and does not use datagrams.
        .max_concurrent_bidi_streams(VarInt::from_u32(1))
        .max_concurrent_uni_streams(VarInt::from_u32(0))
        .datagram_receive_buffer_size(None)
        .stream_receive_window(VarInt::from_u32(QUIC_WINDOW_BYTES))
        .receive_window(VarInt::from_u32(QUIC_WINDOW_BYTES))
        .send_window(u64::from(QUIC_WINDOW_BYTES))
        .crypto_buffer_size(QUIC_CRYPTO_BUFFER_BYTES)
        // NewReno needs less state than Cubic, and a window of 64 KiB hardly ever reaches congestion avoidance.
        .congestion_controller_factory(Arc::new(NewRenoConfig::default()))
        // Probing costs memory and packets, and chat messages fit into the smallest packet.
        .mtu_discovery_config(None)
        // The client's heartbeats keep the path open, and the layer above checks them.
        .keep_alive_interval(None)
        .max_idle_timeout(Some(idle))
        .allow_spin(false);
    transport
}
