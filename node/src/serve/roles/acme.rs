//! Starts to get the certificates for `domain`.

use std::sync::Arc;

use futures_util::future::BoxFuture;
use throng_acme::{Host, Orders};
use throng_api::Operator;

use super::http::HttpRole;
use crate::error::Failure;
use crate::settings::config::Config;

/// Returns `None` without a domain, or without a client port.
pub(crate) fn start(config: &Config, http: Option<&HttpRole>) -> Result<Option<Arc<Orders>>, Failure> {
    let (Some(acme), Some(http)) = (&config.acme, http) else { return Ok(None) };
    let secret = &throng_tokens::shared_secret(&config.keys)?;
    let database = Arc::new(Certificates(http.operator()));
    let host = Host { node: config.node.0, database, secret, data_dir: &config.data_dir };
    Ok(Some(throng_acme::start(&acme.authority, &acme.domains, &host)))
}

/// The table of certificates in the database of the HTTP service.
struct Certificates(Operator);

impl throng_acme::Database for Certificates {
    fn read(&self, name: String) -> BoxFuture<'_, anyhow::Result<Option<String>>> {
        Box::pin(async move { Ok(self.0.certificate(name).await?) })
    }

    fn replace(&self, name: String, old: String, new: String) -> BoxFuture<'_, anyhow::Result<bool>> {
        Box::pin(async move { Ok(self.0.replace_certificate(name, old, new).await?) })
    }
}
