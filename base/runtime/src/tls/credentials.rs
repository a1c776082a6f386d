//! The certificate, key and authorities of a process, loaded from files and checked before use.

use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use rustls::client::{Resumption, verify_server_cert_signed_by_trust_anchor};
use rustls::crypto::CryptoProvider;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName, UnixTime};
use rustls::server::danger::ClientCertVerifier;
use rustls::server::{NoServerSessionStorage, ParsedCertificate, WebPkiClientVerifier};
use rustls::time_provider::TimeProvider;
use rustls::{CertificateError, ClientConfig, Error, RootCertStore, ServerConfig, version};

use super::session::reason;
use super::verify::{CallerVerifier, answer_verifier};
use super::{Expected, NameError, PeerName, Session, pem};

/// Paths of a process's credentials (PEM).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PeerTlsFiles {
    /// The certificate of this process, followed by intermediate certificates.
    pub certificate: PathBuf,
    /// The private key. A key in the file of the certificate takes precedence, so that one rename can replace both.
    pub key: PathBuf,
    /// The trusted authorities. There are two while one replaces the other.
    pub authorities: PathBuf,
}

/// The validity period of a certificate, in Unix seconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CertificateLife {
    /// The first second.
    pub not_before: u64,
    /// The last second.
    pub not_after: u64,
}

/// The reason why credentials cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum CredentialsError {
    /// A file cannot be read or does not contain the expected PEM.
    #[error("cannot use {0}: {1}")]
    Unreadable(PathBuf, String),
    /// The certificate does not name a single member of a cluster.
    #[error("cannot use {0}: {1}")]
    Name(PathBuf, NameError),
    /// The certificate does not match the key, is not signed by the authority, or does not allow use as both client and
    /// server.
    #[error("cannot use {path}: {why}", path = .0.display(), why = reason(.1))]
    Unusable(PathBuf, Error),
    /// The certificate has expired or is not valid yet.
    #[error(
        "cannot use {path}: it is valid from {from} to {to} (Unix seconds); renew it, or correct the clock of this machine or of its issuer",
        path = .0.display(), from = .1.not_before, to = .1.not_after
    )]
    OutOfDate(PathBuf, CertificateLife),
    /// The new files name another member than the running process.
    #[error("cannot use {0}: it belongs to {1}, but a running process cannot change its name")]
    Renamed(PathBuf, PeerName),
}

/// The credentials of a process for its links to peers. All loops share this handle, which always refers to the current
/// files. The lock is held only while copying a pointer, once per handshake.
#[derive(Clone, Debug)]
pub struct PeerTls(Arc<Mutex<Arc<Credentials>>>);

/// Credentials loaded from one version of the files, ready for handshakes.
#[derive(Debug)]
pub(super) struct Credentials {
    name: PeerName,
    life: CertificateLife,
    dial: Arc<ClientConfig>,
    accept: Arc<ServerConfig>,
    operations: Arc<ServerConfig>,
}

impl PeerTls {
    /// Loads and checks the files.
    ///
    /// # Errors
    /// [`CredentialsError`] with the path of the file.
    pub fn load(files: &PeerTlsFiles) -> Result<Self, CredentialsError> {
        Ok(Self(Arc::new(Mutex::new(Arc::new(Credentials::load(files)?)))))
    }

    fn current(&self) -> Arc<Credentials> {
        Arc::clone(&self.0.lock().unwrap_or_else(PoisonError::into_inner))
    }

    /// Loads the files again, for later handshakes.
    pub(super) fn reload(&self, files: &PeerTlsFiles) -> Result<(), CredentialsError> {
        let fresh = Credentials::load(files)?;
        if fresh.name != self.name() {
            return Err(CredentialsError::Renamed(files.certificate.clone(), fresh.name));
        }
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = Arc::new(fresh);
        Ok(())
    }

    /// Returns the name of this process.
    pub fn name(&self) -> PeerName {
        self.current().name
    }

    /// Returns the validity period of the current certificate.
    pub fn life(&self) -> CertificateLife {
        self.current().life
    }

    /// Returns the settings for a connection to the operations port.
    pub fn operations(&self) -> Arc<ServerConfig> {
        Arc::clone(&self.current().operations)
    }

