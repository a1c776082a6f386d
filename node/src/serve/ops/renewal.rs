//! `POST /certificate`: installs a peer certificate from `throng cluster renew`.

use std::io::Write;
use std::path::Path;

use anyhow::{Context, Result, anyhow, ensure};
use axum::Router;
use axum::routing::post;
use tempfile::NamedTempFile;
use throng_ops::tls::RENEWAL_PATH;
use throng_runtime::tls::{PeerTls, PeerTlsFiles};
use tokio::task::spawn_blocking;

/// Takes the present certificate of the process with its files, if it has one.
pub(crate) fn routes(present: Option<(PeerTls, PeerTlsFiles)>) -> Router {
    let renew = move |pem: String| async move {
        let installed = spawn_blocking(move || {
            let (tls, files) = present.context("this process has no peer certificate")?;
            install(&tls, files, &pem)
        });
        super::answer(installed.await.unwrap_or_else(|panic| Err(panic.into())))
    };
    Router::new().route(RENEWAL_PATH, post(renew))
}

/// Replaces the file of the certificate. The process loads it at its next check of the files.
fn install(present: &PeerTls, files: PeerTlsFiles, pem: &str) -> Result<String> {
    let PeerTlsFiles { certificate, authorities, .. } = files;
    let unwritable = |error| anyhow!("cannot replace {}: {error}", certificate.display());
    let mut draft =
        NamedTempFile::new_in(certificate.parent().unwrap_or(Path::new("."))).map_err(unwritable)?;
    draft.write_all(pem.as_bytes()).map_err(unwritable)?;
    let new = PeerTls::load(&PeerTlsFiles {
        certificate: draft.path().into(),
        key: draft.path().into(),
        authorities,
    })?;
    ensure!(new.name() == present.name(), "the certificate belongs to {}", new.name());
    ensure!(
        new.life().not_before >= present.life().not_before,
        "the certificate is older than the present one"
    );
    draft.as_file().sync_all().map_err(unwritable)?;
    draft.persist(&certificate).map_err(|failure| unwritable(failure.error))?;
    Ok("renewed\n".into())
}
