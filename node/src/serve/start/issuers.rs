//! Downloads the keys of issuers that publish them at a URL. They go to the file that the node would otherwise be given, so
//! it also starts while an issuer is down.

use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::ensure;
use throng_observability::Refusals;
use throng_outbound::Endpoint;
use throng_tokens::{IssuerSettings, KEYS_REFRESH, Tokens};
use tokio::time::{sleep, timeout};

/// The shortest time between two requests to an issuer. Anyone can send a token with an unknown key.
const PAUSE: Duration = Duration::from_secs(10);

const CHECK_EVERY: Duration = Duration::from_millis(500);
const REQUEST_TIME_MAX: Duration = Duration::from_secs(10);

/// Starts a task for each issuer with a URL.
pub(crate) fn follow(issuers: &[IssuerSettings], tokens: &Arc<Tokens>, refusals: &Arc<Refusals>) {
    for (url, issuer) in issuers.iter().filter_map(|it| Some((it.url.clone()?, it.clone()))) {
        let tokens = Arc::clone(tokens);
        let refusals = Arc::clone(refusals);
        tokio::spawn(async move {
            loop {
                let unknown = tokens.unknown_keys();
                let began = Instant::now();
                let result = download(&url, &issuer).await;
                if let Err(error) = &result {
                    refusals.note_failed_download();
                    tracing::warn!(issuer = issuer.issuer, %error, "cannot download the keys of an issuer, keeping the old ones");
                }
                sleep(PAUSE).await;
                while result.is_ok() && tokens.unknown_keys() == unknown && began.elapsed() < KEYS_REFRESH {
                    sleep(CHECK_EVERY).await;
                }
            }
        });
    }
}

async fn download(url: &str, issuer: &IssuerSettings) -> anyhow::Result<()> {
    let (status, keys) = timeout(REQUEST_TIME_MAX, Endpoint::new(url, Default::default())?.get()).await??;
    ensure!(status.is_success(), "{url} answered {status}");
    Ok(issuer.store_keys(&keys)?)
}
