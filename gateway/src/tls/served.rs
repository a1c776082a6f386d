//! The certificate presented to clients. All loops of a process share it, and it is renewed without a restart.

use std::path::PathBuf;
use std::sync::{Arc, Mutex};

use rustls::ServerConfig;
use rustls::server::{ClientHello, ResolvesServerCert};
use rustls::sign::CertifiedKey;
use throng_runtime::quic::{self, QuicServerConfig};
use throng_runtime::tls::{ALPN_ACME, CertificateLife, FileWatch, Look};
use throng_wire::http3;

use super::domain::{Domain, lock};
use super::{ALPN_QUIC, ALPN_TCP, Certificate, CertificateError, TicketSecret, server_config, tcp_provider};

/// A certificate and key loaded from files, and the secret for session tickets, which let returning clients skip the
/// full handshake.
#[derive(Debug)]
pub struct ServedCertificate {
    files: FileWatch<2>,
    current: Arc<CurrentCertificates>,
    tickets: TicketSecret,
}

/// The current certificates. A lock is held only while copying a pointer.
#[derive(Debug)]
pub struct CurrentCertificates {
    /// These take precedence for their names.
    domains: Vec<Arc<Domain>>,
    of_files: Mutex<Arc<CertifiedKey>>,
    /// Takes its place for WebTransport.
    for_browsers: Mutex<Option<Arc<CertifiedKey>>>,
}

impl CurrentCertificates {
    /// Returns each domain with the validity period of its certificate. Without domains, the name is `tls_cert`.
    pub fn lives(&self) -> Vec<(String, Option<CertificateLife>)> {
        let of_files = Arc::clone(&lock(&self.of_files));
        match self.domains.is_empty() {
            true => vec![("tls_cert".into(), CertificateLife::of_chain(&of_files.cert).ok())],
            false => self.domains.iter().map(|domain| (domain.name().into(), domain.life())).collect(),
        }
    }
}

impl ResolvesServerCert for CurrentCertificates {
    fn resolve(&self, hello: ClientHello<'_>) -> Option<Arc<CertifiedKey>> {
        let domain = self.domains.iter().find(|domain| hello.server_name() == Some(domain.name()));
        if hello.alpn().is_some_and(|mut offers| offers.all(|alpn| alpn == ALPN_ACME)) {
            return lock(&domain?.challenge).clone();
        }
        if let Some(issued) = domain.and_then(|domain| lock(&domain.issued).clone()) {
            return Some(issued);
        }
        let is_browser = hello.alpn().is_some_and(|mut offers| offers.all(|alpn| alpn == http3::ALPN));
        let special = if is_browser { lock(&self.for_browsers).clone() } else { None };
        special.or_else(|| Some(Arc::clone(&lock(&self.of_files))))
    }
}

impl ServedCertificate {
    /// Loads PEM files and watches them for changes.
    ///
    /// # Errors
    /// [`CertificateError`].
    pub fn load(
        chain: PathBuf,
        key: PathBuf,
        domains: Vec<Arc<Domain>>,
        tickets: TicketSecret,
    ) -> Result<Self, CertificateError> {
        let files = FileWatch::new([chain, key]); // created before reading, so that a change in between is noticed
        let of_files = Mutex::new(Arc::new(certified(&files)?));
        let current = Arc::new(CurrentCertificates { domains, of_files, for_browsers: Mutex::default() });
        Ok(Self { files, current, tickets })
    }

    /// Returns a handle that follows all renewals.
    pub fn current(&self) -> Arc<CurrentCertificates> {
        Arc::clone(&self.current)
    }

    /// Returns the configuration for WebSocket over TLS, for all loops. It always uses the current certificate.
    ///
    /// # Errors
    /// The provider lacks TLS 1.3, which ring does not.
    pub fn tcp_config(&self) -> Result<Arc<ServerConfig>, CertificateError> {
        let mut config = server_config(tcp_provider(), self.current(), &self.tickets, ALPN_TCP)?;
        config.alpn_protocols.extend(self.current.domains.first().map(|_| ALPN_ACME.to_vec()));
        Ok(Arc::new(config))
    }

    /// Returns the configuration for QUIC, with Throng's transport settings.
    ///
    /// # Errors
    /// The same as for [`ServedCertificate::tcp_config`].
    pub fn quic_config(&self) -> Result<QuicServerConfig, CertificateError> {
        let certificate = Arc::clone(&self.current) as _;
        let tls = server_config(quic::provider(), certificate, &self.tickets, ALPN_QUIC)?;
        Ok(QuicServerConfig::new(tls)?)
    }

    /// Presents another certificate in later handshakes for WebTransport.
    ///
    /// # Errors
    /// The chain does not match the key.
    pub fn show_browsers(&self, certificate: &Certificate) -> Result<(), CertificateError> {
        *lock(&self.current.for_browsers) = Some(Arc::new(certificate.certified()?));
        Ok(())
    }

    /// Checks the files and loads them if they have changed. Later handshakes use the new certificate; existing
    /// sessions are not affected.
    pub fn look(&mut self) -> Look<CertificateError> {
        let current = &self.current;
        self.files.look(|files| {
            let fresh = Arc::new(certified(files)?);
            let present = Arc::clone(&lock(&current.of_files));
            if is_valid(&present) && !is_valid(&fresh) {
                return Err(CertificateError::OutOfDate);
            }
            *lock(&current.of_files) = fresh;
            Ok(())
        })
    }
}

fn certified(files: &FileWatch<2>) -> Result<CertifiedKey, CertificateError> {
    let [chain, key] = files.paths();
    Certificate::from_pem_files(chain, key)?.certified()
}

fn is_valid(certificate: &CertifiedKey) -> bool {
    CertificateLife::of_chain(&certificate.cert)
        .is_ok_and(|life| life.contains(throng_runtime::unix_millis() / 1_000))
}
