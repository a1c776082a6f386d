//! A public name whose certificate comes from ACME.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use rustls::crypto::ring::sign::any_supported_type;
use rustls::sign::CertifiedKey;
use throng_runtime::tls::CertificateLife;

use super::{Certificate, CertificateError, life_of};

/// The certificates for one name. A lock is held only while copying a pointer.
#[derive(Debug)]
pub struct Domain {
    name: String,
    pub(super) issued: Mutex<Option<Arc<CertifiedKey>>>,
    pub(super) challenge: Mutex<Option<Arc<CertifiedKey>>>,
}

pub(super) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Domain {
    /// Creates a name without a certificate. It must be in lower case.
    pub fn new(name: String) -> Self {
        Self { name, issued: Mutex::default(), challenge: Mutex::default() }
    }

    /// Returns the host name.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Returns the validity period of the certificate, if there is one.
    pub fn life(&self) -> Option<CertificateLife> {
        let issued = lock(&self.issued).clone();
        life_of(&*issued?).ok()
    }

    /// Uses a certificate in later handshakes. Existing sessions are not affected.
    ///
    /// # Errors
    /// The chain does not match the key.
    pub fn present(&self, certificate: &Certificate) -> Result<(), CertificateError> {
        *lock(&self.issued) = Some(Arc::new(certificate.certified()?));
        Ok(())
    }

    /// Sets the certificate for an authority that validates the name (RFC 8737).
    ///
    /// # Errors
    /// The type of the key is not supported.
    pub fn answer_challenge(&self, certificate: Option<Certificate>) -> Result<(), CertificateError> {
        // rustls cannot compare it with its key, because it has an unknown critical extension.
        let unchecked = |it: Certificate| {
            any_supported_type(&it.key).map(|key| Arc::new(CertifiedKey::new(it.chain, key)))
        };
        *lock(&self.challenge) = certificate.map(unchecked).transpose()?;
        Ok(())
    }
}
