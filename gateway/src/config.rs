//! Configuration of the gateway loops.

use std::sync::Arc;
use std::time::Duration;

use throng_base::{Full, Tick};
use throng_gateway_core::{Claims, Denial, GatewayConfig};
use throng_runtime::follow::Followed;
use throng_runtime::tls::PeerTls;
use throng_runtime::{Founding, PeerAddress};
use throng_wire::link::{GatewayId, ToRouter};
use throng_wire::{Epoch, NodeId};

/// Verifies tokens offline. It runs on the loop's thread, so it may check a signature but must not make a request.
pub trait TokenVerifier: Send + Sync {
    /// Returns whether [`TokenVerifier::ticket`] issued this ticket for the token, in this gateway or another of the
    /// cluster. If so, the signature has been checked before. An unknown ticket is treated like a missing one
    /// (SPEC W-AUTH-3). This must not take more than a few µs.
    fn is_known(&self, token: &[u8], ticket: &[u8]) -> bool;

    /// Returns the claims of a valid token. If `is_known` is set, the signature is not checked again.
    ///
    /// # Errors
    /// The reason for refusing the token, with which the session is closed.
    fn verify(&self, token: &[u8], is_known: bool, now_unix_ms: u64) -> Result<Claims, Denial>;

    /// Issues a ticket of at most 256 bytes for a valid token.
    fn ticket(&self, token: &[u8]) -> Vec<u8>;
}

/// Sends messages to routers in the same process. They answer through the loop's [`crate::GatewayHandle`].
pub trait RouterSink: Send {
    /// Sends messages to a node in order, without blocking.
    ///
    /// # Errors
    /// [`Full`] with the messages if the router's queue is full. The loop tries again soon.
    fn send(&mut self, node: NodeId, messages: Vec<ToRouter>) -> Result<(), Full<Vec<ToRouter>>>;
}

/// Routers in other processes, reached over their peer ports.
#[derive(Clone, Debug)]
pub struct RemoteRouters {
    /// The nodes known at start, with their peer addresses.
    pub nodes: Vec<(NodeId, PeerAddress)>,
    /// Random id from when the cluster was formatted. Nodes of other clusters are refused.
    pub cluster: [u8; 16],
    /// Number of shards, fixed when the cluster was formatted.
    pub shards: u32,
    /// History epoch of the cluster. A node that was restored into another epoch is refused.
    pub epoch: Epoch,
    /// A node that has founded the cluster a second time is refused.
    pub founding: Founding,
    /// Name of this gateway, for the logs of the nodes.
    pub name: String,
    /// Credentials for the links. Without them, links are unencrypted (loopback only).
    pub tls: Option<PeerTls>,
}

/// Where the routers run.
pub enum Routers {
    /// In this process. The caller reports which are up with [`crate::LoopInput::RouterUp`].
    InProcess(Box<dyn RouterSink>),
    /// In other processes. The loop opens the links itself.
    Remote(RemoteRouters),
    /// One in this process, the others elsewhere.
    Both {
        /// The node whose router is in this process.
        node: NodeId,
        /// The sink for that router. The caller reports when it is up with [`crate::LoopInput::RouterUp`].
        local: Box<dyn RouterSink>,
        /// The routers in other processes.
        remote: RemoteRouters,
    },
}

/// Configuration common to the loops of all transports.
pub struct LoopConfig {
    /// When a busy TCP loop reads its clients. A QUIC loop reads them at once, because its socket could overflow.
    pub tick: Tick,
    /// Thread name, for logs and profilers.
    pub name: String,
    /// Random id of this run of the loop.
    pub id: GatewayId,
    /// Configuration of the gateway state machine.
    pub machine: GatewayConfig,
    /// Random seed for the state machine and for the jitter of reconnects.
    pub seed: u64,
    /// Where the routers run.
    pub routers: Routers,
    /// The verifier for clients' tokens.
    pub verifier: Arc<dyn TokenVerifier>,
    /// Messages that take longer than this are sampled more often. With `None`, the loop measures no times at all.
    pub objective: Option<Duration>,
    /// The messages that traces follow to their recipients. This needs an `objective`.
    pub followed: Option<Arc<Followed>>,
}
