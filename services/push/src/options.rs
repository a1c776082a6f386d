//! Options of the service.

use std::sync::Arc;

use throng_runtime::follow::Followed;

use crate::apps::App;
use crate::keys::VapidKey;

/// How notifications are sent.
#[derive(Debug)]
pub struct Options {
    /// Identifies this server to push services. All nodes of a cluster need the same key.
    pub key: VapidKey,
    /// The operator's `mailto:` or `https:` address, for push services that require one.
    pub contact: Option<String>,
    /// The apps that APNs and FCM reach.
    pub apps: Vec<Arc<App>>,
    /// Reaches other providers.
    pub webhook: Option<Webhook>,
    /// Allows endpoints on private networks, and without TLS. Only for tests: anyone who may subscribe could otherwise
    /// send requests into the network of the server.
    pub allow_private: bool,
    /// Seed for the pauses between attempts.
    pub seed: u64,
    /// The messages whose notifications are part of their traces.
    pub followed: Option<Arc<Followed>>,
}

/// The operator's webhook.
#[derive(Clone)]
pub struct Webhook {
    /// Its URL, `https:` or `http:`.
    pub url: String,
    /// Key of the signatures.
    pub secret: Vec<u8>,
}

impl std::fmt::Debug for Webhook {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Webhook").field("url", &self.url).finish_non_exhaustive()
    }
}
