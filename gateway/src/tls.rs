//! TLS configuration for TCP and QUIC: TLS 1.3 only, one provider (ring), no early data, no client certificates.

mod domain;
mod served;
mod tickets;

use std::path::Path;
use std::sync::Arc;

use rustls::crypto::CryptoProvider;
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::server::{NoServerSessionStorage, ResolvesServerCert};
use rustls::sign::{CertifiedKey, SingleCertAndKey};
use rustls::{CipherSuite, ServerConfig, version};
use throng_runtime::quic::{self, QuicServerConfig};
use throng_runtime::tls::CertificateLife;
use throng_runtime::tls::pem::{self, PemError};

pub use domain::Domain;
pub use served::{CurrentCertificates, ServedCertificate};
pub use tickets::TicketSecret;

/// ALPN for frames on a QUIC stream.
pub const ALPN_QUIC: &[u8] = b"throng/1";

/// ALPN offered over TCP, where WebSocket starts as HTTP/1.1.
pub const ALPN_TCP: &[u8] = b"http/1.1";

/// A certificate chain and its private key.
#[derive(Debug)]
pub struct Certificate {
    chain: Vec<CertificateDer<'static>>,
    key: PrivateKeyDer<'static>,
}

/// Why a certificate cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum CertificateError {
    #[error("cannot read the certificate: {0}")]
    Chain(PemError),
    #[error("cannot read the key: {0}")]
    Key(PemError),
    #[error(
        "the key does not belong to the first certificate; the server's own one must precede those of its issuers"
    )]
    Mismatch,
    #[error("it, or an issuer in its file, has expired or is not valid yet")]
    OutOfDate,
    /// The certificate is malformed, or the type of the key is not supported.
    #[error("cannot use this certificate with this key: {0}")]
    Rustls(rustls::Error),
}

impl From<rustls::Error> for CertificateError {
    fn from(error: rustls::Error) -> Self {
        match error {
            rustls::Error::InconsistentKeys(_) => Self::Mismatch,
            error => Self::Rustls(error),
        }
    }
}

impl Certificate {
    /// Creates a certificate from its chain and key.
    pub fn new(chain: Vec<CertificateDer<'static>>, key: PrivateKeyDer<'static>) -> Self {
        Self { chain, key }
    }

    /// Loads a certificate from PEM files.
    ///
    /// # Errors
    /// [`CertificateError`]. Whether the chain matches the key is only checked when a configuration is built.
    pub fn from_pem_files(chain: &Path, key: &Path) -> Result<Self, CertificateError> {
        let chain = pem::certificates(chain).map_err(CertificateError::Chain)?;
        Ok(Self { chain, key: pem::private_key(key).map_err(CertificateError::Key)? })
    }

    /// Reads a key and its chain from one PEM text.
    ///
    /// # Errors
    /// The text is malformed or has no key.
    pub fn from_pem(pem: &str) -> Result<Self, CertificateError> {
        let chain = CertificateDer::pem_slice_iter(pem.as_bytes()).collect::<Result<_, _>>();
        let key = PrivateKeyDer::from_pem_slice(pem.as_bytes())
            .map_err(|_| CertificateError::Key(PemError::Damaged))?;
        Ok(Self { chain: chain.map_err(|_| CertificateError::Chain(PemError::Damaged))?, key })
    }

    /// Returns the validity period.
    ///
    /// # Errors
    /// The chain is malformed or does not match the key.
    pub fn life(&self) -> Result<CertificateLife, CertificateError> {
        Ok(life_of(&self.certified()?)?)
    }

    /// Builds the configuration for WebSocket over TLS.
    ///
    /// # Errors
    /// The chain does not match the key.
    pub fn tcp_config(&self) -> Result<Arc<ServerConfig>, CertificateError> {
        Ok(Arc::new(self.server_config(tcp_provider(), ALPN_TCP)?))
    }

    /// Builds the configuration for QUIC, with Throng's transport settings.
    ///
    /// # Errors
    /// The chain does not match the key.
    pub fn quic_config(&self) -> Result<QuicServerConfig, CertificateError> {
        Ok(QuicServerConfig::new(self.server_config(quic::provider(), ALPN_QUIC)?)?)
    }

    fn server_config(&self, provider: CryptoProvider, alpn: &[u8]) -> Result<ServerConfig, CertificateError> {
        let resolver = Arc::new(SingleCertAndKey::from(self.certified()?));
        Ok(server_config(provider, resolver, &TicketSecret::random()?, alpn)?)
    }

    fn certified(&self) -> Result<CertifiedKey, CertificateError> {
        Ok(CertifiedKey::from_der(
            self.chain.clone(),
            self.key.clone_key(),
            &throng_runtime::tls::provider(),
        )?)
    }
}

/// Leaves out the issuers, because ordering another certificate would not renew them.
fn life_of(certificate: &CertifiedKey) -> Result<CertificateLife, rustls::Error> {
    CertificateLife::of(certificate.end_entity_cert()?)
}

/// Returns the cipher suites offered over TCP.
fn tcp_provider() -> CryptoProvider {
    let mut provider = throng_runtime::tls::provider();
    // Idle sessions keep only their secrets and derive the keys again for each record. With SHA-384 that takes 3.5 µs
    // instead of 1.2 µs, for a cipher that is stronger than the key exchange and the certificates.
    provider.cipher_suites.retain(|suite| suite.suite() != CipherSuite::TLS13_AES_256_GCM_SHA384);
    provider
}

fn server_config(
    provider: CryptoProvider,
    certificate: Arc<dyn ResolvesServerCert>,
    tickets: &TicketSecret,
    alpn: &[u8],
) -> Result<ServerConfig, rustls::Error> {
    let mut config = ServerConfig::builder_with_provider(Arc::new(provider))
        .with_protocol_versions(&[&version::TLS13])?
        .with_no_client_auth()
        .with_cert_resolver(certificate);
    config.alpn_protocols = vec![alpn.to_vec()];
    if alpn == ALPN_QUIC {
        config.alpn_protocols.push(throng_wire::http3::ALPN.to_vec());
    }
    // The client keeps the state that is needed to resume a session; the gateway stores nothing.
    config.ticketer = Arc::new(tickets.tickets(alpn));
    config.session_storage = Arc::new(NoServerSessionStorage {});
    config.send_tls13_tickets = 1;
    // SPEC W-QUIC-5: 0-RTT can be replayed (RFC 8446 §8), and our first frame is an AUTH.
    assert_eq!(config.max_early_data_size, 0, "rustls accepts no early data by default");
    Ok(config)
}
