//! Options of a client.

use std::time::Duration;

use throng_client_core::{Config, Endpoint, SavedState, Scheme};

use crate::error::ConnectError;
use crate::route::GatewayList;
use crate::store::Store;
use crate::tls::Roots;

/// The servers to connect to, the user's token, and the client's behaviour.
#[derive(Clone, Debug)]
pub struct ClientOptions {
    /// One `https` or `http` URL is enough: the client asks it for gateways, and chooses among QUIC, WebSocket and long
    /// polling. A URL with the scheme `ws`, `wss` or `quic` means exactly that endpoint; the client tries those in turn.
    pub endpoints: Vec<String>,
    /// Whether an `https` or `http` URL means long polling at exactly that endpoint, without discovery.
    pub is_fixed: bool,
    /// The region whose gateways discovery should list first. By default, the server decides.
    pub region: Option<String>,
    /// The list of gateways from [`crate::Client::route`] of an earlier run. A client with a store does not need it.
    pub gateways: GatewayList,
    /// How long the client stays on WebSocket or polls before it tries a better transport again, 30 s by default. The
    /// time doubles with each try, up to 10 minutes.
    pub better_transport_after: Duration,
    /// The user's token, a JWT.
    pub token: String,
    /// The certificate authorities to trust.
    pub roots: Roots,
    /// The state that an earlier run of this device saved. With `None`, message ids start from the server's clock, so
    /// this is safe even if the device's own clock was set back. For a device that has never sent anything, use
    /// `SavedState::default()`.
    pub saved: Option<SavedState>,
    /// Keeps unsent messages, recent events and the list of gateways on disk. It replaces `saved`, except for its read marks.
    pub store: Option<Store>,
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
            is_fixed: false,
            region: None,
            gateways: GatewayList::default(),
            better_transport_after: Duration::from_secs(30),
            token: token.into(),
            roots: Roots::default(),
            saved: None,
            store: None,
            connect_timeout: Duration::from_secs(45),
            subscription_capacity: 256,
            invisible: false,
            config: Config::default(),
        }
    }

    /// The HTTP service behind the first endpoint that is not QUIC.
    pub(crate) fn http_base(&self) -> Result<Endpoint, ConnectError> {
        let url = self.endpoints.iter().find(|url| !url.starts_with("quic://"));
        let mut base: Endpoint =
            url.ok_or(ConnectError::NoEndpoint)?.parse().map_err(ConnectError::Endpoint)?;
        if !base.scheme.is_http() {
            base.scheme = if base.scheme.is_plaintext() { Scheme::Http } else { Scheme::Https };
            base.path = base.path.strip_suffix("/v1/ws").unwrap_or_default().to_owned();
        }
        Ok(base)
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
