//! Starts to get the certificates for `domain`.

use std::sync::Arc;

use throng_acme::{Host, Orders};

use super::http::HttpRole;
use crate::error::Failure;
use crate::settings::config::Config;

/// Returns `None` without a domain, or without a client port.
pub(crate) fn start(config: &Config, http: Option<&HttpRole>) -> Result<Option<Arc<Orders>>, Failure> {
    let (Some(acme), Some(http)) = (&config.acme, http) else { return Ok(None) };
    let secret = &throng_tokens::shared_secret(&config.keys)?;
    let host = Host { node: config.node.0, database: http.operator(), secret, data_dir: &config.data_dir };
    Ok(Some(throng_acme::start(&acme.authority, &acme.domains, &host)))
}
