//! Loads the files that the settings name, to find mistakes before a node needs them.

use throng_gateway::tls::Certificate;
use throng_runtime::tls::PeerTls;
use throng_tokens::IssuerSettings;

use super::config::Config;
use crate::error::Failure;

/// Loads the certificates and the keys of issuers and push providers. Returns the certificates for links between nodes.
///
/// # Errors
/// [`Failure::Config`] with the first file that cannot be used.
pub(crate) fn check(config: &Config) -> Result<Option<PeerTls>, Failure> {
    if let Some((certificate, key)) = &config.tls {
        let loaded = Certificate::from_pem_files(certificate, key).and_then(|it| it.tcp_config());
        loaded.map_err(|error| {
            Failure::Config(format!("tls_cert and tls_key: {:#}", anyhow::Error::from(error)))
        })?;
    }
    for (name, app) in config.push.apps.iter().filter(|_| config.roles.router || config.roles.push) {
        throng_push::App::load(name, app).map_err(|error| Failure::Config(error.to_string()))?;
    }
    config.tokens.issuers.iter().try_for_each(IssuerSettings::check)?;
    let tls = config.peer_tls.as_ref().map(PeerTls::load).transpose();
    tls.map_err(|error| Failure::Config(format!("peer TLS: {error}")))
}
