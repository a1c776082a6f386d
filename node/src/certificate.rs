//! The certificate for wss and QUIC: a configured one, or a development certificate created in the keys directory.

use std::path::{Path, PathBuf};

use rcgen::{CertificateParams, KeyPair, PKCS_ECDSA_P256_SHA256};
use throng_tokens::write_private;

use crate::error::Failure;

/// File of the development certificate in the keys directory. Clients on this machine read it to trust the server.
pub(crate) const DEV_CERT_FILE: &str = "dev-cert.pem";
const DEV_KEY_FILE: &str = "dev-key.pem";

/// Returns the paths of the certificate chain and the private key. If none are configured, creates a development
/// certificate on first use, valid only for `localhost`, 127.0.0.1 and ::1.
///
/// # Errors
/// [`Failure::Runtime`] if the development certificate cannot be created.
pub(crate) fn paths(
    configured: Option<&(PathBuf, PathBuf)>,
    keys: &Path,
) -> Result<(PathBuf, PathBuf), Failure> {
    if let Some(configured) = configured {
        return Ok(configured.clone());
    }
    let (chain, key) = (keys.join(DEV_CERT_FILE), keys.join(DEV_KEY_FILE));
    if !chain.exists() || !key.exists() {
        make(&chain, &key, keys)?;
    }
    Ok((chain, key))
}

fn make(chain: &Path, key: &Path, keys: &Path) -> Result<(), Failure> {
    throng_runtime::create_private_dir(keys)
        .map_err(|e| Failure::runtime(format!("cannot create {}", keys.display()), e))?;
    let names = vec!["localhost".to_owned(), "127.0.0.1".to_owned(), "::1".to_owned()];
    let failed = |e: rcgen::Error| Failure::runtime("cannot create a development certificate", e);
    // The key type is explicit because a handshake with a P-384 key takes four times as long.
    let pair = KeyPair::generate_for(&PKCS_ECDSA_P256_SHA256).map_err(failed)?;
    let certificate =
        CertificateParams::new(names).and_then(|params| params.self_signed(&pair)).map_err(failed)?;
    write_private(key, pair.serialize_pem().as_bytes())?;
    Ok(write_private(chain, certificate.pem().as_bytes())?)
}
