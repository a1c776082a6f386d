//! Reads certificates and keys from PEM files (RFC 7468), and says what is wrong with a file that has none.

use std::fs::File;
use std::path::Path;

use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};

use crate::limits::TEXT_FILE_BYTES_MAX;
use crate::text;

/// Why a file cannot be used. The text does not name the file.
#[derive(Debug, thiserror::Error)]
pub enum PemError {
    #[error("{0}")]
    Unreadable(std::io::Error),
    #[error(
        "it has no line that begins with -----BEGIN; convert DER or PKCS #12 to PEM with openssl, and save it as UTF-8"
    )]
    NotPem,
    #[error("it is truncated or damaged")]
    Damaged,
    #[error("it contains no certificate; is it the key, or a signing request?")]
    NoCertificate,
    #[error("it contains no private key; is it the certificate?")]
    NoKey,
    #[error("its key is encrypted; remove the passphrase with `openssl pkey`")]
    Encrypted,
}

/// Returns all certificates in a file, in their order.
///
/// # Errors
/// [`PemError`], also if the file has no certificate.
pub fn certificates(file: &Path) -> Result<Vec<CertificateDer<'static>>, PemError> {
    let found: Result<Vec<_>, _> = CertificateDer::pem_slice_iter(read(file)?.as_bytes()).collect();
    let found = found.map_err(|_| PemError::Damaged)?;
    if found.is_empty() { Err(PemError::NoCertificate) } else { Ok(found) }
}

/// Returns the first private key in a file.
///
/// # Errors
/// [`PemError`], also if the file has no key.
pub fn private_key(file: &Path) -> Result<PrivateKeyDer<'static>, PemError> {
    let text = read(file)?;
    PrivateKeyDer::from_pem_slice(text.as_bytes()).map_err(|error| match error {
        _ if text.contains("ENCRYPTED") => PemError::Encrypted,
        rustls::pki_types::pem::Error::NoItemsFound => PemError::NoKey,
        _ => PemError::Damaged,
    })
}

/// Comments may be in any encoding. In a chain that was joined from files of Windows, each certificate has a byte order mark.
fn read(file: &Path) -> Result<String, PemError> {
    let bytes = File::open(file).and_then(|file| text::read_bytes(file, TEXT_FILE_BYTES_MAX));
    let text = text::decode_lossy(&bytes.map_err(PemError::Unreadable)?).0.replace('\u{feff}', "");
    if text.contains("-----BEGIN") { Ok(text) } else { Err(PemError::NotPem) }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn section(label: &str) -> String {
        format!("\u{feff}-----BEGIN {label}-----\r\nAAAA\r\n-----END {label}-----\r\n")
    }

    fn file(content: impl AsRef<[u8]>) -> tempfile::TempPath {
        let path = tempfile::NamedTempFile::new().expect("a file").into_temp_path();
        std::fs::write(&path, content).expect("written");
        path
    }

    #[test]
    fn byte_order_marks_hide_no_certificate_and_no_key() {
        let all = file(["CERTIFICATE", "CERTIFICATE", "PRIVATE KEY"].map(section).concat());
        assert_eq!(certificates(&all).expect("a chain").len(), 2);
        private_key(&all).expect("a key");
        let wide = file(Vec::from_iter(section("CERTIFICATE").encode_utf16().flat_map(u16::to_le_bytes)));
        assert_eq!(certificates(&wide).expect("UTF-16").len(), 1);
    }

    #[test]
    fn each_fault_is_named() {
        assert!(matches!(certificates(&file(b"\x30\x82")), Err(PemError::NotPem)));
        assert!(matches!(certificates(&file(&section("CERTIFICATE")[..36])), Err(PemError::Damaged)));
        assert!(matches!(certificates(&file(section("CERTIFICATE REQUEST"))), Err(PemError::NoCertificate)));
        assert!(matches!(private_key(&file(section("CERTIFICATE"))), Err(PemError::NoKey)));
        assert!(matches!(private_key(&file(section("ENCRYPTED PRIVATE KEY"))), Err(PemError::Encrypted)));
    }
}
