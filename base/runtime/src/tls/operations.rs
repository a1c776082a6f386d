//! TLS for operations ports. A process presents its peer certificate there, and asks for none.

use std::path::Path;
use std::sync::Arc;

use rustls::client::verify_server_cert_signed_by_trust_anchor;
use rustls::crypto::ring;
use rustls::server::ParsedCertificate;
use rustls::{ClientConfig, version};

use super::credentials::{TrustedTime, roots};
use super::verify::refused;
use super::{CredentialsError, NameError, PeerName, server_verifier};

/// A second name in the certificates of all members. Clients such as Prometheus can expect only one name for all of them.
pub const SHARED_NAME: &str = "operations.throng.internal";

/// Returns the settings of a client that accepts the certificate of one member, or of any member without `expected`.
///
/// # Errors
/// The file with the authorities cannot be used.
pub fn client(authorities: &Path, expected: Option<PeerName>) -> Result<Arc<ClientConfig>, CredentialsError> {
    let roots = roots(authorities)?;
    let provider = Arc::new(ring::default_provider());
    let algorithms = provider.signature_verification_algorithms;
    let verifier = server_verifier(algorithms, move |end_entity, intermediates, _, now| {
        let parsed = ParsedCertificate::try_from(end_entity)?;
        verify_server_cert_signed_by_trust_anchor(&parsed, &roots, intermediates, now, algorithms.all)?;
        let found = PeerName::of_certificate(end_entity).map_err(refused)?;
        match expected.filter(|expected| *expected != found) {
            Some(expected) => Err(refused(NameError::Another { expected: expected.to_string(), found })),
            None => Ok(()),
        }
    });
    let config = ClientConfig::builder_with_details(provider, Arc::new(TrustedTime))
        .with_protocol_versions(&[&version::TLS13])
        .expect("ring supports TLS 1.3")
        .dangerous() // members are known by their names, and not by the addresses that are dialled
        .with_custom_certificate_verifier(verifier)
        .with_no_client_auth();
    Ok(Arc::new(config))
}
