//! The state that bots, backends and webhooks share.

use std::collections::HashMap;
use std::io;
use std::sync::{Mutex, PoisonError};
use std::time::Instant;

use axum::http::HeaderMap;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ring::digest::{SHA256, digest};
use throng_database::Backlog;
use throng_outbound::Endpoint;
use throng_wire::{ChannelId, DeviceId, Seq, Tenant};
use tokio::sync::Notify;
use tokio::time::sleep;

use crate::app::App;
use crate::app::options::IntegrationOptions;
use crate::app::sealer::Sealer;
use crate::limits::{FLUSH_CHECK_EVERY, FLUSH_WAIT_MAX, KEY_TOKEN_REUSE, KEY_TOKENS_KEPT};
use crate::problem::Problem;

pub(crate) struct Integrations {
    pub(crate) options: IntegrationOptions,
    /// An outgoing webhook has new events.
    pub(crate) news: Notify,
    /// The access token that stands for each key, and when it was issued. Polls need the same one to keep their session.
    tokens: Mutex<HashMap<DeviceId, (String, Instant)>>,
    /// Encrypts positions in shards, which may be the ids of other tenants' channels.
    pub(crate) cursors: Sealer,
}

impl App {
    /// Gives webhooks a moment to deliver a channel's events up to `head`, and returns what they still lack.
    pub(crate) async fn flush_webhooks(
        &self,
        tenant: Tenant,
        channel: ChannelId,
        head: Seq,
    ) -> Result<Backlog, Problem> {
        if !self.has_database() {
            return Ok(Backlog::None);
        }
        let store = self.store().await?;
        if store.queue(self.host.epoch(), &[(tenant, channel, head)]).await? {
            self.integrations.news.notify_one();
        }
        let began = Instant::now();
        loop {
            let backlog = store.backlog(tenant, channel).await?;
            if backlog == Backlog::None || began.elapsed() >= FLUSH_WAIT_MAX {
                return Ok(backlog);
            }
            sleep(FLUSH_CHECK_EVERY).await;
        }
    }
}

impl Integrations {
    pub(crate) fn new(options: IntegrationOptions, secret: &[u8]) -> Self {
        let cursors = Sealer::new(secret, "throng channel cursors");
        Self { options, news: Notify::new(), tokens: Mutex::default(), cursors }
    }

    /// Whether the operator has exempted a URL from the need for TLS and a public address.
    pub(crate) fn is_listed(&self, url: &str) -> bool {
        self.options.private_urls.iter().any(|listed| listed == url)
    }

    /// Prepares requests to a URL that a user has chosen.
    pub(crate) fn endpoint(&self, url: &str, headers: HeaderMap) -> io::Result<Endpoint> {
        if self.is_listed(url) { Endpoint::new(url, headers) } else { Endpoint::public(url, headers) }
    }

    pub(crate) fn token_of(&self, key: DeviceId, now: Instant, issue: impl FnOnce() -> String) -> String {
        let mut tokens = self.tokens.lock().unwrap_or_else(PoisonError::into_inner);
        if tokens.len() >= KEY_TOKENS_KEPT {
            tokens.clear();
        }
        let known = tokens.remove(&key).filter(|(_, issued)| now.duration_since(*issued) < KEY_TOKEN_REUSE);
        tokens.entry(key).or_insert(known.unwrap_or_else(|| (issue(), now))).0.clone()
    }
}

/// The stored form of a key. Keys are random, so a fast hash is enough.
pub(crate) fn hash_of(key: &str) -> String {
    URL_SAFE_NO_PAD.encode(digest(&SHA256, key.as_bytes()))
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    #[test]
    fn the_access_token_of_a_key_is_replaced_after_five_minutes_however_often_it_is_used() {
        let integrations = Integrations::new(IntegrationOptions::default(), b"secret");
        let start = Instant::now();
        for (time_s, issued_s) in [(0, 0), (299, 0), (300, 300), (599, 300), (600, 600)] {
            let now = start + Duration::from_secs(time_s);
            let token = integrations.token_of(DeviceId(1), now, || format!("issued at {time_s}"));
            assert_eq!(token, format!("issued at {issued_s}"), "{time_s}");
        }
    }
}
