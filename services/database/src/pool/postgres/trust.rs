//! Which servers a URL trusts: `sslmode` and `sslrootcert`, as in "SSL Support" of libpq's manual.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::client::{verify_server_cert_signed_by_trust_anchor, verify_server_name};
use rustls::crypto::{WebPkiSupportedAlgorithms, verify_tls12_signature, verify_tls13_signature};
use rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use rustls::server::ParsedCertificate;
use rustls::{ClientConfig, DigitallySignedStruct, RootCertStore, SignatureScheme};
use sqlx::postgres::{PgConnectOptions, PgSslMode};
use throng_runtime::text;
use throng_runtime::tls::pem;

use super::InvalidUrl;
use super::parameters::Parameters;

/// Where a host is.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Reach {
    Socket,
    Loopback,
    Network,
}

/// How a connection is protected.
#[derive(Clone)]
pub(super) enum Trust {
    /// By the driver. It verifies with the authorities of the system, if at all.
    Driver(PgSslMode),
    /// By a tunnel that accepts only the authorities in one file.
    Tunnel(Arc<ClientConfig>),
}

impl Trust {
    /// Without `sslmode`, this is stricter than libpq, which then gives the password to any server.
    pub(super) fn of(parameters: &Parameters, reach: Reach) -> Result<Self, InvalidUrl> {
        let refuse = |why| Err(InvalidUrl::Mode(why));
        let named = parameters.get("sslrootcert");
        let mode = match parameters.get("sslmode").map(str::parse) {
            Some(Ok(mode)) => mode,
            Some(Err(_)) => {
                return refuse("is not disable, allow, prefer, require, verify-ca or verify-full");
            }
            None if reach == Reach::Network || named == Some("system") => PgSslMode::VerifyFull,
            None if named.is_some() => PgSslMode::VerifyCa,
            None => PgSslMode::Prefer,
        };
        let file = named.map(PathBuf::from).or_else(|| parameters.default_roots.clone());
        match (mode, named, file) {
            _ if reach == Reach::Socket => Ok(Self::Driver(PgSslMode::Disable)),
            (PgSslMode::VerifyFull, Some("system"), _) => Ok(Self::Driver(mode)),
            (_, Some("system"), _) => refuse("must be verify-full with sslrootcert=system"),
            (PgSslMode::Disable, ..) => Ok(Self::Driver(mode)),
            (PgSslMode::Allow | PgSslMode::Prefer, Some(_), _) => {
                refuse("would accept a server that sslrootcert does not vouch for; use verify-full")
            }
            // With `allow`, the driver would never try TLS.
            (PgSslMode::Allow | PgSslMode::Prefer, ..) => Ok(Self::Driver(PgSslMode::Prefer)),
            (_, _, Some(file)) => tunnel(parameters, &file, matches!(mode, PgSslMode::VerifyFull)),
            (PgSslMode::VerifyCa, _, None) => {
                refuse("would accept any public certificate; add sslrootcert, or use verify-full")
            }
            (PgSslMode::Require | PgSslMode::VerifyFull, _, None) => Ok(Self::Driver(mode)),
        }
    }

    /// Replaces what the driver has taken from the environment.
    pub(super) fn apply(
        &self,
        parameters: &Parameters,
        options: PgConnectOptions,
    ) -> Result<PgConnectOptions, InvalidUrl> {
        let mode = match self {
            Self::Driver(PgSslMode::Disable) | Self::Tunnel(_) => {
                return Ok(options.ssl_mode(PgSslMode::Disable));
            }
            Self::Driver(mode) => *mode,
        };
        let options = options.ssl_mode(mode).ssl_root_cert_from_pem(Vec::new());
        let Some((chain, key)) = client_files(parameters)? else { return Ok(options) };
        let chain = text::read(chain).map_err(|why| unusable("sslcert", &why))?;
        let key = text::read(key).map_err(|why| unusable("sslkey", &why))?;
        Ok(options.ssl_client_cert_from_pem(chain).ssl_client_key_from_pem(key))
    }
}

fn tunnel(parameters: &Parameters, file: &Path, checks_name: bool) -> Result<Trust, InvalidUrl> {
    let name = format!("sslrootcert {}", file.display());
    let mut roots = RootCertStore::empty();
    for authority in pem::certificates(file).map_err(|why| unusable(&name, &why))? {
        roots.add(authority).map_err(|why| unusable(&name, &why))?;
    }
    let provider = Arc::new(throng_runtime::tls::outbound_provider());
    let verifier = Verifier { roots, checks_name, algorithms: provider.signature_verification_algorithms };
    let config = ClientConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()
        .expect("ring supports them")
        .dangerous()
        .with_custom_certificate_verifier(Arc::new(verifier));
    let Some((chain, key)) = client_files(parameters)? else {
        return Ok(Trust::Tunnel(Arc::new(config.with_no_client_auth())));
    };
    let chain = pem::certificates(chain).map_err(|why| unusable("sslcert", &why))?;
    let key = pem::private_key(key).map_err(|why| unusable("sslkey", &why))?;
    let config = config.with_client_auth_cert(chain, key).map_err(|why| unusable("sslkey", &why))?;
    Ok(Trust::Tunnel(Arc::new(config)))
}

/// Returns the certificate and the key with which this process identifies itself. Errors do not quote these paths, because
/// a URL may contain the key itself instead.
fn client_files(parameters: &Parameters) -> Result<Option<(&Path, &Path)>, InvalidUrl> {
    match (parameters.get("sslcert"), parameters.get("sslkey")) {
        (Some(chain), Some(key)) => Ok(Some((Path::new(chain), Path::new(key)))),
        (None, None) => Ok(None),
        _ => Err(unusable("sslcert or sslkey", &"give both")),
    }
}

fn unusable(name: &str, why: &dyn std::fmt::Display) -> InvalidUrl {
    InvalidUrl::File { name: name.to_owned(), why: why.to_string() }
}

/// The usual checks of rustls, of which `verify-ca` leaves out the name.
#[derive(Debug)]
struct Verifier {
    roots: RootCertStore,
    checks_name: bool,
    algorithms: WebPkiSupportedAlgorithms,
}

impl ServerCertVerifier for Verifier {
    fn verify_server_cert(
        &self,
        certificate: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        name: &ServerName<'_>,
        _: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, rustls::Error> {
        let parsed = ParsedCertificate::try_from(certificate)?;
        verify_server_cert_signed_by_trust_anchor(
            &parsed,
            &self.roots,
            intermediates,
            now,
            self.algorithms.all,
        )?;
        if self.checks_name {
            verify_server_name(&parsed, name)?;
        }
        Ok(ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        verify_tls12_signature(message, certificate, signature, &self.algorithms)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        verify_tls13_signature(message, certificate, signature, &self.algorithms)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.algorithms.supported_schemes()
    }
}
