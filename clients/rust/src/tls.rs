//! TLS configuration: trusted certificates and the crypto provider.

use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use rustls::crypto::CryptoProvider;
use rustls::pki_types::CertificateDer;
use rustls::pki_types::pem::PemObject;
use rustls::{ClientConfig, RootCertStore};

/// The certificate authorities that are trusted for `https`, `wss` and `quic`.
#[derive(Clone, Debug, Default)]
pub enum Roots {
    /// The certificates of the operating system, read from the paths that Linux distributions use.
    #[default]
    System,
    /// Only the certificates in these PEM files.
    Files(Vec<PathBuf>),
    /// Only these certificates, such as those of `webpki-root-certs`.
    Certificates(&'static [CertificateDer<'static>]),
}

/// ALPN protocol id of the QUIC transport.
pub const ALPN_QUIC: &[u8] = b"throng/1";

/// Paths of the certificate bundles on common Linux distributions.
const SYSTEM_BUNDLES: [&str; 4] = [
    "/etc/ssl/certs/ca-certificates.crt",
    "/etc/pki/tls/certs/ca-bundle.crt",
    "/etc/ssl/ca-bundle.pem",
    "/etc/ssl/cert.pem",
];

/// Creates a TLS 1.3 client configuration that trusts `roots` and offers `alpn`. You only need this to open
/// connections yourself: [`crate::Client`] creates its own.
///
/// # Errors
/// Returns an error if the certificates cannot be read.
pub fn tls_config(
    roots: &Roots,
    provider: CryptoProvider,
    alpn: Option<&[u8]>,
) -> io::Result<Arc<ClientConfig>> {
    let builder = ClientConfig::builder_with_provider(Arc::new(provider))
        .with_protocol_versions(&[&rustls::version::TLS13])
        .map_err(io::Error::other)?;
    let mut config = builder.with_root_certificates(root_store(roots)?).with_no_client_auth();
    config.alpn_protocols = alpn.into_iter().map(<[u8]>::to_vec).collect();
    Ok(Arc::new(config))
}

/// Loads the certificates that `roots` names.
///
/// # Errors
/// Returns an error if they cannot be read.
pub fn root_store(roots: &Roots) -> io::Result<RootCertStore> {
    let mut store = RootCertStore::empty();
    match roots {
        Roots::System => {
            let bundle = SYSTEM_BUNDLES.iter().map(Path::new).find(|path| path.exists());
            if let Some(bundle) = bundle {
                add(&mut store, bundle)?;
            }
        }
        Roots::Files(files) => files.iter().try_for_each(|file| add(&mut store, file))?,
        Roots::Certificates(all) => _ = store.add_parsable_certificates(all.iter().cloned()),
    }
    Ok(store)
}

fn add(store: &mut RootCertStore, file: &Path) -> io::Result<()> {
    let named = |error: &dyn core::fmt::Display| io::Error::other(format!("{}: {error}", file.display()));
    let bytes = crate::pem::read(file).map_err(|error| named(&error))?;
    let text = String::from_utf8_lossy(&bytes).replace('\u{feff}', ""); // editors on Windows write a byte order mark
    let certificates: Result<Vec<_>, _> = CertificateDer::pem_slice_iter(text.as_bytes()).collect();
    let (added, _) = store.add_parsable_certificates(certificates.map_err(|error| named(&error))?);
    if added == 0 {
        return Err(named(&"no certificate in it; it must be PEM"));
    }
    Ok(())
}