    /// Creates the session of an outgoing link.
    ///
    /// # Errors
    /// The system's random number generator failed.
    pub fn dial(&self, expected: Expected) -> Result<Session, Error> {
        let current = self.current();
        let name = ServerName::try_from(expected.dns_name(current.name.cluster));
        Session::dial(Arc::clone(&current.dial), name.expect("our names are DNS names"))
    }

    /// Creates the session of an accepted link.
    ///
    /// # Errors
    /// The system's random number generator failed.
    pub fn accept(&self) -> Result<Session, Error> {
        Session::accept(Arc::clone(&self.current().accept))
    }
}

impl CertificateLife {
    /// Returns the period in which a certificate and its issuers are valid. Chains often end with cross-signatures that clients
    /// do not need, so an indirect issuer does not count if it had expired before the certificate began.
    ///
    /// # Errors
    /// The first certificate is missing or malformed.
    pub fn of_chain(chain: &[CertificateDer<'_>]) -> Result<Self, Error> {
        let (own, issuers) = chain.split_first().ok_or(Error::NoCertificatesPresented)?;
        let own = Self::of(own)?;
        let needed = issuers
            .iter()
            .flat_map(Self::of)
            .enumerate()
            .filter(|(depth, it)| *depth == 0 || it.not_after >= own.not_before);
        Ok(needed.fold(own, |life, (_, issuer)| Self {
            not_before: life.not_before.max(issuer.not_before),
            not_after: life.not_after.min(issuer.not_after),
        }))
    }

    /// Returns the period of one certificate. rustls reports it only in its errors, and checks it before anything else.
    ///
    /// # Errors
    /// It is malformed.
    pub fn of(certificate: &CertificateDer<'_>) -> Result<Self, Error> {
        use CertificateError::{BadEncoding, ExpiredContext, NotValidYetContext};
        let parsed = ParsedCertificate::try_from(certificate)?;
        let bound = |seconds| {
            let time = UnixTime::since_unix_epoch(Duration::from_secs(seconds));
            match verify_server_cert_signed_by_trust_anchor(&parsed, &RootCertStore::empty(), &[], time, &[])
            {
                Err(Error::InvalidCertificate(
                    NotValidYetContext { not_before: at, .. } | ExpiredContext { not_after: at, .. },
                )) => Some(at.as_secs()),
                _ => None,
            }
        };
        Ok(Self { not_before: bound(0).unwrap_or(0), not_after: bound(u64::MAX).ok_or(BadEncoding)? })
    }

    /// Returns whether the certificate is valid at this time.
    pub fn contains(&self, now_unix: u64) -> bool {
        (self.not_before..=self.not_after).contains(&now_unix)
    }

    /// Returns the seconds until the certificate expires, or 0 if it has.
    pub fn left(&self, now_unix: u64) -> u64 {
        self.not_after.saturating_sub(now_unix)
    }

    /// Returns whether less than a fifth of the validity period is left, so the certificate should be renewed.
    pub fn is_ending(&self, now_unix: u64) -> bool {
        self.left(now_unix) < self.not_after.saturating_sub(self.not_before) / 5
    }
}

impl Credentials {
    fn load(files: &PeerTlsFiles) -> Result<Self, CredentialsError> {
        let at = &files.certificate;
        let unusable = |error| CredentialsError::Unusable(at.clone(), error);
        let chain = certificates(at)?;
        let key = pem::private_key(at)
            .or_else(|_| pem::private_key(&files.key))
            .map_err(|e| CredentialsError::Unreadable(files.key.clone(), e.to_string()))?;
        let roots = roots(&files.authorities)?;
        let own = chain.first().expect("a file without a certificate was refused");
        let name = PeerName::of_certificate(own).map_err(|e| CredentialsError::Name(at.clone(), e))?;
        let parts = Parts { provider: Arc::new(crate::tls::provider()), roots: Arc::new(roots), name };
        let life = CertificateLife::of(own).map_err(unusable)?;
        if !life.contains(now().as_secs()) {
            return Err(CredentialsError::OutOfDate(at.clone(), life));
        }
        parts.verify_as_server(&chain).map_err(unusable)?;
        parts.callers().and_then(|v| v.verify_client_cert(own, &chain[1..], now())).map_err(unusable)?;
        // The chain was accepted, so it does not need an issuer that is out of date.
        let life =
            CertificateLife::of_chain(&chain).ok().filter(|it| it.contains(now().as_secs())).unwrap_or(life);
        let dial = parts.dial(chain.clone(), key.clone_key()).map_err(unusable)?;
        let accept = parts.accept(chain, key).map_err(unusable)?;
        let operations = ServerConfig::builder_with_provider(parts.provider)
            .with_protocol_versions(&[&version::TLS13])
            .map_err(unusable)?
            .with_no_client_auth()
            .with_cert_resolver(Arc::clone(&accept.cert_resolver));
        Ok(Self {
            name,
            life,
            dial: Arc::new(dial),
            accept: Arc::new(accept),
            operations: Arc::new(operations),
        })
    }
}

/// The inputs for TLS configurations.
pub(super) struct Parts {
    pub(super) provider: Arc<CryptoProvider>,
    pub(super) roots: Arc<RootCertStore>,
    pub(super) name: PeerName,
}

impl Parts {
    fn verify_as_server(&self, chain: &[CertificateDer<'_>]) -> Result<(), Error> {
        let own = ParsedCertificate::try_from(&chain[0])?;
        let algorithms = self.provider.signature_verification_algorithms.all;
        verify_server_cert_signed_by_trust_anchor(&own, &self.roots, &chain[1..], now(), algorithms)
    }

    fn callers(&self) -> Result<CallerVerifier, Error> {
        let roots = Arc::clone(&self.roots);
        let provider = Arc::clone(&self.provider);
        let chain = WebPkiClientVerifier::builder_with_provider(roots, provider)
            .build()
            .map_err(|error| Error::General(error.to_string()))?;
        Ok(CallerVerifier { cluster: self.name.cluster, chain })
    }

    pub(super) fn dial(
        &self,
        chain: Vec<CertificateDer<'static>>,
        key: PrivateKeyDer<'static>,
    ) -> Result<ClientConfig, Error> {
        let algorithms = self.provider.signature_verification_algorithms;
        let verifier = answer_verifier(self.name.cluster, Arc::clone(&self.roots), algorithms);
        let mut config = ClientConfig::builder_with_provider(Arc::clone(&self.provider))
            .with_protocol_versions(&[&version::TLS13])?
            .dangerous() // required for a custom verifier; ours checks more than the default
            .with_custom_certificate_verifier(verifier)
            .with_client_auth_cert(chain, key)?;
        config.time_provider = Arc::new(TrustedTime);
        config.resumption = Resumption::disabled();
        config.enable_sni = false; // the name is only for our own check, since the peer has a single certificate
        Ok(config)
    }

    pub(super) fn accept(
        &self,
        chain: Vec<CertificateDer<'static>>,
        key: PrivateKeyDer<'static>,
    ) -> Result<ServerConfig, Error> {
        let mut config = ServerConfig::builder_with_provider(Arc::clone(&self.provider))
            .with_protocol_versions(&[&version::TLS13])?
            .with_client_cert_verifier(Arc::new(self.callers()?))
            .with_single_cert(chain, key)?;
        config.time_provider = Arc::new(TrustedTime);
        config.session_storage = Arc::new(NoServerSessionStorage {});
        config.send_tls13_tickets = 0;
        assert_eq!(config.max_early_data_size, 0, "rustls accepts no early data by default");
        Ok(config)
    }
}

/// With the system clock, a node whose clock has jumped would refuse the certificates of all others.
#[derive(Debug)]
pub(super) struct TrustedTime;

impl TimeProvider for TrustedTime {
    fn current_time(&self) -> Option<UnixTime> {
        Some(now())
    }
}

fn now() -> UnixTime {
    UnixTime::since_unix_epoch(Duration::from_millis(crate::wall_clock::unix_millis()))
}

pub(super) fn roots(authorities: &Path) -> Result<RootCertStore, CredentialsError> {
    let mut roots = RootCertStore::empty();
    for authority in certificates(authorities)? {
        roots.add(authority).map_err(|error| CredentialsError::Unusable(authorities.to_owned(), error))?;
    }
    Ok(roots)
}

fn certificates(path: &Path) -> Result<Vec<CertificateDer<'static>>, CredentialsError> {
    pem::certificates(path).map_err(|error| CredentialsError::Unreadable(path.to_owned(), error.to_string()))
}
