//! TLS for operations ports. A process presents its peer certificate there, and asks for none.

use std::path::Path;
use std::sync::Arc;

use rustls::client::verify_server_cert_signed_by_trust_anchor;
use rustls::server::ParsedCertificate;
use rustls::{ClientConfig, version};

use super::credentials::{TrustedTime, roots};
use super::verify::refused;
use super::{CredentialsError, NameError, PeerKind, PeerName, server_verifier};

/// A second name in the certificates of all members. Clients such as Prometheus can expect only one name for all of them.
pub const SHARED_NAME: &str = "operations.throng.internal";

/// The certificates that a client accepts.
#[derive(Clone, Copy, Debug)]
pub enum Trust {
    AnyMember,
    /// Not that of gateways, which are the most likely to lose their key.
    AnyNode,
    Only(PeerName),
}

/// Returns the settings of a client.
///
/// # Errors
/// The file with the authorities cannot be used.
pub fn client(authorities: &Path, trust: Trust) -> Result<Arc<ClientConfig>, CredentialsError> {
    let roots = roots(authorities)?;
    let provider = Arc::new(crate::tls::provider());
    let algorithms = provider.signature_verification_algorithms;
    let verifier = server_verifier(algorithms, move |end_entity, intermediates, _, now| {
        let parsed = ParsedCertificate::try_from(end_entity)?;
        verify_server_cert_signed_by_trust_anchor(&parsed, &roots, intermediates, now, algorithms.all)?;
        let found = PeerName::of_certificate(end_entity).map_err(refused)?;
        let expected = match trust {
            Trust::AnyNode if found.kind == PeerKind::Gateway => "a node".to_owned(),
            Trust::Only(expected) if found != expected => expected.to_string(),
            _ => return Ok(()),
        };
        Err(refused(NameError::Another { expected, found }))
    });
    let config = ClientConfig::builder_with_details(provider, Arc::new(TrustedTime))
        .with_protocol_versions(&[&version::TLS13])
        .expect("ring supports TLS 1.3")
        .dangerous() // members are known by their names, and not by the addresses that are dialled
        .with_custom_certificate_verifier(verifier)
        .with_no_client_auth();
    Ok(Arc::new(config))
}
