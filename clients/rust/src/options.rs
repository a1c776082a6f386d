//! Options of a client.

use std::path::PathBuf;
use std::time::Duration;

use throng_client_core::{Config, SavedState};

/// The certificate authorities that are trusted for `wss` and `quic`.
#[derive(Clone, Debug, Default)]
pub enum Roots {
    /// The certificates of the operating system, read from the paths that Linux distributions use.
    #[default]
    System,
    /// Only the certificates in these PEM files.
    Files(Vec<PathBuf>),
}

/// The servers to connect to, the user's token, and the client's behaviour.
#[derive(Clone, Debug)]
pub struct ClientOptions {
    /// URLs with the scheme `ws`, `wss` or `quic`, a host and an optional port. The client tries them in turn.
    pub endpoints: Vec<String>,
    /// The user's token, a JWT.
    pub token: String,
    /// The certificate authorities to trust.
    pub roots: Roots,
    /// The state that an earlier run of this device saved. With `None`, message ids start from the server's clock, so
    /// this is safe even if the device's own clock was set back. For a device that has never sent anything, use
    /// `SavedState::default()`.
    pub saved: Option<SavedState>,
    /// How long [`crate::Client::connect`] tries before it fails. The default of 45 s is enough for one endpoint that
    /// does not respond at all (10 s) and then one slow server ([`Config::connect_timeout`]).
    pub connect_timeout: Duration,
    /// Number of events that a subscription buffers for a slow reader.
    pub subscription_capacity: usize,
    /// Whether the user appears offline to others from the first moment on. See [`crate::Client::set_invisible`].
    pub invisible: bool,
    /// Time-outs, limits and other behaviour of the client machine.
    pub config: Config,
}

impl ClientOptions {
    /// Default options for these endpoints and this token.
    pub fn new<U: Into<String>>(endpoints: impl IntoIterator<Item = U>, token: impl Into<String>) -> Self {
        Self {
            endpoints: endpoints.into_iter().map(Into::into).collect(),
            token: token.into(),
            roots: Roots::default(),
            saved: None,
            connect_timeout: Duration::from_secs(45),
            subscription_capacity: 256,
            invisible: false,
            config: Config::default(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::transport::REACH_TIMEOUT;

    #[test]
    fn connect_has_time_for_a_dead_endpoint_and_a_busy_one() {
        let ClientOptions { connect_timeout, config, .. } =
            ClientOptions::new(["ws://dead", "ws://busy"], "token");
        assert!(connect_timeout > REACH_TIMEOUT + config.reconnect.min + config.connect_timeout);
    }
}
