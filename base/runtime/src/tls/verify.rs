//! Verification of peer certificates. rustls and webpki check the chain; the name is checked here.

use std::sync::Arc;

use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerifier};
use rustls::client::verify_server_cert_signed_by_trust_anchor;
use rustls::crypto::WebPkiSupportedAlgorithms;
use rustls::pki_types::{CertificateDer, UnixTime};
use rustls::server::ParsedCertificate;
use rustls::server::danger::{ClientCertVerified, ClientCertVerifier};
use rustls::{
    CertificateError, DigitallySignedStruct, DistinguishedName, Error, OtherError, PeerIncompatible,
    RootCertStore, SignatureScheme,
};

use super::{Expected, NameError, PeerName, server_verifier};

/// Verifies the certificate of a peer that we dialled: chain, purpose and validity, then the name.
pub(super) fn answer_verifier(
    cluster: [u8; 16],
    roots: Arc<RootCertStore>,
    algorithms: WebPkiSupportedAlgorithms,
) -> Arc<dyn ServerCertVerifier> {
    server_verifier(algorithms, move |end_entity, intermediates, server_name, now| {
        let parsed = ParsedCertificate::try_from(end_entity)?;
        verify_server_cert_signed_by_trust_anchor(&parsed, &roots, intermediates, now, algorithms.all)?;
        let found = PeerName::of_certificate(end_entity).map_err(refused)?;
        Expected::check(&server_name.to_str(), cluster, found).map_err(refused)
    })
}

/// Verifies the certificate of a peer that dialled us: the standard checks, then that it names a member of our cluster.
/// The hello that follows determines which member it claims to be.
#[derive(Debug)]
pub(super) struct CallerVerifier {
    pub(super) cluster: [u8; 16],
    pub(super) chain: Arc<dyn ClientCertVerifier>,
}

impl ClientCertVerifier for CallerVerifier {
    fn root_hint_subjects(&self) -> &[DistinguishedName] {
        self.chain.root_hint_subjects()
    }

    fn verify_client_cert(
        &self,
        end_entity: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        now: UnixTime,
    ) -> Result<ClientCertVerified, Error> {
        let verified = self.chain.verify_client_cert(end_entity, intermediates, now)?;
        let found = PeerName::of_certificate(end_entity).map_err(refused)?;
        if found.cluster == self.cluster {
            return Ok(verified);
        }
        let expected = format!("a member of {}", throng_wire::ClusterId(self.cluster));
        Err(refused(NameError::Another { expected, found }))
    }

    fn verify_tls12_signature(
        &self,
        _message: &[u8],
        _cert: &CertificateDer<'_>,
        _dss: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        Err(Error::PeerIncompatible(PeerIncompatible::Tls12NotOfferedOrEnabled))
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        cert: &CertificateDer<'_>,
        dss: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        self.chain.verify_tls13_signature(message, cert, dss)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.chain.supported_verify_schemes()
    }
}

pub(super) fn refused(error: NameError) -> Error {
    Error::InvalidCertificate(CertificateError::Other(OtherError(Arc::new(error))))
}
