//! Options of the service.

use std::sync::Arc;

use throng_runtime::follow::Followed;

use crate::apps::App;
use crate::keys::Identity;

/// How notifications are sent.
#[derive(Debug)]
pub struct Options {
    /// All nodes of a cluster need the same key in it.
    pub identity: Arc<Identity>,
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
    /// The secret of the signatures, as the operator wrote it.
    pub secret: Vec<u8>,
}

impl std::fmt::Debug for Webhook {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Webhook").field("url", &self.url).finish_non_exhaustive()
    }
}
