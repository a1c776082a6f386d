//! The certificate presented to clients. All loops of a process share it, and it is renewed without a restart.

use std::path::PathBuf;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use rustls::ServerConfig;
use rustls::server::{ClientHello, ResolvesServerCert};
use rustls::sign::CertifiedKey;
use throng_runtime::quic::{self, QuicServerConfig};
use throng_runtime::tls::{FileWatch, Look};
use throng_wire::http3;

use super::{ALPN_QUIC, ALPN_TCP, Certificate, CertificateError, TicketSecret, server_config, tcp_provider};

/// A certificate and key loaded from files, and the secret for session tickets, which let returning clients skip the
/// full handshake.
#[derive(Debug)]
pub struct ServedCertificate {
    files: FileWatch<2>,
    current: Arc<Current>,
    tickets: TicketSecret,
}

/// The current certificates. A lock is held only while copying a pointer.
#[derive(Debug)]
struct Current {
    of_files: Mutex<Arc<CertifiedKey>>,
    /// Takes its place for WebTransport.
    for_browsers: Mutex<Option<Arc<CertifiedKey>>>,
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl ResolvesServerCert for Current {
    fn resolve(&self, hello: ClientHello<'_>) -> Option<Arc<CertifiedKey>> {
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
    pub fn load(chain: PathBuf, key: PathBuf, tickets: TicketSecret) -> Result<Self, CertificateError> {
        let files = FileWatch::new([chain, key]); // created before reading, so that a change in between is noticed
        let of_files = Mutex::new(Arc::new(certified(&files)?));
        let current = Arc::new(Current { of_files, for_browsers: Mutex::default() });
        Ok(Self { files, current, tickets })
    }

    /// Returns the configuration for WebSocket over TLS, for all loops. It always uses the current certificate.
    ///
    /// # Errors
    /// The provider lacks TLS 1.3, which ring does not.
    pub fn tcp_config(&self) -> Result<Arc<ServerConfig>, CertificateError> {
        Ok(Arc::new(server_config(tcp_provider(), Arc::clone(&self.current) as _, &self.tickets, ALPN_TCP)?))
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
            *lock(&current.of_files) = fresh;
            Ok(())
        })
    }
}

fn certified(files: &FileWatch<2>) -> Result<CertifiedKey, CertificateError> {
    let [chain, key] = files.paths();
    Certificate::from_pem_files(chain, key)?.certified()
}
